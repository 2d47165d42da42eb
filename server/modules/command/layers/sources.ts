/** Where each layer's records come from, and which of them the caller may see. */
import { splitSearch } from '#search/text'
import { type MapLayer, mapLayers } from '#contract/command/layers'
import { isAgency } from '#contract/roles'
import { buildAreaFilter } from '#modules/directory/areas'
import { isPairedWithin, terminalStateSql } from '#modules/media/terminals'
import { selectOpenReports } from '#modules/public-services/reports'
import { type Context, matchesSearch, type RawBuilder, Scope, sql } from '#platform'
import { categories } from '#procedures/reports'

type Query = RawBuilder<unknown>

/** `source` names the table or register, and `details` holds its own columns. */
const columns = sql`(id, name, area_code, spot, unit_id, is_alert, source, details)`

const isCurrent = sql`e.latest and not e.gone and (e.until_on is null or e.until_on >= platform.today())`

/** Joins the location `s.spot` of a unit: a station's own, or that of an organisation's first room with coordinates. */
const joinUnitSpot = (unitId: Query) => sql`
  left join (select distinct on (e.organisation_id) e.organisation_id, e.answers -> 'spot' as spot from registers.entry e
    where ${isCurrent} and e.answers ? 'spot' and e.register in ('stations', 'rooms')
    order by e.organisation_id, e.register desc, e.name) s on s.organisation_id = ${unitId}`

/** SQL: the party organisation `o` is in the caller's scope. For a government post, none is. */
const isOwnOrganisation = ({ post: { node } }: Context): Query => (isAgency(node) ? sql`false` : new Scope(node.path).covers(sql`o.path`))

const selectEntries = (ctx: Context, register: string, isAlert: Query, spot: Query = sql`s.spot`) => sql`
  select e.id, e.name, coalesce(g.area_code, o.area_code), ${spot}, e.organisation_id, ${isAlert}, e.register, e.answers - 'outline'
  from registers.entry e left join agencies.agency g on g.id = e.organisation_id
  left join organisations.organisation o on o.id = e.organisation_id and ${isOwnOrganisation(ctx)} ${joinUnitSpot(sql`e.organisation_id`)}
  where e.register = ${register} and ${isCurrent}`

const categoryNames = JSON.stringify(Object.fromEntries(categories.map(({ code, words }) => [code, `${words.zh} ${words.en}`])))

const sources: Record<MapLayer, (ctx: Context) => Query | Promise<Query>> = {
  ORGANISATION: (ctx) => sql`
    select o.id, o.name, o.area_code, s.spot, o.id, false, 'organisation', '{}'::jsonb
    from organisations.organisation o ${joinUnitSpot(sql`o.id`)} where ${isOwnOrganisation(ctx)} and o.dissolved_on is null and o.kind <> 'GROUP'`,
  STATION: () => sql`
    select g.id, g.name, g.area_code, e.answers -> 'spot', g.id,
      platform.today()::text between e.answers ->> 'closedFrom' and coalesce(e.answers ->> 'closedUntil', e.answers ->> 'closedFrom'), 'stations', e.answers
    from agencies.agency g left join registers.entry e on e.id = g.id and e.latest where g.kind in ('STATION', 'SERVICE_CENTRE') and g.closed_on is null`,
  // Outlines are stored in millionths of a degree.
  GRID: (ctx) =>
    selectEntries(
      ctx,
      'grids',
      sql`false`,
      sql`case when e.outline is not null then jsonb_build_array(round((point(e.outline))[0]) / 1e6, round((point(e.outline))[1]) / 1e6) end`,
    ),
  REPORT: async (ctx) => sql`
    select r.id, concat_ws(' ', r.number, ${categoryNames}::jsonb ->> r.category), r.area_code collate "default", to_jsonb(r.spot), r.unit_id, r.is_late, 'report',
      jsonb_build_object('number', r.number, 'category', r.category, 'state', r.state) from (${await selectOpenReports(ctx)}) r`,
  SUPPLY: (ctx) => selectEntries(ctx, 'stock', sql`e.answers -> 'amount' < e.answers -> 'least'`),
  TERMINAL: (ctx) => sql`
    ${selectEntries(ctx, 'equipment', sql`e.answers ->> 'works' <> 'YES'`)} and e.answers ->> 'kind' not in ('PRINTER', 'OTHER')
    union all
    select t.id, t.name, o.area_code, s.spot, o.id, ${terminalStateSql} = 'FAILING', 'terminal', jsonb_build_object('state', ${terminalStateSql})
    from terminals.terminal t join organisations.organisation o on o.id = t.organisation_id ${joinUnitSpot(sql`o.id`)} where ${isPairedWithin(ctx.post.node)}`,
}

/** Lists the layers that the caller's post has. */
export const listLayers = ({ post }: Context): MapLayer[] => mapLayers.filter((layer) => layer !== 'ORGANISATION' || !isAgency(post.node))

/**
 * Builds the query of one layer's records in an area, with the columns of `columns` and `layer`.
 * @param q words that the name of the record or of its area must contain
 */
export async function selectLayer(ctx: Context, layer: MapLayer, areaCode: string, q = ''): Promise<Query> {
  const matches = splitSearch(q).map(
    (word) => sql`(${matchesSearch({ names: [sql`r.name`] }, word)}
      or r.area_code in (select code from areas.area where ${matchesSearch({ names: [sql`short_name`] }, word)}))`,
  )
  return sql`
    select ${sql.lit(layer)} as layer, r.* from (${await sources[layer](ctx)}) r ${columns}
    where ${sql.join([await buildAreaFilter(ctx, sql`r.area_code`, areaCode), ...matches], sql` and `)}`
}
