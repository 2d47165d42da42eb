/** A correction's draft remembers the stored reply that it started from, so that it cannot overwrite a colleague's later correction. */
import type { Answers } from '#procedures'
import type { ReplyTarget } from './forms.ts'

export interface ReplyBase {
  revision: number
  /** Missing if this device no longer has them. */
  answers?: Answers | undefined
}

/** No field has this key, because a field's key starts with a letter. The forms send only the answers to their fields. */
const baseKey = '_base'

/** A new reply has no base. */
export const toReplyDraft = (answers: Answers, { revision, answers: stored }: ReplyBase): Answers =>
  revision === 0 ? answers : { ...answers, [baseKey]: { revision, answers: stored } }

/** A draft without a base is taken as an edit of `target`. */
export function readReplyDraft(draft: Answers, { revision, answers: stored }: ReplyTarget): { answers: Answers; base: ReplyBase } {
  const { [baseKey]: base = { revision, answers: stored }, ...answers } = draft
  return { answers, base: base as ReplyBase }
}
