/** Sends scheduled announcements. */
import { signingRoles } from '#contract/administration/announcements'
import { findNode } from '#modules/directory/organisations'
import { type Context, listPostHolders, notifyAll, sql, update } from '#platform'
import { hasRecipients } from './audience.ts'
import { startDelivery } from './delivery.ts'
import type { Announcement } from './rows.ts'

/**
 * Sends one announcement that is due. If its sender has ended or no recipient is left, it becomes a draft and the sender is notified.
 * @returns false if none was due
 */
export async function sendNextScheduled(ctx: Context): Promise<boolean> {
  const due = await ctx.find(sql<Announcement>`
    select * from announcements.announcement where state = 'SCHEDULED' and send_at <= ${ctx.now}
    order by send_at limit 1 for update skip locked`)
  if (due === undefined) return false
  const { id, organisationId, audience, title, version } = due
  const sender = await findNode(ctx, organisationId)
  if (sender !== undefined && !sender.ended && (await hasRecipients(ctx, sender, audience))) {
    await ctx.query(update('announcements.announcement', { id }, { state: 'SENT', sendAt: ctx.now }))
    await startDelivery(ctx, id, 'notice')
    ctx.happened('announcements.announcement.sent', sender, id)
    return true
  }
  await ctx.query(update('announcements.announcement', { id }, { state: 'DRAFT', sendAt: null }))
  await notifyAll(ctx, await listPostHolders(ctx, organisationId, signingRoles), {
    kind: 'announcements.unsent',
    title: { zh: `定时发布未成功：${title}`, en: `Not sent as scheduled: ${title}` },
    body: { zh: '接收组织已撤销或划出，通知已退回草稿。', en: 'Its recipients were dissolved or moved. It is a draft again.' },
    because: { zh: '该通知由您所在的组织发出。', en: 'Your organisation scheduled this announcement.' },
    href: `/console/announcements?box=sent&open=${id}`,
    once: `announcement-unsent:${id}:${version}`,
  })
  return true
}
