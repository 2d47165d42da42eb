/** Twelve months of case and report counts. Separate from `governance.ts`, which big screens poll every two seconds. */
import type { ReturnsOf } from '#contract/operation'
import type { getGovernanceTrend } from '#contract/portal/overview'
import { countDepartmentCasesByMonth, isDepartment, sumCaseFigures } from '#modules/core/cases'
import { isCentre, reportFiguresOf } from '#modules/public-services/reports'
import type { Context, Node } from '#platform'
import { type AreaHead, findAreaLedBy, officeOf, visibleReportCounts } from './areas.ts'
import { countsOf, twelveMonthsTo } from './counts.ts'
import { incidentCountsHook, withIncidents } from './incidents.ts'

/** @param lastMonth such as `2026-03` */
export async function getTrend(ctx: Context, node: Node, lastMonth: string): Promise<ReturnsOf<typeof getGovernanceTrend>> {
  const months = twelveMonthsTo(lastMonth)
  const led = await findAreaLedBy(ctx, node)
  const heads = led ? [led.area.office, led.area.party].filter((head) => head !== undefined) : [node]
  const government = officeOf(`${node.county}000000`)
  const [cases, reports, handled, isReportCentre, incidents] = await Promise.all([
    countsOf(ctx, heads, months, true),
    countsOf(ctx, led?.around.map(({ office }) => office) ?? [government], months),
    isDepartment(node) ? countDepartmentCasesByMonth(ctx, node, months[0] ?? '') : undefined,
    isCentre(ctx, node),
    ctx.hooks.find(incidentCountsHook)?.(ctx, node, months.length, { from: lastMonth, until: lastMonth }),
  ])
  const reportsIn = (month: string) => {
    const figuresOf = ({ id }: AreaHead) => reportFiguresOf(reports.get(`${id} ${month}`) ?? {})
    if (led) return visibleReportCounts(led, figuresOf)(led.area.code).received
    return isReportCentre ? figuresOf(government).received : null
  }
  const casesIn = (month: string) =>
    sumCaseFigures(handled ? [handled.get(month) ?? {}] : heads.map(({ id }) => cases.get(`${id} ${month}`) ?? {}))
  const systemsIn = (month: string) =>
    withIncidents(casesIn(month), incidents?.byMonth.get(month)).flatMap(({ code, figures: { opened, closed } }) =>
      opened + closed > 0 ? [[code, { opened, closed }] as const] : [],
    )
  return { series: months.map((month) => ({ month, systems: Object.fromEntries(systemsIn(month)), reports: reportsIn(month) })) }
}
