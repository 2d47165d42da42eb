/** Reads a whole spreadsheet in a worker thread, for files that need no column mapping. */
import type { ReadInput, ReadOutput } from './readFile.worker.ts'
import { unpackSheets } from './sourceParts.ts'
import { fileError, type Row, type Sheet } from './spreadsheet/workbook.ts'
import { runInWorker } from './worker.ts'

/** Reads every sheet, with the displayed text of its cells. @throws DomainError INVALID for a file that cannot be read */
export async function readWorkbookInWorker(bytes: unknown, fileName: string): Promise<Sheet[]> {
  if (!Buffer.isBuffer(bytes)) throw fileError('请选择要导入的文件。', 'Choose a file.')
  const input: ReadInput = { bytes, fileName, withShown: true, guide: { name: '', firstCell: '' } }
  const read = await runInWorker<ReadOutput>(new URL('./readFile.worker.ts', import.meta.url), input)
  if ('refusal' in read) throw fileError(read.refusal.zh, read.refusal.en)
  return unpackSheets(read.parts)
}

/** @returns the rows by sheet name @throws DomainError INVALID for a file that cannot be read */
export async function readSheets(bytes: unknown, fileName: string): Promise<Map<string, Row[]>> {
  const byName = Map.groupBy(await readWorkbookInWorker(bytes, fileName), ({ name }) => name)
  return new Map([...byName].map(([name, sheets]) => [name, sheets.flatMap(({ rows }) => rows)]))
}
