/**
 * The nightly verification: the rows that are new since the last one, and a slice of the older rows that rotates through the journal.
 *
 * Its progress is part of the last report, which the witness stores, so the database owner cannot move it. If that report is missing, old
 * or has findings, or if tonight's parts have findings, everything is verified. A clean partial report therefore never follows a fault.
 */
import { z } from 'zod'
import type { Pool } from '../db/database.ts'
import { journalStart, JournalPosition } from './comparison.ts'
import { type AuditReport, verifyRange, type VerifyOptions } from './verify.ts'
import type { Witness } from './witnessClient.ts'

/** Older journal entries per night; about 20 minutes of work and as much rest. A county's whole journal fits for years. */
const defaultSliceEntries = 10_000_000

/** An older report is not trusted: sending it to the witness again each day would keep the slice in one place. */
const maxReportAgeMilliseconds = 7 * 86_400_000

const Progress = z.object({
  /** Where the new rows begin. */
  newest: JournalPosition,
  /** Where the next slice of older rows begins. */
  slice: JournalPosition,
})

const StoredReport = z.object({ at: z.iso.datetime(), findings: z.array(z.unknown()), progress: Progress.optional() })

/** A report as the witness stores it. */
export interface ReportWithProgress extends AuditReport {
  progress: z.output<typeof Progress>
  /** Only in a partial report: the number of nights in which the slices cover all older rows. */
  cycleNights?: number
}

/** Verifies all rows. The next nightly verification continues from the result. @throws WitnessError */
export async function verifyAll(pool: Pool, witness: Witness, options: VerifyOptions = {}): Promise<ReportWithProgress> {
  const { report, reached } = await verifyRange(pool, witness, { from: journalStart }, options)
  return { ...report, progress: { newest: reached, slice: journalStart } }
}

/** Verifies the new rows and the next slice. The caller stores the result with `witness.report`. @throws WitnessError */
export async function verifyNightly(
  pool: Pool,
  witness: Witness,
  { sliceEntries = defaultSliceEntries, ...options }: VerifyOptions & { sliceEntries?: number } = {},
): Promise<ReportWithProgress> {
  const last = await findProgress(witness)
  if (last === undefined || last.newest.number <= sliceEntries) return verifyAll(pool, witness, options)
  const recent = await verifyRange(pool, witness, { from: last.newest }, options)
  if (recent.report.findings.length > 0) return verifyAll(pool, witness, options)
  // The slice grows by the number of new entries, so that it gains on the journal's end however fast that moves.
  const until = Math.min(last.newest.number, last.slice.number + sliceEntries + recent.reached.number - last.newest.number)
  const older = await verifyRange(pool, witness, { from: last.slice, until }, options)
  if (older.report.findings.length > 0) return verifyAll(pool, witness, options)
  return {
    ...recent.report,
    checked: recent.report.checked + older.report.checked,
    explained: recent.report.explained + older.report.explained,
    progress: { newest: recent.reached, slice: older.reached.number < last.newest.number ? older.reached : journalStart },
    cycleNights: Math.ceil(recent.reached.number / sliceEntries),
  }
}

/** The progress of the latest report, if that is recent and has no findings. */
async function findProgress(witness: Witness): Promise<z.output<typeof Progress> | undefined> {
  const { reports } = await witness.reports()
  const [latest] = reports.flatMap((report) => StoredReport.safeParse(report).data ?? []).toSorted((a, b) => b.at.localeCompare(a.at))
  if (latest === undefined || latest.findings.length > 0) return undefined
  return Math.abs(Date.now() - Date.parse(latest.at)) > maxReportAgeMilliseconds ? undefined : latest.progress
}
