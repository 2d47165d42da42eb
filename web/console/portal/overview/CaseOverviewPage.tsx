/** The first pages of governance (基层治理) and public services (便民服务). */
import { Fragment } from 'react'
import { figureLabels, hiddenMark } from '#contract/data/figures'
import { relativePeriods, toListMonths } from '#contract/data/periods'
import { residentSystem } from '#contract/portal/measures'
import { countCases, getGovernance } from '#contract/portal/overview'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { countRemainder, formatCount, listChildAreas } from '../../../shared/portal/overview/figures.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { useToday } from '../../ui/field/today.ts'
import { type KeyFigure, KeyFigures } from '../../ui/KeyFigures.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { CaseTrend } from './CaseTrend.tsx'
import { OverdueWarnings } from './OverdueWarnings.tsx'
import { BreakdownPanel } from './BreakdownPanel.tsx'
import { KindsPanel } from './panels.tsx'
import { ScopeBar, useScope } from './Scope.tsx'
import { countOf, type Governance, isCurrentView, listPath, measureOf, type Subject, toKeyFigure, type View, viewsOf } from './subjects.ts'

export const GovernanceOverviewPage = () => <CaseOverviewPage subjects={['reports', 'community']} />
export const ServicesOverviewPage = () => <CaseOverviewPage subjects={[residentSystem]} />

/** The texts that say why a post cannot list all counted records. */
const reasons = { reports: 'whyReports', services: 'whyServices', community: 'whyOtherTree' } as const

function CaseOverviewPage({ subjects }: { subjects: readonly Subject[] }) {
  const { organisationId, period } = useScope()
  const request = useOperation(getGovernance, { params: { organisationId }, query: { period } })
  return (
    <div className="page overview" data-colour="service" key={organisationId}>
      <QueryBoundary request={request}>{(governance) => <CaseOverview governance={governance} wanted={subjects} />}</QueryBoundary>
    </div>
  )
}

/** Returns the counts of the displayed place and their cards. An area counts more cases than one post may list, and the card says so. */
function useCaseFigures({ organisationId, area, systems, reports, own, opensReports, period: months }: Governance) {
  const t = useT()
  const today = useToday()
  const { period } = useScope()
  const params = { organisationId }
  const isOwn = useSession().post?.organisationId === organisationId
  const officeReports = useOperation(countCases, { params, query: { period } }, { enabled: isOwn }).data?.reports
  const listable = { systems: own, reports: opensReports && reports ? reports : officeReports?.opens ? officeReports.figures : null }
  // A department leads no area, so it shows the reports that it handles.
  const here = {
    systems: Object.fromEntries(systems.map(({ code, figures }) => [code, figures])),
    reports: reports ?? officeReports?.figures ?? null,
  }
  const figureOf = (subject: Subject, view: View): KeyFigure => {
    const [value, listed] = [countOf(here, subject, view), countOf(listable, subject, view)]
    const figure = toKeyFigure(t, here, subject, view, period)
    figure.title = t('overview.cases.figure', { subject: t(`overview.subject.${subject}`), measure: figure.title })
    const isAreaWide = area !== null || (subject === 'reports' && officeReports?.isAreaWide === true)
    if (!isAreaWide) figure.title = t('overview.part.office', { name: figure.title })
    if (value && !listed) figure.note = t('overview.cases.totalOnly')
    if (listed && listed !== value) figure.note = t('overview.cases.listed', { value: formatCount(listed) })
    const place = isOwn ? '' : subject === 'reports' ? `&area=${area?.code}` : `&at=${organisationId}`
    if (listed) figure.href = listPath(subject, view) + place + (isCurrentView(view) ? '' : toListMonths(months, today))
    return figure
  }
  const isListed = (subject: Subject) => viewsOf(subject).every((view) => countOf(here, subject, view) === countOf(listable, subject, view))
  return { here, figureOf, isListed }
}

function CaseOverview({ governance, wanted }: { governance: Governance; wanted: readonly Subject[] }) {
  const t = useT()
  const { organisationId, period, pathAt } = useScope()
  const { here, figureOf, isListed } = useCaseFigures(governance)
  const subjects = wanted.filter((subject) => subject !== 'reports' || here.reports !== null)
  const below = listChildAreas(governance).map((row) => ({ ...row, shortName: row.area?.name ?? row.shortName }))
  const system = wanted.find((subject) => subject !== 'reports') ?? residentSystem
  const kinds = governance.systems.find(({ code }) => code === system)?.kinds ?? []
  const warnings = [
    ...subjects.map((subject) => ({
      name: t('overview.cases.total', { subject: t(`overview.subject.${subject}`) }),
      late: countOf(here, subject, 'late') ?? 0,
      href: figureOf(subject, 'late').href,
    })),
    ...below.map((row) => ({
      name: placeName(row.shortName),
      late: subjects.reduce((sum, subject) => sum + (countOf(row, subject, 'late') ?? 0), 0),
      href: row.organisationId === null ? undefined : pathAt(row.organisationId),
    })),
  ]
  const hasHidden = below.some(
    (row) => row.area !== null && subjects.some((subject) => viewsOf(subject).some((view) => countOf(row, subject, view) === null)),
  )
  const columns = subjects.flatMap((subject) =>
    viewsOf(subject).map((view) => ({
      title: `${t(`overview.subject.${subject}`)}\n${t(measureOf(subject, view, period).words)}`,
      unit: t('overview.unit.cases'),
      cell: (row: (typeof below)[number]) => countOf(row, subject, view)?.toLocaleString('zh-CN') ?? (row.area === null ? '—' : hiddenMark),
      isEmpty: figureOf(subject, view).isEmpty,
      // A unit that leads no area has no reports.
      remainder: countRemainder(
        countOf(here, subject, view),
        below.map((row) => countOf(row, subject, view) ?? (row.area === null ? 0 : null)),
      ),
    })),
  )
  return (
    <>
      <ScopeBar
        shown={{ ...governance, shortName: governance.area?.name ?? governance.shortName }}
        board={system === residentSystem ? 'services' : 'governance'}
      />
      {subjects.map((subject) => (
        <Fragment key={subject}>
          <KeyFigures figures={viewsOf(subject).map((view) => figureOf(subject, view))} />
          {!isListed(subject) && <p className="note">{t(`overview.cases.${reasons[subject]}`)}</p>}
        </Fragment>
      ))}
      <div className="overview-columns">
        {subjects.map((subject) => (
          <CaseTrend key={subject} organisationId={organisationId} subject={subject} period={period} />
        ))}
      </div>
      <div className="overview-columns">
        <OverdueWarnings rows={warnings} />
        <KindsPanel
          title={t('overview.cases.kinds', { subject: t(`overview.subject.${system}`), period: t(relativePeriods.words[period]) })}
          unit={t('overview.unit.cases')}
          kinds={kinds.map(({ words, figures }) => ({ name: t(words), value: figures.opened }))}
        />
      </div>
      <BreakdownPanel rows={below} columns={columns} />
      {hasHidden && <p className="note">{t(figureLabels.hiddenNote)}</p>}
    </>
  )
}
