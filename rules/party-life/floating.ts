/**
 * Floating members (流动党员): advice at departure, tracing after lost contact, and times of return. The home branch keeps membership,
 * dues, votes and sanctions; the host runs daily activities. See floatSteps.ts for states, floatClocks.ts for deadlines, and
 * floatCredits.ts for the activities that count at home.
 */
import { said } from '../cite.ts'
import { addMonths, addDays } from '../dates.ts'
import { count, type CitedVerdict, type RuleContext } from '../rule.ts'

export interface Departure {
  outOn: string
  expectedBackOn: string | null
  /** A fixed place of work or residence. */
  fixed: boolean
}

/** 党员证明信, 活动证, or rather a transfer? Advice at departure, with the article. @param at county of the home branch */
export function departureAdvice(
  { outOn, expectedBackOn, fixed }: Departure,
  at: string,
): CitedVerdict & { advice: 'CERTIFICATE' | 'TRANSFER' | 'PASS' } {
  const when = { on: outOn, at }
  const under = count('FLOW-CERTIFICATE', 'underMonths', when)
  if (expectedBackOn !== null && expectedBackOn < addMonths(outOn, under)) {
    return {
      advice: 'CERTIFICATE',
      ...said('FLOW-CERTIFICATE', when, {
        zh: `外出不满${under}个月：开具党员证明信，不发活动证。`,
        en: `Away for less than ${under} months: a letter of membership, not a pass.`,
      }),
    }
  }
  if (fixed) {
    return {
      advice: 'TRANSFER',
      ...said('FLOW-TRANSFER', when, {
        zh: `外出${count('FLOW-TRANSFER', 'months', when)}个月以上、地点固定：建议转移组织关系（应转尽转）；暂不转的，可以先发活动证。`,
        en: `Away for ${count('FLOW-TRANSFER', 'months', when)} months or more at a fixed place: a transfer is advised; a pass may come first.`,
      }),
    }
  }
  return {
    advice: 'PASS',
    ...said('FLOW-PASS', when, {
      zh: `地点不固定、经常往返：组织关系留在支部，发给流动党员活动证。`,
      en: `Without a fixed place: membership stays, an activity pass is issued.`,
    }),
  }
}

/** Last day on which a pass issued on this day is valid. Source: FLOW-PASS-VALID. */
export const passValidUntil = (issuedOn: string, at: string): string =>
  addDays(addMonths(issuedOn, count('FLOW-PASS-VALID', 'months', { on: issuedOn, at })), -1)

/** 成批外出: so many full members who go to the same place make a (temporary) branch or a group. Source: FLOW-GROUP. */
export function groupDeparture(people: number, when: RuleContext): CitedVerdict | undefined {
  const min = count('FLOW-GROUP', 'min', when)
  if (people < min) return undefined
  return said('FLOW-GROUP', when, {
    zh: `已有${people}名党员到同一个地方（满${min}名）：建议成立临时党支部或党小组。`,
    en: `${people} members have gone to the same place (${min} are enough): a temporary branch or a group is advised.`,
  })
}

/** Ways to look for somebody, the gentlest first; each is written down with its day before contact is declared lost. */
export const lookingFor = [
  { kind: 'PHONE', zh: '给本人打电话、发信息', en: 'ring or write to the member' },
  { kind: 'FAMILY', zh: '问家人、支部联系人和同乡', en: 'ask family, the contact person and people from the village' },
  { kind: 'HOST', zh: '问流入地党组织和用工单位', en: 'ask the host organisation and the employer' },
  { kind: 'VISIT', zh: '上门走访或托人看望', en: 'visit, or have somebody visit' },
] as const

/** How many of them are tried at least. Source: FLOW-LOOK. */
export const waysToLook = (when: RuleContext): number => Math.min(count('FLOW-LOOK', 'waysAtLeast', when), lookingFor.length)

/** Which of the ways are still to be tried. */
export const stillToTry = (tried: readonly string[]): (typeof lookingFor)[number][] =>
  lookingFor.filter(({ kind }) => !tried.includes(kind))

/** The days of 集中返乡 around the Spring Festival of a year. @param springFestival its first day @returns first and last day */
export const homeSeason = (springFestival: string, when: RuleContext): { from: string; until: string } => ({
  from: addDays(springFestival, -count('FLOW-HOME-SEASON', 'daysBefore', when)),
  until: addDays(springFestival, count('FLOW-HOME-SEASON', 'daysAfter', when)),
})
