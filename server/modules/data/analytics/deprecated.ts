/** Exports of earlier releases, for code outside this repository. */

interface ExceljsWorkbook {
  addWorksheet(name: string): { columns: unknown; addRow(values: string[]): unknown }
}

/** Adds a sheet with one line of text in each row to a workbook of exceljs. @deprecated Pass such a sheet to `writeXlsx`. */
export function addNotesSheet(book: ExceljsWorkbook, name: string, lines: readonly string[]): void {
  const sheet = book.addWorksheet(name)
  sheet.columns = [{ width: 110, style: { numFmt: '@', alignment: { wrapText: true, vertical: 'top' } } }]
  for (const line of lines) sheet.addRow([line])
}
