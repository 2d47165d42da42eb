/**
 * Reads of personal records by officers are audited and have a daily quota. Reading more requires an export, which needs two-person
 * approval.
 */
import type { Operation, ReturnsOf } from '#contract/operation'
import { isOffice } from '#contract/roles'
import type { Context } from '../db/context.ts'
import { DomainError } from '../runtime/errors.ts'
import { type Call, handle, type RouteHandler } from './handle.ts'
import { hashOf } from '../runtime/hash.ts'

/** People per day, counted once for each page on which they appear. */
const mostADay = 5000

const enough = () =>
  new DomainError('TOO_MANY_ATTEMPTS', {
    retryAfter: 3600,
    sentence: {
      zh: `今天您已查看${mostADay}人的资料，明天可以继续。请按姓名查找，或只看需要的范围。`,
      en: `You have read the records of ${mostADay} people today; go on tomorrow. Look for a name, or read only the place you need.`,
    },
  })

const [hours, day] = [3_600_000, 86_400_000]
/** The day in Asia/Shanghai, as a number. */
let today = 0
/** Today's usage per account. Counted in this process, so that reads need no extra query. */
let taken = new Map<string, { sum: number; whats: Set<string> }>()

/**
 * Counts these rows against the account's daily quota (Asia/Shanghai); false if they do not fit. Repeating a request is free.
 * @param kind the quota's name
 * @param what identifies the request
 * @param most rows per day
 */
export function isWithinDay(ctx: Context, kind: string, what: unknown, rows: number, most: number): boolean {
  const now = Math.floor((ctx.now.getTime() + 8 * hours) / day)
  if (now !== today) [today, taken] = [now, new Map()]
  const key = `${kind} ${ctx.account.id}`
  const mine = taken.get(key) ?? { sum: 0, whats: new Set() }
  const asked = hashOf(what).toString('base64url')
  if (rows === 0 || mine.whats.has(asked)) return true
  if (mine.sum + rows > most) return false
  mine.sum += rows
  mine.whats.add(asked)
  taken.set(key, mine)
  return true
}

/** @throws DomainError TOO_MANY_ATTEMPTS, which is audited */
function refuseTooMany(ctx: Context, { id }: Operation, { node, params, query }: Call<Operation>, people: number): void {
  if (isWithinDay(ctx, 'read', [id, params, query], people, mostADay)) return
  ctx.writeDespiteRollback((again) => again.audit({ operation: id, county: node.county, subjectId: node.id, rows: 0 }))
  throw enough()
}

/**
 * Like `handle`, for an operation that reads personal records. Only reads in an officer post are audited.
 * @param demo disables the quota, because all visitors share a dozen accounts
 * @param peopleIn counts the people in a response; default: its `items`, or one. Return undefined to skip the audit.
 */
export function handleReading<O extends Operation>(
  operation: O,
  { demo }: { demo: boolean },
  work: (ctx: Context, call: Call<O>) => Promise<ReturnsOf<O>>,
  peopleIn: (answer: ReturnsOf<O>, ctx: Context, call: Call<O>) => number | undefined = itemsOf,
): RouteHandler {
  return handle(operation, async (ctx, call) => {
    const answer = await work(ctx, call)
    const people = isOffice(ctx.post.role) ? peopleIn(answer, ctx, call) : undefined
    if (people === undefined) return answer
    ctx.audit({ operation: operation.id, county: call.node.county, subjectId: call.node.id, rows: people })
    if (!demo) refuseTooMany(ctx, operation, call, people)
    return answer
  })
}

function itemsOf(answer: unknown): number {
  const { items } = answer as { items?: readonly unknown[] }
  return items?.length ?? 1
}
