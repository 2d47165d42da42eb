/**
 * The sync protocol between a device and the server. Commands are sent one at a time in order, and changes are pulled page by page. The
 * store and the transport are injected. Any interrupted step can safely be repeated.
 */
import type { z } from 'zod'
import { readNotification } from '#contract/portal/notifications'
import type { ReturnsOf } from '#contract/operation'
import { type Act, type getShelf, keyOf, type putAct, type Receipt, shortKey } from '#contract/portal/sync'

/** An offline command that the server has not acknowledged yet. */
export type Waiting = z.output<typeof Act> & { id: string }
export type ReceiptOf = z.output<typeof Receipt>
export type Page = ReturnsOf<typeof getShelf>
export type Entry = Page['entries'][number]

/**
 * A receipt that the user must see: the command was rejected, was merged with another user's change, or left a conflict for the recorder.
 */
export interface Told {
  act: Waiting
  receipt: ReceiptOf
}

/** The cache entry to write after a command is delivered. */
export interface Fresh {
  postId: string
  key: string
  entry: Entry
}

/** The device's storage. Each call is one atomic transaction. */
export interface Store {
  /** Lists the pending commands in order. */
  waiting(): Promise<Waiting[]>
  /**
   * Appends a command to the outbox.
   * @throws if storage is full
   */
  write(act: Omit<Waiting, 'seq'>): Promise<Waiting>
  /**
   * Removes a delivered command from the outbox. Stores its notice until the user reads it, and caches its effect until a pull replaces it.
   */
  arrived(id: string, told: Told | undefined, fresh: Fresh | undefined): Promise<void>
  cursor(postId: string): Promise<string | undefined>
  /** Applies one page's entries, removals and cursor. */
  keep(postId: string, changes: Changes): Promise<void>
}

export interface Changes {
  put: { key: string; entry: Entry }[]
  /** Short keys of the entries to retain. The post's other entries are removed. Null removes nothing. */
  held: ReadonlySet<string> | null
  cursor: string
}

/** The device's connection to the server. */
export interface Platform {
  /** @throws `Away` if the server was unreachable. The command may or may not have arrived. */
  deliver(act: Waiting): Promise<ReturnsOf<typeof putAct>>
  /** @throws `Away` if the server was unreachable */
  page(postId: string, since: string | undefined): Promise<Page>
}

/** The server was unreachable or asked the client to retry later. */
export class Away extends Error {}

type Answer = ReturnsOf<typeof putAct>

/**
 * Sends all pending commands, oldest first.
 * @param freshen returns the cache update for a delivered command
 * @throws `Away` if the server was unreachable
 */
export async function send(
  store: Store,
  platform: Platform,
  freshen: (act: Waiting, answer: Answer) => Fresh | undefined,
  listener: (answer: Answer) => void = () => {},
): Promise<void> {
  for (const act of await store.waiting()) {
    const answer = await platform.deliver(act)
    const { repeated: _repeated, answer: _answer, ...receipt } = answer
    // Do not report a failed mark-as-read: the notification was simply retracted.
    const isPlain = receipt.outcome === 'DONE' || act.operation === readNotification.id
    await store.arrived(act.id, isPlain ? undefined : { act, receipt }, freshen(act, answer))
    listener(answer)
  }
}

/** Converts a sync page into cache changes. */
export function changesOf({ entries, held, cursor }: Page): Changes {
  return { put: entries.map((entry) => ({ key: keyOf(entry), entry })), held: held === null ? null : new Set(held), cursor }
}

/** Returns whether a key is in a page's set of retained keys. */
export const keeps = (held: Changes['held'], key: string): boolean => held === null || held.has(shortKey(key))

/**
 * Pulls a post's changes, page by page.
 * @returns false if the user no longer holds the post
 * @throws `Away` if the server was unreachable
 */
export async function pull(store: Store, platform: Platform, postId: string): Promise<boolean> {
  for (;;) {
    const page = await platform.page(postId, await store.cursor(postId))
    if ((page.postId ?? '') !== postId) return false
    await store.keep(postId, changesOf(page))
    if (!page.more) return true
  }
}
