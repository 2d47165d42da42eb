/** Reads a file of the national roster for the deprecated operation `readNationalRoster`. It stores nothing. */
import { mostNationalRows, nationalItems, type readNationalRoster } from '#contract/membership/national'
import type { ReturnsOf } from '#contract/operation'
import { readWorkbook } from '../spreadsheet/read.ts'
import { applyMapping, proposeMapping } from '../spreadsheet/tables.ts'
import { fileError } from '../spreadsheet/workbook.ts'
import { fieldKeyOf, maxCellLength, nationalFormat } from './nationalFormat.ts'

const { fields } = nationalFormat

/** Reads a national roster file. @throws DomainError INVALID for a file that cannot be read, is no roster, or has too many rows */
export async function readNationalFile(content: unknown): Promise<ReturnsOf<typeof readNationalRoster>> {
  const workbook = await readWorkbook(Buffer.isBuffer(content) ? content : Buffer.alloc(0), 'CSV')
  const { rows, notices } = applyMapping(workbook, fields, proposeMapping(workbook, fields))
  if (rows.length === 0)
    throw fileError(
      '没有找到党员数据。请检查表头是否有“姓名”和“公民身份号码”两列。',
      'No members were found. Check that the file has columns for name and identity number.',
    )
  const max = mostNationalRows.compared
  if (rows.length > max)
    throw fileError(
      `一次最多核对 ${max} 行，更大的名册请在“数据导入”中上传。`,
      `At most ${max} rows are compared. Upload a larger roster under Data import.`,
    )
  const items = nationalItems.filter((item) => rows.some(({ cells }) => fieldKeyOf(item) in cells))
  // The comparison tells rows apart by their number, so later sheets count on from the first.
  let line = 0
  return {
    items,
    rows: rows.map((row) => ({
      line: (line = Math.max(line + 1, row.line)),
      cells: items.map((item) => (row.cells[fieldKeyOf(item)] ?? '').replaceAll(/\s+/g, ' ').slice(0, maxCellLength)).join('\t'),
    })),
    notices: notices.map(({ message }) => message),
  }
}
