/** Entries in 待办事项: a signature for officers, and recent announcements, corrections and withdrawals for ordinary members. */
import { holds, isOffice } from '#contract/roles'
import { type Context, sql, type Task } from '#platform'
import { dayOf } from '#rules'
import { awaitsSignatureSql, postsAt, type ReceivedRow, selectReceived } from './received.ts'
import { receivedHref } from './rows.ts'

/** The server cannot know that a member has read a notice. It lists it for this many days, and the phone hides it once it is opened. */
const daysShownToMembers = 7

/** Lists at most 50 announcements to sign, or three to read. */
export async function listAnnouncementTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null || post.node.ended) return []
  const signs = isOffice(post.role)
  if (signs && !holds(post.role, 'send:announcement')) return []
  const posts = signs ? [post] : postsAt(ctx, post.node.id)
  const offices = posts.map(({ role }) => role).filter(isOffice)
  // Null for a member who was asked to sign as an officer, and so has the withdrawal in the inbox.
  const withdrawnAt = sql`(
    select max(a.withdrawn_at) filter (where ${post.role} = any(a.roles))
    from announcements.recipient own join announcements.announcement a on a.id = own.announcement_id
    where own.original_id = r.id and own.organisation_id = r.organisation_id
    having not bool_or(own.must_sign and a.roles && ${offices}::text[]))`
  const changedAt = sql`
    case when withdrawal_reason is null then greatest(received_at, (corrections -> -1 ->> 'at')::timestamptz) else ${withdrawnAt} end`
  const isNews = sql`post_id is null and ${changedAt} > platform.now() - make_interval(days => ${daysShownToMembers})`
  const rows = await ctx.query(sql<ReceivedRow>`
    select * from (${selectReceived(posts)}) r
    where ${signs ? awaitsSignatureSql : isNews} order by ${changedAt} desc limit ${signs ? 50 : 3}`)
  return rows.map(({ id, organisationId, title, issuerName, receivedAt, dueOn, corrections, withdrawalReason }): Task => {
    const [zh, en] = corrections.length > 0 ? ['，已更正', ', corrected'] : ['', '']
    return {
      key: signs
        ? `announcement:${id}:${organisationId}`
        : `announcement-read:${id}:${withdrawalReason === null ? corrections.length : 'withdrawn'}`,
      kind: signs ? 'announcements.sign' : 'announcements.read',
      title: { zh: title, en: title },
      note: { zh: `来自${issuerName}${zh}`, en: `From ${issuerName}${en}` },
      ...(withdrawalReason !== null && {
        title: { zh: `已撤回：${title}`, en: `Withdrawn: ${title}` },
        note: { zh: withdrawalReason, en: withdrawalReason },
      }),
      act: signs ? { zh: '签收通知', en: 'Sign for it' } : { zh: '查看通知', en: 'Read' },
      href: receivedHref(id, organisationId),
      postId: signs ? post.id : null,
      since: dayOf(new Date(receivedAt)),
      due: signs ? dueOn : null,
    }
  })
}
