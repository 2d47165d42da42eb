/** Reads organisations as of today or a past day. */
import type { z } from 'zod'
import type { Organisation } from '#contract/directory/organisations'
import { type Context, type Node, sql } from '#platform'
import { dayOf } from '#rules'
import { exceptionsOn, headcountOf, evaluateThresholds } from './findings.ts'
import { directlyBelow } from './hierarchyQueries.ts'
import type { Kind } from './kinds.ts'
import { superiorsOf, ancestorsOf } from './nodes.ts'
import { visibleParticulars } from './particulars.ts'
import { superiorPathsOf } from './paths.ts'
import { allColumns, organisationDisplayOrder, type OrganisationRow, rowColumns, type StoredOrganisation } from './rows.ts'
import { findTerm, withSeatsOn, termOn } from './terms.ts'

/**
 * Loads the current row, even of a dissolved organisation.
 * @throws DomainError NOT_FOUND
 */
export const getStoredOrganisation = (ctx: Context, id: string) =>
  ctx.get(sql<StoredOrganisation>`select ${allColumns} from organisations.organisation o where o.id = ${id}`)

/** SQL condition: affiliation `a` is valid on the day. */
const isValidOn = (day: string) => sql`a.valid_from <= ${day} and (a.valid_to is null or a.valid_to > ${day})`

/** SQL: each organisation's affiliation on a day. After a dissolution it is the last one; before the founding there is none. */
const affiliationOn = (day: string) => sql`
  select distinct on (organisation_id) * from organisations.affiliation a where a.valid_from <= ${day} order by organisation_id, valid_from desc`

/** SQL: the counts of descendants (`below`) and direct children (`children`) on a day. */
const countsOn = (day: string) => sql`
  (select count(*)::int from organisations.affiliation a where a.parent_id = o.id and ${isValidOn(day)}) as children,
  (select count(*)::int from organisations.affiliation a where a.path > o.path and a.path < rtrim(o.path, '/') || '0' and ${isValidOn(day)}) as below`

/** SQL: the stored columns, with name, kind, parent and path as of the day. */
const asOfColumns = (day: string) => sql`o.id, a.name, a.short_name, coalesce(a.former_kind, o.kind) as kind,
  a.parent_id, o.area_code, o.county, a.path, a.name_full, o.org_code, o.sector,
  o.unit_situation, o.units, o.particulars, o.established_on, o.established_precision,
  case when o.dissolved_on <= ${day} then o.dissolved_on end as dissolved_on, o.version`

type OrganisationDetail = z.output<typeof Organisation>

/**
 * Loads an organisation with its ancestors, term and threshold findings.
 * @param node may come from a cache and be a few seconds old
 * @param asOf a past day returns the state on that day; thresholds are evaluated only for today
 * @throws DomainError NOT_FOUND for a day before its founding or arrival
 */
export async function getOrganisationDetail(ctx: Context, node: Node, asOf: string | undefined): Promise<OrganisationDetail> {
  const today = dayOf(ctx.now)
  const detail = await (asOf === undefined || asOf >= today ? getToday(ctx, node, today) : getPast(ctx, node.id, asOf))
  const hosts = await hostsFloatingOnly(ctx, node)
  return { ...detail, particulars: visibleParticulars(ctx, detail.particulars), ...(hosts && { hostsFloatingOnly: true as const }) }
}

/** Checks for a 党工委 whose subordinates are all organisations of floating members. */
export async function hostsFloatingOnly(ctx: Context, { id, kind }: Node): Promise<boolean> {
  if (kind !== 'WORK_COMMITTEE') return false
  const kinds = await ctx.query(sql<{ kind: string }>`select distinct kind from (${directlyBelow([id])}) o`)
  return kinds.length === 1 && kinds[0]?.kind === 'FLOATING_ORG'
}

/** Uses one statement, plus one for member counts, because every organisation page starts with this call. */
async function getToday(ctx: Context, node: Node, today: string): Promise<OrganisationDetail> {
  const [{ path: _path, exceptions, term, ...organisation }, counts] = await Promise.all([
    ctx.get(sql<StoredOrganisation & Pick<OrganisationDetail, 'term' | 'trail'> & { exceptions: { ruleId: string }[] }>`
      select ${allColumns},
        (select to_jsonb(t) from (${termOn(sql`o.id`, today)}) t) as term,
        (select coalesce(jsonb_agg(to_jsonb(e)), '[]') from (${exceptionsOn(sql`o.id`, today)}) e) as exceptions,
        (select coalesce(jsonb_agg(jsonb_build_object('id', s.id, 'name', s.short_name, 'kind', s.kind) order by s.path), '[]')
          from organisations.organisation s where s.path = any(${superiorPathsOf(sql`o.path`)})) as trail
      from organisations.organisation o where o.id = ${node.id}`),
    headcountOf(ctx, node as Node & { kind: Kind }),
  ])
  const detail = { ...organisation, term: term === null ? null : withSeatsOn(today, term) }
  return { ...detail, findings: evaluateThresholds(detail, counts, exceptions, today) }
}

async function getPast(ctx: Context, id: string, day: string): Promise<OrganisationDetail> {
  const [{ path, ...organisation }, term] = await Promise.all([
    ctx.get(sql<StoredOrganisation>`
      select ${allColumns} from (select o.*, ${countsOn(day)} from (
        select ${asOfColumns(day)} from organisations.organisation o join (${affiliationOn(day)}) a on a.organisation_id = o.id
        where o.id = ${id}) o) o`),
    findTerm(ctx, id, day),
  ])
  const superiors = ancestorsOf(path, await superiorsOf(ctx, [path], day))
  return { ...organisation, term, trail: superiors.map(({ id: superiorId, name, kind }) => ({ id: superiorId, name, kind })), findings: [] }
}

/** Lists the active direct children in display order. With `asOf`, lists the children and names of that day. */
export async function listChildren(ctx: Context, id: string, asOf: string | undefined): Promise<OrganisationRow[]> {
  if (asOf === undefined || asOf >= dayOf(ctx.now)) {
    return ctx.query(sql<OrganisationRow>`
      select ${rowColumns} from organisations.organisation o where o.parent_id = ${id} and o.dissolved_on is null order by ${organisationDisplayOrder}`)
  }
  return ctx.query(sql<OrganisationRow>`
    select ${rowColumns} from (select o.*, ${countsOn(asOf)} from (
      select ${asOfColumns(asOf)} from organisations.organisation o join organisations.affiliation a on a.organisation_id = o.id
      where a.parent_id = ${id} and ${isValidOn(asOf)}) o) o
    order by ${organisationDisplayOrder}`)
}
