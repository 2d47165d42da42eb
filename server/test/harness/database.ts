/** Creates and copies databases on the test server. */
import { setTimeout as pause } from 'node:timers/promises'
import pg from 'pg'
import { clockAhead } from '#platform/clock'

export interface TestDatabase {
  /** The owner's connection URL. The database is migrated and empty. */
  url: string
  /** Drops the database, ending any open connections. */
  close(): Promise<void>
}

/** Returns the URL of another database with the same server and user. */
export function databaseUrl(url: string, name: string): string {
  const other = new URL(url)
  other.pathname = `/${name}`
  return other.href
}

async function withClient(url: string, work: (client: pg.Client) => Promise<unknown>): Promise<void> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  try {
    await work(client)
  } finally {
    await client.end()
  }
}

/** Copying a database's files is fifteen times faster than copying through the write-ahead log, on a server with durability turned off. */
const fileCopyStrategy = 'strategy file_copy'

/** Runs one statement outside a transaction, as `create database` requires. */
export const runStatement = (url: string, statement: string): Promise<void> => withClient(url, (client) => client.query(statement))

/** Makes `platform.now()` follow the clock as it is set now, also on the new connections of a test or a migration. */
export const syncDatabaseClock = (url: string): Promise<void> =>
  runStatement(databaseUrl(url, 'postgres'), `alter database ${new URL(url).pathname.slice(1)} set app.clock = '${clockAhead() / 1000}'`)

/**
 * Creates a database on the test clock.
 * @param template the database to copy; default: an empty one
 * @returns its URL
 */
export async function createDatabase(adminUrl: string, name: string, template = 'template1'): Promise<string> {
  const url = databaseUrl(adminUrl, name)
  await runStatement(adminUrl, `create database ${name} template ${template} ${fileCopyStrategy}`)
  await syncDatabaseClock(url)
  return url
}

/**
 * Copies a database's files, including updated and deleted row versions. Ends its open connections first.
 * @returns the URL of the copy
 */
export async function copyDatabase(url: string, name: string): Promise<string> {
  const from = new URL(url).pathname.slice(1)
  const server = databaseUrl(url, 'postgres')
  await withClient(server, async (client) => {
    const others = 'select pg_terminate_backend(pid, 5000) from pg_stat_activity where datname = $1'
    for (let copied = false; !copied;) {
      await client.query(others, [from])
      copied = await client.query(`create database ${name} template ${from} ${fileCopyStrategy}`).then(
        () => true,
        // 55006: a client has already reconnected, so try again.
        (error: { code?: string }) => {
          if (error.code !== '55006') throw error
          return false
        },
      )
    }
  })
  await syncDatabaseClock(databaseUrl(url, name))
  return databaseUrl(url, name)
}

/** Waits for all currently open transactions in any database of the server, because they block projections and audit uploads. */
export const waitForOpenTransactions = (url: string): Promise<void> =>
  withClient(url, async (client) => {
    const { rows } = await client.query<{ now: string }>('select pg_current_xact_id()::text as now')
    const ended = 'select pg_snapshot_xmin(pg_current_snapshot()) > $1::xid8 as ended'
    while ((await client.query<{ ended: boolean }>(ended, [rows[0]?.now])).rows[0]?.ended !== true) await pause(20)
  })
