/** Defines the critical facts, on which appointments and promotions depend, and detects when a new fact overrides an existing one. */
import { type FactKind, levels } from '#contract/intranet/personnel'
import type { Fact } from './file.ts'

export type FactContent = Pick<Fact, 'cadreId' | 'kind' | 'from' | 'until' | 'answers' | 'unitId' | 'positionId' | 'kinId'>

export const statusKinds: readonly FactKind[] = ['OFFICE', 'GRADE', 'REGISTRATION']
export const criticalFactKinds: readonly FactKind[] = [
  ...statusKinds,
  'PARTICULARS',
  'ASSESSMENT',
  'SANCTION',
  'KIN',
  'QUARTERLY',
  'REMARK',
]

/** Checks that the protected particulars are unchanged. Filling in an empty one is allowed. */
export const preservesParticulars = (old: FactContent, next: FactContent): boolean =>
  ['bornOn', 'joinedOn', 'workingSince', 'nativePlace', 'birthPlace'].every((key) =>
    [undefined, next.answers[key]].includes(old.answers[key]),
  )

/** Returns the index of the fact's level. A smaller index is a higher level. */
export const levelIndexOf = ({ answers }: Pick<Fact, 'answers'>): number => levels.findIndex((level) => level === answers['level'])

/** Checks whether a new fact would supersede an existing one, or add to the seniority or rank that it gives, without editing it. */
export function overridesFact(next: FactContent, old: FactContent, today: string): boolean {
  const isCurrent = ({ until }: FactContent) => (until ?? today) >= today
  const isSameKind = next.kind === old.kind
  if (next.kind === 'PARTICULARS') return isSameKind && !preservesParticulars(old, next)
  if (next.kind === 'ASSESSMENT' && isSameKind) return ['of', 'year'].every((key) => old.answers[key] === next.answers[key])
  if (next.kind === 'QUARTERLY') return isSameKind && ['year', 'quarter'].every((key) => old.answers[key] === next.answers[key])
  if (!statusKinds.includes(old.kind)) return false
  // An excellent rating (优秀) shortens the years needed for promotion, and has a quota.
  if (next.kind === 'ASSESSMENT')
    return next.answers['outcome'] === 'EXCELLENT' && isCurrent(old) && String(next.answers['year']) >= old.from.slice(0, 4)
  if (!statusKinds.includes(next.kind)) return false
  if (isCurrent(next)) return isSameKind || next.answers['level'] !== 'STAFF'
  if (next.kind === 'OFFICE') return isSameKind && isCurrent(old) && next.from < old.from && levelIndexOf(next) <= levelIndexOf(old)
  return isSameKind && next.from <= (old.until ?? next.from) && old.from <= (next.until ?? old.from)
}
