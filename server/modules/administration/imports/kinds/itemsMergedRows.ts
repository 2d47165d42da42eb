/** Reads a flat list that gives each document, condition or legal basis its own row, beside a vertically merged item name. */
import { rowWarning } from '../spreadsheet/cells.ts'
import { findHeader, HeadingMatcher, headingsOf } from '../spreadsheet/headers.ts'
import type { Row, Sheet } from '../spreadsheet/workbook.ts'
import { itemsFormat } from './itemsFormat.ts'
import { listKeys } from './itemsLists.ts'

/** Joins the rows of each merged name. They stay apart if another column differs, or if a row is hidden, annotated or doubtful. */
export function joinMergedRows(sheet: Sheet): Sheet {
  if (sheet.merges.length === 0) return sheet
  const matcher = new HeadingMatcher(itemsFormat.fields)
  const header = findHeader(sheet, matcher)
  const headings = headingsOf(
    sheet,
    header,
    sheet.rows.reduce((width, { cells }) => Math.max(width, cells.length), 0),
  )
  const keys = matcher.assign(headings)
  const nameColumn = keys.indexOf(keys.includes('subName') ? 'subName' : 'name')
  const mayDiffer = (column: number) => listKeys.some((key) => key === keys[column]) || headings[column]?.at(-1) === '序号'
  const bottoms = new Map(
    sheet.merges
      .filter(({ top, left, right }) => top > header.lastLine && left <= nameColumn && nameColumn <= right)
      .map(({ top, bottom }) => [top, bottom]),
  )
  const annotated = new Set(sheet.annotations?.map(({ line }) => line))
  let start = 0
  const groups = Map.groupBy(sheet.rows, ({ line }) => {
    if (line > (bottoms.get(start) ?? 0)) start = line
    return start
  })
  const rows = [...groups].flatMap(([line, group]): Row[] => {
    if (group.length === 1 || group.some((row) => row.hidden || row.problems?.length || annotated.has(row.line))) return group
    const columns = keys.map((_, column) => [...new Set(group.flatMap(({ cells }) => cells[column] || []))])
    if (columns.some(({ length }, column) => length > 1 && !mayDiffer(column))) return group
    const range = `${line}–${bottoms.get(line)}`
    const problem = rowWarning(null, `第 ${range} 行已合并为一个事项。`, `Rows ${range} are read as one item.`)
    return [{ ...group[0], line, cells: columns.map((texts) => texts.join('；\n')), problems: [problem] }]
  })
  return { ...sheet, rows }
}
