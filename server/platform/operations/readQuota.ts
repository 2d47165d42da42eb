/**
 * Reads of personal records by officers are audited and have a daily quota. Reading more requires an export, which needs two-person
 * approval.
 */
import type { Operation, ReturnsOf } from '#contract/operation'
import { isOffice, maxPeoplePerDay } from '#contract/roles'
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'
import { DomainError } from '../runtime/errors.ts'
import { type Call, type ConcurrencyLimit, handle, type RouteHandler } from './handle.ts'
import { hashOf } from '../runtime/hash.ts'

const quotaExceededError = () =>
  new DomainError('TOO_MANY_ATTEMPTS', {
    retryAfter: 3600,
    sentence: {
      zh: `今日查阅人数已达上限（${maxPeoplePerDay}人），请明日再试。建议按姓名搜索或缩小范围。`,
      en: `You have reached today’s limit of ${maxPeoplePerDay} personal records. Try again tomorrow, searching by name or in a narrower scope.`,
    },
  })

/**
 * Counts these rows against the account's daily quota (Asia/Shanghai); false if they do not fit. Repeating a request is free. The
 * count is in the database, so it holds across processes and restarts, and is undone by a rollback.
 * @param kind the quota's name
 * @param request identifies the request
 * @param limit rows per day
 */
export async function consumeDailyQuota(ctx: Context, kind: string, request: unknown, rows: number, limit: number): Promise<boolean> {
  if (rows === 0) return true
  if (rows > limit) return false
  const requestHash = String(hashOf([ctx.account.id, request]).readBigInt64BE())
  await ctx.endSnapshot()
  const counted = await ctx.find(sql`
    insert into platform.daily_quota as q (account_id, kind, day, used, requests)
    values (${ctx.account.id}, ${kind}, (${ctx.now}::timestamptz at time zone 'Asia/Shanghai')::date, ${rows}, array[${requestHash}::bigint])
    on conflict (account_id, kind, day) do update set
      used = q.used + case when q.requests @> excluded.requests then 0 else excluded.used end,
      requests = case when q.requests @> excluded.requests then q.requests else q.requests || excluded.requests end
    where q.requests @> excluded.requests or q.used + excluded.used <= ${limit}
    returning true`)
  return counted !== undefined
}

/** @throws DomainError TOO_MANY_ATTEMPTS, which is audited */
async function enforceReadQuota(ctx: Context, { id }: Operation, { node, params, query }: Call<Operation>, people: number): Promise<void> {
  if (await consumeDailyQuota(ctx, 'read', [id, params, query], people, maxPeoplePerDay)) return
  ctx.writeDespiteRollback((again) => again.audit({ operation: id, county: node.county, subjectId: node.id, rows: 0 }))
  throw quotaExceededError()
}

/**
 * Like `handle`, for an operation that reads personal records. Only reads in an officer post are audited.
 * @param demo disables the quota, because all visitors share a dozen accounts
 * @param countPeople counts the people in a response; default: its `items`, or one. Return undefined to skip the audit.
 */
export function handleAuditedRead<O extends Operation>(
  operation: O,
  { demo }: { demo: boolean },
  work: (ctx: Context, call: Call<O>) => Promise<ReturnsOf<O>>,
  countPeople: (response: ReturnsOf<O>, ctx: Context, call: Call<O>) => number | undefined = countItems,
  limit?: ConcurrencyLimit,
): RouteHandler {
  return handle(
    operation,
    async (ctx, call) => {
      const response = await work(ctx, call)
      const people = isOffice(ctx.post.role) ? countPeople(response, ctx, call) : undefined
      if (people === undefined) return response
      ctx.audit({ operation: operation.id, county: call.node.county, subjectId: call.node.id, rows: people })
      if (!demo) await enforceReadQuota(ctx, operation, call, people)
      return response
    },
    limit,
  )
}

function countItems(response: unknown): number {
  const { items } = response as { items?: readonly unknown[] }
  return items?.length ?? 1
}
