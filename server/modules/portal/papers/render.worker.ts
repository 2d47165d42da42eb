/** The worker thread for `paper.ts`. Minutes can have 50,000 characters and take seconds to render. */
import { parentPort } from 'node:worker_threads'
import { fonts } from './fonts.ts'
import { writeMinutes } from './minutes.ts'
import { writeNotice } from './notice.ts'
import type { RenderRequest, RenderResult } from './paper.ts'
import { writeResolutions } from './resolutions.ts'
import { PdfDocument } from './pdfDocument.ts'
import { writeSignInSheet } from './signInSheet.ts'
import { formatDay, dayOfMoment } from './format.ts'

async function render({ gathering, kind, reader, now, options, photos }: RenderRequest): Promise<Buffer> {
  const pdf = new PdfDocument(await fonts(), options)
  if (kind === 'NOTICE') writeNotice(pdf, gathering, reader, formatDay(dayOfMoment(now.toISOString())))
  else if (kind === 'SIGN_IN_SHEET') writeSignInSheet(pdf, gathering, reader)
  else if (kind === 'MINUTES') writeMinutes(pdf, gathering, reader, photos)
  else writeResolutions(pdf, gathering, reader)
  return pdf.finish()
}

/** Handles one request after the previous one has finished, so that replies stay in order. */
async function handleRequest(request: RenderRequest, previous: Promise<void>): Promise<void> {
  await previous
  // Return a failure as a result, so that the worker survives for other requests.
  const result: RenderResult = await render(request).catch((error: Error) => ({ failed: error.stack ?? error.message }))
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
  parentPort?.postMessage(result)
}

let queue = Promise.resolve()
parentPort?.on('message', (request: RenderRequest) => {
  queue = handleRequest(request, queue)
})
