/**
 * The copy of an organisation sent to the intranet: its current data, affiliation history, terms and exceptions. Change documents are not
 * sent.
 */
import { z } from 'zod'
import { toPinyin } from '#modules/directory/areas'
import { datePrecisions, organisationKinds, Seat, sectors, Unit, unitSituations } from '#contract/directory/organisations'
import { Particulars } from '#contract/directory/particulars'
import { AreaCode, County, Day, Id } from '#contract/schemas'
import { type Context, insert, put, sql } from '#platform'
import { segmentOf } from './paths.ts'
import { emitOrganisationEvent } from './plan.ts'

const affiliationFields = {
  parentId: Id.nullable(),
  path: z.string().regex(/^([0-9a-z]+\/)+$/),
  nameFull: z.string(),
  name: z.string(),
  shortName: z.string(),
}

export const OrganisationCopy = z.strictObject({
  ...affiliationFields,
  orgCode: z.string().nullable(),
  kind: z.enum(organisationKinds),
  sector: z.enum(sectors),
  unitSituation: z.enum(unitSituations),
  units: z.array(Unit),
  county: County,
  areaCode: AreaCode,
  particulars: Particulars,
  establishedOn: Day,
  /** Absent in packages of earlier versions. */
  establishedPrecision: z.enum(datePrecisions).optional(),
  dissolvedOn: Day.nullable(),
  children: z.int(),
  below: z.int(),
  affiliations: z.array(
    z.strictObject({ ...affiliationFields, validFrom: Day, validTo: Day.nullable(), formerKind: z.enum(organisationKinds).optional() }),
  ),
  terms: z.array(z.strictObject({ seq: z.int(), startOn: Day, nominalEndOn: Day, extendedTo: Day.nullable(), seats: z.array(Seat) })),
  exceptions: z.array(
    z.strictObject({ ruleId: z.string(), documentNo: z.string(), reason: z.string(), fromDay: Day, untilDay: Day.nullable() }),
  ),
})
type Copy = z.output<typeof OrganisationCopy>

/** Copies of these organisations, superiors first. */
export const listOrganisationCopies = (ctx: Context, ids: readonly string[]) =>
  ctx.query(sql<Copy & { id: string }>`
    select id, parent_id, path, name_full, name, short_name, org_code, kind, sector, unit_situation, units, county, area_code, particulars,
      established_on, established_precision, dissolved_on, children, below,
      (select coalesce(jsonb_agg(jsonb_build_object('parentId', a.parent_id, 'path', a.path, 'nameFull', a.name_full, 'name', a.name,
        'shortName', a.short_name, 'validFrom', valid_from, 'validTo', valid_to)
        || jsonb_strip_nulls(jsonb_build_object('formerKind', former_kind)) order by valid_from), '[]')
        from organisations.affiliation a where organisation_id = o.id) as affiliations,
      (select coalesce(jsonb_agg(jsonb_build_object('seq', seq, 'startOn', start_on, 'nominalEndOn', nominal_end_on, 'extendedTo', extended_to,
        'seats', seats) order by seq), '[]') from organisations.term where organisation_id = o.id) as terms,
      (select coalesce(jsonb_agg(jsonb_build_object('ruleId', rule_id, 'documentNo', document_no, 'reason', reason, 'fromDay', from_day,
        'untilDay', until_day) order by rule_id), '[]') from organisations.exception where organisation_id = o.id) as exceptions
    from organisations.organisation o where id = any(${ids}::uuid[]) order by path`)

/** Stores a copy, replacing the previous one. Copies may arrive in any order: a child is linked to its parent when the parent arrives. */
export async function storeOrganisationCopy(ctx: Context, id: string, { affiliations, terms, exceptions, ...copy }: Copy): Promise<void> {
  const named = [id, ...affiliations.flatMap(({ parentId }) => parentId ?? [])]
  const existing = await ctx.query(sql<{ id: string; path: string }>`
    select id, path from organisations.organisation where id = any(${named}::uuid[])`)
  const withKnownParent = <T extends { parentId: string | null }>(row: T): T =>
    existing.some((one) => one.id === row.parentId) ? row : { ...row, parentId: null }
  const withOwner = <T>(rows: readonly T[]) => rows.map((row) => ({ ...row, organisationId: id }))
  const periods = affiliations.map((row) => ({ ...withKnownParent(row), formerKind: row.formerKind ?? null }))
  await Promise.all([
    ctx.query(put('organisations.organisation', ['id'], { id, ...withKnownParent(copy), ...toPinyin(copy.shortName) })),
    ctx.query(sql`delete from organisations.affiliation where organisation_id = ${id}`),
    ctx.query(insert('organisations.affiliation', withOwner(periods))),
    ctx.query(sql`delete from organisations.term where organisation_id = ${id}`),
    ctx.query(insert('organisations.term', withOwner(terms))),
    ctx.query(sql`delete from organisations.exception where organisation_id = ${id}`),
    ctx.query(insert('organisations.exception', withOwner(exceptions))),
    ...['organisations.organisation', 'organisations.affiliation'].map((table) =>
      ctx.query(sql`
        update ${sql.table(table)} set parent_id = ${id} where parent_id is null and split_part(path, '/', -3) = ${segmentOf(id)}`),
    ),
  ])
  // Emit a move, so that dependent intranet rows get the new path.
  const oldPath = existing.find((one) => one.id === id)?.path ?? copy.path
  if (oldPath !== copy.path) emitOrganisationEvent(ctx, 'moved', { id, ...copy }, { oldPath, newPath: copy.path })
}
