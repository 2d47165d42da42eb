/** Turns an API call into an offline command, and builds the optimistic response for the page. */
import { askLeave, putAttendance, signInToGathering } from '#contract/party-life/attendance'
import { getGathering } from '#contract/party-life/meetings'
import type { Operation } from '#contract/operation'
import { documents, keyOf } from '#contract/portal/sync'
import type { AnyInput } from '../client.ts'
import { newId } from '../device.ts'
import type { OfflineCache } from './offlineCache.ts'
import type { PendingCommand } from './syncProtocol.ts'
import { getSyncState } from './syncState.ts'
import type { GatheringDetail } from './predict.ts'

const maxSeenEntries = 60

/** The gathering versions recently shown to the user. They are the base for three-way merges. */
export class SeenVersions {
  readonly #seen = new Map<string, GatheringDetail>()

  see(operation: Operation, answer: unknown): void {
    if (operation.id !== getGathering.id || answer === undefined) return
    const gathering = answer as GatheringDetail
    for (const name of [`${gathering.id} ${gathering.version}`, gathering.id]) {
      this.#seen.delete(name)
      this.#seen.set(name, gathering)
    }
    for (const name of this.#seen.keys()) {
      if (this.#seen.size <= maxSeenEntries) break
      this.#seen.delete(name)
    }
  }

  /** Returns this version of a gathering, or else the one shown last. */
  of(gatheringId: string, version: unknown): GatheringDetail | undefined {
    return this.#seen.get(`${gatheringId} ${String(version)}`) ?? this.#seen.get(gatheringId)
  }
}

/** Returns the merge base: the values that the user saw for the data that the command changes. */
function mergeBaseOf(operation: Operation, { params = {}, body }: AnyInput, sights: SeenVersions): unknown {
  const { version, rows } = (body ?? {}) as { version?: number; rows?: { memberId: string }[] }
  const gathering = sights.of(params['gatheringId'] ?? '', version)
  if (gathering === undefined) return undefined
  if (operation.id === putAttendance.id) {
    const marked = new Set(rows?.map(({ memberId }) => memberId))
    return gathering.roster.filter(({ memberId }) => marked.has(memberId)).map(({ memberId, state }) => ({ memberId, state }))
  }
  return version === undefined ? undefined : documents[operation.id]?.content(gathering)
}

/** Builds the offline command for an API call. */
export function createCommand(
  operation: Operation,
  input: AnyInput,
  { postId, sights }: { postId: string | null; sights: SeenVersions },
): Omit<PendingCommand, 'seq'> {
  const base = mergeBaseOf(operation, input, sights)
  return {
    id: newId(),
    operation: operation.id,
    params: input.params ?? {},
    body: input.body,
    ...(base === undefined ? {} : { base }),
    postId,
    deviceAt: new Date().toISOString(),
    offsetMs: getSyncState().offsetMs,
  }
}

/** Returns whether `now` is a resubmission of `before`. A roll call counts only if it marks all the earlier members again. */
export function isResubmission(
  before: Pick<PendingCommand, 'operation' | 'params' | 'body'>,
  now: Pick<PendingCommand, 'operation' | 'params' | 'body'>,
): boolean {
  if (before.operation !== now.operation || keyOf(before) !== keyOf(now)) return false
  if (now.operation !== putAttendance.id) return true
  const marked = new Set((now.body as Marks).rows.map(({ memberId }) => memberId))
  return (before.body as Marks).rows.every(({ memberId }) => marked.has(memberId))
}

interface Marks {
  rows: readonly { memberId: string }[]
}

/** Returns the optimistic response for a pending command. */
export function optimisticResponse(command: PendingCommand, cache: OfflineCache): unknown {
  const { gatheringId = '', memberId = '' } = command.params
  if (command.operation === askLeave.id) return { done: true }
  if (command.operation === signInToGathering.id) {
    const { how, deviceAt } = command.body as { how: string; deviceAt: string }
    return { memberId, state: how === 'CODE' ? 'PRESENT_ONSITE' : 'PRESENT_ONLINE', confirmedAt: deviceAt, repeated: false }
  }
  return cache.answerTo(command) ?? cache.gathering(gatheringId, command.params) ?? { done: true }
}
