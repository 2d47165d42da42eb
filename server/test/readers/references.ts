/** Checks the foreign keys that seeding skips. */
import { type Context, openPool, sql, transact } from '#platform'

/**
 * Lists the foreign keys that some row violates.
 * @param url the owner's connection URL. Row-level security hides some referenced rows from every other role.
 */
export function listBrokenReferences(url: string): Promise<string[]> {
  const pool = openPool(url, 'owner', 1, 300_000)
  return transact(pool, checkReferences).finally(() => pool.end())
}

async function checkReferences(ctx: Context): Promise<string[]> {
  const references = await ctx.query(sql<{ from: string; to: string; columns: string[]; targets: string[] }>`
    select c.conrelid::regclass::text as from, c.confrelid::regclass::text as to,
      (select array_agg(quote_ident(a.attname)::text order by n) from unnest(c.conkey) with ordinality as k(number, n)
        join pg_attribute a on a.attrelid = c.conrelid and a.attnum = k.number) as columns,
      (select array_agg(quote_ident(a.attname)::text order by n) from unnest(c.confkey) with ordinality as k(number, n)
        join pg_attribute a on a.attrelid = c.confrelid and a.attnum = k.number) as targets
    from pg_constraint c where c.contype = 'f' and c.connamespace::regnamespace::text not in ('graphile_worker')`)
  if (references.length === 0) throw new Error('no foreign keys were found')
  const broken: string[] = []
  for (const { from, to, columns, targets } of references) {
    const { dangling } = await ctx.get(
      sql<{ dangling: number }>`select count(*)::int as dangling from ${sql.raw(from)} x
        where ${sql.raw(columns.map((column) => `x.${column} is not null`).join(' and '))} and not exists (
          select from ${sql.raw(to)} y where ${sql.raw(targets.map((target, n) => `y.${target} = x.${columns[n]}`).join(' and '))})`,
    )
    if (dangling > 0) broken.push(`${from} (${columns.join()}) → ${to}`)
  }
  return broken
}
