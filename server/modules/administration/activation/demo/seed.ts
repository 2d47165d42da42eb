/** In the demo, a few members have a code that waits to be used, and two have one that has expired. Nobody knows these codes. */
import { type Context, sql } from '#platform'

export async function seed(ctx: Context): Promise<void> {
  await ctx.query(sql`
    with issuer as (
      select a.id, a.name from platform.post p join platform.account a on a.id = p.account_id
      where p.role = 'ORG_DEPARTMENT' order by a.id limit 1),
    waiting as (
      select m.id, m.county from members.member m
      where m.phone_hash is not null and not exists (select from platform.account a where a.subject_id = m.id) order by m.path, m.id limit 12)
    insert into activation.code (person_id, code_hash, expires_at, approved, county, issued_by, issued_by_name)
    select waiting.id, uuid_send(gen_random_uuid()),
      platform.now() + case when row_number() over (order by waiting.id) % 6 = 0 then interval '-2 days' else interval '11 days' end,
      false, waiting.county, issuer.id, issuer.name
    from waiting, issuer`)
}
