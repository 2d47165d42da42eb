/** The jobs that write export files and delete expired ones. An interrupted export starts again from its first row. */
import { exportLimits } from '#contract/portal/exports'
import {
  type Caller,
  type Context,
  domainError,
  forEachItem,
  type Job,
  type LocalizedText,
  notify,
  type RawBuilder,
  type RunInTransaction,
  type Services,
  sql,
  toDomainError,
} from '#platform'
import { streamWorkbook } from '../ledgers.ts'
import type { AnyExportSource } from './kinds.ts'
import { type Attempt, removeParts, writeParts } from './parts.ts'
import { type ExportRequest, openAsRequester, requestColumns } from './requester.ts'

/** Rows per transaction. Formatting them blocks the event loop, so keep it small. */
const batchSize = 1000
/** The queue waits longer before each retry, so these span about ten minutes of an outage. */
const maxAttempts = 7

/** The moment at which an export that is requested or finished now expires. */
export const expiryFrom = (now: Date): Date => new Date(now.getTime() + exportLimits.days * 86_400_000)

type ClaimedExport = ExportRequest & Attempt & { parts: number; title: LocalizedText; organisationName: string }

/** The export was cancelled, or another worker has taken it over. */
class SupersededError extends Error {}

const failureMessage: LocalizedText = {
  zh: '文件生成失败，请重新导出；如仍失败，请联系管理员。',
  en: 'The file could not be generated. Export again, or contact the administrator.',
}

/** Reads one batch under the requester's row-level security. These are an export's only heavy reads, and they write nothing. */
const readBatch = ({ standby }: Services, caller: Caller, source: AnyExportSource, cursor: string | undefined) =>
  standby.read((ctx) => source.read(ctx, batchSize, cursor), { caller, planned: 'each' })

class ExportWriter {
  readonly #services: Services
  readonly #within: RunInTransaction
  readonly #export: ClaimedExport
  #done = 0
  #parts: number

  constructor(services: Services, within: RunInTransaction, claimed: ClaimedExport) {
    this.#services = services
    this.#within = within
    this.#export = claimed
    this.#parts = claimed.parts
  }

  /** @throws if the queue should retry the job, or log an unexpected error */
  async run(): Promise<void> {
    const { storage } = this.#services.files
    try {
      await removeParts(storage, { ...this.#export, attempt: this.#export.attempt - 1 }, this.#parts)
      if (this.#export.attempt > maxAttempts) throw domainError('NOT_READY', failureMessage.zh, failureMessage.en)
      await this.#write()
    } catch (error) {
      if (error instanceof SupersededError) return removeParts(storage, this.#export, this.#parts)
      const { code, retryAfter, sentence } = toDomainError(error)
      // The database or the storage is unavailable.
      if (retryAfter !== undefined && this.#export.attempt < maxAttempts) throw error
      await this.#within((ctx) => this.#fail(ctx, code === 'UNEXPECTED' ? failureMessage : sentence))
      await removeParts(storage, this.#export, this.#parts)
      if (code === 'UNEXPECTED') throw error
    }
  }

  async #write(): Promise<void> {
    const { caller, source } = await this.#within((ctx) => openAsRequester(ctx, this.#services, this.#export))
    const batches = this.#batches(caller, source)
    const content = 'write' in source ? source.write(batches) : streamWorkbook(source, batches)
    const { key, bytes, sha256 } = await writeParts(this.#services.files.storage, this.#export, content, async (parts) => {
      await this.#within((ctx) => this.#update(ctx, sql`parts = greatest(parts, ${parts})`))
      this.#parts = Math.max(this.#parts, parts)
    })
    await this.#within(async (ctx) => {
      await this.#update(
        ctx,
        sql`state = 'READY', total = done, file_name = ${source.fileName}, bytes = ${bytes}, sha256 = ${sha256},
          key_sealed = ${this.#services.secrets.seal(key.toString('base64'))}, expires_at = ${expiryFrom(ctx.now)}`,
      )
      const { days } = exportLimits
      const body = { zh: `共${this.#done}条，请在${days}天内下载。`, en: `${this.#done} rows. Download the file within ${days} days.` }
      await this.#notify(ctx, { zh: '导出完成', en: 'Export ready' }, body)
    })
  }

  /** Yields each batch after saving the progress and checking that the requester still has the permission. */
  async *#batches(caller: Caller, source: AnyExportSource): AsyncGenerator<readonly unknown[]> {
    for (let cursor: string | null | undefined; cursor !== null;) {
      const { items, next } = await readBatch(this.#services, caller, source, cursor)
      this.#done += items.length
      await this.#within(async (ctx) => {
        await openAsRequester(ctx, this.#services, this.#export)
        await ctx.as(caller, async (part) => source.auditRows?.(part, items))
        await this.#update(ctx, sql`done = ${this.#done}, total = greatest(total, ${this.#done})`)
      })
      yield items
      cursor = next
    }
  }

  /** @throws SupersededError */
  async #update(ctx: Context, assignments: RawBuilder<unknown>): Promise<void> {
    const { accountId, id, attempt } = this.#export
    const updated = await ctx.query(sql`
      update papers.export set ${assignments}
      where account_id = ${accountId} and id = ${id} and attempt = ${attempt} and state = 'WORKING' and expires_at > platform.moment() returning id`)
    if (updated.length === 0) throw new SupersededError()
  }

  async #fail(ctx: Context, failure: LocalizedText): Promise<void> {
    await this.#update(ctx, sql`state = 'FAILED', failure = ${JSON.stringify(failure)}::jsonb`)
    await this.#notify(ctx, { zh: '导出失败', en: 'Export failed' }, failure)
  }

  async #notify(ctx: Context, outcome: LocalizedText, body: LocalizedText): Promise<void> {
    const { accountId, id, title, organisationName } = this.#export
    await notify(ctx, [
      {
        accountId,
        kind: 'exports.finished',
        title: { zh: `${outcome.zh}：${organisationName}${title.zh}`, en: `${outcome.en}: ${title.en}, ${organisationName}` },
        body,
        because: { zh: '您发起了此项导出。', en: 'You started this export.' },
        href: '/console/me/exports',
        once: `export:${id}`,
      },
    ])
  }
}

export const exportJobs = (services: Services): Job[] => [
  {
    name: 'papers.writeExport',
    slow: true,
    async steps(within, { accountId, id }) {
      const claimed = await within((ctx) =>
        ctx.find(sql<ClaimedExport>`
          update papers.export set state = 'WORKING', attempt = attempt + 1, done = 0
          where account_id = ${accountId} and id = ${id} and state in ('WAITING', 'WORKING') and expires_at > platform.now()
          returning ${requestColumns}, attempt, parts, title, organisation_name`),
      )
      if (claimed !== undefined) await new ExportWriter(services, within, claimed).run()
    },
  },
  {
    name: 'papers.deleteExpiredExports',
    cron: '37 * * * *',
    async steps(within) {
      const expired = await within((ctx) =>
        ctx.query(
          sql<Attempt & { parts: number }>`select account_id, id, attempt, parts from papers.export where expires_at <= platform.now()`,
        ),
      )
      await forEachItem(within, expired, async (row) => {
        await removeParts(services.files.storage, row, row.parts)
        await within((ctx) => ctx.query(sql`delete from papers.export where account_id = ${row.accountId} and id = ${row.id}`))
      })
    },
  },
]
