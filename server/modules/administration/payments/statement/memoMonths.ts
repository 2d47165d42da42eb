/** Compares the months that a memo names with the months that a transfer would pay. */
import { addMonths, toChineseNumeral } from '#rules'

const numerals = new Map(Array.from({ length: 12 }, (_, n) => [toChineseNumeral(n + 1), String(n + 1)]))
const offsets: Record<string, number> = { 上: -1, 去: -1, 下: 1 }

/** Rewrites every period with digits, 年, 月 and a hyphen: 去年第二季度 becomes 2025年4-6月. */
function normalizePeriods(memo: string, on: string): string {
  const shift = (word: string, months: number) => addMonths(on, (offsets[word] ?? 0) * months)
  const [month, day] = [Number(on.slice(5, 7)), Number(on.slice(8))]
  const transferDay = new RegExp(`(?<!\\d)(${on.slice(0, 4)}[-./年]?0?${month}[-./月]?0?${day}(?![\\d月])|${month}月${day}日)`, 'g')
  return memo
    .normalize('NFKC')
    .replaceAll(/[〇一二三四五六七八九十]+/g, (word) => numerals.get(word) ?? word.replaceAll(/./g, (digit) => numerals.get(digit) ?? '0'))
    .replaceAll('两', '2')
    .replaceAll(transferDay, ' ')
    .replaceAll(/[份度第]|\d\d?日|[\d.]{1,9}元| (?=\D)|(?<=\D) /g, '')
    .replaceAll(/[-~—–至到]+/g, '-')
    .replaceAll(/(?<!\d)(20\d\d)[-./年]?(1[0-2]|0?[1-9])(?![\d个]|(?:[-、,和及]\d)?季)月?/g, '$1年$2月')
    .replaceAll(/(?<=月-)(\d\d?)(?![\d年月])/g, '$1月')
    .replaceAll(/([今本当去上下])年/g, (_, word: string) => `${shift(word, 12).slice(0, 4)}年`)
    .replaceAll(/([本当上下])个?月/g, (_, word: string) => `${shift(word, 1).slice(0, 7).replace('-', '年')}月`)
    .replaceAll(/([本当上下])个?季/g, (_, word: string) => `${Math.ceil(Number(shift(word, 3).slice(5, 7)) / 3)}季`)
    .replaceAll(
      /(?:([1-4])[-、,和及])?([1-4])季/g,
      (_, first: string | undefined, last: string) => `${Number(first ?? last) * 3 - 2}-${Number(last) * 3}月`,
    )
    .replaceAll('上半年', '1-6月')
    .replaceAll('下半年', '7-12月')
    .replaceAll('半年', '6个月')
    .replaceAll(/全年|(?<!\d)1年/g, '12个月')
}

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
