/** Running work in a transaction of its own. */
import { AsyncLocalStorage } from 'node:async_hooks'
import type pg from 'pg'
import { type Caller, nobody, ownRecord, rowSecuritySettings } from './caller.ts'
import { clockAhead } from '../runtime/clock.ts'
import { Context, finish, type Pause } from './context.ts'
import { isCollision, type Pool, sendTogether } from './database.ts'
import { DomainError } from '../runtime/errors.ts'

/** Is a transaction open around the work that runs now? */
const around = new AsyncLocalStorage<boolean>()

/**
 * Said before anything slow: a password, a picture, a paper, a message to another machine. Inside a transaction it would hold a connection that
 * others wait for, and hold back every projection. Do it between two transactions (`handleInSteps`, `Job.steps`).
 * @throws Error inside a transaction
 */
export function assertNoTransaction(what: string): void {
  if (around.getStore() === true) throw new Error(`${what} inside a transaction: do it before or after`)
}

interface TransactOptions {
  caller?: Caller
  /** Whose own records row-level security shows, beside the caller's scope. Default: the caller's. A group names all of its callers. */
  selves?: readonly string[]
  /** The work only reads (it may audit): without an audit row the answer need not wait for the commit. */
  reads?: boolean
  /**
   * `once`: the same few statements over and over, each by key. `each`: what is asked for decides the way, as the size of a scope does; planned
   * for all scopes alike, fifteen rows of a small one are looked for along the order of two million.
   * Default: as PostgreSQL thinks best.
   */
  planned?: 'once' | 'each'
  now?: Date
  /** Nobody else uses the database yet: slow work may be done inside (the demo is put). */
  alone?: boolean
  pause?: Pause | undefined
}

/**
 * Runs `work` in one transaction and commits. Opening travels together with the first statement, and events, audit
 * and commit travel together: a simple write is two round trips.
 * @throws whatever `work` throws, after a rollback
 */
export async function transact<T>(pool: Pool, work: (ctx: Context) => Promise<T>, options: TransactOptions = {}): Promise<T> {
  const { caller = nobody, selves = ownRecord(caller), reads = false, planned, pause, now = new Date() } = options
  const client = await pool.connect()
  const ctx = new Context(client, caller, now, { plansAnew: planned === 'each', pause })
  let result: T | undefined
  let refusal: DomainError | undefined
  try {
    sendTogether(client)
    const opened = client.query(opening(caller, selves, planned))
    opened.catch(() => {})
    try {
      result = await around.run(options.alone !== true, () => work(ctx))
    } catch (error) {
      if (!(error instanceof DomainError) || !error.keepsWrites) throw error
      refusal = error
    }
    await opened
    ctx.end()
    if (reads && !ctx.wrote && refusal === undefined && ctx.closing === undefined) {
      void release(client, client.query('commit'))
      return result as T
    }
    await (ctx.closing ?? finish(client, ctx))
  } catch (error) {
    ctx.end()
    // What `last` has sent ends the transaction either way.
    await release(client, ctx.closing === undefined ? client.query('rollback') : ctx.closing.catch(() => {}))
    if (error instanceof DomainError && ctx.hasLasting) await transact(pool, (again) => again.doLasting(ctx), { caller })
    throw error
  }
  client.release()
  ctx.committed()
  if (refusal !== undefined) throw refusal
  return result as T
}

/** Gives the connection back when its last statement is done; one that failed is not used again. */
function release(client: pg.PoolClient, last: Promise<unknown>): Promise<void> {
  return last.then(
    () => client.release(),
    () => client.release(true),
  )
}

/**
 * `transact`, and again when another transaction came between: a deadlock, a serialization failure, or a key that another wrote at
 * the same moment. The second time the work sees what the other wrote, so a request that was sent twice at once is one record.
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
    if (tries > 1 && isCollision(error)) return transactWithRetry(pool, work, options, tries - 1)
    throw error
  }
}

/** Opens the transaction, tells row-level security who acts, how statements are planned, and what time it is when a test has set the clock. */
const opening = (caller: Caller, selves: readonly string[], planned: TransactOptions['planned']): string =>
  [
    'begin',
    rowSecuritySettings(caller, selves),
    ...(planned === undefined ? [] : [`set local plan_cache_mode = ${planCacheMode[planned]}`]),
    ...(clockAhead() === 0 ? [] : [`set local app.clock = '${clockAhead() / 1000}'`]),
  ].join('; ')

const planCacheMode = { once: 'force_generic_plan', each: 'force_custom_plan' }
