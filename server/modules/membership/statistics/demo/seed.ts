/** Demo data. Adds recent change-ledger rows for the demo members, who were inserted without them, and locks last year for 金平县. */
import { demoId, findNode } from '#modules/directory/organisations'
import { type Context, type DemoPart, type Services, sql } from '#platform'
import { dayOf, yearEnd } from '#rules'
import { lockStatisticsYear } from '../lock.ts'
import { findLock } from '../year.ts'

/** The number of past years that the statistics page offers. */
const yearsBack = 6

export async function seed(ctx: Context, _services: Services, part?: DemoPart): Promise<void> {
  const year = Number(dayOf(ctx.now).slice(0, 4))
  await ctx.query(sql`
    insert into members.change (county, member_id, organisation_id, on_day, kind, gain)
    select a.county, a.member_id, a.organisation_id, c.day, c.kind, c.gain
    from members.affiliation a join members.member m on m.county = a.county and m.id = a.member_id and m.joined_on is not null
    cross join lateral (values (a.valid_from, case when a.valid_from = m.joined_on then 'ADMITTED' else 'REGISTERED' end, 1), (a.valid_to, 'SUSPENDED', -1)) c(day, kind, gain)
    where ${part === undefined ? sql`true` : sql`a.organisation_id = any(${part.nodeIds}::uuid[])`}
      and c.day > ${yearEnd(year - yearsBack)} and not exists (select from members.change k where k.county = a.county and k.member_id = a.member_id)`)
  if (part === undefined) await seedHistory(ctx)
}

/** The lock takes a snapshot, so it waits until the county has all its branches. */
export async function seedHistory(ctx: Context): Promise<void> {
  const year = Number(dayOf(ctx.now).slice(0, 4)) - 1
  await ctx.query(sql`analyze members.change`)
  const county = await findNode(ctx, demoId('committee', '532530000000'))
  if (county !== undefined && (await findLock(ctx, county, year)) === undefined) await lockStatisticsYear(ctx, county, year, '县委组织部')
}
