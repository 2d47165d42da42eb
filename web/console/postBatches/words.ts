/** Loads the texts of 批量授岗 with its page. */
import type { postBatchStates, postProposalStates } from '#contract/postbatches'
import { addWords } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/postBatches.json'
import zh from '../../shared/i18n/zh/postBatches.json'
import type { Tone } from '../list/Mark.tsx'

addWords({ postBatches: zh }, { postBatches: en })

export const stateTones: Record<(typeof postBatchStates | typeof postProposalStates)[number], Tone> = {
  DRAFT: 'calm',
  PENDING: 'wait',
  APPROVED: 'ok',
  GRANTED: 'ok',
  ALREADY_HELD: 'ok',
  EXCLUDED: 'calm',
  FAILED: 'bad',
  REJECTED: 'bad',
  WITHDRAWN: 'calm',
}
