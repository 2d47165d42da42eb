import type { MonthRange } from '#contract/data/question'
import { getIncidentStatistics } from '#modules/command/incidents'
import { findJurisdiction } from '#modules/command/jurisdictions'
import type { IncidentCounts } from '#modules/portal/overview'
import type { Context, Node } from '#platform'

/** Gives the governance screen the incident figures of the command board. */
export async function countIncidents(
  ctx: Context,
  node: Node,
  monthCount: number,
  period?: MonthRange,
): Promise<IncidentCounts | undefined> {
  const area = await findJurisdiction(ctx, node)
  if (area === undefined) return undefined
  const { byChild, byMonth, ...all } = await getIncidentStatistics(ctx, area.code, monthCount, period)
  return {
    total: { open: all.open, late: all.overdue, opened: all.receivedThisMonth, closed: all.closedThisMonth },
    byChild: new Map(
      byChild.map(({ areaCode, open, overdue, received, closed }) => [areaCode, { open, late: overdue, opened: received, closed }]),
    ),
    byMonth: new Map(byMonth.map(({ month, received, closed }) => [month, { opened: received, closed }])),
  }
}
