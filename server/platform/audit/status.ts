/**
 * Witness status for the auditor, and background verification. The witness stores the findings, so the database owner cannot erase them.
 */
import type { Logger } from 'pino'
import type { Pool } from '../db/database.ts'
import type { Secrets } from '../runtime/secrets.ts'
import { verifyAll, verifyNightly } from './nightly.ts'
import type { AuditReport } from './verify.ts'
import { stripPemArmor, type JournalEnd, type Witness } from './witnessClient.ts'

/** Maximum findings stored, and rows listed per finding; `npm run audit:verify` lists more. */
const maxStored = 100

/** The end of the journal with both signatures, to be kept on paper. */
interface SignedEnd extends JournalEnd {
  witnessKey: string
  platformKey: string
  platformSignature: string
}

export class AuditMonitor {
  readonly #pool: Pool
  readonly #witness: Witness
  readonly #secrets: Secrets
  readonly #log: Logger
  #verifying: { done: number; of: number } | undefined

  constructor(pool: Pool, witness: Witness, secrets: Secrets, log: Logger) {
    this.#pool = pool
    this.#witness = witness
    this.#secrets = secrets
    this.#log = log
  }

  /** Progress of verification in this process; undefined when none is running. */
  get verifying(): { done: number; of: number } | undefined {
    return this.#verifying
  }

  /** The journal's end and the verification reports, newest first. @throws WitnessError */
  async look(): Promise<{ end: SignedEnd; reports: AuditReport[] }> {
    const [end, { reports }] = await Promise.all([this.#witness.end(), this.#witness.reports()])
    return { end: this.#signed(end), reports: reports as AuditReport[] }
  }

  /** Starts verification unless it is already running. @param extent `nightly` covers the new rows and a slice of the older ones */
  verify(extent: 'all' | 'nightly' = 'all'): void {
    if (this.#verifying !== undefined) return
    this.#verifying = { done: 0, of: 0 }
    void this.#verify(extent === 'all' ? verifyAll : verifyNightly)
      .catch((error: unknown) => this.#log.error({ error }, 'the audit could not be verified'))
      .finally(() => {
        this.#verifying = undefined
      })
  }

  #signed(end: JournalEnd): SignedEnd {
    const { number, hash, at } = end
    const { signature, publicKey } = this.#secrets.sign(Buffer.from(JSON.stringify({ number, hash, at })))
    const platformSignature = signature.toString('base64')
    return { ...end, witnessKey: this.#witness.publicKey ?? '', platformKey: stripPemArmor(publicKey), platformSignature }
  }

  async #verify(verify: typeof verifyAll): Promise<void> {
    const report = await verify(this.#pool, this.#witness, {
      restsAsLong: 1,
      progress: (done, of) => {
        this.#verifying = { done, of }
      },
    })
    const findings = report.findings.slice(0, maxStored).map((finding) => ({ ...finding, rows: finding.rows.slice(0, maxStored) }))
    if (findings.length > 0) this.#log.error({ findings }, 'the audit is not as it was witnessed')
    await this.#witness.report({ ...report, findings })
  }
}
