/** Routes for the user's tasks, notifications and notification channels. */
import type { z } from 'zod'
import * as contract from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import { withCaseSubjects } from '#modules/core/cases'
import {
  assertUnchanged,
  type Context,
  domainError,
  DomainError,
  done,
  handle,
  listPage,
  loadChannelSettings,
  newestFirst,
  pushKeyOf,
  put,
  type RouteHandler,
  type Services,
  setSmsEnabled,
  sql,
  subscribeToPush,
  unsubscribeFromPush,
  versionOf,
} from '#platform'
import { isReadableNotificationSql } from './staff/readableNotifications.ts'

type Notification = z.output<typeof contract.Notification>
type Choices = z.output<typeof contract.NotificationChoices>

async function loadChoices(ctx: Context): Promise<Choices> {
  const row = await ctx.find(sql<Choices>`select muted, digest from platform.notification_choice where account_id = ${ctx.account.id}`)
  return row ?? { muted: [], digest: true }
}

export function inboxRoutes({ secrets, demo, tasks, zone }: Services): RouteHandler[] {
  /**
   * Rejects SMS and push settings on the intranet, which the daily digest must never leave.
   * @throws DomainError NOT_IN_THIS_ZONE
   */
  function assertExtranet(): void {
    if (zone === 'intranet')
      throw domainError(
        'NOT_IN_THIS_ZONE',
        '内网不支持短信和推送，请在“通知”中查看提醒。',
        'SMS and push are unavailable on the intranet. Check Notifications.',
      )
  }
  return [
    handle(listMyTasks, async (ctx) => ({ items: await tasks(ctx) })),
    handle(contract.listNotifications, async (ctx, { query }) => {
      const pageQuery = listPage(ctx, query, {
        columns: sql<Notification>`id, at, kind, title, body, because, href, read_at`,
        from: sql`platform.notification`,
        where: sql`${isReadableNotificationSql(ctx.account)} and ${query.asking === 'true' ? sql`kind ~ '[.]to[A-Z]'` : sql`true`}`,
        order: newestFirst(sql`at`, sql`id`),
      })
      const unreadQuery = ctx.query(sql<{ unread: number }>`
        select count(*)::int as unread from platform.notification where ${isReadableNotificationSql(ctx.account)} and read_at is null`)
      const [{ items, next }, [count]] = await Promise.all([pageQuery, unreadQuery])
      // Personnel records are shown only through audited operations.
      return { items: zone === 'intranet' ? items : await withCaseSubjects(ctx, { secrets }, items), next, unread: count?.unread ?? 0 }
    }),
    handle(contract.readNotification, async (ctx, { params }) => {
      const read = await ctx.last(sql<{ id: string }>`
        update platform.notification set read_at = coalesce(read_at, platform.now())
        where ${isReadableNotificationSql(ctx.account)} and id = ${params.notificationId} returning id`)
      if (read.length === 0) throw new DomainError('NOT_FOUND')
      return { done: true as const }
    }),
    handle(contract.getNotificationChoices, async (ctx) => {
      const choices = await loadChoices(ctx)
      return { ...choices, version: versionOf(choices) }
    }),
    handle(contract.putNotificationChoices, async (ctx, { body: { version, ...choices } }) => {
      await assertUnchanged(ctx, { key: `notification choices ${ctx.account.id}`, version, read: () => loadChoices(ctx), next: choices })
      await ctx.last(put('platform.notification_choice', ['accountId'], { accountId: ctx.account.id, ...choices }))
      return choices
    }),
    handle(contract.getChannels, async (ctx) => ({ ...(await loadChannelSettings(ctx)), pushKey: pushKeyOf(secrets), onlyShown: demo })),
    handle(contract.putSms, (ctx, { body }) => {
      assertExtranet()
      return done(setSmsEnabled(ctx, body.on))
    }),
    handle(contract.putPush, (ctx, { body }) => {
      assertExtranet()
      return done(subscribeToPush(ctx, secrets, body))
    }),
    handle(contract.removePush, (ctx) => done(unsubscribeFromPush(ctx))),
  ]
}
