/**
 * Waiting periods before a membership is suspended or ended, and deadlines of a disposition 组织处置. For lost contact see deadlines.ts.
 */
import { addMonths, addYears } from '../dates.ts'
import { formatDayWithYear, type Deadline, deadline } from '../deadlines.ts'
import { ruleInteger, rule } from '../rule.ts'

/**
 * Returns the day from which a member who studies abroad and has not returned is normally suspended.
 * @param at the county code
 */
export function abroadSuspensionFrom(leftOn: string, at: string): Deadline {
  const when = { on: leftOn, at }
  const years = ruleInteger('MEM-ABROAD', 'years', when)
  const day = addYears(leftOn, years)
  return deadline('MEM-ABROAD', when, day, {
    zh: `${formatDayWithYear(leftOn).zh}出国（境）学习，满${years}年未归的，自${formatDayWithYear(day).zh}起可以停止党籍`,
    en: `Abroad since ${formatDayWithYear(leftOn).en}: after ${years} years without returning, membership may be suspended from ${formatDayWithYear(day).en}`,
  })
}

/**
 * Returns the first day on which a member counts as having dropped out 自行脱党.
 * @param since the day the member stopped attending, paying dues or doing assigned work
 */
export function droppedOutFrom(since: string, at: string): Deadline {
  const when = { on: since, at }
  const months = ruleInteger('MEM-SELF-LEAVE', 'months', when)
  const day = addMonths(since, months)
  return deadline('MEM-SELF-LEAVE', when, day, {
    zh: `自${formatDayWithYear(since).zh}起连续${months}个月的，自${formatDayWithYear(day).zh}起可以认定为自行脱党`,
    en: `Inactive since ${formatDayWithYear(since).en}: after ${months} consecutive months, membership may be deemed abandoned from ${formatDayWithYear(day).en}`,
  })
}

const dispositionMonths = (name: 'mend' | 'appeal', on: string, at: string): number =>
  (rule('MEM-DISPOSAL-TIMES', { on, at }).params[name] as { months: number }).months

/** Returns the last day of a correction period 限期改正. */
export function correctionDeadline(announcedOn: string, at: string): Deadline {
  const months = dispositionMonths('mend', announcedOn, at)
  const day = addMonths(announcedOn, months)
  return deadline('MEM-DISPOSAL-TIMES', { on: announcedOn, at }, day, {
    zh: `${formatDayWithYear(announcedOn).zh}宣布，限期改正不超过${months}个月，最迟至${formatDayWithYear(day).zh}`,
    en: `Announced on ${formatDayWithYear(announcedOn).en}: the correction period is at most ${months} months, until ${formatDayWithYear(day).en}`,
  })
}

/** Returns the last day to appeal against a disposition. */
export function dispositionAppealDeadline(announcedOn: string, at: string): Deadline {
  const months = dispositionMonths('appeal', announcedOn, at)
  const day = addMonths(announcedOn, months)
  return deadline('MEM-DISPOSAL-TIMES', { on: announcedOn, at }, day, {
    zh: `${formatDayWithYear(announcedOn).zh}宣布，如有异议，可在${months}个月内（${formatDayWithYear(day).zh}前）申诉`,
    en: `Announced on ${formatDayWithYear(announcedOn).en}: an appeal is open for ${months} months, until ${formatDayWithYear(day).en}`,
  })
}
