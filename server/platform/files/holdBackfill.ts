/** Derives holds from the table declarations, for the records of earlier releases and of imported archives. */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { getKeyset } from '../db/keyset.ts'
import type { TableDefinition } from '../db/tables.ts'
import type { Backfill } from '../events/backfills.ts'
import type { Secrets } from '../runtime/secrets.ts'
import { addFileHolds, fileHoldsBackfill, findIds, type RecordFiles } from './holds.ts'

const batchSize = 500

/** Reads the files that rows must hold. @param condition SQL condition on the table */
export async function readRecordFiles(
  ctx: Context,
  secrets: Secrets,
  { table, files = {}, sealed = [] }: TableDefinition,
  condition: RawBuilder<unknown>,
): Promise<RecordFiles[]> {
  if (files.read !== undefined) return files.read(ctx, { secrets }, condition)
  const records: RecordFiles[] = []
  for (const column of files.held ?? []) {
    const isSealed = sealed.some((each) => each.column === column)
    const rows = await ctx.query(sql<{ recordId: string; content: unknown }>`
      select ${sql.ref(files.record ?? 'id')} as record_id, ${sql.ref(column)} as content from ${sql.table(table)}
      where ${condition} and ${isSealed ? sql`length(${sql.ref(column)}) > 0` : sql`${sql.ref(column)} is not null`}`)
    for (const { recordId, content } of rows)
      records.push({ recordId, fileIds: findIds(isSealed ? secrets.open(content as Buffer) : content) })
  }
  return records
}

interface Position {
  table: string
  after: string[] | null
}

/** Walks the holding tables in the order of their names. A row that cannot be decrypted stops it, because its files are unknown. */
export function createFileHoldsBackfill(secrets: Secrets, tables: readonly TableDefinition[]): Backfill {
  const holders = tables.filter(({ files }) => (files?.held ?? files?.read) !== undefined).toSorted((a, b) => (a.table < b.table ? -1 : 1))
  return {
    name: fileHoldsBackfill,
    async step(ctx, stored): Promise<Position | undefined> {
      const position = (stored as Position | null) ?? { table: '', after: null }
      const [holder, next] = holders.filter(({ table }) => table >= position.table)
      if (holder === undefined) return undefined
      const { table } = holder
      const keyset = await getKeyset(ctx, table)
      const isAfter = keyset.isAfter(table === position.table ? position.after : null)
      // The lock keeps an erasure from removing a record's holds just before they are added.
      const rows = await ctx.query(sql<{ key: string[] }>`
        select ${keyset.cursor} as key from ${sql.table(table)} where ${isAfter} order by ${keyset.columns} limit ${batchSize} for share`)
      const last = rows.at(-1)?.key
      if (last !== undefined)
        await addFileHolds(ctx, table, await readRecordFiles(ctx, secrets, holder, sql`${isAfter} and ${keyset.isUpTo(last)}`))
      if (last !== undefined && rows.length === batchSize) return { table, after: last }
      return next && { table: next.table, after: null }
    },
  }
}
