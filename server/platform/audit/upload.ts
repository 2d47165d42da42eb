/**
 * Hands the audit to the witness: what was committed after the last row it has, in the order of commits, never passing a transaction that is still open
 * (as ../events/projections.ts). Rows behind one that stays open are handed over ahead of their order (earlyRows.ts). Where the last row stands is asked of the
 * witness and not remembered in the database, so whoever owns the database cannot make it begin anew. When rows at the end are gone, because somebody
 * removed them or an older state was restored, it goes on after the last one that is still there and says so; the journal keeps what was.
 *
 * Several workers may do this at once: the witness takes each portion from one of them only, and the others rest.
 */
import { Entry, entryBytes, mostRows } from '#witness'
import { AheadOfOrder } from './earlyRows.ts'
import { beginning, comesAfterPlace, entryOfRow, type Place } from './audit.ts'
import type { Context } from '../db/context.ts'
import { transact } from '../db/transact.ts'
import { type Pool, sql } from '../db/database.ts'
import type { JournalEnd, Witness } from './witnessClient.ts'

/** So often the end of the journal is signed anew, also when nothing happens. */
export const statedMilliseconds = 600_000

/** Rows of transactions that cannot be handed over yet because of one before them; of more it is not asked how old they are. */
const mostWaiting = 1000

/** Up to where the witness has the audit, in the order of commits. */
interface Reached extends Place {
  /** Number of the journal's end. */
  end: number
  /** Number of the last row that is still here. */
  row: number
}

/** Asks the witness for its end, and goes back from there to the last row that is still here. Rows that came ahead of the order say nothing about it. */
async function findReached(pool: Pool, witness: Witness): Promise<Reached> {
  const { number: end } = await witness.end()
  // Of the mark that was passed last, which stands after its rows.
  let isAhead = false
  for (let until = end; until > 0; until -= mostRows) {
    const from = Math.max(0, until - mostRows)
    const entries = (await witness.entries(from)).subarray(0, (until - from) * entryBytes)
    const rows: (Place & { number: number })[] = []
    for (let i = entries.length / entryBytes - 1; i >= 0; i -= 1) {
      const entry = new Entry(entries, i)
      if (entry.isMark) isAhead = entry.mark.isAhead
      else if (!isAhead) rows.push({ transaction: entry.transaction, id: entry.id, number: from + i + 1 })
    }
    const last = await transact(pool, (ctx) => findLastHere(ctx, rows), { reads: true })
    if (last !== undefined) return { end, row: last.number, transaction: last.transaction, id: last.id }
  }
  return { end, row: 0, ...beginning }
}

const findLastHere = (ctx: Context, rows: readonly (Place & { number: number })[]) =>
  ctx.find(sql<Place & { number: number }>`
    select e.number, e.id, e.transaction::text as transaction
    from unnest(${rows.map((r) => r.transaction)}::xid8[], ${rows.map((r) => r.id)}::uuid[], ${rows.map((r) => r.number)}::bigint[]) as e(transaction, id, number)
    join platform.audit a on a.transaction = e.transaction and a.id = e.id order by e.number desc limit 1`)

/** What comes after this place and has ended. @returns undefined when the row at this place is gone */
async function readNext(pool: Pool, reached: Reached) {
  return transact(
    pool,
    async (ctx) => {
      const [here, { rows }, waiting] = await Promise.all([
        ctx.find(sql`select from platform.audit a where a.transaction = ${reached.transaction}::xid8 and a.id = ${reached.id}::uuid`),
        ctx.get(sql<{ rows: Buffer | null }>`
          select string_agg(entry, '' order by transaction, id) as rows from (
            select ${entryOfRow} as entry, a.transaction, a.id from platform.audit a
            where ${comesAfterPlace(reached)} and a.transaction < pg_snapshot_xmin(pg_current_snapshot())
            order by a.transaction, a.id limit ${mostRows}) a`),
        ctx.get(sql<{ count: number; at: number | null; snapshot: string }>`
          select count(*)::int as count, extract(epoch from min(at))::float8 * 1000 as at, pg_current_snapshot()::text as snapshot from (
            select at from platform.audit where transaction >= pg_snapshot_xmin(pg_current_snapshot()) order by transaction limit ${mostWaiting}) a`),
      ])
      if (here === undefined && reached.row > 0) return undefined
      const isComplete = (rows?.length ?? 0) < mostRows * entryBytes && waiting.count < mostWaiting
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

interface Step {
  /** How many rows were handed over in their order, and how many ahead of it. */
  rows: number
  ahead: number
  /** There may be more to hand over already. */
  isMore: boolean
  /** Of the journal, when something was added. */
  end?: JournalEnd
}

/** Hands over one portion after another, and knows from one to the next how far it has come. */
export class AuditUploader {
  readonly #pool: Pool
  readonly #witness: Witness
  readonly #aheadOfOrder: AheadOfOrder
  #reached: Reached | undefined
  /** When the last portion was taken. */
  #tookAt = 0

  constructor(pool: Pool, witness: Witness) {
    this.#pool = pool
    this.#witness = witness
    this.#aheadOfOrder = new AheadOfOrder(pool)
  }

  /**
   * Hands over what has ended since, at most `mostRows`, and as many that wait for a transaction that was already open the last time.
   * @throws WitnessProblem
   */
  async step(): Promise<Step> {
    const reached = this.#reached ?? (await findReached(this.#pool, this.#witness))
    // Found anew after any trouble: it may have been taken although no answer came.
    this.#reached = undefined
    const next = await readNext(this.#pool, reached)
    if (next === undefined) return this.step()
    const { rows, completeUntil, snapshot, areWaiting } = next
    const count = rows.length / entryBytes
    const last = count === 0 ? undefined : new Entry(rows, count - 1)
    let end: JournalEnd | undefined
    if (last !== undefined || Date.now() - this.#tookAt >= statedMilliseconds) {
      end = await this.#witness.append(rows, { after: reached.end, goesOnAfter: reached.row, completeUntil })
      reached.end = end.number
    }
    // The mark of the portion stands after its rows.
    if (last !== undefined) Object.assign(reached, { transaction: last.transaction, id: last.id, row: reached.end - 1 })

    const isMore = count === mostRows
    const ahead = isMore ? Buffer.alloc(0) : await this.#aheadOfOrder.next(snapshot, areWaiting)
    if (ahead.length > 0) {
      end = await this.#witness.append(ahead, { after: reached.end, goesOnAfter: reached.row, completeUntil: 0 }, true)
      reached.end = end.number
      this.#aheadOfOrder.taken(ahead)
    }
    if (end !== undefined) this.#tookAt = Date.now()
    this.#reached = reached
    return {
      rows: count,
      ahead: ahead.length / entryBytes,
      isMore: isMore || ahead.length === mostRows * entryBytes,
      ...(end === undefined ? {} : { end }),
    }
  }
}

/** Hands over everything that has ended. @returns how many rows */
export async function uploadAudit(pool: Pool, witness: Witness): Promise<number> {
  const handing = new AuditUploader(pool, witness)
  let sum = 0
  for (;;) {
    const { rows } = await handing.step()
    if (rows === 0) return sum
    sum += rows
  }
}
