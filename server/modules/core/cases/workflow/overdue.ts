/** Finds the overdue offices in a case, for the offices that follow it. */
import { placeName } from '#modules/directory/agencies'
import { type Context, type RawBuilder, type LocalizedText, sql } from '#platform'

/**
 * SQL: a lateral row for case `k` with the names of the overdue offices (`late`) and their earliest deadline. All null if none is overdue.
 */
export const overdueOfficesSql = ({ now }: Context): RawBuilder<unknown> => sql`lateral (
  select string_agg(distinct ${placeName(sql`w.node_id`)}, '、') as late, min(w.due_on)::text as due, min(w.due_at) as due_at from cases.turn w
  where w.county = k.county and w.case_id = k.id and w.done_on is null and not w.raised and coalesce(w.due_at <= ${now}, w.due_on < platform.today()))`

export const formatStillWaiting = (officeNames: string): LocalizedText => ({
  zh: `待${officeNames}办理`,
  en: `Awaiting ${officeNames}`,
})
