/** Renders the pages of a PDF as pictures, in a worker thread. */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { loadSharp } from '../runtime/libraries.ts'
import { assertNoTransaction } from '../db/transact.ts'
import type { RenderedPage } from './pdfPages.worker.ts'

const pageTimeoutMilliseconds = 30_000

/**
 * Yields each page as WebP, with its seals and form fields, and its text. Leaving the loop early stops the rendering.
 * @throws Error if the PDF is damaged or has a password
 */
export async function* renderPdfPages(
  pdf: Buffer,
): AsyncGenerator<{ picture: Buffer } & Pick<RenderedPage, 'text' | 'pageCount' | 'isIncomplete'>> {
  assertNoTransaction('a document')
  const worker = new Worker(new URL('./pdfPages.worker.ts', import.meta.url), { workerData: pdf })
  try {
    for (let number = 1; ; number++) {
      const [page] = (await once(worker, 'message', { signal: AbortSignal.timeout(pageTimeoutMilliseconds) })) as [RenderedPage]
      const { pageCount, width, height, pixels, text, isIncomplete } = page
      const sharp = loadSharp()
      const picture = await sharp(pixels, { raw: { width, height, channels: 4 } })
        .webp({ quality: 70, effort: 2 })
        .toBuffer()
      yield { picture, text, pageCount, isIncomplete }
      if (number === pageCount) return
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
      worker.postMessage('next')
    }
  } finally {
    await worker.terminate()
  }
}
