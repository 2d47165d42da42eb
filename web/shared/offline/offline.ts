/**
 * Offline support. While the server is unreachable, reads come from the device's cache and writes are queued as commands. Any open tab
 * sends the queue automatically, and each command takes effect once.
 */
import type { Operation } from '#contract/operation'
import { putAttendance } from '#contract/party-life/attendance'
import { getGathering } from '#contract/party-life/meetings'
import { type AnyInput, onSignedOut, currentPostId, Problem, registerOfflineAdapter } from '../client.ts'
import { loadLocal } from '../device.ts'
import { currentLanguage, translate } from '../i18n.ts'
import { onResponseTiming } from '../request.ts'
import {
  cacheWith,
  deleteOfflineData,
  findNewestAnswer,
  findOpenStore,
  isQuotaError,
  notifyTabs,
  onOtherTabChange,
  openAccountStore,
  reloadAndNotifyTabs,
  reloadState,
  rememberResponse,
  visibleCache,
  waitForStore,
  withTimeout,
} from './accountStore.ts'
import { noteCommandWritten } from './clock.ts'
import { createCommand, optimisticResponse, isResubmission, SeenVersions } from './command.ts'
import { countDrafts } from './drafts.ts'
import type { GatheringDetail } from './predict.ts'
import { waitForReceipt } from './receipts.ts'
import { handleOtherTabChange, handleResponseTiming, handleVisibilityChange, markCacheUsed, sync } from './syncLoop.ts'
import { recordIdsOf, type CommandNotice, type PendingCommand } from './syncProtocol.ts'
import { setSyncState, getSyncState } from './syncState.ts'

let hasUserInput: (act: Pick<PendingCommand, 'operation'>) => boolean = () => true
/** Matches a rejected command with user input that was neither resubmitted nor discarded. */
const isRejectedInput = ({ act: written, receipt }: CommandNotice) => receipt.outcome === 'REFUSED' && hasUserInput(written)
const seenVersions = new SeenVersions()

/** `reached` alone is not enough: a response that was under way can arrive after the network has gone. */
const isAway = (): boolean => !navigator.onLine || !getSyncState().reached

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
  const store = findOpenStore()
  if (store === undefined) throw new Error('the offline store is not open')
  const command = createCommand(operation, input, { postId: currentPostId(), sights: seenVersions })
  noteCommandWritten(command.id)
  if (hasUserInput(command)) await assertValidCommand(operation, input)
  let waiting: PendingCommand
  try {
    waiting = await store.write(command)
  } catch (error) {
    if (!isQuotaError(error)) throw error
    setSyncState({ tight: true })
    throw new Problem('STORAGE_FULL', 0, translate('shared.storageFull'))
  }
  for (const { act: before } of getSyncState().told) if (isResubmission(before, waiting)) await store.read(before.id)
  // Start listening before this tab or another can send the command.
  const arrived = waitForReceipt(waiting.id)
  await reloadState()
  recordMarksAsSeen(waiting)
  notifyTabs()
  void sync(false)
  const receipt = await (navigator.onLine ? arrived : Promise.resolve(undefined))
  if (receipt?.outcome === 'REFUSED' && receipt.problem !== null) {
    // The user sees the error now, so dismiss the notice. If it holds user input, keep it until that is resubmitted or discarded.
    if (!hasUserInput(waiting)) await store.read(waiting.id)
    await reloadAndNotifyTabs()
    const { code, status, title, fields } = receipt.problem
    throw new Problem(code, status, title[currentLanguage()], fields)
  }
  const answer = receipt?.answer ?? optimisticResponse(waiting, visibleCache())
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
  if (seen !== undefined) seenVersions.see(getGathering, cacheWith([marked]).gathering(gatheringId, marked.params, seen))
}

/**
 * Enables offline support and opens the last user's store, so that the app can start offline.
 * @param holds returns whether a command contains user input that must be kept if it is rejected
 * @param covers returns whether an operation is cached or queued, on any page
 */
export function startOffline(holds: typeof hasUserInput, covers: (operation: Operation) => boolean): void {
  hasUserInput = holds
  const before = loadLocal('account')
  if (before !== null) void openAccountStore(before)
  registerOfflineAdapter({
    covers,
    ready: async () => (await waitForStore()) !== undefined,
    waiting: () => countDrafts() + getSyncState().waiting.length + getSyncState().told.filter(isRejectedInput).length,
    forget: deleteOfflineData,
    isAway,
    isPending: (params) =>
      recordIdsOf(params).some((id) => getSyncState().waiting.some((command) => recordIdsOf(command.params).includes(id))),
    act,
    answer: async (operation, input) => {
      markCacheUsed()
      await waitForStore()
      const answer = findNewestAnswer(operation, input)
      seenVersions.see(operation, answer)
      return answer
    },
    ahead(operation, input, answer, postId) {
      // The first response can arrive before the store is open.
      void waitForStore().then(() => postId === currentPostId() && rememberResponse(operation, input, answer))
      const gathering = operation.id === getGathering.id ? (answer as GatheringDetail) : undefined
      const optimistic =
        gathering === undefined ? answer : (visibleCache().gathering(gathering.id, input.params ?? {}, gathering) ?? answer)
      seenVersions.see(operation, optimistic)
      return optimistic
    },
  })
  onResponseTiming(handleResponseTiming)
  // At startup, the server can report an ended session before the store has opened.
  onSignedOut(() => void waitForStore().then((store) => store?.keepPosts([]).then(reloadAndNotifyTabs, () => {})))
  onOtherTabChange(handleOtherTabChange)
  window.addEventListener('online', () => void sync())
  window.addEventListener('offline', () => handleResponseTiming(undefined))
  document.addEventListener('visibilitychange', handleVisibilityChange)
}
