/** Worker thread that renders a PDF. It posts one message per page, and waits for a reply before it renders the next. */
import { once } from 'node:events'
import { parentPort, workerData } from 'node:worker_threads'
import type { PDFiumPage } from '@hyzyla/pdfium'
import { chooseLongestEdge } from '#contract/portal/pictureSize'
import { flattenPage, openPdf } from './pdfium/index.ts'
import { hasMissingAnnotation, hasMissingGlyph, hasMissingImage, isDynamicForm } from './pdfium/missingContent.ts'
import { noticeLines, renderNotice } from './pdfium/notice.ts'

export interface RenderedPage {
  pageCount: number
  width: number
  height: number
  /** RGBA. */
  pixels: Uint8Array
  text: string
  /** The page is blank, or a part of it could not be drawn. Its pixels and its text then start with a notice. */
  isIncomplete: boolean
}

/** In pixels. Small print on A4 stays readable when it is zoomed. */
const longestEdge = 1600

const document = await openPdf(workerData as Uint8Array)
const pageCount = document.getPageCount()

/** Renders the page and closes it. */
async function renderPage(page: PDFiumPage): Promise<RenderedPage> {
  const { originalWidth, originalHeight } = page.getOriginalSize()
  const scale = chooseLongestEdge({ width: originalWidth, height: originalHeight }, longestEdge) / Math.max(originalWidth, originalHeight)
  const { width, height, data } = await page.render({ scale, render: 'bitmap', renderFormFields: true })
  const lacksAnnotation = hasMissingAnnotation(page)
  const flat = flattenPage(document, page)
  const text = flat.getText()
  // A page whose content stream is damaged cannot be told from an empty one.
  const isBlank = data.every((value) => value === 255)
  const isIncomplete = isBlank || lacksAnnotation || isDynamicForm(flat) || hasMissingGlyph(flat) || hasMissingImage(flat)
  flat.close()
  if (!isIncomplete) return { pageCount, width, height, pixels: data, text, isIncomplete }
  const notice = await renderNotice(width)
  const pixels = Buffer.concat([notice.data, data])
  return { pageCount, width, height: notice.height + height, pixels, text: [...noticeLines, text].join('\n'), isIncomplete }
}

for (const page of document.pages()) {
  if (parentPort === null) break
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
  parentPort.postMessage(await renderPage(page))
  await once(parentPort, 'message')
}
