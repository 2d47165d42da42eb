/** Panel components shared by the office, experts and units: unavailable times, draws and expert hours. */
import { useState } from 'react'
import type { z } from 'zod'
import type { Away, Draw, ExpertHours } from '#contract/appraisal/panels'
import { addDays, drawPanels } from '#rules'
import type { Problem } from '../../../client.ts'
import { dayOf, momentAt, formatMonthDay, formatDateTime, timeOf } from '../../../dates.ts'
import { useLanguage } from '../../../i18n.ts'
import { saveToDownloads } from '../../../download.ts'
import { useT } from './translations.ts'

export function PanelErrorMessage({ problem }: { problem: Problem | null }) {
  return (
    problem && (
      <p className="bad" role="alert">
        {problem.fields[0]?.message ?? problem.message}
      </p>
    )
  )
}

type Spans = z.output<typeof Away>

const dayParts = { morning: ['00:00', '12:00'], afternoon: ['12:00', '00:00'], day: ['00:00', '00:00'] } as const
const dayPartNames = ['morning', 'afternoon', 'day'] as const

/**
 * Edits the times at which a participant is unavailable.
 * @param days the planned days; the first is preselected
 */
export function UnavailableTimes({
  away,
  days,
  busy,
  onAway,
}: {
  away: Spans
  days: readonly string[]
  busy: boolean
  onAway: (away: Spans) => void
}) {
  const t = useT()
  const language = useLanguage()
  const [day, setDay] = useState(days[0] ?? '')
  function formatSpan({ from, until }: Spans[number]) {
    const part = dayPartNames.find((each) => dayParts[each].join() === [timeOf(from), timeOf(until)].join())
    return `${formatMonthDay(dayOf(new Date(from)), language)} ${part ? t(`panels.away.${part}`) : `${timeOf(from)}–${timeOf(until)}`}`
  }
  function add(part: keyof typeof dayParts) {
    const [from, until] = dayParts[part]
    const span = { from: momentAt(day, from), until: momentAt(until === '00:00' ? addDays(day, 1) : day, until) }
    onAway([...away.filter((each) => formatSpan(each) !== formatSpan(span)), span])
  }
  return (
    <div className="stack">
      {away.map((span) => (
        <p key={span.from + span.until} className="apart">
          <span>{formatSpan(span)}</span>
          <button type="button" className="text" disabled={busy} onClick={() => onAway(away.filter((each) => each !== span))}>
            {t('panels.away.free')}
          </button>
        </p>
      ))}
      <div className="chips away-times">
        <input
          type="date"
          aria-label={t('panels.away.which')}
          max="2199-12-31"
          value={day}
          onChange={({ target }) => setDay(target.value)}
        />
        {dayPartNames.map((part) => (
          <button key={part} type="button" className="chip" disabled={busy || day === ''} onClick={() => add(part)}>
            {t('panels.away.not', { part: t(`panels.away.${part}`) })}
          </button>
        ))}
      </div>
    </div>
  )
}

/** Lists each draw with its reason. The user can verify a published draw by repeating it on this device. */
export function DrawHistory({ draws }: { draws: readonly z.output<typeof Draw>[] }) {
  const t = useT()
  const language = useLanguage()
  const [same, setSame] = useState<Record<string, boolean>>({})
  return (
    <ol className="draws">
      {draws.map(({ id, turn, at, byName, reason, seedHash, published }, n) => (
        <li key={id} className="follows">
          <p>
            <b>{t(n === 0 ? 'panels.draw.holds' : 'panels.draw.earlier', { turn })}</b>{' '}
            <span className="quiet">
              {formatDateTime(at, language)} · {byName}
            </span>
          </p>
          {reason !== '' && <p>{t('panels.draw.because', { reason })}</p>}
          <p className="quiet">
            {t('panels.draw.hash')} <code>{seedHash}</code>
          </p>
          <p className="quiet">
            {t(published ? 'panels.draw.seed' : 'panels.draw.sealed')} <code>{published?.asked.seed}</code>
          </p>
          {published && (
            <div className="buttons">
              <button type="button" className="text" onClick={() => setSame({ ...same, [id]: isDrawReproducible(published) })}>
                {t('panels.draw.repeat')}
              </button>
              <button
                type="button"
                className="text"
                onClick={() => saveToDownloads(new File([JSON.stringify(published, null, 2)], `draw-${turn}.json`))}
              >
                {t('panels.draw.file')}
              </button>
              <span role="status" className={same[id] ? 'ok' : 'bad'}>
                {id in same && t(same[id] ? 'panels.draw.same' : 'panels.draw.differs')}
              </span>
            </div>
          )}
        </li>
      ))}
    </ol>
  )
}

function isDrawReproducible({ asked, panels }: NonNullable<z.output<typeof Draw>['published']>): boolean {
  const again = drawPanels(asked)
  const serialize = (all: typeof panels) => all.map(({ experts, units }) => [experts, units].join()).join(';')
  return 'panels' in again && serialize(again.panels) === serialize(panels)
}

/** A bar chart that compares the expert hours of the schedule, the sessions held and earlier methods. */
export function ExpertHoursChart({ hours: { scheduled, held, former } }: { hours: z.output<typeof ExpertHours> }) {
  const t = useT()
  const lines = [
    { how: t('panels.hours.scheduled'), ...scheduled },
    ...(held.days > 0 ? [{ how: t('panels.hours.held'), ...held }] : []),
    ...former.map((each) => ({ ...each, how: t('panels.hours.former', { how: each.how }) })),
  ]
  const maxHours = Math.max(1, ...lines.map(({ hours }) => hours))
  return (
    <dl className="expert-hours" aria-label={t('panels.hours.title')}>
      {lines.map(({ how, days, hours, sentence }, n) => (
        <div key={how} data-tone={n < lines.length - former.length ? 'accent' : undefined}>
          <dt>{how}</dt>
          <dd>
            <b>{t('panels.hours.days', { count: days })}</b> {t('panels.hours.hours', { hours: hours.toLocaleString('en') })}
            <i aria-hidden="true" style={{ width: `${(hours / maxHours) * 100}%` }} />
            <small>{t(sentence)}</small>
          </dd>
        </div>
      ))}
    </dl>
  )
}
