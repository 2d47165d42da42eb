/** Findings of audit verification. Faulty rows with no intact row between them are grouped into one finding. */
import type { Entry } from '#witness'

/**
 * - `ROW_CUT_OFF`: removed while among the newest rows, for example by restoring a backup.
 * - `ROW_INSERTED`: inserted among or in place of other rows, or backdated.
 * - `JOURNAL_CHANGED`: the journal does not match the hashes in its marks.
 * - `JOURNAL_REPLACED`: the journal lacks a checkpoint signed by this or a previous witness.
 * - `NOT_WITNESSED`: written long ago and still not uploaded.
 * - `TABLE_CHANGED`: a table change or database code could hide rows or suppress their insertion.
 */
export type AuditFault =
  | 'ROW_CHANGED'
  | 'ROW_REMOVED'
  | 'ROW_CUT_OFF'
  | 'ROW_INSERTED'
  | 'JOURNAL_CHANGED'
  | 'JOURNAL_REPLACED'
  | 'NOT_WITNESSED'
  | 'TABLE_CHANGED'

export interface AuditFinding {
  what: AuditFault
  /** First and last number in the journal; null for rows that are not in it. */
  from: number | null
  to: number | null
  /** How many rows, or 1 for the journal itself. */
  count: number
  /** At most `maxListedRows` of the rows, with their claimed timestamps. */
  rows: { id: string; transaction: string; at: string }[]
  /** Unexpected database objects, as PostgreSQL names them. */
  strange?: string[]
}

/** A range of journal numbers that the witness's operator has explained, such as a restored backup or rows past their retention. */
export interface ExplainedRange {
  from: number
  to: number
}

const maxListedRows = 1000

/** A changed row cannot be explained: there is no legitimate reason to change one. */
const explainable: readonly AuditFault[] = ['ROW_REMOVED', 'ROW_INSERTED', 'JOURNAL_REPLACED']

/** @param unexpectedObjects unexpected objects on the audit table or in the database */
export const tableChangeFindings = (unexpectedObjects: string[]): AuditFinding[] =>
  unexpectedObjects.length === 0
    ? []
    : [{ what: 'TABLE_CHANGED', from: null, to: null, count: unexpectedObjects.length, rows: [], strange: unexpectedObjects }]

export class Findings {
  readonly #found: (AuditFinding & { sound: number })[] = []
  readonly #explained: readonly ExplainedRange[]
  /** Count of faulty rows covered by an explanation. */
  explained = 0
  /** Journal number of the last intact row. */
  sound = 0

  constructor(explained: readonly ExplainedRange[]) {
    this.#explained = explained
  }

  /** @param number of the entry in the journal; null when it has none */
  add(what: AuditFault, number: number | null, row?: Entry): void {
    if (number !== null && explainable.includes(what) && this.#explained.some(({ from, to }) => from <= number && number <= to)) {
      this.explained += 1
      return
    }
    const last = this.#found.at(-1)
    const isNext = last?.what === what && last.sound === this.sound && (last.from === null) === (number === null)
    const finding = isNext ? last : { what, from: number, to: number, count: 0, rows: [], sound: this.sound }
    if (!isNext) this.#found.push(finding)
    finding.to = number
    finding.count += 1
    if (row !== undefined && finding.rows.length < maxListedRows)
      finding.rows.push({ id: row.id, transaction: row.transaction, at: new Date(row.at).toISOString() })
  }

  /** Reclassifies rows removed between these numbers (exclusive) as cut off: they were the newest at the time. */
  cutOff(after: number, before: number): void {
    for (let i = this.#found.length - 1; i >= 0; i -= 1) {
      const finding = this.#found[i]
      if (finding === undefined || finding.from === null || finding.from <= after) return
      if (finding.what === 'ROW_REMOVED' && finding.from < before) finding.what = 'ROW_CUT_OFF'
    }
  }

  list(): AuditFinding[] {
    return this.#found.map(({ sound: _sound, ...finding }) => finding)
  }
}
