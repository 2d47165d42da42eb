/** The notification inbox and its channels. Users get one digest a day, nothing at night, and can mute kinds of notification. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Done, Id, idParams, Moment, optionalVersion, page, PageQuery, Sentence, text, Version } from '../schemas.ts'

export const Notification = z.object({
  id: Id,
  at: Moment,
  kind: z.string(),
  title: Sentence,
  body: Sentence,
  /** Why this person got it, one sentence. */
  because: Sentence,
  /** In-app address, e.g. `/meetings/…`. */
  href: z.string(),
  readAt: Moment.nullable(),
})

export const listNotifications = operation({
  id: 'notifications.listNotifications',
  method: 'GET',
  path: '/me/notifications',
  summary: { zh: '查询本人通知', en: 'List my notifications' },
  access: { self: true },
  query: PageQuery.extend({
    /** Only notifications that need an action. Their kinds are named `module.to…`, and they disappear once the action is done. */
    asking: z.enum(['true', 'false']).default('false'),
  }),
  returns: page(Notification).extend({ unread: z.int() }),
})

export const readNotification = operation({
  id: 'notifications.readNotification',
  method: 'PUT',
  path: '/me/notifications/:notificationId/read',
  summary: { zh: '将通知标为已读', en: 'Mark a notification as read' },
  offline: true,
  access: { self: true },
  params: idParams('notificationId'),
  returns: Done,
  fails: ['NOT_FOUND'],
})

export const NotificationChoices = z.strictObject({ muted: z.array(z.string().max(60)).max(50), digest: z.boolean() })

export const getNotificationChoices = operation({
  id: 'notifications.getNotificationChoices',
  method: 'GET',
  path: '/me/notification-choices',
  summary: { zh: '查询本人提醒设置', en: 'Get my reminder settings' },
  access: { self: true },
  returns: NotificationChoices.extend({ version: Version }),
})

export const putNotificationChoices = operation({
  id: 'notifications.putNotificationChoices',
  method: 'PUT',
  path: '/me/notification-choices',
  summary: { zh: '修改提醒设置', en: 'Change my reminder settings' },
  access: { self: true },
  body: NotificationChoices.extend(optionalVersion),
  returns: NotificationChoices,
  fails: ['STALE_VERSION'],
})

/** Delivery channels of the daily digest. A message only says that there is news; reading it requires signing in. */
export const Channels = z.object({
  /** Public key of the platform for Web Push (VAPID), base64url. */
  pushKey: z.string(),
  /** True if Web Push is enabled on this device. */
  push: z.boolean(),
  sms: z.boolean(),
  /** The latest text messages, newest first. */
  messages: z.array(z.object({ id: Id, at: Moment, text: z.string() })),
  /** True in the demo, where messages are only shown here and not sent to a carrier. */
  onlyShown: z.boolean(),
})

export const getChannels = operation({
  id: 'notifications.getChannels',
  method: 'GET',
  path: '/me/channels',
  summary: { zh: '查询本人提醒渠道', en: 'Get my notification channels' },
  access: { self: true },
  returns: Channels,
})

export const putSms = operation({
  id: 'notifications.putSms',
  method: 'PUT',
  path: '/me/channels/sms',
  summary: { zh: '开启或关闭短信提醒', en: 'Enable or disable SMS reminders' },
  access: { self: true },
  body: z.strictObject({ on: z.boolean() }),
  returns: Done,
  fails: ['NOT_IN_THIS_ZONE'],
})

/** The browser's Web Push subscription. */
export const PushSubscription = z.strictObject({
  endpoint: z.url({ protocol: /^https$/, error: '推送地址须由浏览器提供 / must be the push endpoint provided by the browser' }).max(1000),
  keys: z.strictObject({ p256dh: text(200).regex(/^[\w-]+={0,2}$/), auth: text(100).regex(/^[\w-]+={0,2}$/) }),
})

export const putPush = operation({
  id: 'notifications.putPush',
  method: 'PUT',
  path: '/me/channels/push',
  summary: { zh: '开启本机推送', en: 'Enable Web Push on this device' },
  access: { self: true },
  body: PushSubscription,
  returns: Done,
  fails: ['NOT_IN_THIS_ZONE'],
})

export const removePush = operation({
  id: 'notifications.removePush',
  method: 'DELETE',
  path: '/me/channels/push',
  summary: { zh: '关闭本机推送', en: 'Disable Web Push on this device' },
  access: { self: true },
  returns: Done,
})

export const apiTag = { name: 'notifications', description: '通知 / Notifications' }
