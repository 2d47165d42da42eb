/** Writes a computed table into the office's own workbook, keeping its layout and the order of the units that it lists. */
import { figureLabels } from '#contract/data/figures'
import { Question } from '#contract/data/question'
import { type FormColumn, formLimits, type FormNotice, type FormPreview, type RowUnit } from '#contract/data/reporting'
import type { Words } from '#contract/vocabulary'
import { columnName, compact, readWorkbook, type Sheet } from '#modules/administration/imports'
import { type Asker, planQuestion } from '#modules/data/analytics'
import { checkSums } from './checkSums.ts'
import { planColumns } from './columnPlans.ts'
import { isAnnotation, readLayout } from './formLayout.ts'
import type { FormSheet } from './formSheet.ts'
import { computeTable, type FormTable, type TableRow, type TableSource } from './formTable.ts'
import { addNotes, type FormWorkbook, openWorkbook } from './formWorkbook.ts'
import { insertRows, resetFormulas } from './insertRows.ts'
import { liesWithin, matchRows, type NamedRow, placeOf } from './matchRows.ts'
import { checkNotes, notice } from './notes.ts'
import { findParentColumns } from './parentColumns.ts'
import { listsUnits } from './readForm.ts'
import { checkUnitColumn } from './unitColumn.ts'
import { previewText, textOf, writeFigures } from './writeFigures.ts'

export interface Template {
  workbook: Buffer
  sheet: string
  headerEnd: number
  rowUnits: RowUnit[]
}

/** The rows between the headings and the notes below the table. */
interface Body {
  named: NamedRow[]
  blank: number[]
  total: number | undefined
  /** The rows that add up only some units. */
  subtotals: number[]
}

function readBody(sheet: FormSheet, headerEnd: number, unitColumn: number, { scope, rows }: FormTable): Body {
  const [named, blank, subtotals]: [NamedRow[], number[], number[]] = [[], [], []]
  const office = placeOf(scope)
  const isTotal = (text: string) =>
    /^((全[省州市县区镇乡])?([合总共]计|汇总)|全[省州市县区镇乡]|total)(\([^不除]*\))?$/i.test(placeOf(text).replace(office, ''))
  const isOfficeListed = rows.some(({ name }) => placeOf(name) === office)
  const areas = new Set(rows.flatMap(({ parents }) => parents))
  const isPartOfScope = (place: string) => areas.has(place) && rows.some(({ parents }) => parents.length > 0 && !parents.includes(place))
  const totalLabels = new Map<number, string>()
  const width = sheet
    .list()
    .reduce((most, { column, content }) => (content.value === null ? most : Math.max(most, column + 1)), unitColumn + 1)
  for (let line = headerEnd + 1; line <= sheet.lastLine; line += 1) {
    const texts = Array.from({ length: width }, (_, n) => textOf(sheet.cell(line, n)))
    const [name = '', labels] = [texts[unitColumn], texts.slice(0, unitColumn + 1).map(compact)]
    if (isAnnotation(texts.find((text) => text !== '') ?? '')) break
    if (labels.some((text) => /^(示?例|样例)/.test(text))) continue
    if (labels.some((text) => /小计/.test(text))) subtotals.push(line)
    else if (labels.some(isTotal) && !labels.map(placeOf).some(isPartOfScope)) totalLabels.set(line, labels.filter(isTotal).join())
    else if (labels.some((text) => isTotal(text) || /([合总共]计|汇总)[):]?$/.test(text))) subtotals.push(line)
    else if (!/^[.…]*$/.test(name)) named.push({ line, name, context: labels.slice(0, -1) })
    else blank.push(line)
  }
  const totals = [...totalLabels.keys()]
  // Yearbooks put the total in a row that is named after the whole area.
  const own =
    totals.length > 0 || isOfficeListed ? undefined : named.find(({ name }) => placeOf(name) === office && /[省州市县区镇乡道]$/.test(name))
  // Among several totals, only one that differs from the others is that of the whole table.
  const candidates = [totals, ...[office, '总计', '全'].map((word) => totals.filter((line) => totalLabels.get(line)?.includes(word)))]
  const total = own?.line ?? candidates.find((lines) => lines.length === 1)?.[0]
  return {
    named: named.filter((row) => row !== own),
    // Empty rows below a total at the bottom are only a gap before the notes.
    blank: blank.filter((line) => total === undefined || total === headerEnd + 1 || line < total),
    total,
    subtotals: [...subtotals, ...totals.filter((line) => line !== total)],
  }
}

/** Gives every unit a row. Units that the form does not list go into its empty rows, and further rows are added as needed. */
function placeRows(book: FormWorkbook, sheet: FormSheet, template: Template, columns: readonly FormColumn[], table: FormTable) {
  const columnOf = (kind: FormColumn['kind']) => columns.findIndex((each) => each.kind === kind)
  const [unitColumn, serialColumn] = [Math.max(0, columnOf('UNIT')), columnOf('SERIAL')]
  const { named, blank, total, subtotals } = readBody(sheet, template.headerEnd, unitColumn, table)
  const namedLines = named.map(({ line }) => line)
  const slots = [...namedLines, ...blank].toSorted((a, b) => a - b)
  const parents = findParentColumns(sheet, columns, slots, table)
  const { lines, unlisted, notices } = matchRows(
    named.map((row) => ({ ...row, parents: parents.read(row.line) })),
    table.rows,
    template.rowUnits,
  )

  const waiting = new Set(unlisted)
  const filled: number[] = []
  function place(row: TableRow, line: number): void {
    waiting.delete(row)
    filled.push(line)
    lines.set(row, line)
    sheet.write(line, unitColumn, row.name)
    parents.write(line, row)
  }
  // Rows under an area choose first, so that other rows do not take its units.
  const reserved = blank.filter((line) => parents.read(line).length > 0)
  for (const line of new Set([...reserved, ...blank])) {
    const row = waiting.values().find(liesWithin(parents.read(line)))
    if (row) place(row, line)
  }
  const unused = reserved.filter((line) => !filled.includes(line))
  if (unused.length > 0)
    notices.push(
      notice(
        `第 ${unused.join('、')} 行保持空白：所写地区下没有其他单位。请核对地区名称。`,
        `Rows stay empty because their area has no further units (row ${unused.join(', ')}). Check the area’s name.`,
      ),
    )

  const last = slots.length > 0 ? Math.max(...slots, ...subtotals) : template.headerEnd
  // A total that the form lacks goes below every unit, so the last row is new unless an empty one is left there.
  const lastUsed = Math.max(0, ...namedLines, ...subtotals, ...filled, ...reserved)
  const spare = blank.filter((line) => line > lastUsed && parents.read(line).length === 0)
  const added = waiting.size + (total === undefined && spare.length === 0 ? 1 : 0)
  if (added > 0) insertRows(book, sheet, last, added, slots.includes(last))
  const free = [...blank, ...Array.from({ length: added }, (_, n) => last + 1 + n)]
  for (const [n, row] of [...waiting].entries()) place(row, last + 1 + n)
  const totalLine = total === undefined ? (spare[0] ?? last + added) : total > last ? total + added : total
  if (total === undefined) sheet.write(totalLine, unitColumn, '合计')

  const numbered = [...new Set([...namedLines, ...lines.values()])].toSorted((a, b) => a - b)
  if (serialColumn >= 0) for (const line of free) if (!sheet.cell(line, serialColumn).isMerged) sheet.write(line, serialColumn, null)
  if (serialColumn >= 0) for (const [n, line] of numbered.entries()) sheet.write(line, serialColumn, n + 1)

  const names =
    unlisted
      .slice(0, 20)
      .map(({ name }) => name)
      .join('、') + (unlisted.length > 20 ? '…' : '')
  if (named.length + reserved.length > 0 && unlisted.length > 0)
    notices.push(
      notice(
        `表中未列出的 ${unlisted.length} 个单位已补入：${names}`,
        `Rows were added for units that the form does not list (${unlisted.length}): ${names}`,
      ),
    )
  if (subtotals.length > 0)
    notices.push(
      notice(
        `第 ${subtotals.join('、')} 行是小计，保持原样。请在表样中用公式计算。`,
        `Subtotals are left as they are (row ${subtotals.join(', ')}). Compute them with formulas in the form.`,
      ),
    )
  const shown = [...namedLines, ...subtotals, ...filled.slice(0, formLimits.previewedRows), totalLine]
  return {
    units: new Map([...lines].map(([row, line]) => [line, row])),
    totalLine,
    namedLines,
    notices,
    shown,
    omittedRows: Math.max(0, unlisted.length - formLimits.previewedRows),
  }
}

function describeOtherSheet(sheet: Sheet): FormNotice {
  const isForm = !sheet.hidden && listsUnits(readLayout(sheet))
  return {
    ...notice(`工作表“${sheet.name}”保持原样，未予填写。`, `Sheet “${sheet.name}” is left as it is.`),
    ...(isForm && { sheet: sheet.name }),
  }
}

function describeEmptyColumns({ columns, replies }: TableSource, { totals }: FormTable): FormNotice[] {
  return columns.flatMap(({ kind, heading }, column) => {
    const [zh, en] = [`${columnName(column)} 列“${heading}”`, `Column ${columnName(column)} “${heading}”`]
    if (kind === 'ASKED' && replies === undefined)
      return {
        column,
        ...notice(
          `${zh}未予填写：没有对应的平台指标。请选择指标，或请下级填报。`,
          `${en} is left empty: it has no metric. Bind it, or ask the units.`,
        ),
      }
    if (totals.get(column) !== figureLabels.noData.zh) return []
    return {
      column,
      ...notice(
        `${zh}暂无数据：本期没有记录，或对比期记录不全、天数不够。`,
        `${en} has no data: its period has no records, or the compared one is incomplete or shorter.`,
      ),
    }
  })
}

/** Returns each column's filters in words. */
async function describeFilters(asker: Asker, columns: readonly FormColumn[]): Promise<Words[][]> {
  const conditions: Words[][] = []
  for (const [n, { binding }] of columns.entries()) {
    if (!binding?.filters.length) continue
    const question = Question.parse({ subject: binding.subject, metrics: [binding.metric], filters: binding.filters })
    conditions[n] = (await asker.within((ctx) => planQuestion(ctx, question, asker.node.county))).conditions
  }
  return conditions
}

/** Fills a form. The preview and the notes sheet list everything that is doubtful or stays empty. @throws DomainError as `answerQuestion` does */
export async function fillWorkbook(
  asker: Asker,
  template: Template,
  source: TableSource,
): Promise<{ book: FormWorkbook; preview: FormPreview }> {
  const { columns, period } = source
  const { sheets } = await readWorkbook(template.workbook, '')
  const own = sheets.find(({ name }) => name === template.sheet.trim())
  const layout = own && readLayout(own)
  const book = await openWorkbook(template.workbook)
  if (layout?.obstacle) {
    addNotes(book, [layout.obstacle.zh])
    const empty = { readings: columns.map(() => null), rows: [], omittedRows: 0, units: [], rowUnits: template.rowUnits }
    return { book, preview: { ...empty, notices: [{ message: layout.obstacle }] } }
  }
  const { plans, notices: columnNotices } = planColumns(columns, layout, period, await describeFilters(asker, columns))
  const table = await computeTable(asker, source, plans)
  const sheet = book.sheets.find(({ model }) => model.name === template.sheet)
  if (sheet === undefined) throw new Error('the stored form has lost its sheet')
  // The stored end of the header may leave out a row of headings or units.
  const headerEnd = Math.max(template.headerEnd, layout?.headerEnd ?? 0)
  const { units, totalLine, namedLines, shown, omittedRows, ...placed } = placeRows(book, sheet, { ...template, headerEnd }, columns, table)
  resetFormulas(book)
  const figures = new Map<number, TableRow['cells']>([...units].map(([line, { cells }]) => [line, cells])).set(totalLine, table.totals)
  const notices = [
    ...checkUnitColumn(columns),
    ...placed.notices,
    ...(own && layout ? checkNotes(own, layout, period) : []),
    ...columnNotices,
    ...(table.notes.includes(figureLabels.roundedNote.zh)
      ? [
          notice(
            '表中含有取整后的约数，上报前请对照台账核实。',
            'Some figures are rounded. Check them against the records before you submit the form.',
          ),
        ]
      : []),
    ...checkSums(columns, plans, table),
    ...describeEmptyColumns(source, table),
    ...writeFigures(sheet, figures, columns, table),
    ...sheets.filter((each) => each !== own && each.rows.length > 0).map(describeOtherSheet),
  ]
  const readings = [...plans].map(([column, { description }]) => `${columnName(column)} 列：${description.zh}`)
  addNotes(book, [...notices.map(({ message }) => message.zh), ...table.notes, ...readings])
  const rows = shown
    .toSorted((a, b) => a - b)
    .map((line) => ({
      line,
      isNamed: namedLines.includes(line),
      unit: units.get(line)?.key ?? null,
      cells: columns.map((_, column) => previewText(sheet.cell(line, column))),
    }))
  const preview = {
    notices,
    readings: columns.map((_, column) => plans.get(column)?.description ?? null),
    rows,
    omittedRows,
    units: namedLines.length === 0 ? [] : table.rows.map(({ key, name }) => ({ key, name })),
    rowUnits: template.rowUnits,
  }
  return { book, preview }
}
