/** Compares the audit log with the witness's journal, both in commit order. */
import { z } from 'zod'
import { encodeRows, Entry, entryBytes, isSealed, type Row } from '#witness'
import { startPosition, afterPositionSql, type AuditPosition, rowToVerifySql } from './audit.ts'
import type { Findings } from './findings.ts'
import { transact } from '../db/transact.ts'
import { type Pool, type RawBuilder, sql } from '../db/database.ts'

/** Rows are written just before commit and uploaded soon after. A row backdated by more than this did not come from the platform. */
const maxDelayMilliseconds = 600_000
/** How long the journal may stay empty while the audit log has rows. */
const maxEmptyMilliseconds = 30_000
const pageRows = 8192

/** A place in the journal at which a comparison stopped, with the state that is needed to continue there. */
export const JournalPosition = z.object({
  /** Number of a mark, and its bytes in hexadecimal; 0 and empty at the start. */
  number: z.int().nonnegative(),
  mark: z.hex(),
  /** The highest position in commit order up to there, in hexadecimal; empty before the first row. */
  furthest: z.hex(),
  /** Milliseconds since 1970. */
  completeUntil: z.number(),
})
export type JournalPosition = z.output<typeof JournalPosition>

export const journalStart: JournalPosition = { number: 0, mark: '', furthest: '', completeUntil: 0 }

export const readRows = <T>(pool: Pool, query: RawBuilder<T>): Promise<T[]> => transact(pool, (ctx) => ctx.query(query), { reads: true })

/** Reads the audit log page by page, encoded as journal entries. */
class AuditLogReader {
  readonly #pool: Pool
  #page: Buffer = Buffer.alloc(0)
  #index = 0
  #last: AuditPosition | undefined
  /** The row that comes next; undefined at the end. */
  next: Entry | undefined

  constructor(pool: Pool, after: AuditPosition) {
    this.#pool = pool
    this.#last = after
  }

  /** Moves to the next row. @returns a promise only when the next page must be loaded */
  advance(): Promise<void> | undefined {
    this.next = this.#index * entryBytes < this.#page.length ? new Entry(this.#page, this.#index) : undefined
    this.#index += 1
    return this.next === undefined && this.#last !== undefined ? this.#turn(this.#last) : undefined
  }

  async #turn(last: AuditPosition): Promise<void> {
    const rows = await readRows(
      this.#pool,
      sql<Row>`select ${rowToVerifySql} from platform.audit a where ${afterPositionSql(last)} order by a.transaction, a.id, a.county limit ${pageRows}`,
    )
    this.#page = encodeRows(rows)
    this.#last = rows.length === 0 ? undefined : new Entry(this.#page, rows.length - 1)
    this.#index = 0
    await this.advance()
  }
}

/** An entry and its number in the journal. */
interface NumberedEntry {
  entry: Entry
  number: number
}

export class JournalComparison {
  readonly #pool: Pool
  readonly #findings: Findings
  readonly #stored: AuditLogReader
  /** Rows missing from the journal at their position. They may appear later in it if a database backup was restored. */
  readonly #unknown = new Map<string, Entry>()
  /** Unchanged rows that were uploaded early and have not yet appeared in commit order. */
  readonly #ahead = new Set<string>()
  /** The highest position so far, and the position of the last row. */
  #furthest: Buffer
  #last: Buffer
  /** All rows with an earlier timestamp were already uploaded. */
  #completeUntil: number
  /** The last mark that was compared, and its number. */
  #mark: Buffer
  #number: number
  /** Journal number of the last row that still exists. */
  #standing = 0
  /** Rows that were compared. */
  checked = 0

  constructor(pool: Pool, findings: Findings, from: JournalPosition) {
    this.#pool = pool
    this.#findings = findings
    this.#furthest = Buffer.from(from.furthest, 'hex')
    this.#last = this.#furthest
    this.#completeUntil = from.completeUntil
    this.#mark = Buffer.from(from.mark, 'hex')
    this.#number = from.number
    this.#stored = new AuditLogReader(pool, from.furthest === '' ? startPosition : new Entry(this.#furthest, 0))
  }

  get reached(): JournalPosition {
    const [mark, furthest] = [this.#mark.toString('hex'), this.#furthest.toString('hex')]
    return { number: this.#number, mark, furthest, completeUntil: this.#completeUntil }
  }

  async begin(): Promise<void> {
    await this.#stored.advance()
  }

  /** Compares the next uploaded batch. */
  async portion(rows: Buffer, mark: Entry): Promise<void> {
    const count = rows.length / entryBytes
    const first = this.#number + 1
    if (!isSealed(this.#mark, rows, mark)) this.#findings.add('JOURNAL_CHANGED', first + count)
    this.#mark = mark.bytes
    this.#number = first + count
    if (mark.mark.isAhead) return this.#compareAhead(rows, first)
    const late: NumberedEntry[] = []
    for (let i = 0; i < count; i += 1) {
      const entry = new Entry(rows, i)
      const isLate = entry.place.compare(this.#furthest) <= 0
      if (isLate) late.push({ entry, number: first + i })
      else await this.#compare(entry, first + i)
      this.#last = entry.place
    }
    if (late.length > 0) await this.#compareLate(late)
    this.checked += count
    const { goesOnAfter, completeUntil, receivedAt } = mark.mark
    // The uploader resumed at `goesOnAfter` because the rows after it were gone.
    this.#findings.cutOff(goesOnAfter, first)
    // Capped: an attacker with the platform's keys could send a future time, which would make all later rows look backdated.
    this.#completeUntil = Math.max(this.#completeUntil, Math.min(completeUntil, receivedAt + maxDelayMilliseconds))
  }

  /** Checks the unmatched rows of a comparison that stops before the journal's end. */
  finishSlice(): void {
    for (const row of this.#unknown.values()) this.#findings.add('ROW_INSERTED', null, row)
    // The next slice starts after this position, and would miss a second row at it.
    const { next } = this.#stored
    if (next?.place.equals(this.#furthest) === true) this.#findings.add('ROW_INSERTED', null, next)
  }

  /** Checks unmatched rows and those after the journal's end. @returns the count of recent rows not yet uploaded */
  async finish(): Promise<number> {
    this.#findings.cutOff(this.#standing, Number.POSITIVE_INFINITY)
    const recent = Date.now() - (this.#furthest.length === 0 ? maxEmptyMilliseconds : maxDelayMilliseconds)
    let waiting = 0
    for (const row of this.#unknown.values()) {
      if (row.place.compare(this.#last) > 0 && row.at > recent) waiting += 1
      else this.#findings.add('ROW_INSERTED', null, row)
    }
    // A genuine row cannot have a transaction id that is not assigned yet.
    const [now] = await readRows(this.#pool, sql<{ next: string }>`select pg_snapshot_xmax(pg_current_snapshot())::text as next`)
    for (let row = this.#stored.next; row !== undefined; row = this.#stored.next) {
      if (this.#ahead.has(row.id)) this.checked += 1
      else if (BigInt(row.transaction) >= BigInt(now?.next ?? 0)) this.#findings.add('ROW_INSERTED', null, row)
      else if (row.at < recent) this.#findings.add('NOT_WITNESSED', null, row)
      else waiting += 1
      await this.#stored.advance()
    }
    return waiting
  }

  async #compare(entry: Entry, number: number): Promise<void> {
    this.#furthest = entry.place
    const stored = this.#stored
    for (let row = stored.next; row !== undefined; row = stored.next) {
      const order = row.place.compare(entry.place)
      if (order > 0) break
      // Copied, so that the page buffer can be freed.
      if (order < 0) this.#unknown.set(row.id, new Entry(Buffer.from(row.bytes), 0))
      else this.#judge(row, entry, number)
      const reading = stored.advance()
      if (reading !== undefined) await reading
      if (order === 0) return
    }
    this.#findings.add('ROW_REMOVED', number, entry)
  }

  #judge(row: Entry, entry: Entry, number: number): void {
    this.#standing = number
    if (this.#ahead.size > 0) this.#ahead.delete(row.id)
    if (!row.bytes.equals(entry.bytes)) this.#findings.add('ROW_CHANGED', number, entry)
    else if (entry.at < this.#completeUntil - maxDelayMilliseconds) this.#findings.add('ROW_INSERTED', number, entry)
    else this.#findings.sound = number
  }

  /** Checks rows uploaded after rows of a later position: written after a restore, or inserted where rows had been cut off. */
  async #compareLate(late: readonly NumberedEntry[]): Promise<void> {
    const rowsById = await this.#find(late)
    for (const { entry, number } of late) {
      this.#unknown.delete(entry.id)
      const row = rowsById.get(entry.id)
      if (row !== undefined) this.#standing = number
      if (row === undefined) this.#findings.add('ROW_REMOVED', number, entry)
      else this.#findings.add(row.bytes.equals(entry.bytes) ? 'ROW_INSERTED' : 'ROW_CHANGED', number, entry)
    }
  }

  /** Checks rows uploaded early, behind an open transaction. Only this detects changes made before their in-order upload. */
  async #compareAhead(rows: Buffer, first: number): Promise<void> {
    const entries = Array.from({ length: rows.length / entryBytes }, (_, i) => ({ entry: new Entry(rows, i), number: first + i }))
    const rowsById = await this.#find(entries)
    for (const { entry, number } of entries) {
      const row = rowsById.get(entry.id)
      if (row !== undefined) this.#standing = number
      if (row?.bytes.equals(entry.bytes) === true) this.#ahead.add(entry.id)
      else this.#findings.add(row === undefined ? 'ROW_REMOVED' : 'ROW_CHANGED', number, entry)
    }
  }

  /** The rows of these entries that still exist at the same position, by id. */
  async #find(entries: readonly NumberedEntry[]): Promise<Map<string, Entry>> {
    const rows = await readRows(
      this.#pool,
      sql<Row>`
        select ${rowToVerifySql}
        from unnest(${entries.map(({ entry }) => entry.transaction)}::xid8[], ${entries.map(({ entry }) => entry.id)}::uuid[]) as e(transaction, id)
        join platform.audit a on a.transaction = e.transaction and a.id = e.id`,
    )
    const stored = encodeRows(rows)
    return new Map(rows.map((_row, i) => [new Entry(stored, i).id, new Entry(stored, i)]))
  }
}
