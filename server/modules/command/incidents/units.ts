/** Units that can be dispatched, called or instructed: agencies and party organisations. */
import type { DispatchUnit } from '#contract/command/incidents'
import type { NamedArea } from '#contract/command/jurisdictions'
import { holds, isAgency, reaches, type Role, roleNames } from '#contract/roles'
import { dutyOfficeOf, isWithinArea, withinArea } from '#modules/command/jurisdictions'
import { findStaffedShifts } from '#modules/command/roster'
import { findPlaces, placeName } from '#modules/directory/agencies'
import { type Context, isUsablePostSql, matchesSearch, type Node, type RawBuilder, sql } from '#platform'

export type Unit = Node & { areaCode: string }

export const staffRoles: readonly Role[] = roleNames.filter((role) => holds(role, 'use:command'))
export const headRoles: readonly Role[] = ['AGENCY_HEAD', 'BRANCH_SECRETARY', 'COMMITTEE_ADMIN', 'ORG_DEPARTMENT']
const maxListed = 60

/** SQL: somebody with an account works at the unit today. */
export const hasStaff = (unitId: RawBuilder<unknown>): RawBuilder<boolean> => sql<boolean>`exists (
  select from platform.post p
  where p.node_id = ${unitId} and p.role = any(${staffRoles}::text[]) and ${isUsablePostSql})`

/** Loads a unit that still exists. */
export async function findUnit(ctx: Context, id: string): Promise<Unit | undefined> {
  const [node] = await findPlaces(ctx, [id])
  if (node === undefined || node.ended) return undefined
  const { areaCode } = await ctx.get(sql<{ areaCode: string }>`
    select area_code from agencies.agency where id = ${id} union all select area_code from organisations.organisation where id = ${id}`)
  return { ...node, areaCode }
}

/**
 * Checks whether the caller may give a unit an order: a unit in their scope, or an agency in their jurisdiction. A township may also
 * call in its county's departments (吹哨报到).
 */
export function mayCommand(ctx: Context, jurisdiction: NamedArea | undefined, unit: Unit): boolean {
  if (reaches(ctx.post, unit)) return true
  if (jurisdiction === undefined || !isAgency(unit)) return false
  return isWithinArea(unit.areaCode, jurisdiction.code) || (unit.kind === 'DEPARTMENT' && unit.areaCode === countyOfTownship(jurisdiction))
}

const countyOfTownship = ({ level, code }: NamedArea): string | undefined =>
  level === 'TOWNSHIP' ? `${code.slice(0, 6)}000000` : undefined

/** Returns each unit's name, phone and person on duty, in the given order. */
export async function describeUnits(ctx: Context, ids: readonly string[]): Promise<DispatchUnit[]> {
  const [units, onDuty] = await Promise.all([
    ctx.query(sql<Omit<DispatchUnit, 'onDuty'>>`
      select u.id, ${placeName(sql`u.id`)} as name, coalesce((select phone from agencies.agency where id = u.id), '') as phone, ${hasStaff(sql`u.id`)} as is_reachable
      from unnest(${ids}::uuid[]) with ordinality u(id, n) order by u.n`),
    findStaffedShifts(ctx, ids),
  ])
  return units.map((unit) => {
    const shift = onDuty.get(unit.id)
    return { ...unit, onDuty: shift?.officer.name ?? null, phone: shift?.phone || unit.phone }
  })
}

/** Searches the agencies that the caller may dispatch. Without a search, lists those of the area and of the areas above it. Units with somebody on duty come first. */
export async function listUnits(ctx: Context, jurisdiction: NamedArea, q: string | undefined, areaCode: string): Promise<DispatchUnit[]> {
  const match =
    q === undefined
      ? sql`g.area_code in (select unnest(above || code) from areas.area where code = ${areaCode})`
      : matchesSearch({ names: [sql`g.name`] }, q)
  const rows = await ctx.query(sql<{ id: string }>`
    select g.id from agencies.agency g
    where g.closed_on is null and ${match} and not exists (select from agencies.charge c where c.agency_id = g.id and c.matter = 'DISCIPLINE')
      and (${withinArea(sql`g.area_code`, jurisdiction.code)} or (g.kind = 'DEPARTMENT' and g.area_code = ${countyOfTownship(jurisdiction) ?? null}))
    order by g.area_code in (select unnest(above || code) from areas.area where code = ${areaCode}) desc,
      ${hasStaff(sql`g.id`)} desc, g.area_code desc, length(g.path), g.path limit ${maxListed}`)
  const units = await describeUnits(
    ctx,
    rows.map(({ id }) => id),
  )
  return units.toSorted((a, b) => Number(b.onDuty !== null) - Number(a.onDuty !== null))
}

/** Lists an area and the areas above it that have a duty office, nearest first. */
export const listDutyOffices = (ctx: Context, areaCode: string): Promise<(NamedArea & { unitId: string; isStaffed: boolean })[]> =>
  ctx.query(sql<NamedArea & { unitId: string; isStaffed: boolean }>`
    select a.code, a.short_name as name, a.level, o.id as unit_id, ${hasStaff(sql`o.id`)} as is_staffed
    from areas.area own join areas.area a on a.code = any(own.above || own.code)
    cross join lateral (
      select id from agencies.agency g where g.area_code = a.code and g.closed_on is null and (g.id = ${dutyOfficeOf(sql`a.code`)} or g.kind = 'GOVERNMENT')
      order by ${hasStaff(sql`g.id`)} desc, g.kind = 'GOVERNMENT' limit 1) o
    where own.code = ${areaCode} order by a.code desc`)
