/** Erases the cases that a granted request had to keep, once the reason has ended. Source: 个人信息保护法 Art.47. */
import type { ErasureOutcome } from '#contract/portal/privacy'
import { type Context, forEachItem, type Job, sql } from '#platform'
import { eraseUnlessKept } from './erase.ts'
import { type Keys, listCases, type OwnCase, wasOpenedBy } from './erasurePlan.ts'
import { formRepliesHook } from './formReplies.ts'
import { recordErasure } from './journal.ts'
import { isKeptCaseSql } from './outcomeViews.ts'

interface GrantedRequest {
  id: string
  accountId: string
  createdAt: string
}

interface KeptCase {
  id: string
  accountId: string
}

/** Queues the cases by id, in the journal, so that the queue outlasts a closure and a restore. */
export async function queueKeptCases(ctx: Context, { id, accountId, createdAt }: GrantedRequest, kept: readonly OwnCase[]): Promise<void> {
  for (const own of kept)
    if (wasOpenedBy(own, new Date(createdAt)))
      await recordErasure(ctx, { id: own.detail.id, kind: 'KEPT_CASE', targetId: accountId, category: own.category })
  await ctx.query(sql`update privacy.request set has_queued_cases = true where id = ${id}`)
}

/** Queues the cases that the answer names, for a request that was completed without queuing them, as by `reapplyErasures`. */
async function queueFromOutcome(ctx: Context, keys: Keys, request: GrantedRequest & { outcome: ErasureOutcome }): Promise<void> {
  await queueKeptCases(ctx, request, await listCases(ctx, keys, isKeptCaseSql(request.outcome)))
}

/** Erases the form reply of a kept approval, if that approval is erased. */
export async function eraseKeptReply(ctx: Context, keys: Keys, { id, accountId }: KeptCase): Promise<void> {
  await ctx.hooks.find(formRepliesHook)?.erase(ctx, keys, accountId, id)
}

/** Runs at 02:40 in Asia/Shanghai. */
export const eraseKeptCasesJob = (keys: Keys): Job => ({
  name: 'privacy.eraseKeptCases',
  cron: '40 18 * * *',
  slow: true,
  async steps(within) {
    const requests = await within((ctx) =>
      ctx.query(sql<GrantedRequest & { outcome: ErasureOutcome }>`
        select id, account_id, created_at, outcome from privacy.request where state = 'DONE' and outcome is not null and not has_queued_cases`),
    )
    await forEachItem(within, requests, (request) => within((ctx) => queueFromOutcome(ctx, keys, request)))
    const closed = await within((ctx) => {
      const hasReply = ctx.hooks.find(formRepliesHook)?.existsSql(sql`e.id`) ?? sql`false`
      return ctx.query(sql<KeptCase>`
        select e.id, e.target_id as account_id from privacy.erasure e join cases.case k on k.id = e.id
        where e.kind = 'KEPT_CASE' and k.closed_on is not null and (k.key_sealed is not null or ${hasReply})`)
    })
    await forEachItem(within, closed, (kept) =>
      within(async (ctx) => {
        await ctx.query(sql`select from cases.case where id = ${kept.id} for update`)
        await eraseUnlessKept(ctx, keys, await listCases(ctx, keys, sql`k.id = ${kept.id}`))
        await eraseKeptReply(ctx, keys, kept)
      }),
    )
  },
})
