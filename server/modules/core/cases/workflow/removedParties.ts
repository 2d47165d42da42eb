/** An office that was selected for a side, and later replaced or released, keeps what it had seen and sees nothing that is added afterwards. */
import { isChosen, isSideActive } from '#procedures'
import { type CaseDetail, latestAnswers, listOwnerSides, toCaseHistory } from '../caseDetail.ts'

/**
 * Counts the entries up to and including the one that removed an office.
 * @param sides the sides of all its turns
 * @param nodeIds the office and its predecessors
 * @returns undefined if it still takes part, or has access for another reason than its selection
 */
export function countEntriesUntilRemoval(detail: CaseDetail, sides: readonly string[], nodeIds: readonly string[]): number | undefined {
  const { defined, rows, county } = detail
  const selectable = listOwnerSides(defined)
  if (!sides.every((side) => selectable.some(([name]) => name === side))) return undefined
  const lastAsParty = rows.findLastIndex((_, n) => {
    const life = toCaseHistory(defined, rows.slice(0, n + 1), county)
    return selectable.some(([side, field]) => {
      const chosen = life.answers[field]
      return isChosen(chosen) && nodeIds.includes(chosen.organisationId) && isSideActive(defined, side, life)
    })
  })
  return lastAsParty < 0 || lastAsParty === rows.length - 1 ? undefined : lastAsParty + 2
}

/** Removes the answers of the entries after the first `count`. The state stays, so that the case does not look pending. */
export function withoutLaterAnswers(detail: CaseDetail, count: number): CaseDetail {
  const { defined, rows, life } = detail
  return {
    ...detail,
    rows: rows.map((row, n) => (n < count ? row : { ...row, answers: {} })),
    life: { ...life, answers: latestAnswers(defined, rows.slice(0, count)) },
  }
}
