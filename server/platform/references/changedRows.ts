/** Records which columns of a table's rows some work changes, and puts the earlier values back. */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import type { Consequence } from './consequenceRow.ts'
import { isSameRow, valuesOf } from './consequences.ts'

/** Lists the columns of a table's primary key. */
export async function listKeyColumns(ctx: Context, table: string): Promise<string[]> {
  const key = await ctx.query(sql<{ name: string }>`
    select a.attname::text as name from pg_index i join pg_attribute a on a.attrelid = i.indrelid and a.attnum = any(i.indkey)
    where i.indrelid = to_regclass(${table}) and i.indisprimary`)
  return key.map(({ name }) => name)
}

interface WatchedRows extends Pick<Consequence, 'causeId' | 'kind'> {
  table: string
  /** SQL condition on row `t`, before the work. */
  where: RawBuilder<boolean>
  /** The values that the work gives to columns which may be part of the primary key. */
  newKey: Readonly<Record<string, string>>
}

/** Runs `work`, and records a consequence for each watched row that it updates. It must change only ids, paths, days and flags. */
export async function withChangedRowsRecorded(ctx: Context, watched: WatchedRows, work: () => Promise<unknown>): Promise<void> {
  const { causeId, kind, where, newKey } = watched
  const table = sql.table(watched.table)
  const { rows } = await ctx.get(sql<{ rows: string | null }>`select jsonb_agg(to_jsonb(t.*))::text as rows from ${table} t where ${where}`)
  await work()
  if (rows === null) return
  const key = await listKeyColumns(ctx, watched.table)
  await ctx.query(sql`
    insert into platform.consequence (cause_id, kind, record, before, after)
    select ${causeId}, ${kind}, ${valuesOf('t', key)}, changed.before, changed.after
    from jsonb_array_elements(${rows}::jsonb) earlier (content)
    cross join lateral jsonb_populate_record(null::${table}, earlier.content || ${JSON.stringify(newKey)}::jsonb) wanted
    join ${table} t on ${isSameRow('wanted', key)}
    cross join lateral (
      select jsonb_object_agg(c.key, earlier.content -> c.key) as before, jsonb_object_agg(c.key, c.value) as after
      from jsonb_each(to_jsonb(t.*)) c where c.value <> earlier.content -> c.key) changed
    where changed.before is not null`)
}

/** Restores the recorded columns of the rows in which they have not changed since. A `version` is raised instead. */
export async function restoreChangedRows(ctx: Context, tableName: string, rows: readonly Consequence[]): Promise<void> {
  if (rows.length === 0) return
  const [table, key] = [sql.table(tableName), await listKeyColumns(ctx, tableName)]
  for (const [names, group] of Map.groupBy(rows, ({ before }) => Object.keys(before).join())) {
    const [columns, ids] = [names.split(','), group.map(({ id }) => id)]
    const compared = columns.filter((column) => column !== 'version')
    const assignments = columns.map(
      (column) => sql`${sql.ref(column)} = ${column === 'version' ? sql`t.version + 1` : sql.ref(`earlier.${column}`)}`,
    )
    await ctx.query(sql`
      update ${table} t set ${sql.join(assignments)}
      from platform.consequence c, jsonb_populate_record(null::${table}, c.record) wanted, jsonb_populate_record(null::${table}, c.before) earlier
      where c.id = any(${ids}::uuid[]) and ${isSameRow('wanted', key)} and ${valuesOf('t', compared)} = c.after - 'version'`)
  }
}
