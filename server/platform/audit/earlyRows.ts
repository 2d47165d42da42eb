/**
 * Rows whose turn has not come, because a transaction before them stays open. Whoever owns the database may leave one open for a night: what is written
 * meanwhile would be theirs to change, and the witness would get it as they left it. So it is handed over as soon as it is seen, and once more in its
 * order; both must be what stands in the audit.
 *
 * Transactions of the platform are short, and nothing is handed over twice for them: one counts as staying open when it was so the last time already.
 */
import { Entry, entryBytes, mostRows } from '#witness'
import { beginning, comesAfterPlace, entryOfRow, type Place } from './audit.ts'
import { transact } from '../db/transact.ts'
import { type Pool, type RawBuilder, sql } from '../db/database.ts'

/** What PostgreSQL writes for a snapshot: all before `min` have ended, none from `max` on has begun. */
const boundsOf = (snapshot: string) => {
  const [min = '0', max = '0'] = snapshot.split(':')
  return { min: BigInt(min), max: BigInt(max) }
}

export class AheadOfOrder {
  readonly #pool: Pool
  /** The snapshot of the last time. */
  #last = '1:1:'
  /** What was visible in this one has been handed over, in one way or the other. */
  #done = '1:1:'
  /** What is being handed over in several portions: everything visible in this snapshot, and up to where it has come. */
  #under: { snapshot: string; after: Place } | undefined

  constructor(pool: Pool) {
    this.#pool = pool
  }

  /**
   * Rows to be handed over now, as entries, at most `mostRows`.
   * @param snapshot of now
   * @param areWaiting are there rows whose turn has not come?
   */
  async next(snapshot: string, areWaiting: boolean): Promise<Buffer> {
    const staysOpen = boundsOf(snapshot).min < boundsOf(this.#last).max
    this.#last = snapshot
    if (!areWaiting || !staysOpen) {
      this.#under = undefined
      return Buffer.alloc(0)
    }
    this.#under ??= { snapshot, after: beginning }
    const query = newIn(this.#under.snapshot, this.#done, this.#under.after)
    const { rows } = await transact(this.#pool, (ctx) => ctx.get(query), { reads: true })
    if (rows === null) this.#finish(this.#under.snapshot)
    return rows ?? Buffer.alloc(0)
  }

  /** The witness has them. */
  taken(rows: Buffer): void {
    if (this.#under === undefined) return
    const { transaction, id } = new Entry(rows, rows.length / entryBytes - 1)
    if (rows.length === mostRows * entryBytes) this.#under.after = { transaction, id }
    else this.#finish(this.#under.snapshot)
  }

  #finish(snapshot: string): void {
    this.#done = snapshot
    this.#under = undefined
  }
}

/** Rows that are visible in one snapshot and were not in the other, and whose turn had not come. Each part finds its rows by the index. */
function newIn(snapshot: string, before: string, after: Place): RawBuilder<{ rows: Buffer | null }> {
  const part = (which: RawBuilder<boolean>) => sql`(
    select ${entryOfRow} as entry, a.transaction, a.id from platform.audit a
    where ${which} and a.transaction >= pg_snapshot_xmin(${snapshot}::pg_snapshot) and pg_visible_in_snapshot(a.transaction, ${snapshot}::pg_snapshot)
      and ${comesAfterPlace(after)}
    order by a.transaction, a.id limit ${mostRows})`
  return sql`
    select string_agg(entry, '' order by transaction, id) as rows from (
      ${part(sql`a.transaction = any(array(select pg_snapshot_xip(${before}::pg_snapshot)))`)} union all
      ${part(sql`a.transaction >= pg_snapshot_xmax(${before}::pg_snapshot)`)}
      order by transaction, id limit ${mostRows}) a`
}
