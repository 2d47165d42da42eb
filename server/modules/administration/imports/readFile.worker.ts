/** Worker thread that reads an uploaded file. Returns packed rows and the summary that the column mapping needs. */
import { parentPort } from 'node:worker_threads'
import type { Words } from '#contract/vocabulary'
import { readSource, type SourceOptions } from './readSource.ts'
import { headOf, packSheet, type SheetHead } from './sourceParts.ts'

export interface ReadInput extends SourceOptions {
  bytes: Uint8Array
  fileName: string
  /** The sheet of a template that explains it. Its rows are dropped. */
  guide: { name: string; firstCell: string }
}

/** `parts` are packed `SourcePart`s; each sheet has at least one. */
export type ReadOutput = { sheets: SheetHead[]; parts: string[] } | { refusal: Words }

async function read({ bytes, fileName, guide, ...options }: ReadInput): Promise<ReadOutput> {
  const sheets: SheetHead[] = []
  const parts: string[] = []
  const workbook = await readSource(bytes, fileName, options)
  for (const [index, sheet] of workbook.sheets.entries()) {
    const isGuide = sheet.name === guide.name && sheet.rows[0]?.cells[0] === guide.firstCell
    if (isGuide) sheet.rows = []
    sheets.push(headOf(sheet, isGuide))
    parts.push(...packSheet(sheet, index))
  }
  return { sheets, parts }
}

parentPort?.on('message', async (input: ReadInput) => {
  // An error loses its own properties on the way to the main thread.
  const output = await read(input).catch((error: Error & { sentence?: Words }): ReadOutput => {
    if (error.sentence === undefined) throw error
    return { refusal: error.sentence }
  })
  parentPort?.postMessage(output, [])
})
