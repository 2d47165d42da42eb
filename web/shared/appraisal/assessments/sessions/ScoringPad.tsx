/** An expert's scoring form. It works offline and is submitted once. */
import { useState } from 'react'
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { BodyOf, Operation } from '#contract/operation'
import { giveMarks } from '#contract/appraisal/sessions'
import { formatPoints, isExtremeMark, pointsForShare } from '#rules'
import { InlineField, InlineForm } from '../../../form/InlineForm.tsx'
import { useLocalize, useT } from '../../../i18n.ts'
import { dismissCommandNotice } from '../../../offline/accountStore.ts'
import { useAction } from '../../../query.ts'
import { useSession } from '../../../session.tsx'
import { formatMark } from '../marks.ts'
import { useSessionCommands, useScoringDraft } from './sessionCache.ts'
import { MarkField } from './parts.tsx'
import type { At, Seated } from './translations.ts'

interface Props {
  params: At
  session: Seated
  /** The selected indicator. */
  code: string | undefined
  refetch: () => Promise<unknown>
}

/** Shows why queued offline commands were rejected, until the user dismisses them. */
export function RejectedCommands({ operation, params }: { operation: Operation; params: At }) {
  const [t, localize] = [useT(), useLocalize()]
  return useSessionCommands(operation, params).refused.map(({ act, receipt: { problem } }) => (
    <p key={act.id} className="bad" role="alert">
      {problem && localize(problem.title)}{' '}
      <button type="button" className="text" onClick={() => void dismissCommandNotice(act.id)}>
        {t('sessions.read')}
      </button>
    </p>
  ))
}

export function ScoringPad({ params, session, code: current, refetch }: Props) {
  const t = useT()
  const { accountId } = useSession().me
  const status = session.panel.find((expert) => expert.accountId === accountId)?.standing
  const { marks, reasons, isSent, write } = useScoringDraft(params, session, status === 'AWAITED', refetch)
  const { waiting, refused } = useSessionCommands(giveMarks, params)
  const { run, busy, problem } = useAction(giveMarks)
  const [isConfirming, setConfirming] = useState(false)
  const indicators = session.indicators.filter(({ kind }) => kind === 'RUBRIC')
  const pendingSubmission = waiting[0]?.body as BodyOf<typeof giveMarks> | undefined
  const filledMarks = Object.fromEntries(Object.entries(marks).filter((entry): entry is [string, number] => entry[1] !== null))
  const rejections = <RejectedCommands operation={giveMarks} params={params} />
  if (status !== 'AWAITED' || pendingSubmission !== undefined)
    return (
      <section className="card" aria-label={t('sessions.pad.title')}>
        <h3>{t('sessions.pad.title')}</h3>
        <p className={status === 'GIVEN' ? 'ok' : 'wait'} role="status">
          {t(status === 'GIVEN' ? 'sessions.pad.given' : status === 'AWAITED' ? 'sessions.pad.onItsWay' : 'sessions.pad.missed')}
        </p>
        {indicators.map(({ code, name, weight }) => {
          const mark = (status === 'AWAITED' ? pendingSubmission?.marks : filledMarks)?.[code]
          return (
            <p key={code} className="apart">
              <span>{`${code} ${t(schemeText(name))}`}</span>{' '}
              <b>{mark === undefined ? '–' : `${formatMark(mark, weight)} / ${formatPoints(weight)}`}</b>
            </p>
          )
        })}
        {rejections}
      </section>
    )
  function confirmOrSubmit(): void {
    if (indicators.some(({ code }) => filledMarks[code] === undefined)) return
    if (isConfirming) run({ params, body: { marks: filledMarks, reasons } }).catch(() => {})
    setConfirming(!isConfirming)
  }
  return (
    <InlineForm
      className="card"
      aria-label={t('sessions.pad.title')}
      submitLabel={t(isConfirming ? 'sessions.pad.giveSure' : 'sessions.pad.give')}
      buttonClassName={isConfirming || session.state === 'SCORING' ? 'button' : 'button outline'}
      action={{ busy, problem }}
      onChange={() => setConfirming(false)}
      onSend={confirmOrSubmit}
      renderError={(message) => (refused.length > 0 ? rejections : message)}
    >
      <div className="apart">
        <h3>{t('sessions.pad.title')}</h3>
        <small role="status">{Object.keys(marks).length > 0 && t(isSent ? 'sessions.pad.sent' : 'sessions.pad.here')}</small>
      </div>
      {indicators.map(({ code, name, weight, rubric = [] }) => {
        const mark = filledMarks[code]
        const level = rubric
          .toSorted((a, b) => b.from - a.from)
          .find(({ from }) => mark !== undefined && pointsForShare(from, weight) <= pointsForShare(mark, weight))
        const needsReason = mark !== undefined && isExtremeMark(mark)
        return (
          <div key={code} className="session-line" data-current={code === current ? '' : undefined}>
            <MarkField
              label={`${code} ${t(schemeText(name))}`}
              weight={weight}
              mark={mark ?? null}
              onChange={(to) => write({ marks: { [code]: to } })}
            >
              {level && <small>{t(schemeText(level.words))}</small>}
            </MarkField>
            {(needsReason || Boolean(reasons[code])) && (
              <InlineField
                className="session-ask"
                label={t(needsReason ? 'sessions.pad.whyExtreme' : 'sessions.reason')}
                name={`reasons.${code}`}
                required={needsReason}
                maxLength={300}
                value={reasons[code] ?? ''}
                onChange={(reason) => write({ reasons: { [code]: reason } })}
              />
            )}
          </div>
        )
      })}
      <p className={isConfirming ? 'wait' : 'quiet'} role="status">
        {t(isConfirming ? 'sessions.pad.sure' : 'sessions.pad.blind')}
      </p>
    </InlineForm>
  )
}
