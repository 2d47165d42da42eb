/** The television's home page: the coming showings, and the broadcasts and films to choose from. */
import { type ReactElement, useEffect, useRef } from 'react'
import { formatDateTime } from '../shared/dates.ts'
import { formatBytes } from '../shared/formatBytes.ts'
import { useLanguage, useT } from '../shared/i18n.ts'
import { LanguageSwitch } from '../shared/LanguageSwitch.tsx'
import { Cover } from '../shared/illustrations/Cover.tsx'
import type { Broadcast } from './broadcasts.ts'
import type { Showing } from './schedule.ts'
import type { Film, Lineup } from './storage.ts'
import type { TerminalState } from './terminal.ts'

interface HomeProps {
  state: TerminalState
  lineup: Lineup
  films: Film[]
  showings: Showing[]
  now: number
  /** The film that gets the focus. Default: the first. */
  focusId: string | undefined
  onPlay: (filmId: string) => void
  onWatch: (broadcast: Broadcast) => void
}

/** As many as fit on the screen. */
const maxShowings = 6
const maxBroadcasts = 3

export function Home({ state, lineup, films, showings, now, focusId, onPlay, onWatch }: HomeProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const focusRef = useRef<HTMLButtonElement>(null)
  const focused = films.find(({ id }) => id === focusId) ?? films[0]
  const broadcasts = state.isOnline === true ? state.broadcasts.slice(0, maxBroadcasts) : []
  useEffect(() => focusRef.current?.focus(), [])
  const format = (moment: number) => formatDateTime(new Date(moment).toISOString(), language)
  function describeFile({ id, bytes }: Film): string {
    if (state.stored.includes(id)) return t('tv.stored')
    if (state.download?.filmId === id) return t('tv.downloading', { percent: Math.floor(state.download.share * 100) })
    const fault = state.downloadFaults[id]
    return fault === undefined ? t('tv.notStored', { size: formatBytes(bytes) }) : t(`tv.faults.${fault.kind}`)
  }
  return (
    <main className="tv-home">
      <header>
        <h1>{t('tv.title')}</h1>
        <span>
          {lineup.organisationName}（{lineup.name}）
        </span>
        <b role="status">{t(state.isOnline === undefined ? 'tv.pairing.connecting' : state.isOnline ? 'tv.online' : 'tv.offline')}</b>
        <span>{format(now)}</span>
        <LanguageSwitch />
      </header>
      <section>
        {broadcasts.length > 0 && (
          <>
            <h2>{t('tv.live.heading')}</h2>
            <ul className="tv-broadcasts">
              {broadcasts.map((broadcast) => (
                <li key={broadcast.id}>
                  <button type="button" onClick={() => onWatch(broadcast)}>
                    <time>{broadcast.isLive ? t('tv.live.onAir') : formatDateTime(broadcast.startsAt, language)}</time>
                    <b>{broadcast.title}</b>
                  </button>
                </li>
              ))}
            </ul>
          </>
        )}
        <h2>{t('tv.schedule')}</h2>
        {showings.length === 0 && <p>{t('tv.noShowings')}</p>}
        <ol className="tv-showings">
          {showings.slice(0, broadcasts.length === 0 ? maxShowings : maxShowings - 1 - broadcasts.length).map(({ film, start }) => (
            <li key={start}>
              <time>{start <= now ? t('tv.onAir') : format(start)}</time>
              <b>{film.title}</b>
            </li>
          ))}
        </ol>
      </section>
      <section>
        <h2>{t('tv.onDemand')}</h2>
        {films.length === 0 && <p>{t('tv.noFilms')}</p>}
        <ul className="tv-films">
          {films.map((film) => (
            <li key={film.id}>
              <button type="button" ref={film === focused ? focusRef : null} onClick={() => onPlay(film.id)}>
                <Cover title={film.title} />
                <b>{film.title}</b>
                <small>
                  <span>{t('tv.minutes', { minutes: Math.ceil(film.durationSeconds / 60) })}</span>
                  <span>{describeFile(film)}</span>
                </small>
              </button>
            </li>
          ))}
        </ul>
      </section>
      <footer>{t('tv.keys.home')}</footer>
    </main>
  )
}
