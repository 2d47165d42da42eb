/** Exports the service catalogue (事项目录) to Excel, in the format that the import reads. */
import { PassThrough } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import { assertNoTransaction, loadExceljs } from '#platform'
import {
  getItemSheetColumns,
  type Item,
  itemSectionNames,
  itemSections,
  itemSectionToRows,
  describeAllowedValues,
} from '#procedures/services'

const instructions = [
  '本表为各事项的最新版本（含未生效版本）。修改后可在“事项目录”中导入，生效日期在导入时填写。',
  '“事项”表每行一个事项。受理条件、情形、申请材料、表单问题分表填写，每行一条，以事项代码关联；增删行即增删对应内容。',
  '新增事项：填写新的事项代码，版本留空。暂停或取消事项：修改状态。删除“事项”表中的行仅表示本次不导入，不会取消该事项。',
  '同一材料、同一问题在各事项中须使用相同代码。英文留空时默认使用中文。',
]

/** 4,760 items make 33,000 rows, so the export streams and yields to the event loop after this many items. */
const itemsPerYield = 20

/** @param today YYYY-MM-DD */
export async function writeCatalogueWorkbook(items: readonly Item[], today: string): Promise<Buffer> {
  assertNoTransaction('the catalogue')
  const stream = new PassThrough()
  const content = buffer(stream)
  const exceljs = loadExceljs()
  const book = new exceljs.stream.xlsx.WorkbookWriter({ stream, useStyles: true, useSharedStrings: true })
  book.creator = '一公里 Yigongli'
  for (const part of itemSectionNames) {
    const columns = getItemSheetColumns(part)
    const sheet = book.addWorksheet(itemSections[part].name.zh, { views: [{ state: 'frozen', xSplit: 2, ySplit: 1 }] })
    // Text format preserves the leading zeros of codes.
    const style = { numFmt: '@', alignment: { vertical: 'top', wrapText: true } } as const
    sheet.columns = columns.map(({ head, isWide }) => ({ header: head, width: isWide ? 40 : Math.max(20, 2 * head.length + 4), style }))
    sheet.autoFilter = { from: { row: 1, column: 1 }, to: { row: 1, column: columns.length } }
    sheet.getRow(1).font = { bold: true }
    sheet.getRow(1).fill = { type: 'pattern', pattern: 'solid', fgColor: { argb: 'FFEDF2F0' } }
    for (const [n, item] of items.entries()) {
      for (const { cells } of itemSectionToRows(item, part)) {
        const row = sheet.addRow(columns.map(({ key }) => cells[key] ?? null))
        // exceljs caches styles by object identity. A copy per cell would be several times slower.
        row.eachCell({ includeEmpty: true }, (cell) => (cell.style = style))
        row.commit()
      }
      if (n % itemsPerYield === 0) await setImmediate()
    }
    sheet.commit()
  }
  const notes = book.addWorksheet('说明')
  notes.columns = [{ width: 120, style: { alignment: { wrapText: true } } }]
  for (const line of [`事项目录　${today}　共 ${items.length} 项`, ...instructions, '', ...describeAllowedValues()]) notes.addRow([line])
  notes.commit()
  await book.commit()
  return content
}
