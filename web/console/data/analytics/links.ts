/** A question in the URL, so that a link, a reload and the back button restore it. */
import type { Model } from '#contract/data/analytics'
import { comparisons, displays, type Question, relativePeriods } from '#contract/data/question'
import { createQuestion } from '../../../shared/data/analytics/questions.ts'

/** @param analysisId the saved analysis that the question belongs to */
export const analysisPath = (question: Question, analysisId?: string): string =>
  `/analysis?${new URLSearchParams({ q: JSON.stringify(question), ...(analysisId && { id: analysisId }) }).toString()}`

const isMonth = (text: unknown) => typeof text === 'string' && /^\d{4}-(0[1-9]|1[0-2])$/.test(text)

/** Reads a period such as `THIS_YEAR` or `2026-01~2026-03`. */
export function parsePeriod(text: string | undefined): Question['period'] | undefined {
  const [from = '', until = ''] = text?.split('~') ?? []
  return isMonth(from) && isMonth(until) ? { from, until } : relativePeriods.find((each) => each === text)
}

export const periodText = (period: Question['period']): string => (typeof period === 'string' ? period : `${period.from}~${period.until}`)

/** Reads a question from the URL. Returns undefined if it is damaged or about a subject that the user cannot view; the server checks the rest. */
export function parseQuestion(text: string | undefined, { subjects }: Model): Question | undefined {
  try {
    const question = createQuestion({ period: 'THIS_YEAR', ...(JSON.parse(text ?? '') as Pick<Question, 'subject' | 'metrics'>) })
    const { subject, metrics, dimensions, filters, period, compare, display } = question
    const isSound =
      subjects.some(({ key }) => key === subject) &&
      [metrics, dimensions, ...filters.map(({ dimension, values = [] }) => values.concat(dimension))].every((list) =>
        list.every((each) => typeof each === 'string'),
      ) &&
      compare.every((each) => comparisons.includes(each)) &&
      displays.includes(display) &&
      parsePeriod(periodText(period)) !== undefined
    return isSound ? question : undefined
  } catch {
    return undefined
  }
}
