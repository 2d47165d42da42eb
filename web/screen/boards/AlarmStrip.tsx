/** The alarms along the foot of a board. Where they do not all fit, the most severe stays and the others turn a page every few seconds. */
import { type ReactElement, useEffect, useRef } from 'react'
import { type Alarm, incidentLevels } from '#contract/command/alarms'
import type { BoardAlarms } from '#contract/command/boards'
import { dayOf, formatMonthDay, formatTime } from '../../shared/dates.ts'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import type { BoardControls } from './boardControls.ts'

const pageMilliseconds = 8000

/** The place, state and time of an alarm. One from a day before `now` shows its date. */
export function AlarmFacts({ alarm: { areaName, status, since, isOverdue, isDrill }, now }: { alarm: Alarm; now: string }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const day = dayOf(new Date(since))
  return (
    <span className="alarm-facts">
      {isDrill && <em>{t('boards.drill')}</em>}
      {isOverdue && <em data-late>{t('boards.overdue')}</em>}
      <span>{placeName(areaName)}</span>
      <span>{t(status)}</span>
      <span>{day === dayOf(new Date(now)) ? formatTime(since, language) : formatMonthDay(day, language)}</span>
    </span>
  )
}

export function AlarmStrip({
  alarms: { items, total },
  now,
  controls,
}: {
  alarms: BoardAlarms
  /** The server's time. */
  now: string
  controls: BoardControls | undefined
}): ReactElement {
  const t = useT()
  const list = useRef<HTMLUListElement>(null)
  const newest = items.toSorted((a, b) => Date.parse(b.since) - Date.parse(a.since))[0]?.id
  const firstNewest = useRef(newest)
  useEffect(() => {
    const element = list.current
    if (element === null) return undefined
    // A new alarm is shown at once, whichever page it is on.
    if (newest !== firstNewest.current)
      element.querySelector(`[data-id="${newest}"]`)?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    const timer = setInterval(() => {
      if (element.matches(':hover, :focus-within') && element.dataset['interactive'] === 'true') return
      const isAtEnd = element.scrollLeft + element.clientWidth >= element.scrollWidth - 2
      const itemWidth = element.firstElementChild?.clientWidth ?? 0
      element.scrollTo({ left: isAtEnd ? 0 : element.scrollLeft + Math.max(itemWidth, element.clientWidth - itemWidth) })
    }, pageMilliseconds)
    return () => clearInterval(timer)
  }, [newest])
  return (
    <section className="alarm-strip" aria-label={t('boards.alarms')} data-alarmed={total > 0}>
      <h2 aria-live="polite">
        {t('boards.alarms')} <b>{total}</b>
      </h2>
      {total === 0 ? (
        <p>{t('boards.noAlarms')}</p>
      ) : (
        <ul ref={list} data-interactive={controls !== undefined}>
          {items.map((alarm) => {
            const { kind, id, level, title } = alarm
            const content = (
              <>
                <b role="img" aria-label={t(incidentLevels.words[level])}>
                  {level === 'ROUTINE' ? '!' : level}
                </b>
                <strong title={t(title)}>{t(title)}</strong>
                <AlarmFacts alarm={alarm} now={now} />
              </>
            )
            return (
              <li key={id} data-id={id} data-kind={kind}>
                {controls ? (
                  <button type="button" onClick={() => controls.act({ kind, id })}>
                    {content}
                  </button>
                ) : (
                  <div>{content}</div>
                )}
              </li>
            )
          })}
        </ul>
      )}
    </section>
  )
}
