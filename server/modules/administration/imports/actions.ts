/** The uploader's actions on an import after the upload. Each action locks the import, and a repeated request changes nothing. */
import { commitImport, type putImportRow, undoImport } from '#contract/administration/imports'
import type { BodyOf } from '#contract/operation'
import { domainError, type Context, DomainError, requireRecentAuth, type Services, sql, validationError } from '#platform'
import { dayOf } from '#rules'
import { listChunks, maxChunkRows, readChunk, writeChunk } from './chunks.ts'
import type { RowReview } from './definition.ts'
import { queueImport } from './jobs.ts'
import { definitions } from './kinds/index.ts'
import { assertState, deleteRows, getOwnImport, type ImportRecord, openOwnImport, updateImport, updateProgress } from './records.ts'

/** Queues the job for the step that `changes.state` names. */
export async function startStep(ctx: Context, record: ImportRecord, changes: Partial<ImportRecord>): Promise<ImportRecord> {
  await queueImport(ctx, record.id)
  return updateProgress(ctx, record, { ...changes, stopReason: null })
}

/** Corrects or skips a row, and checks it again with the rows that it affects. @throws DomainError INVALID, NOT_FOUND, WRONG_STATE */
export async function putRow(ctx: Context, services: Services, id: string, rowId: number, body: BodyOf<typeof putImportRow>) {
  const { record, node } = await openOwnImport(ctx, services, id, true)
  assertState(record, ['CHECKING', 'READY'], { zh: '修改数据', en: 'correct a row' })
  const { fields } = definitions[record.kind].format(record.variant)
  for (const key of Object.keys(body.cells)) {
    if (fields.every((field) => field.key !== key))
      throw validationError(
        'INVALID',
        `body.cells.${key}`,
        `本类导入没有“${key}”字段，请删除后重试。`,
        `This import has no field “${key}”. Remove it.`,
      )
  }
  const chunk = (await listChunks(ctx, record.id)).find(({ seq }) => seq === Math.floor(rowId / maxChunkRows))
  const rows = chunk === undefined ? [] : await readChunk(ctx, services.secrets, chunk, 'rows')
  const row = rows[rowId % maxChunkRows]
  if (chunk === undefined || row === undefined) throw new DomainError('NOT_FOUND')
  for (const [key, text] of Object.entries(body.cells)) row.corrections = { ...row.corrections, [key]: text.trim() }
  row.skipped = body.skipped
  row.confirmed = body.confirmed ?? row.confirmed
  await writeChunk(ctx, services.secrets, { ...chunk, edited: true }, 'unchecked', { rows })
  ctx.happened('imports.row.corrected', node, record.id)
  return startStep(ctx, record, { state: 'CHECKING', version: record.version + 1 })
}

/** Lists the changes that need approval among the rows that are not stored yet. */
async function listReviews(ctx: Context, { secrets }: Services, importId: string): Promise<RowReview[]> {
  const reviews: RowReview[] = []
  for (const chunk of await listChunks(ctx, importId))
    if (chunk.phase === 'checked') reviews.push(...(await readChunk(ctx, secrets, chunk, 'results')).flatMap(({ review }) => review ?? []))
  return reviews
}

/** Starts or resumes storing the rows. @throws DomainError STALE_VERSION, WRONG_STATE, PROOF_NEEDED, AGREEMENT_NEEDED */
export async function commit(ctx: Context, services: Services, id: string, version: number): Promise<ImportRecord> {
  const { record, node } = await openOwnImport(ctx, services, id, true)
  if (record.state === 'IMPORTING' || record.state === 'IMPORTED') return record
  assertState(record, ['READY', 'STOPPED'], { zh: '确认导入', en: 'commit' })
  if (version !== record.version)
    throw domainError('STALE_VERSION', '预览内容已有变化，请核对后重新确认导入。', 'The preview has changed. Review it and commit again.')
  if (node.ended) throw new DomainError('ENDED')
  // These kinds give people access, so they need the same recent proof of identity as granting a single post.
  if (record.kind === 'posts' || record.kind === 'staff') requireRecentAuth(ctx.account)
  const definition = definitions[record.kind]
  const reviews = definition.requireApproval === undefined ? [] : await listReviews(ctx, services, id)
  const request = { operation: commitImport, asked: { params: { importId: id }, body: { version } } }
  if (reviews.length > 0) await definition.requireApproval?.(ctx, { ...record, node, services }, reviews, request)
  if (record.committedAt === null) await definition.comparison?.approve(ctx, { ...record, node, services }, request)
  await ctx.query(sql`delete from imports.source where import_id = ${record.id}`)
  ctx.happened('imports.import.committed', node, record.id, { rows: record.rowsTotal })
  return startStep(ctx, record, { state: 'IMPORTING', committedAt: record.committedAt ?? ctx.now.toISOString(), dismissed: false })
}

/** Discards an import that is not committed, with its rows. Stops a running one; the batches stored so far stay. */
export async function cancel(ctx: Context, id: string): Promise<ImportRecord> {
  const record = await getOwnImport(ctx, id, true)
  if (record.state === 'DISCARDED' || record.state === 'STOPPED') return record
  assertState(record, ['MAPPING', 'CHECKING', 'READY', 'IMPORTING'], { zh: '取消', en: 'cancel' })
  ctx.happened('imports.import.cancelled', ctx.post.node, record.id)
  return record.state === 'IMPORTING' ? updateImport(ctx, record, { state: 'STOPPED' }) : deleteRows(ctx, record)
}

/** Starts the undo. On an import that is UNDONE it tries the kept rows again. @throws DomainError WRONG_STATE */
export async function undo(ctx: Context, services: Services, id: string): Promise<ImportRecord> {
  const { record, node } = await openOwnImport(ctx, services, id, true)
  const { added = 0, changed = 0, kept = 0 } = record.counts
  const isAllUndone = record.state === 'UNDONE' && record.stopReason === null && added + changed + kept === 0
  if (record.state === 'UNDOING' || isAllUndone) return record
  assertState(record, ['IMPORTED', 'STOPPED', 'UNDONE'], { zh: '撤销', en: 'undo' })
  if (record.committedAt !== null && dayOf(new Date(record.committedAt)) < dayOf(ctx.now)) {
    const summary = { zh: `撤销导入，涉及${added + changed + kept}行`, en: `Undo the import of ${added + changed + kept} rows` }
    const request = { operation: undoImport, asked: { params: { importId: id } } }
    await definitions[record.kind].requireApproval?.(ctx, { ...record, node, services }, [{ summary, subjectIds: [] }], request)
  }
  await ctx.query(sql`update imports.chunk set phase = 'undoing' where import_id = ${record.id} and phase = 'applied'`)
  ctx.happened('imports.undo.requested', node, record.id, { rows: added + changed + kept })
  return startStep(ctx, record, { state: 'UNDOING' })
}

/** Closes the task about failed or remaining rows. @throws DomainError WRONG_STATE */
export async function dismiss(ctx: Context, id: string): Promise<ImportRecord> {
  const record = await getOwnImport(ctx, id, true)
  assertState(record, ['IMPORTED', 'STOPPED'], { zh: '标为已处理', en: 'close the task' })
  return updateImport(ctx, record, { dismissed: true })
}
