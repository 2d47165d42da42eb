/** Analyses a report's text: suggests a category, detects emergencies and accusations, and redacts personal data. */
import { categories, fallbackCategoryCode } from './catalogue.ts'

/**
 * Suggests a category from keywords and from earlier reports in the area. Longer keywords weigh more. History alone gives a confidence
 * below 0.5.
 * @param pastCounts the number of earlier reports in the area, per category
 * @param disabledCodes disabled categories
 * @returns `confidence`: the category's share of the total weight, from 0 to 1
 */
export function suggestCategory(
  description: string,
  pastCounts: Readonly<Record<string, number>> = {},
  disabledCodes: readonly string[] = [],
): { category: string; confidence: number } {
  const text = description.toLowerCase()
  const reported = Object.values(pastCounts).reduce((sum, n) => sum + n, 1)
  const weighed = categories
    .filter(({ code }) => !disabledCodes.includes(code))
    .map(({ code, signs, words: { zh } }) => ({
      code,
      weight:
        [zh, ...signs].reduce((sum, keyword) => sum + (text.includes(keyword) ? Math.min(keyword.length, 4) ** 2 : 0), 0) +
        (pastCounts[code] ?? 0) / reported,
    }))
  const [best] = weighed.toSorted((a, b) => b.weight - a.weight)
  if (best === undefined || best.weight < 0.4) return { category: fallbackCategoryCode, confidence: 0 }
  return { category: best.code, confidence: best.weight / weighed.reduce((sum, { weight }) => sum + weight, 1) }
}

/** Detects an emergency. The reporter is then asked to call 110, 119 or 120 first. */
export const isEmergency = (description: string): boolean =>
  /着火|起火|火灾|爆炸|[燃煤]气[泄味]|漏气|触电|漏电|被困|被埋|受伤|流血|晕倒|落水|溺水|打架|持刀|抢劫|救命|on fire|gas leak|injured|trapped/i.test(
    description,
  )

const corruptionPattern = /[贪貪][污了]|[受索][贿賄]|吃拿卡要|优亲厚友|以权谋私|收好处|[违違][纪紀]|检举|bribe|corruption|embezzl/i
const officialPattern = /书记|支书|主任|干部|领导|[村乡镇县市局所站科股队组]长|民警|城管|公务员|会计|网格员|工作人员/
const misconductPattern = /举报|腐败|挪用|侵占|克扣|私吞|包庇|刁难|报复|威胁|亲戚|不作为|态度恶劣|红包|[收要].{0,8}[钱礼]|款.{0,6}自己/

/** Detects a clear accusation of corruption. Such a report goes to the discipline office, regardless of its category. */
export const allegesCorruption = (description: string): boolean => corruptionPattern.test(description)

/**
 * Detects words that suggest misconduct. Staff must judge a match: the same words can describe an unrepaired manhole, and 腐败 also means
 * rotten.
 */
export const mentionsMisconduct = (description: string): boolean => misconductPattern.test(description)

/** Detects corruption, or an official and misconduct in the same text. */
export const mayBeAboutPerson = (description: string): boolean =>
  allegesCorruption(description) || (officialPattern.test(description) && mentionsMisconduct(description))

/** Like `mayBeAboutPerson`, but ignores common complaints about poor work (不作为, 态度恶劣). */
export const accusesOfficial = (description: string): boolean => mayBeAboutPerson(description.replaceAll(/不作为|态度恶劣/g, ''))

const emailPattern = /[\w.+-]{1,64}@[\w.-]+/g
const longNumberPattern = /(?!\d{4}-\d\d?-\d\d?(?!\d))(?<!\d-?)(?:\p{Nd}[\s.·-]?){6,}\p{Nd}[Xx]?/gu
const personalNumberPattern = /^(?:(?:00)?86)?1[3-9]\d{9}$|^(?:0[1-9]\d\d?)?[2-9]\d{6,7}$|^\d{17}[\dXx]$|^62\d{14,17}$/

/**
 * Checks whether digits could be or contain a phone, identity card or bank card number. Lamp post numbers, component numbers and
 * coordinates do not match.
 */
function isPersonalNumber(text: string): boolean {
  const number = text.normalize('NFKC')
  if (/^\d{1,3}\.\d{4,7}$/.test(number)) return false
  const bare = number.replaceAll(/[\s.·-]/g, '')
  return personalNumberPattern.test(bare) || bare.length > 18 || (bare.length !== 16 && /1[3-9]\d{9}/.test(bare))
}

/** Masks phone, identity card and bank card numbers, and email addresses. */
export const redactPersonalNumbers = (description: string): string =>
  description.replaceAll(emailPattern, '***').replaceAll(longNumberPattern, (number) => (isPersonalNumber(number) ? '***' : number))

const identifyingDetailPattern =
  /[京津沪渝冀豫云辽黑湘皖鲁新苏浙赣鄂桂甘晋蒙陕吉闽贵粤青藏川宁琼][A-Z][\s·]?[A-Z\d]{5,6}|(?:[\p{Nd}一二三四五六七八九十-]{1,8}\s?(?:号楼?|栋|幢|单元|室))+\d*|https?:\S+/giu
const insultPattern = /傻[逼比b]|他妈的?|妈的|狗日的?|王八蛋|混蛋|畜生|杂种|憨包|去死|fuck\w*|bastard|idiot/gi

/**
 * Masks email addresses, all long numbers, number plates, house numbers, links and common insults. It cannot detect names, so staff must
 * review text before it is published.
 */
export const redactForPublic = (description: string): string =>
  description
    .replaceAll(emailPattern, '***')
    .replaceAll(longNumberPattern, '***')
    .replaceAll(identifyingDetailPattern, '***')
    .replaceAll(insultPattern, '***')
