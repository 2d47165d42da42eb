/** Reads and compares values as offices write them in tables. Shared by the imports and by the forms of `procedures/`. */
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

const placeholder =
  /^\(?(不详|不明|未知|不清楚|不确定|未填写?|未提供|[暂空]?缺|暂无|待(定|查|核实?|补充?|确[认定]|完善)|[从省]?略|同(上|前|户籍地址?|身份证(地址)?)|[详参]见.{1,12}|见(附件|附表|办事指南|档案)\d?|n\/a|null|[-—–_/\\?*.]*)\)?。?$/i

/** Checks whether a cell only stands in for a value: '', /, 不详, 待定, 略, 详见附件. 无 and 其他 can be answers, so they do not count. */
export const isPlaceholder = (text: string): boolean => placeholder.test(compact(text))

/** The spaces keep 3号 from matching 13号. */
const comparableText = (text: string) =>
  compact(text)
    .replaceAll(/[,;、。()]/g, '')
    .replaceAll(/[\d.]+/g, ' $& ')
const countyPrefix = /^(?:[^省州市县]{1,12}[省州市县]){1,3}(?=..)/

/**
 * Checks whether an imported value says less than the stored one, which then stays: a placeholder, 其他, a telephone number without its
 * area code or extension, or a part of the stored text.
 * @param kind a part of a `name`, such as that of a person or an option, is another name
 */
export function isPoorerValue(given: string, stored: string, kind: 'text' | 'name' = 'text'): boolean {
  if (isPlaceholder(stored) || compact(given) === compact(stored)) return false
  if (isPlaceholder(given) || /^其[他它]$/.test(compact(given))) return true
  if (kind === 'name') return false
  if ([given, stored].every((text) => /^[\d()转-]{7,}$/.test(compact(text)))) {
    const [digits, storedDigits] = [compact(given).replaceAll(/\D/g, ''), compact(stored).replaceAll(/\D/g, '')]
    return digits !== storedDigits && storedDigits.includes(digits)
  }
  const whole = comparableText(stored)
  const part = comparableText(countyPrefix.test(stored) ? given : given.replace(countyPrefix, ''))
  const at = whole.indexOf(part)
  if (at < 0 || part === whole) return false
  // 镇长 after 副镇长, and 合格 after 不合格, are changes.
  return !/(副|代理?|见习|助理|[不非未无])$/.test(whole.slice(0, at)) && !whole.startsWith('助理', at + part.length)
}

/** The warning for a cell that `isPoorerValue` rejects. It quotes no value, because results of imports are stored. */
export const poorerValueMessage = {
  zh: '所填内容不如原值详细，保留原值。确需修改的，请在该记录的页面中修改。',
  en: 'This says less than the stored value, which stays. To change it, edit the record on its page.',
}

/** Builds an error, which prevents an imported row from being stored. @param field key of the field, or null for the whole row */
export const rowError = (field: string | null, zh: string, en: string) => ({ severity: 'error' as const, field, message: { zh, en } })

/** Builds a warning for the user to review. The row is still stored. */
export const rowWarning = (field: string | null, zh: string, en: string) => ({ severity: 'warning' as const, field, message: { zh, en } })
