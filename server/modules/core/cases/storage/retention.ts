/** The period for which an office must keep a closed case, so that its handling can be reviewed. Source: CASE-RETENTION. */
import { domainError } from '#platform'
import { addDays, addMonths, formatDayWithYear, ruleInteger } from '#rules'
import type { CaseDetail } from '../caseDetail.ts'

/**
 * Returns the first day on which an office may erase a closed case, or undefined if it need not wait. A case that the applicant withdrew
 * without a clerk is not retained. Today's rule applies, so a longer period also protects the cases that are already closed.
 */
export function findErasableDate({ defined, rows, closedOn, county }: CaseDetail, today: string): string | undefined {
  const withdrawal = rows.find(({ state }) => defined.states[state]?.end === 'withdrawn')
  if (closedOn === null || (withdrawal?.nodeId === null && defined.sides[withdrawal.side] === 'applicant')) return undefined
  const lastDay = addMonths(closedOn, ruleInteger('CASE-RETENTION', 'months', { on: today, at: county }))
  return today > lastDay ? undefined : addDays(lastDay, 1)
}

/** @throws DomainError WRONG_STATE during the retention period */
export function assertRetentionOver(detail: CaseDetail, today: string): void {
  const day = findErasableDate(detail, today)
  if (day === undefined) return
  const { zh, en } = formatDayWithYear(day)
  throw domainError(
    'WRONG_STATE',
    `办件尚在保存期内，${zh}起可清除个人信息。`,
    `This case is within its retention period. Personal data can be erased from ${en}.`,
  )
}
