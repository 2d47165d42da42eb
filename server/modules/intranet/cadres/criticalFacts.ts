/** Which facts appointments and promotions are judged by, and when a new one changes what the old ones say. */
import { type FactKind, levels } from '#contract/intranet/personnel'
import type { Fact } from './file.ts'

export type Said = Pick<Fact, 'cadreId' | 'kind' | 'from' | 'until' | 'answers' | 'unitId' | 'positionId' | 'kinId'>

const standing: readonly FactKind[] = ['OFFICE', 'GRADE', 'REGISTRATION']
export const weighty: readonly FactKind[] = [...standing, 'PARTICULARS', 'ASSESSMENT', 'SANCTION', 'KIN']

/** Of the particulars, only these are guarded, and only once they are known. */
export const keepsParticulars = (old: Said, now: Said): boolean =>
  ['bornOn', 'joinedOn', 'workingSince', 'nativePlace', 'birthPlace'].every((key) =>
    [undefined, now.answers[key]].includes(old.answers[key]),
  )

/** Smaller is higher. */
const placeOf = ({ answers }: Said) => levels.findIndex((level) => level === answers['level'])

/** Would the new fact count instead of the old one, or add to the years and the standing that it gives, though that stays as it is? */
export function outdoes(now: Said, old: Said, today: string): boolean {
  const runs = ({ until }: Said) => (until ?? today) >= today
  const isAlike = now.kind === old.kind
  if (now.kind === 'PARTICULARS') return isAlike && !keepsParticulars(old, now)
  if (now.kind === 'ASSESSMENT' && isAlike) return ['of', 'year'].every((key) => old.answers[key] === now.answers[key])
  if (!standing.includes(old.kind)) return false
  // 优秀 shortens the years, and is capped.
  if (now.kind === 'ASSESSMENT')
    return now.answers['outcome'] === 'EXCELLENT' && runs(old) && String(now.answers['year']) >= old.from.slice(0, 4)
  if (!standing.includes(now.kind)) return false
  if (runs(now)) return isAlike || now.answers['level'] !== 'STAFF'
  if (now.kind === 'OFFICE') return isAlike && runs(old) && now.from < old.from && placeOf(now) <= placeOf(old)
  return isAlike && now.from <= (old.until ?? now.from) && old.from <= (now.until ?? old.from)
}
