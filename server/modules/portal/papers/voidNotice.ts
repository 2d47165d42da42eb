/** Decides whether a document of a case has lost its effect. Certificates and transfer letters state their own validity. */
import { correctionStep } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import type { Case, Entry } from './caseFormat.ts'
import { formatDay } from './format.ts'

/** By procedure, the states that end its documents although the case was neither withdrawn nor refused. */
const lapsedStates: Readonly<Record<string, readonly string[]>> = { mandate: ['ENDING', 'RETURNING', 'ENDED'] }

/** Returns the notice for a document whose step was corrected afterwards. */
export function findCorrectionNotice({ entries }: Case, entry: Entry): string | undefined {
  const at = entries.indexOf(entry)
  const earlierIds: unknown[] = entries.slice(0, at + 1).map(({ id }) => id)
  const correction = entries
    .slice(at + 1)
    .find(({ step, answers }) => step === correctionStep && earlierIds.includes(answers['correctedEntryId']))
  return correction && `${formatDay(correction.on)}已作更正或撤销，本文书作废，仅供存档`
}

/**
 * Returns the notice for a document that was issued before its case was stopped, withdrawn or refused. The decision that ended the case
 * stays valid. So does the receipt of a refused case, which the applicant needs for an appeal.
 */
export function findVoidNotice(caseDetail: Case, entry: Entry): string | undefined {
  const { procedure, version, state, stateWords, end, entries } = caseDetail
  const corrected = findCorrectionNotice(caseDetail, entry)
  if (corrected !== undefined) return corrected
  const isReplaced = entry.step !== 'open' && entries.slice(entries.indexOf(entry) + 1).some(({ step }) => step === 'reissue')
  if (procedure === 'transfer-whole-out' && isReplaced) return '已申请重开，本文书已失效，仅供存档'
  if (procedure === 'transfer-whole-out' && entry.step === 'approve' && end === 'done') return '本介绍信已使用，仅供存档'
  const hasLapsed = end === 'withdrawn' || (end === 'refused' && entry.step !== 'open') || lapsedStates[procedure]?.includes(state) === true
  const decision = findProcedure(procedure, version)?.states[state]?.paper
  const isDecision = decision !== undefined && decision.zh === entry.paper?.zh
  return hasLapsed && !isDecision ? `${stateWords.zh}，本文书已失效，仅供存档` : undefined
}
