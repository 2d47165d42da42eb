/** 组织关系介绍信: how long a letter is valid, and by when its receipt is due. Source: TRF-VALIDITY, TRF-TIMES. */
import { addWorkingDays } from '../calendar.ts'
import { addDays, addMonths } from '../dates.ts'
import { dated, type Deadline, deadline } from '../deadlines.ts'
import { count, rule, type LocalizedText, type RuleContext } from '../rule.ts'

export interface Journey {
  issuedOn: string
  /** County code of the branch that is left. */
  from: string
  /** County code of the committee that receives; null for another province or the army. */
  to: string | null
  /** Days that the committee gives instead of the usual ones. */
  wanted?: number | undefined
}

/** A time that would end on a day of rest ends on the next working day. Source: 民法典 203. */
const atWork = (day: string, county: string): string => addWorkingDays(addDays(day, -1), 1, county)

/** So many days a letter may be valid at most. */
const longestLetter = (when: RuleContext): number => count('TRF-VALIDITY', 'maxDays', when)

function usualDays({ from, to }: Journey, when: RuleContext): [days: number, why: LocalizedText] {
  const { inCity, outCity } = rule('TRF-VALIDITY', when).params['localDefaults'] as Record<'inCity' | 'outCity', number>
  if (to === null) return [longestLetter(when), { zh: '转往省外或军队', en: 'to another province or the army' }]
  return to.slice(0, 4) === from.slice(0, 4)
    ? [inCity, { zh: '本州（市）内转接', en: 'inside the prefecture' }]
    : [outCity, { zh: '跨州（市）转接', en: 'to another prefecture' }]
}

/** The last day on which a letter is valid; the day of its issue is not counted (民法典 201). */
export function letterValidity(journey: Journey): Deadline & { days: number } {
  const { issuedOn, from, wanted } = journey
  const when = { on: issuedOn, at: from }
  const [days, why] =
    wanted === undefined
      ? usualDays(journey, when)
      : [Math.min(wanted, longestLetter(when)), { zh: `按党委所定，最长${longestLetter(when)}天`, en: 'as the committee has set it' }]
  const counted = addDays(issuedOn, days)
  const day = atWork(counted, from)
  const [first, end, last] = [dated(issuedOn), dated(counted), dated(day)]
  return {
    days,
    ...deadline('TRF-VALIDITY', when, day, {
      zh: `${first.zh}开出，${why.zh}，有效期${days}天，到${end.zh}${day === counted ? '' : `；这天休息，顺延到${last.zh}`}`,
      en: `Issued on ${first.en}, ${why.en}: valid for ${days} days, until ${end.en}${day === counted ? '' : `, a day of rest, so until ${last.en}`}`,
    }),
  }
}

/** The last day on which whoever took a member in sends the receipt back. @param at county code */
export function receiptBy(arrivedOn: string, at: string): Deadline {
  const when = { on: arrivedOn, at }
  const { months } = rule('TRF-TIMES', when).params['reply'] as { months: number }
  const day = atWork(addMonths(arrivedOn, months), at)
  return deadline('TRF-TIMES', when, day, {
    zh: `${dated(arrivedOn).zh}报到，${months}个月内寄回回执，最迟${dated(day).zh}`,
    en: `Arrived on ${dated(arrivedOn).en}: the receipt goes back within ${months} month, by ${dated(day).en}`,
  })
}

/** 周岁 on a day; whoever was born on 29 February is a year older on 1 March. */
export const yearsOld = (bornOn: string, day: string): number =>
  Number(day.slice(0, 4)) - Number(bornOn.slice(0, 4)) - (day.slice(5) < bornOn.slice(5) ? 1 : 0)
