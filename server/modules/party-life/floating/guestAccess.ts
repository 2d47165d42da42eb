/** Lets floating members read and attend the gatherings of their host branch. */
import { type Context, type Services, sql } from '#platform'

/**
 * Grants a GUEST post to each assigned member who lacks one. Runs on assignment, or later when the member gets an account. The post sorts
 * after other posts granted at the same moment.
 * @param memberIds limits the members; defaults to all
 */
export async function grantGuestPosts(ctx: Context, { forget }: Pick<Services, 'forget'>, memberIds?: readonly string[]): Promise<void> {
  await ctx.query(sql`
    with guest as (
      select distinct on (r.county, r.id) r.county, r.id, r.branch_id, r.reported_on, a.id as account_id, gen_random_uuid() as post_id
      from floating.registration r join platform.account a on a.subject_id = r.member_id and a.closed_at is null
      where r.branch_id is not null and r.guest_post_id is null and r.state in ('ASSIGNED', 'PARTICIPATING')
        and ${memberIds === undefined ? sql`true` : sql`r.member_id = any(${memberIds}::uuid[])`} order by r.county, r.id, a.id
    ), post as (
      insert into platform.post (id, account_id, role, node_id, from_day, granted_at)
      select post_id, account_id, 'GUEST', branch_id, coalesce(reported_on, platform.today()), platform.now() + interval '1 millisecond' from guest
    )
    update floating.registration r set guest_post_id = g.post_id from guest g where r.county = g.county and r.id = g.id`)
  ctx.after(forget)
}
