/**
 * Online key rotation: re-encrypts and rehashes rows with the current key, in batches. Meanwhile both keys work for decryption and lookup.
 * When no row uses the old key, `npm run keys` can remove it.
 */
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'
import { forEachItem } from './jobItems.ts'
import type { Job } from './jobs.ts'
import type { Secrets } from '../runtime/secrets.ts'
import type { TableDefinition, EncryptedColumn } from '../db/tables.ts'
import { getKeyset } from '../db/keyset.ts'

/** Rows per batch. */
const batchSize = 500

interface Column extends EncryptedColumn {
  table: string
}

const listEncryptedColumns = (tables: readonly TableDefinition[]): Column[] =>
  tables.flatMap(({ table, sealed = [] }) => sealed.map((target) => ({ table, ...target })))
const qualifiedName = ({ table, column }: Column) => `${table}.${column}`
const ref = (name: string) => sql.ref(name)

/** SQL: does this row use an old key? Hashes made with the first key have no version byte (../runtime/secrets.ts). */
function usesOldKeySql({ column, hash }: Column, { seal, find }: Secrets['numbers']) {
  const sealed = sql<boolean>`get_byte(${ref(column)}, 0) <> ${seal}`
  if (hash === undefined) return sealed
  const number = sql`case when octet_length(${ref(hash.column)}) = 32 then 1 else get_byte(${ref(hash.column)}, 0) end`
  return sql<boolean>`(${sealed} or ${number} <> ${find})`
}

/** Counts the rows that still use an old key, for each column that has any, and schedules those columns for another pass. */
export async function listRowsWithOldKeys(
  ctx: Context,
  secrets: Secrets,
  tables: readonly TableDefinition[],
): Promise<{ column: string; rows: number }[]> {
  const counted: { column: string; rows: number }[] = []
  for (const target of listEncryptedColumns(tables)) {
    const { rows } = await ctx.get(sql<{ rows: number }>`
      select count(*)::int as rows from ${sql.table(target.table)} where ${ref(target.column)} is not null and ${usesOldKeySql(target, secrets.numbers)}`)
    if (rows === 0) continue
    counted.push({ column: qualifiedName(target), rows })
    await ctx.query(sql`delete from platform.rekeyed where name = ${qualifiedName(target)}`)
  }
  return counted
}

/** A column's rotation progress and the key versions it applies to. */
interface Progress {
  bears: string
  after: string[] | null
  done: boolean
}

/** Re-encrypts one batch in primary key order. @returns the new progress */
async function reencryptBatch(
  ctx: Context,
  secrets: Secrets,
  target: Column,
  after: string[] | null,
): Promise<Pick<Progress, 'after' | 'done'>> {
  const keyset = await getKeyset(ctx, target.table)
  const { keys, columns } = keyset
  const rows = await ctx.query(sql<{ key: string[]; sealed: Buffer }>`
    select ${keyset.cursor} as key, ${ref(target.column)} as sealed from ${sql.table(target.table)}
    where ${keyset.isAfter(after)} and ${ref(target.column)} is not null and ${usesOldKeySql(target, secrets.numbers)} order by ${columns} limit ${batchSize} for update`)
  const { hash } = target
  const readable: typeof rows = []
  const texts: string[] = []
  // An unreadable row keeps its old key, so `npm run keys` still counts it.
  const items = rows.map((row) => ({ id: `${qualifiedName(target)} ${row.key.join(' ')}`, row }))
  await forEachItem(
    (step) => step(ctx),
    items,
    ({ row }) => {
      texts.push(secrets.open(row.sealed))
      readable.push(row)
    },
  )
  const arrays = [
    ...keys.map(({ type }, n) => sql`${readable.map(({ key }) => key[n])}::text[]::${sql.raw(type)}[]`),
    sql`${texts.map((text) => secrets.seal(text))}::bytea[]`,
    sql`${texts.map((text) => (hash === undefined ? null : secrets.lookup(hash.kind, hash.of?.(text) ?? text)))}::bytea[]`,
  ]
  await ctx.query(sql`
    update ${sql.table(target.table)} t set ${ref(target.column)} = renewed.sealed ${hash === undefined ? sql`` : sql`, ${ref(hash.column)} = renewed.hash`}
    from unnest(${sql.join(arrays)}) as renewed(${columns}, sealed, hash)
    where ${sql.join(
      keys.map(({ name }) => sql`t.${ref(name)} = renewed.${ref(name)}`),
      sql` and `,
    )}`)
  return { after: rows.at(-1)?.key ?? after, done: rows.length < batchSize }
}

/** Audits added and removed keys, no matter how the key file was edited. */
async function auditKeys(ctx: Context, { inventory }: Secrets): Promise<void> {
  const stored = await ctx.find(sql<{ bears: string }>`select bears from platform.rekeyed where name = 'keys' for update`)
  if (stored?.bears === inventory) return
  await ctx.query(sql`
    insert into platform.rekeyed (name, bears, done) values ('keys', ${inventory}, true) on conflict (name) do update set bears = excluded.bears`)
  if (stored !== undefined) ctx.audit({ operation: 'platform.keysChanged', county: '000000', subjectId: null, rows: 0 })
}

/** The rotation job. Progress per column is stored in the database, so a run is cheap while no key has changed. */
export const keyRotationJob = (secrets: Secrets, tables: readonly TableDefinition[]): Job => ({
  name: 'platform.rekey',
  cron: '*/5 * * * *',
  async work(ctx) {
    const keyVersions = `${secrets.numbers.seal}/${secrets.numbers.find}`
    await auditKeys(ctx, secrets)
    for (const target of listEncryptedColumns(tables)) {
      const stored = await ctx.find(
        sql<Progress>`select bears, after, done from platform.rekeyed where name = ${qualifiedName(target)} for update`,
      )
      if (stored?.bears === keyVersions && stored.done) continue
      const { after, done } = await reencryptBatch(ctx, secrets, target, stored?.bears === keyVersions ? stored.after : null)
      await ctx.query(sql`
        insert into platform.rekeyed (name, bears, after, done) values (${qualifiedName(target)}, ${keyVersions}, ${after}::text[], ${done})
        on conflict (name) do update set bears = excluded.bears, after = excluded.after, done = excluded.done`)
      return 'again'
    }
  },
})
