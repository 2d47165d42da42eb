/** Personal data that a public text must not contain. Source: 个人信息保护法 Art.25. */
import type { LocalizedText } from './rule.ts'

/** A full date at least this many years ago is treated as a birth date. People named in notices are at least this old. */
const minAge = 16

const identityNumber = /\d{6}[ -]?(?:19|20)\d{6}[ -]?\d{3}[\dX]|\d{15}/i
const mobileNumber = /(?<!\d)(?:86[ -]?)?1\d{2}[ -]?\d{4}[ -]?\d{4}(?!\d)/
const fullDates = /(?<!\d)((?:19|20)\d{2})(?: ?年 ?\d{1,2} ?月 ?\d{1,2} ?[日号]|([./-])\d{1,2}\2\d{1,2}(?!\d)|[01]\d[0-3]\d(?= ?出?生))/g

/**
 * Returns why a text must not be published, or undefined. Landlines and birth months are allowed. The message never repeats the detected
 * data.
 * @param on the publication date
 */
export function checkForPersonalData(text: string, on: string): LocalizedText | undefined {
  // Normalise full-width digits from Chinese keyboards, and remove invisible characters that could hide a match.
  const normalized = text.normalize('NFKC').replace(/\p{Cf}/gu, '')
  if (identityNumber.test(normalized))
    return { zh: '公开内容不得包含身份证号，请删除。', en: 'Published content must not contain ID numbers. Remove them.' }
  if (mobileNumber.test(normalized))
    return {
      zh: '公开内容不得包含个人手机号，请改用办公电话。',
      en: 'Published content must not contain personal mobile numbers. Use an office number.',
    }
  if ([...normalized.matchAll(fullDates)].some(([, year]) => Number(year) <= Number(on.slice(0, 4)) - minAge))
    return {
      zh: '公开内容不得包含完整的出生日期，较早日期请填写至月份，如“1980年3月”。',
      en: 'Published content must not contain full dates of birth. For older dates, give only the year and month.',
    }
  return undefined
}
