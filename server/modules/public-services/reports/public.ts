/** The public view of reports. Every public output must read only `publicColumns`. */
import { listPredecessorCodes, resolveAreaCode } from '#modules/directory/areas'
import type { z } from 'zod'
import { agencyId, findPlaces, successorOf } from '#modules/directory/agencies'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/public-services/reports'
import { type Context, listPage, newestFirst, type RawBuilder, type RowSource, selectFrom, sql } from '#platform'
import { metresBetween } from '#procedures'
import { dayOf } from '#rules'
import { findGrid } from '#modules/directory/registers'
import { getRoutingRules } from './routingRules.ts'
import { findArea, isCommunity, townshipOf } from './places.ts'
import { areaName, isInArea, excludedStates, fixedStates, residentStateLabel, unfixedStates, unitName } from './row.ts'

export type PublicReport = z.output<typeof contract.PublicReport>

/**
 * SQL condition: report `r` was published. A possible accusation is not. Outside urban communities a report is public only after assignment,
 * because the moment it appears could identify the reporter.
 */
const wasPublished = sql`(r.shown_area is not null and not r.mentions
  and (r.answer_by is not null or r.state <> all(${['NEW', ...excludedStates]}::text[]) or substr(r.shown_area, 10) between '001' and '199'))`

/** SQL condition: report `r` is public now. */
export const isPublic = sql`(${wasPublished} and r.state <> all(${excludedStates}::text[]))`

/** The unit's name is omitted if it would reveal a hidden village. */
const publicColumns = sql`r.id, r.number, r.category, r.state, r.is_open, ${areaName(sql`r.shown_area`)} as area_name, r.shown_spot as spot, r.summary,
  r.photo_ids, case when r.unit <> 'VILLAGE' or r.shown_area = r.area_code then ${unitName} end as unit_name,
  (r.made_at at time zone 'Asia/Shanghai')::date as made_on, (r.moved_at at time zone 'Asia/Shanghai')::date as moved_on,
  (case when r.holder_id is not null then r.due_at end at time zone 'Asia/Shanghai')::date as due_on, r.others`

/** SQL condition: `r` is listed in this county, township or village. A report published at township level is listed in all its villages. */
export function isShownIn(area: string): RawBuilder<unknown> {
  const within = area.endsWith('000')
    ? isInArea(sql`r.shown_area`, area)
    : isCommunity(area)
      ? sql`r.shown_area = ${area}`
      : sql`r.shown_area in (${area}, ${townshipOf(area)})`
  return sql`r.county = ${area.slice(0, 6)} and ${within}`
}

type PublicRow = PublicReport & { solved: boolean | null }

const publicRows: RowSource<PublicRow> = { columns: sql`${publicColumns}, r.solved`, from: sql`reports.report r` }

const toPublicReport = ({ solved, ...row }: PublicRow): PublicReport => ({ ...row, stateWords: residentStateLabel({ ...row, solved }) })

/** A generic query plan would read and sort all reports of the county (ADR 0017). */
const useCustomPlans = sql`set local plan_cache_mode = force_custom_plan`

/** Lists the public reports that match `which`, newest first. */
export async function readPublic(ctx: Context, which: RawBuilder<unknown>, limit: number, offset = 0): Promise<PublicReport[]> {
  await ctx.query(useCustomPlans)
  const newest = sql`${isPublic} and ${which} order by r.made_at desc, r.id desc limit ${limit} offset ${offset}`
  return (await ctx.query(selectFrom(publicRows, newest))).map(toPublicReport)
}

type PublicFix = Pick<PublicReport, 'id' | 'category' | 'summary' | 'areaName' | 'unitName' | 'madeOn'> & {
  beforePhotoId: string
  afterPhotoId: string
}

const firstPublished = (fileIds: RawBuilder<unknown>) => sql`(select one from unnest(${fileIds}) one where one = any(r.photo_ids) limit 1)`

/**
 * Lists the past year's fixed reports that have a published photo from before and from after the fix, newest first. A fix that the
 * reporter disputes is left out.
 * @param area of any level
 */
export async function listPublicFixes(ctx: Context, area: string, limit: number): Promise<PublicFix[]> {
  // A large area is read by date, and a small one by place (ADR 0017).
  await ctx.query(sql`set local plan_cache_mode = force_custom_plan`)
  const isAboveCounty = area.endsWith('00000000')
  return ctx.query(sql<PublicFix>`
    select id, category, summary, area_name, unit_name, made_on, before_photo_id, after_photo_id from (
      select ${publicColumns}, ${firstPublished(sql`r.before_file_ids`)} as before_photo_id, ${firstPublished(sql`r.after_file_ids`)} as after_photo_id
      from reports.report r
      where ${isPublic} and ${isAboveCounty ? isInArea(sql`r.shown_area`, area) : isShownIn(area)}
        and r.photo_ids && r.after_file_ids and r.photo_ids && r.before_file_ids
        and r.state = any(${fixedStates}::text[]) and r.solved is not false and r.made_at >= ${dayOf(ctx.now)}::date - interval '1 year'
      order by r.made_at desc, r.id desc limit ${limit}) newest`)
}

type DelistedReport = Pick<PublicReport, 'number' | 'state' | 'madeOn'> & { mergedInto: string | null }

/** Finds the status of a report that has left the public lists, if it was published or was merged into a published report. */
export const findDelisted = (ctx: Context, which: RawBuilder<unknown>): Promise<DelistedReport | undefined> =>
  ctx.find(sql<DelistedReport>`
    select r.number, r.state, (r.made_at at time zone 'Asia/Shanghai')::date as made_on, original.number as merged_into
    from reports.report r left join reports.token t on t.own_case_id = r.id
    left join (select r.id, r.number from reports.report r where ${wasPublished}) original on original.id = t.case_id
    where ${which} and r.state = any(${excludedStates}::text[]) and not r.mentions and (${wasPublished} or original.id is not null) limit 1`)

export async function listPublic(
  ctx: Context,
  query: QueryOf<typeof contract.listPublicReports>,
): Promise<ReturnsOf<typeof contract.listPublicReports>> {
  const area = await resolveAreaCode(ctx, query.area)
  const shown = [area, ...(await listPredecessorCodes(ctx, area))].map(isShownIn)
  const [station] = await findPlaces(ctx, [agencyId(area)])
  const stationId = station === undefined ? agencyId(area) : (await successorOf(ctx, station)).id
  await ctx.query(useCustomPlans)
  const { items, next } = await listPage(ctx, query, {
    ...publicRows,
    where: sql`${isPublic} and (${sql.join(shown, sql` or `)})`,
    filters: { category: sql`r.category`, open: (open) => (open === 'true' ? sql`r.is_open` : sql`not r.is_open`) },
    order: newestFirst(sql`r.made_at`, sql`r.id`),
    // The cursor is an id and not a timestamp, because the exact time could identify the reporter.
    cursorRow: (id) => sql`reports.report r where r.county = ${area.slice(0, 6)} and r.id = ${id}`,
  })
  return { items: items.map(toPublicReport), next, stationId }
}

export async function getNearbyReports(
  ctx: Context,
  input: BodyOf<typeof contract.getSurroundings>,
): Promise<ReturnsOf<typeof contract.getSurroundings>> {
  const area = await findArea(ctx, input)
  if (area === undefined) return { area: null, grid: null, near: [], before: {}, ended: [] }
  const { spot } = input
  const [recent, { terms }, grid] = await Promise.all([
    readPublic(ctx, isShownIn(area.code), 200),
    getRoutingRules(ctx, area.code.slice(0, 6)),
    spot && findGrid(ctx, spot, area.code),
  ])
  // Measure from the rounded public coordinates, or three queries could triangulate the house.
  const distanceTo = (one: PublicReport) => (spot === undefined || one.spot === null ? 0 : metresBetween(spot, one.spot))
  const nearby = recent.filter((one) => distanceTo(one) < 400).toSorted((a, b) => distanceTo(a) - distanceTo(b))
  return {
    area,
    grid: grid?.name ?? null,
    near: nearby.filter(({ state }) => unfixedStates.includes(state)).slice(0, 20),
    before: Object.fromEntries([...Map.groupBy(nearby, ({ category }) => category)].map(([category, { length }]) => [category, length])),
    ended: terms.flatMap(({ code, ended }) => (ended ? [code] : [])),
  }
}
