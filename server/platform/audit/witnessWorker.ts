/**
 * Background worker that uploads the audit log (upload.ts) and checks what the witness cannot: that the journal has lost nothing, and that
 * no policy, trigger or function can hide rows from it. Findings go to the log and the witness, where the database owner cannot erase them.
 */
import { setTimeout as pause } from 'node:timers/promises'
import type { Logger } from 'pino'
import { tableChangeFindings } from './findings.ts'
import { listPartitions, listSwappedPartitions } from './partitionCheck.ts'
import { listUnexpectedObjects } from './tableCheck.ts'
import { transact } from '../db/transact.ts'
import type { Pool } from '../db/database.ts'
import { AuditUploader, checkpointIntervalMilliseconds } from './upload.ts'
import { findLatestCheckpoint, journalContains, saveCheckpoint, type SignedCheckpoint } from './checkpoints.ts'
import type { Metrics } from '../load/metrics.ts'
import type { AuditReport } from './verify.ts'
import { type JournalEnd, type Witness, WitnessError } from './witnessClient.ts'

const pollMilliseconds = 2000
/** Ratio of sleep time to work time between batches, so that requests have priority. */
const sleepRatio = 2
const retryMilliseconds = 10_000
const shutdownTimeoutMilliseconds = 2000
/** Interval for checking that the journal still grows while another worker uploads. */
const standbyMilliseconds = 20_000
/** Interval for checking the journal and the audit table. */
const watchMilliseconds = 5000

/** Uploads continuously, and one last time when stopped. */
export function runWitnessWorker(pool: Pool, witness: Witness, log: Logger, metrics: Metrics): { stop(): Promise<void> } {
  const stopping = new AbortController()
  const sleep = (milliseconds: number) => pause(milliseconds, undefined, { signal: stopping.signal }).catch(() => {})
  let uploader = new AuditUploader(pool, witness)
  let checkpointedAt = 0
  let watchedAt = 0
  let lastErrorMessage = ''
  let previousFindingsJson = ''
  let knownPartitions: Awaited<ReturnType<typeof listPartitions>> = []
  /** The latest known checkpoint, initially from the database. */
  let known: SignedCheckpoint | undefined
  /** The journal's end at the last check, while another worker is uploading. */
  let standbyJournalEnd: number | undefined

  async function step(): Promise<number> {
    const startedAt = performance.now()
    if (Date.now() - watchedAt > watchMilliseconds) await watch()
    if (standbyJournalEnd !== undefined && (await isGrowing(standbyJournalEnd))) return standbyMilliseconds
    const { isMore, end } = await uploader.step()
    standbyJournalEnd = undefined
    if (lastErrorMessage !== '') log.info('the audit is being witnessed again')
    lastErrorMessage = ''
    if (end !== undefined) known = toCheckpoint(end)
    if (known !== undefined && end !== undefined && Date.now() - checkpointedAt > checkpointIntervalMilliseconds)
      await recordCheckpoint(known)
    if (isMore) return (performance.now() - startedAt) * sleepRatio
    metrics.witnessed()
    return pollMilliseconds
  }

  const toCheckpoint = (end: JournalEnd): SignedCheckpoint => ({ ...end, publicKey: witness.publicKey ?? '' })

  async function isGrowing(from: number): Promise<boolean> {
    const { number } = await witness.end()
    standbyJournalEnd = number
    if (number !== from) metrics.witnessed()
    return number !== from
  }

  async function watch(): Promise<void> {
    known ??= await transact(pool, findLatestCheckpoint, { reads: true })
    if (known !== undefined && !(await journalContains(witness, known))) {
      const now = toCheckpoint(await witness.end())
      log.error({ known, now }, 'the journal of the audit was shortened or replaced: it does not hold what the witness had signed')
      // With these checkpoints stored, verification reports the fault until the witness's operator explains it.
      await recordCheckpoint(known)
      await recordCheckpoint(now)
      uploader = new AuditUploader(pool, witness)
      standbyJournalEnd = undefined
    }
    known = toCheckpoint(await witness.end())
    await watchTable()
    watchedAt = Date.now()
  }

  async function watchTable(): Promise<void> {
    const partitions = await transact(pool, listPartitions, { reads: true })
    const unexpected = await transact(pool, listUnexpectedObjects, { reads: true })
    const findings = tableChangeFindings([...unexpected, ...listSwappedPartitions(knownPartitions, partitions)])
    const findingsJson = JSON.stringify(findings)
    if (findings.length > 0 && findingsJson !== previousFindingsJson) {
      log.error({ findings }, 'the database holds something that can hide rows of the audit or keep them from being written')
      const { number, hash } = await witness.end()
      const report: AuditReport = { at: new Date().toISOString(), checked: 0, end: { number, hash }, findings, explained: 0, waiting: 0 }
      await witness.report(report)
    }
    previousFindingsJson = findingsJson
    knownPartitions = partitions
  }

  /** Writes a checkpoint to the database and to the log, which is stored elsewhere, so that a replaced journal can be detected. */
  async function recordCheckpoint(end: SignedCheckpoint): Promise<void> {
    checkpointedAt = Date.now()
    log.info(end, 'end of the audit journal')
    await transact(pool, (ctx) => saveCheckpoint(ctx, end)).catch((error: unknown) =>
      log.error({ error }, 'the end of the audit journal could not be kept'),
    )
  }

  function handleError(error: unknown): number {
    watchedAt = 0
    if (error instanceof WitnessError && error.code === 'OTHER_END') {
      standbyJournalEnd = -1
      return pollMilliseconds
    }
    const message = error instanceof Error ? error.message : ''
    if (message !== lastErrorMessage) log.error({ error }, 'the audit is not being witnessed')
    lastErrorMessage = message
    return retryMilliseconds
  }

  const running = (async () => {
    while (!stopping.signal.aborted) await sleep(await step().catch(handleError))
  })()
  const finish = async () => {
    await step().catch(handleError)
    if (known !== undefined) await recordCheckpoint(known)
  }
  return {
    async stop() {
      stopping.abort()
      await running
      // An unreachable witness must not delay shutdown for long.
      await Promise.race([finish(), pause(shutdownTimeoutMilliseconds)])
    },
  }
}
