/** Stores an uploaded PDF, Word file or presentation as a PDF with a picture of each page. */
import { hash, randomUUID } from 'node:crypto'
import { Readable } from 'node:stream'
import type { ReturnsOf } from '#contract/operation'
import type { putCourseDocument } from '#contract/party-life/courses'
import type { Part } from '#contract/party-life/study'
import {
  type Context,
  convertToPdf,
  DomainError,
  insert,
  type RunInTransaction,
  type Services,
  sql,
  deleteFiles,
  type Job,
} from '#platform'
import { renderPages } from './pages.ts'

function toPdf(bytes: Buffer): Promise<Buffer> {
  if (bytes.subarray(0, 1024).includes('%PDF-')) return Promise.resolve(bytes.subarray(bytes.indexOf('%PDF-')))
  return convertToPdf(bytes, 'body.file')
}

/** Renders a PDF's pages to the storage. @returns a function that records them in a transaction */
export async function preparePages({ files }: Services, pdf: Buffer): Promise<(ctx: Context) => Promise<Part['attachments']>> {
  const pages: { file: Awaited<ReturnType<typeof files.make>>; text: string; isIncomplete: boolean }[] = []
  for (const [n, { picture, ...page }] of (await renderPages(pdf)).entries())
    pages.push({
      ...page,
      file: await files.make({ id: randomUUID(), name: `${n + 1}.webp`, mediaType: 'image/webp' }, Readable.from([picture])),
    })
  return async (ctx) => {
    for (const { file } of pages) await files.keepMade(ctx, file)
    return pages.map(({ file: { id, mediaType, bytes, sha256 }, text, isIncomplete }) => ({
      id,
      mediaType,
      bytes,
      sha256,
      text,
      ...(isIncomplete && { isIncomplete }),
    }))
  }
}

const describeDocument = (fileId: string, pages: Part['attachments']): ReturnsOf<typeof putCourseDocument> => ({
  fileId,
  pageCount: pages.length,
  incompletePages: pages.flatMap(({ isIncomplete }, n) => (isIncomplete === true ? [n + 1] : [])),
})

/**
 * Converts and stores an upload. Idempotent.
 * @throws DomainError FILE_TYPE_REFUSED, FILE_NOT_READABLE, QUOTA_FULL, ID_TAKEN
 */
export async function putDocument(
  within: RunInTransaction,
  services: Services,
  { fileId, name }: { fileId: string; name: string },
  content: unknown,
): Promise<ReturnsOf<typeof putCourseDocument>> {
  const upload = Buffer.isBuffer(content) ? content : Buffer.alloc(0)
  const source = hash('sha256', upload, 'buffer')
  const findStored = async (ctx: Context) => {
    if ((await services.files.find(ctx, fileId, { source, bytes: upload.length })) === undefined) return undefined
    const stored = await ctx.find(sql<{ pages: Part['attachments'] }>`select pages from study.document where file_id = ${fileId}`)
    if (stored === undefined) throw new DomainError('ID_TAKEN')
    return describeDocument(fileId, stored.pages)
  }
  const repeated = await within(findStored)
  if (repeated !== undefined) return repeated
  const pdf = await toPdf(upload)
  const recordPages = await preparePages(services, pdf)
  const prepared = await services.files.prepare(pdf)
  return within(async (ctx) => {
    const stored = await findStored(ctx)
    if (stored !== undefined) return stored
    await services.files.put(ctx, fileId, name.replace(/\.\w+$/, '.pdf'), { ...prepared, source })
    const pages = await recordPages(ctx)
    await ctx.query(insert('study.document', { fileId, pages }))
    return describeDocument(fileId, pages)
  })
}

/** Deletes the page pictures of documents whose upload was deleted. Runs at 03:30 in Asia/Shanghai. */
export const deleteUnusedPagesJob: Job = {
  name: 'study.deleteUnusedPages',
  cron: '30 19 * * *',
  async work(ctx) {
    const deleted = await ctx.query(sql<{ pages: { id: string }[] }>`
      delete from study.document d where not exists (select from platform.file where id = d.file_id) returning pages`)
    await deleteFiles(ctx, sql`id = any(${deleted.flatMap(({ pages }) => pages.map(({ id }) => id))}::uuid[])`)
  },
}
