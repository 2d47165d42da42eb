/** Credits a floating member's participation towards the home branch's duties. */
import { withCitation } from '../cite.ts'
import type { CitedVerdict, LocalizedText, RuleContext } from '../rule.ts'

/** A duty of the home branch in one period. */
export interface HomeDuty {
  county: string
  ruleId: string
  ruleName: string
  kind: string
  period: string
  periodStart: string
  periodEnd: string
}
export interface FloatParticipation {
  on: string
  kinds: readonly string[]
  where: 'HOME' | 'HOST'
  attendance: 'PRESENT' | 'LEAVE' | 'ABSENT'
  place: string
}
export type Credit = 'MET_AT_HOME' | 'MET_AT_HOST' | 'EXCUSED' | 'OPEN' | 'NOT_YET'

/**
 * Returns a floating member's status for one duty. Attendance at the host counts at home (FLOW-LIFE).
 * @param isOut whether the member is still away; after returning, they attend at home
 */
export function creditOf(
  duty: HomeDuty,
  participations: readonly FloatParticipation[],
  today: string,
  isOut = true,
): CitedVerdict & { credit: Credit } {
  const within = participations.filter(({ on, kinds }) => on >= duty.periodStart && on <= duty.periodEnd && kinds.includes(duty.kind))
  const at = (where: FloatParticipation['where']) => within.find((part) => part.where === where && part.attendance === 'PRESENT')
  const home = at('HOME')
  const host = at('HOST')
  const buildCredit = (credit: Credit, sentence: LocalizedText) => ({
    credit,
    ...withCitation('FLOW-LIFE', { on: duty.periodStart, at: duty.county }, sentence),
  })
  if (home !== undefined)
    return buildCredit('MET_AT_HOME', { zh: `${home.on}在${home.place}参加，已记。`, en: `Took part at ${home.place} on ${home.on}.` })
  if (host !== undefined) {
    return buildCredit('MET_AT_HOST', {
      zh: `${host.on}在流入地${host.place}参加，这里算已完成。`,
      en: `Met at the host: ${host.place}, ${host.on}.`,
    })
  }
  if (within.some(({ attendance }) => attendance === 'LEAVE')) return buildCredit('EXCUSED', { zh: '已请假。', en: 'Asked for leave.' })
  if (duty.periodStart > today) return buildCredit('NOT_YET', { zh: '还没有到时候。', en: 'Not due yet.' })
  if (duty.periodEnd < today)
    return buildCredit('OPEN', { zh: `到${duty.periodEnd}为止没有参加的记录。`, en: `Nothing was on record by ${duty.periodEnd}.` })
  if (!isOut)
    return buildCredit('OPEN', { zh: `${duty.periodEnd}前在家乡支部参加一次。`, en: `Take part once at home by ${duty.periodEnd}.` })
  return buildCredit('OPEN', {
    zh: `${duty.periodEnd}前在流入地参加一次即可，不用赶回来。`,
    en: `Take part once at the host by ${duty.periodEnd}; there is no need to travel home.`,
  })
}

/** Advises which gathering to attend when home and host meet at the same time: home if it holds a vote, otherwise the host. */
export function adviseOnOverlap(home: { votes: boolean }, when: RuleContext): CitedVerdict {
  return home.votes
    ? withCitation('FLOW-PASS', when, {
        zh: `与流入地活动同时：这次家乡要表决或选举，表决权在家乡支部，优先参加家乡的（可线上）。`,
        en: `At the same time as the host's: a vote is taken at home, where your vote is; go there first, online if need be.`,
      })
    : withCitation('FLOW-LIFE', when, {
        zh: `与流入地活动同时：在流入地参加，家乡这次按外出记，不算缺席。`,
        en: `At the same time as the host's: take part there; at home you are excused, not absent.`,
      })
}
