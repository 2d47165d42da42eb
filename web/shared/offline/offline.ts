/**
 * Working without a network. Stands in for the platform where it is not reached: answers what pages ask from what is kept on this
 * device, and writes down what is done. Everything written down is sent by itself, once, whichever tab does it.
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

/** What was done shows at once; what others did is fetched when nothing more is being done. */
const quietMilliseconds = 2500
const againMilliseconds = 8000
const regularlyMilliseconds = 300_000
/** Below this much free space it is said before writing fails. */
const tightBytes = 30_000_000

/** What is shown should be read again. @param since only what was answered before this moment, in milliseconds since 1970 */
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
/** Has a page been answered from here since all were read again? */
let stoodIn = false
let holdsWords: (act: Pick<Waiting, 'operation'>) => boolean = () => true
/** Written here, refused, and neither sent again nor given up. */
const isRefusedWriting = ({ act: written, receipt }: Told) => receipt.outcome === 'REFUSED' && holdsWords(written)
const sights = new Sights()

const postNow = () => postInUse() ?? ''
const shelf = () => new Shelf(keptHere, syncNow().waiting, postNow())

/** Tabs of one account tell each other when something was written, sent or fetched. */
const channel = typeof BroadcastChannel === 'undefined' ? undefined : new BroadcastChannel('yigongli.offline')
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no target
const tellTabs = () => channel?.postMessage('changed')

const soonMilliseconds = 1500

/** What is fetched, when it comes soon: nothing that somebody does waits longer for it. */
const soon = <T>(fetched: Promise<T>): Promise<T | undefined> =>
  Promise.race([fetched.catch(() => undefined), new Promise<undefined>((resolve) => setTimeout(resolve, soonMilliseconds))])

/** Reads again what is kept: this or another tab has changed it. */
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
  // A phone that has not fetched them shows the votes as they were counted, and no verdict.
  if (waiting.some(({ operation }) => operation === putRecord.id || operation === putAttendance.id)) await soon(bringRules())
  keptHere = kept
  const entries = [...kept.values()].reduce((sum, each) => sum + each.size, 0)
  say({ waiting, told, entries, asOf: asOf ?? null, offsetMs: syncNow().offsetMs ?? (offset === undefined ? null : Number(offset)) })
}

async function lookAndTell(): Promise<void> {
  await look()
  tellTabs()
}

/** Opens what this account keeps here. */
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
    // A browser that keeps nothing (private mode): everything works while there is a network.
    opened = undefined
  }
  say({ open: true })
}

/** One tab at a time; a browser without locks has the receipts to rely on. */
const alone = <T>(work: () => Promise<T>): Promise<T> =>
  'locks' in navigator ? (navigator.locks.request('yigongli.sync', work) as Promise<T>) : work()

let running: Promise<void> | undefined
let again = false
let timer: ReturnType<typeof setTimeout> | undefined

function later(milliseconds: number): void {
  clearTimeout(timer)
  timer = setTimeout(() => void sync(), milliseconds)
}

/** Sends what waits and fetches what changed. @param fetching false: only sends @param since pages that have asked later know what others did */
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
      // A page that waits for its own act reads again by itself.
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

/** What a counter scanned goes before its case; a phone does not fetch the means for that. */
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

/** Asks how much space is left, so that it is said before it fails. */
async function measure(): Promise<void> {
  const { quota, usage } = (await navigator.storage?.estimate?.()) ?? {}
  if (quota !== undefined && usage !== undefined) say({ bytes: usage, tight: quota - usage < tightBytes })
}

/** What would be refused is said now, while it can be put right, and not written down. @throws Problem */
async function judge(operation: Operation, { params = {}, body }: AnyInput): Promise<void> {
  // The rules come with the first form that is sent; where they cannot be fetched the platform says it later.
  const rules = await soon(import('./validate.ts'))
  const { offsetMs, reached } = syncNow()
  // In range the platform knows better who is there.
  const whole = reached ? undefined : sights.of(params['gatheringId'] ?? '', undefined)
  const amiss = rules?.amissIn(operation, body, { now: new Date(Date.now() + (offsetMs ?? 0)), whole })
  if (amiss === undefined) return
  const message = amiss.sentence[currentLanguage()]
  throw new Problem(amiss.code, 400, message, [{ path: `body.${amiss.field}`, message }])
}

/** Writes an act down, and waits a moment for it to arrive. @throws Problem */
export async function act(operation: Operation, input: AnyInput): Promise<unknown> {
  if (opened === undefined) throw new Error('nothing is kept here')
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
  // Listened to before anybody can send it, this tab or another.
  const arrived = arrivalOf(waiting.id)
  await look()
  seeMarked(waiting)
  tellTabs()
  void sync(false)
  const receipt = await (navigator.onLine ? arrived : Promise.resolve(undefined))
  if (receipt?.outcome === 'REFUSED' && receipt.problem !== null) {
    // Whoever did it is still looking: said at once, so it need not be said again. What they wrote stays until it is sent again or given up.
    if (!holdsWords(waiting)) await opened.store.read(waiting.id)
    await lookAndTell()
    const { code, status, title, fields } = receipt.problem
    throw new Problem(code, status, title[currentLanguage()], fields)
  }
  const answer = receipt?.answer ?? answerOf(waiting, shelf())
  // The same holds for what was answered.
  if (typeof answer === 'object' && answer !== null && 'roster' in answer) sights.see(getGathering, answer)
  return answer
}

/**
 * Marks made next are made upon these, also before they have arrived, and not upon what was last fetched: one's own last word is no one
 * else's. A document waits for its answer, since it may be refused.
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
 * Stands in from now on; what the last person kept here is opened, so that the app opens without a network.
 * @param holds does an act hold what somebody wrote, so that it has to come back when it is refused?
 * @param covers is this answered from here, or written down, whichever page calls it?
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

/** Somebody is signed in: opens what they keep here and brings it up to date. */
export async function enter(accountId: string, postIds: readonly string[], onChange: Changed): Promise<void> {
  posts = postIds
  changed = onChange
  const entered = Date.now()
  await open(accountId)
  void navigator.storage?.persist?.().catch(() => {})
  await sync(true, entered)
}

/** What this account keeps here, for a page with words of its own; undefined in a browser that keeps nothing. */
export async function storeOf(accountId: string): Promise<SealedStore | undefined> {
  await open(accountId)
  return opened?.store
}

/** What is known here of the gathering an act is about. */
export const gatheringOf = ({ postId, params }: Waiting): Whole | undefined =>
  params['gatheringId'] === undefined
    ? undefined
    : new Shelf(keptHere, syncNow().waiting, postId ?? '').gathering(params['gatheringId'], {
        organisationId: params['organisationId'] ?? '',
        gatheringId: params['gatheringId'],
      })

/** The person has read what became of an act. */
export async function readTold(id: string): Promise<void> {
  await opened?.store.read(id)
  await lookAndTell()
}

/** Signing out deletes what is kept here, sent or not. */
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
