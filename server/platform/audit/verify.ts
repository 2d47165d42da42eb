/**
 * Audit verification: reads the witness's journal from the start and compares it with the audit log row by row. It also checks the journal:
 * each mark must match the entries before it, and the checkpoints of this and previous witnesses must still be present.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { Entry, entryBytes } from '#witness'
import { JournalComparison, readRows } from './comparison.ts'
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

interface VerifyOptions {
  /** Checkpoints from the log or from paper, in addition to those in the database. */
  known?: readonly AuditCheckpoint[]
  /** Ratio of sleep time to work time, to leave CPU for other work. Default: 0. */
  restsAsLong?: number
  /** Called periodically with the number of entries done and the total. */
  progress?: (done: number, of: number) => void
}

/** @throws WitnessError when a request to the witness fails */
export async function verifyAudit(pool: Pool, witness: Witness, options: VerifyOptions = {}): Promise<AuditReport> {
  const { known = [], restsAsLong = 0, progress } = options
  const at = new Date().toISOString()
  const { number: end, hash } = await witness.end()
  const { explained } = await witness.reports()
  // Check the table and database code first: comparing rows cannot detect hidden rows or suppressed inserts.
  const changed = tableChangeFindings(await transact(pool, listUnexpectedObjects, { reads: true }))
  const findings = new Findings(explained)
  const comparison = new JournalComparison(pool, findings)
  await comparison.begin()
  const missing = new Set(
    [{ number: end, hash }, ...known, ...filterValidCheckpoints(await readRows(pool, requiredCheckpointsSql(witness.publicKey ?? '')))].map(
      checkpointKey,
    ),
  )
  missing.delete(checkpointKey({ number: 0, hash: '0'.repeat(64) }))
  let mark: Entry | undefined
  for (let after = 0; after < end;) {
    const startedAt = performance.now()
    const entries = (await witness.entries(after)).subarray(0, (end - after) * entryBytes)
    let start = 0
    for (let i = 0; i * entryBytes < entries.length; i += 1) {
      const entry = new Entry(entries, i)
      if (!entry.isMark) continue
      const rows = entries.subarray(start * entryBytes, i * entryBytes)
      await comparison.portion(mark?.bytes ?? Buffer.alloc(0), rows, entry, after + start + 1)
      missing.delete(checkpointKey({ number: after + i + 1, hash: entry.hash.toString('hex') }))
      mark = entry
      start = i + 1
    }
    // A valid journal has at least one mark per page.
    if (start === 0) break
    after += start
    progress?.(after, end)
    await pause((performance.now() - startedAt) * restsAsLong)
  }
  const waiting = await comparison.finish()
  for (const text of missing) findings.add('JOURNAL_REPLACED', Number(text.split(' ')[0]))
  return {
    at,
    checked: comparison.checked,
    end: { number: end, hash },
    findings: [...changed, ...findings.list()],
    explained: findings.explained,
    waiting,
  }
}

const checkpointKey = ({ number, hash }: AuditCheckpoint): string => `${number} ${hash.toLowerCase()}`
