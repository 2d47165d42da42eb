/** Shares whole places in proportion to the needs, by largest remainder. Nobody gets more places than they need. */
export function sharePlaces(places: number, needs: readonly number[]): number[] {
  const total = needs.reduce((sum, need) => sum + need, 0)
  if (total <= places) return [...needs]
  const shares = needs.map((need, index) => ({ index, whole: Math.floor((need * places) / total), remainder: (need * places) % total }))
  const left = places - shares.reduce((sum, { whole }) => sum + whole, 0)
  const favoured = new Set(shares.toSorted((a, b) => b.remainder - a.remainder).slice(0, left))
  return shares.map((share) => share.whole + (favoured.has(share) ? 1 : 0))
}
