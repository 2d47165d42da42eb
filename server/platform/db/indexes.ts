/** Builds the indexes that tables declare. A migration would block a large table's writes until its index is complete. */
import pg from 'pg'
import type { Job } from '../events/jobs.ts'
import type { TableDefinition } from './tables.ts'

/** A table with fewer rows gets its index in the upgrade's transaction, which takes some milliseconds. */
const smallTableRows = 10_000

interface MissingIndex {
  table: string
  name: string
  /** With its schema. */
  qualified: string
  definition: string
}

/** Lists the declared indexes that do not exist, or whose build was interrupted. */
async function listMissingIndexes(client: pg.Client, tables: readonly TableDefinition[]): Promise<MissingIndex[]> {
  const declared = tables.flatMap(({ table, indexes = {} }) =>
    Object.entries(indexes).map(([name, definition]) => ({ table, name, qualified: `${table.split('.')[0]}.${name}`, definition })),
  )
  const { rows } = await client.query<{ name: string }>(
    'select name from unnest($1::text[]) name join pg_index on indexrelid = to_regclass(name) and indisvalid',
    [declared.map(({ qualified }) => qualified)],
  )
  return declared.filter(({ qualified }) => !rows.some(({ name }) => name === qualified))
}

/** Creates the missing indexes of small tables, in the caller's transaction. */
export async function createSmallIndexes(client: pg.Client, tables: readonly TableDefinition[]): Promise<void> {
  for (const { table, name, definition } of await listMissingIndexes(client, tables))
    if ((await client.query(`select from ${table} offset ${smallTableRows} limit 1`)).rowCount === 0)
      await client.query(`create index if not exists ${name} on ${table} ${definition}`)
}

/**
 * Builds the missing indexes without blocking writes. It reads the catalogue, so it resumes after a crash or a restore.
 * @param url the owner's, because only the owner of a table can index it
 */
export const buildIndexesJob = (url: string, tables: readonly TableDefinition[]): Job => ({
  name: 'platform.buildIndexes',
  cron: '*/10 * * * *',
  long: true,
  async steps() {
    const client = new pg.Client({ connectionString: url })
    // A lost connection also fails the running query, and the next run starts again.
    client.on('error', () => {})
    await client.connect()
    try {
      for (const { table, name, qualified, definition } of await listMissingIndexes(client, tables)) {
        await client.query(`drop index concurrently if exists ${qualified}`)
        await client.query(`create index concurrently ${name} on ${table} ${definition}`)
      }
    } finally {
      await client.end()
    }
  },
})
