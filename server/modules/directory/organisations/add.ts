/** Bulk insertion of organisations and their first affiliations, with one statement for each table. */
import type { z } from 'zod'
import type { sectors, Unit, unitSituations } from '#contract/directory/organisations'
import { toPinyin } from '#modules/directory/areas'
import { type Context, insert, sql } from '#platform'
import type { Founding } from './founding.ts'
import type { Kind } from './kinds.ts'
import type { Particulars } from './particulars.ts'

export interface NewOrganisation {
  id: string
  nameFull: string
  name: string
  shortName: string
  kind: Kind
  sector: (typeof sectors)[number]
  unitSituation: (typeof unitSituations)[number]
  units: z.output<typeof Unit>[]
  parentId: string | null
  path: string
  county: string
  areaCode: string
  particulars?: Particulars
  establishedOn: string
  /** DAY unless given. */
  establishedPrecision?: Founding['establishedPrecision']
  orgCode?: string | null
}

/**
 * Inserts organisations with their first affiliation. Parents must come before their children. The caller updates the counters:
 * `recountAll` after a bulk insert, or `adjustAncestorCounts` for one organisation.
 */
export async function addOrganisations(ctx: Context, rows: readonly NewOrganisation[]): Promise<void> {
  await ctx.query(
    insert(
      'organisations.organisation',
      rows.map((row) => ({ particulars: {}, establishedPrecision: 'DAY', ...row, ...toPinyin(row.shortName) })),
    ),
  )
  await ctx.query(sql`
    insert into organisations.affiliation (organisation_id, valid_from, parent_id, path, name_full, name, short_name)
    select id, established_on, parent_id, path, name_full, name, short_name from organisations.organisation where id = any(${rows.map(({ id }) => id)}::uuid[])`)
}

/** Recomputes `children` and `below` for every organisation after a bulk insert. */
export async function recountAll(ctx: Context): Promise<void> {
  await ctx.query(sql`
    with living as (select id, parent_id, path from organisations.organisation where dissolved_on is null),
    superior as (
      select array_to_string((string_to_array(rtrim(l.path, '/'), '/'))[1:n], '/') || '/' as path, count(*)::int as below
      from living l, generate_series(1, length(l.path) - length(replace(l.path, '/', '')) - 1) n group by 1),
    direct as (select parent_id, count(*)::int as children from living group by 1)
    update organisations.organisation o set below = coalesce(s.below, 0), children = coalesce(d.children, 0)
    from organisations.organisation x left join superior s on s.path = x.path left join direct d on d.parent_id = x.id
    where x.id = o.id and (o.below, o.children) is distinct from (coalesce(s.below, 0), coalesce(d.children, 0))`)
}
