/** The unit's view of its session: video, current agenda item, sample and evidence access log. `?join=yes` joins the video immediately. */
import { Suspense, useState } from 'react'
import { useSearch } from 'wouter'
import { getOwnSession } from '#contract/appraisal/sessions'
import { showMoment } from '../../../dates.ts'
import { useLanguage, useLocalize, useT } from '../../../i18n.ts'
import { useOperation } from '../../../query.ts'
import { Room } from '../../../core/rooms/late.ts'
import { RoomRecord } from '../../../core/rooms/RoomRecord.tsx'
import { Loading } from '../../../states.tsx'
import { Drawn } from './Evidence.tsx'
import { Clock } from './parts.tsx'
import { type At, followMilliseconds, isLive } from './translations.ts'

/** The page is available all year, so it polls slowly until the user joins the video. */
const seldomMilliseconds = 15_000

export function OwnSession({ params }: { params: At }) {
  const [t, say, language] = [useT(), useLocalize(), useLanguage()]
  const [joins, setJoins] = useState(new URLSearchParams(useSearch()).get('join') === 'yes')
  const { data: session } = useOperation(getOwnSession, { params }, { refetchInterval: joins ? followMilliseconds : seldomMilliseconds })
  if (session === undefined) return null
  const { id, state, item, indicators, sample, openings, heldSeconds, readingMinutes } = session
  const isOn = isLive(session)
  const now = indicators.find(({ code }) => code === item)
  const said = state === 'INTERRUPTED' ? 'interrupted' : now ? 'now' : heldSeconds < readingMinutes * 60 ? 'reading' : 'begun'
  return (
    <>
      {isOn && (
        <section className="session session-own" aria-label={t('sessions.own.title')}>
          <h2 className="unseen">{t('sessions.own.title')}</h2>
          <p className="card" role="status">
            <b>{t(`sessions.own.${said}`, { name: now?.name })}</b>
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
          <Clock session={session} />
        </section>
      )}
      {(state === 'SCORING' || state === 'CALIBRATING') && (
        <p className="card ok-edge" role="status">
          {t('sessions.own.ended')}
        </p>
      )}
      {isOn && sample !== null && <Drawn sample={sample} />}
      {(openings.length > 0 || (!isOn && state !== 'WAITING')) && (
        <details className="card session-looked">
          <summary>{t('sessions.own.opened', { count: openings.length })}</summary>
          <ul className="session-rows">
            {openings.map(({ id: key, name, what, at }) => (
              <li key={key}>
                {say(what)}
                <small>{`${name} · ${showMoment(at, language)}`}</small>
              </li>
            ))}
          </ul>
          {!isOn && sample !== null && <Drawn sample={sample} />}
          {state !== 'WAITING' && !isOn && <RoomRecord roomId={id} />}
        </details>
      )}
    </>
  )
}
