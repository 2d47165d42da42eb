/** Appointments 选拔任用: the committee's vote and the deadlines. Entry point `#rules/appointment`, for the intranet only. */
import '../intranet.ts'
import { addWorkingDays } from '../calendar.ts'
import { said } from '../cite.ts'
import { addDays, addYears } from '../dates.ts'
import { dated, type Deadline, deadline } from '../deadlines.ts'
import { cadreQuorum, resolution } from '../party-life/quorum.ts'
import { count, type LocalizedText, type RuleContext } from '../rule.ts'

export { type Finding, findingsOf, type Holder, kinInLine, type Move, type Seat } from './moves.ts'

/** A recused member is included in `members`, but casts no vote and does not count as present. */
export interface Votes {
  members: number
  agree: number
  disagree: number
  /** Votes to defer 缓议. */
  defer: number
}

/** Evaluates the vote. A motion that does not pass is deferred if the votes to defer would be enough to pass it. */
export function decisionOn(
  { members, agree, disagree, defer }: Votes,
  when: RuleContext,
): { outcome: 'INVALID' | 'PASSED' | 'DEFERRED' | 'REJECTED'; sentence: LocalizedText } {
  const quorum = cadreQuorum({ eligible: members, present: agree + disagree + defer }, when)
  if (!quorum.met) return { outcome: 'INVALID', sentence: quorum.sentence }
  const { met, need } = resolution({ eligible: members, agree, kind: 'CADRE' }, when)
  const outcome = met ? 'PASSED' : agree + defer >= need ? 'DEFERRED' : 'REJECTED'
  const [zh, en] = { PASSED: ['通过', 'passed'], DEFERRED: ['暂缓', 'put off'], REJECTED: ['没有通过', 'not passed'] }[outcome]
  const { sentence } = said('CADRE-QUORUM', when, {
    zh: `应到会${members}人，到会表决${quorum.present}人（须有${quorum.need}人）；同意${agree}票（须有${need}票），不同意${disagree}票，缓议${defer}票：${zh}`,
    en: `${quorum.present} of ${members} voted (${quorum.need} are needed); ${agree} agree (${need} are needed), ${disagree} disagree, ${defer} want to wait: ${en}`,
  })
  return { outcome, sentence }
}

/**
 * Returns the last day on which a recommendation is valid.
 * @param at the county code
 */
export function recommendedUntil(on: string, at: string): Deadline {
  const years = count('CADRE-RECOMMEND-VALID', 'years', { on, at })
  const day = addDays(addYears(on, years), -1)
  return deadline('CADRE-RECOMMEND-VALID', { on, at }, day, {
    zh: `${dated(on).zh}民主推荐，结果${years}年内有效，到${dated(day).zh}`,
    en: `Recommended on ${dated(on).en}: it holds for ${years} year, until ${dated(day).en}`,
  })
}

export const noticeDays = (on: string, at: string): number => count('CADRE-PUBLICITY', 'workingDays', { on, at })

/** Returns the last day of a public notice. The day of publication is a partial day and does not count. */
export function noticeUntil(on: string, at: string): Deadline {
  const days = noticeDays(on, at)
  const day = addWorkingDays(on, days, at)
  return deadline('CADRE-PUBLICITY', { on, at }, day, {
    zh: `${dated(on).zh}公开，从次日起公示${days}个工作日，到${dated(day).zh}`,
    en: `Public since ${dated(on).en}: ${days} working days from the next day, until ${dated(day).en}`,
  })
}

/** Returns the last day of probation for an office taken up on `on`. */
export function onTrialUntil(on: string, at: string): Deadline {
  const years = count('CADRE-PROBATION', 'years', { on, at })
  const day = addDays(addYears(on, years), -1)
  return deadline('CADRE-PROBATION', { on, at }, day, {
    zh: `${dated(on).zh}任职，试用期${years}年，到${dated(day).zh}`,
    en: `In office since ${dated(on).en}: ${years} year of probation, until ${dated(day).en}`,
  })
}
