/**
 * In-memory list of this device's door checks for each gathering. Only the outbox command outlives the app, and it holds no pass data
 * except the presented text.
 */
import { putDoorCheck } from '#contract/party-life/passes'
import type { Verdict } from '#pass'
import type { Waiting } from '../../../../shared/offline/exchange.ts'

export interface Check {
  id: string
  /** Undefined if the pass was not signed by a trusted issuer. */
  copyId: string | undefined
  name: string
  branch: string
  admitted: boolean
  /** Time by the device clock. */
  at: string
}

const made = new Map<string, readonly Check[]>()

/** Returns a gathering's checks, newest first. */
export const checksOf = (gatheringId: string): readonly Check[] => made.get(gatheringId) ?? []

/** Adds a check, replacing any with the same ID. */
export function keepCheck(gatheringId: string, check: Check): void {
  made.set(gatheringId, [check, ...checksOf(gatheringId).filter(({ id }) => id !== check.id)])
}

export function dropCheck(gatheringId: string, checkId: string): void {
  made.set(
    gatheringId,
    checksOf(gatheringId).filter(({ id }) => id !== checkId),
  )
}

interface Sent {
  presented: string
  deviceAt: string
  admitted: boolean
  name?: string
}

/** Returns a gathering's checks that are still in the outbox. */
export const waitingOf = (waiting: readonly Waiting[], gatheringId: string): (Sent & { id: string })[] =>
  waiting
    .filter(({ operation, params }) => operation === putDoorCheck.id && params['gatheringId'] === gatheringId)
    .map(({ params, body }) => ({ ...(body as Sent), id: params['checkId'] ?? '' }))

/** Extracts the holder's details from a verdict. */
export const whoIn = ({ pass }: Verdict): Pick<Check, 'copyId' | 'name' | 'branch'> => ({
  copyId: pass?.copyId,
  name: pass?.name ?? '',
  branch: pass?.branch ?? '',
})
