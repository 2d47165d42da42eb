/**
 * Validates the format, date and check character of a 公民身份号码. A valid number does not prove identity. Nothing is derived from it,
 * because its region code may be obsolete. Source: GB 11643-1999, check by ISO 7064 MOD 11-2.
 */
import { isDay } from './dates.ts'
import type { LocalizedText } from './rule.ts'

export type IdentityVerdict = { ok: true } | { ok: false; reason: LocalizedText }

/**
 * 530000***********2: region and check character stay. The usual mask keeps the last four, and so hides only the birthday, which stands beside it
 * in every record; and those four are what a new device is asked for.
 */
export const maskIdentity = (number: string): string => (number === '' ? '' : `${number.slice(0, 6)}***********${number.slice(-1)}`)
/** 138****0001. */
export const maskPhone = (phone: string | null): string =>
  phone === null || phone === '' ? '' : `${phone.slice(0, 3)}****${phone.slice(-4)}`

const source = 'GB 11643-1999'
const wrong = (zh: string, en: string): IdentityVerdict => ({ ok: false, reason: { zh: `${zh}（${source}）。`, en: `${en} (${source}).` } })

/** Checks in the order in which a person can put it right: length, characters, date, check character. */
export function checkIdentityNumber(number: string): IdentityVerdict {
  if (number.length !== 18) {
    return wrong(
      `公民身份号码应为18位，现在是${number.length}位，请补全或删去多余的字`,
      `An identity number has 18 characters, this one has ${number.length}`,
    )
  }
  if (!/^\d{17}[\dX]$/.test(number)) {
    return wrong('公民身份号码前17位应为数字，末位为数字或大写X，请核对', 'The first 17 characters must be digits, the last a digit or X')
  }
  const day = `${number.slice(6, 10)}-${number.slice(10, 12)}-${number.slice(12, 14)}`
  if (!isDay(day) || day < '1900') {
    return wrong(
      `公民身份号码第7至14位是出生日期，但${day}不是真实的日期，请核对`,
      `Characters 7 to 14 are a date of birth, and ${day} is not a day`,
    )
  }
  const check = checkCharacter(number.slice(0, 17))
  if (check !== number[17]) {
    return wrong(
      `公民身份号码末位应为${check}，现在是${number[17]}，至少有一位写错，请核对`,
      `The last character should be ${check}, not ${number[17]}: at least one is wrong`,
    )
  }
  return { ok: true }
}

/** ISO 7064 MOD 11-2: each digit is added and the sum doubled, modulo 11; what is missing to 12 is the check, 10 written X. */
export function checkCharacter(digits: string): string {
  const sum = digits.split('').reduce((sofar, digit) => ((sofar + Number(digit)) * 2) % 11, 0)
  const value = (12 - sum) % 11
  return value === 10 ? 'X' : String(value)
}

const creditCharacters = '0123456789ABCDEFGHJKLMNPQRTUWXY'
const creditWeights = [1, 3, 9, 27, 19, 26, 16, 17, 20, 29, 25, 13, 8, 24, 10, 30, 28]

/** 统一社会信用代码: does its last character follow from the others? Some real ones do not, so warn and never refuse. Source: GB 32100-2015. */
export function isCreditCode(code: string): boolean {
  if (!/^[0-9A-HJ-NPQRTUWXY]{18}$/.test(code)) return false
  const sum = creditWeights.reduce((total, weight, n) => total + weight * creditCharacters.indexOf(code.charAt(n)), 0)
  return code.endsWith(creditCharacters.charAt((31 - (sum % 31)) % 31))
}
