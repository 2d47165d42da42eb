/**
 * The data dictionary: every table and column with its comment, read from a migrated database.
 * `npm run generate` writes docs/data-dictionary.md; a test fails when the file is stale.
 */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import pg from 'pg'
import { migrate, migrationFolders, platformTables } from '#platform'
import { modules } from '../../intranet.ts'
import { startPostgres } from '../../postgres.ts'
import { renderRowTypes, rowTypesFile } from './rowTypes.ts'

export const dictionaryFile = fileURLToPath(new URL('../../../docs/data-dictionary.md', import.meta.url))

export interface Column {
  name: string
  type: string
  required: boolean
  comment: string | null
}

export interface Table {
  name: string
  comment: string | null
  columns: Column[]
}

/** Reads all tables of the app in module order, each with its columns in order. */
export async function readTables(client: pg.Client): Promise<Table[]> {
  const { rows } = await client.query<{ table: string; table_comment: string | null } & Column>(
    `select c.oid::regclass::text as table, obj_description(c.oid) as table_comment, a.attname as name, format_type(a.atttypid, a.atttypmod) as type,
       a.attnotnull as required, col_description(c.oid, a.attnum) as comment
     from pg_class c join pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
     join pg_namespace n on n.oid = c.relnamespace
     where c.relkind in ('r', 'p') and n.nspname = any ($1) order by array_position($1, n.nspname::text), c.relname collate "C", a.attnum`,
    [['platform', ...modules.map((module) => module.name)]],
  )
  return [...Map.groupBy(rows, (row) => row.table)].map(([name, columns]) => ({
    name,
    comment: columns[0]?.table_comment ?? null,
    columns: columns.map(({ name: column, type, required, comment }) => ({ name: column, type, required, comment })),
  }))
}

const escapeCell = (text: string) => text.replaceAll('|', '\\|').replaceAll('\n', ' ')

/** The dictionary as Markdown. */
export function renderDictionary(tables: readonly Table[]): string {
  const declared = new Map([...platformTables, ...modules.flatMap((module) => module.tables)].map((table) => [table.table, table]))
  const sections = tables.map((table) => {
    const definition = declared.get(table.name)
    const placement = definition?.placement === 'distributed' ? `distributed by \`${definition.by}\`` : (definition?.placement ?? '')
    const security = definition?.open === undefined ? ' · behind row-level security' : ` · open: ${definition.open}`
    const master = definition?.master === undefined ? '' : ` · master: ${definition.master}`
    const rows = table.columns.map(
      ({ name, type, required, comment }) => `| \`${name}\` | ${type}${required ? '' : ', nullable'} | ${escapeCell(comment ?? '')} |`,
    )
    return [
      `## ${table.name}`,
      '',
      table.comment ?? '',
      '',
      `*${placement}${master}${security}*`,
      '',
      '| column | type | description |',
      '| --- | --- | --- |',
      ...rows,
    ].join('\n')
  })
  return [
    '# 数据字典 / Data dictionary',
    '',
    'Generated from the comments in the migrations by `npm run generate`; do not edit.',
    '',
    'A column without a description is explained in docs/glossary.md: `id` and `…_id` are identifiers, `county` is the six-digit code of the county',
    'and `version` counts changes. A table with a master is written in that zone and copied to the other; of all others each',
    'zone has its own rows. The placement (reference, distributed or local) is only a declaration: each zone has one database.',
    '',
    sections.join('\n\n'),
    '',
  ].join('\n')
}

/** Migrates a temporary database, then writes the data dictionary and the row types. */
export async function writeSchemaFiles(): Promise<void> {
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-dictionary-'))
  const server = await startPostgres({ dataDir, durable: false, sharedBuffers: '128MB' })
  try {
    await migrate(server.url, migrationFolders(modules))
    const client = new pg.Client({ connectionString: server.url })
    await client.connect()
    const tables = await readTables(client)
    await writeFile(dictionaryFile, renderDictionary(tables))
    await writeFile(rowTypesFile, renderRowTypes(tables))
    await client.end()
  } finally {
    await server.stop()
    await rm(dataDir, { recursive: true, force: true })
  }
}

if (import.meta.main) await writeSchemaFiles()
