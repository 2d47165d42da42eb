/** Applies the rule against poorer values to a row of a flat list of service items. */
import { type Item, toItemSummary } from '#procedures/services'
import { isPoorerValue } from '#rules'
import { displayItem, type ItemListRow } from './itemsFormat.ts'
import { isVagueEntry, listKeys, withoutEtCetera } from './itemsLists.ts'

const titleOf = (law: string) => law.replace(/^中华人民共和国/, '').split(/ |第[^条]{1,8}条/)[0]
const withoutNumber = (law: string) => law.replace(/ [(（][^)）]*[)）]/, ' ').trim()

/** 甲法 is a part of 甲法实施条例, but another law. */
const isPoorerBasis = (given: string, stored: string) =>
  titleOf(given) === titleOf(stored) && (given === withoutNumber(stored) || isPoorerValue(withoutNumber(given), withoutNumber(stored)))

function keepEntries(given: readonly string[], stored: readonly string[], isPoorer: (entry: string, other: string) => boolean): string[] {
  const entries = given.flatMap((entry) => {
    const richer = stored.includes(entry) ? [] : stored.filter((other) => !given.includes(other) && isPoorer(entry, other))
    return richer.length === 0 ? entry : richer
  })
  return [...new Set(entries)]
}

/** Replaces the values that say less than the stored item. @returns the row to apply, and the keys of the replaced columns */
export function keepRicherValues(given: ItemListRow, latest: Item | undefined): { row: ItemListRow; poorer: string[] } {
  if (latest === undefined) return { row: given, poorer: [] }
  const [row, stored, shown] = [{ ...given }, toItemSummary(latest), displayItem(given)]
  if (given.isTypeVague === true) row.type = latest.type
  if (given.about !== undefined && isPoorerValue(given.about, latest.about.zh)) row.about = latest.about.zh
  if (given.feeFen === stored.feeFen && isPoorerValue(shown.fee ?? '', stored.feeRates ?? '')) row.feeRates = stored.feeRates
  if (given.lacksFeeAmount === true) Object.assign(row, { feeFen: stored.feeFen, feeRates: stored.feeRates })
  for (const key of listKeys) {
    const [entries, before] = [given[key], stored[key]]
    if (entries === undefined || before.length === 0) continue
    const isPoorer = key === 'basis' ? isPoorerBasis : isPoorerValue
    const added = entries.filter((entry) => !before.includes(entry) && !isVagueEntry(entry)).map(withoutEtCetera)
    // An incomplete list can add entries, but does not say that the others are gone.
    row[key] = given.incompleteLists?.includes(key)
      ? [...new Set([...before, ...keepEntries(added, before, isPoorer)])]
      : keepEntries(entries, before, isPoorer)
  }
  return { row, poorer: Object.entries(displayItem(row)).flatMap(([key, text]) => (text === shown[key] ? [] : key)) }
}
