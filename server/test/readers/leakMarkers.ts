/** Searches the database and files for marker strings that must not be stored in plain text. */
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import pg from 'pg'

/** Lists the tables that contain any of the markers, as text or as bytes. */
export async function findTablesContaining(url: string, markers: readonly string[]): Promise<string[]> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  const patterns = markers.flatMap((marker) => [marker, Buffer.from(marker).toString('hex')]).map((text) => `%${text}%`)
  const { rows } = await client.query<{ name: string }>(
    `select format('%I.%I', schemaname, tablename) as name from pg_tables where schemaname not in ('pg_catalog', 'information_schema') order by 1`,
  )
  const found: string[] = []
  for (const { name } of rows)
    if ((await client.query(`select from ${name} whole_row where whole_row::text like any($1) limit 1`, [patterns])).rowCount === 1)
      found.push(name)
  await client.end()
  return found
}

/** The content of every file below a folder. */
export async function readAllFiles(folder: string): Promise<Buffer[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true })
  return Promise.all(entries.filter((entry) => entry.isFile()).map((entry) => readFile(join(entry.parentPath, entry.name))))
}
