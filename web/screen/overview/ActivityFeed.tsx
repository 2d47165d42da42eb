import { useEffect, useRef, useState } from 'react'
import type { z } from 'zod'
import type { Happening as HappeningShape } from '#contract/portal/overview'
import { dayOf, formatTime } from '../../shared/dates.ts'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { type Language, useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { ScrollRegion } from '../ScrollRegion.tsx'
import { ScreenLink } from '../steer/ScreenLink.tsx'

export type ActivityItem = z.output<typeof HappeningShape>

/** How long a new item stays highlighted. */
const highlightMilliseconds = 4000

/** Activity feed (刚刚) of this organisation, newest first. Each item opens its record. */
export function ActivityFeed({ happenings, within }: { happenings: ActivityItem[]; within: string }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const newest = useHighlightedId(happenings[0]?.id)
  return (
    <div className="just">
      <h2>{t('screen.just.title')}</h2>
      {happenings.length === 0 ? (
        <p className="quiet">{t('screen.just.empty')}</p>
      ) : (
        <ScrollRegion className="just-list" label={t('screen.just.title')}>
          <ol>
            {happenings.map(({ id, at, organisationId, gatheringId, trail, text }) => (
              <li key={id} className={id === newest ? 'moved' : undefined} data-happening={id}>
                <ScreenLink to={gatheringId === null ? `/o/${organisationId}` : `/o/${organisationId}/g/${gatheringId}`}>
                  <time dateTime={at}>{formatEventTime(at, language)}</time>
                  <span>{localize(text)}</span>
                  {pathBelow(trail, within) !== '' && <small>{placeName(pathBelow(trail, within), 'short')}</small>}
                </ScreenLink>
              </li>
            ))}
          </ol>
        </ScrollRegion>
      )}
    </div>
  )
}

/** Formats a time today as 10:02, and another day as 11-24. */
function formatEventTime(at: string, language: Language): string {
  const day = dayOf(new Date(at))
  return day === dayOf(new Date()) ? formatTime(at, language) : day.slice(5)
}

/** Returns the first three names on the path from the displayed organisation (excluded) down to the event. */
function pathBelow(trail: string, within: string): string {
  const names = trail.split(separator)
  return names
    .slice(names.lastIndexOf(within) + 1)
    .slice(0, 3)
    .join(separator)
}

/** Separates the names in a trail. */
const separator = ' › '

/** Briefly returns the ID of an item that arrived while the page was open. */
function useHighlightedId(first: string | undefined): string | undefined {
  const before = useRef(first)
  const [newest, setNewest] = useState<string>()
  useEffect(() => {
    if (first === before.current) return
    // Do not highlight on the first load.
    if (before.current !== undefined) setNewest(first)
    before.current = first
  }, [first])
  useEffect(() => {
    if (newest === undefined) return
    const timer = setTimeout(() => setNewest(undefined), highlightMilliseconds)
    return () => clearTimeout(timer)
  }, [newest])
  return newest
}
