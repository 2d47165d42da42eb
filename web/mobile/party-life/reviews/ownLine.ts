import type { grades } from '#contract/party-life/reviews'

export type Grade = (typeof grades)[number]

/** The voter's grade for one other member. */
export interface BallotLine {
  memberId: string
  /** Null means an abstention. */
  grade: Grade | null
}

/**
 * Returns the grade for the voter's own line: the grade that they gave most often.
 * Voters do not rate themselves, but an empty line would reveal them. A voter who gave all others the same grade would be the only member
 * missing that vote in the tallies. Repeating a rare grade would also reveal them, because it would appear in their own tally.
 */
export function getOwnGrade(others: readonly BallotLine[]): Grade | null {
  const times = (grade: Grade | null) => others.filter((line) => line.grade === grade).length
  const [most] = others.toSorted((a, b) => times(b.grade) - times(a.grade))
  return most?.grade ?? null
}

/** Builds the ballot rows, including the voter's own line. Abstentions have no row. */
export const buildBallotRows = (others: readonly BallotLine[], self: string): { memberId: string; grade: Grade }[] =>
  [...others, { memberId: self, grade: getOwnGrade(others) }].flatMap(({ memberId, grade }) =>
    grade === null ? [] : [{ memberId, grade }],
  )
