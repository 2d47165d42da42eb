/** Finds the header of a form, and the texts around it. Unlike an import, a form has no fixed fields by which to recognise its header. */
import type { UnitDimension } from '#contract/data/question'
import { formLimits } from '#contract/data/reporting'
import type { Words } from '#contract/vocabulary'
import { columnName, compact, isBlank, type Sheet } from '#modules/administration/imports'
import { readHeading } from './headings.ts'
import { readMeasures } from './measures.ts'

export interface FormLayout {
  /** The text above the headings, if any. */
  title: string | undefined
  /** The last row of the headings, from 1. */
  headerEnd: number
  /** For each column, its headings from top to bottom. */
  headings: string[][]
  /** For each column, the unit in a row below the headings. */
  labels: string[]
  /** The texts above and below the table, in NFKC. */
  notes: string[]
  /** Why no cell of the form can be filled. */
  obstacle: Words | undefined
}

const levelPatterns: [UnitDimension, RegExp][] = [
  ['village', /^(行政|自然)?(村|社区)|^village/i],
  ['township', /^(乡|镇|街道)|^township/i],
  ['county', /^(县|区县)|^county/i],
  ['prefecture', /^(州|市|地州|地市)|^prefecture/i],
  ['unit', /^(基层)?(单位|地区|党组织|党?支部|党委|党\(工\)委|行政区划?)|^名称$|^(unit|name)/i],
]

/** Returns the level that the heading of a column of units names. 村集体收入 and 乡镇党员 name figures instead. */
export function levelOf(heading: string): UnitDimension | undefined {
  const text = compact(heading).replaceAll(/^(所[属在]|填报|各)|\\?(项目|指标)\\?/g, '')
  const isPlace = /^[行政自然村居社区划乡镇街道办事处农场园县市州地级基层单位部门党工委会总支组织名称别()、,/]+$|^[a-z]+$/i.test(text)
  return isPlace ? levelPatterns.find(([, pattern]) => pattern.test(text))?.[0] : undefined
}

/** Cells such as 填报单位： stand above or below the table. */
export function isAnnotation(cell: string): boolean {
  const text = compact(cell)
  if (/^(附件|附表|注|说明|(单位|主要)负责人|(填[表报]|制表|审核)(人|日期|时间|说明))/.test(text)) return true
  if (/^本表|^(金额|计量)?单位.{0,3}元$|^[^(]{0,4}以.{1,5}为单位/.test(text)) return true
  return text.replace(/其中:|^[合总小]计:$|(?<=.)\(单位:/, '').includes(':')
}

const cellsAt = ({ rows }: Sheet, line: number) => rows.find((row) => row.line === line)?.cells ?? []

/** Checks for a row that only numbers the columns (甲 乙 1 2) or gives their units. */
function isLabelRow(cells: readonly string[]): boolean {
  const filled = cells.filter((text) => !isBlank(text)).map(compact)
  const isMeasure = (text: string) => readMeasures(text).length > 0
  const isLabel = (text: string) => isMeasure(text) || /^\(.{1,6}\)$|^(\d{1,2}(=.+)?|[甲乙丙丁A-Z]|栏次|(计量)?单位)$/.test(text)
  return (filled.length > 1 || filled.some(isMeasure)) && filled.every(isLabel)
}

/** Checks that a row continues the header above it although no merged cell says so, as in a CSV file. */
function continuesHeader(above: readonly (readonly string[])[], cells: readonly string[]): boolean {
  const unitColumn = Math.max(...above.map((row) => row.findIndex(levelOf)))
  if (unitColumn < 0) return cells.slice(0, 4).some(levelOf)
  const upper = above.at(-1) ?? []
  const own = cells.flatMap((text, column) => (isBlank(text) || text === upper[column] ? [] : [{ text, column }]))
  return (
    !isLabelRow(cells) &&
    own.every(({ text, column }) => column > unitColumn && /^[^#]*\p{L}/u.test(text) && !isAnnotation(text)) &&
    own.some(({ text, column }) => !upper[column] || upper[column] === upper[column - 1] || readHeading(text.slice(0, 200)).isNameless)
  )
}

/** Finds the rows of the headings: the first row with several cells, and the rows that continue it. */
function findHeader(sheet: Sheet): { first: number; last: number } | undefined {
  const first = sheet.rows.slice(0, 20).find(({ line, cells }) => {
    if (
      cells.some((text) => text.startsWith('填报')) &&
      cellsAt(sheet, line + 1).some((text, n) => text !== cells[n] && levelOf(text) && cells.some(isAnnotation))
    )
      return false
    const filled = cells.filter((text) => text !== '')
    const headings = filled.filter((text) => !isAnnotation(text) && readMeasures(compact(text)).length === 0)
    return headings.length > Math.max(1, filled.length / 2) && !/^(填报|编制)单位.*:/.test(compact(filled[0] ?? ''))
  })?.line
  if (first === undefined) return undefined
  let last = first
  const above: string[][] = []
  for (let line = first; line <= last && line < first + 4; line += 1) {
    for (const { top, bottom, left, right } of sheet.merges)
      if (top === line) last = Math.max(last, right > left && cellsAt(sheet, bottom + 1)[right] ? bottom + 1 : bottom)
    above.push(cellsAt(sheet, line))
    if (line === last && continuesHeader(above, cellsAt(sheet, line + 1))) last += 1
  }
  return { first, last }
}

function readHeaderCells(sheet: Sheet, first: number, last: number): string[][] {
  const rows = sheet.rows.filter(({ line }) => line >= first && line <= last).slice(0, 10)
  const columns: string[][] = []
  for (let column = 0; rows.some(({ cells }) => column < cells.length) && column <= formLimits.columns; column += 1) {
    const texts = rows.map(({ line, cells }) => {
      const merge = sheet.merges.find(({ top, bottom, left, right }) => top <= line && line <= bottom && left <= column && column <= right)
      const text = (merge ? cellsAt(sheet, merge.top)[merge.left] : cells[column]) ?? ''
      return text
        .replaceAll(/\s+/g, ' ')
        .replaceAll(/(?<=\p{Script=Han}) | (?=\p{Script=Han})/gu, '')
        .slice(0, 200)
    })
    // A group that is not merged reaches over the empty cells to its right.
    const [top, left = []] = [texts.findIndex((text) => text !== ''), columns.at(-1)]
    const isAfterMerge = sheet.merges.some((merge) => merge.top === first && merge.right === column - 1)
    columns.push(top > 0 && left[top] && !isAfterMerge ? [...left.slice(0, top), ...texts.slice(top)] : texts)
  }
  return columns.map((texts) => [...new Set(texts.filter((text) => text !== ''))])
}

/** Detects a second list of units to the right of the first, which puts two units in one row. */
function checkSideBySide({ rows }: Sheet, headings: readonly string[][], headerEnd: number): Words | undefined {
  const texts = headings.map((parts) => parts.at(-1) ?? '')
  const first = texts.slice(0, 4).some(levelOf) ? texts.findIndex(levelOf) : texts.findIndex((text) => !/^([序编]号)?$/.test(text))
  const hasOtherNames = (column: number) =>
    rows.some(({ line, cells }) => line > headerEnd && cells[column] && cells[column] !== cells[first] && !cells.some(isAnnotation))
  const second = texts.findIndex((text, column) => {
    if (column < first + 2 || text === texts[column - 1] || column === texts.length - 1) return false
    const repeatsFigure = texts[column + 1] === texts[first + 1]
    return text === texts[first]
      ? repeatsFigure || hasOtherNames(column)
      : repeatsFigure && levelOf(headings[column]?.join('') ?? '') !== undefined
  })
  if (first < 0 || second < 0) return undefined
  const [left, right] = [columnName(first), columnName(second)]
  return {
    zh: `${left} 列和 ${right} 列都是单位名称，左右并排的表格无法填写。请把右侧的单位移到左侧下方，每个单位占一行，再重新上传。`,
    en: `Columns ${left} and ${right} both list units, and tables side by side cannot be filled. Move the right one below the left one and upload the form again.`,
  }
}

/** Returns undefined for a sheet without headings. */
export function readLayout(sheet: Sheet): FormLayout | undefined {
  const header = findHeader(sheet)
  if (header === undefined) return undefined
  const headings = readHeaderCells(sheet, header.first, header.last)
  let [headerEnd, labels] = [header.last, headings.map(() => '')]
  while (headerEnd < header.last + 3 && isLabelRow(cellsAt(sheet, headerEnd + 1))) {
    const cells = cellsAt(sheet, ++headerEnd).map(compact)
    labels = labels.map((label, column) => readMeasures(cells[column] ?? '')[0]?.text ?? label)
  }
  const footer = sheet.rows.find(({ line, cells }) => line > headerEnd && isAnnotation(cells.find(Boolean) ?? ''))?.line ?? Infinity
  const textsOf = (isWanted: (line: number) => boolean) =>
    sheet.rows.flatMap(({ line, cells }) => (isWanted(line) ? cells.filter(Boolean) : []))
  const above = textsOf((line) => line < header.first)
  const notes = [...above, ...textsOf((line) => line >= footer)].map((text) => text.normalize('NFKC'))
  return {
    title: above.find((text) => !isAnnotation(text) && readMeasures(compact(text)).length === 0),
    headerEnd,
    headings,
    labels,
    notes,
    obstacle: checkSideBySide(sheet, headings, headerEnd),
  }
}
