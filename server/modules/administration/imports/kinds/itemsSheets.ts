/** Finds the sheets of the catalogue's detailed workbook, and joins them into one table with a row per item. */
import type { RowProblem } from '#contract/administration/imports'
import type { Words } from '#contract/vocabulary'
import { getItemSheetColumns, type ItemRow, itemSectionNames } from '#procedures/services'
import { listAnnotationWarnings } from '../spreadsheet/cellProblems.ts'
import { compact, rowError, rowWarning } from '../spreadsheet/cells.ts'
import { findHeader, HeadingMatcher, headingsOf } from '../spreadsheet/headers.ts'
import { columnName, type Row, type Sheet, shownText, type Workbook } from '../spreadsheet/workbook.ts'
import { detailsFieldOf, flatFieldKeys, formatDetails, type Section } from './itemsDetails.ts'
import { joinMergedRows } from './itemsMergedRows.ts'

/** Elements whose number must not be rounded as the cell shows it. */
const numericKey = /^(fee\.fen|trips\.|version|result\.validMonths)/

interface SectionSheet {
  part: Section
  sheet: Sheet
  firstLine: number
  /** By column: its heading, and the key of its element or null. */
  headings: string[]
  keys: (string | null)[]
  entries: (ItemRow & { row: Row })[]
}

/** Reads a sheet as one section. @returns undefined if it has no column for the item's code */
function readSection(sheet: Sheet, part: Section): SectionSheet | undefined {
  const matcher = new HeadingMatcher(
    getItemSheetColumns(part).map(({ key, head }) => ({
      key,
      heading: { zh: head, en: head },
      synonyms: key === 'version' ? ['版本'] : [],
    })),
  )
  const header = findHeader(sheet, matcher)
  const headings = headingsOf(
    sheet,
    header,
    sheet.rows.reduce((width, { cells }) => Math.max(width, cells.length), 0),
  )
  const keys = matcher.assign(headings)
  if (!keys.includes('code')) return undefined
  const entries = sheet.rows
    .filter(({ line }) => line > header.lastLine)
    .map((row) => {
      const cells: Record<string, string> = {}
      for (const [column, key] of keys.entries()) {
        const text = row.cells[column]
        if (key !== null && key !== 'ofItem' && text) cells[key] = numericKey.test(key) ? text : shownText(row, column)
      }
      return { part, line: row.line, cells, row }
    })
  return { part, sheet, firstLine: header.firstLine, headings: headings.map((texts) => texts.join('')), keys, entries }
}

/** The headings that identify a sheet whatever its name. A flat list may have 事项代码 too, but none of those of `item`. */
const signatures: Readonly<Record<Section, readonly string[]>> = {
  item: ['版本（不要改）', '现在跑县城次数', '事项名称（英文）'],
  conditions: ['条件'],
  situations: ['情形代码'],
  papers: ['材料代码'],
  questions: ['问题代码'],
}

function identifySheet(sheet: Sheet): SectionSheet | undefined {
  const texts = new Set(sheet.rows.slice(0, 50).flatMap(({ cells }) => cells.map(compact)))
  const part = itemSectionNames.find((each) => signatures[each].some((heading) => texts.has(compact(heading))))
  return part === undefined || sheet.hidden ? undefined : readSection(sheet, part)
}

const unusedColumnsOf = ({ keys, entries }: SectionSheet): number[] =>
  keys.flatMap((key, column) => (key === null && entries.some(({ row }) => row.cells[column]) ? column : []))

/** Names the columns and rows of a sheet that the joined table leaves out. @param codes of the items in the file */
function listUnused(section: SectionSheet, codes: ReadonlySet<string | undefined>): Words[] {
  const { part, sheet, firstLine, headings, entries } = section
  const notice = (zh: string, en: string) => ({ zh: `工作表“${sheet.name}”${zh}`, en: `Sheet "${sheet.name}": ${en}` })
  const aboutRows = (rows: readonly { line: number }[], zh: string, en: string) => {
    const lines =
      rows
        .slice(0, 30)
        .map(({ line }) => line)
        .join(', ') + (rows.length > 30 ? ' …' : '')
    return rows.length === 0 ? [] : [notice(`第 ${lines} 行未导入：${zh}。`, `rows ${lines} are not imported: ${en}.`)]
  }
  const titles = aboutRows(
    sheet.rows.filter(({ line }) => line < firstLine),
    '位于表头之前',
    'they are above the header',
  )
  if (part === 'item') return titles
  return [
    ...titles,
    ...unusedColumnsOf(section)
      .map((column) => headings[column] || columnName(column))
      .map((name) =>
        notice(
          `的“${name}”列未导入。如需导入，请使用导出时的列名。`,
          `column "${name}" is not imported. To import it, use the exported heading.`,
        ),
      ),
    ...aboutRows(
      entries.filter(({ cells }) => !codes.has(cells.code)),
      '事项代码未填写，或不在事项表中',
      'their item code is empty or not in the sheet of items',
    ),
  ]
}

interface ItemProblem {
  code: string
  problem: RowProblem
}

/**
 * Gives a list row without a code that of the item which its 所属事项 names.
 * @returns an error for each item that may own one of the remaining rows, because it would lose that entry
 */
function assignOwners(items: readonly SectionSheet[], lists: readonly SectionSheet[]): ItemProblem[] {
  const all = items.flatMap(({ entries }) => entries.map(({ cells }) => cells))
  const codes = new Set(all.map(({ code }) => code))
  const byName = Map.groupBy(all, ({ name }) => name && compact(name))
  return lists.flatMap(({ sheet, keys, entries }) =>
    entries.flatMap(({ line, cells, row }, index) => {
      if (Object.keys(cells).length === 0 || (cells.code !== undefined && codes.has(cells.code))) return []
      const named = byName.get(compact(row.cells[keys.indexOf('ofItem')] ?? ''))?.flatMap(({ code }) => code ?? []) ?? []
      if (cells.code === undefined && named.length === 1) {
        cells.code = named[0] ?? ''
        return []
      }
      const neighbours = [-1, 1].flatMap((step) =>
        entries[index + step]?.line === line + step ? (entries[index + step]?.cells.code ?? []) : [],
      )
      const problem = rowError(
        null,
        `工作表“${sheet.name}”第 ${line} 行未填写事项代码，或代码有误。如属本事项，请补填后重新上传；否则请点“修改”并保存。`,
        `Row ${line} of sheet "${sheet.name}" has no known item code. If it belongs to this item, add the code and upload again; otherwise edit and save this row.`,
      )
      return Array.from(new Set(named.length > 0 || cells.code !== undefined ? named : neighbours), (code) => ({ code, problem }))
    }),
  )
}

/** Finds the struck-out cells, comments and pictures of each item. They name their sheet and row, which the joined table does not show. */
function findAnnotatedRows({ sheet, keys, entries }: SectionSheet): ItemProblem[] {
  const annotations = Map.groupBy(sheet.annotations ?? [], ({ line }) => line)
  return entries.flatMap(({ line, cells: { code = '' } }) =>
    listAnnotationWarnings(annotations.get(line) ?? [], keys).map(({ message: { zh, en } }) => ({
      code,
      problem: rowWarning(null, `工作表“${sheet.name}”第 ${line} 行：${zh}`, `Sheet "${sheet.name}", row ${line}: ${en}`),
    })),
  )
}

function joinSheet(items: SectionSheet, lists: readonly SectionSheet[], unowned: readonly ItemProblem[]): Sheet {
  const flatColumns = items.keys.flatMap((key, column) => (key !== null && key in flatFieldKeys ? { key, column } : []))
  const otherColumns = unusedColumnsOf(items)
  const parts = [...new Set(lists.map(({ part }) => part))]
  const listRows = Map.groupBy(
    lists.flatMap(({ entries }) => entries),
    ({ part, cells }) => `${part} ${cells.code}`,
  )
  const doubts = Map.groupBy([...unowned, ...[items, ...lists].flatMap(findAnnotatedRows)], ({ code }) => code)
  const header = [
    ...flatColumns.map(({ column }) => items.headings[column] ?? ''),
    ...['item' as const, ...parts].map((part) => detailsFieldOf(part).heading.zh),
    ...otherColumns.map((column) => items.headings[column] ?? ''),
  ]
  const rows = items.entries.map(({ row, line, cells }): Row => {
    const { code = '' } = cells
    const own = Object.fromEntries(Object.entries(cells).filter(([key]) => !(key in flatFieldKeys)))
    const listed = parts.map((part) =>
      (listRows.get(`${part} ${code}`) ?? []).map((entry) => ({ ...entry, cells: { ...entry.cells, code: '' } })),
    )
    const texts = [
      ...flatColumns.map(({ key }) => cells[key] ?? ''),
      formatDetails([{ part: 'item', line, cells: own }]),
      ...listed.map(formatDetails),
      ...otherColumns.map((column) => row.cells[column] ?? ''),
    ]
    const problems = [...(row.problems ?? []), ...(doubts.get(code) ?? []).map(({ problem }) => problem)]
    return { line, cells: texts, problems, ...(row.hidden && { hidden: true }) }
  })
  const sourceColumns = Object.fromEntries([
    ...flatColumns.map(({ column }, n) => [n, column] as const),
    ...otherColumns.map((column, n) => [header.length - otherColumns.length + n, column] as const),
  ])
  return {
    ...items.sheet,
    sourceColumns,
    merges: [],
    annotations: [],
    generated: true,
    rows: [{ line: items.firstLine, cells: header }, ...rows],
  }
}

/** The export's instructions. */
const isGuide = ({ name, rows }: Sheet) => name === '说明' && rows[0]?.cells[0]?.startsWith('事项目录') === true

/** Joins the list sheets of a detailed workbook into its sheet of items. In a flat list, joins the rows of each item. */
export function joinItemSheets(workbook: Workbook): Workbook {
  const sections = workbook.sheets.flatMap((sheet) => identifySheet(sheet) ?? [])
  const { items = [], lists = [] } = Object.groupBy(sections, ({ part }) => (part === 'item' ? 'items' : 'lists'))
  const unowned = assignOwners(items, lists)
  const [first, ...more] = items.map((section) => joinSheet(section, lists, unowned))
  if (first === undefined) return { ...workbook, sheets: workbook.sheets.map(joinMergedRows) }
  const codes = new Set(items.flatMap(({ entries }) => entries.flatMap(({ cells }) => cells.code ?? [])))
  const notices = [
    ...[first, ...lists.map(({ sheet }) => sheet)].flatMap((sheet) => sheet.notices ?? []),
    ...sections.flatMap((section) => listUnused(section, codes)),
  ]
  const others = workbook.sheets.filter((sheet) => !isGuide(sheet) && sections.every((section) => section.sheet !== sheet))
  return { sheets: [{ ...first, notices }, ...more, ...others] }
}
