/** Reads .xls (Excel 97 to 2003). */
import { readXls as readWithHucre } from 'hucre'
import { generalFormat, setNumber } from './numbers.ts'
import { cleanText, type WorkbookBuilder } from './workbook.ts'

export async function readXls(bytes: Buffer, builder: WorkbookBuilder): Promise<void> {
  for (const { name, rows, merges = [] } of (await readWithHucre(bytes)).sheets) {
    const sheet = builder.addSheet(name)
    sheet.merges = merges.map((merge) => ({ top: merge.startRow + 1, bottom: merge.endRow + 1, left: merge.startCol, right: merge.endCol }))
    rows.forEach((cells, index) => {
      cells.forEach((value, column) => {
        const line = index + 1
        if (typeof value === 'number') setNumber(builder, sheet, { line, column, value, format: generalFormat, date1904: false })
        else builder.setCell(sheet, line, column, value instanceof Date ? value.toISOString().slice(0, 10) : cleanText(String(value ?? '')))
      })
    })
  }
}
