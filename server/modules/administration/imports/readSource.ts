/** Reads the file of an import as a workbook, in the same way for the upload and for `npm run import:check`. */
import { readQuestionText } from './questionText/read.ts'
import { readWorkbook } from './spreadsheet/read.ts'
import type { ReadOptions, Workbook } from './spreadsheet/workbook.ts'

/** Plain data, because it is sent to a worker thread. */
export interface SourceOptions extends ReadOptions {
  acceptsQuestionText?: boolean
  acceptsItemSheets?: boolean
}

/** @throws DomainError INVALID for a file that cannot be read */
export async function readSource(bytes: Uint8Array, fileName: string, options: SourceOptions): Promise<Workbook> {
  if (options.acceptsItemSheets) {
    const { joinItemSheets } = await import('./kinds/itemsSheets.ts')
    return joinItemSheets(await readWorkbook(bytes, fileName, options))
  }
  return options.acceptsQuestionText ? readQuestionText(bytes, fileName) : readWorkbook(bytes, fileName, options)
}
