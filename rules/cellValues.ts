/** Reads dates and amounts as offices write them in tables. Shared by the imports and by the forms of `procedures/`. */
import { isDay } from './dates.ts'
import { parseYuanToFen } from './membership/dues.ts'

/** Converts full-width digits and signs to ASCII and removes all white space. */
export const compact = (text: string): string => (/^[!-~\u4E00-\u9FFF]*$/.test(text) ? text : text.normalize('NFKC').replaceAll(/\s/g, ''))

const chineseDigits = '〇一二三四五六七八九'

/** Converts Chinese numerals: 一九八五年十二月二十一日 becomes 1985年12月21日. */
export const withArabicDigits = (text: string): string =>
  text
    .replaceAll(/[零○]/g, '〇')
    .replaceAll(/[〇一二三四五六七八九]/g, (digit) => String(chineseDigits.indexOf(digit)))
    .replaceAll(/(\d?)十(\d?)/g, (_, tens: string, ones: string) => `${tens || 1}${ones || 0}`)

/**
 * Reads 2026-3-1, 2026/3/1, 2026.3.1, 2026年3月1日, 20260301 (a time may follow), Excel's day count, and 1985.3, 1985年3月, 198503.
 * Two-digit years and day-first or month-first dates are not guessed. Years are 1900 to 2999.
 * @returns YYYY-MM-DD, or YYYY-MM for a date that gives only the month; undefined for anything else, also for ''
 */
export function parseDate(text: string): string | undefined {
  if (text.length > 100) return undefined
  const plain = withArabicDigits(compact(text.replace(/[\sT]+\d\d?:\d\d(:\d\d(\.\d+)?)?(\s?[AP]M|\+08:?00)?$/i, ''))).replace(/^'/, '')
  // A date that is pasted into a text column shows as its day count. 19853 could also be March 1985, so it is not read.
  if (/^[1-5]\d{4}(\.\d+)?$/.test(plain))
    return /^(19[2-9]\d|20[0-4]\d)[1-9]$/.test(plain)
      ? undefined
      : new Date(Date.UTC(1899, 11, 30 + Math.floor(Number(plain)))).toISOString().slice(0, 10)
  const [, year = '', month = '', day] =
    /^(\d{4})[-/.年、。,—](\d{1,2})(?:[-/.月、。,—](\d{1,2})[日号.]?|月份?|\.)?$/.exec(plain) ?? /^(\d{4})(\d\d)(\d\d)?$/.exec(plain) ?? []
  const yearMonth = `${year}-${month.padStart(2, '0')}`
  const date = `${yearMonth}-${(day ?? '1').padStart(2, '0')}`
  if (year < '1900' || year > '2999' || !isDay(date)) return undefined
  return day === undefined ? yearMonth : date
}

/**
 * Reads an amount in 元: ¥1,200.50, +30, -¥30.00, 30元, and the accountant's negative forms (30.00) and 30.00-.
 * @returns signed 分; undefined for anything else, also for '' and for a fraction of a 分
 */
export function parseAmount(text: string): number | undefined {
  if (text.length > 100) return undefined
  const plain = compact(text)
    .replaceAll(/^['`]|¥|CNY|RMB|人民币/gi, '')
    .replace(/^[−–]/, '-')
    .replace(/^\((.*)\)$|^(.*)-$/, '-$1$2')
  const [, sign, whole = '', part = ''] = /^([+-]?)(\d{1,3}(?:,\d{3})+|\d+|(?=\.\d))(?:[.。](\d{0,2})0*)?(?:元整?)?$/.exec(plain) ?? []
  const fen = sign === undefined ? undefined : parseYuanToFen(`${Number(whole.replaceAll(',', ''))}.${part}`)
  return fen && sign === '-' ? -fen : fen
}
