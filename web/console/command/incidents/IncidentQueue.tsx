/** 事件管理: the one queue for incidents from all sources. */
import type { ReactElement } from 'react'
import { incidentLevels } from '#contract/command/alarms'
import {
  type Incident,
  incidentFigureNames,
  incidentFigures,
  incidentSources,
  incidentStates,
  incidentViews,
  listIncidents,
  type IncidentFigure,
} from '#contract/command/incidents'
import { Countdown, describeSituation, LevelFlag, liveUpdates } from '../../../shared/command/incidents/IncidentSummary.tsx'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { type translate, useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { newIdFor } from '../../../shared/form/draft.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { ListColumn } from '../../ui/list/tableProps.ts'
import { IncidentRecord } from './IncidentRecord.tsx'
import { ReportForm } from './ReportForm.tsx'

const columnsOf = (t: typeof translate): ListColumn<Incident>[] => [
  {
    key: 'title',
    title: t('incidents.name'),
    namesRow: true,
    cell: ({ title, isDrill }) => (
      <>
        {isDrill && <span className="flag wait">{t('incidents.drill')}</span>} {title}
      </>
    ),
    value: ({ title, isDrill }) => (isDrill ? `${t('incidents.drill')} ${title}` : title),
  },
  {
    key: 'level',
    title: t('incidents.level'),
    cell: ({ level }) => <LevelFlag level={level} />,
    value: ({ level }) => t(incidentLevels.words[level]),
  },
  {
    key: 'state',
    hideWhenNarrow: true,
    title: t('incidents.state'),
    cell: ({ state }) => t(incidentStates.words[state]),
    tone: ({ closedAt }) => (closedAt === null ? 'wait' : 'ok'),
  },
  ...[
    {
      key: 'latest',
      title: t('incidents.latest'),
      cell: (row: Incident) => <span className="incident-situation">{describeSituation(row)}</span>,
      value: describeSituation,
    },
    {
      key: 'dueAt',
      title: t('incidents.deadline'),
      cell: ({ dueAt }: Incident) => <Countdown dueAt={dueAt} />,
      value: ({ dueAt }: Incident) => dateTimeText(dueAt),
    },
    { key: 'area', title: t('incidents.place'), cell: (row: Incident) => placeName(row.areaName) },
    { key: 'source', title: t('incidents.source'), cell: (row: Incident) => t(incidentSources.words[row.source]) },
    { key: 'lead', title: t('incidents.leadUnit'), cell: (row: Incident) => row.leadUnitName && placeName(row.leadUnitName) },
    { key: 'receivedAt', title: t('incidents.receivedAt'), cell: (row: Incident) => dateTimeText(row.receivedAt) },
  ].map((column) => ({ ...column, hideWhenNarrow: true })),
]

export function IncidentQueue(): ReactElement {
  const t = useT()
  const address = useUrlState()
  const hasPeriod = (address.get('month') ?? address.get('fromMonth')) !== undefined
  const nameOf = (figure: string) => t((hasPeriod ? incidentFigureNames : incidentFigures.words)[figure as IncidentFigure])
  const filters = useFilters({
    view: { type: 'one of', label: t('incidents.view'), options: incidentViews, usual: 'OPEN', spread: true },
    q: { type: 'text', label: t('incidents.search') },
    level: { type: 'one of', label: t('incidents.level'), options: incidentLevels, none: t('incidents.allLevels') },
    source: { type: 'one of', label: t('incidents.source'), options: incidentSources, none: t('incidents.allSources') },
    figure: { type: 'one of', label: t('incidents.figure'), options: incidentFigures, none: t('incidents.anyFigure'), nameOf },
    fromMonth: { type: 'given', label: t('incidents.fromMonth') },
    month: { type: 'given', label: t('incidents.untilMonth') },
    areaCode: { type: 'given', label: t('incidents.place'), words: t('incidents.place') },
  })
  const request = usePagedOperation(listIncidents, { query: filters.chosen }, liveUpdates)
  return (
    <ListPage
      label={t('incidents.title')}
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'incidents.noMatch' : 'incidents.empty')}
      columns={columnsOf(t)}
      idOf={({ id }) => id}
      adds={{ words: t('incidents.report'), newId: () => newIdFor('incident') }}
      panes={{
        incident: (id) => ({ title: t('incidents.detail'), wide: true, body: <IncidentRecord incidentId={id} /> }),
        new: (id, open) => ({
          title: t('incidents.report'),
          body: <ReportForm incidentId={id} onDone={(incidentId) => open('incident', incidentId)} onClose={() => open()} />,
        }),
      }}
    />
  )
}
