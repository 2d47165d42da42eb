/** Telling people: an inbox, each item once, nothing pushed by night, one digest a day, mutable (domain.md §2.4). */
import { randomUUID } from 'node:crypto'
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'
import type { LocalizedText } from '../runtime/errors.ts'
import type { RunInTransaction } from '../operations/handle.ts'
import { insert, relation } from '../db/rows.ts'

export interface Notice {
  accountId: string
  /** What kind of thing it is, for muting: `module.kind`. */
  kind: string
  title: LocalizedText
  body: LocalizedText
  /** Why this person is told, one sentence. */
  because: LocalizedText
  href: string
  /** The same key is told once to the same person. */
  once: string
  /** Key of earlier notices that this one takes the place of, those below it (`key:…`) too: however often something changes, one line speaks of it. */
  insteadOf?: string
}

/** Carries the daily digest outside (Web Push, SMS). The inbox itself needs none. */
export interface DigestGateway {
  /** @param items what is new since the last digest, at most 20 titles */
  send(accountId: string, items: { title: LocalizedText; href: string }[], within: RunInTransaction): Promise<Sent | void>
}

/** What is written down after a digest has left. */
export interface Sent {
  /** The text message that was handed over. */
  message?: string
  /** Devices whose subscription the push service no longer knows. */
  gone?: readonly string[]
}

/** Quiet hours, Asia/Shanghai: nothing leaves before 08:00 or from 20:00 on. */
const firstHour = 8
const lastHour = 20
const day = 86_400_000
const shanghai = 8 * 3_600_000

/** Is this moment inside 08:00–20:00 in Asia/Shanghai? */
export function mayDisturb(now: Date): boolean {
  const hour = (now.getUTCHours() + 8) % 24
  return hour >= firstHour && hour < lastHour
}

/** Puts notices into the inboxes of those who have not muted the kind; repeats change nothing. @returns how many were new */
export async function notify(ctx: Context, notices: readonly Notice[]): Promise<number> {
  if (notices.length === 0) return 0
  await deleteNotifications(
    ctx,
    notices.flatMap(({ accountId, insteadOf: once }) => (once === undefined ? [] : { accountId, once })),
    notices.map(({ once }) => once),
  )
  const given = notices.map((notice) => ({ ...notice, id: randomUUID() }))
  const rows = await ctx.query(sql<{ id: string }>`
    insert into platform.notification (account_id, id, kind, title, body, because, href, once)
    select n.account_id, n.id, n.kind, n.title, n.body, n.because, n.href, n.once from ${relation('platform.notification', given)} n
    left join platform.notification_choice c on c.account_id = n.account_id
    where not (n.kind = any(coalesce(c.muted, '{}')))
    on conflict (account_id, once) do nothing returning id`)
  return rows.length
}

/** Takes notices under these keys, and below them, out of the inbox of these people. @param except keys that stay */
export async function deleteNotifications(
  ctx: Context,
  old: readonly Pick<Notice, 'accountId' | 'once'>[],
  except: readonly string[] = [],
): Promise<void> {
  if (old.length === 0) return
  await ctx.query(sql`
    delete from platform.notification n using ${relation('platform.notification', old)} old
    where n.account_id = old.account_id and (n.once = old.once or (starts_with(n.once, old.once || ':') and n.once <> all(${except}::text[])))`)
}

/** Puts the same notice into the inbox of each of these people. */
export function notifyAll(
  ctx: Context,
  people: Iterable<string | { accountId: string }>,
  notice: Omit<Notice, 'accountId'>,
): Promise<number> {
  const notices = Array.from(people, (person) => ({ ...notice, accountId: typeof person === 'string' ? person : person.accountId }))
  return notify(ctx, notices)
}

/**
 * Takes back from everybody what asked them to act, under these keys: it is done, whoever did it. Such kinds are named `module.to…`, and
 * only they are found by their key.
 * @param except accounts whose turn it still is
 */
export async function retractNotifications(ctx: Context, once: readonly string[], except: readonly string[] = []): Promise<void> {
  if (once.length === 0) return
  await ctx.query(sql`
    delete from platform.notification where once = any(${once}::text[]) and kind like '%.to%' and account_id <> all(${except}::uuid[])`)
}

/** People told in one transaction, and at the same time. */
const mostDigests = 500
const atOnce = 16

interface Digest {
  accountId: string
  ids: string[]
  items: { title: LocalizedText; href: string }[]
}

/** How far a run of digests has come: accounts are taken in the order of their ids. */
export interface DigestCursor {
  after?: string | undefined
}

/**
 * Sends people what is new as one digest, by day only and once a day, a portion at a time. A person for whom the gateway fails is passed over
 * and tried again in the next run. A process that is killed between the gateway and the commit tells those people twice.
 * @param cursor the same object for all portions of a run; it is reset when the run ends
 * @returns people of this portion, 0 when the run has ended
 */
export async function sendDigests(within: RunInTransaction, gateway: DigestGateway, cursor: DigestCursor = {}): Promise<number> {
  const digests = await within((ctx) => choose(ctx, cursor.after))
  const told: (Sent & Digest)[] = []
  const waiting = [...digests]
  const lane = async () => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const { accountId, items } = next
      const digest = next
      await gateway.send(accountId, items, within).then(
        (sent) => void told.push({ ...digest, ...sent }),
        () => {},
      )
    }
  }
  await Promise.all(Array.from({ length: atOnce }, lane))
  await within((ctx) => writeDown(ctx, told))
  const goesOn = digests.length === mostDigests || told.length === digests.length
  cursor.after = goesOn ? digests.at(-1)?.accountId : undefined
  return goesOn ? digests.length : 0
}

/** Wakes these people now, whatever the hour and beside their digest, for what cannot wait. A way that fails is not tried again. */
export async function sendAtOnce(
  within: RunInTransaction,
  gateway: DigestGateway,
  accountIds: readonly string[],
  item: Digest['items'][number],
): Promise<void> {
  const sent = await Promise.allSettled(
    accountIds.map(async (accountId) => ({ accountId, ids: [], items: [item], ...(await gateway.send(accountId, [item], within)) })),
  )
  const told = sent.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []))
  await within((ctx) => writeDown(ctx, told))
}

/** Who has something new and has not been told today; nobody by night. */
async function choose(ctx: Context, after: string | undefined): Promise<Digest[]> {
  if (!mayDisturb(ctx.now)) return []
  const today = new Date(Math.floor((ctx.now.getTime() + shanghai) / day) * day - shanghai)
  return ctx.query(sql<Digest>`
    with chosen as (
      select distinct n.account_id from platform.notification n
      where n.digested_at is null and n.read_at is null and ${after === undefined ? sql`true` : sql`n.account_id > ${after}`}
        and not exists (select from platform.notification_choice c where c.account_id = n.account_id and not c.digest)
        and not exists (select from platform.notification d where d.account_id = n.account_id and d.digested_at >= ${today})
      order by n.account_id limit ${mostDigests})
    select n.account_id, array_agg(n.id) as ids, (array_agg(jsonb_build_object('title', n.title, 'href', n.href) order by n.at desc))[1:20] as items
    from platform.notification n join chosen on chosen.account_id = n.account_id
    where n.digested_at is null and n.read_at is null group by n.account_id order by n.account_id`)
}

async function writeDown(ctx: Context, told: readonly (Sent & Digest)[]): Promise<void> {
  const notices = told.flatMap(({ accountId, ids }) => ids.map((id) => ({ accountId, id })))
  await ctx.query(sql`
    update platform.notification n set digested_at = ${ctx.now} from ${relation('platform.notification', notices)} told
    where n.account_id = told.account_id and n.id = told.id`)
  const messages = told.flatMap(({ accountId, message: body }) =>
    body === undefined ? [] : { accountId, id: randomUUID(), at: ctx.now, body },
  )
  await ctx.query(insert('platform.text_message', messages))
  const gone = told.flatMap(({ accountId, gone: devices = [] }) => devices.map((deviceId) => ({ accountId, deviceId })))
  if (gone.length > 0) {
    await ctx.query(sql`
      delete from platform.push_subscription s using ${relation('platform.push_subscription', gone)} gone
      where s.account_id = gone.account_id and s.device_id = gone.device_id`)
  }
}
