/** Dates known only to the month. The date column stores the first of the month, and `month_only` marks it as a placeholder. */
import { type MemberDate, memberDates } from '#contract/directory/members'

/** The column `month_only`: the placeholder day of each month-only field. */
export type MonthOnly = Partial<Record<MemberDate, string>>
type Dates = Partial<Record<MemberDate, string | null>>

/** Lists the fields whose value is still the placeholder day. */
export const listMonthOnly = (dates: Dates, monthOnly: MonthOnly): MemberDate[] =>
  memberDates.filter((field) => monthOnly[field] !== undefined && monthOnly[field] === dates[field])

/** The value of the column for these fields. A date that is not the first of a month is exact. */
export const toMonthOnly = (dates: Dates, fields: readonly MemberDate[]): MonthOnly =>
  Object.fromEntries(fields.flatMap((field) => (dates[field]?.endsWith('-01') === true ? [[field, dates[field]]] : [])))
