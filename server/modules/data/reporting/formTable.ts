/** Computes the content of a form: one row per unit, and the totals. */
import { figureLabels } from '#contract/data/figures'
import { type Answer, type DimensionValue, type MonthRange, Question, type UnitDimension } from '#contract/data/question'
import type { FormColumn } from '#contract/data/reporting'
import { isAgency } from '#contract/roles'
import { answerQuestion, type Asker, assertSubjectsReady, describeAnswer, excelFormats, getSubject, toCell } from '#modules/data/analytics'
import { sql } from '#platform'

export interface TableRow {
  name: string
  /** Names under which a form may list the unit. */
  aliases: string[]
  /** By column index. */
  cells: Map<number, string | number>
}

export interface FormTable {
  rows: TableRow[]
  totals: Map<number, string | number>
  /** Excel number formats by column index. */
  formats: Map<number, string>
  notes: string[]
}

export interface TableSource {
  level: UnitDimension
  columns: readonly FormColumn[]
  period: MonthRange
  /** The figures of the asked columns by unit id, null where a reply is missing, and their totals. */
  replies?: { items: readonly { id: string; name: string; values: number[] | null }[]; totals: (number | null)[] | null }
}

const notReplied = '未报'

/** Gives a unit the same key in both trees: its area, if it is the first to lead one. */
function keyUnits({ dimensions, trail }: Answer): Map<string, DimensionValue> {
  const keyed = new Map<string, DimensionValue>()
  for (const value of dimensions[0]?.values ?? []) {
    const key = value.key === trail.at(-1)?.id ? 'own' : value.areaCode
    keyed.set(key === undefined || keyed.has(key) ? value.key : key, value)
  }
  return keyed
}

/** @throws DomainError as `answerQuestion` does */
export async function computeTable(asker: Asker, { level, columns, period, replies }: TableSource): Promise<FormTable> {
  const ask = (subject: string, metric: string, filters: Question['filters'] = []) =>
    answerQuestion(asker, Question.parse({ subject, metrics: [metric], dimensions: [level], filters, period }))
  const [baseSubject, baseMetric] = isAgency(asker.node) ? (['services', 'opened'] as const) : (['organisations', 'organisations'] as const)
  const needed = new Set([baseSubject, ...columns.flatMap(({ binding }) => binding?.subject ?? [])])
  await asker.within((ctx) => assertSubjectsReady(ctx, asker, [...needed].map(getSubject)))

  const units = keyUnits(await ask(baseSubject, baseMetric))
  const cells = new Map<string, TableRow['cells']>()
  const setCell = (key: string, column: number, cell: string | number) =>
    cells.set(key, (cells.get(key) ?? new Map<number, string | number>()).set(column, cell))
  // The office's own records, and those of no listed unit, get a row only if there are any.
  const listed = new Set([...units.keys()].filter((key) => (key !== 'own' && key !== '') || units.size === 1))
  const emptyCells: TableRow['cells'] = new Map()
  const table: FormTable = { rows: [], totals: new Map(), formats: new Map(), notes: [] }
  for (const [column, { binding }] of columns.entries()) {
    if (binding === null) continue
    const answer = await ask(binding.subject, binding.metric, binding.filters)
    const figures = new Map(answer.rows.map(({ keys, figures: [figure] }) => [keys[0], toCell(figure ?? { value: null }, 'zh')]))
    for (const [key, value] of keyUnits(answer)) {
      const cell = figures.get(value.key) ?? 0
      setCell(key, column, cell)
      if (cell === 0 || cell === figureLabels.noData.zh) continue
      listed.add(key)
      if (!units.has(key)) units.set(key, value)
    }
    table.totals.set(column, figures.get(null) ?? 0)
    table.formats.set(column, excelFormats[answer.metrics[0]?.format ?? 'count'])
    emptyCells.set(column, answer.metrics[0]?.isAdditive ? 0 : figureLabels.noData.zh)
    table.notes.push(...describeAnswer(answer, 'zh'))
  }

  const askedColumns = columns.flatMap(({ kind }, column) => (kind === 'ASKED' ? [column] : []))
  const keyById = new Map([...units].map(([key, value]) => [value.key, key]))
  for (const { id, name, values } of replies?.items ?? []) {
    const key = keyById.get(id) ?? id
    if (!units.has(key)) units.set(key, { key: id, label: { zh: name, en: name } })
    listed.add(key)
    for (const [n, column] of askedColumns.entries()) setCell(key, column, values?.[n] ?? notReplied)
  }
  if (replies !== undefined) {
    for (const [n, column] of askedColumns.entries())
      table.totals.set(column, replies.totals === null ? notReplied : (replies.totals[n] ?? '—'))
    table.notes.push(
      `下级填报：应报 ${replies.items.length} 个单位，已报 ${replies.items.filter(({ values }) => values !== null).length} 个，合计只含已报单位。`,
    )
  }

  const codes = [...units.values()].flatMap(({ areaCode }) => areaCode ?? [])
  const areas = await asker.within((ctx) =>
    ctx.query(
      sql<{
        code: string
        names: string[]
      }>`select code, array[name, short_name] as names from areas.area where code = any(${codes}::text[])`,
    ),
  )
  const areaNames = new Map(areas.map(({ code, names }) => [code, names]))
  for (const [key, { label, parent, areaCode = '' }] of units) {
    if (!listed.has(key)) continue
    // A unit that the other tree does not have, such as a company's committee, has no cases.
    const own = new Map([...emptyCells, ...(cells.get(key) ?? [])])
    const name = parent === undefined ? label.zh : `${label.zh}（${parent}）`
    table.rows.push({ name, aliases: [name, label.zh, ...(areaNames.get(areaCode) ?? [])], cells: own })
  }
  // Each query has its own time; the first is the earliest.
  const firstAsOf = table.notes.find((note) => note.startsWith('数据截至'))
  return { ...table, notes: [...new Set(table.notes.filter((note) => !note.startsWith('数据截至'))), ...(firstAsOf ? [firstAsOf] : [])] }
}
