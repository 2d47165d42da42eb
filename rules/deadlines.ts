/**
 * Deadlines for admission, membership status and terms of office, each with an explanation. `at` is the area code, as in `RuleContext`. The
 * rule version in force on the start date applies.
 */
import { withCitation } from './cite.ts'
import { addMonths, addYears, formatDay } from './dates.ts'
import { ruleInteger, type CitedVerdict, type LocalizedText, type RuleContext } from './rule.ts'

export interface Deadline extends CitedVerdict {
  day: string
}

/** Builds a deadline whose explanation ends with the rule's citation. */
export const deadline = (ruleId: string, when: RuleContext, day: string, sentence: LocalizedText): Deadline => ({
  day,
  ...withCitation(ruleId, when, sentence),
})

/** Formats a date with its year: 2026年3月10日 / 10 Mar 2026. */
export const formatDayWithYear = (day: string): LocalizedText => formatDay(day, '-')

/** Returns the last day for the talk with an applicant. */
export function applicantTalkDeadline(appliedOn: string, at: string): Deadline {
  const when = { on: appliedOn, at }
  const months = ruleInteger('DEV-02', 'withinMonths', when)
  const day = addMonths(appliedOn, months)
  return deadline('DEV-02', when, day, {
    zh: `${formatDayWithYear(appliedOn).zh}递交入党申请书，${months}个月内派人谈话，最迟${formatDayWithYear(day).zh}`,
    en: `Applied on ${formatDayWithYear(appliedOn).en}: the interview is due within ${months} month, by ${formatDayWithYear(day).en}`,
  })
}

/** Returns the first day on which an activist may become a development target. */
export function earliestTargetDay(activistOn: string, at: string): Deadline {
  const when = { on: activistOn, at }
  const years = ruleInteger('DEV-06', 'minYears', when)
  const day = addYears(activistOn, years)
  return deadline('DEV-06', when, day, {
    zh: `${formatDayWithYear(activistOn).zh}确定为入党积极分子，培养教育考察至少${years}年，最早${formatDayWithYear(day).zh}可以列为发展对象`,
    en: `Activist since ${formatDayWithYear(activistOn).en}: trained at least ${years} year, development target from ${formatDayWithYear(day).en} at the earliest`,
  })
}

/** Returns the last day of probation. Probation starts at the admission meeting, even if approval comes months later. */
export function probationEnds(admittedOn: string, at: string): Deadline {
  const when = { on: admittedOn, at }
  const years = ruleInteger('DEV-21', 'years', when)
  const day = addYears(admittedOn, years)
  return deadline('DEV-21', when, day, {
    zh: `预备期${years}年，从${formatDayWithYear(admittedOn).zh}支部大会通过之日算起，到${formatDayWithYear(day).zh}止`,
    en: `Probation lasts ${years} year from the admission meeting of ${formatDayWithYear(admittedOn).en}, until ${formatDayWithYear(day).en}`,
  })
}

/** Returns the earliest and latest end of an extended probation. */
export function probationExtendedUntil(admittedOn: string, at: string): { earliest: string; latest: string } & CitedVerdict {
  const when = { on: admittedOn, at }
  const ends = probationEnds(admittedOn, at).day
  const [least, most] = [ruleInteger('DEV-23', 'minMonths', when), ruleInteger('DEV-23', 'maxMonths', when)]
  const [earliest, latest] = [addMonths(ends, least), addMonths(ends, most)]
  const { day: _day, ...verdict } = deadline('DEV-23', when, latest, {
    zh: `预备期到${formatDayWithYear(ends).zh}止，可以延长一次，不少于${least}个月、不超过${most}个月，即延长到${formatDayWithYear(earliest).zh}至${formatDayWithYear(latest).zh}之间`,
    en: `Probation ends on ${formatDayWithYear(ends).en} and may be extended once by ${least} to ${most} months, until a day from ${formatDayWithYear(earliest).en} to ${formatDayWithYear(latest).en}`,
  })
  return { earliest, latest, ...verdict }
}

/** Returns the first day on which membership may be suspended after lost contact. Suspension needs a decision and is never automatic. */
export function earliestSuspensionDay(lastContactOn: string, at: string): Deadline {
  const when = { on: lastContactOn, at }
  const months = ruleInteger('MEM-LOST-SUSPEND', 'months', when)
  const day = addMonths(lastContactOn, months)
  return deadline('MEM-LOST-SUSPEND', when, day, {
    zh: `最后联系日期为${formatDayWithYear(lastContactOn).zh}，失联满${months}个月且查找无果的，自${formatDayWithYear(day).zh}起可以停止党籍`,
    en: `Last contact on ${formatDayWithYear(lastContactOn).en}: after ${months} months without contact despite a search, membership may be suspended from ${formatDayWithYear(day).en}`,
  })
}

/** Returns the first day on which a suspended member may be removed. */
export function earliestRemovalDay(suspendedOn: string, at: string): Deadline {
  const when = { on: suspendedOn, at }
  const years = ruleInteger('MEM-SUSPEND-REMOVE', 'years', when)
  const day = addYears(suspendedOn, years)
  return deadline('MEM-SUSPEND-REMOVE', when, day, {
    zh: `${formatDayWithYear(suspendedOn).zh}停止党籍，满${years}年仍无法联系的，自${formatDayWithYear(day).zh}起可以按自行脱党除名`,
    en: `Membership suspended on ${formatDayWithYear(suspendedOn).en}: if still unreachable after ${years} years, the member may be removed from ${formatDayWithYear(day).en}`,
  })
}

/**
 * Returns the first day of the superior's election reminder. It is counted back from a future date, so the rule version of `when` applies.
 */
export function electionReminderDay(termEndsOn: string, when: RuleContext): Deadline {
  const months = ruleInteger('ORG-TERM-REMIND', 'monthsBefore', when)
  const day = addMonths(termEndsOn, -months)
  return deadline('ORG-TERM-REMIND', when, day, {
    zh: `任期至${formatDayWithYear(termEndsOn).zh}届满，提前${months}个月、从${formatDayWithYear(day).zh}起提醒换届`,
    en: `The term ends on ${formatDayWithYear(termEndsOn).en}: election reminders start ${months} months earlier, on ${formatDayWithYear(day).en}`,
  })
}
