/**
 * Runs an operation inside an open transaction, with the steps of a request: validate the URL → authorize → validate the body → handle.
 * Used for offline commands, whose receipt is written in the same transaction.
 */
import type { Operation } from '#contract/operation'
import { authorize } from './authorize.ts'
import type { Caller } from '../db/caller.ts'
import type { Context } from '../db/context.ts'
import { DomainError } from '../runtime/errors.ts'
import type { ResponseExtras, Call, RouteHandler } from './handle.ts'
import type { Hierarchy } from '../db/hierarchy.ts'
import { validateUrl, validateResponse, validateBody } from './validate.ts'

export interface Asked {
  params?: Record<string, string>
  query?: Record<string, unknown>
  body?: unknown
  /** The caller's network, for rate-limiting failed attempts. */
  network?: string
}

/** @throws DomainError when rejected; the operation's writes are rolled back and `ctx` stays usable */
export type Perform = (ctx: Context, operation: Operation, caller: Caller, asked: Asked) => Promise<unknown>

const onlyJson = (): never => {
  throw new Error('an operation run with perform can only return JSON')
}
const bare = { cookie: onlyJson, bytes: onlyJson, kept: onlyJson } as ResponseExtras

/**
 * Runs calls of one batch operation, in a transaction whose `selves` lists all their callers. The handler rejects a call before writing, so
 * no rollback is needed.
 * @returns a result or an error per call, in order
 */
export type PerformTogether = (ctx: Context, operation: Operation, asked: readonly (Asked & { caller: Caller })[]) => Promise<unknown[]>

/**
 * @param handled evaluated lazily, because the handlers themselves depend on `perform`
 * @param checkAnswers validate every response against its schema (tests)
 */
export function performer(
  hierarchy: Hierarchy,
  handled: () => readonly RouteHandler[],
  checkAnswers: boolean,
): { perform: Perform; performTogether: PerformTogether } {
  let byId: Map<string, RouteHandler> | undefined
  const handlerOf = (operation: Operation): RouteHandler => {
    byId ??= new Map(handled().map((h) => [h.operation.id, h]))
    const h = byId.get(operation.id)
    if (h === undefined || h.kind === 'stream' || h.kind === 'steps') throw new Error(`${operation.id} cannot be performed`)
    return h
  }
  const judged = async (ctx: Context, operation: Operation, caller: Caller, { params = {}, query = {}, body, network = '' }: Asked) => {
    const address = validateUrl(operation, params, query, caller.language)
    const node = await authorize(operation, caller, address, (id) => hierarchy.find(ctx, id))
    const content = validateBody(operation, body, caller.language)
    return { ...address, body: content, node, caller, network, origin: '', answer: bare } as unknown as Call<Operation>
  }
  const check = (operation: Operation, outcome: unknown) => {
    if (checkAnswers && !(outcome instanceof DomainError)) validateResponse(operation, outcome)
    return outcome
  }
  return {
    perform: (ctx, operation, caller, asked) =>
      ctx.as(caller, async (part) => {
        const h = handlerOf(operation)
        const call = await judged(part, operation, caller, asked)
        const outcome =
          h.kind === 'batch' ? (await h.work(part, [call]))[0] : await (h as Extract<RouteHandler, { kind: 'one' }>).work(part, call)
        if (outcome instanceof DomainError) throw outcome
        return check(operation, outcome)
      }),
    async performTogether(ctx, operation, asked) {
      const h = handlerOf(operation)
      if (h.kind !== 'batch') throw new Error(`${operation.id} has no batch handler`)
      const calls = await Promise.all(
        asked.map(({ caller, ...rest }) => judged(ctx, operation, caller, rest).catch((error: unknown) => refusal(error))),
      )
      const open = calls.filter((call) => !(call instanceof DomainError)) as Call<Operation>[]
      const answers = open.length === 0 ? [] : await h.work(ctx, open)
      return calls.map((call) => (call instanceof DomainError ? call : check(operation, answers[open.indexOf(call)])))
    },
  }
}

/** @throws anything that is not a DomainError */
function refusal(error: unknown): DomainError {
  if (error instanceof DomainError) return error
  throw error
}
