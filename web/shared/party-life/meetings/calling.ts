/**
 * The form for postponing or cancelling a gathering, or returning its record. It explains the effect and asks for a reason that others will
 * see.
 */
import { cancelGathering, postponeGathering } from '#contract/party-life/meetings'
import { giveRecordBack } from '#contract/party-life/record'
import { dayOf, endWith, momentAt, timeOf } from '../../dates.ts'
import { type Gathering, useStep } from './gathering.ts'
import { dynamicKey, useT } from '../../i18n.ts'
import { type Questions, useAnswers } from '../../questions.ts'

export type Call = 'postpone' | 'cancel' | 'giveBack'

export function useCalling(gathering: Gathering, what: Call) {
  const t = useT()
  const { plannedStart, version, recorderName: recorder, state } = gathering
  const first = { day: dayOf(new Date(plannedStart)), from: timeOf(plannedStart), reason: '' }
  const answers = useAnswers(first)
  const { run, ...step } = useStep(gathering)
  const { day, from, reason } = answers.value
  const start = momentAt(day, from)
  const send: Record<Call, () => Promise<unknown>> = {
    postpone: () => run(postponeGathering, { body: { reason, plannedStart: start, plannedEnd: endWith(start, gathering) } }),
    cancel: () => run(cancelGathering, { body: { reason } }),
    giveBack: () => run(giveRecordBack, { body: { reason, version } }),
  }
  return {
    ...step,
    answers,
    title: t(`shared.calling.${what}.title`, { recorder }),
    consequence: t(dynamicKey(`shared.calling.${what}.${state === 'PLANNED' && what !== 'giveBack' ? 'untold' : 'told'}`), { recorder }),
    act: t(`shared.calling.${what}.act`),
    /** Whether the action is irreversible. */
    danger: what === 'cancel',
    asks: {
      day: what === 'postpone' && { type: 'day', label: t('shared.plan.day'), short: true, sentAs: 'plannedStart', needed: true },
      from: what === 'postpone' && { type: 'time', label: t('shared.plan.from'), short: true },
      reason: { type: 'text', label: t(`shared.calling.${what}.reason`), longest: 200 },
    } satisfies Questions<typeof first>,
    /** True while a postponement still has the old time. */
    isSame: what === 'postpone' && day === first.day && from === first.from,
    send: send[what],
  }
}
