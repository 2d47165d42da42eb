/** Notification channels per user: push subscriptions, SMS opt-in, and which users cannot be reached. */
import { randomUUID } from 'node:crypto'
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'
import { DomainError } from '../runtime/errors.ts'
import type { RunInTransaction } from '../operations/handle.ts'
import { createSendQueue, type DigestGateway, type DeliveryOptions, type DeliveryResult, type Recipient } from './notify.ts'
import { isPushService, type HttpPost, type Subscription, sendPush } from './webPush.ts'
import { put } from '../db/rows.ts'
import type { Secrets } from '../runtime/secrets.ts'
import { isWorthRetrying, sendSms, type SmsGateway } from './sms.ts'
import { isAccountInUseSql } from '../auth/accountUse.ts'

/**
 * BUSY: a rate limit or an outage, so a later try may succeed. DECLINED: the provider refuses this recipient, as it did the last time.
 * FAILED: any other failure.
 */
export type ChatOutcome = 'SENT' | 'BUSY' | 'DECLINED' | 'FAILED' | 'NOT_LINKED'

/** Delivers a digest through a chat app that the recipient has linked. */
export interface ChatGateway {
  send(accountId: string, items: readonly { href: string }[], within: RunInTransaction): Promise<'SENT' | 'FAILED' | 'NOT_LINKED'>
  /**
   * Replaces `send`, for providers that take many recipients in one call.
   * @returns the pending outcome of each linked recipient, by account id, so that the others need not wait for a provider
   */
  sendAll?(recipients: readonly Recipient[], within: RunInTransaction, isDigest: boolean): Promise<Map<string, Promise<ChatOutcome>>>
  /** Counts a text message that replaces a failed digest. @returns false if it must not be sent. Default: no limit. */
  reserveFallback?(ctx: Context): Promise<boolean>
}

/** Sends the digest on every channel that the recipient chose. It reveals the number of notifications, never their content. */
export class Channels implements DigestGateway {
  readonly #secrets: Secrets
  readonly #sms: SmsGateway
  readonly #contact: string
  readonly #post: HttpPost | undefined
  /** Set once the modules are loaded. */
  chat: ChatGateway | undefined

  /** @param contact address of this platform, for the push services @param post how to reach them, if not by `fetch` */
  constructor(secrets: Secrets, sms: SmsGateway, contact: string, post?: HttpPost) {
    this.#secrets = secrets
    this.#sms = sms
    this.#contact = contact
    this.#post = post
  }

  /** Like `sendAll`, for one recipient. @throws Error when every channel fails */
  async send(
    accountId: string,
    items: readonly { href: string }[],
    within: RunInTransaction,
    options: DeliveryOptions = {},
  ): Promise<DeliveryResult> {
    const [result] = await this.sendAll([{ accountId, items }], within, options)
    if (result?.status !== 'fulfilled') throw new Error('every notification channel failed', { cause: result?.reason })
    return result.value
  }

  /**
   * A failed chat message falls back to SMS, also for a recipient who did not choose SMS. For a digest, that SMS counts against a daily
   * limit, and is sent neither while the provider is busy on the first day, nor after the first time that it refuses the recipient.
   * @returns one result for each recipient, rejected if no channel reached them and a later try may
   */
  async sendAll(
    recipients: readonly Recipient[],
    within: RunInTransaction,
    options: DeliveryOptions = {},
  ): Promise<PromiseSettledResult<DeliveryResult>[]> {
    const outcomes = this.chat?.sendAll?.(recipients, within, options.isDigest === true)
    const queue = createSendQueue(options)
    const deliver = async (recipient: Recipient) => {
      const { accountId, items } = recipient
      const combined = await outcomes?.then((all) => all.get(accountId) ?? ('NOT_LINKED' as const)).catch(() => 'BUSY' as const)
      return queue.run('', async () => {
        const chat = combined ?? (await this.chat?.send(accountId, items, within).catch(() => 'FAILED' as const))
        return this.#sendAfterChat(recipient, chat ?? 'NOT_LINKED', within, options)
      })
    }
    return Promise.allSettled(recipients.map(deliver))
  }

  /** Sends the pushes and the SMS. */
  async #sendAfterChat(
    { accountId, items, isOverdue = false }: Recipient,
    chat: ChatOutcome,
    within: RunInTransaction,
    { hasOwnSms = false, isDigest = false }: DeliveryOptions,
  ): Promise<DeliveryResult> {
    const isFallback = isDigest ? chat === 'FAILED' || (chat === 'BUSY' && isOverdue) : chat !== 'SENT' && chat !== 'NOT_LINKED'
    const { devices, phone, isHeld } = await within(async (ctx) => {
      const [subscribed, sms] = await Promise.all([listSubscribedDevices(ctx, accountId), findSmsPhone(ctx, accountId, isFallback)])
      const isOverLimit = isDigest && sms?.isChosen === false && (await this.chat?.reserveFallback?.(ctx)) === false
      return { devices: subscribed, phone: isOverLimit ? undefined : sms?.phone, isHeld: isOverLimit }
    })
    const sent: DeliveryResult & { gone: string[] } = { gone: [] }
    let isPushed = false
    const deliveries: Promise<unknown>[] = devices.map(async ({ deviceId, sealed }) => {
      const subscription = JSON.parse(this.#secrets.open(sealed)) as Subscription
      if (await sendPush(this.#secrets, subscription, this.#contact, this.#post)) isPushed = true
      else sent.gone.push(deviceId)
    })
    if (phone !== undefined && !hasOwnSms) deliveries.push(this.#sendText(this.#secrets.open(phone), items.length, sent))
    const results = await Promise.allSettled(deliveries)
    if (chat !== 'SENT' && deliveries.length > 0 && results.every(({ status }) => status === 'rejected'))
      throw new Error('every notification channel failed')
    if ((chat === 'BUSY' || isHeld) && !isPushed && sent.message === undefined) throw new Error('the chat message must be tried again')
    return sent
  }

  /** A number that the provider rejects permanently is not tried again for this digest. @throws Error when a later try may succeed */
  async #sendText(phone: string, count: number, sent: DeliveryResult): Promise<void> {
    // The template DIGEST of contract/administration/smsTemplates.ts, which the platform may not import.
    const text = `您有${count}条新提醒，请打开“一公里”查看。`
    const outcome = await sendSms(this.#sms, phone, { id: randomUUID(), template: 'DIGEST', values: { count: String(count) }, text })
    if (isWorthRetrying(outcome)) throw new Error('the text message was not sent')
    if (outcome !== 'REFUSED') sent.message = text
  }
}

/** Devices of this person that are subscribed and still signed in. */
const listSubscribedDevices = (ctx: Context, accountId: string) =>
  ctx.query(sql<{ deviceId: string; sealed: Buffer }>`
    select p.device_id, p.subscription_sealed as sealed from platform.push_subscription p
    where p.account_id = ${accountId} and exists (
      select from platform.session s
      where s.account_id = p.account_id and s.device_id = p.device_id and s.revoked_at is null and s.expires_at > ${ctx.now})`)

/** The number of a recipient who chose SMS, or who gets one as a fallback. */
const findSmsPhone = (ctx: Context, accountId: string, isFallback: boolean) =>
  ctx.find(sql<{ phone: Buffer; isChosen: boolean }>`
    select a.phone_sealed as phone, coalesce(c.sms, false) as is_chosen
    from platform.account a left join platform.notification_choice c on c.account_id = a.id
    where a.id = ${accountId} and (c.sms or ${isFallback}) and ${isAccountInUseSql()}`)

const currentDeviceSql = (ctx: Context) => sql`(select device_id from platform.session where id = ${ctx.account.sessionId})`

/** Subscribes this session's device, and unsubscribes any earlier user of the same browser. @throws DomainError INVALID */
export async function subscribeToPush(ctx: Context, secrets: Secrets, subscription: Subscription): Promise<void> {
  if (!isPushService(subscription.endpoint)) {
    const message = '推送服务地址无效，请更换浏览器或改用短信。/ invalid push service address; use another browser or SMS'
    throw new DomainError('INVALID', { fields: [{ path: 'body.endpoint', message }] })
  }
  const hash = secrets.lookup('push-address', subscription.endpoint)
  await ctx.query(sql`
    delete from platform.push_subscription
    where address_hash = any(${secrets.lookups('push-address', subscription.endpoint)}::bytea[]) and account_id <> ${ctx.account.id}`)
  await ctx.query(sql`
    insert into platform.push_subscription (account_id, device_id, address_hash, subscription_sealed)
    select ${ctx.account.id}, ${currentDeviceSql(ctx)}, ${hash}, ${secrets.seal(JSON.stringify(subscription))}
    on conflict (account_id, device_id) do update set address_hash = excluded.address_hash, subscription_sealed = excluded.subscription_sealed`)
}

export async function unsubscribeFromPush(ctx: Context): Promise<void> {
  await ctx.query(sql`delete from platform.push_subscription where account_id = ${ctx.account.id} and device_id = ${currentDeviceSql(ctx)}`)
}

/** How many recent text messages the recipient can see. */
const maxRecentMessages = 5

/** How the digest reaches the caller. */
export async function loadChannelSettings(ctx: Context) {
  const { id } = ctx.account
  const [{ push, sms }, messages] = await Promise.all([
    ctx.get(sql<{ push: boolean; sms: boolean }>`
      select exists (select from platform.push_subscription where account_id = ${id} and device_id = ${currentDeviceSql(ctx)}) as push,
        coalesce((select sms from platform.notification_choice where account_id = ${id}), false) as sms`),
    ctx.query(sql<{ id: string; at: string; text: string }>`
      select id, at, body as text from platform.text_message where account_id = ${id} order by at desc, id limit ${maxRecentMessages}`),
  ])
  return { push, sms, messages }
}

export async function setSmsEnabled(ctx: Context, enabled: boolean): Promise<void> {
  await ctx.query(put('platform.notification_choice', ['accountId'], { accountId: ctx.account.id, sms: enabled }))
}

/** The subjects who can receive a notification: signed in on a device, or subscribed to SMS or a chat app. The others need a phone call. */
export async function findNotifiableSubjects(ctx: Context, subjectIds: readonly string[]): Promise<Set<string>> {
  const rows = await ctx.query(sql<{ id: string }>`
    select a.subject_id as id from platform.account a
    where a.subject_id = any(${subjectIds}::uuid[]) and ${isAccountInUseSql()} and (
      exists (select from platform.session s where s.account_id = a.id and s.revoked_at is null and s.expires_at > ${ctx.now})
      or exists (select from platform.notification_choice c where c.account_id = a.id and c.sms and c.digest)
      or (exists (select from platform.external_identity e where e.account_id = a.id and e.notifies and not e.is_refused)
        and not exists (select from platform.notification_choice c where c.account_id = a.id and not c.digest)))`)
  return new Set(rows.map(({ id }) => id))
}
