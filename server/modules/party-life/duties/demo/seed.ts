/** 金平县 has reminded each branch in 金水河镇 of one duty. The others are left for the visitor to remind. */
import { demoId, findNode } from '#modules/directory/organisations'
import { type Context, Scope, sql, type TableRow } from '#platform'
import { dayOf } from '#rules'
import { sendReminders } from '../supervision.ts'

export async function seedHistory(ctx: Context): Promise<void> {
  const organisationId = demoId('committee', '532530000000')
  const county = await findNode(ctx, organisationId)
  const town = await findNode(ctx, demoId('committee', '532530102000'))
  const organiser = await ctx.find(sql<{ accountId: string; name: string }>`
    select p.account_id, a.name from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = ${organisationId} and p.role = 'ORG_DEPARTMENT' order by a.name limit 1`)
  if (county === undefined || town === undefined || organiser === undefined) return
  const duties = await ctx.query(sql<Pick<TableRow<'duties.duty'>, 'organisationId' | 'ruleId' | 'period'>>`
    select distinct on (path) organisation_id, rule_id, period from duties.duty
    where ${new Scope(town.path).covers(sql`path`)} and state in ('UPCOMING', 'DUE_SOON') and ${dayOf(ctx.now)} between period_start and period_end
    order by path, period_end, rule_id`)
  await sendReminders(ctx, county, { id: demoId('duty reminders'), duties, sender: { ...organiser, organisationId } })
}
