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
import type { PendingCommand } from '../../../../shared/offline/syncProtocol.ts'
import { subscribeToSyncState, getSyncState } from '../../../../shared/offline/syncState.ts'
import { openAccountStore } from '../../../../shared/offline/accountStore.ts'
import { sync } from '../../../../shared/offline/syncLoop.ts'
import { chooseCommandOffset } from '../../../../shared/offline/clock.ts'
import { isRetryableProblem } from '../../../../shared/offline/transport.ts'
import { timeoutSignal } from '../../../../shared/request.ts'
import type { EncryptedStore } from '../../../../shared/offline/encryptedStore.ts'
import { prepareKey } from '../../../../shared/package/prepare.ts'
import { findSigningKey } from '../../../../shared/package/store.ts'
import type { ParcelKeys, ParcelNote } from './parcels.ts'
import { toOpenCaseInput, readSlips, type Slip, slipOf } from './slips.ts'

/** Polling interval. When online, a command also gets this long to reach the server before it is copied to the node. */
const pollMilliseconds = 3000

interface Clerk {
  accountId: string
  sessionId: string
  name: string
  officeId: string
}

export type NodeNote = ParcelNote & Pick<ReturnsOf<typeof listParcels>['items'][number], 'id' | 'stands'>

interface NodeState {
  /**
   * `kept`: the node has every queued command. `behind`: some are missing. `away`: the node is unreachable. `unready`: the keys have not
   * been fetched.
   */
  stands: 'kept' | 'behind' | 'away' | 'unready'
  /** In the order that the node received them. Includes this computer's notes. */
  notes: readonly NodeNote[]
}

let state: NodeState | undefined
const listeners = new Set<() => void>()

function setState(nextState: NodeState | undefined): void {
  state = nextState
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

/** Returns the node's state, or undefined if there is no node. */
export const useStationNode = (): NodeState | undefined => useSyncExternalStore(subscribe, () => state)

/**
 * Removes a rejected parcel from the node after a clerk has handled it.
 * @throws Problem
 */
export async function dismissParcel(officeId: string, parcelId: string): Promise<void> {
  await call(removeParcel, { params: { organisationId: officeId, parcelId } })
  setState(state && { ...state, notes: state.notes.filter(({ id }) => id !== parcelId) })
}

async function renewKeys({ sessionId, officeId }: Clerk, store: EncryptedStore): Promise<void> {
  await prepareKey(sessionId)
  await store.keepWord(`counter key ${officeId}`, (await call(getCounterKey, { params: { organisationId: officeId } })).key)
}

async function findKeys({ accountId, sessionId, officeId }: Clerk, store: EncryptedStore): Promise<ParcelKeys | undefined> {
  const [own, counter] = await Promise.all([findSigningKey(sessionId), store.word(`counter key ${officeId}`)])
  if (own === undefined || own.keyId === null || own.platform === null || counter === undefined) return undefined
  return { accountId, device: { keyId: own.keyId, privateKey: own.privateKey }, platform: own.platform.seal, counter }
}

function noteOf(command: PendingCommand, { name: by, officeId }: Clerk, slips: readonly Slip[]): ParcelNote {
  const { caseId = '' } = command.params
  const slip = command.operation === openCase.id ? slipOf(toOpenCaseInput(command), undefined) : slips.find((one) => one.caseId === caseId)
  const isShared = slip !== undefined && command.params['organisationId'] === officeId && /^(service|life)\./.test(slip.code)
  return { caseId, by, at: command.deviceAt, ...(isShared && { code: slip.code, name: slip.name }) }
}

/**
 * Syncs with the node once.
 * @throws Problem
 */
async function syncWithNode(clerk: Clerk, store: EncryptedStore): Promise<NodeState> {
  const params = { organisationId: clerk.officeId }
  const { items, reached: isBack } = await call(listParcels, { params }, timeoutSignal(5000))
  // The browser fires no online event here, because the local network never went down.
  if (isBack && !getSyncState().reached) void sync()
  const keys = await findKeys(clerk, store)
  if (keys === undefined) return { stands: 'unready', notes: [] }
  const { parcelsOf, readNote } = await import('./parcels.ts')
  const slips = await readSlips(store, clerk.officeId)
  const idsOnNode = new Set(items.map(({ id }) => id))
  const notes: NodeNote[] = []
  for (const { id, note, stands } of items) {
    const read = note === null || stands === 'arrived' ? undefined : await readNote(note, keys.counter)
    if (read === undefined) continue
    const hasServerResult =
      slips.some(({ caseId }) => caseId === read.caseId) && !getSyncState().waiting.some((command) => command.id === id)
    // This computer already has the rejection and its reason from the server.
    if (stands === 'refused' && hasServerResult) await call(removeParcel, { params: { ...params, parcelId: id } })
    else notes.push({ ...read, id, stands })
  }
  const missingOnNode = () => getSyncState().waiting.filter(({ id }) => !idsOnNode.has(id))
  for (const command of missingOnNode()) {
    const offsetMs = chooseCommandOffset(command, getSyncState())
    if (getSyncState().reached && Math.abs(Date.now() - Date.parse(command.deviceAt)) < pollMilliseconds) break
    const fileOf = async (fileId: string) => (idsOnNode.has(fileId) ? undefined : store.file(fileId))
    for await (const [parcelId, body] of parcelsOf({ ...command, offsetMs }, noteOf(command, clerk, slips), keys, fileOf)) {
      await call(putParcel, { params: { ...params, parcelId }, body })
      idsOnNode.add(parcelId)
    }
  }
  return { stands: missingOnNode().length > 0 ? 'behind' : 'kept', notes }
}

/**
 * Syncs with the node every few seconds, and immediately when a command is queued.
 * @returns a function that stops syncing
 */
export function joinNode(clerk: Clerk): () => void {
  let [isJoined, isSyncing] = [true, false]
  let renewing: Promise<void> | undefined
  async function poll(): Promise<void> {
    if (isSyncing) return
    isSyncing = true
    const store = await openAccountStore(clerk.accountId)
    if (store !== undefined) {
      // Renew once per page load, and retry after a network error. Do not prompt again if the user declined to re-authenticate.
      if (getSyncState().reached)
        renewing ??= renewKeys(clerk, store).catch((problem: Problem) => void (isRetryableProblem(problem) && (renewing = undefined)))
      const nextState = await syncWithNode(clerk, store).catch((): NodeState => ({ stands: 'away', notes: state?.notes ?? [] }))
      if (isJoined) setState(nextState)
    }
    isSyncing = false
  }
  let newest = getSyncState().waiting.at(-1)?.id
  const stopListening = subscribeToSyncState(() => {
    const before = newest
    newest = getSyncState().waiting.at(-1)?.id
    if (newest === undefined || newest === before) return
    if (state?.stands === 'kept') setState({ ...state, stands: 'behind' })
    void poll()
  })
  const timer = setInterval(() => void poll(), pollMilliseconds)
  void poll()
  return () => {
    isJoined = false
    stopListening()
    clearInterval(timer)
    setState(undefined)
  }
}
