/**
 * The form for postponing or cancelling a gathering, or returning or voiding its record. It explains the effect and asks for a reason that others will
 * see.
 */
import { cancelGathering, postponeGathering } from '#contract/party-life/meetings'
import { giveRecordBack, voidGathering } from '#contract/party-life/record'
import { isGatheringConfirmed } from '#rules'
import { dayOf, shiftedEnd, momentAt, timeOf } from '../../dates.ts'
import { useCorrectionPreview } from './correctionPreview.ts'
import { type Gathering, useGatheringMutation } from './gathering.ts'
import { dynamicKey, useT } from '../../i18n.ts'
import type { Questions } from '../../questions.ts'
import { useDraft } from '../../form/draft.ts'
import './sharedTranslations.ts'

export type ActionWithReason = 'postpone' | 'cancel' | 'giveBack' | 'void'

/** @param draftName stores the input as a draft under this name */
export function useActionWithReason(gathering: Gathering, action: ActionWithReason, draftName: string | null = null) {
  const t = useT()
  const { plannedStart, version, recorderName: recorder, state } = gathering
  // Only a postponement replaces values that the form holds.
  const initial = {
    day: dayOf(new Date(plannedStart)),
    from: timeOf(plannedStart),
    reason: '',
    version: action === 'postpone' ? version : undefined,
  }
  const answers = useDraft(draftName, initial)
  const { run, ...step } = useGatheringMutation(gathering)
  const { day, from, reason } = answers.value
  const start = momentAt(day, from)
  const send: Record<ActionWithReason, () => Promise<unknown>> = {
    postpone: () =>
      run(postponeGathering, {
        body: { reason, plannedStart: start, plannedEnd: shiftedEnd(start, gathering), version: answers.value.version },
      }),
    cancel: () => run(cancelGathering, { body: { reason } }),
    giveBack: () => run(giveRecordBack, { body: { reason, version } }),
    void: () => run(voidGathering, { body: { reason } }),
  }
  const preview = useCorrectionPreview(gathering, action === 'void' && gathering.may.includes('void') ? {} : undefined)
  const consequence = action === 'void' ? (isGatheringConfirmed(state) ? 'confirmed' : 'draft') : state === 'PLANNED' ? 'untold' : 'told'
  return {
    ...step,
    answers,
    title: t(`shared.calling.${action}.title`, { recorder }),
    consequence: t(dynamicKey(`shared.calling.${action}.${consequence}`), { recorder }),
    preview,
    submitLabel: t(`shared.calling.${action}.act`),
    /** Whether the action is irreversible. */
    danger: action === 'cancel' || action === 'void',
    fields: {
      day: action === 'postpone' && { type: 'day', label: t('shared.plan.day'), short: true, sentAs: 'plannedStart', needed: true },
      from: action === 'postpone' && { type: 'time', label: t('shared.plan.from'), short: true },
      reason: { type: 'text', label: t(`shared.calling.${action}.reason`), longest: 200 },
    } satisfies Questions<typeof initial>,
    /** True while a postponement still has the old time. */
    isSame: action === 'postpone' && day === initial.day && from === initial.from,
    send: send[action],
  }
}
