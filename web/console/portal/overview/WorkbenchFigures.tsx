/** The key figures and trends on the workbench: party building for a party post, and its own work for a government office. */
import type { ReactNode } from 'react'
import { residentSystem } from '#contract/portal/measures'
import { countCases, getOverview, incidentSystem } from '#contract/portal/overview'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { DeskFigures } from '../../command/incidents/DeskFigures.tsx'
import { useDeskFigures } from '../../command/incidents/useDeskFigures.ts'
import { KeyFigures } from '../../ui/KeyFigures.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { CaseTrend } from './CaseTrend.tsx'
import { PartyFigures, PartyTrends } from './PartyFigures.tsx'
import { listPath, toKeyFigure, viewsOf } from './subjects.ts'
import { usePartName } from './usePartName.ts'

/** The cards above the tasks. */
export function WorkbenchFigures({ organisationId }: { organisationId: string }): ReactNode {
  const isParty = usePermission()('read:overview')
  const request = useOperation(getOverview, { params: { organisationId } }, { enabled: isParty })
  if (!isParty) return <OfficeFigures organisationId={organisationId} />
  return <QueryBoundary request={request}>{(overview) => <PartyFigures overview={overview} period="THIS_MONTH" />}</QueryBoundary>
}

/** The charts below the tasks. */
export function WorkbenchTrends({ organisationId }: { organisationId: string }): ReactNode {
  const may = usePermission()
  const { data } = useOperation(getOverview, { params: { organisationId } }, { enabled: may('read:overview') })
  if (may('read:overview')) return data && <PartyTrends overview={data} />
  return (
    may('read:governance') && (
      <div className="overview-columns">
        <CaseTrend organisationId={organisationId} subject={residentSystem} />
        <CaseTrend organisationId={organisationId} subject="reports" />
      </div>
    )
  )
}

/** Cards for the reports that the office handles, and for its first system of cases. A duty office gets its incidents instead. */
function OfficeFigures({ organisationId }: { organisationId: string }) {
  const t = useT()
  const { systems = [], reports } = useOperation(countCases, { params: { organisationId } }).data ?? {}
  const counts = { systems: Object.fromEntries(systems.map(({ code, figures }) => [code, figures])), reports: reports?.figures ?? null }
  const partName = usePartName(reports)
  const desk = useDeskFigures()
  const isDutyOffice = desk !== undefined && systems[0]?.code === incidentSystem
  const subjects = systems
    .slice(0, isDutyOffice ? 0 : 1)
    .map(({ code, words }) => ({ code, name: t(code === residentSystem ? 'overview.subject.services' : words), opens: true }))
  if (reports) subjects.push({ code: 'reports', name: t('overview.subject.reports'), opens: reports.opens })
  const cards = subjects.map(({ code, name, opens }) => (
    <KeyFigures
      key={code}
      figures={viewsOf(code).map((view) => {
        const figure = toKeyFigure(t, counts, code, view)
        return {
          ...figure,
          title: partName(code, t('overview.cases.figure', { subject: name, measure: figure.title })),
          note: opens ? figure.note : t('overview.cases.totalOnly'),
          href: opens ? listPath(code, view) : undefined,
        }
      })}
    />
  ))
  return (
    <>
      {isDutyOffice && <DeskFigures area={desk.area} figures={desk.figures} />}
      {cards}
      {reports?.opens === false && <p className="note">{t('overview.cases.whyReports')}</p>}
    </>
  )
}
