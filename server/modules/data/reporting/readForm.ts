/** Reads an uploaded form: finds its headings, and proposes what fills each column. */
import type exceljs from 'exceljs'
import type { Interpretation } from '#contract/data/analytics'
import type { UnitDimension } from '#contract/data/question'
import { type FormColumn, formLimits } from '#contract/data/reporting'
import { fileError, listZipEntries, readWorkbook, type Sheet } from '#modules/administration/imports'
import { assertNoTransaction, loadExceljs } from '#platform'

export interface ParsedForm {
  /** The form as .xlsx. */
  workbook: Buffer
  sheet: string
  /** The text above the headings, if any. */
  title: string | undefined
  /** The last row of the headings, from 1. */
  headerEnd: number
  /** For each column, its headings from top to bottom. */
  headings: string[][]
  /** The columns that have a formula for each unit, from 0. */
  formulaColumns: number[]
}

const cellAt = ({ rows }: Sheet, line: number, column: number) => rows.find((row) => row.line === line)?.cells[column] ?? ''

/** Cells such as 填报单位： stand above or below the table. */
export const isAnnotation = (text: string): boolean => /[:：]|^(附件|附表|注|说明)/.test(text)

/** Finds the rows of the headings: the first row with several cells, and the rows that its merged cells reach or group. */
function findHeader(sheet: Sheet): { first: number; last: number } | undefined {
  const first = sheet.rows.slice(0, 20).find(({ cells }) => {
    const filled = cells.filter((text) => text !== '')
    return filled.length > 1 && filled.filter((text) => !isAnnotation(text)).length > Math.max(1, filled.length / 2)
  })?.line
  if (first === undefined) return undefined
  let last = first
  for (let line = first; line <= last && line < first + 4; line += 1)
    for (const { top, bottom, left, right } of sheet.merges) {
      if (top !== line) continue
      const isGroup = right > left && cellAt(sheet, bottom + 1, right) !== ''
      last = Math.max(last, isGroup ? bottom + 1 : bottom)
    }
  return { first, last }
}

/** Skips the rows below the headings that only number the columns (甲 乙 1 2) or give their units. @returns the last such row */
function skipColumnLabels(sheet: Sheet, last: number): number {
  const filled = sheet.rows.find(({ line }) => line === last + 1)?.cells.filter((text) => text !== '') ?? []
  const isLabel = (text: string) => /^\(.{1,6}\)$|^(\d{1,2}|[甲乙丙丁A-Z]|栏\s*次|人|名|个|次|件|户|万?元|%)$/.test(text.normalize('NFKC'))
  return filled.length > 1 && filled.every(isLabel) ? skipColumnLabels(sheet, last + 1) : last
}

function readHeadings(sheet: Sheet, first: number, last: number): string[][] {
  const rows = sheet.rows.filter(({ line }) => line >= first && line <= last)
  return Array.from({ length: Math.max(...rows.map(({ cells }) => cells.length)) }, (_, column) => {
    const parts = rows.map(({ line }) => {
      const merge = sheet.merges.find(({ top, bottom, left, right }) => top <= line && line <= bottom && left <= column && column <= right)
      return cellAt(sheet, merge?.top ?? line, merge?.left ?? column)
        .replaceAll(/(?<=\p{Script=Han})\s+|\s+(?=\p{Script=Han})/gu, '')
        .replaceAll(/\s+/g, ' ')
    })
    return [...new Set(parts.filter((text) => text !== ''))]
  })
}

/** Rebuilds a sheet from its texts and merged cells, for a format whose styles cannot be kept. */
async function toPlainWorkbook({ rows, merges }: Sheet, name: string): Promise<Buffer> {
  const { Workbook } = loadExceljs()
  const book = new Workbook()
  const sheet = book.addWorksheet(name)
  for (const { line, cells } of rows)
    for (const [column, text] of cells.entries()) if (text !== '') sheet.getCell(line, column + 1).value = text
  for (const { top, left, bottom, right } of merges)
    if (!sheet.getCell(top, left + 1).isMerged) sheet.mergeCells(top, left + 1, bottom, right + 1)
  for (let column = 1; column <= sheet.columnCount; column += 1) sheet.getColumn(column).width = 18
  return Buffer.from(await book.xlsx.writeBuffer())
}

export async function loadWorkbook(bytes: Buffer): Promise<exceljs.Workbook> {
  assertNoTransaction('a workbook')
  const { Workbook } = loadExceljs()
  return new Workbook().xlsx.load(bytes as unknown as ArrayBuffer)
}

const tooLarge = () =>
  fileError(
    `报表模板最多 ${formLimits.columns} 列、${formLimits.rows} 行。请删除多余的行列和图片，只保留空白表样。`,
    `A form can have ${formLimits.columns} columns and ${formLimits.rows} rows. Delete extra rows, columns and pictures, and upload the blank form.`,
  )

/** Loads a sheet with its styles. Returns undefined if it could not be written again. */
async function loadToKeep(bytes: Buffer, name: string): Promise<exceljs.Worksheet | undefined> {
  try {
    const book = await loadWorkbook(bytes)
    await book.xlsx.writeBuffer()
    const sheet = book.getWorksheet(name)
    return sheet !== undefined && sheet.rowCount <= formLimits.rows ? sheet : undefined
  } catch {
    return undefined
  }
}

/** Reads the first visible sheet that has headings. @throws DomainError INVALID (field `body.file`) */
export async function readForm(bytes: Buffer, fileName: string): Promise<ParsedForm> {
  const isXlsx = bytes.toString('hex', 0, 4) === '504b0304'
  if (isXlsx && [...listZipEntries(bytes).values()].reduce((sum, { size }) => sum + size, 0) > formLimits.unpackedBytes) throw tooLarge()
  for (const sheet of (await readWorkbook(bytes, fileName)).sheets) {
    const header = sheet.hidden ? undefined : findHeader(sheet)
    if (header === undefined) continue
    const headings = readHeadings(sheet, header.first, header.last)
    const lastLine = Math.max(sheet.rows.at(-1)?.line ?? 0, ...sheet.merges.map(({ bottom }) => bottom))
    if (headings.length > formLimits.columns || lastLine > formLimits.rows) throw tooLarge()
    const above = sheet.rows.filter(({ line }) => line < header.first).flatMap(({ cells }) => cells)
    const kept = isXlsx ? await loadToKeep(bytes, sheet.name) : undefined
    const name = kept?.name ?? '报表'
    const workbook = kept ? bytes : await toPlainWorkbook(sheet, name)
    const headerEnd = skipColumnLabels(sheet, header.last)
    // A total's formula refers to other rows; a unit's only to its own.
    const hasOwnFormula = (column: number) =>
      [headerEnd + 1, headerEnd + 2].some((line) => new RegExp(`[A-Z]${line}\\b`).test(kept?.getCell(line, column + 1).formula ?? ''))
    const formulaColumns = [...headings.keys()].filter(hasOwnFormula)
    return { workbook, sheet: name, title: above.find((text) => text !== '' && !isAnnotation(text)), headerEnd, headings, formulaColumns }
  }
  throw fileError(
    '没有找到表头。请把各列名称写在同一行，至少两列，每个单位占一行。',
    'No headings were found. Put at least two column headings in one row, with one row for each unit.',
  )
}

const levelPatterns: [UnitDimension, RegExp][] = [
  ['village', /^(行政)?(村|社区)[^数]*$|^village/i],
  ['township', /^(乡|镇|街道)[^数]*$|^township/i],
  ['county', /^(县|区县)[^数]*$|^county/i],
  ['prefecture', /^(州|市州|地州|地市)[^数]*$|^prefecture/i],
  ['unit', /^(填报)?(单位|地区|党组织|党?支部|党委|党\(工\)委)(名称)?$|^名称$|^(unit|name)/i],
]

const withoutFillers = (heading: string) => heading.replaceAll(/其中|[(（](人|名|个|次|场|件|元|人次|%|％)[)）]/g, ' ')
const namesPeriod = ({ understood }: Interpretation) => understood.some(({ meaning }) => meaning.en.startsWith('Period'))

/** Returns the metric that a heading names. Every word must be known, because 困难党员数 is not the number of members. */
export function bindingFor(heading: string, interpret: (text: string) => Interpretation): FormColumn['binding'] {
  const reading = interpret(withoutFillers(heading))
  const { question, ignored } = reading
  if (question === null || ignored.length > 0 || question.dimensions.length > 0 || question.compare.length > 0) return null
  // A heading such as 去年党员数 is about another time than the report.
  if (namesPeriod(reading)) return null
  const [metric = '', ...others] = question.metrics
  return others.length > 0 ? null : { subject: question.subject, metric, filters: question.filters }
}

/** Proposes each column's kind, and the level of the rows. A heading under a group is read with the group's heading first. @throws DomainError INVALID */
export function proposeColumns(
  { headings, formulaColumns }: ParsedForm,
  interpret: (text: string) => Interpretation,
): { columns: FormColumn[]; level: UnitDimension } {
  const levelOf = (parts: readonly string[]) => levelPatterns.find(([, pattern]) => pattern.test(parts.join('').normalize('NFKC')))?.[0]
  const isSerial = (parts: readonly string[]) => /^(序号|编号|no\.?)$/i.test(parts.join(''))
  const named = headings.findLastIndex(
    (parts, column) => column < 4 && levelOf(parts) !== undefined && parts.join() !== headings[column - 1]?.join(),
  )
  const unitColumn = named >= 0 ? named : headings.findIndex((parts) => parts.length > 0 && !isSerial(parts))
  const unitHeading = headings[unitColumn]?.join('') ?? ''
  if (named < 0 && (/指标|项目|内容/.test(unitHeading) || bindingFor(unitHeading, interpret) !== null))
    throw fileError(
      '没有找到“单位”列。请让每个单位占一行、每个指标占一列，并把单位名称放在左侧。',
      'No column of units was found. Give each unit a row and each figure a column, with the units’ names on the left.',
    )
  /** A group that names a time or a condition changes what its columns mean. */
  const isPlainGroup = (group: string) => {
    const reading = interpret(withoutFillers(group))
    return reading.ignored.length === 0 && reading.understood.every(({ meaning }) => /^(Metric|Subject)/.test(meaning.en))
  }
  const columns = headings.map((parts, column): FormColumn => {
    const heading = parts.join(' / ').slice(0, 200)
    if (column === unitColumn) return { heading, kind: 'UNIT', binding: null }
    if (formulaColumns.includes(column)) return { heading, kind: 'KEPT', binding: null }
    if (isSerial(parts)) return { heading, kind: 'SERIAL', binding: null }
    // 党员 / 预备党员 names two metrics, of which the lower is meant.
    const isGroupKnown = parts.slice(0, -1).every(isPlainGroup)
    const binding = bindingFor(parts.join(' '), interpret) ?? (isGroupKnown ? bindingFor(parts.at(-1) ?? '', interpret) : null)
    if (binding !== null) return { heading, kind: 'METRIC', binding }
    return {
      heading,
      kind:
        heading === '' || column < unitColumn || parts.join('') === unitHeading || /备注|说明|签|联系|负责人|remark|note/i.test(heading)
          ? 'KEPT'
          : 'ASKED',
      binding: null,
    }
  })
  return { columns, level: levelOf(headings[unitColumn] ?? []) ?? 'unit' }
}
