/** The worker thread for `paper.ts`. Minutes can have 50,000 characters and take seconds to render. */
import { parentPort } from 'node:worker_threads'
import { fonts } from './fonts.ts'
import { writeMinutes } from './minutes.ts'
import { writeNotice } from './notice.ts'
import type { Wanted, Written } from './paper.ts'
import { writeResolutions } from './resolutions.ts'
import { PdfDocument } from './pdfDocument.ts'
import { writeSignInSheet } from './signInSheet.ts'
import { formatDay, dayOfMoment } from './format.ts'

async function write({ gathering, kind, reader, now, options }: Wanted): Promise<Buffer> {
  const sheet = new PdfDocument(await fonts(), options)
  if (kind === 'NOTICE') writeNotice(sheet, gathering, reader, formatDay(dayOfMoment(now.toISOString())))
  else if (kind === 'SIGN_IN_SHEET') writeSignInSheet(sheet, gathering, reader)
  else if (kind === 'MINUTES') writeMinutes(sheet, gathering, reader)
  else writeResolutions(sheet, gathering, reader)
  return sheet.finish()
}

/** Handles one request after the previous one has finished, so that replies stay in order. */
async function answer(wanted: Wanted, before: Promise<void>): Promise<void> {
  await before
  // Return a failure as a result, so that the worker survives for other requests.
  const written: Written = await write(wanted).catch((error: Error) => ({ failed: error.stack ?? error.message }))
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
  parentPort?.postMessage(written)
}

let writing = Promise.resolve()
parentPort?.on('message', (wanted: Wanted) => {
  writing = answer(wanted, writing)
})
