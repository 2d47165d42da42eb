/** The signed-in account's offline store, and its copy in memory, which the open tabs keep in step. */
import type { Operation, ReturnsOf } from '#contract/operation'
import { putAttendance } from '#contract/party-life/attendance'
import { getGathering } from '#contract/party-life/meetings'
import { putRecord } from '#contract/party-life/record'
import { keyOf } from '#contract/portal/sync'
import { currentPostId } from '../client.ts'
import { saveLocal } from '../device.ts'
import { closeDrafts, openDrafts } from './drafts.ts'
import { EncryptedStore } from './encryptedStore.ts'
import { type CacheRequest, OfflineCache } from './offlineCache.ts'
import { type GatheringDetail, loadVoteRules } from './predict.ts'
import type { CacheEntry, PendingCommand } from './syncProtocol.ts'
import { getSyncState, initialSyncState, offlineFilter, setSyncState } from './syncState.ts'

let opened: { accountId: string; store: EncryptedStore } | undefined
let opening: Promise<void> = Promise.resolve()
let cachedEntries: Map<string, Map<string, CacheEntry>> = new Map()

export const activePostId = (): string => currentPostId() ?? ''

/** Returns the cached data that pages may show, with the pending commands applied. */
export const visibleCache = (postId = activePostId()): OfflineCache =>
  new OfflineCache(offlineFilter.entries(cachedEntries), getSyncState().waiting.filter(offlineFilter.shows), postId)

/** Returns all cached data with these commands applied, including what a locked staff post hides from pages. */
export const cacheWith = (commands: readonly PendingCommand[]): OfflineCache => new OfflineCache(cachedEntries, commands, activePostId())

/** The server's last response to each cached read, with the cache's answer at that time as JSON. Reads do not update the cache. */
const responses = new Map<string, { response: unknown; cached: string; receivedAt: number }>()

const responseKeyOf = ({ id }: Operation, request: CacheRequest): string => activePostId() + keyOf({ ...request, operation: id })

export function rememberResponse(operation: Operation, request: CacheRequest, response: unknown): void {
  const cached = cacheWith([]).answer(operation, request)
  if (cached !== undefined)
    responses.set(responseKeyOf(operation, request), { response, cached: JSON.stringify(cached), receivedAt: Date.now() })
}

/** @param before the start of a completed pull, in epoch milliseconds. The cache is newer than the responses before it. */
export function forgetResponses(before: number): void {
  for (const [key, { receivedAt }] of responses) if (receivedAt < before) responses.delete(key)
}

/** Answers a read without the server: with its last response and the pending commands, unless the cache's answer has changed since. */
export function findNewestAnswer(operation: Operation, request: CacheRequest): unknown {
  const cached = visibleCache().answer(operation, request)
  const last = responses.get(responseKeyOf(operation, request))
  if (last === undefined || !offlineFilter.shows({ postId: currentPostId() })) return cached
  const { params = {} } = request
  const isCacheUnchanged = JSON.stringify(cacheWith([]).answer(operation, request)) === last.cached
  if (operation.id === getGathering.id) {
    const gathering = last.response as GatheringDetail
    return isCacheUnchanged ? visibleCache().gathering(gathering.id, params, gathering) : cached
  }
  const updated = visibleCache().applyPending(operation.id, params, last.response)
  if (updated !== last.response) return isCacheUnchanged ? updated : cached
  // A list of gatherings is built from the cache, so only the cache's answer can show a pending command.
  return JSON.stringify(cached) === last.cached ? last.response : cached
}

/** Tabs notify each other after they queue, send or pull data. */
const channel = typeof BroadcastChannel === 'undefined' ? undefined : new BroadcastChannel('yigongli.offline')
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no target
export const notifyTabs = (): void => channel?.postMessage('changed')

/** Calls `listener` when another tab has changed the store. */
export const onOtherTabChange = (listener: () => void): void => channel?.addEventListener('message', listener)

const loadTimeoutMilliseconds = 1500

/** Resolves to undefined if the promise fails or is slow, so that it never blocks a user action. */
export const withTimeout = <T>(fetched: Promise<T>): Promise<T | undefined> =>
  Promise.race([fetched.catch(() => undefined), new Promise<undefined>((resolve) => setTimeout(resolve, loadTimeoutMilliseconds))])

/** Reloads the in-memory state after this tab or another has changed the store. */
export async function reloadState(): Promise<void> {
  if (opened === undefined) return
  const { store } = opened
  const [waiting, told, cached, asOf, emptyAt, offset] = await Promise.all([
    store.waiting(),
    store.told(),
    store.shelf(),
    store.word('asOf'),
    store.word('emptyAt'),
    store.word('offset'),
  ])
  // If the rules cannot be loaded, the phone shows vote counts without a verdict.
  if (waiting.some(({ operation }) => operation === putRecord.id || operation === putAttendance.id)) await withTimeout(loadVoteRules())
  cachedEntries = cached
  const entries = [...cached.values()].reduce((sum, each) => sum + each.size, 0)
  setSyncState({
    waiting,
    told,
    entries,
    asOf: asOf ?? null,
    emptyAt: emptyAt ?? asOf ?? null,
    offsetMs: getSyncState().offsetMs ?? (offset === undefined ? null : Number(offset)),
  })
}

export async function reloadAndNotifyTabs(): Promise<void> {
  await reloadState()
  notifyTabs()
}

export function saveClockOffset(): void {
  const { offsetMs } = getSyncState()
  if (offsetMs !== null) void opened?.store.keepWord('offset', String(offsetMs)).catch(() => {})
}

/** Opens an account's store. Returns undefined if storage is unavailable. */
export function openAccountStore(accountId: string): Promise<EncryptedStore | undefined> {
  opening = openAfter(opening, accountId)
  return waitForStore()
}

/** Like `findOpenStore`, but waits for a store that is being opened. */
export const waitForStore = (): Promise<EncryptedStore | undefined> => opening.then(findOpenStore)

async function openAfter(before: Promise<void>, accountId: string): Promise<void> {
  await before
  if (opened?.accountId === accountId) return
  opened?.store.close()
  opened = undefined
  closeDrafts()
  cachedEntries = new Map()
  responses.clear()
  // The first response can arrive before the store is open.
  setSyncState({ ...initialSyncState, offsetMs: getSyncState().offsetMs })
  try {
    opened = { accountId, store: await EncryptedStore.open(accountId) }
    saveLocal('account', accountId)
    saveClockOffset()
    await openDrafts(accountId, opened.store)
    await reloadState()
  } catch {
    // Storage is unavailable (private mode). The app still works online.
    opened = undefined
  }
  setSyncState({ open: true })
}

/** Returns the store that is open now. Unlike `openAccountStore`, it cannot create one again after sign-out. */
export const findOpenStore = (): EncryptedStore | undefined => opened?.store

/**
 * Lists the cached responses of an operation, whatever their parameters.
 * @param postIds defaults to the current post
 */
export const listCachedAnswers = <O extends Operation>({ id }: O, postIds: readonly string[] = [activePostId()]): ReturnsOf<O>[] =>
  postIds.flatMap((postId) =>
    [...(offlineFilter.entries(cachedEntries).get(postId)?.values() ?? [])].flatMap(({ operation, answer }) =>
      operation === id ? [answer as ReturnsOf<O>] : [],
    ),
  )

/** Returns the cached gathering that a command refers to. */
export const findCommandGathering = ({ postId, params }: PendingCommand): GatheringDetail | undefined =>
  params['gatheringId'] === undefined
    ? undefined
    : visibleCache(postId ?? '').gathering(params['gatheringId'], {
        organisationId: params['organisationId'] ?? '',
        gatheringId: params['gatheringId'],
      })

/** Dismisses a command's notice after the user has read it. */
export async function dismissCommandNotice(id: string): Promise<void> {
  await opened?.store.read(id)
  await reloadAndNotifyTabs()
}

/** Deletes all offline data on sign-out, including unsent commands. */
export async function deleteOfflineData(): Promise<void> {
  const before = opened
  opened = undefined
  closeDrafts()
  saveLocal('account', null)
  cachedEntries = new Map()
  responses.clear()
  setSyncState(initialSyncState)
  before?.store.close()
  if (before !== undefined) await EncryptedStore.forget(before.accountId)
}

export const isQuotaError = (error: unknown): boolean => error instanceof DOMException && error.name === 'QuotaExceededError'
