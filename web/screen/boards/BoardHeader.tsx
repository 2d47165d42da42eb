/** The banner of a board, between the names of the other boards. Below it: the place, emergency mode and the time. */
import { type CSSProperties, type ReactElement, useEffect, useRef } from 'react'
import type { Board, BoardAlarms } from '#contract/command/boards'
import { dashboardPeriods, relativePeriods } from '#contract/data/periods'
import { formatDateTime } from '../../shared/dates.ts'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { Clock, formatTimeOfDay, useCurrentTime } from '../overview/Clock.tsx'
import { ScreenLink, useRestoreFocus } from '../steer/ScreenLink.tsx'
import type { BoardControls } from './boardControls.ts'

/** `receivedAt` is this device's time of the last figures, in epoch milliseconds. */
export interface Connection {
  receivedAt: number
  isLost: boolean
}

/** Figures are renewed every 15 seconds at the latest. Older ones mean that the server cannot read them. */
const staleMilliseconds = 60_000

interface BoardHeaderProps {
  board: Board
  emergency: BoardAlarms['emergency']
  connection: Connection
  controls: BoardControls | undefined
}

export function BoardHeader({
  board: { key, title, period, boards, placeName: place, trail },
  emergency,
  connection,
  controls,
}: BoardHeaderProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const heading = useRef<HTMLHeadingElement>(null)
  const name = t(title)
  const shortPlace = placeName(place, 'short')
  useRestoreFocus(heading, controls !== undefined)
  useEffect(() => {
    document.title = `${placeName(place)} · ${name}`
  }, [place, name])
  return (
    <header className="board-head">
      <h1 ref={heading} tabIndex={-1} style={{ '--letters': shortPlace.length + name.length } as CSSProperties}>
        <span>{shortPlace}</span> {name}
      </h1>
      <nav aria-label={t('screen.boards.title')}>
        {boards.map((each, n) => {
          const marks = {
            'aria-current': each.key === key ? ('page' as const) : undefined,
            'data-right': n === Math.ceil(boards.length / 2) || undefined,
          }
          return controls ? (
            <ScreenLink key={each.key} to={controls.pathTo({ board: each.key })} {...marks}>
              {t(each.title)}
            </ScreenLink>
          ) : (
            <span key={each.key} {...marks}>
              {t(each.title)}
            </span>
          )
        })}
      </nav>
      <div className="board-status">
        <ol className="trail" aria-label={t('screen.trail')}>
          {trail.map((area, n) => (
            <li key={area.code}>
              {controls && n < trail.length - 1 ? (
                <ScreenLink to={controls.pathTo({ area: area.code })}>{placeName(area.name, 'short')}</ScreenLink>
              ) : (
                placeName(area.name, 'short')
              )}
            </li>
          ))}
        </ol>
        {emergency && (
          <p className="emergency-banner" role="alert">
            {t('boards.emergency', { area: placeName(emergency.areaName), until: formatDateTime(emergency.expiresAt, language) })}
          </p>
        )}
        {controls && period && (
          <div className="board-periods" role="group" aria-label={t('boards.period')}>
            {dashboardPeriods.map((each) => (
              <ScreenLink key={each} to={controls.pathTo({ period: each })} aria-current={each === period}>
                {t(relativePeriods.words[each])}
              </ScreenLink>
            ))}
          </div>
        )}
        <TimeAndAge {...connection} />
      </div>
    </header>
  )
}

function TimeAndAge({ receivedAt, isLost }: Connection): ReactElement {
  const t = useT()
  const now = useCurrentTime()
  const age = Math.max(0, now.getTime() - receivedAt)
  const time = formatTimeOfDay(new Date(receivedAt))
  const minutes = Math.floor(age / 60_000)
  const ago =
    minutes < 1
      ? t('boards.secondsAgo', { count: Math.floor(age / 1000) })
      : minutes < 120
        ? t('boards.minutesAgo', { count: minutes })
        : t('boards.hoursAgo', { count: Math.floor(minutes / 60) })
  return (
    <div className="board-time">
      {isLost || age > staleMilliseconds ? <p className="board-stale">▲ {t('boards.stale', { ago, time })}</p> : <p>{t('boards.live')}</p>}
      <Clock label={t('screen.clock')} now={now} />
    </div>
  )
}
