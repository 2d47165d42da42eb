/** Plays and minutes per programme or per terminal. */
import type { ReactElement } from 'react'
import { listPlayTotals, playGroupings } from '#contract/media/terminals'
import type { ReturnsOf } from '#contract/operation'
import { call } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListToolbar } from '../../ui/list/ListPage.tsx'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import { ExportAllButton, type TextColumn, toColumns } from './ExportAllButton.tsx'

type Total = ReturnsOf<typeof listPlayTotals>['items'][number]

export function PlayTotals({ organisation }: { organisation: { id: string } }): ReactElement {
  const t = useT()
  const params = { organisationId: organisation.id }
  const filters = useFilters({
    by: { type: 'one of', label: t('terminals.plays.by'), options: playGroupings, usual: 'FILM', spread: true, clears: ['q'] },
    q: { type: 'text', label: t('terminals.plays.search') },
    from: { type: 'day', label: t('terminals.plays.from') },
    until: { type: 'day', label: t('terminals.plays.until') },
  })
  const request = usePagedOperation(listPlayTotals, { params, query: filters.chosen })
  const isByFilm = filters.chosen.by === 'FILM'
  const columns: TextColumn<Total>[] = [
    ...(isByFilm ? [] : [{ key: 'organisation', title: t('terminals.organisation'), text: (row: Total) => row.organisationName ?? '' }]),
    { key: 'name', title: t(isByFilm ? 'terminals.schedule.film' : 'terminals.name'), text: (row) => row.name, namesRow: true },
    { key: 'plays', title: t('terminals.plays.count'), text: (row) => String(row.plays), number: true },
    { key: 'minutes', title: t('terminals.plays.minutes'), text: (row) => String(row.minutes), number: true },
  ]
  const label = t('terminals.plays.title')
  const exportButton = (
    <ExportAllButton
      label={label}
      columns={columns}
      fetchPage={(page) => call(listPlayTotals, { params, query: { ...filters.chosen, ...page } })}
    />
  )
  return (
    <div className="page">
      <ListToolbar request={request} filters={filters} note={t('terminals.plays.about')} acts={exportButton} />
      <QueryTable label={label} request={request} empty={t('terminals.plays.empty')} columns={toColumns(columns)} idOf={({ id }) => id} />
    </div>
  )
}
