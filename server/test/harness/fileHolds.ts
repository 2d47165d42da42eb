/** Checks that the holds match the records. It runs when a test app closes, so any test can reveal an upload that a record does not hold. */
import {
  type App,
  type Context,
  fileHoldsBackfill,
  isBackfillPendingSql,
  platformTables,
  sql,
  type TableDefinition,
  transact,
  readRecordFiles,
  systemOwner,
} from '#platform'

/** Logs and receipts name a file without needing it. */
const logTables = ['platform.file', 'platform.event', 'platform.audit', 'sync.act']

/** Finds the columns that contain one of these ids although their table does not declare them. */
async function findUndeclaredColumns(ctx: Context, tables: readonly TableDefinition[], fileIds: readonly string[]): Promise<string[]> {
  const columns = await ctx.query(sql<{ table: string; column: string }>`
    select t.name as table, a.attname::text as column from unnest(${tables.map(({ table }) => table)}::text[]) t (name)
    join pg_attribute a on a.attrelid = t.name::regclass and a.atttypid = any('{uuid,uuid[],jsonb}'::regtype[]) and not a.attisdropped
    where pg_relation_size(t.name::regclass) > 0 and t.name <> all(${logTables}::text[])`)
  const isDeclared = ({ table, column }: (typeof columns)[number]) => {
    const { held = [], unheld = {} } = tables.find((each) => each.table === table)?.files ?? {}
    return held.includes(column) || column in unheld
  }
  const searches = columns
    .filter((column) => !isDeclared(column))
    .map(
      ({ table, column }) => sql`
        select ${sql.lit(`undeclared file column ${table}.${column}`)} as fault
        where exists (select from ${sql.table(table)} t, ids where ${sql.ref(`t.${column}`)}::text like any(ids.patterns))`,
    )
  const patterns = fileIds.map((id) => `%${id}%`)
  const found = await ctx.query(
    sql<{ fault: string }>`with ids as (select ${patterns}::text[] as patterns) ${sql.join(searches, sql` union all `)}`,
  )
  return found.map(({ fault }) => fault)
}

/** Lists the missing holds, the holds that no record needs, and the undeclared columns with uploads. */
export function findHoldFaults({ jobsPool, services }: App, modules: readonly { tables: readonly TableDefinition[] }[]): Promise<string[]> {
  const tables = [...platformTables, ...modules.flatMap((module) => module.tables)]
  return transact(jobsPool, async (ctx) => {
    const files = await ctx.query(sql<{ id: string }>`
      select id from platform.file where account_id <> ${systemOwner} and not ${isBackfillPendingSql(fileHoldsBackfill)}`)
    const uploads = new Set(files.map(({ id }) => id))
    if (uploads.size === 0) return []
    const needed = new Set<string>()
    for (const definition of tables)
      for (const { recordId, fileIds } of await readRecordFiles(ctx, services.secrets, definition, sql`true`))
        for (const fileId of fileIds.map((id) => id.toLowerCase()))
          if (uploads.has(fileId)) needed.add(`${definition.table} ${recordId} ${fileId}`)
    const rows = await ctx.query(sql<{ hold: string }>`select concat_ws(' ', holder, record_id, file_id) as hold from platform.file_hold`)
    const stored = new Set(rows.map(({ hold }) => hold))
    return [
      // A decided approval releases its files at night.
      ...[...needed].filter((hold) => !stored.has(hold) && !hold.startsWith('platform.agreement')).map((hold) => `missing hold ${hold}`),
      ...[...stored].filter((hold) => !needed.has(hold)).map((hold) => `needless hold ${hold}`),
      ...(await findUndeclaredColumns(ctx, tables, [...uploads])),
    ]
  })
}
