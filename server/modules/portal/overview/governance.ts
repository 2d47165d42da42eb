/** 治理和服务: case and report counts, per area for the big screen and per office for the 今天 page. */
import type { z } from 'zod'
import { agenciesAbove } from '#modules/directory/agencies'
import { countDepartmentCases, sumCaseFigures, isDepartment, isDepartmentOfProcedure } from '#modules/core/cases'
import { listMonths } from '#contract/data/periods'
import type { MonthRange } from '#contract/data/question'
import type { ReturnsOf } from '#contract/operation'
import type { countCases, Governance, SystemFigures } from '#contract/portal/overview'
import { isAgency } from '#contract/roles'
import { withGeographicCounty, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import { type Context, type Node, projectionStatus } from '#platform'
import { countOverdueReports, countVisibleReports, isCentre, reportFiguresOf } from '#modules/public-services/reports'
import { type Area, type AreaHead, isHeadOf, findAreaLedBy, officeOf } from './areas.ts'
import { listCurrentChildren } from './children.ts'
import { countsOf, sumPeriods } from './counts.ts'
import { incidentCountsHook, withIncidents } from './incidents.ts'
import { type MeasureCounts, rollupsName } from './records.ts'
import { readReportCounts } from './reportCounts.ts'
import { freshness } from './cache.ts'

const hasNonZero = (figures: Readonly<Record<string, number>>) => Object.values(figures).some((value) => value > 0)

const bySystem = (systems: readonly z.output<typeof SystemFigures>[]) =>
  Object.fromEntries(systems.flatMap(({ code, figures }) => (hasNonZero(figures) ? [[code, figures]] : [])))

/** Reads the current counts and a period's counts of the node and the other heads, and returns a lookup function. */
async function readNumbers(
  ctx: Context,
  node: Node,
  others: readonly AreaHead[],
  period: MonthRange,
): Promise<(place: Pick<AreaHead, 'id'>) => MeasureCounts> {
  const periods = ['now', ...listMonths(period)]
  const [counts, handled] = await Promise.all([
    countsOf(ctx, [node, ...others], periods, true),
    isDepartment(node) ? countDepartmentCases(ctx, node, period) : undefined,
  ])
  const numbers = new Map([node, ...others].map(({ id }) => [id, sumPeriods(counts, id, periods)]))
  if (handled !== undefined) numbers.set(node.id, handled)
  return ({ id }) => numbers.get(id) ?? {}
}

/** Only a centre at county level or below can list its area's reports. */
const canListReports = async (ctx: Context, node: Node) => !node.county.endsWith('00') && (await isCentre(ctx, node))

/**
 * Counts a node's cases and reports. Centres, governments and local committees count their area's reports; other offices count their own
 * list.
 */
export async function getCaseCounts(ctx: Context, node: Node, period: MonthRange): Promise<ReturnsOf<typeof countCases>> {
  const located = await withGeographicCounty(ctx, node)
  const areaCode = `${located.county}000000`
  const government = officeOf(areaCode)
  const hasArea = node.kind === 'LOCAL_COMMITTEE' || (await isCentre(ctx, node))
  const numbersOf = await readNumbers(ctx, node, hasArea ? [government] : [], period)
  const figures = reportFiguresOf(hasArea ? numbersOf(government) : await countVisibleReports(ctx, located, period))
  if (hasArea) figures.late = (await countOverdueReports(ctx, areaCode))(areaCode)
  return {
    systems: sumCaseFigures([numbersOf(node)]).filter(
      (system) => hasNonZero(system.figures) || system.kinds.some(({ code }) => isDepartmentOfProcedure(node, code)),
    ),
    reports: hasArea || hasNonZero(figures) ? { figures, isAreaWide: hasArea, opens: !hasArea || (await canListReports(ctx, node)) } : null,
  }
}

interface BoardNode extends AreaHead {
  shortName: string
  area: Area | undefined
}

const toAreaNode = (area: Area): BoardNode & { area: Area } => ({ ...area.office, shortName: area.name, area })

/** Lists the node's children in its own tree (party or agency), each with the area that it leads. */
async function listChildNodes(ctx: Context, node: Node, areas: readonly Area[]): Promise<BoardNode[]> {
  if (isAgency(node)) return areas.map(toAreaNode)
  const children = await listCurrentChildren(ctx, [node.id])
  return children.map(({ id, county, shortName }) => ({ id, county, shortName, area: areas.find((area) => isHeadOf(area, id)) }))
}

/** Lists the node's ancestors, from the caller's node downwards. */
async function listVisibleAncestors(ctx: Context, node: Node): Promise<Pick<Node, 'id' | 'name'>[]> {
  if (node.id === ctx.post.node.id) return []
  const ancestors = (await agenciesAbove(ctx, node.path))?.toReversed() ?? ancestorsOf(node.path, await superiorsOf(ctx, [node.path]))
  return ancestors.slice(ancestors.findIndex(({ id }) => id === ctx.post.node.id)).map(({ id, name }) => ({ id, name }))
}

const headsOf = ({ area, ...own }: BoardNode): AreaHead[] =>
  area === undefined ? [own] : [area.office, ...(area.party ? [area.party] : [])]

export async function getGovernanceBoard(ctx: Context, node: Node, period: MonthRange): Promise<z.output<typeof Governance>> {
  const [{ lag }, ledArea, trail, opensReports, incidents] = await Promise.all([
    projectionStatus(ctx, rollupsName),
    findAreaLedBy(ctx, node),
    listVisibleAncestors(ctx, node),
    canListReports(ctx, ctx.post.node),
    ctx.hooks.find(incidentCountsHook)?.(ctx, node, 1, period),
  ])
  const around = ledArea?.around ?? []
  const here: BoardNode = { id: node.id, county: node.county, shortName: node.name, area: ledArea?.area }
  const childAreas = around.filter(({ parentCode }) => parentCode === ledArea?.area.code)
  const below = await listChildNodes(ctx, node, childAreas)
  const otherAreas = childAreas.filter((area) => !below.some((child) => child.area === area)).map(toAreaNode)
  const numbersOf = await readNumbers(ctx, node, [here, ...below, ...otherAreas].flatMap(headsOf), period)
  const reportsOf = ledArea && (await readReportCounts(ctx, ledArea, period))
  const systemsOf = (place: BoardNode) =>
    withIncidents(
      sumCaseFigures(headsOf(place).map(numbersOf)),
      place === here ? incidents?.total : incidents?.byChild.get(place.area?.code ?? ''),
    )
  const serialize = ({ id, shortName, area }: BoardNode) => ({
    organisationId: id,
    shortName,
    area: area === undefined ? null : { code: area.code, name: area.name },
    reports: (area && reportsOf?.(area.code)) ?? null,
  })
  return {
    ...serialize(here),
    month: period.until,
    period,
    trail,
    systems: systemsOf(here),
    own: bySystem(sumCaseFigures([numbersOf(node)])),
    opensReports,
    below: below.map((place) => ({ ...serialize(place), systems: bySystem(systemsOf(place)) })),
    otherAreas: otherAreas.map((place) => ({
      area: { code: place.area.code, name: place.area.name },
      reports: serialize(place).reports,
      systems: bySystem(systemsOf(place)),
    })),
    asOf: freshness(ctx, lag),
  }
}
