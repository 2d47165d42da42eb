/** Computes the content of a form: one row per unit, and the totals. */
import { changeOf, figureLabels } from '#contract/data/figures'
import {
  type Answer,
  type Comparison,
  type DimensionValue,
  type Figure,
  type MetricInfo,
  type MonthRange,
  Question,
  type UnitDimension,
} from '#contract/data/question'
import type { FormColumn } from '#contract/data/reporting'
import { isAgency } from '#contract/roles'
import {
  answerQuestion,
  type Asker,
  assertSubjectsReady,
  describeAnswer,
  describeMetric,
  excelFormats,
  getSubject,
  toCell,
} from '#modules/data/analytics'
import { placeLabel } from '#modules/directory/areas'
import { sql } from '#platform'
import type { ColumnPlan } from './columnPlans.ts'
import { type NamedUnit, placeOf } from './matchRows.ts'

export interface TableRow extends NamedUnit {
  /** The short names of the areas that it lies in, down to its township. */
  areas: Partial<Record<UnitDimension, string>>
  /** By column index. */
  cells: Map<number, string | number>
}

export interface FormTable {
  rows: TableRow[]
  totals: Map<number, string | number>
  /** Excel number formats by column index. */
  formats: Map<number, string>
  notes: string[]
  /** The name of the office whose units are listed. */
  scope: string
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

const comparisonOf = ({ figure }: ColumnPlan): Comparison | undefined =>
  figure === 'VALUE' ? undefined : figure.startsWith('YEAR') ? 'lastYear' : 'previous'

/** Returns the figure that a column asks for, in its unit. It is not rounded, so that the form's own sums stay right. */
function cellOf(figure: Figure, plan: ColumnPlan, metric: MetricInfo): string | number {
  const comparison = comparisonOf(plan)
  let { value } = figure
  if (comparison !== undefined) {
    const earlier = figure[comparison] ?? null
    if (plan.figure === 'YEAR_EARLIER') value = earlier
    else if (plan.figure.endsWith('CHANGE')) value = changeOf(figure, comparison, metric)
    else value = value === null || earlier === null ? null : value - earlier
  }
  return toCell({ ...figure, value: value === null || plan.divisor === 1 ? value : Number((value / plan.divisor).toPrecision(14)) }, 'zh')
}

function formatOf({ divisor, figure }: ColumnPlan, { format }: MetricInfo): string {
  if (divisor !== 1) return divisor < 1 ? '0.0' : '#,##0.00'
  return excelFormats[figure.endsWith('CHANGE') ? 'percent' : format]
}

/** @param plans by column index @throws DomainError as `answerQuestion` does */
export async function computeTable(
  asker: Asker,
  { level, columns, period, replies }: TableSource,
  plans: ReadonlyMap<number, ColumnPlan>,
): Promise<FormTable> {
  const ask = (subject: string, metric: string, more: Partial<Question> = {}) =>
    answerQuestion(asker, Question.parse({ subject, metrics: [metric], dimensions: [level], period, ...more }))
  const [baseSubject, baseMetric] = isAgency(asker.node) ? (['services', 'opened'] as const) : (['organisations', 'organisations'] as const)
  const needed = new Set([baseSubject, ...columns.flatMap(({ binding }) => binding?.subject ?? [])])
  await asker.within((ctx) => assertSubjectsReady(ctx, asker, [...needed].map(getSubject)))

  const base = await ask(baseSubject, baseMetric)
  const units = keyUnits(base)
  const cells = new Map<string, TableRow['cells']>()
  const setCell = (key: string, column: number, cell: string | number) =>
    cells.set(key, (cells.get(key) ?? new Map<number, string | number>()).set(column, cell))
  // The office's own records, and those of no listed unit, get a row only if there are any.
  const listed = new Set([...units.keys()].filter((key) => (key !== 'own' && key !== '') || units.size === 1))
  const emptyCells: TableRow['cells'] = new Map()
  const table: FormTable = { rows: [], totals: new Map(), formats: new Map(), notes: [], scope: base.trail.at(-1)?.name ?? '' }
  for (const [column, plan] of plans) {
    const [{ binding }, comparison] = [plan, comparisonOf(plan)]
    const metric = describeMetric(getSubject(binding.subject), binding.metric)
    const answer = await ask(binding.subject, binding.metric, {
      filters: binding.filters,
      period: plan.period,
      compare: comparison ? [comparison] : [],
    })
    const figures = new Map(answer.rows.map(({ keys, figures: [figure] }) => [keys[0], cellOf(figure ?? { value: null }, plan, metric)]))
    for (const [key, value] of keyUnits(answer)) {
      const cell = figures.get(value.key) ?? 0
      setCell(key, column, cell)
      if (cell === 0 || cell === figureLabels.noData.zh) continue
      listed.add(key)
      if (!units.has(key)) units.set(key, value)
    }
    table.totals.set(column, figures.get(null) ?? 0)
    table.formats.set(column, formatOf(plan, metric))
    emptyCells.set(column, metric.isAdditive && comparison === undefined ? 0 : figureLabels.noData.zh)
    table.notes.push(...describeAnswer(answer, 'zh'))
  }

  const askedColumns = columns.flatMap(({ kind }, column) => (kind === 'ASKED' ? [column] : []))
  const keyById = new Map([...units].map(([key, value]) => [value.key, key]))
  for (const { id, name, values } of replies?.items ?? []) {
    const key = keyById.get(id) ?? id
    if (!units.has(key)) units.set(key, { key: id, label: placeLabel(name, 'short') })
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
    ctx.query(sql<{ code: string; names: string[]; within: TableRow['areas'] | null }>`
      select code, array[name, short_name] as names,
        (select json_object_agg(lower(p.level), p.short_name order by p.code) from areas.area p
         where p.code = any(a.above || a.code) and p.level <> 'VILLAGE') as within
      from areas.area a where code = any(${codes}::text[])`),
  )
  const areaByCode = new Map(areas.map((area) => [area.code, area]))
  for (const [key, { label, parent, areaCode = '' }] of units) {
    if (!listed.has(key)) continue
    // A unit that the other tree does not have, such as a company's committee, has no cases.
    const own = new Map([...emptyCells, ...(cells.get(key) ?? [])])
    const name = parent === undefined ? label.zh : `${label.zh}（${parent}）`
    const { names = [], within } = areaByCode.get(areaCode) ?? {}
    const parents = within ? Object.values(within) : parent === undefined ? [] : [placeOf(parent)]
    table.rows.push({ key: key || 'others', name, aliases: [name, label.zh, ...names], parents, areas: within ?? {}, cells: own })
  }
  // Each query has its own time; the first is the earliest.
  const firstAsOf = table.notes.find((note) => note.startsWith('数据截至'))
  return { ...table, notes: [...new Set(table.notes.filter((note) => !note.startsWith('数据截至'))), ...(firstAsOf ? [firstAsOf] : [])] }
}
