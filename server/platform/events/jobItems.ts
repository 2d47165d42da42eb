/** Loops for jobs, in which one failing item never stops the others. Failures are logged, and stored for the status page. */
import { AsyncLocalStorage } from 'node:async_hooks'
import type { Logger } from 'pino'
import { cut } from '#contract/characters'
import type { Context } from '../db/context.ts'
import { isDatabaseUnavailable, isOverload, type RawBuilder, sql } from '../db/database.ts'
import { isStorageUnavailable } from '../files/storage.ts'
import type { RunInTransaction } from '../operations/handle.ts'
import { summarizeError } from '../runtime/log.ts'

export interface JobRun {
  name: string
  log?: Logger
  hasFailedItems?: true
}

/** Set by `runJobBatch`. Outside a job, the loops throw the first error. */
export const currentRun = new AsyncLocalStorage<JobRun>()

interface Item {
  /** Administrators see it, so it must be neither personal data nor a secret. */
  id: string
}

/** Such an error is not the item's fault, so the queue retries the whole job. */
const isTransient = (error: unknown): boolean => isDatabaseUnavailable(error) || isOverload(error) || isStorageUnavailable(error)

/** Calls `work`, which opens its own transactions, for each item. @returns the items that failed */
export async function forEachItem<T extends Item>(within: RunInTransaction, items: readonly T[], work: (item: T) => unknown): Promise<T[]> {
  const run = currentRun.getStore()
  const failed: T[] = []
  for (const item of items) {
    try {
      await work(item)
    } catch (error) {
      if (run === undefined || isTransient(error)) throw error
      failed.push(item)
      run.hasFailedItems = true
      run.log?.error({ job: run.name, item: item.id, error }, 'an item failed; the job continues')
      await within((ctx) =>
        ctx.query(sql`
          insert into platform.job_failure (job, item, error, failed_at) values (${run.name}, ${item.id}, ${cut(summarizeError(error), 400)}, ${ctx.now})
          on conflict (job, item) do update set error = excluded.error, failed_at = excluded.failed_at`),
      )
    }
  }
  const succeeded = items.filter((item) => !failed.includes(item))
  if (succeeded.length > 0) await within((ctx) => clearFailures(ctx, succeeded))
  return failed
}

/** `forEachItem` inside one transaction. A failed item's writes, events and audit rows are rolled back. */
export const forEachInSavepoint = <T extends Item>(
  ctx: Context,
  items: readonly T[],
  work: (part: Context, item: T) => Promise<unknown>,
): Promise<T[]> =>
  forEachItem(
    (step) => step(ctx),
    items,
    (item) => withSavepoint(ctx, (part) => work(part, item)),
  )

/** For set-based work: tries all items together, and one by one only if that fails. */
export async function forAllInSavepoint<T extends Item>(
  ctx: Context,
  items: readonly T[],
  work: (part: Context, some: readonly T[]) => Promise<unknown>,
): Promise<void> {
  if (items.length === 0) return
  try {
    await withSavepoint(ctx, (part) => work(part, items))
  } catch (error) {
    if (isTransient(error)) throw error
    await forEachInSavepoint(ctx, items, (part, item) => work(part, [item]))
    return
  }
  await clearFailures(ctx, items)
}

/** SQL: skips items that failed in this job in the last 30 minutes. They stay due, and would otherwise fill every batch. */
export const notRecentlyFailed = (idColumn: string): RawBuilder<boolean> => sql<boolean>`
  ${sql.ref(idColumn)}::text <> all(array(
    select item from platform.job_failure where job = ${currentRun.getStore()?.name ?? ''} and failed_at > platform.now() - interval '30 minutes'))`

const clearFailures = (ctx: Context, items: readonly Item[]) =>
  ctx.query(
    sql`delete from platform.job_failure where job = ${currentRun.getStore()?.name ?? ''} and item = any(${items.map(({ id }) => id)}::text[])`,
  )

/** Rolls back the writes, events and audit rows of `work` when it throws. `ctx.as` alone does so only for a DomainError. */
export async function withSavepoint<T>(ctx: Context, work: (part: Context) => Promise<T>): Promise<T> {
  await ctx.query(sql`savepoint item`)
  try {
    return await ctx.as(ctx.caller, work)
  } catch (error) {
    await ctx.query(sql`rollback to savepoint item`)
    throw error
  } finally {
    await ctx.query(sql`release savepoint item`)
  }
}
