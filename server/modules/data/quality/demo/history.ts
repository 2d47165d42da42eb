/** Demo history: the gaps and slips that a real roster has, and their findings. */
import { listDemoSites } from '#modules/directory/members'
import { type Context, sql } from '#platform'
import { checkOrganisations } from '../check.ts'

export async function seedHistory(ctx: Context): Promise<void> {
  const share = (oneIn: number) => sql`stage = 'FULL' and uuid_hash(id) % ${oneIn}::int = 0`
  // Each demo user's branch gets one gap, so that its task can be tried.
  const branchIds = (await listDemoSites(ctx, 0)).filter(({ isFeatured }) => isFeatured).map(({ branch }) => branch.id)
  await ctx.query(sql`
    update members.member set address = '' where ${share(300)} or id in (
      select distinct on (m.organisation_id) m.id from members.member m where m.organisation_id = any(${branchIds}::uuid[])
        and m.membership = 'NORMAL' and m.left_on is null order by m.organisation_id, m.born_on)`)
  await ctx.query(sql`update members.member set joined_on = born_on + 17 * 365 where ${share(701)} and born_on < '1965-01-01'`)
  await ctx.query(
    sql`update floating.registration set expected_back_on = platform.today() - 110 where uuid_hash(id) % 40 = 0 and out_on < platform.today() - 150`,
  )
  await checkOrganisations(ctx, sql`true`)
}
