/** Personal data that a public text must not contain. Source: 个人信息保护法 Art.25. */
import type { LocalizedText } from './rule.ts'

/** A full date so many years ago is taken for a birthday: whoever is named in a notice is at least as old. */
const leastAge = 16

const identityNumber = /\d{6}[ -]?(?:19|20)\d{6}[ -]?\d{3}[\dX]|\d{15}/i
const mobileNumber = /(?<!\d)(?:86[ -]?)?1\d{2}[ -]?\d{4}[ -]?\d{4}(?!\d)/
const fullDates = /(?<!\d)((?:19|20)\d{2})(?: ?年 ?\d{1,2} ?月 ?\d{1,2} ?[日号]|([./-])\d{1,2}\2\d{1,2}(?!\d)|[01]\d[0-3]\d(?= ?出?生))/g

/**
 * Why this text may not be published, or undefined. An office's landline and a month of birth may stand in it.
 * The sentence never repeats what was found.
 * @param on the day from which it is to be read
 */
export function tooPersonal(text: string, on: string): LocalizedText | undefined {
  // As a Chinese keyboard types them, digits are wide; what cannot be seen hides nothing.
  const plain = text.normalize('NFKC').replace(/\p{Cf}/gu, '')
  if (identityNumber.test(plain))
    return { zh: '公开的内容里不能有身份证号，请删去。', en: 'What is published holds no identity number; take it out.' }
  if (mobileNumber.test(plain))
    return {
      zh: '公开的内容里不能有个人手机号，请改留办公电话。',
      en: "What is published holds nobody's mobile number; give the office's landline instead.",
    }
  if ([...plain.matchAll(fullDates)].some(([, year]) => Number(year) <= Number(on.slice(0, 4)) - leastAge))
    return {
      zh: '公开的内容里不能有完整的出生日期，早年的日期请只写到月，如“1980年3月”。',
      en: 'What is published holds no full birthday; of early dates give year and month only.',
    }
  return undefined
}
