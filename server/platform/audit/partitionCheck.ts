/**
 * Checks the partitions of the audit table. Detaching one would hide its rows, and a foreign or unlogged table would lose them. So they
 * must be exactly what `platform.add_partition` creates: ordinary tables, numbered from 1, that cover all transaction ids without a gap.
 */
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'

interface Partition {
  oid: number
  name: string
  /** As PostgreSQL prints it; null for a table that is not attached to the audit table. */
  bound: string | null
  /** A logged, local table of the audit table's owner, without row-level security, that no other role may write. */
  isOrdinary: boolean
}

/** The attached partitions, and other tables with a partition's name, in the order of their numbers. */
export const listPartitions = (ctx: Context): Promise<Partition[]> =>
  ctx.query(sql<Partition>`
    with attached as (select inhrelid as oid, inhdetachpending from pg_inherits where inhparent = 'platform.audit'::regclass)
    select c.oid, c.relnamespace::regnamespace || '.' || c.relname as name,
      case when not a.inhdetachpending then pg_get_expr(c.relpartbound, c.oid) end as bound,
      c.relkind = 'r' and c.relpersistence = 'p' and not c.relrowsecurity
        and c.relowner = (select relowner from pg_class where oid = 'platform.audit'::regclass)
        and not exists (
          select from (select c.relacl as acl union all select attacl from pg_attribute where attrelid = c.oid) acls, aclexplode(acl) given
          where given.grantee <> c.relowner and given.privilege_type <> 'SELECT') as is_ordinary
    from pg_class c left join attached a using (oid)
    where c.oid = any(array(
      select oid from attached union select oid from pg_class where relname ~ '^audit_[0-9]+$' and relnamespace = to_regnamespace('partitions')))
    order by length(c.relname), c.relname`)

/** Describes each deviation, such as `detached partition partitions.audit_2`. Normally empty. */
export function listPartitionFaults(partitions: readonly Partition[]): string[] {
  const faults: string[] = []
  let reached = 'MINVALUE'
  for (const [index, { name, bound, isOrdinary }] of partitions.entries()) {
    if (bound === null) {
      faults.push(`detached partition ${name}`)
      continue
    }
    const [, from, to = ''] = /^FOR VALUES FROM \((.+)\) TO \((.+)\)$/.exec(bound) ?? []
    if (!isOrdinary || name !== `partitions.audit_${index + 1}`) faults.push(`partition ${name}`)
    if (from !== reached) faults.push(`gap before partition ${name}`)
    reached = to
  }
  return reached === 'MAXVALUE' ? faults : [...faults, 'gap after the last partition']
}

/** Describes the partitions that are another table than before. A copy with the same name and bounds differs only in its OID. */
export const listSwappedPartitions = (before: readonly Partition[], now: readonly Partition[]): string[] =>
  before.filter(({ name, oid }) => now.find((each) => each.name === name)?.oid !== oid).map(({ name }) => `replaced partition ${name}`)
