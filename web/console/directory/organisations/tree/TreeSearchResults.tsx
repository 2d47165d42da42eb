import { searchOrganisations } from '#contract/directory/organisations'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'

/** Lists organisations that match by Chinese characters, pinyin or initials, each with its path in the tree. */
export function TreeSearchResults({ q, onChoose }: { q: string; onChoose: (organisationId: string) => void }) {
  const t = useT()
  const found = useOperation(searchOrganisations, { query: { q, limit: 50 } }, { keep: true })
  return (
    <QueryBoundary request={found}>
      {({ items, next }) =>
        items.length === 0 ? (
          <Empty text={t('console.tree.none', { q })} />
        ) : (
          <ul className="found" aria-label={t('console.tree.found')}>
            {items.map((row) => (
              <li key={row.id}>
                <button type="button" onClick={() => onChoose(row.id)}>
                  <b>{placeName(row.shortName)}</b>
                  <small>{row.trail}</small>
                </button>
              </li>
            ))}
            {next !== null && <li className="found-more">{t('console.tree.moreFound')}</li>}
          </ul>
        )
      }
    </QueryBoundary>
  )
}
