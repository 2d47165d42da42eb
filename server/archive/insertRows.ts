/** Inserts the archive's rows with this installation's ids, paths and keys. */
import { type Context, type RawBuilder, sql } from '#platform'
import type { Progress } from '../backup/manifest.ts'
import { fileTable, type Table } from './catalogue.ts'
import { createRowEncryptor } from './encryption.ts'
import { batchSize, type FileRow, inBatches, readRows, type Row } from './format.ts'
import { createLineRewriter, type ImportPlan } from './importPlan.ts'

/** When the archive's row replaces row `t` with the same key; otherwise `t` stays. In any other table, a duplicate key is a conflict. */
const replacesWhen: Readonly<Record<string, string>> = {
  'agencies.agency': 'excluded.version > 1 or t.version = 1',
  'agencies.charge': 'true',
  'areas.area': 'true',
  'cases.lease': 'false',
  'dues.book': 'true',
  'members.tally': 'true',
  'organisations.exception': 'true',
  'organisations.organisation': 'true',
  'organisations.term': `excluded.seats <> '[]' or t.seats = '[]'`,
  'admission.quota': 'false',
  'floating.host_place': 'true',
  'floating.letter_count': 'excluded.last > t.last',
  'platform.file': 'false',
  'reports.book': 'true',
  'stations.day': 'excluded.taken > t.taken',
  'statistics.closed': 'false',
}

/** Columns that a replacement does not simply overwrite. */
const mergedValues: Readonly<Record<string, string>> = {
  'agencies.agency parent_id': 'coalesce(excluded.parent_id, t.parent_id)',
  'organisations.organisation org_code': 'coalesce(excluded.org_code, t.org_code)',
  'members.tally all_members': 'excluded.all_members + t.all_members',
  'members.tally full_members': 'excluded.full_members + t.full_members',
  'members.tally floating': 'excluded.floating + t.floating',
}

/** They govern an area, so they are kept as they are if that area is this whole installation. */
const areaSettings = new Set(['areas.area', 'agencies.agency', 'agencies.charge', 'reports.book'])

/** Whether an imported record mentions the file. */
export const isImportedFile = (file: FileRow, tables: readonly Table[]): boolean => tables.some(({ name }) => file.used_by.includes(name))

const sharesTopArea = ({ archive, top }: ImportPlan): boolean => archive.manifest.root.areaCode === top.areaCode

function insertSql(plan: ImportPlan, table: Table, rows: readonly Row[]): RawBuilder<unknown> {
  const columnOf = (name: string) => table.columns.find((column) => column.name === name)
  // Identity columns are numbered again, in the archive's order.
  const names = Object.keys(rows[0] ?? {}).filter((name) => columnOf(name)?.isIdentity !== true)
  const values = names.map((name) =>
    columnOf(name)?.isRequired && /^jsonb?$/.test(columnOf(name)?.type ?? '') ? sql`coalesce(${sql.ref(name)}, 'null')` : sql.ref(name),
  )
  const changes = names.map((name) => {
    const merged = mergedValues[`${table.name} ${name}`]
    return sql`${sql.ref(name)} = ${merged === undefined ? sql.id('excluded', name) : sql.raw(merged)}`
  })
  const when = sharesTopArea(plan) && areaSettings.has(table.name) ? 'false' : replacesWhen[table.name]
  const action =
    when === 'false'
      ? sql`do nothing`
      : sql`(${sql.raw(table.primaryKey.join())}) do update set ${sql.join(changes)} where ${sql.raw(when ?? '')}`
  return sql`
    insert into ${sql.table(table.name)} as t (${sql.join(names.map((name) => sql.ref(name)))})
    select ${sql.join(values)} from json_populate_recordset(null::${sql.table(table.name)}, ${JSON.stringify(rows)}::json)
    ${when === undefined ? sql`` : sql`on conflict ${action}`}`
}

/** By table, a function that gives a row's changed values, or null to leave it out. */
async function loadAdjustments(
  ctx: Context,
  plan: ImportPlan,
  tables: readonly Table[],
): Promise<Record<string, (row: Row) => Row | null>> {
  const { archive, parent, ids } = plan
  const rootId = ids.get(archive.manifest.root.id) ?? archive.manifest.root.id
  const known = new Set<unknown>([parent.id])
  for await (const { id } of readRows<{ id: string }>(archive, 'organisations.organisation')) known.add(ids.get(id) ?? id)
  const knownOrNull = (id: unknown) => (known.has(id) ? id : null)
  const { turn } = await ctx.get(sql<{ turn: number }>`select coalesce(max(turn), 0) as turn from statistics.closed`)
  return {
    'organisations.organisation': (row) => (row['id'] === rootId ? { parent_id: parent.id } : {}),
    'organisations.affiliation': (row) => ({ parent_id: row['organisation_id'] === rootId ? parent.id : knownOrNull(row['parent_id']) }),
    // An archive lacks the consequences that voiding a document needs.
    'organisations.change': (row) => ({ other_id: knownOrNull(row['other_id']), replaced: null }),
    'provisions.provision': () => (sharesTopArea(plan) ? null : {}),
    // Numbered after the snapshots here, so that a year that a superior has locked gains no members.
    'statistics.closed': (row) => ({ turn: Number(row['turn']) + turn }),
    // The reporter's phone number stays behind.
    'reports.token': () => ({ is_told: false }),
    [fileTable]: (row) => (isImportedFile(row as FileRow, tables) ? {} : null),
  }
}

async function prepareBatch(ctx: Context, table: string, rows: readonly Row[]): Promise<void> {
  if (table === fileTable)
    await ctx.query(sql`
      insert into platform.blob (sha256, bytes, media_type, convert_after)
      select sha256, bytes, media_type, null from json_populate_recordset(null::platform.file, ${JSON.stringify(rows)}::json) on conflict do nothing`)
  // Each installation generates an entry for every agency, under the agency's id.
  if (table === 'registers.entry')
    await ctx.query(sql`
      delete from registers.entry e using agencies.agency a
      where e.id = a.id and a.id = any(${rows.filter((row) => row['version'] === 0).map((row) => row['id'])}::uuid[])`)
}

/** Stops at the first violated constraint and adds it to the plan's conflicts; the transaction is then aborted. */
export async function insertRows(ctx: Context, plan: ImportPlan, tables: readonly Table[], progress: Progress): Promise<void> {
  const { archive, overrides } = plan
  const [rewrite, encrypt] = [createLineRewriter(plan), createRowEncryptor(plan.services.secrets)]
  const adjustments = await loadAdjustments(ctx, plan, tables)
  const total = archive.manifest.tables.reduce((sum, { name, rows }) => sum + (tables.some((each) => each.name === name) ? rows : 0), 0)
  let done = 0
  for (const table of tables) {
    // Rows that refer to each other go in one statement.
    const size = table.foreignKeys.some((key) => key.table === table.name) ? Infinity : batchSize
    // A meeting's digest covers the account ids of its signatures.
    const source = readRows(archive, table.name, table.name === 'meetings.signature' ? undefined : rewrite)
    for await (const batch of inBatches(source, size)) {
      const rows = batch.flatMap((row) => {
        if (overrides.get(`cases.case ${String(row['case_id'])}`) === null) return []
        const [override, adjustment] = [overrides.get(`${table.name} ${String(row['id'])}`), adjustments[table.name]?.(row)]
        return override === null || adjustment === null ? [] : [encrypt(table, { ...row, ...override, ...adjustment })]
      })
      try {
        await prepareBatch(ctx, table.name, rows)
        if (rows.length > 0) await ctx.query(insertSql(plan, table, rows))
      } catch (error) {
        const { code, message } = error as Error & { code?: string }
        if (!code?.startsWith('23')) throw error
        plan.conflicts.push({
          zh: `${table.label}（${table.name}）与本平台的记录冲突。请将两个平台升级到同一版本，并更正或撤销重复的记录。`,
          en: `${table.name} conflicts with the records here (${message}). Bring both installations to the same release, and correct or undo the duplicate.`,
        })
        return
      }
      progress('记录 / rows', (done += batch.length), total)
    }
    // Foreign key checks and the totals need plans for the new size.
    await ctx.query(sql`analyze (skip_locked) ${sql.table(table.name)}`)
  }
}
