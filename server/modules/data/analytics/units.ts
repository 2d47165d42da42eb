/** Organisations and agencies as units of analysis: their level, names and order. */
import type { DimensionValue, UnitGrouping } from '#contract/data/question'
import { leadsOrLedLocalArea } from '#modules/core/cases'
import { distinctPlaceLabels, placeLabel } from '#modules/directory/areas'
import { organisationDisplayOrder } from '#modules/directory/organisations'
import { type Context, type RawBuilder, Scope, sql } from '#platform'

/**
 * SQL: organisations and agencies in one relation. `level` is that of the area which the unit leads, such as `COUNTY`; it is null for a
 * department or a company's committee. An agency that leads an area is named after it.
 */
export const selectUnits: RawBuilder<unknown> = sql`
  select o.id, o.county, o.parent_id, o.path, o.short_name, o.area_code, false as is_agency,
    greatest(o.established_on, o.arrived_on) as established_on, o.dissolved_on,
    case when o.kind = 'LOCAL_COMMITTEE' or (${leadsOrLedLocalArea}) then (select a.level from areas.area a where a.code = o.area_code) end as level
  from organisations.organisation o where o.kind <> 'GROUP'
  union all
  select g.id, g.county, g.parent_id, g.path, coalesce(a.short_name, g.name), g.area_code, true, null, g.closed_on, a.level
  from agencies.agency g left join areas.area a on a.code = g.area_code and g.kind <> 'DEPARTMENT'`

export interface Unit {
  id: string
  name: string
  path: string
  areaCode: string
  isAgency: boolean
  level: string | null
}

/** Lists the units `u` that match, highest first. */
export const queryUnits = (ctx: Context, which: RawBuilder<unknown>): Promise<Unit[]> =>
  ctx.query(
    sql<Unit>`select id, short_name as name, path, area_code, is_agency, level from (${selectUnits}) u where ${which} order by length(path)`,
  )

/** Returns the paths of a node and of its ancestors. */
export const pathsDownTo = (path: string): string[] => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1))

/** The key of the records that belong to no unit of the chosen level. */
export const otherUnitsKey = ''

interface UnitSelection {
  dimension: UnitGrouping
  /** The unit that was counted, and the viewer's own. */
  focus: Unit
  root: Unit
  /** The units with records, and all units that stood below `focus` in the period. */
  withFacts: ReadonlySet<string>
  candidates: readonly string[]
  firstDay: string
  lastDay: string
}

/**
 * Lists the units of an answer in administrative order: those that lead an area by its code, then the others. A unit without records is
 * listed too if it existed in the period, except for departments, which receive no cases of their own.
 */
export async function listUnitValues(ctx: Context, selection: UnitSelection): Promise<DimensionValue[]> {
  const { dimension, focus, root, withFacts, candidates, firstDay, lastDay } = selection
  const ids = [...new Set([...withFacts, ...candidates])].filter((id) => id !== otherUnitsKey)
  const rows = await ctx.query(sql<Unit & { parent: string | null; isListed: boolean }>`
    select id, short_name as name, path, area_code, level, (select p.short_name from (${selectUnits}) p where p.id = u.parent_id) as parent,
      (coalesce(established_on <= ${lastDay}, level is not null) and coalesce(dissolved_on >= ${firstDay}, true)) as is_listed
    from (${selectUnits}) u where id = any(${ids}::uuid[]) order by id = ${focus.id}, level is null, ${organisationDisplayOrder}`)
  // The unit itself stands for its own records, and is listed without them only if nothing is below it.
  const listed = rows.filter(({ id, isListed }) => withFacts.has(id) || (id === focus.id ? rows.length === 1 : isListed))
  const nameCounts = Map.groupBy(listed, ({ name }) => name)
  const labels = distinctPlaceLabels([...nameCounts.keys()])
  const values = listed.map(({ id, name, path, areaCode, level, parent }): DimensionValue => {
    const isOwn = id === focus.id && dimension === 'unit' && listed.length > 1
    const label = labels.get(name) ?? placeLabel(name)
    return {
      key: id,
      label: isOwn ? { zh: `${name}本级`, en: `${label.en} itself` } : label,
      ...((nameCounts.get(name)?.length ?? 0) > 1 && parent !== null && { parent, parentLabel: placeLabel(parent, 'short') }),
      ...(level !== null && !isOwn && { areaCode }),
      canOpen: id !== focus.id && new Scope(root.path).contains(path),
    }
  })
  return withFacts.has(otherUnitsKey) ? [...values, { key: otherUnitsKey, label: { zh: '直属及其他单位', en: 'Other units' } }] : values
}
