/** Reads the catalogue's detailed workbook for the deprecated operation `readAmendmentFile`. */
import type { readAmendmentFile } from '#contract/public-services/catalogue'
import type { ReturnsOf } from '#contract/operation'
import { getItemSheetColumns, itemSectionNames, itemSections } from '#procedures/services'
import { readWorkbookInWorker } from '../readSheets.ts'
import { readSection } from './itemsSheets.ts'

/** Reads the detailed workbook. @throws DomainError INVALID for a file that cannot be read */
export async function readItemWorkbook(bytes: unknown): Promise<ReturnsOf<typeof readAmendmentFile>> {
  const sheets = await readWorkbookInWorker(bytes, 'catalogue.xlsx')
  const lacks: string[] = []
  const rows = itemSectionNames.flatMap((part) => {
    const name = itemSections[part].name.zh
    const sheet = sheets.find((each) => each.name === name)
    const section = sheet && readSection(sheet, part)
    if (section === undefined) {
      lacks.push(name)
      return []
    }
    // Workbooks of earlier releases have no column for the rates.
    const known = new Set([...section.keys, 'ofItem', 'fee.rates'])
    lacks.push(...getItemSheetColumns(part).flatMap(({ key, head }) => (known.has(key) ? [] : `${name} · ${head}`)))
    return section.entries.flatMap(({ line, cells }) => (Object.keys(cells).length === 0 ? [] : { part, line, cells }))
  })
  return { rows, lacks }
}
