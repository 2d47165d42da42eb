/** The wording of a member's changes, and the form that voids or amends one. Shared by the phone app and the console. */
import { useState } from 'react'
import type { z } from 'zod'
import { correctMemberChange, type MemberChange, previewMemberCorrection } from '#contract/directory/memberChanges'
import { formatDayWithYear } from '#rules'
import { newId } from '../../device.ts'
import { useT } from '../../i18n.ts'
import { useAction, useOperation } from '../../query.ts'
import type { Questions } from '../../questions.ts'
import './translations.ts'

export type Change = z.output<typeof MemberChange>

/** The entry that the user has chosen, and what to do with it. */
export interface Correction {
  change: Change
  action: 'void' | 'amend'
}

/** Returns the lines below an entry's kind and day: its other branch and document, and what became of it. */
export function useChangeNotes(): (change: Change) => string[] {
  const t = useT()
  const formatDay = (day: string) => t(formatDayWithYear(day))
  return ({ kind, otherName, paper, enteredOn, voided, awaitsApproval }) => {
    const state = voided?.amendedTo ? t('memberChanges.amended', { day: formatDay(voided.amendedTo) }) : t('memberChanges.voided')
    return [
      otherName && t(kind === 'MOVED_IN' ? 'memberChanges.from' : 'memberChanges.to', { name: otherName }),
      paper,
      enteredOn && t('memberChanges.enteredOn', { day: formatDay(enteredOn) }),
      awaitsApproval && t('memberChanges.pending'),
      voided && t('memberChanges.voidedBy', { state, name: voided.byName, day: formatDay(voided.on), reason: voided.reason }),
    ].filter((line): line is string => Boolean(line))
  }
}

/** Lists what the user can do with an entry. A pending request must be withdrawn first, so that it is not replaced unnoticed. */
export const listActions = ({ voided, awaitsApproval, canAmend }: Change): Correction['action'][] =>
  voided !== null || awaitsApproval ? [] : canAmend ? ['void', 'amend'] : ['void']

const reasons = { void: ['person', 'untrue', 'twice', 'other'], amend: ['date', 'other'] } as const

export interface CorrectionValues {
  on: string | null
  reason: (typeof reasons)[Correction['action']][number] | ''
  note: string
  identityNumber: string
  phone: string
  address: string
}

export const newCorrectionValues = ({ action }: Correction): CorrectionValues => ({
  on: null,
  reason: action === 'amend' ? 'date' : '',
  note: '',
  identityNumber: '',
  phone: '',
  address: '',
})

/** Loads the preview of a correction as the user fills in the form, and sends it. */
export function useCorrectionForm(organisationId: string, { change, action }: Correction, values: CorrectionValues) {
  const t = useT()
  const [correctionId] = useState(newId)
  const sending = useAction(correctMemberChange)
  const params = { organisationId, changeId: change.id }
  const day = action === 'amend' && values.on !== null ? { on: values.on } : {}
  const isDayMissing = action === 'amend' && values.on === null
  const request = useOperation(previewMemberCorrection, { params, query: day }, { enabled: !isDayMissing && !sending.busy, staleTime: 0 })
  const preview = isDayMissing ? undefined : request.data
  const obstacle = preview?.obstacle ?? undefined
  const isBlocked = obstacle !== undefined && action === 'void'
  const asksIdentity = preview?.needsIdentityNumber === true
  const [note, isOther] = [values.note.trim(), values.reason === 'other']
  const fields: Questions<CorrectionValues> = {
    on: action === 'amend' && { type: 'day', label: t('memberChanges.on') },
    reason: !isBlocked && {
      type: 'one of',
      label: t('memberChanges.reason'),
      options: reasons[action],
      nameOf: (each: Exclude<CorrectionValues['reason'], ''>) => t(`memberChanges.reasons.${each}`),
      spread: true,
    },
    note: !isBlocked && { type: 'text', label: t(isOther ? 'memberChanges.noteNeeded' : 'memberChanges.note'), longest: 150 },
    identityNumber: asksIdentity && {
      type: 'text',
      label: t('memberChanges.identityNumber'),
      hint: t('memberChanges.erased'),
      longest: 18,
    },
    phone: asksIdentity && { type: 'digits', label: t('memberChanges.phone'), longest: 11 },
    address: asksIdentity && { type: 'text', label: t('memberChanges.address'), longest: 120 },
  }
  function send() {
    const chosen = values.reason === '' ? '' : t(`memberChanges.reasons.${values.reason}`)
    const reason = isOther ? note : note === '' ? chosen : t('memberChanges.withNote', { reason: chosen, note })
    const { identityNumber, phone, address } = values
    const erased = asksIdentity && { identityNumber, phone: phone || null, address }
    return sending.run({ params: { ...params, correctionId }, body: { reason, ...day, ...erased } })
  }
  const submitKey = preview?.needsApproval === true ? 'submitForApproval' : action === 'void' ? 'submitVoid' : 'submitAmend'
  return {
    title: t(action === 'void' ? 'memberChanges.voidTitle' : 'memberChanges.amend'),
    submitLabel: t(`memberChanges.${submitKey}`),
    doneText: t(action === 'void' ? 'memberChanges.voidDone' : 'memberChanges.amendDone'),
    fields,
    effects: preview?.effects.map((effect) => t(effect)) ?? [],
    obstacle: obstacle && t(obstacle),
    ready: preview !== undefined && obstacle === undefined && (isOther ? note !== '' : values.reason !== ''),
    busy: sending.busy,
    problem: sending.problem ?? request.error,
    send,
  }
}
