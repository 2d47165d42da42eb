/** Reads and checks a file with the proposed column mapping, as far as that is possible without a database. */
import type { ImportFormat } from '../definition.ts'
import { prepareSource } from '../prepareSource.ts'
import { readSource } from '../readSource.ts'
import { rowError } from './cells.ts'
import { applyMapping, type Notice, parseRow, proposeMapping } from './tables.ts'

export interface FileCheck<Value = unknown> {
  /** The rows without an error. */
  rows: Value[]
  problems: (Notice & { field: string | null })[]
}

/** Reads a file and validates its rows. @param today YYYY-MM-DD in Asia/Shanghai @throws DomainError as `readWorkbook` */
export async function checkFile<Value>(
  format: ImportFormat<Value>,
  bytes: Uint8Array,
  fileName: string,
  today: string,
): Promise<FileCheck<Value>> {
  const prepared = await prepareSource(format, Buffer.from(bytes))
  const workbook = await readSource(prepared.bytes, fileName, prepared)
  const source = applyMapping(workbook, format.fields, proposeMapping(workbook, format.fields, format))
  const result: FileCheck<Value> = { rows: [], problems: source.notices.map((notice) => ({ ...notice, field: null })) }
  const seen = new Map<string, { sheet: string; line: number }>()
  for (const row of source.rows) {
    const { value, problems } = parseRow(format, row, today)
    if (value !== undefined) {
      const first = seen.get(format.keyOf(value))
      if (first === undefined) {
        seen.set(format.keyOf(value), row)
        result.rows.push(value)
      } else
        problems.push(
          rowError(
            null,
            `与工作表“${first.sheet}”第 ${first.line} 行重复，请删除其中一行。`,
            `Duplicate of row ${first.line} of sheet "${first.sheet}". Delete one of them.`,
          ),
        )
    }
    for (const problem of problems) result.problems.push({ sheet: row.sheet, line: row.line, ...problem })
  }
  return result
}
