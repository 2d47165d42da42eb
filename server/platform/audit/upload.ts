/**
 * Uploads new audit rows to the witness in commit order, never passing an open transaction (like ../events/projections.ts). Rows blocked
 * behind a long transaction are uploaded early (earlyRows.ts). The cursor comes from the witness, so the database owner cannot reset it. If
 * the newest rows are gone (deleted, or lost in a restore), the upload resumes after the last remaining row and reports that position; the
 * journal keeps the old entries.
 *
 * Several workers may run at once: the witness accepts each batch from only one, and the others back off.
 */
import { Entry, entryBytes, mostRows } from '#witness'
import { EarlyRowReader } from './earlyRows.ts'
import { startPosition, afterPositionSql, journalEntrySql, type AuditPosition } from './audit.ts'
import type { Context } from '../db/context.ts'
import { transact } from '../db/transact.ts'
import { type Pool, sql } from '../db/database.ts'
import type { JournalEnd, Witness } from './witnessClient.ts'

/** Interval at which the journal's end is signed again, even without new rows. */
export const checkpointIntervalMilliseconds = 600_000

/** Maximum number of blocked rows whose age is checked. */
const maxBlockedRows = 1000

/** The upload cursor, in commit order. */
interface UploadCursor extends AuditPosition {
  /** Number of the journal's end. */
  end: number
  /** Journal number of the last row that is still in the database. */
  row: number
}

/** Searches backwards from the journal's end for the last row still in the database. Ignores rows that were uploaded early. */
async function loadCursor(pool: Pool, witness: Witness): Promise<UploadCursor> {
  const { number: end } = await witness.end()
  // Taken from the last mark seen; a mark follows the rows of its batch.
  let isAhead = false
  for (let until = end; until > 0; until -= mostRows) {
    const from = Math.max(0, until - mostRows)
    const entries = (await witness.entries(from)).subarray(0, (until - from) * entryBytes)
    const rows: (AuditPosition & { number: number })[] = []
    for (let i = entries.length / entryBytes - 1; i >= 0; i -= 1) {
      const entry = new Entry(entries, i)
      if (entry.isMark) isAhead = entry.mark.isAhead
      else if (!isAhead) rows.push({ transaction: entry.transaction, id: entry.id, number: from + i + 1 })
    }
    const last = await transact(pool, (ctx) => findLastExistingRow(ctx, rows), { reads: true })
    if (last !== undefined) return { end, row: last.number, transaction: last.transaction, id: last.id }
  }
  return { end, row: 0, ...startPosition }
}

const findLastExistingRow = (ctx: Context, rows: readonly (AuditPosition & { number: number })[]) =>
  ctx.find(sql<AuditPosition & { number: number }>`
    select e.number, e.id, e.transaction::text as transaction
    from unnest(${rows.map((r) => r.transaction)}::xid8[], ${rows.map((r) => r.id)}::uuid[], ${rows.map((r) => r.number)}::bigint[]) as e(transaction, id, number)
    join platform.audit a on a.transaction = e.transaction and a.id = e.id order by e.number desc limit 1`)

/** Reads the next unblocked rows after the cursor. @returns undefined when the row at the cursor is gone */
async function readNextBatch(pool: Pool, cursor: UploadCursor) {
  return transact(
    pool,
    async (ctx) => {
      const [cursorRow, { rows }, waiting] = await Promise.all([
        ctx.find(sql`select from platform.audit a where a.transaction = ${cursor.transaction}::xid8 and a.id = ${cursor.id}::uuid`),
        ctx.get(sql<{ rows: Buffer | null }>`
          select string_agg(entry, '' order by transaction, id) as rows from (
            select ${journalEntrySql} as entry, a.transaction, a.id from platform.audit a
            where ${afterPositionSql(cursor)} and a.transaction < pg_snapshot_xmin(pg_current_snapshot())
            order by a.transaction, a.id limit ${mostRows}) a`),
        ctx.get(sql<{ count: number; at: number | null; snapshot: string }>`
          select count(*)::int as count, extract(epoch from min(at))::float8 * 1000 as at, pg_current_snapshot()::text as snapshot from (
            select at from platform.audit where transaction >= pg_snapshot_xmin(pg_current_snapshot()) order by transaction limit ${maxBlockedRows}) a`),
      ])
      if (cursorRow === undefined && cursor.row > 0) return undefined
      const isComplete = (rows?.length ?? 0) < mostRows * entryBytes && waiting.count < maxBlockedRows
      return {
        rows: rows ?? Buffer.alloc(0),
        completeUntil: isComplete ? Math.min(Date.now(), waiting.at ?? Number.POSITIVE_INFINITY) : 0,
        snapshot: waiting.snapshot,
        areWaiting: waiting.count > 0,
      }
    },
    { reads: true },
  )
}

interface UploadResult {
  /** Rows uploaded in commit order, and rows uploaded early. */
  rows: number
  ahead: number
  /** More rows may be ready to upload. */
  isMore: boolean
  /** The journal's new end, if anything was appended. */
  end?: JournalEnd
}

/** Uploads batch by batch and caches the cursor between batches. */
export class AuditUploader {
  readonly #pool: Pool
  readonly #witness: Witness
  readonly #aheadOfOrder: EarlyRowReader
  #reached: UploadCursor | undefined
  /** When the witness accepted the last batch. */
  #tookAt = 0

  constructor(pool: Pool, witness: Witness) {
    this.#pool = pool
    this.#witness = witness
    this.#aheadOfOrder = new EarlyRowReader(pool)
  }

  /**
   * Uploads at most `mostRows` new rows, and as many again that are blocked by a transaction already open at the previous step.
   * @throws WitnessError
   */
  async step(): Promise<UploadResult> {
    const cursor = this.#reached ?? (await loadCursor(this.#pool, this.#witness))
    // Reload the cursor after any error: the witness may have accepted a batch whose response was lost.
    this.#reached = undefined
    const next = await readNextBatch(this.#pool, cursor)
    if (next === undefined) return this.step()
    const { rows, completeUntil, snapshot, areWaiting } = next
    const count = rows.length / entryBytes
    const last = count === 0 ? undefined : new Entry(rows, count - 1)
    let end: JournalEnd | undefined
    if (last !== undefined || Date.now() - this.#tookAt >= checkpointIntervalMilliseconds) {
      end = await this.#witness.append(rows, { after: cursor.end, goesOnAfter: cursor.row, completeUntil })
      cursor.end = end.number
    }
    // A batch's mark follows its rows.
    if (last !== undefined) Object.assign(cursor, { transaction: last.transaction, id: last.id, row: cursor.end - 1 })

    const isMore = count === mostRows
    const ahead = isMore ? Buffer.alloc(0) : await this.#aheadOfOrder.next(snapshot, areWaiting)
    if (ahead.length > 0) {
      end = await this.#witness.append(ahead, { after: cursor.end, goesOnAfter: cursor.row, completeUntil: 0 }, true)
      cursor.end = end.number
      this.#aheadOfOrder.taken(ahead)
    }
    if (end !== undefined) this.#tookAt = Date.now()
    this.#reached = cursor
    return {
      rows: count,
      ahead: ahead.length / entryBytes,
      isMore: isMore || ahead.length === mostRows * entryBytes,
      ...(end === undefined ? {} : { end }),
    }
  }
}

/** Uploads all rows that no open transaction blocks. @returns their count */
export async function uploadAudit(pool: Pool, witness: Witness): Promise<number> {
  const uploader = new AuditUploader(pool, witness)
  let sum = 0
  for (;;) {
    const { rows } = await uploader.step()
    if (rows === 0) return sum
    sum += rows
  }
}
