/**
 * Verifying begins at the witness: its journal is read from the beginning and compared with the audit, row by row. The journal is checked too: each of its
 * marks must stand for what is before it, and the ends that were signed earlier, by this witness or one before it, must still be in it.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { Entry, entryBytes } from '#witness'
import { Comparison, read } from './comparison.ts'
import { type AuditFinding, Findings, tableChanged } from './findings.ts'
import { listUnexpectedObjects } from './tableCheck.ts'
import { transact } from '../db/transact.ts'
import type { Pool } from '../db/database.ts'
import { endsToHold, genuine } from './checkpoints.ts'
import type { Witness } from './witnessClient.ts'

export interface AuditReport {
  /** When verifying began. */
  at: string
  /** Rows of the journal that were compared. */
  checked: number
  /** Where the journal ended. */
  end: KnownEnd
  findings: AuditFinding[]
  /** Rows that are missing or came late, and are explained by whoever keeps the witness. */
  explained: number
  /** Written just now and not handed over yet. */
  waiting: number
}

/** An end of the journal as it was signed earlier; the hash is hexadecimal. */
export interface KnownEnd {
  number: number
  hash: string
}

interface VerifyOptions {
  /** Ends from the log or from paper, beside those that the database keeps. */
  known?: readonly KnownEnd[]
  /** Rests so many times as long as it worked, for whoever else needs the processor. Default: not at all. */
  restsAsLong?: number
  /** Told now and then how many entries of how many are done. */
  progress?: (done: number, of: number) => void
}

/** @throws WitnessProblem when the witness cannot be asked */
export async function verifyAudit(pool: Pool, witness: Witness, options: VerifyOptions = {}): Promise<AuditReport> {
  const { known = [], restsAsLong = 0, progress } = options
  const at = new Date().toISOString()
  const { number: end, hash } = await witness.end()
  const { explained } = await witness.reports()
  // First the table itself and the code in the database: no comparison shows what is hidden from others, or never written.
  const changed = tableChanged(await transact(pool, listUnexpectedObjects, { reads: true }))
  const findings = new Findings(explained)
  const comparison = new Comparison(pool, findings)
  await comparison.begin()
  const missing = new Set([{ number: end, hash }, ...known, ...genuine(await read(pool, endsToHold(witness.publicKey ?? '')))].map(textOf))
  missing.delete(textOf({ number: 0, hash: '0'.repeat(64) }))
  let mark: Entry | undefined
  for (let after = 0; after < end;) {
    const began = performance.now()
    const entries = (await witness.entries(after)).subarray(0, (end - after) * entryBytes)
    let start = 0
    for (let i = 0; i * entryBytes < entries.length; i += 1) {
      const entry = new Entry(entries, i)
      if (!entry.isMark) continue
      const rows = entries.subarray(start * entryBytes, i * entryBytes)
      await comparison.portion(mark?.bytes ?? Buffer.alloc(0), rows, entry, after + start + 1)
      missing.delete(textOf({ number: after + i + 1, hash: entry.hash.toString('hex') }))
      mark = entry
      start = i + 1
    }
    // There is a mark among so many, or the journal is none.
    if (start === 0) break
    after += start
    progress?.(after, end)
    await pause((performance.now() - began) * restsAsLong)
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

const textOf = ({ number, hash }: KnownEnd): string => `${number} ${hash.toLowerCase()}`
