/** Serves API reads from the offline cache, with pending commands applied. */
import { listDuties } from '#contract/party-life/duties'
import { me as meOperation } from '#contract/portal/identity'
import { getGathering, isAsked, listGatherings, listMyGatherings } from '#contract/party-life/meetings'
import { listMembers } from '#contract/directory/members'
import { listNotifications } from '#contract/portal/notifications'
import type { Operation, ReturnsOf } from '#contract/operation'
import { isCommittee } from '#contract/roles'
import { getPlanBasis } from '#contract/party-life/plans'
import { keyOf } from '#contract/portal/sync'
import { isGatheringConfirmed } from '#rules'
import { containsText } from '#search'
import { dayOf } from '../dates.ts'
import { optimisticUpdatesFor } from './optimisticUpdates.ts'
import type { CacheEntry, CacheUpdate, CommandReceipt, PendingCommand } from './syncProtocol.ts'
import { type PredictionContext, isCommandForGathering, type ExpectedMembers, predictGathering, type GatheringDetail } from './predict.ts'

/** Cache entries by post ID and key. */
export type EntriesByPost = ReadonlyMap<string, ReadonlyMap<string, CacheEntry>>

export interface CacheRequest {
  params?: Record<string, string>
  query?: Record<string, unknown>
}

type Member = ReturnsOf<typeof listMembers>['items'][number]

/** A read-only view of the device's cached responses and pending commands. */
export class OfflineCache {
  readonly #kept: EntriesByPost
  readonly #waiting: readonly PendingCommand[]
  readonly #postId: string

  /** @param postId the user's current post, or an empty string if there is none */
  constructor(cached: EntriesByPost, pending: readonly PendingCommand[], postId: string) {
    this.#kept = cached
    this.#waiting = pending
    this.#postId = postId
  }

  /** Returns the cached response for a request, or undefined if there is none. */
  answer(operation: Operation, request: CacheRequest): unknown {
    const { params = {}, query = {} } = request
    switch (operation.id) {
      case getGathering.id:
        return this.gathering(params['gatheringId'] ?? '', params)
      case listGatherings.id:
        return this.#gatherings(params['organisationId'] ?? '', query)
      case listMyGatherings.id:
        return this.#mine(query)
      case listDuties.id:
        return this.#duties(params, query)
      case getPlanBasis.id:
        return this.#basis(params, query)
      case listNotifications.id:
        return this.#notices(query)
      case meOperation.id:
        return this.#me()
      default:
        return this.applyPending(operation.id, params, this.#exact(operation.id, params, query) ?? this.#exact(operation.id, params, {}))
    }
  }

  #exact(operation: string, params: Record<string, string>, query: Record<string, unknown>): unknown {
    return this.#kept.get(this.#postId)?.get(keyOf({ operation, params, query }))?.answer
  }

  /** Applies the updates of optimisticUpdates.ts to a response. Returns `known` itself if none concerns it. */
  applyPending(operation: string, params: Record<string, string>, known: unknown): unknown {
    const requestKey = keyOf({ operation, params })
    return this.#waiting
      .flatMap((command) => optimisticUpdatesFor(command, (id, where) => this.#exact(id, where, {})))
      .filter((change) => keyOf(change) === requestKey)
      .reduce((answer, { to }) => to(answer), known)
  }

  /** Returns the optimistic response to a command, for the record types in optimisticUpdates.ts. */
  answerTo(command: PendingCommand): unknown {
    const [first] = optimisticUpdatesFor(command, (id, where) => this.#exact(id, where, {}))
    return first === undefined
      ? undefined
      : this.applyPending(first.operation, first.params, this.#exact(first.operation, first.params, {}))
  }

  /** The current user is the same under every post, so search them all. */
  #me(): unknown {
    for (const entries of this.#kept.values()) {
      const found = entries.get(keyOf({ operation: meOperation.id }))
      if (found !== undefined) return found.answer
    }
    return undefined
  }

  /** Returns a gathering with pending commands applied. Pass `known` to start from a response that is newer than the cache. */
  gathering(gatheringId: string, params: Record<string, string>, known?: GatheringDetail): GatheringDetail | undefined {
    const cached = known ?? (this.#exact(getGathering.id, params, {}) as GatheringDetail | undefined)
    const organisationId = params['organisationId'] ?? ''
    const commands = this.#waiting.filter((command) => isCommandForGathering(command, gatheringId))
    return commands.length === 0 ? cached : predictGathering(cached, commands, this.#around(organisationId))
  }

  #people(organisationId: string): ExpectedMembers {
    const list = this.#exact(listMembers.id, { organisationId }, { limit: 200 }) as { items: Member[] } | undefined
    return (list?.items ?? []).map(({ id, name, stage }) => ({
      memberId: id,
      name,
      hasVote: stage === 'FULL',
      probationary: stage !== 'FULL',
    }))
  }

  #around(organisationId: string): PredictionContext {
    const user = this.#me() as ReturnsOf<typeof meOperation> | undefined
    const member = user?.member ?? undefined
    const post = user?.posts.find((each) => each.organisationId === organisationId)
    const acting = user?.posts.find(({ id }) => id === this.#postId)
    const aboveBranches = post !== undefined && isCommittee({ kind: post.organisationKind })
    return {
      // Only the server knows a committee's members.
      people: aboveBranches ? [] : this.#people(organisationId),
      county: post?.county ?? '',
      organisationName: post?.organisationName ?? '',
      aboveBranches,
      me: user === undefined || member === undefined ? undefined : { memberId: member.memberId, name: user.name },
      post: acting && { role: acting.role, isAtHome: acting.organisationId === organisationId },
    }
  }

  /** Lists a post's cached and locally planned gatherings, with pending commands applied, newest first. */
  #all(postId: string): GatheringDetail[] {
    const found = new Map<string, GatheringDetail>()
    for (const { operation, params, answer } of this.#kept.get(postId)?.values() ?? []) {
      if (operation !== getGathering.id) continue
      const gathering = this.gathering(params['gatheringId'] ?? '', params, answer as GatheringDetail)
      if (gathering !== undefined) found.set(gathering.id, gathering)
    }
    if (postId === this.#postId) {
      for (const { params } of this.#waiting) {
        const { gatheringId } = params
        if (gatheringId === undefined || found.has(gatheringId)) continue
        const gathering = this.gathering(gatheringId, params)
        if (gathering !== undefined) found.set(gathering.id, gathering)
      }
    }
    return [...found.values()].sort((a, b) => b.plannedStart.localeCompare(a.plannedStart) || b.id.localeCompare(a.id))
  }

  #gatherings(organisationId: string, query: Record<string, unknown>): unknown {
    if (this.#kept.get(this.#postId) === undefined) return undefined
    const { from = '', until = '9999', kind, state, q = '', limit = 50 } = query as Record<string, string | undefined> & { limit?: number }
    const items = this.#all(this.#postId).filter((row) => {
      const day = dayOf(new Date(row.plannedStart))
      const fits = kind === undefined || row.segments.some((segment) => segment.kind === kind)
      return (
        row.organisationId === organisationId &&
        day >= from &&
        day <= until &&
        fits &&
        (state === undefined || row.state === state) &&
        containsText(row.title, q)
      )
    })
    return { items: items.slice(0, limit), next: null }
  }

  #mine(query: Record<string, unknown>): unknown {
    const user = this.#me() as ReturnsOf<typeof meOperation> | undefined
    if (user === undefined) return undefined
    const { month, limit = 60 } = query as { month?: string; limit?: number }
    const memberId = user.member?.memberId
    const rows = new Map<string, GatheringDetail & { my: GatheringDetail['roster'][number] | null }>()
    // Process the current post last so that it wins, because it includes this device's changes.
    for (const postId of [...this.#kept.keys()].filter((id) => id !== this.#postId).concat(this.#postId)) {
      for (const gathering of this.#all(postId)) {
        const my = gathering.roster.find((row) => row.memberId === memberId)
        if (my !== undefined) rows.set(gathering.id, { ...gathering, my })
      }
    }
    const items = [...rows.values()]
      .filter(({ plannedStart }) => month === undefined || dayOf(new Date(plannedStart)).startsWith(month))
      .sort((a, b) => b.plannedStart.localeCompare(a.plannedStart))
      .slice(0, limit)
    const past = items.filter(({ state, my }) => isGatheringConfirmed(state) && isAsked(my))
    return {
      items,
      elsewhere: [],
      expected: past.length,
      present: past.filter(({ my }) => my?.state.startsWith('PRESENT') === true).length,
    }
  }

  #duties(params: Record<string, string>, query: Record<string, unknown>): unknown {
    const cached = this.#exact(listDuties.id, params, {}) as ReturnsOf<typeof listDuties> | undefined
    if (cached === undefined) return undefined
    const { from = '', dueFrom = '', until = '9999', state, ruleId } = query as Record<string, string | undefined>
    const items = cached.items.filter(
      (duty) =>
        duty.periodEnd >= from &&
        (duty.dueOn ?? duty.periodEnd) >= dueFrom &&
        duty.periodStart <= until &&
        (state === undefined || duty.state === state) &&
        (ruleId === undefined || duty.ruleId === ruleId),
    )
    return { items, next: null }
  }

  #basis(params: Record<string, string>, query: Record<string, unknown>): unknown {
    const cached = this.#exact(getPlanBasis.id, params, {}) as ReturnsOf<typeof getPlanBasis> | undefined
    if (cached === undefined) return undefined
    const { from = '', until = '9999' } = query as Record<string, string | undefined>
    return { ...cached, kits: cached.kits.filter(({ month }) => month >= from && month <= until) }
  }

  #notices(query: Record<string, unknown>): unknown {
    if (query['asking'] === 'true') return this.#exact(listNotifications.id, {}, query)
    const cached = this.#exact(listNotifications.id, {}, { limit: 30 }) as ReturnsOf<typeof listNotifications> | undefined
    if (cached === undefined) return undefined
    const { limit = 50, cursor } = query as { limit?: number; cursor?: string }
    return { ...cached, items: cursor === undefined ? cached.items.slice(0, limit) : [], next: null }
  }

  /**
   * Returns the cache update for a delivered command: the server's response, or else the command's predicted effect.
   * @param receipt its `answer` is the operation's response, or null if unknown
   */
  after(command: PendingCommand, receipt: { outcome: CommandReceipt['outcome']; answer: unknown }): CacheUpdate | undefined {
    const [change] = optimisticUpdatesFor(command, (id, where) => this.#exact(id, where, {}))
    if (change !== undefined) {
      const { operation, params } = change
      if (receipt.answer === null || receipt.answer === undefined) return undefined
      return { postId: command.postId ?? '', key: keyOf(change), entry: { operation, params, query: {}, answer: receipt.answer } }
    }
    const { organisationId, gatheringId } = command.params
    if (organisationId === undefined || gatheringId === undefined) return undefined
    const params = { organisationId, gatheringId }
    const key = keyOf({ operation: getGathering.id, params })
    const postId = command.postId ?? ''
    const cached = this.#kept.get(postId)?.get(key)?.answer as GatheringDetail | undefined
    const gathering = isGathering(receipt.answer)
      ? receipt.answer
      : receipt.outcome === 'DONE'
        ? predictGathering(cached, [command], this.#around(organisationId))
        : undefined
    return gathering === undefined
      ? undefined
      : { postId, key, entry: { operation: getGathering.id, params, query: {}, answer: gathering } }
  }
}

const isGathering = (answer: unknown): answer is GatheringDetail =>
  typeof answer === 'object' && answer !== null && 'roster' in answer && 'segments' in answer
