/**
 * Small-cell suppression (statistical disclosure control): counts below `minVisibleCount` are hidden. If a hidden count could be computed as the
 * total minus the visible counts, more cells are hidden until it cannot.
 *
 * The decision is made top-down and is the same for all users, so combining two views reveals nothing more.
 */

/** Counts below this are not shown. Source: 统计法 practice, the platform's rule for every screen. */
const minVisibleCount = 5

export interface Cell {
  id: string
  count: number
}

/** May the count at the top of the tree be shown? */
export const mayShowCount = (count: number): boolean => count >= minVisibleCount

/**
 * Chooses which parts of a total to hide.
 * @param sumShown whether the total is visible
 * @param sum may exceed the sum of the parts; the rest belongs to the parent node and is never shown
 */
export function chooseHiddenCells(sumShown: boolean, sum: number, parts: readonly Cell[]): Set<string> {
  const hidden = new Set(parts.filter((part) => !mayShowCount(part.count)).map((part) => part.id))
  const candidates = parts.filter((part) => mayShowCount(part.count)).toSorted((a, b) => a.count - b.count || (a.id < b.id ? -1 : 1))
  const rest = sum - parts.reduce((total, part) => total + part.count, 0)
  const shownTotal = () => parts.reduce((total, part) => total + (hidden.has(part.id) ? 0 : part.count), 0)
  // A visible total reveals the remainder. That is safe if it is zero, or large and made of several parts.
  const isSafe = () => {
    const remainder = sum - shownTotal()
    if (!sumShown) return remainder > 0 || sum === 0
    const hiddenParts = hidden.size + (rest > 0 ? 1 : 0)
    return remainder === 0 || (remainder >= minVisibleCount && (hiddenParts > 1 || hidden.size === 0))
  }
  for (const next of candidates) {
    if (isSafe()) break
    hidden.add(next.id)
  }
  return hidden
}
