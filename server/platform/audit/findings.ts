/** What verifying the audit finds: rows that are not as they were written, told together where nothing sound stands between them. */
import type { Entry } from '#witness'

/**
 * `ROW_CUT_OFF`: removed while it was among the newest, as when an older state of the database was restored · `ROW_INSERTED`: put in where others
 * stand or had stood, or saying it is older than it is · `JOURNAL_CHANGED`: the journal is not what its marks stand for · `JOURNAL_REPLACED`: it no
 * longer holds what it held at an end that the witness, or the one before it, had signed · `NOT_WITNESSED`: written long ago and not handed over yet ·
 * `TABLE_CHANGED`: something at the table, or code in the database, could hide rows or keep them from being written.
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
  /** The rows, `mostNamed` of them at most, and when they say they were written. */
  rows: { id: string; transaction: string; at: string }[]
  /** What does not belong to the table or the database, in PostgreSQL's words. */
  strange?: string[]
}

/** Numbers of the journal that whoever keeps the witness has explained: a restored backup, rows whose time to be kept had ended. */
export interface Explained {
  from: number
  to: number
}

const mostNamed = 1000

/** A changed row is never explained: nobody has a reason to change one. */
const explainable: readonly AuditFault[] = ['ROW_REMOVED', 'ROW_INSERTED', 'JOURNAL_REPLACED']

/** @param strange what does not belong to the table of the audit or to the database */
export const tableChanged = (strange: string[]): AuditFinding[] =>
  strange.length === 0 ? [] : [{ what: 'TABLE_CHANGED', from: null, to: null, count: strange.length, rows: [], strange }]

export class Findings {
  readonly #found: (AuditFinding & { sound: number })[] = []
  readonly #explained: readonly Explained[]
  /** Rows that would be findings and are explained. */
  explained = 0
  /** Number of the last row that is as it was. */
  sound = 0

  constructor(explained: readonly Explained[]) {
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
    if (row !== undefined && finding.rows.length < mostNamed)
      finding.rows.push({ id: row.id, transaction: row.transaction, at: new Date(row.at).toISOString() })
  }

  /** Rows that were removed between these numbers, both left out, had been the newest then. */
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
