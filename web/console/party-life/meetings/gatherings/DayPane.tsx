import { Button } from 'antd'
import { Link } from 'wouter'
import { gatheringStates, listGatherings, segmentKinds } from '#contract/party-life/meetings'
import { formatDate, formatTime } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { pathToGathering } from '../../../ui/urls.ts'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import type { Organisation } from '../../../directory/organisations/organisation/organisation.ts'
import { type GatheringFilter, type GatheringListRow, stateTones } from './rows.ts'

interface DayPaneProps {
  organisation: Organisation
  filter: GatheringFilter
  day: string
  onPlan: ((day: string) => void) | undefined
}

/** The gatherings of one day, earliest first. */
export function DayPane({ organisation, filter, day, onPlan }: DayPaneProps) {
  const t = useT()
  const language = useLanguage()
  const query = { ...filter, from: day, until: day, limit: 100 }
  const found = usePagedOperation(listGatherings, { params: { organisationId: organisation.id }, query })
  return (
    <>
      {onPlan && (
        <Button type="primary" onClick={() => onPlan(day)}>
          {t('console.calendar.plan')}
        </Button>
      )}
      <QueryBoundary request={found}>
        {({ items }) => {
          if (items.length === 0) return <p className="quiet">{t('console.calendar.nothing', { day: formatDate(day, language) })}</p>
          return (
            <ul className="stack day">
              {items.toReversed().map((row) => (
                <GatheringItem key={row.id} row={row} selectedId={organisation.id} />
              ))}
            </ul>
          )
        }}
      </QueryBoundary>
      {found.hasNextPage && <Button onClick={() => void found.fetchNextPage()}>{t('console.more')}</Button>}
    </>
  )
}

function GatheringItem({ row, selectedId }: { row: GatheringListRow; selectedId: string }) {
  const t = useT()
  const language = useLanguage()
  return (
    <li>
      <Link href={pathToGathering(selectedId, row)}>
        {row.imported !== true && <time>{formatTime(row.plannedStart, language)}</time>} <b>{row.title}</b>
      </Link>
      <p>{row.segments.map(({ kind }) => t(segmentKinds.words[kind])).join(' · ')}</p>
      <p className="quiet">
        {row.organisationName}
        {row.place !== '' && ` · ${row.place}`}
      </p>
      <p>
        <StatusBadge tone={stateTones[row.state]}>{t(gatheringStates.words[row.state])}</StatusBadge>
        {row.imported === true && <span className="tag">{t('shared.imported')}</span>}
        {row.expected > 0 && (
          <span className="quiet"> {t('console.gathering.headsOf', { present: row.present, expected: row.expected })}</span>
        )}
      </p>
    </li>
  )
}
