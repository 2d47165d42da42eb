/** Starts, lists, downloads and deletes export jobs. */
import { Readable } from 'node:stream'
import { isDeepStrictEqual } from 'node:util'
import type { z } from 'zod'
import type { Operation } from '#contract/operation'
import * as contract from '#contract/portal/exports'
import {
  addJob,
  advisoryLock,
  type Call,
  type Context,
  domainError,
  DomainError,
  done,
  handle,
  insert,
  type Node,
  requireRecentAuth,
  type RouteHandler,
  type Services,
  sql,
} from '#platform'
import { excel } from '../ledgers.ts'
import { expiryFrom } from './jobs.ts'
import type { ExportKind } from './kinds.ts'
import { exportGoneError, readParts } from './parts.ts'
import { type ExportRequest, openAsRequester, requestColumns } from './requester.ts'

type ExportJob = z.output<typeof contract.ExportJob>

const { exportLimits } = contract
const jobColumns = sql`id, kind, organisation_id, organisation_name, title, state, done, total, bytes, failure, created_at, expires_at`
/** SQL: the caller's jobs that have not expired. */
const isOwn = (ctx: Context) => sql`account_id = ${ctx.account.id} and expires_at > platform.moment()`

/** Counting a province's rows can take a second. */
const startLimit = { atOnce: 2, mostWaiting: 40 }

/** @returns the number of the caller's unfinished jobs @throws DomainError TOO_MANY_EXPORTS */
async function assertWithinLimits(ctx: Context): Promise<number> {
  const { active, kept } = await ctx.get(sql<{ active: number; kept: number }>`
    select count(*) filter (where state in ('WAITING', 'WORKING')) as active, count(*) as kept from papers.export where ${isOwn(ctx)}`)
  if (active >= exportLimits.active)
    throw domainError(
      'TOO_MANY_EXPORTS',
      `您已有${active}项导出正在生成，请等待完成，或在“我的导出”中取消一项。`,
      `You have ${active} exports in progress. Wait for one to finish, or cancel one in My exports.`,
    )
  if (kept >= exportLimits.kept)
    throw domainError(
      'TOO_MANY_EXPORTS',
      `最多保留${exportLimits.kept}项导出，请先在“我的导出”中删除不再需要的文件。`,
      `You can keep ${exportLimits.kept} exports. Delete one in My exports first.`,
    )
  return active
}

/**
 * Queues an export. Idempotent.
 * @returns null if `onlyIfLarge` is set and the export is small
 * @throws DomainError ID_TAKEN, TOO_MANY_EXPORTS, AGREEMENT_NEEDED
 */
async function startExport(
  ctx: Context,
  services: Services,
  kind: ExportKind,
  node: Node,
  { id, options, onlyIfLarge }: Pick<ExportRequest, 'id' | 'options'> & { onlyIfLarge: boolean },
): Promise<ExportJob | null> {
  const accountId = ctx.account.id
  await advisoryLock(ctx, `papers.export ${accountId}`)
  const before = await ctx.find(sql<ExportJob & Pick<ExportRequest, 'options'>>`
    select ${jobColumns}, options from papers.export where account_id = ${accountId} and id = ${id}`)
  if (before !== undefined) {
    const { options: storedOptions, ...job } = before
    if (job.kind === kind.operation.id && job.organisationId === node.id && isDeepStrictEqual(storedOptions, options)) return job
    throw new DomainError('ID_TAKEN')
  }
  const source = await kind.open(ctx, services, node, options)
  const total = await source.count(ctx)
  if (onlyIfLarge && !('write' in source) && total <= exportLimits.directRows) return null
  const behind = await assertWithinLimits(ctx)
  await source.admit(ctx, total)
  await addJob(ctx, 'papers.writeExport', { accountId, id }, { behind })
  const request = { accountId, id, postId: ctx.post.id, purpose: ctx.caller.purpose, kind: kind.operation.id, options }
  const content = { organisationId: node.id, organisationName: node.name, title: source.title, total, expiresAt: expiryFrom(ctx.now) }
  return ctx.get(sql<ExportJob>`${insert('papers.export', { ...request, ...content })} returning ${jobColumns}`)
}

/** Handles an operation that was declared with `exportJobFor`. Register the kind with `registerExportKind` too. */
export const handleExportStart = (operation: Operation, services: Services, kind: ExportKind<never>): RouteHandler =>
  handle(
    operation,
    async (ctx, { node, params: { organisationId: _organisationId, exportId: id = '', ...params }, query, body, origin }) => {
      const { onlyIfLarge } = body as unknown as { onlyIfLarge: boolean }
      const options = { ...params, ...query, ...(kind.needsOrigin && { origin }) }
      return { job: await startExport(ctx, services, kind, node, { id, options, onlyIfLarge }) }
    },
    startLimit,
  )

interface FileColumns {
  attempt: number
  total: number
  fileName: string
  bytes: number
  sha256: string
  keySealed: Buffer | null
}

/** @throws DomainError NOT_FOUND, NOT_ALLOWED, NOT_READY, PROOF_NEEDED */
async function sendExportFile(
  ctx: Context,
  services: Services,
  { params, answer }: Call<typeof contract.getExportFile>,
): Promise<undefined> {
  const row = await ctx.find(sql<ExportRequest & FileColumns>`
    select ${requestColumns}, attempt, total, file_name, bytes, encode(sha256, 'hex') as sha256, key_sealed
    from papers.export where ${isOwn(ctx)} and id = ${params.exportId}`)
  if (row === undefined) throw exportGoneError()
  const { caller, county, source } = await openAsRequester(ctx, services, row)
  if (row.keySealed === null) throw domainError('NOT_READY', '文件尚未生成，无法下载。', 'The file has not been generated.')
  if (source.auditRows !== undefined) requireRecentAuth(ctx.account)
  ctx.audit({ operation: contract.getExportFile.id, county, subjectId: row.organisationId, rows: Math.max(1, row.total) }, caller)
  const { bytes, sha256 } = row
  const key = Buffer.from(services.secrets.open(row.keySealed), 'base64')
  const read = (first = 0, last = bytes - 1) =>
    Readable.from(readParts(services.files.storage, row, key, first, last), { objectMode: false })
  answer.kept({ path: '', bytes, sha256, mediaType: 'write' in source ? source.mediaType : excel, read }, row.fileName)
  return undefined
}

/** Destroys the file's key at once. A running job stops after its current batch. Does nothing if the job does not exist. */
async function deleteExport(ctx: Context, id: string): Promise<void> {
  const deleted = await ctx.query(sql`
    update papers.export set expires_at = platform.now(), key_sealed = null where ${isOwn(ctx)} and id = ${id} returning id`)
  if (deleted.length > 0) await addJob(ctx, 'papers.deleteExpiredExports', {})
}

export const exportRoutes = (services: Services): RouteHandler[] => [
  handle(contract.listExports, async (ctx) => ({
    items: await ctx.query(sql<ExportJob>`select ${jobColumns} from papers.export where ${isOwn(ctx)} order by created_at desc, id`),
  })),
  handle(contract.getExportFile, (ctx, call) => sendExportFile(ctx, services, call)),
  handle(contract.deleteExport, (ctx, { params }) => done(deleteExport(ctx, params.exportId))),
]
