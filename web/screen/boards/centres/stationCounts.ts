import type { Board } from '#contract/command/boards'
import { remainderOf } from '#contract/data/figures'

export interface StationCount {
  /** Undefined for the place's own level and its direct units. */
  name?: string
  areaCode: string | null
  organisationId: string | null
  total: number
  online: number
}

/** Lists the regions that have a terminal, and then the place's own level, so that the rows add up to the board's figures. */
export function listStationCounts({ regions, figures }: Board): StationCount[] {
  const [all, connected] = ['terminals', 'terminalsOnline'].map((key) => figures.find(({ metric }) => metric.key === key))
  if (all === undefined || connected === undefined) return []
  const counts = regions.flatMap((region, n) => {
    const [total, online] = [all.byRegion[n]?.value, connected.byRegion[n]?.value]
    return total && typeof online === 'number' ? { ...region, total, online } : []
  })
  const total = remainderOf(all, all.byRegion, all.metric)
  const online = remainderOf(connected, connected.byRegion, connected.metric)
  return total > 0 ? [...counts, { areaCode: null, organisationId: null, total, online }] : counts
}
