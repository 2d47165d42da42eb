/** Compares the months that a memo names with the months that a transfer would pay. */
import { normalizePeriods } from '#modules/administration/imports'

/**
 * Checks that a memo names exactly the paid months, or no period at all.
 * @param on the day of the transfer, to which 本月 and 去年 refer
 * @param paid YYYY-MM, ascending
 */
export function fitsMonths(memo: string, on: string, paid: readonly string[]): boolean {
  const text = normalizePeriods(memo, on)
  const count = /(\d\d?)个月/.exec(text)?.[1]
  if (count !== undefined && Number(count) !== paid.length) return false
  const years = text.match(/(?<!\d)20\d\d(?![\d.])|\d\d(?=年)/g) ?? []
  if (years.some((year) => !paid.some((month) => month.slice(2, 4) === year.slice(-2)))) return false
  const named = new Set<string>()
  let previous = 0
  for (const [, hyphen, year = '', number = ''] of text.matchAll(
    /(-)?(?:(?:20)?(\d\d)年)?(?<!\d)(\d\d?)(?=(?:[-、,./ 和及]\d\d?){0,11}月)/g,
  )) {
    const index = paid.findIndex((month) => month.endsWith(`${year}-${number.padStart(2, '0')}`))
    if (index < 0) return false
    // A range without a start, as in 交至6月, begins with the first paid month.
    for (const month of paid.slice(hyphen ? previous : index, index + 1)) named.add(month)
    previous = index
  }
  return named.size === 0 || named.size === paid.length
}
