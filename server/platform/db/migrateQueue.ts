/** Runs the job queue's own migrations (graphile-worker) inside the transaction of the upgrade. */
import { runMigrations } from 'graphile-worker'
import pg from 'pg'

const transactionControl = new Set(['begin', 'commit', 'rollback'])

/**
 * The library takes only a pool and commits each of its migrations, so it gets a pool that lends the upgrade's connection and ignores transaction
 * control. Each statement has a savepoint, because the library detects an empty database by a query that fails.
 * @param client inside a transaction, which the caller rolls back when this throws
 */
export async function migrateQueue(client: pg.Client): Promise<void> {
  async function query(statement: string | pg.QueryConfig, values?: unknown[]): Promise<pg.QueryResult | undefined> {
    if (typeof statement === 'string' && transactionControl.has(statement)) return undefined
    await client.query('savepoint queue')
    try {
      return await client.query(statement, values)
    } catch (error) {
      await client.query('rollback to savepoint queue')
      throw error
    } finally {
      await client.query('release savepoint queue')
    }
  }
  // The library warns about a pool without these two listeners.
  const pool = new pg.Pool().on('error', () => {}).on('connect', () => {})
  await runMigrations({ pgPool: Object.assign(pool, { connect: () => Promise.resolve({ query, release() {} }) }) })
}
