/**
 * Runs heavy reads on a PostgreSQL standby. A read goes there only when the standby has replayed everything that was committed before the
 * read began, so results are never stale. Otherwise, and whenever the standby fails, the read runs on the primary.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Context } from './context.ts'
import { isDatabaseUnavailable, isTransactionConflict, type Pool, sql } from './database.ts'
import { transact, type TransactOptions } from './transact.ts'

const maxReplayWaitMilliseconds = 500
const pollMilliseconds = 10
/** After a failure or too much lag, the standby is skipped for this long, so that reads do not each wait for it. */
const skipMilliseconds = 5000

export class StandbyReader {
  readonly #primary: Pool
  readonly #standby: Pool | undefined
  readonly #onRead: (server: 'standby' | 'primary') => void
  #skipUntil = 0

  /** @param standby with the same role as `primary`; undefined: all reads run on the primary @param onRead for metrics */
  constructor(primary: Pool, standby: Pool | undefined, onRead: (server: 'standby' | 'primary') => void) {
    this.#primary = primary
    this.#standby = standby
    this.#onRead = onRead
  }

  /**
   * Runs `work` in one transaction. It may run twice.
   * @throws Error if `work` audits or emits an event, also without a standby, so that the mistake shows in every test
   */
  async read<T>(work: (ctx: Context) => Promise<T>, options: TransactOptions = {}): Promise<T> {
    const run = (pool: Pool) => transact(pool, (ctx) => runReadOnly(ctx, work), { ...options, reads: true, snapshot: true })
    const standby = this.#standby
    if (standby === undefined) return run(this.#primary)
    if (Date.now() >= this.#skipUntil) {
      try {
        if (await this.#waitForReplay(standby)) {
          const result = await run(standby)
          this.#onRead('standby')
          return result
        }
      } catch (error) {
        // A standby cancels a query that conflicts with replay, and reports a serialization failure.
        if (!isDatabaseUnavailable(error) && !isTransactionConflict(error)) throw error
      }
      this.#skipUntil = Date.now() + skipMilliseconds
    }
    this.#onRead('primary')
    return run(this.#primary)
  }

  /** @returns false if the server is behind, cannot be used, or is not a standby */
  async #waitForReplay(standby: Pool): Promise<boolean> {
    const { lsn } = await transact(this.#primary, (ctx) => ctx.get(sql<{ lsn: string }>`select pg_current_wal_flush_lsn()::text as lsn`), {
      reads: true,
    })
    const replayed = sql<{ isCurrent: boolean | null }>`
      select case when pg_is_in_recovery() then pg_last_wal_replay_lsn() >= ${lsn}::pg_lsn end as is_current`
    for (const until = Date.now() + maxReplayWaitMilliseconds; Date.now() < until; await sleep(pollMilliseconds)) {
      const { isCurrent } = await transact(standby, (ctx) => ctx.get(replayed), { reads: true }).catch(() => ({ isCurrent: null }))
      if (isCurrent !== false) return isCurrent === true
    }
    return false
  }

  async close(): Promise<void> {
    await this.#standby?.end()
  }
}

async function runReadOnly<T>(ctx: Context, work: (ctx: Context) => Promise<T>): Promise<T> {
  const [, result] = await Promise.all([ctx.query(sql`set transaction read only`), work(ctx)])
  if (ctx.wrote) throw new Error('a read that may run on a standby must not audit or emit events')
  return result
}
