/** Defines the critical facts, on which appointments and promotions depend, and detects when a new fact overrides an existing one. */
import { type FactKind, levels } from '#contract/intranet/personnel'
import type { Fact } from './file.ts'

export type Said = Pick<Fact, 'cadreId' | 'kind' | 'from' | 'until' | 'answers' | 'unitId' | 'positionId' | 'kinId'>

const standing: readonly FactKind[] = ['OFFICE', 'GRADE', 'REGISTRATION']
export const weighty: readonly FactKind[] = [...standing, 'PARTICULARS', 'ASSESSMENT', 'SANCTION', 'KIN']

/** Checks that the protected particulars are unchanged. Filling in an empty one is allowed. */
export const keepsParticulars = (old: Said, now: Said): boolean =>
  ['bornOn', 'joinedOn', 'workingSince', 'nativePlace', 'birthPlace'].every((key) =>
    [undefined, now.answers[key]].includes(old.answers[key]),
  )

/** Returns the index of the fact's level. A smaller index is a higher level. */
const placeOf = ({ answers }: Said) => levels.findIndex((level) => level === answers['level'])

/** Checks whether a new fact would supersede an existing one, or add to the seniority or rank that it gives, without editing it. */
export function outdoes(now: Said, old: Said, today: string): boolean {
  const runs = ({ until }: Said) => (until ?? today) >= today
  const isAlike = now.kind === old.kind
  if (now.kind === 'PARTICULARS') return isAlike && !keepsParticulars(old, now)
  if (now.kind === 'ASSESSMENT' && isAlike) return ['of', 'year'].every((key) => old.answers[key] === now.answers[key])
  if (!standing.includes(old.kind)) return false
  // An excellent rating (优秀) shortens the years needed for promotion, and has a quota.
  if (now.kind === 'ASSESSMENT')
    return now.answers['outcome'] === 'EXCELLENT' && runs(old) && String(now.answers['year']) >= old.from.slice(0, 4)
  if (!standing.includes(now.kind)) return false
  if (runs(now)) return isAlike || now.answers['level'] !== 'STAFF'
  if (now.kind === 'OFFICE') return isAlike && runs(old) && now.from < old.from && placeOf(now) <= placeOf(old)
  return isAlike && now.from <= (old.until ?? now.from) && old.from <= (now.until ?? old.from)
}
