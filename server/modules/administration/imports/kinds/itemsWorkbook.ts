/** Reads the catalogue's detailed workbook, which has a sheet for the items and one for each of their lists. */
import type { readAmendmentFile } from '#contract/public-services/catalogue'
import type { ReturnsOf } from '#contract/operation'
import { validationError } from '#platform'
import { itemSections, parseItemSheets } from '#procedures/services'
import { unpack } from '../pack.ts'
import type { ReadInput, ReadOutput, SourcePart } from '../readFile.worker.ts'
import { runInWorker } from '../worker.ts'

/** Reads the detailed workbook. @throws DomainError INVALID for a file that cannot be read */
export async function readItemWorkbook(bytes: unknown): Promise<ReturnsOf<typeof readAmendmentFile>> {
  if (!Buffer.isBuffer(bytes)) throw validationError('INVALID', 'body.file', '请选择要导入的文件。', 'Choose a file.')
  const input: ReadInput = { bytes, fileName: 'catalogue.xlsx', guide: { name: '', firstCell: '' } }
  const read = await runInWorker<ReadOutput>(new URL('../readFile.worker.ts', import.meta.url), input)
  if ('refusal' in read) throw validationError('INVALID', 'body.file', read.refusal.zh, read.refusal.en)
  const sheets = Map.groupBy(
    read.parts.map((part) => unpack(part) as SourcePart),
    ({ name }) => name,
  )
  const rowsBySheet = new Map([...sheets].map(([name, slices]) => [name.trim(), slices.flatMap(({ rows }) => rows)]))
  const { rows, lacks } = parseItemSheets([...rowsBySheet].map(([sheet, own]) => ({ sheet, data: own.map(({ cells }) => cells) })))
  // The reader leaves out empty rows, so a row's position is not yet its number in the spreadsheet.
  return {
    rows: rows.map((row) => ({ ...row, line: rowsBySheet.get(itemSections[row.part].name.zh)?.[row.line - 1]?.line ?? row.line })),
    lacks,
  }
}
