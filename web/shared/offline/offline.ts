/**
 * Offline support. While the server is unreachable, reads come from the device's cache and writes are queued as commands. Any open tab
 * sends the queue automatically, and each command takes effect once.
 */
import { putAttendance } from '#contract/party-life/attendance'
import { getGathering } from '#contract/party-life/meetings'
import type { Operation, ReturnsOf } from '#contract/operation'
import { putRecord } from '#contract/party-life/record'
import { type AnyInput, onSignedOut, currentPostId, Problem, registerOfflineAdapter } from '../client.ts'
import { saveLocal, loadLocal as remembered } from '../device.ts'
import { currentLanguage, translate } from '../i18n.ts'
import { isReachable, onResponseTiming, type ResponseTiming } from '../request.ts'
import { createCommand, optimisticResponse, isResubmission, SeenVersions } from './command.ts'
import { OfflineCache } from './offlineCache.ts'
import { waitForReceipt, emitReceipt } from './receipts.ts'
import { estimateClockOffset } from './clock.ts'
import { requestPersistentStorage } from './persistence.ts'
import { closeDrafts, countDrafts, openDrafts } from './drafts.ts'
import {
  ServerUnavailableError,
  type CacheEntry,
  needsStaffSignIn,
  pullChanges,
  recordIdsOf,
  sendPendingCommands,
  type CommandNotice,
  type PendingCommand,
} from './syncProtocol.ts'
import { initialSyncState, offlineFilter, setSyncState, getSyncState } from './syncState.ts'
import { loadVoteRules, type GatheringDetail } from './predict.ts'
import { httpTransport } from './transport.ts'
import { hasNoFilesToSend, uploadPendingFiles } from './uploads.ts'
import { EncryptedStore } from './encryptedStore.ts'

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

interface OpenStore {
  accountId: string
  store: EncryptedStore
}

let opened: OpenStore | undefined
let opening: Promise<void> = Promise.resolve()
let cachedEntries: Map<string, Map<string, CacheEntry>> = new Map()
let posts: readonly string[] = []
let invalidateQueries: InvalidateQueries = () => {}
/** Whether any request has used the cache since the last full refetch. */
let usedCache = false
let hasUserInput: (act: Pick<PendingCommand, 'operation'>) => boolean = () => true
/** Matches a rejected command with user input that was neither resubmitted nor discarded. */
const isRejectedInput = ({ act: written, receipt }: CommandNotice) => receipt.outcome === 'REFUSED' && hasUserInput(written)
const seenVersions = new SeenVersions()

const activePostId = () => currentPostId() ?? ''
const cacheView = (postId = activePostId()) =>
  new OfflineCache(offlineFilter.entries(cachedEntries), getSyncState().waiting.filter(offlineFilter.shows), postId)

/** Tabs notify each other after they queue, send or pull data. */
const channel = typeof BroadcastChannel === 'undefined' ? undefined : new BroadcastChannel('yigongli.offline')
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no target
const notifyTabs = () => channel?.postMessage('changed')

const loadTimeoutMilliseconds = 1500

/** Resolves to undefined if the promise fails or is slow, so that it never blocks a user action. */
const withTimeout = <T>(fetched: Promise<T>): Promise<T | undefined> =>
  Promise.race([fetched.catch(() => undefined), new Promise<undefined>((resolve) => setTimeout(resolve, loadTimeoutMilliseconds))])

/** `reached` alone is not enough: a response that was under way can arrive after the network has gone. */
const isAway = (): boolean => !navigator.onLine || !getSyncState().reached

/** Reloads the in-memory state after this tab or another has changed the store. */
async function reloadState(): Promise<void> {
  if (opened === undefined) return
  const { store } = opened
  const [waiting, told, cached, asOf, offset] = await Promise.all([
    store.waiting(),
    store.told(),
    store.shelf(),
    store.word('asOf'),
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
    offsetMs: getSyncState().offsetMs ?? (offset === undefined ? null : Number(offset)),
  })
}

async function reloadAndNotifyTabs(): Promise<void> {
  await reloadState()
  notifyTabs()
}

function saveClockOffset(): void {
  const { offsetMs } = getSyncState()
  if (offsetMs !== null) void opened?.store.keepWord('offset', String(offsetMs)).catch(() => {})
}

/** Opens this account's offline store. */
function openStore(accountId: string): Promise<void> {
  opening = openAfter(opening, accountId)
  return opening
}

async function openAfter(before: Promise<void>, accountId: string): Promise<void> {
  await before
  if (opened?.accountId === accountId) return
  opened?.store.close()
  opened = undefined
  closeDrafts()
  cachedEntries = new Map()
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

/** Runs `work` in one tab at a time. Without Web Locks, the server's receipts still prevent duplicates. */
const withLock = <T>(name: 'sync' | 'upload', work: () => Promise<T>): Promise<T> =>
  'locks' in navigator ? (navigator.locks.request(`yigongli.${name}`, work) as Promise<T>) : work()

let running: Promise<void> | undefined
/** A sync that was requested while another was running. */
let nextSync: { fetching: boolean } | undefined
let timer: ReturnType<typeof setTimeout> | undefined
let isUploading = false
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
  if (opened === undefined) return
  const { store } = opened
  try {
    const count = getSyncState().waiting.length
    const sentCount = await withLock('sync', () => sendOutbox(store))
    if (fetching) await withLock('sync', () => pullAllPosts(store))
    await reloadAndNotifyTabs()
    if (fetching) {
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
    else if (!isUploading) void uploadInBackground(store)
    isSent = await sendPendingCommands(
      store,
      httpTransport,
      (sent, answer) => new OfflineCache(cachedEntries, getSyncState().waiting, activePostId()).after(sent, answer),
      (receipt) => {
        sentCount += 1
        emitReceipt(receipt)
      },
      hasNoFilesToSend,
    )
    return sentCount
  } finally {
    // The status must not wait for the pull.
    if (waiting.length > 0) await reloadState()
    recordFailure('commands', !isSent)
  }
}

async function uploadInBackground(store: EncryptedStore): Promise<void> {
  isUploading = true
  const isDone = await withLock('upload', () => uploadPendingFiles(store, () => void sync(false))).catch(() => false)
  isUploading = false
  recordFailure('files', !isDone)
  if (!getSyncState().waiting.every(hasNoFilesToSend)) scheduleSync(retryMilliseconds)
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
  await store.keepWord('asOf', new Date(Date.now() + (getSyncState().offsetMs ?? 0)).toISOString())
  await checkStorage()
}

const isQuotaError = (error: unknown) => error instanceof DOMException && error.name === 'QuotaExceededError'

/** Checks the free storage so that the user is warned before a write fails. */
async function checkStorage(): Promise<void> {
  const { quota, usage } = (await navigator.storage?.estimate?.()) ?? {}
  if (quota !== undefined && usage !== undefined) setSyncState({ bytes: usage, tight: quota - usage < lowStorageBytes })
}

/**
 * Rejects an invalid command before it is queued, while the user can still correct it.
 * @throws Problem
 */
async function assertValidCommand(operation: Operation, { params = {}, body }: AnyInput): Promise<void> {
  // The rules load on the first submit. If they cannot be loaded, the server validates later. Without a network they come from the cache
  // or fail at once, so a slow phone is given all the time that it needs.
  const loading = import('./validate.ts')
  const rules = await (navigator.onLine ? withTimeout(loading) : loading.catch(() => undefined))
  const { offsetMs } = getSyncState()
  // When online, leave attendance checks to the server, which has newer data.
  const gathering = isAway() ? seenVersions.of(params['gatheringId'] ?? '', undefined) : undefined
  const violation = rules?.validateCommand(operation, body, { now: new Date(Date.now() + (offsetMs ?? 0)), whole: gathering })
  if (violation === undefined) return
  const message = violation.sentence[currentLanguage()]
  throw new Problem(violation.code, 400, message, [{ path: `body.${violation.field}`, message }])
}

/**
 * Queues a command and waits briefly for its receipt.
 * @throws Problem
 */
export async function act(operation: Operation, input: AnyInput): Promise<unknown> {
  if (opened === undefined) throw new Error('the offline store is not open')
  const command = createCommand(operation, input, { postId: currentPostId(), sights: seenVersions })
  if (hasUserInput(command)) await assertValidCommand(operation, input)
  let waiting: PendingCommand
  try {
    waiting = await opened.store.write(command)
  } catch (error) {
    if (!isQuotaError(error)) throw error
    setSyncState({ tight: true })
    throw new Problem('STORAGE_FULL', 0, translate('shared.storageFull'))
  }
  for (const { act: before } of getSyncState().told) if (isResubmission(before, waiting)) await opened.store.read(before.id)
  // Start listening before this tab or another can send the command.
  const arrived = waitForReceipt(waiting.id)
  await reloadState()
  recordMarksAsSeen(waiting)
  notifyTabs()
  void sync(false)
  const receipt = await (navigator.onLine ? arrived : Promise.resolve(undefined))
  if (receipt?.outcome === 'REFUSED' && receipt.problem !== null) {
    // The user sees the error now, so dismiss the notice. If it holds user input, keep it until that is resubmitted or discarded.
    if (!hasUserInput(waiting)) await opened.store.read(waiting.id)
    await reloadAndNotifyTabs()
    const { code, status, title, fields } = receipt.problem
    throw new Problem(code, status, title[currentLanguage()], fields)
  }
  const answer = receipt?.answer ?? optimisticResponse(waiting, cacheView())
  // The response also becomes the merge base for the next command.
  if (typeof answer === 'object' && answer !== null && 'roster' in answer) seenVersions.see(getGathering, answer)
  return answer
}

/**
 * Makes pending attendance marks the merge base for the next marks, so that the user's own change is not mistaken for another user's. A
 * plan or record becomes the base only after its response, because it may be rejected.
 */
function recordMarksAsSeen(marked: PendingCommand): void {
  const { gatheringId = '' } = marked.params
  const seen = marked.operation === putAttendance.id ? seenVersions.of(gatheringId, undefined) : undefined
  if (seen !== undefined)
    seenVersions.see(getGathering, new OfflineCache(cachedEntries, [marked], activePostId()).gathering(gatheringId, marked.params, seen))
}

function handleResponseTiming(timing: ResponseTiming | undefined): void {
  const before = getSyncState()
  const reached = timing !== undefined
  const offsetMs = reached ? estimateClockOffset(timing, before.offsetMs) : before.offsetMs
  isClockChecked = reached
  if (reached !== before.reached || offsetMs !== before.offsetMs) setSyncState({ reached, offsetMs })
  if (offsetMs !== before.offsetMs) saveClockOffset()
  // A running sync schedules the next one itself. Starting one here would loop while a single request keeps failing.
  if (reached === before.reached || running !== undefined) return
  if (reached && !isUploading) void sync()
  else scheduleNextSync(retryMilliseconds)
}

/**
 * Enables offline support and opens the last user's store, so that the app can start offline.
 * @param holds returns whether a command contains user input that must be kept if it is rejected
 * @param covers returns whether an operation is cached or queued, on any page
 */
export function startOffline(holds: typeof hasUserInput, covers: (operation: Operation) => boolean): void {
  hasUserInput = holds
  const before = remembered('account')
  if (before !== null) void openStore(before)
  registerOfflineAdapter({
    covers,
    ready: async () => {
      await opening
      return opened !== undefined
    },
    waiting: () => countDrafts() + getSyncState().waiting.length + getSyncState().told.filter(isRejectedInput).length,
    forget: deleteOfflineData,
    isAway,
    isPending: (params) =>
      recordIdsOf(params).some((id) => getSyncState().waiting.some((command) => recordIdsOf(command.params).includes(id))),
    act,
    answer: async (operation, input) => {
      usedCache = true
      await opening
      const answer = cacheView().answer(operation, input)
      seenVersions.see(operation, answer)
      return answer
    },
    ahead(operation, input, answer) {
      const gathering = operation.id === getGathering.id ? (answer as GatheringDetail) : undefined
      const optimistic = gathering === undefined ? answer : (cacheView().gathering(gathering.id, input.params ?? {}, gathering) ?? answer)
      seenVersions.see(operation, optimistic)
      return optimistic
    },
  })
  onResponseTiming(handleResponseTiming)
  // At startup, the server can report an ended session before the store has opened.
  onSignedOut(() => void opening.then(() => opened?.store.keepPosts([]).then(reloadAndNotifyTabs, () => {})))
  channel?.addEventListener('message', () => void reloadState().then(() => invalidateQueries()))
  window.addEventListener('online', () => void sync())
  window.addEventListener('offline', () => handleResponseTiming(undefined))
  document.addEventListener('visibilitychange', () => {
    isClockChecked = false
    if (document.visibilityState === 'visible' && opened !== undefined) scheduleSync(0)
  })
}

/** Opens the signed-in user's store and syncs it. */
export async function startAccountSync(accountId: string, postIds: readonly string[], onChange: InvalidateQueries): Promise<void> {
  posts = postIds
  invalidateQueries = onChange
  const entered = Date.now()
  await openStore(accountId)
  void requestPersistentStorage().then((isPersistent) => setSyncState({ isPersistent }))
  await sync(true, entered)
}

/** Returns an account's store, for pages that save their own values. Returns undefined if storage is unavailable. */
export async function openAccountStore(accountId: string): Promise<EncryptedStore | undefined> {
  await openStore(accountId)
  return opened?.store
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
    : cacheView(postId ?? '').gathering(params['gatheringId'], {
        organisationId: params['organisationId'] ?? '',
        gatheringId: params['gatheringId'],
      })

/** Dismisses a command's notice after the user has read it. */
export async function dismissCommandNotice(id: string): Promise<void> {
  await opened?.store.read(id)
  await reloadAndNotifyTabs()
}

/** Deletes all offline data on sign-out, including unsent commands. */
async function deleteOfflineData(): Promise<void> {
  const before = opened
  opened = undefined
  closeDrafts()
  saveLocal('account', null)
  cachedEntries = new Map()
  setSyncState(initialSyncState)
  before?.store.close()
  if (before !== undefined) await EncryptedStore.forget(before.accountId)
}
