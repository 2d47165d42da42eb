/** Shows members a new sign-up or survey like an announcement: without an inbox entry, a deadline or a record of who opened it. */
import { ofMembership } from '#contract/roles'
import { placeName } from '#modules/directory/agencies'
import { superiorPaths } from '#modules/directory/organisations'
import { type Context, sql, type Task } from '#platform'
import { isFormOpen } from './storage.ts'

/** Counted from the first release. The phone hides the entry earlier, once it is opened. */
const daysShown = 7

/** Lists at most three unanswered forms. A repeatable form is a standing offer, and is left out. */
export async function listNewFormTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null || post.node.ended || !ofMembership.some((role) => role === post.role)) return []
  const forms = await ctx.query(sql<{ id: string; title: string; ownerName: string }>`
    select f.id, v.design ->> 'title' as title, ${placeName(sql`f.node_id`)} as owner_name
    from forms.form f join forms.version v on v.form_id = f.id and v.version = f.live_version
    where f.path = any(${[...superiorPaths(post.node.path), post.node.path]}::text[]) and ${isFormOpen}
      and v.design ->> 'audience' = 'MEMBERS' and not (v.design -> 'repeatable')::boolean
      and (select min(released_at) from forms.version where form_id = f.id) > platform.now() - make_interval(days => ${daysShown})
      and not exists (select from forms.reply r where r.sender_id = ${ctx.account.id} and r.form_id = f.id)
    order by v.released_at desc, f.id limit 3`)
  return forms.map(({ id, title, ownerName }) => ({
    key: `form-new:${id}`,
    kind: 'forms.new',
    title: { zh: title, en: title },
    note: { zh: `来自${ownerName}，自愿填写`, en: `From ${ownerName}, voluntary` },
    act: { zh: '查看表单', en: 'View form' },
    href: `/forms/${id}`,
    postId: null,
    since: null,
    due: null,
  }))
}
