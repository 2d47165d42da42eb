/** Parsers for the text of one cell, and builders of row problems. Pure: shared by every kind of import. */
import type { RowProblem } from '#contract/administration/imports'
import type { Vocabulary, Words } from '#contract/vocabulary'
import { checkIdentityNumber, compact, poorerValueMessage, rowError } from '#rules'

export { compact, parseAmount, parseDate, rowError, rowWarning, withArabicDigits } from '#rules'

/** Builds the warning for a cell that says less than the stored value. */
export const poorerValueWarning = (field: string): RowProblem => ({ severity: 'warning', field, message: poorerValueMessage })

/** Returns true for an empty cell and for the ways of writing "none": 无, 暂无, /, —, N/A. */
export const isBlank = (text: string): boolean => /^(|无|暂无|没有|n\/a|null|[-—–/\\]+)$/i.test(compact(text))

/** Builds the error for a text that `parseDate` does not read. It names the cause where that is known. */
export function dateError(field: string, text: string): RowProblem {
  const year = /^(\d{4})\.1或\1\.10$/.exec(text)?.[1]
  if (year !== undefined)
    return rowError(
      field,
      `Excel 把 ${year}.10 也存为 ${year}.1，无法区分1月和10月。请改为“${year}-01”或“${year}-10”。`,
      `Excel stores ${year}.10 as ${year}.1, so this is January or October. Enter ${year}-01 or ${year}-10.`,
    )
  return rowError(
    field,
    `无法识别日期“${text}”。请按年、月、日的顺序填写，年份写4位，如 1985-03-12。`,
    `"${text}" is not a clear date. Enter year, month and day with a four-digit year, such as 1985-03-12.`,
  )
}

const normalizeDots = (text: string) => text.replaceAll(/(?<=\p{Script=Han}) ?[.．•・‧∙·] ?(?=\p{Script=Han})/gu, '·')

/** Removes the spaces that align two-character names, and writes the dot of minority names as U+00B7. */
export const normalizeName = (text: string): string =>
  normalizeDots(text.normalize('NFC').trim().replaceAll(/\s+/g, ' ')).replaceAll(/(?<=\p{Script=Han}) (?=\p{Script=Han})/gu, '')

/** Splits a list of names, without remarks in brackets. A space inside a two-character name (张 三) separates nothing. */
export const splitNames = (text = ''): string[] =>
  (isBlank(text) ? '' : normalizeDots(text))
    .replaceAll(/[(（][^()（）]*[)）]/g, '、')
    .replaceAll(/(?<!\p{Script=Han})(\p{Script=Han})[ 　]+(\p{Script=Han})(?!\p{Script=Han})/gu, '$1$2')
    .split(/[\s、,，;；/。]+/)
    .filter(Boolean)
    .map(normalizeName)

/** Parses a mobile number. @returns the 11 digits of a mainland mobile number, without +86, spaces or dashes; otherwise undefined */
export const parseMobile = (text: string): string | undefined =>
  /^'?(?:\(?(?:\+|00)?86\)?)?(1[3-9]\d{9})(?:\.0+)?$/.exec(compact(text).replaceAll('-', ''))?.[1]

/** Parses a landline number. @returns a landline number with the leading zero that Excel drops from an area code; otherwise undefined */
export function parseLandline(text: string): string | undefined {
  const plain = compact(text)
    .replace(/^'/, '')
    .replace(/^\((\d+)\)-?/, '$1-')
    .replaceAll(/[—–-]+/g, '-')
  if (/^(?![48]00)(10\d{8}|[2-9]\d{9,10})$/.test(plain)) return `0${plain}`
  return /^((0\d{2,3}-?)?[2-9]\d{6,7}((-|转)\d{1,5})?|[48]00-?\d{3}-?\d{4})$/.test(plain) ? plain : undefined
}

export type IdentityNumber = { ok: true; value: string; bornOn: string; gender: '1' | '2' } | { ok: false; reason: Words }

/** Detects possible rounding. Excel keeps 15 digits of a number, so an identity number that was ever stored as one ends in 000. */
export const endsInZeros = (text: string): boolean => text.length === 18 && /^\d{15}000$/.test(text)

/**
 * Checks whether the identity numbers of a column were rounded. One rounded number in eleven passes the check, and about one real
 * number in a thousand ends in 000, so a single cell cannot tell: they count as real when all pass and most of the column ends
 * otherwise.
 */
export function hasRoundedNumbers(column: readonly string[]): boolean {
  const suspect = column.filter(endsInZeros)
  if (suspect.length === 0) return false
  return (
    suspect.some((text) => !checkIdentityNumber(text).ok) || 2 * suspect.length >= column.filter((text) => /^\d{18}$/.test(text)).length
  )
}

/** Checks an 18-character identity number (GB 11643-1999) and reads birthday and sex (GB/T 2261.1) from it. */
export function parseIdentityNumber(text: string): IdentityNumber {
  const value = compact(text).replace(/^'/, '').replaceAll('-', '').replace(/×$/, 'X').toUpperCase()
  if (/E\+?\d+$/.test(value) || (endsInZeros(value) && !checkIdentityNumber(value).ok))
    return {
      ok: false,
      reason: {
        zh: '身份证号的后三位已被Excel改为0。请把该列设为“文本”后重新录入，或在预览中点“修改”填写完整号码。',
        en: 'Excel has replaced the last three digits of the identity number. Format the column as text and enter it again, or correct the row in the preview.',
      },
    }
  if (value.includes('*'))
    return {
      ok: false,
      reason: { zh: '身份证号不完整，请填写完整的18位。', en: 'The identity number is masked; enter all 18 characters.' },
    }
  const verdict = checkIdentityNumber(value)
  if (!verdict.ok) return verdict
  const bornOn = `${value.slice(6, 10)}-${value.slice(10, 12)}-${value.slice(12, 14)}`
  return { ok: true, value, bornOn, gender: Number(value[16]) % 2 === 1 ? '1' : '2' }
}

/** Parses yes or no. @returns undefined for '' and for a text that says neither */
export function parseYesNo(text: string): boolean | undefined {
  const plain = compact(text)
  if (/^(是|有|√|✓|✔|y|yes|true|1)$/i.test(plain)) return true
  return /^(否|不是|无|×|✗|n|no|false|0)$/i.test(plain) ? false : undefined
}

const optionKey = (text: string) => compact(text).toLowerCase()
const optionIndexes = new WeakMap<object, Map<string, string>>()

/**
 * Finds an option by its code, its Chinese or English name, or a synonym. Case, spaces and full-width forms are ignored.
 * @param synonyms other names, each with its code
 */
export function matchOption<Code extends string>(
  text: string,
  options: Vocabulary<Code>,
  synonyms: Readonly<Record<string, NoInfer<Code>>> = {},
): Code | undefined {
  let index = optionIndexes.get(options)
  if (index === undefined) {
    const names = options.flatMap((code) => [code, options.words[code].en, options.words[code].zh].map((name) => [name, code] as const))
    index = new Map(names.map(([name, code]) => [optionKey(name), code]))
    optionIndexes.set(options, index)
  }
  const key = optionKey(text)
  return (index.get(key) as Code | undefined) ?? Object.entries(synonyms).find(([name]) => optionKey(name) === key)?.[1]
}

/** Parses a coded value. 彝族, 07, 7 and "07 彝族" all give the same code. */
export function parseCode<Code extends string>(
  text: string,
  codes: Vocabulary<Code>,
  synonyms: Readonly<Record<string, NoInfer<Code>>> = {},
): Code | undefined {
  const [, digits = '', word = ''] = /^(\d*)[-.、:|]?(.*)$/.exec(compact(text)) ?? []
  return word === '' ? codes.find((code) => code === digits || code === `0${digits}`) : matchOption(word, codes, synonyms)
}
