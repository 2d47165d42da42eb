/**
 * The sync protocol between a device and the server. Commands are sent one at a time, and changes are pulled page by page. The
 * store and the transport are injected. Any interrupted step can safely be repeated.
 */
import type { z } from 'zod'
import { readNotification } from '#contract/portal/notifications'
import type { ReturnsOf } from '#contract/operation'
import { type Act, type getShelf, keyOf, type putAct, type Receipt, shortKey } from '#contract/portal/sync'

/** An offline command that the server has not acknowledged yet. */
export type PendingCommand = z.output<typeof Act> & { id: string }
export type CommandReceipt = z.output<typeof Receipt>
export type SyncPage = ReturnsOf<typeof getShelf>
export type CacheEntry = SyncPage['entries'][number]

/**
 * A receipt that the user must see: the command was rejected, was merged with another user's change, or left a conflict for the recorder.
 */
export interface CommandNotice {
  act: PendingCommand
  receipt: CommandReceipt
}

/** The cache entry to write after a command is delivered. */
export interface CacheUpdate {
  postId: string
  key: string
  entry: CacheEntry
}

/** The device's storage. Each call is one atomic transaction. */
export interface SyncStore {
  /** Lists the pending commands in order. */
  waiting(): Promise<PendingCommand[]>
  /**
   * Appends a command to the outbox.
   * @throws if storage is full
   */
  write(act: Omit<PendingCommand, 'seq'>): Promise<PendingCommand>
  /**
   * Removes a delivered command from the outbox. Stores its notice until the user reads it, and caches its effect until a pull replaces it.
   */
  arrived(id: string, notice: CommandNotice | undefined, update: CacheUpdate | undefined): Promise<void>
  cursor(postId: string): Promise<string | undefined>
  /** Applies one page's entries, removals and cursor. */
  keep(postId: string, changes: CacheChanges): Promise<void>
}

export interface CacheChanges {
  put: { key: string; entry: CacheEntry }[]
  /** Short keys of the entries to retain. The post's other entries are removed. Null removes nothing. */
  held: ReadonlySet<string> | null
  cursor: string
}

/** The device's connection to the server. */
export interface SyncTransport {
  /** @throws `ServerUnavailableError` if no receipt came. The command may or may not have arrived. */
  deliver(act: PendingCommand): Promise<ReturnsOf<typeof putAct>>
  /** @throws `ServerUnavailableError` if the server was unreachable */
  page(postId: string, since: string | undefined): Promise<SyncPage>
}

/** The server was unreachable or asked the client to retry later. */
export class ServerUnavailableError extends Error {}

/** One command failed, but others can be sent. */
export class CommandFailedError extends ServerUnavailableError {}

type DeliveryResponse = ReturnsOf<typeof putAct>

/** Did the server refuse a staff post until the user completes the sign-in? */
export const needsStaffSignIn = (error: unknown): boolean => (error as Error).message === 'STAFF_SIGN_IN_NEEDED'

/** Lists the IDs in a path that name a record. Most paths also name the organisation. */
export const recordIdsOf = ({ organisationId: _organisation, ...ids }: Record<string, string>): string[] => Object.values(ids)

/**
 * Does a command name a record that an earlier one writes, or a person by the same ID number? Of two applications by one person, the first
 * must arrive first, because the server merges the second into it.
 */
function dependsOn({ params, body }: PendingCommand, earlier: PendingCommand): boolean {
  const text = JSON.stringify([params, body])
  const idNumbers = JSON.stringify([earlier.body]).match(/\b\d{17}[\dX]\b/g) ?? []
  return [...recordIdsOf(earlier.params), ...idNumbers].some((id) => text.includes(`"${id}"`))
}

/**
 * Sends all pending commands, oldest first. A command that fails alone stays queued with those that depend on it, and the others go ahead.
 * If it waits for the staff sign-in, so does the rest of its post.
 * @param freshen returns the cache update for a delivered command
 * @param isReady false for a command whose files are still being uploaded
 * @returns false if a command failed and must be tried again soon
 * @throws `ServerUnavailableError` if the server was unreachable
 */
export async function sendPendingCommands(
  store: SyncStore,
  transport: SyncTransport,
  freshen: (act: PendingCommand, response: DeliveryResponse) => CacheUpdate | undefined,
  listener: (response: DeliveryResponse) => void = () => {},
  isReady: (act: PendingCommand) => boolean = () => true,
): Promise<boolean> {
  const held: PendingCommand[] = []
  const lockedPosts = new Set<string | null>()
  let hasFailed = false
  for (const act of await store.waiting()) {
    const mustWait = lockedPosts.has(act.postId) || !isReady(act) || held.some((earlier) => dependsOn(act, earlier))
    const response = mustWait
      ? undefined
      : await transport.deliver(act).catch((error: unknown) => {
          if (needsStaffSignIn(error)) lockedPosts.add(act.postId)
          else if (error instanceof CommandFailedError) hasFailed = true
          else throw error
        })
    if (response === undefined) {
      held.push(act)
      continue
    }
    const { repeated: _repeated, answer: _answer, ...receipt } = response
    // Do not report a failed mark-as-read: the notification was simply retracted.
    const needsNoNotice = receipt.outcome === 'DONE' || act.operation === readNotification.id
    await store.arrived(act.id, needsNoNotice ? undefined : { act, receipt }, freshen(act, response))
    listener(response)
  }
  return !hasFailed
}

/** Converts a sync page into cache changes. */
export function toCacheChanges({ entries, held, cursor }: SyncPage): CacheChanges {
  return { put: entries.map((entry) => ({ key: keyOf(entry), entry })), held: held === null ? null : new Set(held), cursor }
}

/** Returns whether a key is in a page's set of retained keys. */
export const isRetained = (held: CacheChanges['held'], key: string): boolean => held === null || held.has(shortKey(key))

/**
 * Pulls a post's changes, page by page.
 * @returns false if the user no longer holds the post
 * @throws `ServerUnavailableError` if the server was unreachable
 */
export async function pullChanges(store: SyncStore, transport: SyncTransport, postId: string): Promise<boolean> {
  for (;;) {
    const page = await transport.page(postId, await store.cursor(postId))
    if ((page.postId ?? '') !== postId) return false
    await store.keep(postId, toCacheChanges(page))
    if (!page.more) return true
  }
}
