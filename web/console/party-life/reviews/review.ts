/** Types and vote formatting for the review page. */
import type { z } from 'zod'
import { grades, type Review as ReviewShape, type Tally } from '#contract/party-life/reviews'

export type Review = z.output<typeof ReviewShape>
export type ReviewedMember = Review['people'][number]
export type Votes = z.output<typeof Tally>
export type Grade = (typeof grades)[number]

/** Formats vote counts in grade order, such as 3 · 6 · 1 · 0. */
export const formatVotes = (votes: Votes | null): string => (votes === null ? '—' : grades.map((grade) => votes[grade]).join(' · '))
export const noVotes = (): Votes => ({ EXCELLENT: 0, QUALIFIED: 0, BASICALLY_QUALIFIED: 0, UNQUALIFIED: 0 })
