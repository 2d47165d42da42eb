/** Compares the dates of facts. An import stores a month as its first day, and marks a start that it does not know as `undated`. */
import { levels } from '#contract/intranet/personnel'
import { addDays, addMonths } from '#rules'

interface FactAnswers {
  answers: Readonly<Record<string, unknown>>
}

/** The start date of an undated fact is only the latest possible one, usually the day of the import. */
export const isUndated = ({ answers }: FactAnswers): boolean => answers['undated'] !== undefined

/** The first day of a month matches any day of that month. */
export const isSameDate = (one: string, other: string): boolean =>
  one === other || (one.slice(0, 7) === other.slice(0, 7) && [one, other].some((day) => day.endsWith('-01')))

/** Checks that a period lasts until `day` without a gap. One that ends in 2019.07 is continued by one that starts in 2019.08. */
export const lastsUntil = (until: string | null, day: string): boolean =>
  until === null || (until.endsWith('-01') ? addMonths(until, 1) : addDays(until, 1)) >= day

/** Returns the title of an office that stands for years at a level in unknown posts. */
export const levelOnlyTitle = (level: (typeof levels)[number]): string => `${levels.words[level].zh}${level === 'STAFF' ? '' : '职务'}`

/** Such an office counts for seniority, but is no line of a career history. */
export const isLevelOnly = ({ answers }: FactAnswers): boolean => levels.some((level) => answers['title'] === levelOnlyTitle(level))
