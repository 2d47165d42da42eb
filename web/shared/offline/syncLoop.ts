/** Decides when the outbox is sent and changes are pulled, and keeps the sync status true. */
import { isReachable, type ResponseTiming } from '../request.ts'
import {
  activePostId,
  cacheWith,
  findOpenStore,
  forgetResponses,
  isQuotaError,
  openAccountStore,
  reloadAndNotifyTabs,
  reloadState,
  saveClockOffset,
} from './accountStore.ts'
import { estimateClockOffset, noteClockMeasured } from './clock.ts'
import type { EncryptedStore } from './encryptedStore.ts'
import { requestPersistentStorage } from './persistence.ts'
import { emitReceipt } from './receipts.ts'
import { needsStaffSignIn, pullChanges, sendPendingCommands, ServerUnavailableError } from './syncProtocol.ts'
import { getSyncState, setSyncState } from './syncState.ts'
import { httpTransport } from './transport.ts'
import { hasNoFilesToSend, uploadPendingFiles, type UploadQueue, uploadQueues, waitsIn } from './uploads.ts'

/** The user's own changes appear immediately. Other users' changes are pulled after this pause in activity. */
const pullDelayMilliseconds = 2500
const retryMilliseconds = 8000
/** With nothing to send, a retry only keeps the status true. */
const idleRetryMilliseconds = 30_000
const syncIntervalMilliseconds = 300_000
/** Warn the user below this much free storage, before writes start to fail. */
const lowStorageBytes = 30_000_000

/**
 * Tells the UI to refetch.
 * @param since refetch only data loaded before this time, in epoch milliseconds
 */
type InvalidateQueries = (since?: number) => void

let posts: readonly string[] = []
let invalidateQueries: InvalidateQueries = () => {}
/** Whether any request has used the cache since the last full refetch. */
let usedCache = false

/** Makes the next sync refetch everything that pages show. */
export function markCacheUsed(): void {
  usedCache = true
}

/** Runs `work` in one tab at a time. Without Web Locks, the server's receipts still prevent duplicates. */
const withLock = <T>(name: 'sync' | UploadQueue, work: () => Promise<T>): Promise<T> =>
  'locks' in navigator ? (navigator.locks.request(`yigongli.${name}`, work) as Promise<T>) : work()

let running: Promise<void> | undefined
/** A sync that was requested while another was running. */
let nextSync: { fetching: boolean } | undefined
let timer: ReturnType<typeof setTimeout> | undefined
const busyQueues = new Set<UploadQueue>()
const failures = { commands: false, files: false }
/** The device's clock may have been set while the app was closed or offline. */
let isClockChecked = false

function scheduleSync(milliseconds: number): void {
  clearTimeout(timer)
  timer = setTimeout(() => void sync(), milliseconds)
}

/**
 * Sends pending commands and pulls changes.
 * @param fetching false to send without pulling
 * @param since data loaded after this time is current and is not refetched
 */
export async function sync(fetching = true, since = Date.now()): Promise<void> {
  if (running !== undefined) {
    // The running sync may have pulled before the reason for this call, or may fail because it began without a network.
    nextSync = { fetching: fetching || nextSync?.fetching === true }
    return running
  }
  running = runSync(fetching, since).finally(() => (running = undefined))
  await running
  const next = nextSync
  nextSync = undefined
  if (next !== undefined) await sync(next.fetching)
}

function recordFailure(part: keyof typeof failures, hasFailed: boolean): void {
  failures[part] = hasFailed
  setSyncState({ isRetrying: failures.commands || failures.files })
}

/** Schedules the next sync, sooner than `milliseconds` if the last one failed. */
function scheduleNextSync(milliseconds: number): void {
  const { waiting, reached, isRetrying } = getSyncState()
  if (waiting.length > 0 && (isRetrying || !reached)) scheduleSync(retryMilliseconds)
  else scheduleSync(reached ? milliseconds : idleRetryMilliseconds)
}

async function runSync(fetching: boolean, since: number): Promise<void> {
  const store = findOpenStore()
  if (store === undefined) return
  try {
    const count = getSyncState().waiting.length
    const sentCount = await withLock('sync', () => sendOutbox(store))
    if (fetching) await withLock('sync', () => pullAllPosts(store))
    // Otherwise `sendOutbox` has just done it. Another tab may have queued commands that this one has not seen yet.
    if (fetching || count === 0) await reloadAndNotifyTabs()
    if (fetching) {
      forgetResponses(since)
      invalidateQueries(sentCount > 0 || usedCache ? undefined : since)
      usedCache = false
    } else if (sentCount > 1) {
      // After a single command, the page that sent it refetches by itself.
      invalidateQueries()
    }
    if (fetching || count > 0) scheduleNextSync(fetching ? syncIntervalMilliseconds : pullDelayMilliseconds)
  } catch (error) {
    await reloadAndNotifyTabs()
    scheduleNextSync(syncIntervalMilliseconds)
    if (isQuotaError(error)) setSyncState({ tight: true })
    else if (!(error instanceof ServerUnavailableError)) throw error
  }
}

/**
 * @returns the number of commands that got a receipt
 * @throws `ServerUnavailableError` if the server was unreachable
 */
async function sendOutbox(store: EncryptedStore): Promise<number> {
  const { waiting } = getSyncState()
  let isSent = false
  let sentCount = 0
  try {
    if (waiting.length > 0 && !isClockChecked && !(await isReachable())) throw new ServerUnavailableError()
    if (waiting.every(hasNoFilesToSend)) failures.files = false
    for (const queue of uploadQueues)
      if (!busyQueues.has(queue) && waiting.some((command) => waitsIn(queue, command))) void uploadInBackground(store, queue)
    isSent = await sendPendingCommands(
      store,
      httpTransport,
      (sent, answer) => cacheWith(getSyncState().waiting).after(sent, answer),
      (receipt) => {
        sentCount += 1
        emitReceipt(receipt)
      },
      hasNoFilesToSend,
    )
    return sentCount
  } finally {
    // The status must not wait for the pull.
    if (waiting.length > 0) await reloadAndNotifyTabs()
    recordFailure('commands', !isSent)
  }
}

async function uploadInBackground(store: EncryptedStore, queue: UploadQueue): Promise<void> {
  busyQueues.add(queue)
  const isDone = await withLock(queue, () => uploadPendingFiles(store, queue, () => void sync(false))).catch(() => false)
  busyQueues.delete(queue)
  const { waiting } = getSyncState()
  recordFailure('files', !isDone || waiting.some((command) => waitsIn('retry', command)))
  if (!waiting.every(hasNoFilesToSend)) scheduleSync(retryMilliseconds)
}

async function pullAllPosts(store: EncryptedStore): Promise<void> {
  const heldPostIds: string[] = []
  for (const postId of posts.length === 0 ? [''] : posts) {
    const isHeld = await pullChanges(store, httpTransport, postId).catch((error: unknown) => {
      // A locked staff post keeps its data, and does not hold up the member post that is in use.
      if (needsStaffSignIn(error) && postId !== activePostId()) return true
      throw error
    })
    if (isHeld) heldPostIds.push(postId)
  }
  await store.keepPosts(heldPostIds)
  const now = new Date(Date.now() + (getSyncState().offsetMs ?? 0)).toISOString()
  if ((await store.waiting()).length === 0) await store.keepWord('emptyAt', now)
  await store.keepWord('asOf', now)
  await checkStorage()
}

/** Checks the free storage so that the user is warned before a write fails. */
async function checkStorage(): Promise<void> {
  const { quota, usage } = (await navigator.storage?.estimate?.()) ?? {}
  if (quota !== undefined && usage !== undefined) setSyncState({ bytes: usage, tight: quota - usage < lowStorageBytes })
}

/** Updates the status and the clock offset after a request. @param timing undefined if the server was unreachable */
export function handleResponseTiming(timing: ResponseTiming | undefined): void {
  const before = getSyncState()
  const reached = timing !== undefined
  const offsetMs = reached ? estimateClockOffset(timing, before.offsetMs) : before.offsetMs
  isClockChecked = reached
  if (reached) noteClockMeasured()
  if (reached !== before.reached || offsetMs !== before.offsetMs) setSyncState({ reached, offsetMs })
  if (offsetMs !== before.offsetMs) saveClockOffset()
  // A running sync schedules the next one itself. Starting one here would loop while a single request keeps failing.
  if (reached === before.reached || running !== undefined) return
  if (reached && busyQueues.size === 0) void sync()
  else scheduleNextSync(retryMilliseconds)
}

export function handleOtherTabChange(): void {
  void reloadState().then(() => invalidateQueries())
}

export function handleVisibilityChange(): void {
  isClockChecked = false
  if (document.visibilityState === 'visible' && findOpenStore() !== undefined) scheduleSync(0)
}

/** Opens the signed-in user's store and syncs it. */
export async function startAccountSync(accountId: string, postIds: readonly string[], onChange: InvalidateQueries): Promise<void> {
  posts = postIds
  invalidateQueries = onChange
  const entered = Date.now()
  await openAccountStore(accountId)
  void requestPersistentStorage().then((isPersistent) => setSyncState({ isPersistent }))
  await sync(true, entered)
}
