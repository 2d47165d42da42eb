/** Reads the catalogue's detailed workbook for the deprecated operation `readAmendmentFile`. */
import type { readAmendmentFile } from '#contract/public-services/catalogue'
import type { ReturnsOf } from '#contract/operation'
import { itemSections, parseItemSheets } from '#procedures/services'
import { readSheets } from '../readSheets.ts'

/** Reads the detailed workbook. @throws DomainError INVALID for a file that cannot be read */
export async function readItemWorkbook(bytes: unknown): Promise<ReturnsOf<typeof readAmendmentFile>> {
  const rowsBySheet = await readSheets(bytes, 'catalogue.xlsx')
  const { rows, lacks } = parseItemSheets([...rowsBySheet].map(([sheet, own]) => ({ sheet, data: own.map(({ cells }) => cells) })))
  // The reader leaves out empty rows, so a row's position is not yet its number in the spreadsheet.
  return {
    rows: rows.map((row) => ({ ...row, line: rowsBySheet.get(itemSections[row.part].name.zh)?.[row.line - 1]?.line ?? row.line })),
    lacks,
  }
}
