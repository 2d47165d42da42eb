/** Reads the command map of the caller's jurisdiction, or of an area in it. */
import type { NamedArea } from '#contract/command/jurisdictions'
import type * as contract from '#contract/command/layers'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { getAreaTrail, getJurisdiction } from '#modules/command/jurisdictions'
import { placeName } from '#modules/directory/agencies'
import { type Context, pageByOffset, sql } from '#platform'
import { describeRecord, type LayerRow } from './describe.ts'
import { listLayers, selectLayer } from './sources.ts'

type Layers = ReturnsOf<typeof contract.getLayers>

/**
 * Returns the area to show and the trail down to it.
 * @param code by default the jurisdiction
 * @throws DomainError KIND_NOT_APPLICABLE without a jurisdiction, NOT_FOUND outside it
 */
export async function getMapArea(ctx: Context, code?: string): Promise<{ areaCode: string; trail: NamedArea[] }> {
  const top = await getJurisdiction(ctx)
  const trail = await getAreaTrail(ctx, top.code, code)
  return { areaCode: trail.at(-1)?.code ?? top.code, trail }
}

/** One statement serves a village and the province, so its plan must depend on the area (ADR 0017). */
const planForArea = (ctx: Context) => ctx.query(sql`set local plan_cache_mode = force_custom_plan`)

/** Returns pins without ids or names, so that the size depends on the number of places and not of records. */
export async function getLayers(ctx: Context, { area, q }: QueryOf<typeof contract.getLayers>): Promise<Layers> {
  const { areaCode, trail } = await getMapArea(ctx, area)
  await planForArea(ctx)
  const children = await ctx.query(
    sql<NamedArea>`select code, short_name as name, level from areas.area where parent_code = ${areaCode} order by code`,
  )
  const layers: Layers['layers'] = []
  for (const layer of listLayers(ctx)) {
    const { pins } = await ctx.get(sql<Pick<Layers['layers'][number], 'pins'>>`
      select coalesce(json_agg(pin), '[]') as pins from (
        select json_build_array(area_code, count(*), count(*) filter (where is_alert), spot) as pin
        from (${await selectLayer(ctx, layer, areaCode, q)}) r group by area_code, spot) p`)
    layers.push({ layer, pins })
  }
  return { trail, children, layers }
}

/** @throws DomainError INVALID for a cursor that is not from this list */
export async function listMapRecords(
  ctx: Context,
  { area, q, except, pin, ownArea, cursor, limit }: QueryOf<typeof contract.listMapRecords>,
): Promise<ReturnsOf<typeof contract.listMapRecords>> {
  const { areaCode } = await getMapArea(ctx, area)
  const { clause, toPage } = pageByOffset({ cursor, limit })
  const chosen = listLayers(ctx).filter((layer) => except?.includes(layer) !== true)
  if (chosen.length === 0) return { items: [], next: null }
  const [pinArea, ...spot] = pin?.split(',') ?? []
  const isAtPin = sql`area_code = ${pinArea} and ${spot.length === 0 ? sql`spot is null` : sql`spot = ${JSON.stringify(spot.map(Number))}::jsonb`}`
  const order = sql`r.is_alert is not true, r.area_code, r.layer, r.id`
  const selects = await Promise.all(chosen.map((layer) => selectLayer(ctx, layer, areaCode, q)))
  await planForArea(ctx)
  const rows = await ctx.query(sql<LayerRow>`
    select r.*, a.short_name as area_name, ${placeName(sql`r.unit_id`)} as unit_name from (
      select * from (${sql.join(selects, sql` union all `)}) r where ${pin === undefined ? sql`true` : isAtPin}
        and area_code = coalesce(${ownArea ?? null}, area_code)
      order by ${order} ${clause}) r
    join areas.area a on a.code = r.area_code order by ${order}`)
  return toPage(rows.map(describeRecord))
}
