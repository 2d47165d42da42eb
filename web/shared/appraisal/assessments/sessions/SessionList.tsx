/** Lists an expert's sessions by day. */
import { Link } from 'wouter'
import { listMySessions } from '#contract/appraisal/sessions'
import { dayOf, formatDate, timeOf } from '../../../dates.ts'
import { placeName } from '../../../directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../i18n.ts'
import { useOperation } from '../../../query.ts'
import { Empty, Failed, Loading } from '../../../states.tsx'
import { SessionStateBadge } from './parts.tsx'
import { followMilliseconds } from './translations.ts'

const startDay = (startsAt: string | null) => (startsAt === null ? '' : dayOf(new Date(startsAt)))

export function SessionList({ organisationId, hrefOf }: { organisationId: string; hrefOf: (sessionId: string) => string }) {
  const [t, language] = [useT(), useLanguage()]
  const { data, error, refetch } = useOperation(listMySessions, { params: { organisationId } }, { refetchInterval: 2 * followMilliseconds })
  if (data === undefined) return error ? <Failed problem={error} retry={() => void refetch()} /> : <Loading />
  if (data.items.length === 0) return <Empty text={t('sessions.list.none')} />
  return [...new Set(data.items.map(({ startsAt }) => startDay(startsAt)))].map((day) => (
    <section key={day} className="card session-list">
      <h2>{day === '' ? t('sessions.clock.unplanned') : formatDate(day, language)}</h2>
      <ul className="session-rows">
        {data.items
          .filter(({ startsAt }) => startDay(startsAt) === day)
          .map(({ id, unitName, startsAt, room, minutes, state, chairs, standing }) => (
            <li key={id}>
              <Link href={hrefOf(id)}>
                {startsAt !== null && <time dateTime={startsAt}>{timeOf(startsAt)}</time>}
                <span>
                  <b>{placeName(unitName)}</b>
                  <small>
                    {[
                      room !== null && t('sessions.list.where', { room, minutes }),
                      chairs && t('sessions.list.chairs'),
                      state === 'SCORING' && t(`sessions.list.${standing === 'AWAITED' ? 'toGive' : 'waits'}`),
                    ]
                      .filter(Boolean)
                      .join(' · ')}
                  </small>
                </span>
                <SessionStateBadge state={state} />
              </Link>
            </li>
          ))}
      </ul>
    </section>
  ))
}
