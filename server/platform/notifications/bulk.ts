/** Notifications for recipients that a query selects, written in one statement without loading them. */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import type { Notice } from './notify.ts'

/**
 * Adds a notification for each row, unless the recipient muted the kind. Unlike `notify`, it uses an expired key again.
 * @param recipients SQL: rows of `account_id`, `href` and `once`, without duplicates
 * @param replaces an entry with the same key is replaced and becomes unread if it has one of these kinds, and is kept otherwise
 */
export async function notifySelected(
  ctx: Context,
  recipients: RawBuilder<unknown>,
  { kind, title, body, because }: Pick<Notice, 'kind' | 'title' | 'body' | 'because'>,
  replaces: readonly string[],
): Promise<void> {
  await ctx.query(sql`
    insert into platform.notification as n (account_id, id, kind, title, body, because, href, once)
    select r.account_id, gen_random_uuid(), ${kind}, ${JSON.stringify(title)}::jsonb, ${JSON.stringify(body)}::jsonb,
      ${JSON.stringify(because)}::jsonb, r.href, r.once
    from (${recipients}) r
    where not exists (select from platform.notification_choice c where c.account_id = r.account_id and ${kind} = any(c.muted))
    order by r.account_id, r.once
    on conflict (account_id, once) do update
    set at = excluded.at, kind = excluded.kind, title = excluded.title, body = excluded.body, read_at = null,
      -- Today's mark stays, because it is what limits the recipient to one digest a day.
      digested_at = case when (n.digested_at at time zone 'Asia/Shanghai')::date = platform.today() then n.digested_at end
    where n.kind = any(${replaces}::text[])`)
}
