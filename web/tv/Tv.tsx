/** Chooses what the television shows: the pairing code, the home page, a live broadcast, a scheduled film or a chosen one. */
import { type ReactElement, useEffect, useState, useSyncExternalStore } from 'react'
import { useT } from '../shared/i18n.ts'
import { useWakeLock } from '../shared/useWakeLock.ts'
import type { Broadcast } from './broadcasts.ts'
import { Home } from './Home.tsx'
import { LiveScreening } from './LiveScreening.tsx'
import { isLicensed, listShowings } from './schedule.ts'
import { Screening } from './Screening.tsx'
import type { Lineup } from './storage.ts'
import type { Terminal, TerminalState } from './terminal.ts'

export function Tv({ terminal }: { terminal: Terminal }): ReactElement {
  const state = useSyncExternalStore(terminal.subscribe, terminal.getState)
  useWakeLock()
  return state.lineup === null ? <Pairing {...state} /> : <Paired terminal={terminal} state={state} lineup={state.lineup} />
}

function Pairing({ code, isOnline }: TerminalState): ReactElement {
  const t = useT()
  return (
    <main className="tv-message">
      <h1>{t('tv.title')}</h1>
      <p>{t('tv.pairing.how')}</p>
      <p className={code === null ? undefined : 'tv-code'} role="status">
        {code === null ? t(isOnline === false ? 'tv.pairing.offline' : 'tv.pairing.connecting') : `${code.slice(0, 4)} ${code.slice(4)}`}
      </p>
      <small>{t('tv.pairing.expiry')}</small>
    </main>
  )
}

function Paired({ terminal, state, lineup }: { terminal: Terminal; state: TerminalState; lineup: Lineup }): ReactElement {
  const [now, setNow] = useState(terminal.now)
  /** `startAt` is in seconds. The choice stays after the film closes, for the focus. */
  const [choice, setChoice] = useState<{ filmId: string; startAt: number; isOpen: boolean; isScheduled?: true }>()
  /** The start of the last showing that began by itself. It does not begin again after a viewer has left it. */
  const [lastStarted, setLastStarted] = useState(0)
  const [broadcast, setBroadcast] = useState<Broadcast>()
  /** The broadcasts that a viewer has left. They do not begin again by themselves. */
  const [leftIds, setLeftIds] = useState<string[]>([])
  useEffect(() => {
    const timer = setInterval(() => setNow(terminal.now()), 1000)
    return () => clearInterval(timer)
  }, [terminal])

  const films = lineup.films.filter((film) => isLicensed(film, now))
  const showings = listShowings(lineup, now)
  const film = choice?.isOpen === true ? films.find(({ id }) => id === choice.filmId) : undefined
  // A broadcast interrupts a scheduled film, which is joined again afterwards, but not a chosen one.
  const onAir = state.broadcasts.find(({ id, hlsUrl }) => state.isOnline === true && hlsUrl !== null && !leftIds.includes(id))
  if (broadcast === undefined && onAir !== undefined && (film === undefined || choice?.isScheduled === true)) {
    setBroadcast(onAir)
    if (film !== undefined) setLastStarted(0)
    setChoice(undefined)
    return <></>
  }
  if (broadcast !== undefined) {
    const close = () => setBroadcast(undefined)
    const leave = () => {
      // Leaving the wait for a broadcast does not decline it.
      setLeftIds([...leftIds, ...state.broadcasts.filter(({ isLive }) => isLive).map(({ id }) => id)])
      close()
    }
    return (
      <LiveScreening key={broadcast.id} terminal={terminal} state={state} broadcast={broadcast} now={now} onLeave={leave} onClose={close} />
    )
  }
  // A showing does not interrupt a chosen film. One that has begun is joined where it is now.
  const [due] = showings
  if (film === undefined && due !== undefined && due.start <= now && due.start !== lastStarted && state.stored.includes(due.film.id)) {
    const lateSeconds = (now - due.start) / 1000
    setLastStarted(due.start)
    setChoice({ filmId: due.film.id, startAt: lateSeconds < 5 ? 0 : lateSeconds, isOpen: true, isScheduled: true })
  }
  if (film !== undefined && choice !== undefined) {
    const close = () => setChoice({ ...choice, isOpen: false })
    return (
      <Screening key={`${film.id} ${lastStarted}`} terminal={terminal} state={state} film={film} startAt={choice.startAt} onClose={close} />
    )
  }
  const play = (filmId: string) => setChoice({ filmId, startAt: 0, isOpen: true })
  return (
    <Home
      state={state}
      lineup={lineup}
      films={films}
      showings={showings}
      now={now}
      focusId={choice?.filmId}
      onPlay={play}
      onWatch={setBroadcast}
    />
  )
}
