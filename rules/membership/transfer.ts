/** Letters of introduction 组织关系介绍信: validity period and receipt deadline. Source: TRF-VALIDITY, TRF-TIMES. */
import { addWorkingDays } from '../calendar.ts'
import { addDays, addMonths } from '../dates.ts'
import { formatDayWithYear, type Deadline, deadline } from '../deadlines.ts'
import { ruleInteger, rule, type LocalizedText, type RuleContext } from '../rule.ts'

export interface LetterInput {
  issuedOn: string
  /** County code of the sending branch. */
  from: string
  /** Area code of the receiving committee, of two or more digits; null for the army or an unknown place. */
  to: string | null
  /** Validity in days, if the committee overrides the default. */
  wanted?: number | undefined
}

/** Moves a deadline that falls on a day off to the next working day. Source: 民法典 203. */
const rollToWorkingDay = (day: string, county: string): string => addWorkingDays(addDays(day, -1), 1, county)

const maxValidityDays = (when: RuleContext): number => ruleInteger('TRF-VALIDITY', 'maxDays', when)

/** Returns the prefix shared within a city. A municipality is one city; a county directly under its province (xx90) belongs to none. */
const cityOf = (code: string): string => code.slice(0, /^(11|12|31|50)/.test(code) ? 2 : code.slice(2, 4) === '90' ? 6 : 4)

/** Compares two area codes: in one prefecture (`LOCAL`), in two prefectures of a province, or in two provinces. Source: GB/T 2260. */
export function areaDistance(from: string, to: string): 'LOCAL' | 'PREFECTURE' | 'PROVINCE' {
  if (from.slice(0, 2) !== to.slice(0, 2)) return 'PROVINCE'
  return cityOf(from) === cityOf(to) ? 'LOCAL' : 'PREFECTURE'
}

function defaultValidity({ from, to }: LetterInput, when: RuleContext): [days: number, why: LocalizedText] {
  const { inCity, outCity } = rule('TRF-VALIDITY', when).params['localDefaults'] as Record<'inCity' | 'outCity', number>
  if (to === null || areaDistance(from, to) === 'PROVINCE')
    return [maxValidityDays(when), { zh: '转往省外或军队', en: 'to another province or the military' }]
  return areaDistance(from, to) === 'LOCAL'
    ? [inCity, { zh: '本州（市）内转接', en: 'inside the prefecture' }]
    : [outCity, { zh: '跨州（市）转接', en: 'to another prefecture' }]
}

/** Returns the last day on which a letter is valid. The day of issue does not count (民法典 201). */
export function letterValidity(letter: LetterInput): Deadline & { days: number } {
  const { issuedOn, from, wanted } = letter
  const when = { on: issuedOn, at: from }
  const [days, why] =
    wanted === undefined
      ? defaultValidity(letter, when)
      : [Math.min(wanted, maxValidityDays(when)), { zh: `由党委确定，最长${maxValidityDays(when)}天`, en: 'as set by the committee' }]
  const counted = addDays(issuedOn, days)
  const day = rollToWorkingDay(counted, from)
  const [first, end, last] = [formatDayWithYear(issuedOn), formatDayWithYear(counted), formatDayWithYear(day)]
  return {
    days,
    ...deadline('TRF-VALIDITY', when, day, {
      zh: `${first.zh}开具，${why.zh}，有效期${days}天，至${end.zh}${day === counted ? '' : `；遇休息日顺延至${last.zh}`}`,
      en: `Issued on ${first.en}, ${why.en}: valid for ${days} days, until ${end.en}${day === counted ? '' : `, a non-working day, so extended until ${last.en}`}`,
    }),
  }
}

/**
 * Returns the last day for the receiving committee to send back the receipt.
 * @param at county code
 */
export function transferReceiptDeadline(arrivedOn: string, at: string): Deadline {
  const when = { on: arrivedOn, at }
  const { months } = rule('TRF-TIMES', when).params['reply'] as { months: number }
  const day = rollToWorkingDay(addMonths(arrivedOn, months), at)
  return deadline('TRF-TIMES', when, day, {
    zh: `${formatDayWithYear(arrivedOn).zh}报到，${months}个月内寄回回执，最迟${formatDayWithYear(day).zh}`,
    en: `Arrived on ${formatDayWithYear(arrivedOn).en}: return the receipt within ${months} month, by ${formatDayWithYear(day).en}`,
  })
}

/** Returns the age in completed years 周岁. In common years, a 29 February birthday counts on 1 March. */
export const yearsOld = (bornOn: string, day: string): number =>
  Number(day.slice(0, 4)) - Number(bornOn.slice(0, 4)) - (day.slice(5) < bornOn.slice(5) ? 1 : 0)
