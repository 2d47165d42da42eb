import { useEffect, useRef, type ReactNode } from 'react'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useT } from '../../shared/i18n.ts'
import { useRestoreFocus, ScreenLink } from '../steer/ScreenLink.tsx'
import { Clock, formatTimeOfDay, useCurrentTime } from './Clock.tsx'

export interface Breadcrumb {
  id: string
  name: string
}

export interface Freshness {
  /** Time of the last successful response, in epoch milliseconds. */
  at: number
  /** The projection lag at that time. */
  lagMilliseconds: number
  /** True if the last request failed. */
  broken: boolean
}

interface ScreenHeaderProps {
  /** Breadcrumbs from the highest organisation that the post may see to the displayed one. */
  trail: Breadcrumb[]
  /** The open record, if any. */
  leaf?: Breadcrumb | undefined
  /** Null before the first response. */
  freshness: Freshness | null
  children?: ReactNode
}

/** A longer platform name leaves the banner no room for the slogan. */
const maxShortName = 4

/** Page header with breadcrumbs, clock and data age. */
export function ScreenHeader({ trail, leaf, freshness, children }: ScreenHeaderProps) {
  const t = useT()
  const heading = useRef<HTMLHeadingElement>(null)
  const path = leaf === undefined ? trail : [...trail, leaf]
  const current = path.at(-1)
  useRestoreFocus(heading, current !== undefined && freshness !== null)
  useTitle(current && placeName(current.name))
  return (
    <header className="head">
      <nav aria-label={t('screen.trail')}>
        <ol className={leaf === undefined ? 'trail' : 'trail trail-record'}>
          {path.slice(0, -1).map(({ id, name }, index) => (
            <li key={id}>
              <ScreenLink to={`/o/${id}`} left={path[index + 1]?.id}>
                {placeName(name, 'short')}
              </ScreenLink>
            </li>
          ))}
          <li>
            <h1 ref={heading} tabIndex={-1}>
              {current ? placeName(current.name) : t('screen.title')}
            </h1>
          </li>
        </ol>
      </nav>
      <p className="head-banner">
        {t('shared.name').length > maxShortName ? t('shared.name') : `${t('shared.name')} · ${t('screen.title')}`}
      </p>
      {children}
      <ClockAndDataAge freshness={freshness} />
    </header>
  )
}

function useTitle(current: string | undefined) {
  const t = useT()
  const title = current === undefined ? t('shared.name') : `${current} · ${t('shared.name')}`
  useEffect(() => {
    document.title = title
  }, [title])
}

function ClockAndDataAge({ freshness }: { freshness: Freshness | null }) {
  const t = useT()
  const now = useCurrentTime()
  return (
    <div className="head-time">
      <Clock label={t('screen.clock')} now={now} />
      {freshness && <DataAge {...freshness} now={now} />}
    </div>
  )
}

function DataAge({ at, lagMilliseconds, broken, now }: Freshness & { now: Date }) {
  const t = useT()
  if (broken) return <span className="head-fresh late">▲ {t('screen.stale', { time: formatTimeOfDay(new Date(at)) })}</span>
  const seconds = (Math.max(0, now.getTime() - at) + lagMilliseconds) / 1000
  return (
    <span className="head-fresh">
      <i aria-hidden="true">●</i> {t('screen.fresh', { seconds: seconds < 10 ? seconds.toFixed(1) : Math.round(seconds) })}
    </span>
  )
}
