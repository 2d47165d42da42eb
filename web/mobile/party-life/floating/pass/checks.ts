/**
 * In-memory list of this device's door checks for each gathering. Only the outbox command outlives the app, and it holds no pass data
 * except the presented text.
 */
import { putDoorCheck } from '#contract/party-life/passes'
import type { Verdict } from '#pass'
import type { PendingCommand } from '../../../../shared/offline/syncProtocol.ts'

export interface LocalDoorCheck {
  id: string
  /** Undefined if the pass was not signed by a trusted issuer. */
  copyId: string | undefined
  name: string
  branch: string
  admitted: boolean
  /** Time by the device clock. */
  at: string
}

const checksByGathering = new Map<string, readonly LocalDoorCheck[]>()

/** Returns a gathering's checks, newest first. */
export const getLocalChecks = (gatheringId: string): readonly LocalDoorCheck[] => checksByGathering.get(gatheringId) ?? []

/** Adds a check, replacing any with the same ID. */
export function saveCheck(gatheringId: string, check: LocalDoorCheck): void {
  checksByGathering.set(gatheringId, [check, ...getLocalChecks(gatheringId).filter(({ id }) => id !== check.id)])
}

export function removeCheck(gatheringId: string, checkId: string): void {
  checksByGathering.set(
    gatheringId,
    getLocalChecks(gatheringId).filter(({ id }) => id !== checkId),
  )
}

interface DoorCheckBody {
  presented: string
  deviceAt: string
  admitted: boolean
  name?: string
}

/** Returns a gathering's checks that are still in the outbox. */
export const getQueuedChecks = (waiting: readonly PendingCommand[], gatheringId: string): (DoorCheckBody & { id: string })[] =>
  waiting
    .filter(({ operation, params }) => operation === putDoorCheck.id && params['gatheringId'] === gatheringId)
    .map(({ params, body }) => ({ ...(body as DoorCheckBody), id: params['checkId'] ?? '' }))

/** Extracts the holder's details from a verdict. */
export const getHolderDetails = ({ pass }: Verdict): Pick<LocalDoorCheck, 'copyId' | 'name' | 'branch'> => ({
  copyId: pass?.copyId,
  name: pass?.name ?? '',
  branch: pass?.branch ?? '',
})
