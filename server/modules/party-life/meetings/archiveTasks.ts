/** The task to archive a record that another person has confirmed. */
import { holds } from '#contract/roles'
import { type Context, sql, type TableRow, type Task } from '#platform'

/** A confirmed record already counts, so the task lapses after this many days. */
const taskDays = 14

export async function listArchiveTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'archive:gathering', true)) return []
  const rows = await ctx.query(sql<Pick<TableRow<'meetings.gathering'>, 'id' | 'title' | 'confirmedName'>>`
    select id, title, confirmed_name from meetings.gathering
    where county = ${post.node.county} and organisation_id = ${post.node.id} and state = 'CONFIRMED'
      and confirmed_account_id <> ${ctx.account.id} and confirmed_at > platform.now() - make_interval(days => ${taskDays})
    order by confirmed_at`)
  return rows.map(({ id, title, confirmedName }) => ({
    key: `meetings.toArchive:${id}`,
    kind: 'meetings.toArchive',
    title: { zh: `会议记录待归档：${title}`, en: `Minutes to archive: ${title}` },
    note: { zh: `${confirmedName}已确认`, en: `Confirmed by ${confirmedName}` },
    act: { zh: '归档', en: 'Archive' },
    href: `/meetings/${post.node.id}/${id}`,
    postId: post.id,
    since: null,
    due: null,
  }))
}
