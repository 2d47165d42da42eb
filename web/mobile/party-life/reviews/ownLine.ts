import type { grades } from '#contract/party-life/reviews'

export type Grade = (typeof grades)[number]

/** What I say of one of the others. */
export interface Line {
  memberId: string
  /** Null: an abstention. */
  grade: Grade | null
}

/**
 * The grade that stands on my own line. Nobody rates themselves; but who gave all others one grade would be the only one who lacks a vote of it in the
 * tallies. So the own line repeats the grade that one gave most often: a rare one, given once, would come back to its giver alone.
 */
export function gradeForOneself(others: readonly Line[]): Grade | null {
  const times = (grade: Grade | null) => others.filter((line) => line.grade === grade).length
  const [most] = others.toSorted((a, b) => times(b.grade) - times(a.grade))
  return most?.grade ?? null
}

/** The ballot as it is handed in: every member is on it, oneself too. */
export const ballotOf = (others: readonly Line[], self: string): { memberId: string; grade: Grade }[] =>
  [...others, { memberId: self, grade: gradeForOneself(others) }].flatMap(({ memberId, grade }) =>
    grade === null ? [] : [{ memberId, grade }],
  )
