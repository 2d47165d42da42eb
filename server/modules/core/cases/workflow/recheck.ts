/** Schedules cases for timeouts.ts, which moves each to the office that is responsible now. */
import { addJob, type Context, Scope, sql } from '#platform'

/** Marks for rechecking the open cases of organisations that moved to another superior. */
export const recheckCasesBelow = (ctx: Context, path: string): Promise<unknown> =>
  ctx.query(sql`
    update cases.case set look_on = platform.today()
    where closed_on is null and received_by in (select id from organisations.organisation o where ${new Scope(path).covers(sql`o.path`)})`)

/** Schedules a recheck of the open cases pending at the changed nodes, or at agencies in the same areas. */
export async function recheckCasesAt(ctx: Context, changed: readonly string[]): Promise<void> {
  await ctx.query(sql`
    update cases.case k set look_on = platform.today() from cases.turn t
    where t.county = k.county and t.case_id = k.id and t.done_on is null and k.closed_on is null and t.node_id in (
      select g.id from agencies.agency g where g.area_code in (select area_code from agencies.agency where id = any(${changed}::uuid[]))
      union all select unnest(${changed}::uuid[]))`)
  await addJob(ctx, 'cases.keepTime', {}, { key: 'cases.keepTime' })
}
