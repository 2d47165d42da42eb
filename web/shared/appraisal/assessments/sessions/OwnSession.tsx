/** The unit's view of its session: video, current agenda item, sample and evidence access log. `?join=yes` joins the video immediately. */
import { Suspense, useState } from 'react'
import { useSearch } from 'wouter'
import { schemeText } from '#contract/appraisal/schemeTexts'
import { getOwnSession } from '#contract/appraisal/sessions'
import { formatDateTime } from '../../../dates.ts'
import { useLanguage, useLocalize, useT } from '../../../i18n.ts'
import { useOperation } from '../../../query.ts'
import { Room } from '../../../core/rooms/lazy.ts'
import { RoomRecord } from '../../../core/rooms/RoomRecord.tsx'
import { Loading } from '../../../states.tsx'
import { SampleList } from './Evidence.tsx'
import { SessionClock } from './parts.tsx'
import { type At, followMilliseconds, isLive } from './translations.ts'

/** The page is available all year, so it polls slowly until the user joins the video. */
const idlePollMilliseconds = 15_000

export function OwnSession({ params }: { params: At }) {
  const [t, localize, language] = [useT(), useLocalize(), useLanguage()]
  const [joins, setJoins] = useState(new URLSearchParams(useSearch()).get('join') === 'yes')
  const { data: session } = useOperation(getOwnSession, { params }, { refetchInterval: joins ? followMilliseconds : idlePollMilliseconds })
  if (session === undefined) return null
  const { id, state, item, indicators, sample, openings, heldSeconds, readingMinutes } = session
  const isRunning = isLive(session)
  const currentIndicator = indicators.find(({ code }) => code === item)
  const statusKey =
    state === 'INTERRUPTED' ? 'interrupted' : currentIndicator ? 'now' : heldSeconds < readingMinutes * 60 ? 'reading' : 'begun'
  return (
    <>
      {isRunning && (
        <section className="session session-own" aria-label={t('sessions.own.title')}>
          <h2 className="unseen">{t('sessions.own.title')}</h2>
          <p className="card" role="status">
            <b>{t(`sessions.own.${statusKey}`, { name: t(schemeText(currentIndicator?.name)) })}</b>
          </p>
          {joins ? (
            <Suspense fallback={<Loading />}>
              <Room roomId={id} />
            </Suspense>
          ) : (
            <button type="button" className="button wide" onClick={() => setJoins(true)}>
              {t('sessions.own.join')}
            </button>
          )}
          <SessionClock session={session} />
        </section>
      )}
      {(state === 'SCORING' || state === 'CALIBRATING') && (
        <p className="card ok-edge" role="status">
          {t('sessions.own.ended')}
        </p>
      )}
      {isRunning && sample !== null && <SampleList sample={sample} />}
      {(openings.length > 0 || (!isRunning && state !== 'WAITING')) && (
        <details className="card session-looked">
          <summary>{t('sessions.own.opened', { count: openings.length })}</summary>
          <ul className="session-rows">
            {openings.map(({ id: key, name, what, at }) => (
              <li key={key}>
                {localize(what)}
                <small>{`${name} · ${formatDateTime(at, language)}`}</small>
              </li>
            ))}
          </ul>
          {!isRunning && sample !== null && <SampleList sample={sample} />}
          {state !== 'WAITING' && !isRunning && <RoomRecord roomId={id} />}
        </details>
      )}
    </>
  )
}
