/** Writes papers of gatherings in a thread of its own (`paper.ts`): a record may hold fifty thousand characters, which take seconds. */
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

/** One after the other, in the order in which they were asked for. */
async function answer(wanted: Wanted, before: Promise<void>): Promise<void> {
  await before
  // What cannot be written is told to whoever asked, and nobody else's paper ends with it.
  const written: Written = await write(wanted).catch((error: Error) => ({ failed: error.stack ?? error.message }))
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
  parentPort?.postMessage(written)
}

let writing = Promise.resolve()
parentPort?.on('message', (wanted: Wanted) => {
  writing = answer(wanted, writing)
})
