/**
 * Residents' reports (随手拍) in the console: the queue (earliest deadline first) and its map, with tabs for statistics and routing rules.
 */
import { Button, Checkbox } from 'antd'
import { type ReactNode, useState } from 'react'
import type { z } from 'zod'
import { takeStep } from '#contract/core/cases'
import { countCases } from '#contract/portal/overview'
import { listReports, reportCounts, type ReportRow, reportViews } from '#contract/public-services/dispatch'
import { categories, type HandlingUnit, handlingUnits } from '#procedures/reports'
import { call, type Problem } from '../../../shared/client.ts'
import { formatTimestamp } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { MapView } from '../../../shared/directory/maps/MapView.tsx'
import { useOperation, usePagedOperation, useAsyncAction } from '../../../shared/query.ts'
import { toReportMarks, reportCategoryName, reportTone } from '../../../shared/public-services/reports/marks.ts'
import { useSession } from '../../../shared/session.tsx'
import { dateTimeText } from '../../ui/dates.ts'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { useToast } from '../../ui/toast.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { RoutingRulesPage } from './RoutingRulesPage.tsx'
import { ReportStatistics } from './ReportStatistics.tsx'
import { ReportRecord } from './ReportRecord.tsx'
import { requestId } from '../../../shared/requestId.ts'

type Row = z.output<typeof ReportRow>
const extraTabs = { numbers: ReportStatistics, book: RoutingRulesPage }

export function ReportsPage() {
  const t = useT()
  const { organisationId = '', county = '' } = useSession().post ?? {}
  // Posts above county level have no queue, so they start with the statistics.
  const requestedView = useUrlState().get('view') ?? (county.endsWith('00') ? 'numbers' : 'waiting')
  const Part = Object.entries(extraTabs).find(([name]) => name === requestedView)?.[1]
  const view = [...reportViews, ...reportCounts].find((each) => each === requestedView) ?? 'waiting'
  const names = [
    ...Object.entries(reportViews.words),
    ...Object.keys(extraTabs).map((name) => [name, dynamicKey(`reports.${name}.title`)] as const),
  ]
  const links = [...names, ...Object.entries(reportCounts.words).filter(([name]) => name === view)].map(([key, label]) => ({
    key,
    href: `/reports?view=${key}`,
    name: t(label),
    current: key === requestedView,
  }))
  const views = <TabLinks isBar label={t('reports.title')} links={links} />
  if (Part === undefined) return <Queue key={view} organisationId={organisationId} county={county} view={view} above={views} />
  return (
    <div className="beside">
      <div className="beside-list">
        {views}
        <Part organisationId={organisationId} />
      </div>
    </div>
  )
}

interface QueueProps {
  organisationId: string
  county: string
  view: (typeof reportViews | typeof reportCounts)[number]
  above: ReactNode
}

function Queue({ organisationId, county, view, above }: QueueProps) {
  const t = useT()
  const toast = useToast()
  const filters = useFilters({
    q: { type: 'text', label: t('reports.search') },
    category: {
      type: 'one of',
      label: t('reports.category'),
      none: t('reports.anyCategory'),
      options: categories.map(({ code }) => code),
      nameOf: reportCategoryName,
    },
    fromMonth: { type: 'given', label: t('reports.fromMonth') },
    month: { type: 'given', label: t('reports.numbers.month') },
    area: { type: 'given', label: t('reports.place'), words: t('reports.oneArea') },
    map: { type: 'yes', is: 'yes', label: t('reports.near.map') },
  })
  const { map, ...query } = filters.chosen
  // Search all reports, because the user may not know the report's state.
  const effectiveView = query.q !== undefined && view === 'waiting' ? 'all' : view
  const request = usePagedOperation(listReports, {
    params: { organisationId },
    query: { ...query, view: effectiveView, limit: map === undefined ? 50 : 200 },
  })
  const rows = request.data?.items ?? []
  const [ticked, setTicked] = useState<readonly string[]>([])
  const [failures, setFailures] = useState<readonly string[]>([])
  const chosen = rows.filter(({ id, proposed }) => proposed !== null && ticked.includes(id))
  // Assign each report to the unit proposed in its row. Each assignment succeeds or fails separately.
  const assigning = useAsyncAction(async () => {
    const failed: string[] = []
    for (const { id, number, category, ownership, proposed, entries } of chosen) {
      const body = { step: 'dispatch', answers: { category, ownership, to: proposed }, seen: entries }
      await call(takeStep, { params: { organisationId, caseId: id, entryId: requestId(id, body) }, body }).catch(({ message }: Problem) =>
        failed.push(`${number} ${message}`),
      )
    }
    setFailures(failed)
    toast(t('reports.assigned', { n: chosen.length - failed.length }))
  })
  const columns = useColumns(effectiveView === 'waiting' ? ticked : undefined, setTicked)
  return (
    <ListPage
      label={t('reports.title')}
      above={above}
      filters={filters}
      request={request}
      empty={t('reports.none')}
      columns={columns}
      idOf={({ id }) => id}
      renderActions={() => (
        <>
          {chosen.length > 0 && (
            <Button type="primary" loading={assigning.busy} onClick={() => void assigning.run(undefined)}>
              {t('reports.assign', { n: chosen.length })}
            </Button>
          )}
          <Button href="/snap?helped" target="_blank">
            {t('reports.help')}
          </Button>
        </>
      )}
      panes={{
        report: (caseId) => ({ title: t('reports.title'), body: <ReportRecord organisationId={organisationId} caseId={caseId} /> }),
      }}
    >
      <AreaTotalNote organisationId={organisationId} />
      {failures.map((failure) => (
        <p key={failure} className="refusal" role="alert">
          {failure}
        </p>
      ))}
      {map !== undefined && (
        <div className="report-map">
          <MapView
            label={t('reports.near.map')}
            area={query.area ?? `${county}000000`}
            marks={toReportMarks(rows)}
            onMark={(report) => filters.address.set({ report })}
          />
        </div>
      )}
    </ListPage>
  )
}

/** Says why the list is shorter than the overview's figure, to an office that counts its area's reports but may not read them. */
function AreaTotalNote({ organisationId }: { organisationId: string }) {
  const t = useT()
  const reports = useOperation(countCases, { params: { organisationId } }).data?.reports
  return reports?.opens === false && <p className="note">{t('reports.ownOnly', { count: reports.figures.received ?? 0 })}</p>
}

/** @param ticked ids of the selected rows, or undefined if this view has no bulk assignment */
function useColumns(ticked: readonly string[] | undefined, setTicked: (ids: string[]) => void): ListColumn<Row>[] {
  const t = useT()
  function unitOf({ proposed, unitName, mentions, state }: Row): string {
    if (proposed !== null && ticked !== undefined) return t('reports.proposed', { unit: t(handlingUnits[proposed as HandlingUnit]) })
    return (unitName && placeName(unitName)) ?? (mentions && state === 'NEW' ? t('reports.mentions') : '—')
  }
  return [
    { key: 'category', title: t('reports.category'), isBold: true, cell: ({ category }) => reportCategoryName(category) },
    {
      key: 'words',
      title: t('reports.said'),
      cell: ({ words }) => <span className="report-words">{words || '—'}</span>,
      value: ({ words }) => words,
    },
    {
      key: 'place',
      title: t('reports.place'),
      hideWhenNarrow: true,
      cell: ({ areaName, address }) => <span className="report-words">{`${placeName(areaName)} ${address}`}</span>,
      value: ({ areaName, address }) => `${placeName(areaName)} ${address}`,
    },
    {
      key: 'state',
      title: t('console.cases.state'),
      hideWhenNarrow: true,
      cell: (row) => t(row.stateWords),
      tone: (row) => reportTone(row),
    },
    {
      key: 'unit',
      title: t('reports.unit'),
      cell: (row) =>
        row.proposed === null || ticked === undefined ? (
          unitOf(row)
        ) : (
          <Checkbox
            checked={ticked.includes(row.id)}
            onChange={({ target }) => setTicked(target.checked ? [...ticked, row.id] : ticked.filter((one) => one !== row.id))}
          >
            {unitOf(row)}
          </Checkbox>
        ),
      value: unitOf,
    },
    {
      key: 'due',
      title: t('reports.due'),
      exportAs: {
        [t('console.cases.number')]: ({ number }) => number,
        [t('lists.submitted')]: ({ madeAt }) => formatTimestamp(madeAt),
        [t('reports.due')]: ({ dueAt }) => dueAt && formatTimestamp(dueAt),
      },
      cell: ({ dueAt }) => dateTimeText(dueAt),
      tone: ({ dueAt, late }) => (dueAt !== null && late ? 'late' : undefined),
    },
    {
      key: 'more',
      title: t('reports.besides'),
      hideWhenNarrow: true,
      cell: ({ others, repeats, reopened }) =>
        [
          reopened && t(reportCounts.words.reopened),
          others > 0 && t('reports.others', { n: others }),
          repeats > 0 && t('reports.repeats', { n: repeats + 1 }),
        ]
          .filter(Boolean)
          .join(' · '),
    },
  ]
}
