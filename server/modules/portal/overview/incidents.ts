/** The row 值班调度 of the governance figures. It counts incidents, which include the cases of the retired procedure `event`. */
import type { z } from 'zod'
import type { MonthRange } from '#contract/data/question'
import type { CaseMeasure } from '#contract/portal/measures'
import { incidentSystem, type SystemFigures } from '#contract/portal/overview'
import { type Context, defineSingleHook, type Node } from '#platform'

type Figures = Record<CaseMeasure, number>
type System = z.output<typeof SystemFigures>

export interface IncidentCounts {
  total: Figures
  /** By the code of an area directly below. */
  byChild: ReadonlyMap<string, Figures>
  byMonth: ReadonlyMap<string, Pick<Figures, 'opened' | 'closed'>>
}

/** Counts the incidents in a node's jurisdiction, in a period (by default this month), with a series that ends with it. Undefined if it has no jurisdiction. */
export const incidentCountsHook =
  defineSingleHook<(ctx: Context, node: Node, monthCount: number, period?: MonthRange) => Promise<IncidentCounts | undefined>>(
    'overview.incidentCounts',
  )

const words = { zh: '值班调度', en: 'Duty and dispatch' }

/** Replaces the duty office's cases with its incidents. Missing counts are zero. */
export function withIncidents(systems: readonly System[], counts: Partial<Figures> | undefined): System[] {
  const figures = { open: 0, late: 0, opened: 0, closed: 0, ...counts }
  const row = { code: incidentSystem, words, figures, kinds: [{ code: 'event', words, figures }] }
  return systems.map((system) => (system.code === incidentSystem ? row : system))
}
