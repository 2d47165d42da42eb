import { gatheringStates, listGatherings, segmentKinds } from '#contract/party-life/meetings'
import type { QueryIn } from '#contract/operation'
import { dayOf } from '../../shared/dates.ts'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useT } from '../../shared/i18n.ts'
import { usePagedOperation } from '../../shared/query.ts'
import { Failed, Loading } from '../../shared/states.tsx'
import { ScreenLink } from '../steer/ScreenLink.tsx'
import { ScrollRegion } from '../ScrollRegion.tsx'
import { stateSymbols } from './stateSymbols.ts'

interface GatheringsProps {
  organisationId: string
  /** Filters. Without a month or date, the list can span several years. */
  query: Pick<QueryIn<typeof listGatherings> & object, 'heldIn' | 'until' | 'state'>
  title: string
  /** Shows the branch name in each row, for lists that cover several branches. */
  showBranch?: boolean
}

/** Lists the gatherings of an organisation and its descendants. Each row opens the record. */
export function Gatherings({ organisationId, query, title, showBranch = false }: GatheringsProps) {
  const t = useT()
  const list = usePagedOperation(listGatherings, { params: { organisationId }, query: { ...query, limit: 20 } })
  if (list.data === undefined) return list.error ? <Failed problem={list.error} retry={() => void list.refetch()} /> : <Loading />
  const items = list.data.items
  return (
    <ScrollRegion className="rows" label={title}>
      <h2>{title}</h2>
      {items.length === 0 ? (
        <p className="quiet">{t('screen.list.empty')}</p>
      ) : (
        <table>
          <thead>
            <tr>
              <th scope="col">{t('screen.list.date')}</th>
              <th scope="col" className="begins">
                {t('screen.list.name')}
              </th>
              <th scope="col">{t('screen.list.state')}</th>
              <th scope="col">{t('screen.list.attendance')}</th>
            </tr>
          </thead>
          <tbody>
            {items.map((row) => (
              <tr key={row.id}>
                <td>{(row.heldOn ?? dayOf(new Date(row.plannedStart))).slice(query.heldIn === undefined ? 0 : 5)}</td>
                <th scope="row">
                  <ScreenLink to={`/o/${row.organisationId}/g/${row.id}`} way={row.id}>
                    {row.title}
                  </ScreenLink>
                  <small>
                    {showBranch ? placeName(row.organisationName) : row.segments.map(({ kind }) => t(segmentKinds.words[kind])).join(' · ')}
                  </small>
                </th>
                <td>
                  <i aria-hidden="true">{stateSymbols[row.state]}</i>{' '}
                  {t(row.imported === true ? 'shared.imported' : gatheringStates.words[row.state])}
                </td>
                <td>{row.expected === 0 ? '—' : `${row.present} / ${row.expected}`}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {list.hasNextPage && (
        <button type="button" disabled={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
          {t('screen.list.more')}
        </button>
      )}
    </ScrollRegion>
  )
}
