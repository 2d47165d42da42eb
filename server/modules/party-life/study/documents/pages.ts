/** Renders the pages of a PDF as pictures, which every phone can show and store. */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import sharp from 'sharp'
import { documentLimits } from '#contract/party-life/courses'
import { assertNoTransaction, DomainError, validationError } from '#platform'
import type { RenderedPage } from './renderPages.worker.ts'

const pageTimeoutMilliseconds = 30_000
const maxTextLength = 3000

/**
 * Returns each page as WebP, with its text for screen readers.
 * @throws DomainError FILE_NOT_READABLE if the PDF is damaged, has a password or has too many pages
 */
export async function renderPages(pdf: Buffer): Promise<{ picture: Buffer; text: string }[]> {
  assertNoTransaction('a document')
  const worker = new Worker(new URL('./renderPages.worker.ts', import.meta.url), { workerData: pdf })
  const refuse = (zh: string, en: string) => validationError('FILE_NOT_READABLE', 'body.file', zh, en)
  const pages: { picture: Buffer; text: string }[] = []
  try {
    for (;;) {
      const [page] = (await once(worker, 'message', { signal: AbortSignal.timeout(pageTimeoutMilliseconds) })) as [RenderedPage]
      const { pageCount, width, height, pixels } = page
      const most = documentLimits.pages
      if (pageCount > most)
        throw refuse(`文档有${pageCount}页，超过${most}页，请拆分后上传。`, `The document has over ${most} pages. Split it.`)
      const picture = await sharp(pixels, { raw: { width, height, channels: 4 } })
        .webp({ quality: 70, effort: 2 })
        .toBuffer()
      const text = page.text.slice(0, maxTextLength).replaceAll(/[\p{Cc}\p{Cs}]+/gu, ' ')
      if (pages.push({ picture, text: text.trim() }) === pageCount) return pages
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
      worker.postMessage('next')
    }
  } catch (error) {
    if (error instanceof DomainError) throw error
    throw refuse(
      '无法打开该 PDF。如设有密码请先取消，或重新导出后上传。',
      'The PDF cannot be opened. Remove its password, or export it again.',
    )
  } finally {
    await worker.terminate()
  }
}
