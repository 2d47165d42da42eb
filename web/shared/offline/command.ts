/** Turns an API call into an offline command, and builds the optimistic response for the page. */
import { askLeave, putAttendance, signInToGathering } from '#contract/party-life/attendance'
import { getGathering } from '#contract/party-life/meetings'
import type { Operation } from '#contract/operation'
import { documents, keyOf } from '#contract/portal/sync'
import type { AnyInput } from '../client.ts'
import { newId } from '../device.ts'
import type { Shelf } from './answer.ts'
import type { Waiting } from './exchange.ts'
import type { Whole } from './predict.ts'

const most = 60

/** The gathering versions recently shown to the user. They are the base for three-way merges. */
export class Sights {
  readonly #seen = new Map<string, Whole>()

  see(operation: Operation, answer: unknown): void {
    if (operation.id !== getGathering.id || answer === undefined) return
    const whole = answer as Whole
    for (const name of [`${whole.id} ${whole.version}`, whole.id]) {
      this.#seen.delete(name)
      this.#seen.set(name, whole)
    }
    for (const name of this.#seen.keys()) {
      if (this.#seen.size <= most) break
      this.#seen.delete(name)
    }
  }

  /** Returns this version of a gathering, or else the one shown last. */
  of(gatheringId: string, version: unknown): Whole | undefined {
    return this.#seen.get(`${gatheringId} ${String(version)}`) ?? this.#seen.get(gatheringId)
  }
}

/** Returns the merge base: the values that the user saw for the data that the command changes. */
function baseOf(operation: Operation, { params = {}, body }: AnyInput, sights: Sights): unknown {
  const { version, rows } = (body ?? {}) as { version?: number; rows?: { memberId: string }[] }
  const whole = sights.of(params['gatheringId'] ?? '', version)
  if (whole === undefined) return undefined
  if (operation.id === putAttendance.id) {
    const marked = new Set(rows?.map(({ memberId }) => memberId))
    return whole.roster.filter(({ memberId }) => marked.has(memberId)).map(({ memberId, state }) => ({ memberId, state }))
  }
  return version === undefined ? undefined : documents[operation.id]?.content(whole)
}

/** Builds the offline command for an API call. */
export function actFor(
  operation: Operation,
  input: AnyInput,
  { postId, sights }: { postId: string | null; sights: Sights },
): Omit<Waiting, 'seq'> {
  const base = baseOf(operation, input, sights)
  return {
    id: newId(),
    operation: operation.id,
    params: input.params ?? {},
    body: input.body,
    ...(base === undefined ? {} : { base }),
    postId,
    deviceAt: new Date().toISOString(),
    offsetMs: null,
  }
}

/** Returns whether `now` is a resubmission of `before`. A roll call counts only if it marks all the earlier members again. */
export function isDoneAgain(
  before: Pick<Waiting, 'operation' | 'params' | 'body'>,
  now: Pick<Waiting, 'operation' | 'params' | 'body'>,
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
export function answerOf(act: Waiting, shelf: Shelf): unknown {
  const { gatheringId = '', memberId = '' } = act.params
  if (act.operation === askLeave.id) return { done: true }
  if (act.operation === signInToGathering.id) {
    const { how, deviceAt } = act.body as { how: string; deviceAt: string }
    return { memberId, state: how === 'CODE' ? 'PRESENT_ONSITE' : 'PRESENT_ONLINE', confirmedAt: deviceAt, repeated: false }
  }
  return shelf.answerTo(act) ?? shelf.gathering(gatheringId, act.params) ?? { done: true }
}
