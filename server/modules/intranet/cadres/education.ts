/** Ranks the education that a file records as text. */
import { parseEducation } from '#modules/administration/imports'
import type { Fact } from './file.ts'

type Education = Pick<Fact, 'answers'>
const unrecognised = 100

/** Returns the code of GB/T 4658 as a number, so a higher education has a smaller one. 大专/本科 ranks as the higher, unrecognised text last. */
export const educationRankOf = ({ answers }: Education): number =>
  Math.min(
    ...String(answers['education'])
      .split(/[/、，,；;]|及?以[上下]/)
      .map((part) => Number(parseEducation(part) ?? unrecognised)),
  )

/** Returns the index in `educationTiers` of the highest education among these facts, or null if none is recognised. */
export function educationIndexOf(facts: readonly Education[]): number | null {
  const rank = Math.min(unrecognised, ...facts.map(educationRankOf))
  return rank === unrecognised ? null : Math.max(0, 4 - Math.floor(rank / 10))
}

/** Sorts from the lowest education to the highest. Dates cannot do this, because imported education often has none. */
export const sortEducation = <F extends Education>(facts: readonly F[]): F[] =>
  facts.toSorted((a, b) => educationRankOf(b) - educationRankOf(a))
