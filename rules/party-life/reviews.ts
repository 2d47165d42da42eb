/** Rules for organisational life meetings 组织生活会, member reviews 民主评议党员, talks 谈心谈话 and political birthdays 政治生日. */
import { parseThreshold, formatComparison } from '../thresholds.ts'
import { cite, withCitation } from '../cite.ts'
import { addYears } from '../dates.ts'
import { ruleInteger, nationalDefault, rule, type CitedVerdict, withRuleVersion, type LocalizedText, type RuleContext } from '../rule.ts'

export interface Quota extends CitedVerdict {
  /** The quota is not exceeded. */
  met: boolean
  /** Maximum number of members graded 优秀. */
  most: number
}

/**
 * Checks the “优秀” quota: generally at most a third of the branch. Source: LIFE-REVIEW.
 * @param members all reviewed members, including probationary members
 */
export function excellentQuota(members: number, excellent: number, when: RuleContext): Quota {
  const fraction = parseThreshold('LIFE-REVIEW', 'excellent', when)
  const product = members * fraction.per
  const most = (product - (product % fraction.share)) / fraction.share
  const met = excellent <= most
  const sum = formatComparison(members, excellent, fraction)
  const over = excellent - most
  return {
    met,
    most,
    ...withCitation('LIFE-REVIEW', when, {
      zh: `参加评议${members}人，“优秀”一般不超过三分之一，即${most}人；现为${excellent}人（${sum}），${met ? '未超出' : `超出${over}人`}`,
      en: `${members} are reviewed; “excellent” is generally for at most a third, that is ${most}; now ${excellent} (${sum}): ${met ? 'within it' : `${over} too many`}`,
    }),
  }
}

/** Returns the disclaimer that a grade is not a decision on membership 党籍, which has its own procedure. Source: MEM-DISPOSAL. */
export function gradeDisclaimer(): CitedVerdict {
  const source = cite('MEM-DISPOSAL')
  return withRuleVersion('MEM-DISPOSAL', nationalDefault, {
    zh: `评定等次不属于党籍处理。评为不合格的，另按${source.zh}办理。`,
    en: `A grade does not change membership. Unqualified members are handled separately under ${source.en}.`,
  })
}

/** Lists the steps before the meeting, in the rule's order. Source: LIFE-ORG-MEETING. */
export function preparationSteps(when: RuleContext): string[] {
  const steps = rule('LIFE-ORG-MEETING', when).params['prepare']
  return Array.isArray(steps) ? steps.filter((step): step is string => typeof step === 'string') : []
}

/** Returns the minimum number of phone ballots for counting. With fewer, totals would reveal individual votes. Source: LIFE-BALLOT. */
export const minBallotsToCount = (): number => ruleInteger('LIFE-BALLOT', 'countFrom', nationalDefault)
/** Returns the minimum number of votes before the reviewed member may see them. Source: LIFE-BALLOT. */
export const minVotesToShow = (): number => ruleInteger('LIFE-BALLOT', 'showFrom', nationalDefault)

interface NamedMember {
  memberId: string
  name: string
}

export interface TalkRequirement extends CitedVerdict {
  between: 'COMMITTEE' | 'COMMITTEE_MEMBER' | 'MEMBERS'
  met: boolean
}

/**
 * Checks the year's talks against the three requirements: 委员之间, 委员和党员之间 and 党员和党员之间. Messages name the members with
 * missing talks, in input order, and never rank members. Source: LIFE-TALK.
 * @param talks pairs of member ids, in any order
 */
export function checkTalkRequirements(
  members: readonly NamedMember[],
  committee: ReadonlySet<string>,
  talks: readonly (readonly [string, string])[],
  when: RuleContext,
): TalkRequirement[] {
  const least = ruleInteger('LIFE-TALK', 'min', when)
  const talkCounts = new Map<string, number>()
  for (const pair of talks) talkCounts.set(keyOf(...pair), (talkCounts.get(keyOf(...pair)) ?? 0) + 1)
  const between = (a: string, b: string) => talkCounts.get(keyOf(a, b)) ?? 0
  const leaders = members.filter(({ memberId }) => committee.has(memberId))
  const others = members.filter(({ memberId }) => !committee.has(memberId))
  const sum = (one: NamedMember, among: readonly NamedMember[]) =>
    among.reduce((total, { memberId }) => total + (memberId === one.memberId ? 0 : between(one.memberId, memberId)), 0)
  const pairs = leaders.flatMap((one, i) =>
    leaders
      .slice(i + 1)
      .filter((other) => between(one.memberId, other.memberId) < least)
      .map((other) => `${one.name}和${other.name}`),
  )
  const withoutLeader = leaders.length === 0 ? [] : others.filter((one) => sum(one, leaders) < least).map(({ name }) => name)
  const withoutPeer = others.length < 2 ? [] : others.filter((one) => sum(one, others) < least).map(({ name }) => name)
  return [
    buildRequirement('COMMITTEE', when, { zh: '委员之间', en: 'between committee members' }, pairs),
    buildRequirement('COMMITTEE_MEMBER', when, { zh: '委员和党员之间', en: 'between committee members and members' }, withoutLeader),
    buildRequirement('MEMBERS', when, { zh: '党员和党员之间', en: 'between members' }, withoutPeer),
  ]
}

const keyOf = (a: string, b: string) => (a < b ? `${a} ${b}` : `${b} ${a}`)

function buildRequirement(
  between: TalkRequirement['between'],
  when: RuleContext,
  who: LocalizedText,
  missing: readonly string[],
): TalkRequirement {
  const least = ruleInteger('LIFE-TALK', 'min', when)
  const met = missing.length === 0
  return {
    between,
    met,
    ...withCitation('LIFE-TALK', when, {
      zh: `${who.zh}每年一般不少于${least}次：${met ? '已完成' : `${missing.join('、')}尚未开展`}`,
      en: `${who.en}, generally at least ${least} a year: ${met ? 'completed' : `pending for ${missing.join(', ')}`}`,
    }),
  }
}

export interface PoliticalBirthday {
  day: string
  years: number
}

/**
 * Returns the anniversary of joining 政治生日 if it falls in `month`. Undefined in other months and in the year of joining.
 * @param month `YYYY-MM`
 */
export function politicalBirthday(joinedOn: string, month: string): PoliticalBirthday | undefined {
  const years = Number(month.slice(0, 4)) - Number(joinedOn.slice(0, 4))
  if (joinedOn.slice(5, 7) !== month.slice(5) || years < 1) return undefined
  return { day: addYears(joinedOn, years), years }
}
