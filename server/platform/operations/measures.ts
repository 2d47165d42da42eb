/** What modules count from their own records, for whoever adds it up (`Module.measures`). */
import type { RawBuilder } from '../db/database.ts'

export interface Counted {
  /** `now`: as things stand · `month`: `2026-03` · `day`: `2026-03-31`. */
  span: 'now' | 'month' | 'day'
  /**
   * SQL: one row for each number: `county` and id of the node it belongs to, `period`, `measure`, `value`. Several rows of one number are added up.
   * @param among a relation (county, id of the node), undefined for all · @param since the first day that is asked for: earlier days must be
   * left out, earlier months may be
   */
  rows(among: RawBuilder<unknown> | undefined, since: string): RawBuilder<unknown>
}
