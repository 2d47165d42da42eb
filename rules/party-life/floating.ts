/**
 * Floating members (流动党员): advice at departure, tracing after lost contact, and times of return. The home branch keeps membership,
 * dues, votes and sanctions; the host runs daily activities. See floatSteps.ts for states, floatClocks.ts for deadlines, and
 * floatCredits.ts for the activities that count at home.
 */
import { withCitation } from '../cite.ts'
import { addMonths, addDays } from '../dates.ts'
import { ruleInteger, type CitedVerdict, type RuleContext } from '../rule.ts'

export interface Departure {
  outOn: string
  expectedBackOn: string | null
  /** A fixed place of work or residence. */
  fixed: boolean
}

/**
 * Recommends a letter of membership 党员证明信, a pass 活动证 or a transfer, and cites the rule.
 * @param at county of the home branch
 */
export function departureAdvice(
  { outOn, expectedBackOn, fixed }: Departure,
  at: string,
): CitedVerdict & { advice: 'CERTIFICATE' | 'TRANSFER' | 'PASS' } {
  const when = { on: outOn, at }
  const under = ruleInteger('FLOW-CERTIFICATE', 'underMonths', when)
  if (expectedBackOn !== null && expectedBackOn < addMonths(outOn, under)) {
    return {
      advice: 'CERTIFICATE',
      ...withCitation('FLOW-CERTIFICATE', when, {
        zh: `外出不满${under}个月：开具党员证明信，不发活动证。`,
        en: `Away for less than ${under} months: a letter of membership, not a pass.`,
      }),
    }
  }
  if (fixed) {
    return {
      advice: 'TRANSFER',
      ...withCitation('FLOW-TRANSFER', when, {
        zh: `外出${ruleInteger('FLOW-TRANSFER', 'months', when)}个月以上且地点固定：建议转接组织关系（应转尽转）；暂不转接的，可先发放活动证。`,
        en: `Away for ${ruleInteger('FLOW-TRANSFER', 'months', when)} months or more at a fixed place: a transfer is advised; a pass may come first.`,
      }),
    }
  }
  return {
    advice: 'PASS',
    ...withCitation('FLOW-PASS', when, {
      zh: `地点不固定或经常往返：组织关系保留在原支部，发放流动党员活动证。`,
      en: `No fixed location: membership stays with the branch and a pass is issued.`,
    }),
  }
}

/** Returns the last day on which a pass is valid. Source: FLOW-PASS-VALID. */
export const passValidUntil = (issuedOn: string, at: string): string =>
  addDays(addMonths(issuedOn, ruleInteger('FLOW-PASS-VALID', 'months', { on: issuedOn, at })), -1)

/** Recommends a temporary branch or a group when enough full members go to the same place (成批外出). Source: FLOW-GROUP. */
export function groupDepartureAdvice(people: number, when: RuleContext): CitedVerdict | undefined {
  const min = ruleInteger('FLOW-GROUP', 'min', when)
  if (people < min) return undefined
  return withCitation('FLOW-GROUP', when, {
    zh: `已有${people}名党员流向同一地点（满${min}名）：建议成立临时党支部或党小组。`,
    en: `${people} members share a destination (minimum ${min}): a temporary branch or group is recommended.`,
  })
}

/** Methods of tracing a member, least intrusive first. Attempts are recorded with their dates before contact is declared lost. */
export const tracingMethods = [
  { kind: 'PHONE', zh: '电话或短信联系本人', en: 'call or message the member' },
  { kind: 'FAMILY', zh: '询问家属、支部联系人和同乡', en: 'ask family, the branch contact and fellow villagers' },
  { kind: 'HOST', zh: '询问流入地党组织和用工单位', en: 'ask the host organisation and the employer' },
  { kind: 'VISIT', zh: '上门走访或委托走访', en: 'visit or arrange a visit' },
] as const

/** Returns how many tracing methods must be tried. Source: FLOW-LOOK. */
export const minTracingMethods = (when: RuleContext): number =>
  Math.min(ruleInteger('FLOW-LOOK', 'waysAtLeast', when), tracingMethods.length)

export const untriedTracingMethods = (tried: readonly string[]): (typeof tracingMethods)[number][] =>
  tracingMethods.filter(({ kind }) => !tried.includes(kind))

/**
 * Returns the first and last day of the homecoming season 集中返乡.
 * @param springFestival the first day of that year's Spring Festival
 */
export const homeSeason = (springFestival: string, when: RuleContext): { from: string; until: string } => ({
  from: addDays(springFestival, -ruleInteger('FLOW-HOME-SEASON', 'daysBefore', when)),
  until: addDays(springFestival, ruleInteger('FLOW-HOME-SEASON', 'daysAfter', when)),
})
