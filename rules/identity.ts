/**
 * Validates the format, date and check character of a 公民身份号码. A valid number does not prove identity. Nothing is derived from it,
 * because its region code may be obsolete. Source: GB 11643-1999, check by ISO 7064 MOD 11-2.
 */
import { isDay } from './dates.ts'
import type { LocalizedText } from './rule.ts'

export type IdentityVerdict = { ok: true } | { ok: false; reason: LocalizedText }

/**
 * Masks all but the region and the check character: 530000***********2. The usual mask shows the last four characters, so it hides only the
 * birth date, which every record shows anyway. Those four characters are also used to verify a new device.
 */
export const maskIdentity = (number: string): string => (number === '' ? '' : `${number.slice(0, 6)}***********${number.slice(-1)}`)
/** Masks a phone number as 138****0001. */
export const maskPhone = (phone: string | null): string =>
  phone === null || phone === '' ? '' : `${phone.slice(0, 3)}****${phone.slice(-4)}`

const source = 'GB 11643-1999'
const invalid = (zh: string, en: string): IdentityVerdict => ({
  ok: false,
  reason: { zh: `${zh}（${source}）。`, en: `${en} (${source}).` },
})

/** Reports the first error, in the order that is easiest to correct: length, characters, date, check character. */
export function checkIdentityNumber(number: string): IdentityVerdict {
  if (number.length !== 18) {
    return invalid(
      `公民身份号码应为18位，当前为${number.length}位，请核对`,
      `An ID number must have 18 characters; ${number.length} entered`,
    )
  }
  if (!/^\d{17}[\dX]$/.test(number)) {
    return invalid('公民身份号码前17位应为数字，末位为数字或大写X，请核对', 'The first 17 characters must be digits, the last a digit or X')
  }
  const day = `${number.slice(6, 10)}-${number.slice(10, 12)}-${number.slice(12, 14)}`
  if (!isDay(day) || day < '1900') {
    return invalid(`公民身份号码第7至14位的出生日期（${day}）无效，请核对`, `The date of birth in characters 7 to 14 (${day}) is invalid`)
  }
  const check = checkCharacter(number.slice(0, 17))
  if (check !== number[17]) {
    return invalid(
      `公民身份号码校验未通过（末位应为${check}，当前为${number[17]}），请逐位核对`,
      `The check digit should be ${check}, not ${number[17]}. Check the whole number`,
    )
  }
  return { ok: true }
}

/** Calculates the ISO 7064 MOD 11-2 check character of the first 17 digits. The value 10 is written X. */
export function checkCharacter(digits: string): string {
  const sum = digits.split('').reduce((sofar, digit) => ((sofar + Number(digit)) * 2) % 11, 0)
  const value = (12 - sum) % 11
  return value === 10 ? 'X' : String(value)
}

const creditCharacters = '0123456789ABCDEFGHJKLMNPQRTUWXY'
const creditWeights = [1, 3, 9, 27, 19, 26, 16, 17, 20, 29, 25, 13, 8, 24, 10, 30, 28]

/** Validates a 统一社会信用代码 and its check character. Some real codes fail, so callers must only warn. Source: GB 32100-2015. */
export function isCreditCode(code: string): boolean {
  if (!/^[0-9A-HJ-NPQRTUWXY]{18}$/.test(code)) return false
  const sum = creditWeights.reduce((total, weight, n) => total + weight * creditCharacters.indexOf(code.charAt(n)), 0)
  return code.endsWith(creditCharacters.charAt((31 - (sum % 31)) % 31))
}
