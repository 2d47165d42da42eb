/** Resolves a report's location, the offices responsible for it, and how precisely the location is published. */
import {
  agencyId,
  assertServed,
  findPlaces,
  findServedArea,
  findStandIn,
  getBounds,
  type Office,
  officesFor,
} from '#modules/directory/agencies'
import { currentAreaSql, listPredecessorCodes } from '#modules/directory/areas'
import { leadsLocalArea } from '#modules/core/cases'
import { isAgency } from '#contract/roles'
import { type Context, type Node, type RawBuilder, sql, validationError, isUsablePostSql } from '#platform'
import type { Chosen, Spot } from '#procedures'
import type { HandlingUnit } from '#procedures/reports'
import { findGrid } from '#modules/directory/registers'
import { isInArea } from './row.ts'

export interface Area {
  code: string
  name: string
}

export const townshipOf = (area: string): string => `${area.slice(0, 9)}000`

/** The last three digits of a community's code are 001 to 199, of a village's 200 to 399. Source: 统计用区划代码编制规则. */
export const isCommunity = (area: string): boolean => /^\d{9}(?!000)[01]/.test(area)

const outsideAreaError = (served: string) =>
  validationError(
    'INVALID',
    'body.spot',
    `该位置不在本平台的服务范围（${served}）内。请重新选择地点；其他地区的问题请拨打当地12345。`,
    `This place is outside the area that the platform serves (${served}). Choose another, or call 12345 there.`,
  )

/** @throws DomainError INVALID for an area code or coordinates outside the served area */
async function assertServedPlace(ctx: Context, areaCode: string | undefined, spot?: Spot): Promise<void> {
  const served = await findServedArea(ctx)
  if (served === undefined) return
  if (areaCode !== undefined) assertServed(served, areaCode, 'INVALID')
  if (spot === undefined) return
  const [[longitude, latitude], { west, east, south, north }] = [spot, await getBounds(ctx, served.code)]
  if (!(longitude > west && longitude < east && latitude > south && latitude < north)) throw outsideAreaError(served.name)
}

/**
 * Resolves the area of a report. An area chosen from the list wins over the coordinates; otherwise the grid that contains them decides.
 * @param within limits the search to the grids of this area
 * @returns undefined if neither identifies a township or village
 * @throws DomainError INVALID for a location outside the served area
 */
export async function findArea(
  ctx: Context,
  { areaCode, spot }: { areaCode?: string | undefined; spot?: Spot | undefined },
  within?: string,
): Promise<Area | undefined> {
  const code = areaCode ?? (spot && (await findGrid(ctx, spot, within))?.areaCode)
  await assertServedPlace(ctx, code, spot)
  return ctx.find(
    sql<Area>`select code, short_name as name from areas.area where code = ${currentAreaSql(code ?? '')} and level in ('TOWNSHIP', 'VILLAGE')`,
  )
}

/** With fewer reports a village is not named in public. */
export const minReportsToNameVillage = 5
/** Public coordinates are rounded to about 200 metres. */
const cellsInDegree = 500

/**
 * Returns the location to publish. In a village, coordinates would identify a house, so they are omitted. For a village with few reports
 * only the township is shown, because its name could identify the reporter.
 */
export async function getPublicLocation(
  ctx: Context,
  area: string,
  spot: Spot | null,
): Promise<{ shownArea: string; shownSpot: number[] | null }> {
  if (isCommunity(area)) {
    // Publish coordinates only inside a grid of the community, because the photo may have been taken in a village.
    const inside = spot !== null && (await findGrid(ctx, spot, area)) !== undefined
    return { shownArea: area, shownSpot: inside ? spot.map((n) => Math.round(n * cellsInDegree) / cellsInDegree) : null }
  }
  const before = await ctx.query(sql`
    select from reports.report where county = ${area.slice(0, 6)} and area_code = ${area} and unit_id is not null limit ${minReportsToNameVillage}`)
  return { shownArea: before.length < minReportsToNameVillage ? townshipOf(area) : area, shownSpot: null }
}

const isStaffed = async (ctx: Context, id: string): Promise<boolean> =>
  (await ctx.find(sql`select from platform.post p where p.node_id = ${id} and ${isUsablePostSql} limit 1`)) !== undefined

/** SQL condition: post `p` has not ended. */
export const isCurrentPost = sql`(p.until_day is null or p.until_day >= platform.today())`

export const defaultOwnership = (area: string): string => (isCommunity(area) ? 'PUBLIC' : 'COLLECTIVE')

export const toOfficeAnswer = ({ id, name }: Pick<Office, 'id' | 'name'>): Chosen => ({ entryId: id, name, organisationId: id })

/**
 * Returns the office for a handling unit. An unstaffed village station or township centre falls back to the local party organisation. If
 * there is none, or for a department, the next staffed office is used.
 * @throws DomainError NO_OFFICE
 */
export async function getHandlingOffice(ctx: Context, area: string, unit: HandlingUnit): Promise<Pick<Office, 'id' | 'name'>> {
  const isPlace = unit === 'TOWNSHIP' || unit === 'VILLAGE'
  const [office] = await officesFor(ctx, area, [isPlace ? { matter: 'ANY', level: unit } : { matter: unit, level: 'COUNTY' }])
  if (office !== undefined) {
    const isVacantPlace = isPlace && !(await isStaffed(ctx, office.id))
    const committee = isVacantPlace ? await findCommittee(ctx, unit === 'VILLAGE' ? area : townshipOf(area)) : undefined
    return committee ?? (await findStandIn(ctx, office)) ?? office
  }
  throw validationError(
    'NO_OFFICE',
    'body.answers.to',
    '所在村（社区）未确定，请先更正地点或派至乡镇。',
    'The village is unknown. Correct the location or assign to the township.',
  )
}

/** Checks whether an office is the intake centre (受理中心) or the government of its county, prefecture or province. */
export async function isCentre(ctx: Context, { id, county, kind }: Pick<Node, 'id' | 'county' | 'kind'>): Promise<boolean> {
  if (kind === 'GOVERNMENT') return true
  const charge = sql`select from agencies.charge where area_code = ${`${county}000000`} and matter = 'ANY' and agency_id = ${id}`
  return (await ctx.find(charge)) !== undefined
}

/**
 * Builds the SQL condition for the reports `r` that an office sees in its county. The centre sees all. The leading organisation of a
 * township or community sees accepted reports in its area. Other offices see only their assignments; this includes villages, where the text
 * alone would identify the reporter.
 */
export async function isVisibleTo(ctx: Context, node: Pick<Node, 'id' | 'county' | 'kind'>): Promise<RawBuilder<unknown>> {
  if (await isCentre(ctx, node)) return sql`true`
  const { area = '' } =
    (await ctx.find(
      sql<{ area: string }>`select area_code as area from organisations.organisation o where o.id = ${node.id} and ${leadsLocalArea}`,
    )) ?? {}
  if (!area.endsWith('000') && !isCommunity(area)) return sql`r.unit_id = ${node.id}`
  const inherited = (await listPredecessorCodes(ctx, area)).map((code) =>
    code.endsWith('000') || isCommunity(code) ? isInArea(sql`r.area_code`, code) : sql`r.area_code = ${code} and r.unit_id = ${node.id}`,
  )
  return sql`(${sql.join([isInArea(sql`r.area_code`, area), ...inherited], sql` or `)}) and (r.unit_id is not null or r.state = 'JOINT')`
}

/**
 * Checks whether the caller may read an organisation's reports. A superior party organisation sees only the statistics of its subordinates.
 */
export const canReadReportsAt = ({ post }: Context, { id }: Pick<Node, 'id'>): boolean => post.node.id === id || isAgency(post.node)

/** Finds the party organisation that leads a township, village or community. */
export const findCommittee = (ctx: Context, area: string): Promise<Pick<Office, 'id' | 'name'> | undefined> =>
  ctx.find(sql<Pick<Office, 'id' | 'name'>>`
    select id, short_name as name from organisations.organisation o
    where area_code = ${currentAreaSql(area)} and ${leadsLocalArea} order by below desc, path limit 1`)

/** Finds the leader of a joint assignment: the township's party committee, or else the county government. */
export async function findJointLeader(ctx: Context, area: string): Promise<Chosen | undefined> {
  const leader = (await findCommittee(ctx, townshipOf(area))) ?? (await findPlaces(ctx, [agencyId(`${area.slice(0, 6)}000000`)]))[0]
  return leader && toOfficeAnswer(leader)
}
