/**
 * An item of the detailed workbook as one table row. Elements without a column of their own, and each of its lists, stand in a cell of
 * details that the user can correct: one `heading：value` per line, indented continuation lines, and an empty line between entries.
 */
import { getItemSheetColumns, type ItemRow, itemSectionNames, itemSections } from '#procedures/services'
import type { ImportField } from '../definition.ts'
import { compact } from '../spreadsheet/cells.ts'

export type Section = ItemRow['part']

/** The field of the flat list for each element that has one. */
export const flatFieldKeys: Readonly<Record<string, string>> = {
  name: 'name',
  basicCode: 'basicCode',
  type: 'type',
  category: 'category',
  matter: 'department',
  level: 'level',
  statutory: 'statutory',
  promised: 'promised',
  'fee.fen': 'fee',
  basis: 'basis',
  about: 'about',
}

/** Returns the field that holds the details of a section. */
export const detailsFieldOf = (part: Section): ImportField => ({
  key: `${part}Details`,
  generated: true,
  heading: { zh: `${itemSections[part].name.zh}${part === 'item' ? '其他' : ''}要素`, en: `${itemSections[part].name.en} elements` },
  hint: {
    zh: '取自“事项目录”导出的工作簿；导入普通清单时留空',
    en: 'Comes from the workbook that the catalogue exports; leave it empty in a flat list',
  },
})

const lineHeading = '原行号'
const columns = new Map(
  itemSectionNames.map((part) => [part, getItemSheetColumns(part).map((column) => ({ ...column, plain: compact(column.head) }))]),
)

/** Writes entries as the text of one cell. */
export const formatDetails = (rows: readonly ItemRow[]): string =>
  rows
    .map(({ part, line, cells }) => {
      const lines = (columns.get(part) ?? []).flatMap(({ key, head }) =>
        cells[key] ? `${head}：${cells[key].replaceAll('\n', '\n  ')}` : [],
      )
      return [...lines, `${lineHeading}：${line}`].join('\n')
    })
    .join('\n\n')

/** Reads the text of `formatDetails`. @returns the entries, or the first line that has an unknown or repeated heading */
export function parseDetails(part: Section, text: string): ItemRow[] | { unread: string } {
  const rows: ItemRow[] = []
  for (const entry of text.split(/\n{2,}/).filter(Boolean)) {
    const row: ItemRow = { part, line: 0, cells: {} }
    for (const element of entry.split(/\n(?! {2})/)) {
      const [, heading = '', value = ''] = /^([^:：]*)[:：](.*)$/s.exec(element) ?? []
      const name = compact(heading)
      const key = columns.get(part)?.find(({ plain }) => plain === name)?.key
      if (name === lineHeading) row.line = Number(value) || 0
      else if (key === undefined || key in row.cells) return { unread: element }
      else if (value.trim() !== '') row.cells[key] = value.replaceAll('\n  ', '\n').trim()
    }
    rows.push(row)
  }
  return rows
}
