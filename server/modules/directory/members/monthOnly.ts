/** Dates of which only the month is known. The column holds the first day of the month, and `month_only` says that it stands for the month. */
import { type MemberDate, memberDates } from '#contract/directory/members'

/** The column `month_only`: by field, the day that stands for its month. */
export type MonthOnly = Partial<Record<MemberDate, string>>
type Dates = Partial<Record<MemberDate, string | null>>

/** The fields of a record that still hold the day that stands for a month. */
export const listMonthOnly = (dates: Dates, monthOnly: MonthOnly): MemberDate[] =>
  memberDates.filter((field) => monthOnly[field] !== undefined && monthOnly[field] === dates[field])

/** The value of the column for these fields. A date that is not the first of a month is exact. */
export const toMonthOnly = (dates: Dates, fields: readonly MemberDate[]): MonthOnly =>
  Object.fromEntries(fields.flatMap((field) => (dates[field]?.endsWith('-01') === true ? [[field, dates[field]]] : [])))
