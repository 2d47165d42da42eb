/**
 * An expert's session page: agenda, video, evidence, notes, scoring pad and later the panel's marks. `?screen=` shows one part in a second
 * window.
 */
import { type ReactNode, Suspense, useEffect, useState } from 'react'
import { useSearch } from 'wouter'
import { LastYearRectifications } from '../assessed/LastYearRectifications.tsx'
import { placeName } from '../../../directory/areas/placeName.ts'
import { useT } from '../../../i18n.ts'
import { useSync } from '../../../offline/useSync.ts'
import { Room } from '../../../core/rooms/lazy.ts'
// Not lazy-loaded: it first renders when the session ends, and a failed import at that point would also unmount the scoring pad.
import { RoomRecord } from '../../../core/rooms/RoomRecord.tsx'
import { Failed, Loading } from '../../../states.tsx'
import { Calibration } from './Calibration.tsx'
import { Evidence, RandomSample } from './Evidence.tsx'
import { useExpertSession } from './sessionCache.ts'
import { Notes } from './Notes.tsx'
import { ScoringPad } from './ScoringPad.tsx'
import { SessionClock, PanelProgress, SessionStateBadge, SessionStepLog } from './parts.tsx'
import { Agenda, SessionControls, useSelectedIndicator } from './SessionControls.tsx'
import { type At, isLive, type Seated } from './translations.ts'

const screens = ['video', 'evidence'] as const
type Screen = (typeof screens)[number]

/** Tracks which part is shown in the second window while that window is open. */
function useSecondScreen() {
  const [second, setSecond] = useState<{ screen: Screen; opened: Window }>()
  useEffect(() => {
    if (second === undefined) return undefined
    const timer = setInterval(() => second.opened.closed && setSecond(undefined), 500)
    return () => clearInterval(timer)
  }, [second])
  const open = (screen: Screen, item = '') => {
    const address = new URL(location.href)
    for (const [name, value] of Object.entries({ screen, item })) address.searchParams.set(name, value)
    const opened = window.open(address, 'second-screen', 'popup,width=1100,height=760')
    if (opened !== null) setSecond({ screen, opened })
  }
  return [second?.screen, open] as const
}

interface Props {
  params: At
  /** Rendered below the list of panel members. */
  children?: ReactNode
}

export function SessionRoom(props: Props) {
  const { data, error, refetch } = useExpertSession(props.params)
  // Wait for the offline store to open, so that drafts are available.
  const { open } = useSync()
  if (data !== undefined && open) return <SessionContent {...props} session={data} refetch={refetch} />
  return error ? <Failed problem={error} retry={() => void refetch()} /> : <Loading />
}

function SessionContent({ params, session, refetch, children }: Props & { session: Seated; refetch: () => Promise<unknown> }) {
  const t = useT()
  const search = new URLSearchParams(useSearch())
  const [code, selectIndicator] = useSelectedIndicator(session, search.get('item'))
  const [second, openSecond] = useSecondScreen()
  const only = screens.find((screen) => screen === search.get('screen'))
  const { id, state, calibration } = session
  const isRunning = isLive(session)
  const sectionProps = { params, session, code }
  const video = (
    <Suspense fallback={<Loading />}>
      {isRunning ? <Room key={String(session.leads)} roomId={id} /> : state !== 'WAITING' && <RoomRecord roomId={id} />}
    </Suspense>
  )
  const evidence = (
    <>
      <Evidence {...sectionProps} />
      <RandomSample params={params} session={session} />
    </>
  )
  const pad = <ScoringPad {...sectionProps} refetch={refetch} />
  return (
    <div className="session" data-session-state={state}>
      <header className="session-head">
        <h2>
          {placeName(session.unitName)} <SessionStateBadge state={state} />
        </h2>
        <SessionClock session={session} />
        {only === undefined && <SessionControls params={params} session={session} />}
      </header>
      {state === 'INTERRUPTED' && <p className="card late-edge">{t('sessions.interrupted')}</p>}
      {only === 'video' && video}
      {only === 'evidence' && evidence}
      {only === undefined && (
        <div className="session-parts" data-live={isRunning ? '' : undefined}>
          <Agenda {...sectionProps} onLook={selectIndicator} />
          <div className="stack session-main">
            {state === 'WAITING' && <p className="card">{t('sessions.waiting')}</p>}
            {calibration !== null && <Calibration params={params} session={session} calibration={calibration} />}
            {calibration === null && !isRunning && state !== 'WAITING' && pad}
            {second !== 'video' && video}
            {isRunning && second === 'video' && pad}
            <Notes {...sectionProps} />
            <LastYearRectifications params={params} />
            {state !== 'WAITING' && (
              <p className="acts session-second">
                <span className="quiet">{t('sessions.second.title')}</span>
                {screens.map((screen) => (
                  <button key={screen} type="button" className="text" onClick={() => openSecond(screen, code)}>
                    {t(`sessions.second.${screen}`)}
                  </button>
                ))}
              </p>
            )}
          </div>
          <div className="stack">
            {second !== 'evidence' && <Evidence {...sectionProps} />}
            {isRunning && second !== 'video' && pad}
            <RandomSample params={params} session={session} />
            <section className="card">
              <h3>{t('sessions.panel')}</h3>
              <PanelProgress panel={session.panel} />
              <SessionStepLog steps={session.steps} />
              {children}
            </section>
          </div>
        </div>
      )}
    </div>
  )
}
