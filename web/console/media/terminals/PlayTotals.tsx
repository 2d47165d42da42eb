/** Plays and minutes per programme or per terminal. */
import type { ReactElement } from 'react'
import { listPlayTotals, playGroupings } from '#contract/media/terminals'
import type { ReturnsOf } from '#contract/operation'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { ExportListButton } from '../../ui/list/ExportListButton.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListToolbar } from '../../ui/list/ListPage.tsx'
import { QueryTable } from '../../ui/list/QueryTable.tsx'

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
  const columns: ListColumn<Total>[] = [
    ...(isByFilm
      ? []
      : [{ key: 'organisation', title: t('terminals.organisation'), cell: (row: Total) => placeName(row.organisationName ?? '') }]),
    { key: 'name', title: t(isByFilm ? 'terminals.schedule.film' : 'terminals.name'), cell: (row) => row.name, namesRow: true },
    { key: 'plays', title: t('terminals.plays.count'), cell: (row) => String(row.plays), number: true },
    { key: 'minutes', title: t('terminals.plays.minutes'), cell: (row) => String(row.minutes), number: true },
  ]
  const list = { label: t('terminals.plays.title'), request, columns, idOf: ({ id }: Total) => id }
  return (
    <div className="page">
      <ListToolbar request={request} filters={filters} note={t('terminals.plays.about')} acts={<ExportListButton {...list} />} />
      <QueryTable {...list} empty={t('terminals.plays.empty')} />
    </div>
  )
}
