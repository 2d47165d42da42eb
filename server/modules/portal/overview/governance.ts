/** 治理和服务: case and report counts, per area for the big screen and per office for the 今天 page. */
import type { z } from 'zod'
import { agenciesAbove } from '#modules/directory/agencies'
import { countHandled, figuresOf, isDepartment, isNamedBy } from '#modules/core/cases'
import type { ReturnsOf } from '#contract/operation'
import type { countCases, Governance, SystemFigures } from '#contract/portal/overview'
import { isAgency } from '#contract/roles'
import { locate, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import { type Context, type Node, projectionStatus } from '#platform'
import { countSeen, isCentre, reportFiguresOf } from '#modules/public-services/reports'
import { dayOf } from '#rules'
import { type Area, type Head, isHeadOf, ledBy, officeOf, shownReports } from './areas.ts'
import { listBelow } from './children.ts'
import { countsOf, together } from './counts.ts'
import { type Numbers, rollupsName } from './records.ts'
import { freshness } from './cache.ts'

const isAny = (figures: Readonly<Record<string, number>>) => Object.values(figures).some((value) => value > 0)

const bySystem = (systems: readonly z.output<typeof SystemFigures>[]) =>
  Object.fromEntries(systems.flatMap(({ code, figures }) => (isAny(figures) ? [[code, figures]] : [])))

/** Reads the current and this month's counts of the node and the other heads, and returns a lookup function. */
async function readNumbers(ctx: Context, node: Node, others: readonly Head[]): Promise<(place: Pick<Head, 'id'>) => Numbers> {
  const periods = ['now', dayOf(ctx.now).slice(0, 7)]
  const [counts, handled] = await Promise.all([
    countsOf(ctx, [node, ...others], periods, true),
    isDepartment(node) ? countHandled(ctx, node) : undefined,
  ])
  const numbers = new Map([node, ...others].map(({ id }) => [id, together(counts, id, periods)]))
  if (handled !== undefined) numbers.set(node.id, handled)
  return ({ id }) => numbers.get(id) ?? {}
}

/** Only a centre at county level or below can list its area's reports. */
const listsReports = async (ctx: Context, node: Node) => !node.county.endsWith('00') && (await isCentre(ctx, node))

/**
 * Counts a node's cases and reports. Centres, governments and local committees count their area's reports; other offices count their own
 * list.
 */
export async function casesOf(ctx: Context, node: Node): Promise<ReturnsOf<typeof countCases>> {
  const located = await locate(ctx, node)
  const government = officeOf(`${located.county}000000`)
  const hasArea = node.kind === 'LOCAL_COMMITTEE' || (await isCentre(ctx, node))
  const numbersOf = await readNumbers(ctx, node, hasArea ? [government] : [])
  const figures = reportFiguresOf(hasArea ? numbersOf(government) : await countSeen(ctx, located))
  return {
    systems: figuresOf([numbersOf(node)]).filter(
      (system) => isAny(system.figures) || system.kinds.some(({ code }) => isNamedBy(node, code)),
    ),
    reports: hasArea || isAny(figures) ? { figures, opens: !hasArea || (await listsReports(ctx, node)) } : null,
  }
}

interface Place extends Head {
  shortName: string
  area: Area | undefined
}

/** Lists the node's children in its own tree (party or agency), each with the area that it leads. */
async function placesBelow(ctx: Context, node: Node, areas: readonly Area[]): Promise<Place[]> {
  if (isAgency(node)) return areas.map((area) => ({ ...area.office, shortName: area.name, area }))
  const children = await listBelow(ctx, [node.id])
  return children.map(({ id, county, shortName }) => ({ id, county, shortName, area: areas.find((area) => isHeadOf(area, id)) }))
}

/** Lists the node's ancestors, from the caller's node downwards. */
async function superiorsSeen(ctx: Context, node: Node): Promise<Pick<Node, 'id' | 'name'>[]> {
  if (node.id === ctx.post.node.id) return []
  const line = (await agenciesAbove(ctx, node.path))?.toReversed() ?? ancestorsOf(node.path, await superiorsOf(ctx, [node.path]))
  return line.slice(line.findIndex(({ id }) => id === ctx.post.node.id)).map(({ id, name }) => ({ id, name }))
}

const headsOf = ({ area, ...own }: Place): Head[] => (area === undefined ? [own] : [area.office, ...(area.party ? [area.party] : [])])

export async function governanceOf(ctx: Context, node: Node): Promise<z.output<typeof Governance>> {
  const [{ lag }, led, trail, opensReports] = await Promise.all([
    projectionStatus(ctx, rollupsName),
    ledBy(ctx, node),
    superiorsSeen(ctx, node),
    listsReports(ctx, ctx.post.node),
  ])
  const around = led?.around ?? []
  const here: Place = { id: node.id, county: node.county, shortName: node.name, area: led?.area }
  const below = await placesBelow(
    ctx,
    node,
    around.filter(({ parentCode }) => parentCode === led?.area.code),
  )
  const numbersOf = await readNumbers(ctx, node, [...[here, ...below].flatMap(headsOf), ...around.map(({ office }) => office)])
  const reportsOf = led && shownReports(led, (office) => reportFiguresOf(numbersOf(office)))
  const systemsOf = (place: Place) => figuresOf(headsOf(place).map(numbersOf))
  const shown = ({ id, shortName, area }: Place) => ({
    organisationId: id,
    shortName,
    area: area === undefined ? null : { code: area.code, name: area.name },
    reports: (area && reportsOf?.(area.code)) ?? null,
  })
  return {
    ...shown(here),
    month: dayOf(ctx.now).slice(0, 7),
    trail,
    systems: systemsOf(here),
    own: bySystem(figuresOf([numbersOf(node)])),
    opensReports,
    below: below.map((place) => ({ ...shown(place), systems: bySystem(systemsOf(place)) })),
    asOf: freshness(ctx, lag),
  }
}
