/** Measures that modules compute from their own records, for aggregation elsewhere (`Module.measures`). */
import type { RawBuilder } from '../db/database.ts'

export interface MeasureSource {
  /** `now`: current state · `month`: `2026-03` · `day`: `2026-03-31`. */
  span: 'now' | 'month' | 'day'
  /**
   * SQL: rows of `county`, node id, `period`, `measure` and `value`. Rows for the same node, period and measure are summed.
   * @param nodes a relation (county, node id); undefined for all nodes
   * @param since the first requested day; earlier days must be omitted, earlier months may be
   */
  rows(nodes: RawBuilder<unknown> | undefined, since: string): RawBuilder<unknown>
}
