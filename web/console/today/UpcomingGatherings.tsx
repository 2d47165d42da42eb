/** Gatherings in the next seven days, in this organisation and its subtree. */
import { Link } from 'wouter'
import { gatheringStates, listGatherings } from '#contract/party-life/meetings'
import { addDays } from '#rules'
import { formatDateTime } from '../../shared/dates.ts'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useToday } from '../ui/field/today.ts'
import { QueryBoundary } from '../ui/QueryBoundary.tsx'
import { pathTo, pathToGathering } from '../ui/urls.ts'
import { stateTones } from '../party-life/meetings/gatherings/rows.ts'
import { StatusBadge } from '../ui/list/StatusBadge.tsx'

const maxItems = 8

export function UpcomingGatherings({ organisationId }: { organisationId: string }) {
  const t = useT()
  const language = useLanguage()
  const today = useToday()
  const query = { from: today, until: addDays(today, 6), order: 'soonest', limit: maxItems } as const
  const request = useOperation(listGatherings, { params: { organisationId }, query })
  return (
    <section aria-labelledby="next">
      <h2 id="next">{t('console.today.week')}</h2>
      <QueryBoundary request={request}>
        {({ items: soon }) => (
          <>
            <p className="quiet">
              {soon.length === 0 && t('console.today.noWeek')}{' '}
              <Link href={pathTo(organisationId, 'gatherings')}>{t('console.today.weekAll')}</Link>
            </p>
            <ul className="to-do card lined">
              {soon.map((row) => (
                <li key={row.id}>
                  <time dateTime={row.plannedStart}>{formatDateTime(row.plannedStart, language)}</time>
                  <div>
                    <Link href={pathToGathering(organisationId, row)}>{row.title}</Link>
                    <p>{[placeName(row.organisationName), row.place].filter((part) => part !== '').join(' · ')}</p>
                  </div>
                  <StatusBadge tone={stateTones[row.state]}>{t(gatheringStates.words[row.state])}</StatusBadge>
                </li>
              ))}
            </ul>
          </>
        )}
      </QueryBoundary>
    </section>
  )
}
