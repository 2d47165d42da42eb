/** Runs work in a transaction. */
import { AsyncLocalStorage } from 'node:async_hooks'
import type pg from 'pg'
import { type Caller, anonymousCaller, ownRecordIds, rowSecuritySettings } from './caller.ts'
import { clockAhead } from '../runtime/clock.ts'
import { Context, flushAndCommit, type Pause } from './context.ts'
import { isTransactionConflict, type Pool, batchSocketWrites } from './database.ts'
import { DomainError } from '../runtime/errors.ts'
import { ErrorWithWrite } from './errorWithWrite.ts'

/** Whether the current async context is inside a transaction. */
const inTransaction = new AsyncLocalStorage<boolean>()

/**
 * Call before slow work: password hashing, images, documents, network calls. Inside a transaction, that work would hold a connection and
 * block every projection. Do it between two transactions (`handleInSteps`, `Job.steps`).
 * @throws Error inside a transaction
 */
export function assertNoTransaction(activity: string): void {
  if (inTransaction.getStore() === true) throw new Error(`${activity} inside a transaction: do it before or after`)
}

export interface TransactOptions {
  caller?: Caller
  /** Own-record ids that row-level security shows in addition to the scope. Default: the caller's. A batch lists all its callers'. */
  selves?: readonly string[]
  /** The work only reads (it may audit): without an audit row the response need not wait for the commit. */
  reads?: boolean
  /** All statements see the database as it was at the first one (`repeatable read`). A write fails if its row has changed since. */
  snapshot?: boolean
  /**
   * `once`: generic plans, for a few repeated lookups by key. `each`: custom plans, when parameters such as the scope's size matter; a
   * generic plan may scan two million rows to find fifteen in a small scope. Default: PostgreSQL decides.
   */
  planned?: 'once' | 'each'
  now?: Date
  /** Allows slow work inside the transaction, when the database has no other users yet (demo seeding). */
  alone?: boolean
  pause?: Pause | undefined
}

/**
 * Runs `work` in one transaction and commits. `begin` is sent with the first statement, and events and audit rows with the commit, so a
 * simple write takes two round trips.
 * @throws whatever `work` throws, after a rollback
 */
export async function transact<T>(pool: Pool, work: (ctx: Context) => Promise<T>, options: TransactOptions = {}): Promise<T> {
  const {
    caller = anonymousCaller,
    selves = ownRecordIds(caller),
    reads = false,
    snapshot = false,
    planned,
    pause,
    now = new Date(),
  } = options
  const settings = settingsSql(caller, selves, planned)
  const client = await pool.connect()
  const restartSql = snapshot ? `commit; begin; ${settings}` : undefined
  const ctx = new Context(client, caller, now, { plansAnew: planned === 'each', pause, hooks: pool.hooks, restartSql })
  let result: T | undefined
  let deferredError: DomainError | undefined
  try {
    batchSocketWrites(client)
    const opened = client.query(`begin${snapshot ? ' isolation level repeatable read' : ''}; ${settings}`)
    opened.catch(() => {})
    try {
      result = await inTransaction.run(options.alone !== true, () => work(ctx))
    } catch (error) {
      if (!(error instanceof DomainError) || !error.keepsWrites) throw error
      deferredError = error
    }
    await opened
    ctx.end()
    if (reads && !ctx.wrote && deferredError === undefined && ctx.closing === undefined) {
      void release(client, client.query('commit'))
      return result as T
    }
    await (ctx.closing ?? flushAndCommit(client, ctx))
  } catch (error) {
    ctx.end()
    // The commit that `last` has sent ends the transaction either way.
    await release(client, ctx.closing === undefined ? client.query('rollback') : ctx.closing.catch(() => {}))
    if (error instanceof DomainError && ctx.hasLasting) await transact(pool, (next) => next.doLasting(ctx), { caller })
    if (error instanceof ErrorWithWrite) await transact(pool, error.write, { caller })
    throw error
  }
  client.release()
  ctx.committed()
  if (deferredError !== undefined) throw deferredError
  return result as T
}

/** Releases the connection after its last statement, or discards it if that statement failed. */
function release(client: pg.PoolClient, last: Promise<unknown>): Promise<void> {
  return last.then(
    () => client.release(),
    () => client.release(true),
  )
}

/**
 * `transact` with retries after a deadlock, serialization failure or unique violation. The retry sees the other transaction's writes, so
 * two concurrent copies of a request create one record. It takes no snapshot, because a busy counter would conflict again.
 */
export async function transactWithRetry<T>(
  pool: Pool,
  work: (ctx: Context) => Promise<T>,
  options: TransactOptions = {},
  tries = 3,
): Promise<T> {
  try {
    return await transact(pool, work, options)
  } catch (error) {
    if (tries > 1 && isTransactionConflict(error)) return transactWithRetry(pool, work, { ...options, snapshot: false }, tries - 1)
    throw error
  }
}

/** SQL: the settings for row-level security, plan caching and the test clock. */
const settingsSql = (caller: Caller, selves: readonly string[], planned: TransactOptions['planned']): string =>
  [
    rowSecuritySettings(caller, selves),
    ...(planned === undefined ? [] : [`set local plan_cache_mode = ${planCacheMode[planned]}`]),
    ...(clockAhead() === 0 ? [] : [`set local app.clock = '${clockAhead() / 1000}'`]),
  ].join('; ')

const planCacheMode = { once: 'force_generic_plan', each: 'force_custom_plan' }
