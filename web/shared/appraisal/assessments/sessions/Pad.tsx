/** An expert's scoring form. It works offline and is submitted once. */
import { useState } from 'react'
import type { BodyOf, Operation } from '#contract/operation'
import { giveMarks } from '#contract/appraisal/sessions'
import { formatPoints, isExtreme } from '#rules'
import { useLocalize, useT } from '../../../i18n.ts'
import { readTold } from '../../../offline/offline.ts'
import { useAction } from '../../../query.ts'
import { useSession } from '../../../session.tsx'
import { useActs, usePad } from './kept.ts'
import { MarkField, Refused } from './parts.tsx'
import type { At, Seated } from './translations.ts'

interface Props {
  params: At
  session: Seated
  /** The selected indicator. */
  code: string | undefined
  refetch: () => Promise<unknown>
}

/** Shows why queued offline commands were rejected, until the user dismisses them. */
export function RefusedLater({ operation, params }: { operation: Operation; params: At }) {
  const [t, say] = [useT(), useLocalize()]
  return useActs(operation, params).refused.map(({ act, receipt: { problem } }) => (
    <p key={act.id} className="bad" role="alert">
      {problem && say(problem.title)}{' '}
      <button type="button" className="text" onClick={() => void readTold(act.id)}>
        {t('sessions.read')}
      </button>
    </p>
  ))
}

export function Pad({ params, session, code: current, refetch }: Props) {
  const t = useT()
  const { accountId } = useSession().me
  const standing = session.panel.find((expert) => expert.accountId === accountId)?.standing
  const { marks, reasons, isSent, write } = usePad(params, session, standing === 'AWAITED', refetch)
  const { waiting, refused } = useActs(giveMarks, params)
  const { run, busy, problem } = useAction(giveMarks)
  const [isAsking, setAsking] = useState(false)
  const indicators = session.indicators.filter(({ kind }) => kind === 'RUBRIC')
  const onItsWay = waiting[0]?.body as BodyOf<typeof giveMarks> | undefined
  const whole = Object.fromEntries(Object.entries(marks).filter((entry): entry is [string, number] => entry[1] !== null))
  const later = <RefusedLater operation={giveMarks} params={params} />
  if (standing !== 'AWAITED' || onItsWay !== undefined)
    return (
      <section className="card" aria-label={t('sessions.pad.title')}>
        <h3>{t('sessions.pad.title')}</h3>
        <p className={standing === 'GIVEN' ? 'ok' : 'wait'} role="status">
          {t(standing === 'GIVEN' ? 'sessions.pad.given' : standing === 'AWAITED' ? 'sessions.pad.onItsWay' : 'sessions.pad.missed')}
        </p>
        {indicators.map(({ code, name }) => {
          const mark = (standing === 'AWAITED' ? onItsWay?.marks : whole)?.[code]
          return (
            <p key={code} className="apart">
              <span>{`${code} ${name}`}</span> <b>{mark === undefined ? '–' : formatPoints(mark)}</b>
            </p>
          )
        })}
        {later}
      </section>
    )
  return (
    <form
      className="card"
      aria-label={t('sessions.pad.title')}
      onChange={() => setAsking(false)}
      onSubmit={(event) => {
        event.preventDefault()
        if (indicators.some(({ code }) => whole[code] === undefined)) return
        if (isAsking) run({ params, body: { marks: whole, reasons } }).catch(() => {})
        setAsking(!isAsking)
      }}
    >
      <div className="apart">
        <h3>{t('sessions.pad.title')}</h3>
        <small role="status">{Object.keys(marks).length > 0 && t(isSent ? 'sessions.pad.sent' : 'sessions.pad.here')}</small>
      </div>
      {indicators.map(({ code, name, weight, rubric = [] }) => {
        const mark = whole[code]
        const level = rubric.toSorted((a, b) => b.from - a.from).find(({ from }) => mark !== undefined && from <= mark)
        const needsReason = mark !== undefined && isExtreme(mark)
        return (
          <div key={code} className="session-line" data-current={code === current ? '' : undefined}>
            <MarkField label={`${code} ${name}`} mark={mark ?? null} onChange={(to) => write({ marks: { [code]: to } })}>
              <small>{level?.words ?? t('sessions.pad.weighs', { weight: formatPoints(weight) })}</small>
            </MarkField>
            {(needsReason || Boolean(reasons[code])) && (
              <label className="session-ask">
                <span>{t(needsReason ? 'sessions.pad.whyExtreme' : 'sessions.reason')}</span>
                <input
                  required={needsReason}
                  maxLength={300}
                  value={reasons[code] ?? ''}
                  onChange={({ target }) => write({ reasons: { [code]: target.value } })}
                />
              </label>
            )}
          </div>
        )
      })}
      {refused.length > 0 ? later : <Refused problem={problem} />}
      <p className={isAsking ? 'wait' : 'quiet'} role="status">
        {t(isAsking ? 'sessions.pad.sure' : 'sessions.pad.blind')}
      </p>
      <button
        type="submit"
        className={isAsking || session.state === 'SCORING' ? 'button' : 'button outline'}
        disabled={busy}
        // The second click of a double click must not count as confirmation.
        onClick={(event) => event.detail > 1 && event.preventDefault()}
      >
        {t(isAsking ? 'sessions.pad.giveSure' : 'sessions.pad.give')}
      </button>
    </form>
  )
}
