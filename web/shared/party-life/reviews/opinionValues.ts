/** The values of the form for a member's grade and opinion, in both apps. */
import type { z } from 'zod'
import type { ReturnsOf } from '#contract/operation'
import type { grades, openPapers, Review } from '#contract/party-life/reviews'
import type { Edit } from '../../questions.ts'

type Person = z.output<typeof Review>['people'][number]

/** A member's decrypted texts, with the version that the member's row had when they were opened. */
export type OpenedPapers = ReturnsOf<typeof openPapers> & { version: number }

export interface OpinionValues {
  grade: (typeof grades)[number] | ''
  /** Null while the stored text is encrypted. A save then keeps that text. */
  opinion: string | null
  version: number
}

export const toOpinionValues = ({ grade, hasOpinion, version }: Person, papers: OpenedPapers | null): OpinionValues => ({
  grade: grade ?? '',
  opinion: papers?.opinion ?? (hasOpinion ? null : ''),
  version,
})

export const toOpinionBody = ({ grade, opinion, version }: OpinionValues) => ({
  grade: grade === '' ? null : grade,
  version,
  ...(opinion === null ? {} : { opinion }),
})

/** Puts the decrypted opinion into a form that is being edited, unless the user has typed one. */
export function revealOpinion({ value, base, rebase }: Edit<OpinionValues>, { opinion }: OpenedPapers): void {
  if (base !== undefined && (value.opinion === null || value.opinion === base.opinion)) rebase({ ...value, opinion }, { ...base, opinion })
}
