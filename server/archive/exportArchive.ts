/** Exports an organisation's subtree from one read-only snapshot, while the platform keeps running. */
import { randomUUID } from 'node:crypto'
import { existsSync, readdirSync } from 'node:fs'
import { rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { catchUp, type Context, isMissingContent, type RawBuilder, readStoredFile, type Services, sql, transact } from '#platform'
import type { Progress } from '../backup/manifest.ts'
import { fileTable, loadCatalogue, type Table } from './catalogue.ts'
import { decryptRow, describeColumns, selectListSql } from './encryption.ts'
import {
  attachmentPath,
  batchSize,
  type FileRow,
  idPattern,
  type Manifest,
  recordChecksum,
  type Row,
  tablePath,
  writeEntry,
} from './format.ts'
import { type Installation, transactAsOwner } from './installation.ts'
import { getNamedOrganisation, type Organisation, subtreeSetsSql } from './subtree.ts'
import { alwaysFiltered } from './tablePolicy.ts'

interface Export {
  services: Services
  root: Organisation
  folder: string
  progress: Progress
  /** By file id, the tables that mention it. */
  fileUsers: Map<string, Set<string>>
  missingFiles: string[]
}

/** Rows are sorted by their key, so that the order on disk, which tells who answered when, does not leave. */
async function* selectRows(ctx: Context, { root, services }: Export, table: Table, filter: RawBuilder<unknown>): AsyncGenerator<Row[]> {
  const order = [...table.columns.filter(({ isIdentity }) => isIdentity).map(({ name }) => name), ...table.primaryKey]
  await ctx.query(sql`
    declare archive no scroll cursor for ${subtreeSetsSql(root)}
    select row_to_json(exported) as row from (select ${selectListSql(table)} from ${sql.table(table.name)} t where ${filter}
      order by ${order.length === 0 ? sql`1` : sql.join(order.map((name) => sql.ref(name)))}) exported`)
  for (;;) {
    const rows = await ctx.query(sql<{ row: Row }>`fetch ${sql.lit(batchSize)} from archive`)
    if (rows.length > 0) yield rows.map(({ row }) => decryptRow(services.secrets, table, row))
    if (rows.length < batchSize) break
  }
  await ctx.query(sql`close archive`)
}

/** File ids can be anywhere in a record, also in its encrypted answers, so every id is looked up. */
async function noteFiles(ctx: Context, { fileUsers }: Export, table: string, text: string): Promise<void> {
  const ids = [...new Set(text.match(idPattern))]
  for (const { id } of await ctx.query(sql<{ id: string }>`select id from platform.file where id = any(${ids}::uuid[])`))
    fileUsers.set(id, (fileUsers.get(id) ?? new Set<string>()).add(table))
}

/** @returns false if the stored content is missing or damaged */
async function copyAttachment(ctx: Context, { folder, services }: Export, file: FileRow): Promise<boolean> {
  const path = attachmentPath(file)
  if (existsSync(join(folder, path))) return true
  try {
    const stored = await services.files.openHeld(ctx, file.id)
    // Opened only when it is read, so that an early error has a listener.
    const content = { [Symbol.asyncIterator]: () => readStoredFile(stored)[Symbol.asyncIterator]() }
    if ((await writeEntry(folder, path, content)) === stored.sha256) {
      await recordChecksum(folder, path, stored.sha256)
      return true
    }
  } catch (error) {
    if (!isMissingContent(error)) throw error
  }
  await rm(join(folder, path), { force: true })
  return false
}

async function* copyAttachments(ctx: Context, run: Export, table: Table): AsyncGenerator<Row[]> {
  let done = 0
  for await (const files of selectRows(ctx, run, table, sql`id = any(${[...run.fileUsers.keys()]}::uuid[])`))
    for (const file of files as FileRow[]) {
      if (await copyAttachment(ctx, run, file)) yield [{ ...file, used_by: [...(run.fileUsers.get(file.id) ?? [])] }]
      else run.missingFiles.push(`${file.id} ${file.name}`)
      run.progress('附件 / files', (done += 1), run.fileUsers.size)
    }
}

async function writeTable(ctx: Context, run: Export, table: Table): Promise<Manifest['tables'][number]> {
  const { name, label, description } = table
  const filter = sql.raw(run.root.parentId === null && !alwaysFiltered.has(name) ? 'true' : table.filter)
  let rows = 0
  async function* lines(): AsyncGenerator<string> {
    for await (const batch of name === fileTable ? copyAttachments(ctx, run, table) : selectRows(ctx, run, table, filter)) {
      const text = batch.map((row) => `${JSON.stringify(row)}\n`).join('')
      if (!name.startsWith('platform.')) await noteFiles(ctx, run, name, text)
      rows += batch.length
      yield text
    }
  }
  await recordChecksum(run.folder, tablePath(name), await writeEntry(run.folder, tablePath(name), lines()))
  return { name, label, description, rows, columns: describeColumns(table) }
}

async function writeSnapshot(ctx: Context, run: Export): Promise<Manifest> {
  const { tables, excluded } = await loadCatalogue(ctx)
  const written: Manifest['tables'] = []
  for (const table of tables.toSorted((a, b) => Number(a.name === fileTable) - Number(b.name === fileTable))) {
    written.push(await writeTable(ctx, run, table))
    run.progress('数据表 / tables', written.length, tables.length)
  }
  const { root, folder, missingFiles } = run
  const manifest: Manifest = {
    format: 'yigongli-archive/1',
    id: randomUUID(),
    exportedAt: ctx.now.toISOString(),
    root,
    tables: written,
    excluded,
    missingFiles,
  }
  await recordChecksum(folder, 'manifest.json', await writeEntry(folder, 'manifest.json', [JSON.stringify(manifest, null, 2)]))
  return manifest
}

/**
 * Writes the archive to a new or empty folder. It holds personal data in plain text.
 * @param options `organisation` is an id, code or name; default: the top organisation
 * @throws Error with the remedy
 */
export async function exportArchive(
  installation: Installation,
  folder: string,
  { organisation, progress = () => {} }: { organisation?: string | undefined; progress?: Progress } = {},
): Promise<Manifest> {
  const { jobsPool, services, projections } = installation.app
  if (existsSync(folder) && readdirSync(folder).length > 0)
    throw new Error(`${folder} 不是空目录，请指定新目录 / is not empty; name a new folder`)
  // Records follow a moved branch through projections.
  await catchUp(jobsPool, projections)
  // Audited first, because an interrupted export also leaves data on disk.
  const root = await transact(jobsPool, async (ctx) => {
    const found = await getNamedOrganisation(ctx, organisation)
    const { rows } = await ctx.get(sql<{ rows: number }>`${subtreeSetsSql(found)} select count(*) as rows from own_members`)
    ctx.audit({ operation: 'status.archive.exported', county: found.county, subjectId: found.id, rows })
    return found
  })
  const run: Export = { services, root, progress, folder: `${folder}.partial`, fileUsers: new Map(), missingFiles: [] }
  await rm(run.folder, { recursive: true, force: true })
  try {
    const manifest = await transactAsOwner(installation, 'snapshot', (ctx) => writeSnapshot(ctx, run))
    await rename(run.folder, folder)
    return manifest
  } finally {
    await rm(run.folder, { recursive: true, force: true })
  }
}
