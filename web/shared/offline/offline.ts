/**
 * Offline support. While the server is unreachable, reads come from the device's cache and writes are queued as commands. Any open tab
 * sends the queue automatically, and each command takes effect once.
 */
import { putAttendance } from '#contract/party-life/attendance'
import { openCase } from '#contract/core/cases'
import { getGathering } from '#contract/party-life/meetings'
import type { Operation } from '#contract/operation'
import { putRecord } from '#contract/party-life/record'
import { type AnyInput, type Heard, onHeard, onSignedOut, postInUse, Problem, standInFor } from '../client.ts'
import { saveLocal, loadLocal as remembered } from '../device.ts'
import { currentLanguage, translate } from '../i18n.ts'
import { actFor, answerOf, isDoneAgain, Sights } from './command.ts'
import { Shelf } from './answer.ts'
import { arrivalOf, hasArrived } from './arrivals.ts'
import { offsetOf } from './clock.ts'
import { closeDrafts, countDrafts, openDrafts } from './drafts.ts'
import { Away, type Entry, pull, send, type Told, type Waiting } from './exchange.ts'
import { nothing, say, syncNow } from './syncState.ts'
import { bringRules, type Whole } from './predict.ts'
import { platform } from './transport.ts'
import { SealedStore } from './encryptedStore.ts'

/** The user's own changes appear immediately. Other users' changes are pulled after this pause in activity. */
const quietMilliseconds = 2500
const againMilliseconds = 8000
const regularlyMilliseconds = 300_000
/** Warn the user below this much free storage, before writes start to fail. */
const tightBytes = 30_000_000

/**
 * Tells the UI to refetch.
 * @param since refetch only data loaded before this time, in epoch milliseconds
 */
type Changed = (since?: number) => void

interface Opened {
  accountId: string
  store: SealedStore
}

let opened: Opened | undefined
let opening: Promise<void> = Promise.resolve()
let keptHere: Map<string, Map<string, Entry>> = new Map()
let posts: readonly string[] = []
let changed: Changed = () => {}
/** Whether any request has used the cache since the last full refetch. */
let stoodIn = false
let holdsWords: (act: Pick<Waiting, 'operation'>) => boolean = () => true
/** Matches a rejected command with user input that was neither resubmitted nor discarded. */
const isRefusedWriting = ({ act: written, receipt }: Told) => receipt.outcome === 'REFUSED' && holdsWords(written)
const sights = new Sights()

const postNow = () => postInUse() ?? ''
const shelf = () => new Shelf(keptHere, syncNow().waiting, postNow())

/** Tabs notify each other after they queue, send or pull data. */
const channel = typeof BroadcastChannel === 'undefined' ? undefined : new BroadcastChannel('yigongli.offline')
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no target
const tellTabs = () => channel?.postMessage('changed')

const soonMilliseconds = 1500

/** Resolves to undefined if the promise fails or is slow, so that it never blocks a user action. */
const soon = <T>(fetched: Promise<T>): Promise<T | undefined> =>
  Promise.race([fetched.catch(() => undefined), new Promise<undefined>((resolve) => setTimeout(resolve, soonMilliseconds))])

/** Reloads the in-memory state after this tab or another has changed the store. */
async function look(): Promise<void> {
  if (opened === undefined) return
  const { store } = opened
  const [waiting, told, kept, asOf, offset] = await Promise.all([
    store.waiting(),
    store.told(),
    store.shelf(),
    store.word('asOf'),
    store.word('offset'),
  ])
  // If the rules cannot be loaded, the phone shows vote counts without a verdict.
  if (waiting.some(({ operation }) => operation === putRecord.id || operation === putAttendance.id)) await soon(bringRules())
  keptHere = kept
  const entries = [...kept.values()].reduce((sum, each) => sum + each.size, 0)
  say({ waiting, told, entries, asOf: asOf ?? null, offsetMs: syncNow().offsetMs ?? (offset === undefined ? null : Number(offset)) })
}

async function lookAndTell(): Promise<void> {
  await look()
  tellTabs()
}

/** Opens this account's offline store. */
function open(accountId: string): Promise<void> {
  opening = openAfter(opening, accountId)
  return opening
}

async function openAfter(before: Promise<void>, accountId: string): Promise<void> {
  await before
  if (opened?.accountId === accountId) return
  opened?.store.close()
  opened = undefined
  closeDrafts()
  keptHere = new Map()
  say(nothing)
  try {
    opened = { accountId, store: await SealedStore.open(accountId) }
    saveLocal('account', accountId)
    await openDrafts(accountId, opened.store)
    await look()
  } catch {
    // Storage is unavailable (private mode). The app still works online.
    opened = undefined
  }
  say({ open: true })
}

/** Runs `work` in one tab at a time. Without Web Locks, the server's receipts still prevent duplicates. */
const alone = <T>(work: () => Promise<T>): Promise<T> =>
  'locks' in navigator ? (navigator.locks.request('yigongli.sync', work) as Promise<T>) : work()

let running: Promise<void> | undefined
let again = false
let timer: ReturnType<typeof setTimeout> | undefined

function later(milliseconds: number): void {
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
    again = true
    return running
  }
  running = exchange(fetching, since).finally(() => (running = undefined))
  await running
  if (again) {
    again = false
    await sync(false)
  }
}

async function exchange(fetching: boolean, since: number): Promise<void> {
  if (opened === undefined) return
  const { store } = opened
  try {
    const count = syncNow().waiting.length
    await alone(async () => {
      await send(store, { ...platform, deliver: (sent) => deliver(store, sent) }, (sent, answer) => shelf().after(sent, answer), hasArrived)
      if (fetching) await fetchAll(store)
    })
    await lookAndTell()
    if (fetching) {
      changed(count > 0 || stoodIn ? undefined : since)
      stoodIn = false
      later(regularlyMilliseconds)
    } else {
      // After a single command, the page that sent it refetches by itself.
      if (count > 1) changed()
      if (count > 0) later(quietMilliseconds)
    }
  } catch (error) {
    await lookAndTell()
    later(syncNow().waiting.length > 0 ? againMilliseconds : regularlyMilliseconds)
    if (isFull(error)) say({ tight: true })
    else if (!(error instanceof Away)) throw error
  }
}

/** Uploads a counter's scans before their case. The upload code is lazy-loaded so that phones do not fetch it. */
async function deliver(store: SealedStore, sent: Waiting): ReturnType<typeof platform.deliver> {
  if (sent.operation === openCase.id) await (await import('./files.ts').catch(() => Promise.reject(new Away()))).sendFiles(store, sent)
  return platform.deliver(sent)
}

async function fetchAll(store: SealedStore): Promise<void> {
  const held: string[] = []
  for (const postId of posts.length === 0 ? [''] : posts) if (await pull(store, platform, postId)) held.push(postId)
  await store.keepPosts(held)
  await store.keepWord('asOf', new Date(Date.now() + (syncNow().offsetMs ?? 0)).toISOString())
  await measure()
}

const isFull = (error: unknown) => error instanceof DOMException && error.name === 'QuotaExceededError'

/** Checks the free storage so that the user is warned before a write fails. */
async function measure(): Promise<void> {
  const { quota, usage } = (await navigator.storage?.estimate?.()) ?? {}
  if (quota !== undefined && usage !== undefined) say({ bytes: usage, tight: quota - usage < tightBytes })
}

/**
 * Rejects an invalid command before it is queued, while the user can still correct it.
 * @throws Problem
 */
async function judge(operation: Operation, { params = {}, body }: AnyInput): Promise<void> {
  // The rules load on the first submit. If they cannot be loaded, the server validates later.
  const rules = await soon(import('./validate.ts'))
  const { offsetMs, reached } = syncNow()
  // When online, leave attendance checks to the server, which has newer data.
  const whole = reached ? undefined : sights.of(params['gatheringId'] ?? '', undefined)
  const amiss = rules?.amissIn(operation, body, { now: new Date(Date.now() + (offsetMs ?? 0)), whole })
  if (amiss === undefined) return
  const message = amiss.sentence[currentLanguage()]
  throw new Problem(amiss.code, 400, message, [{ path: `body.${amiss.field}`, message }])
}

/**
 * Queues a command and waits briefly for its receipt.
 * @throws Problem
 */
export async function act(operation: Operation, input: AnyInput): Promise<unknown> {
  if (opened === undefined) throw new Error('the offline store is not open')
  const written = actFor(operation, input, { postId: postInUse(), sights })
  if (holdsWords(written)) await judge(operation, input)
  let waiting: Waiting
  try {
    waiting = await opened.store.write(written)
  } catch (error) {
    if (!isFull(error)) throw error
    say({ tight: true })
    throw new Problem('STORAGE_FULL', 0, translate('shared.storageFull'))
  }
  for (const { act: before } of syncNow().told) if (isDoneAgain(before, waiting)) await opened.store.read(before.id)
  // Start listening before this tab or another can send the command.
  const arrived = arrivalOf(waiting.id)
  await look()
  seeMarked(waiting)
  tellTabs()
  void sync(false)
  const receipt = await (navigator.onLine ? arrived : Promise.resolve(undefined))
  if (receipt?.outcome === 'REFUSED' && receipt.problem !== null) {
    // The user sees the error now, so dismiss the notice. If it holds user input, keep it until that is resubmitted or discarded.
    if (!holdsWords(waiting)) await opened.store.read(waiting.id)
    await lookAndTell()
    const { code, status, title, fields } = receipt.problem
    throw new Problem(code, status, title[currentLanguage()], fields)
  }
  const answer = receipt?.answer ?? answerOf(waiting, shelf())
  // The response also becomes the merge base for the next command.
  if (typeof answer === 'object' && answer !== null && 'roster' in answer) sights.see(getGathering, answer)
  return answer
}

/**
 * Makes pending attendance marks the merge base for the next marks, so that the user's own change is not mistaken for another user's. A
 * plan or record becomes the base only after its response, because it may be rejected.
 */
function seeMarked(marked: Waiting): void {
  const { gatheringId = '' } = marked.params
  const seen = marked.operation === putAttendance.id ? sights.of(gatheringId, undefined) : undefined
  if (seen !== undefined) sights.see(getGathering, new Shelf(keptHere, [marked], postNow()).gathering(gatheringId, marked.params, seen))
}

function heard(news: Heard | undefined): void {
  const back = news !== undefined && !syncNow().reached
  if (news === undefined) {
    if (syncNow().reached) say({ reached: false })
    return
  }
  const offsetMs = offsetOf(news)
  if (offsetMs !== null && offsetMs !== syncNow().offsetMs) void opened?.store.keepWord('offset', String(offsetMs)).catch(() => {})
  if (back || (offsetMs !== null && offsetMs !== syncNow().offsetMs)) say({ reached: true, offsetMs: offsetMs ?? syncNow().offsetMs })
  if (back) void sync()
}

/**
 * Enables offline support and opens the last user's store, so that the app can start offline.
 * @param holds returns whether a command contains user input that must be kept if it is rejected
 * @param covers returns whether an operation is cached or queued, on any page
 */
export function startOffline(holds: typeof holdsWords, covers: (operation: Operation) => boolean): void {
  holdsWords = holds
  const before = remembered('account')
  if (before !== null) void open(before)
  standInFor({
    covers,
    ready: async () => {
      await opening
      return opened !== undefined
    },
    waiting: () => countDrafts() + syncNow().waiting.length + syncNow().told.filter(isRefusedWriting).length,
    forget: forgetHere,
    isAway: () => !navigator.onLine || !syncNow().reached,
    act,
    answer: async (operation, input) => {
      stoodIn = true
      await opening
      const answer = shelf().answer(operation, input)
      sights.see(operation, answer)
      return answer
    },
    ahead(operation, input, answer) {
      const whole = operation.id === getGathering.id ? (answer as Whole) : undefined
      const shown = whole === undefined ? answer : (shelf().gathering(whole.id, input.params ?? {}, whole) ?? answer)
      sights.see(operation, shown)
      return shown
    },
  })
  onHeard(heard)
  onSignedOut(() => void opened?.store.keepPosts([]).then(lookAndTell, () => {}))
  channel?.addEventListener('message', () => void look().then(() => changed()))
  window.addEventListener('online', () => void sync())
  window.addEventListener('offline', () => say({ reached: false }))
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'visible' && opened !== undefined) later(0)
  })
}

/** Opens the signed-in user's store and syncs it. */
export async function enter(accountId: string, postIds: readonly string[], onChange: Changed): Promise<void> {
  posts = postIds
  changed = onChange
  const entered = Date.now()
  await open(accountId)
  void navigator.storage?.persist?.().catch(() => {})
  await sync(true, entered)
}

/** Returns an account's store, for pages that save their own values. Returns undefined if storage is unavailable. */
export async function storeOf(accountId: string): Promise<SealedStore | undefined> {
  await open(accountId)
  return opened?.store
}

/** Returns the cached gathering that a command refers to. */
export const gatheringOf = ({ postId, params }: Waiting): Whole | undefined =>
  params['gatheringId'] === undefined
    ? undefined
    : new Shelf(keptHere, syncNow().waiting, postId ?? '').gathering(params['gatheringId'], {
        organisationId: params['organisationId'] ?? '',
        gatheringId: params['gatheringId'],
      })

/** Dismisses a command's notice after the user has read it. */
export async function readTold(id: string): Promise<void> {
  await opened?.store.read(id)
  await lookAndTell()
}

/** Deletes all offline data on sign-out, including unsent commands. */
async function forgetHere(): Promise<void> {
  const before = opened
  opened = undefined
  closeDrafts()
  saveLocal('account', null)
  keptHere = new Map()
  say(nothing)
  before?.store.close()
  if (before !== undefined) await SealedStore.forget(before.accountId)
}
