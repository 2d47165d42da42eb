/**
 * Background worker that uploads the audit log (upload.ts) and checks what the witness cannot: that the journal has lost nothing, and that
 * no policy, trigger or function can hide rows from it. Findings go to the log and the witness, where the database owner cannot erase them.
 */
import { setTimeout as pause } from 'node:timers/promises'
import type { Logger } from 'pino'
import { tableChanged } from './findings.ts'
import { listUnexpectedObjects } from './tableCheck.ts'
import { transact } from '../db/transact.ts'
import type { Pool } from '../db/database.ts'
import { AuditUploader, statedMilliseconds } from './upload.ts'
import { findNewestEnd, isHeld, keepEnd, type KeptEnd } from './checkpoints.ts'
import type { Metrics } from '../load/metrics.ts'
import type { AuditReport } from './verify.ts'
import { type JournalEnd, type Witness, WitnessError } from './witnessClient.ts'

const restMilliseconds = 2000
/** Ratio of sleep time to work time between batches, so that requests have priority. */
const restsAsLong = 2
const troubleMilliseconds = 10_000
const lastMilliseconds = 2000
/** Interval for checking that the journal still grows while another worker uploads. */
const unneededMilliseconds = 20_000
/** Interval for checking the journal and the audit table. */
const watchMilliseconds = 5000

/** Uploads continuously, and one last time when stopped. */
export function runWitnessing(pool: Pool, witness: Witness, log: Logger, metrics: Metrics): { stop(): Promise<void> } {
  const stopping = new AbortController()
  const rest = (milliseconds: number) => pause(milliseconds, undefined, { signal: stopping.signal }).catch(() => {})
  let handing = new AuditUploader(pool, witness)
  let statedAt = 0
  let watchedAt = 0
  let trouble = ''
  let strangeBefore = ''
  /** The latest known checkpoint, initially from the database. */
  let known: KeptEnd | undefined
  /** The journal's end at the last check, while another worker is uploading. */
  let elsewhere: number | undefined

  async function step(): Promise<number> {
    const began = performance.now()
    if (Date.now() - watchedAt > watchMilliseconds) await watch()
    if (elsewhere !== undefined && (await isGrowing(elsewhere))) return unneededMilliseconds
    const { isMore, end } = await handing.step()
    elsewhere = undefined
    if (trouble !== '') log.info('the audit is being witnessed again')
    trouble = ''
    if (end !== undefined) known = signedHere(end)
    if (known !== undefined && end !== undefined && Date.now() - statedAt > statedMilliseconds) await state(known)
    if (isMore) return (performance.now() - began) * restsAsLong
    metrics.witnessed()
    return restMilliseconds
  }

  const signedHere = (end: JournalEnd): KeptEnd => ({ ...end, publicKey: witness.publicKey ?? '' })

  async function isGrowing(from: number): Promise<boolean> {
    const { number } = await witness.end()
    elsewhere = number
    if (number !== from) metrics.witnessed()
    return number !== from
  }

  async function watch(): Promise<void> {
    known ??= await transact(pool, findNewestEnd, { reads: true })
    if (known !== undefined && !(await isHeld(witness, known))) {
      const now = signedHere(await witness.end())
      log.error({ known, now }, 'the journal of the audit was shortened or replaced: it does not hold what the witness had signed')
      // With these checkpoints stored, verification reports the fault until the witness's operator explains it.
      await state(known)
      await state(now)
      handing = new AuditUploader(pool, witness)
      elsewhere = undefined
    }
    known = signedHere(await witness.end())
    await watchTable()
    watchedAt = Date.now()
  }

  async function watchTable(): Promise<void> {
    const findings = tableChanged(await transact(pool, listUnexpectedObjects, { reads: true }))
    const strange = JSON.stringify(findings)
    if (findings.length > 0 && strange !== strangeBefore) {
      log.error({ findings }, 'the database holds something that can hide rows of the audit or keep them from being written')
      const { number, hash } = await witness.end()
      const report: AuditReport = { at: new Date().toISOString(), checked: 0, end: { number, hash }, findings, explained: 0, waiting: 0 }
      await witness.report(report)
    }
    strangeBefore = strange
  }

  /** Writes a checkpoint to the database and to the log, which is stored elsewhere, so that a replaced journal can be detected. */
  async function state(end: KeptEnd): Promise<void> {
    statedAt = Date.now()
    log.info(end, 'end of the audit journal')
    await transact(pool, (ctx) => keepEnd(ctx, end)).catch((error: unknown) =>
      log.error({ error }, 'the end of the audit journal could not be kept'),
    )
  }

  function afterTrouble(error: unknown): number {
    watchedAt = 0
    if (error instanceof WitnessError && error.code === 'OTHER_END') {
      elsewhere = -1
      return restMilliseconds
    }
    const told = error instanceof Error ? error.message : ''
    if (told !== trouble) log.error({ error }, 'the audit is not being witnessed')
    trouble = told
    return troubleMilliseconds
  }

  const running = (async () => {
    while (!stopping.signal.aborted) await rest(await step().catch(afterTrouble))
  })()
  const finish = async () => {
    await step().catch(afterTrouble)
    if (known !== undefined) await state(known)
  }
  return {
    async stop() {
      stopping.abort()
      await running
      // An unreachable witness must not delay shutdown for long.
      await Promise.race([finish(), pause(lastMilliseconds)])
    },
  }
}
