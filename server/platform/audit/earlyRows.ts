/**
 * Audit rows that are committed but blocked behind an older open transaction. The database owner could leave one open overnight and change
 * those rows before the witness sees them. So they are uploaded as soon as they are visible, and again in commit order; both entries must
 * match the audit log.
 *
 * The platform's own short transactions cause no double upload: a transaction counts only if it was already open at the previous poll.
 */
import { Entry, entryBytes, mostRows } from '#witness'
import { startPosition, afterPositionSql, journalEntrySql, type AuditPosition } from './audit.ts'
import { transact } from '../db/transact.ts'
import { type Pool, type RawBuilder, sql } from '../db/database.ts'

/** Parses a PostgreSQL snapshot: all transactions before `min` have ended, and none from `max` on is visible. */
const parseSnapshot = (snapshot: string) => {
  const [min = '0', max = '0'] = snapshot.split(':')
  return { min: BigInt(min), max: BigInt(max) }
}

export class EarlyRowReader {
  readonly #pool: Pool
  /** The snapshot of the previous poll. */
  #last = '1:1:'
  /** All rows visible in this snapshot have been uploaded, early or in order. */
  #done = '1:1:'
  /** A multi-batch upload in progress: its snapshot and the position reached. */
  #under: { snapshot: string; after: AuditPosition } | undefined

  constructor(pool: Pool) {
    this.#pool = pool
  }

  /**
   * The entries to upload now, at most `mostRows`.
   * @param snapshot the current snapshot
   * @param areWaiting whether any rows are blocked
   */
  async next(snapshot: string, areWaiting: boolean): Promise<Buffer> {
    const staysOpen = parseSnapshot(snapshot).min < parseSnapshot(this.#last).max
    this.#last = snapshot
    if (!areWaiting || !staysOpen) {
      this.#under = undefined
      return Buffer.alloc(0)
    }
    this.#under ??= { snapshot, after: startPosition }
    const query = newBlockedRowsSql(this.#under.snapshot, this.#done, this.#under.after)
    const { rows } = await transact(this.#pool, (ctx) => ctx.get(query), { reads: true })
    if (rows === null) this.#finish(this.#under.snapshot)
    return rows ?? Buffer.alloc(0)
  }

  /** Records that the witness accepted these rows. */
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

/** SQL: blocked rows that are visible in `snapshot` but not in `before`. Each half of the union uses the index. */
function newBlockedRowsSql(snapshot: string, before: string, after: AuditPosition): RawBuilder<{ rows: Buffer | null }> {
  const part = (condition: RawBuilder<boolean>) => sql`(
    select ${journalEntrySql} as entry, a.transaction, a.id from platform.audit a
    where ${condition} and a.transaction >= pg_snapshot_xmin(${snapshot}::pg_snapshot) and pg_visible_in_snapshot(a.transaction, ${snapshot}::pg_snapshot)
      and ${afterPositionSql(after)}
    order by a.transaction, a.id limit ${mostRows})`
  return sql`
    select string_agg(entry, '' order by transaction, id) as rows from (
      ${part(sql`a.transaction = any(array(select pg_snapshot_xip(${before}::pg_snapshot)))`)} union all
      ${part(sql`a.transaction >= pg_snapshot_xmax(${before}::pg_snapshot)`)}
      order by transaction, id limit ${mostRows}) a`
}
