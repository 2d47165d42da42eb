/** Loads the texts of 批量授岗 with its page. */
import type { postBatchStates, postProposalStates } from '#contract/portal/postBatches'
import { addTranslations } from '../../../../shared/i18n.ts'
import en from '../../../../shared/portal/identity/i18n/postBatches.en.json'
import zh from '../../../../shared/portal/identity/i18n/postBatches.zh.json'
import type { Tone } from '../../../ui/list/StatusBadge.tsx'

addTranslations({ postBatches: zh }, { postBatches: en })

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

declare global {
  interface TranslationKeys extends KeysOf<{ postBatches: typeof zh }> {}
}
