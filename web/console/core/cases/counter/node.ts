/**
 * Client for the station node (docs/adr/0031). Uploads an encrypted copy of each queued command and reads the other counters' notes. It
 * never changes the outbox: this computer still sends every command itself, and so gets each result.
 */
import { useSyncExternalStore } from 'react'
import { openCase } from '#contract/core/cases'
import { getCounterKey } from '#contract/core/counter'
import { listParcels, putParcel, removeParcel } from '#contract/node'
import type { ReturnsOf } from '#contract/operation'
import { call, type Problem } from '../../../../shared/client.ts'
import type { Waiting } from '../../../../shared/offline/exchange.ts'
import { onSync, syncNow } from '../../../../shared/offline/syncState.ts'
import { storeOf, sync } from '../../../../shared/offline/offline.ts'
import { inTime, passes } from '../../../../shared/offline/transport.ts'
import type { SealedStore } from '../../../../shared/offline/encryptedStore.ts'
import { prepareKey } from '../../../../shared/package/prepare.ts'
import { findKey } from '../../../../shared/package/store.ts'
import type { Keys, Note } from './parcels.ts'
import { openingIn, readSlips, type Slip, slipOf } from './slips.ts'

/** Polling interval. When online, a command also gets this long to reach the server before it is copied to the node. */
const againMilliseconds = 3000

interface Clerk {
  accountId: string
  sessionId: string
  name: string
  officeId: string
}

export type Noted = Note & Pick<ReturnsOf<typeof listParcels>['items'][number], 'id' | 'stands'>

interface AtNode {
  /**
   * `kept`: the node has every queued command. `behind`: some are missing. `away`: the node is unreachable. `unready`: the keys have not
   * been fetched.
   */
  stands: 'kept' | 'behind' | 'away' | 'unready'
  /** In the order that the node received them. Includes this computer's notes. */
  notes: readonly Noted[]
}

let state: AtNode | undefined
const listeners = new Set<() => void>()

function say(now: AtNode | undefined): void {
  state = now
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

/** Returns the node's state, or undefined if there is no node. */
export const useNode = (): AtNode | undefined => useSyncExternalStore(subscribe, () => state)

/**
 * Removes a rejected parcel from the node after a clerk has handled it.
 * @throws Problem
 */
export async function dismiss(officeId: string, parcelId: string): Promise<void> {
  await call(removeParcel, { params: { organisationId: officeId, parcelId } })
  say(state && { ...state, notes: state.notes.filter(({ id }) => id !== parcelId) })
}

async function renewKeys({ sessionId, officeId }: Clerk, store: SealedStore): Promise<void> {
  await prepareKey(sessionId)
  await store.keepWord(`counter key ${officeId}`, (await call(getCounterKey, { params: { organisationId: officeId } })).key)
}

async function findKeys({ accountId, sessionId, officeId }: Clerk, store: SealedStore): Promise<Keys | undefined> {
  const [own, counter] = await Promise.all([findKey(sessionId), store.word(`counter key ${officeId}`)])
  if (own === undefined || own.keyId === null || own.platform === null || counter === undefined) return undefined
  return { accountId, device: { keyId: own.keyId, privateKey: own.privateKey }, platform: own.platform.seal, counter }
}

function noteOf(act: Waiting, { name: by, officeId }: Clerk, slips: readonly Slip[]): Note {
  const { caseId = '' } = act.params
  const slip = act.operation === openCase.id ? slipOf(openingIn(act), undefined) : slips.find((one) => one.caseId === caseId)
  const isShared = slip !== undefined && act.params['organisationId'] === officeId && /^(service|life)\./.test(slip.code)
  return { caseId, by, at: act.deviceAt, ...(isShared && { code: slip.code, name: slip.name }) }
}

/**
 * Syncs with the node once.
 * @throws Problem
 */
async function visit(clerk: Clerk, store: SealedStore): Promise<AtNode> {
  const params = { organisationId: clerk.officeId }
  const { items, reached: isBack } = await call(listParcels, { params }, inTime(5000))
  // The browser fires no online event here, because the local network never went down.
  if (isBack && !syncNow().reached) void sync()
  const keys = await findKeys(clerk, store)
  if (keys === undefined) return { stands: 'unready', notes: [] }
  const { parcelsOf, readNote } = await import('./parcels.ts')
  const slips = await readSlips(store, clerk.officeId)
  const held = new Set(items.map(({ id }) => id))
  const notes: Noted[] = []
  for (const { id, note, stands } of items) {
    const read = note === null || stands === 'arrived' ? undefined : await readNote(note, keys.counter)
    if (read === undefined) continue
    const isHeard = slips.some(({ caseId }) => caseId === read.caseId) && !syncNow().waiting.some((act) => act.id === id)
    // This computer already has the rejection and its reason from the server.
    if (stands === 'refused' && isHeard) await call(removeParcel, { params: { ...params, parcelId: id } })
    else notes.push({ ...read, id, stands })
  }
  const lacking = () => syncNow().waiting.filter(({ id }) => !held.has(id))
  for (const act of lacking()) {
    const { reached, offsetMs } = syncNow()
    if (reached && Math.abs(Date.now() - Date.parse(act.deviceAt)) < againMilliseconds) break
    const fileOf = async (fileId: string) => (held.has(fileId) ? undefined : store.file(fileId))
    for await (const [parcelId, body] of parcelsOf({ ...act, offsetMs }, noteOf(act, clerk, slips), keys, fileOf)) {
      await call(putParcel, { params: { ...params, parcelId }, body }, inTime())
      held.add(parcelId)
    }
  }
  return { stands: lacking().length > 0 ? 'behind' : 'kept', notes }
}

/**
 * Syncs with the node every few seconds, and immediately when a command is queued.
 * @returns a function that stops syncing
 */
export function joinNode(clerk: Clerk): () => void {
  let [isJoined, isVisiting] = [true, false]
  let renewing: Promise<void> | undefined
  async function look(): Promise<void> {
    if (isVisiting) return
    isVisiting = true
    const store = await storeOf(clerk.accountId)
    if (store !== undefined) {
      // Renew once per page load, and retry after a network error. Do not prompt again if the user declined to re-authenticate.
      if (syncNow().reached) renewing ??= renewKeys(clerk, store).catch((why: Problem) => void (passes(why) && (renewing = undefined)))
      const now = await visit(clerk, store).catch((): AtNode => ({ stands: 'away', notes: state?.notes ?? [] }))
      if (isJoined) say(now)
    }
    isVisiting = false
  }
  let newest = syncNow().waiting.at(-1)?.id
  const stopListening = onSync(() => {
    const before = newest
    newest = syncNow().waiting.at(-1)?.id
    if (newest === undefined || newest === before) return
    if (state?.stands === 'kept') say({ ...state, stands: 'behind' })
    void look()
  })
  const timer = setInterval(() => void look(), againMilliseconds)
  void look()
  return () => {
    isJoined = false
    stopListening()
    clearInterval(timer)
    say(undefined)
  }
}
