/** Session components shared by experts, units and the office. */
import { type ReactNode, useId, useState } from 'react'
import { sessionStates } from '#contract/appraisal/assessments'
import { sessionSteps, standings } from '#contract/appraisal/sessions'
import { formatPoints } from '#rules'
import type { Problem } from '../../../client.ts'
import { formatDateTime, timeOf } from '../../../dates.ts'
import { useLanguage, useT } from '../../../i18n.ts'
import { formatMark, pointsToMark } from '../marks.ts'
import { isLive, type Seated, tones } from './translations.ts'

export function SessionErrorMessage({ problem }: { problem: Problem | null }) {
  return (
    problem && (
      <p className="bad" role="alert">
        {problem.fields[0]?.message ?? problem.message}
      </p>
    )
  )
}

export function SessionStateBadge({ state }: Pick<Seated, 'state'>) {
  const t = useT()
  return (
    <span className="flag session-state" data-tone={tones[state]}>
      {t(sessionStates.words[state])}
    </span>
  )
}

/** Shows the start time before a session, the remaining reading and total time during it, and the duration afterwards. */
export function SessionClock({
  session,
}: {
  session: Pick<Seated, 'state' | 'startsAt' | 'minutes' | 'heldSeconds' | 'readingMinutes' | 'item'>
}) {
  const [t, language] = [useT(), useLanguage()]
  const { state, startsAt, minutes, heldSeconds, readingMinutes, item } = session
  const held = Math.floor(heldSeconds / 60)
  if (startsAt === null || minutes === null) return <p className="quiet">{t('sessions.clock.unplanned')}</p>
  if (state === 'WAITING')
    return <p className="quiet">{t('sessions.clock.planned', { at: formatDateTime(startsAt, language), minutes })}</p>
  if (!isLive(session)) return <p className="quiet">{t('sessions.clock.held', { held, minutes })}</p>
  const left = held > minutes ? t('sessions.clock.over', { over: held - minutes }) : t('sessions.clock.left', { left: minutes - held })
  return (
    <p className="session-clock">
      <span className={held > minutes ? 'late' : undefined}>
        {item === null && held < readingMinutes && t('sessions.clock.reading', { left: readingMinutes - held })}
        {left}
      </span>
      <progress max={minutes} value={held} aria-label={left} />
    </p>
  )
}

/** Shows which experts have submitted marks, but never the marks. */
export function PanelProgress({
  panel,
  renderAct,
}: Pick<Seated, 'panel'> & { renderAct?: (expert: Seated['panel'][number]) => ReactNode }) {
  const t = useT()
  return (
    <ul className="session-panel" aria-label={t('sessions.panel')}>
      {panel.map((expert) => (
        <li key={expert.accountId} className="apart">
          <span>
            {expert.name} {expert.chairs && <span className="tag">{t('sessions.chair')}</span>}
          </span>
          <span className={expert.owes ? 'wait' : expert.standing === 'GIVEN' ? 'ok' : 'quiet'}>
            {t(expert.owes && expert.standing === 'GIVEN' ? 'sessions.owesReason' : standings.words[expert.standing])}
          </span>
          {renderAct?.(expert)}
        </li>
      ))}
    </ul>
  )
}

export function SessionStepLog({ steps }: Pick<Seated, 'steps'>) {
  const t = useT()
  if (steps.length === 0) return null
  return (
    <details>
      <summary>{t('sessions.steps')}</summary>
      <ol className="session-log">
        {steps.map(({ kind, at, byName, aboutName, reason }) => (
          <li key={`${kind} ${at}`}>
            <time dateTime={at}>{timeOf(at)}</time>
            <span>
              {[t(sessionSteps.words[kind]), aboutName].filter(Boolean).join(' ')}
              <small>{[kind !== 'OPEN' && byName, reason].filter(Boolean).join(' · ')}</small>
            </span>
          </li>
        ))}
      </ol>
    </details>
  )
}

/** Parses points into a mark, accepting full-width digits from a Chinese keyboard. Returns null unless they fit the weight. */
function parseMark(typed: string, weight: number): number | null {
  const text = typed.normalize('NFKC').replace('\u3002', '.').trim()
  const points = Math.round(Number(text) * 100)
  return /^\d{1,3}(\.\d{0,2})?$/.test(text) && points <= weight ? pointsToMark(points, weight) : null
}

interface MarkProps {
  label: string
  weight: number
  mark: number | null
  onChange: (mark: number | null) => void
  children?: ReactNode
}

/** An input for a mark, in the points of its indicator. The text is reformatted only when it is valid and loses focus. */
export function MarkField({ label, weight, mark, onChange, children }: MarkProps) {
  const t = useT()
  const errorId = useId()
  const [typed, setTyped] = useState<string>()
  const isInvalid = typed !== undefined && typed !== '' && parseMark(typed, weight) === null
  return (
    <>
      <label className="session-mark">
        <span>
          {label}
          <small>{t('sessions.pad.weighs', { weight: formatPoints(weight) })}</small>
          {children}
        </span>
        <input
          inputMode="decimal"
          autoComplete="off"
          placeholder={`0–${formatPoints(weight)}`}
          required
          aria-invalid={isInvalid}
          aria-describedby={isInvalid ? errorId : undefined}
          value={typed ?? (mark === null ? '' : formatMark(mark, weight))}
          onChange={({ target: { value } }) => {
            setTyped(value)
            onChange(parseMark(value, weight))
          }}
          onBlur={() => isInvalid || setTyped(undefined)}
        />
      </label>
      {isInvalid && (
        <p id={errorId} className="bad">
          {t('sessions.pad.between', { weight: formatPoints(weight) })}
        </p>
      )}
    </>
  )
}
