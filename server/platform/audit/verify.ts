/**
 * Audit verification: reads the witness's journal and compares it with the audit log row by row. It also checks the journal:
 * each mark must match the entries before it, and the checkpoints of this and previous witnesses must still be present.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { Entry, entryBytes, mostRows } from '#witness'
import { JournalComparison, type JournalPosition, journalStart, readRows } from './comparison.ts'
import { type AuditFinding, Findings, tableChangeFindings } from './findings.ts'
import { listUnexpectedObjects } from './tableCheck.ts'
import { transact } from '../db/transact.ts'
import type { Pool } from '../db/database.ts'
import { requiredCheckpointsSql, filterValidCheckpoints } from './checkpoints.ts'
import type { Witness } from './witnessClient.ts'

export interface AuditReport {
  /** When verification started. */
  at: string
  /** Rows of the journal that were compared. */
  checked: number
  /** Where the journal ended. */
  end: AuditCheckpoint
  findings: AuditFinding[]
  /** Missing or late rows that the witness's operator has explained. */
  explained: number
  /** Recent rows that are not uploaded yet. */
  waiting: number
}

/** A checkpoint: a journal end that was signed earlier. The hash is hexadecimal. */
export interface AuditCheckpoint {
  number: number
  hash: string
}

export interface VerifyOptions {
  /** Checkpoints from the log or from paper, in addition to those in the database. */
  known?: readonly AuditCheckpoint[]
  /** Ratio of sleep time to work time, to leave CPU for other work. Default: 0. */
  restsAsLong?: number
  /** Called periodically with the number of entries done and the total. */
  progress?: (done: number, of: number) => void
}

/** Verifies the whole audit log. @throws WitnessError when a request to the witness fails */
export async function verifyAudit(pool: Pool, witness: Witness, options: VerifyOptions = {}): Promise<AuditReport> {
  return (await verifyRange(pool, witness, { from: journalStart }, options)).report
}

/** A part of the journal. */
interface JournalRange {
  from: JournalPosition
  /** Stops at the first mark with at least this number. Default: the journal's end, and the rows that are not uploaded yet. */
  until?: number
}

/** Verifies a part of the journal and the audit rows that belong to it. @throws WitnessError */
export async function verifyRange(
  pool: Pool,
  witness: Witness,
  { from, until }: JournalRange,
  { known = [], restsAsLong = 0, progress }: VerifyOptions,
): Promise<{ report: AuditReport; reached: JournalPosition }> {
  const at = new Date().toISOString()
  const { number: end, hash } = await witness.end()
  const { explained } = await witness.reports()
  // Check the table and database code first: comparing rows cannot detect hidden rows or suppressed inserts.
  const changed = tableChangeFindings(await transact(pool, listUnexpectedObjects, { reads: true }))
  const findings = new Findings(explained)
  const comparison = new JournalComparison(pool, findings, from)
  await comparison.begin()
  const lastCheckpoint = until === undefined ? Number.MAX_SAFE_INTEGER : until + mostRows
  const stored = await readRows(pool, requiredCheckpointsSql(witness.publicKey ?? '', from.number, lastCheckpoint))
  const missing = new Map(
    [{ number: end, hash }, ...known, ...filterValidCheckpoints(stored)].map((each) => [checkpointKey(each), each.number]),
  )
  missing.delete(checkpointKey({ number: from.number, hash: from.mark.slice(-64).padEnd(64, '0') }))
  const stop = Math.min(end, until ?? end)
  for (let after = from.number; after < stop;) {
    const startedAt = performance.now()
    const entries = (await witness.entries(after)).subarray(0, (end - after) * entryBytes)
    let start = 0
    for (let i = 0; i * entryBytes < entries.length && after + start < stop; i += 1) {
      const entry = new Entry(entries, i)
      if (!entry.isMark) continue
      await comparison.portion(entries.subarray(start * entryBytes, i * entryBytes), entry)
      missing.delete(checkpointKey({ number: after + i + 1, hash: entry.hash.toString('hex') }))
      start = i + 1
    }
    // A valid journal has at least one mark per page.
    if (start === 0) break
    after += start
    progress?.(Math.min(after, stop) - from.number, stop - from.number)
    await pause((performance.now() - startedAt) * restsAsLong)
  }
  let waiting = 0
  if (until === undefined) waiting = await comparison.finish()
  else comparison.finishSlice()
  const { reached } = comparison
  if (until !== undefined && reached.number < until) findings.add('JOURNAL_CHANGED', reached.number + 1)
  for (const number of missing.values()) if (until === undefined || number <= reached.number) findings.add('JOURNAL_REPLACED', number)
  const report = {
    at,
    checked: comparison.checked,
    end: { number: end, hash },
    findings: [...changed, ...findings.list()],
    explained: findings.explained,
    waiting,
  }
  return { report, reached }
}

const checkpointKey = ({ number, hash }: AuditCheckpoint): string => `${number} ${hash.toLowerCase()}`
