/** Checks a question against its subject's declaration, and resolves its names. */
import type { DimensionValue, MetricInfo, Question, UnitDimension } from '#contract/data/question'
import { timeDimensions, unitDimensions } from '#contract/data/question'
import { type Context, type FactFilter, type LocalizedText, type Metric, type Subject, validationError } from '#platform'
import { ageBands, dayOf } from '#rules'
import { type Months, resolvePeriod, toMonthRange, toMonthText } from '../months.ts'
import { subjects } from '../registry.ts'

export type PlannedDimension = { key: string; label: LocalizedText } & (
  | { kind: 'unit'; key: UnitDimension }
  /** @property size months per value */
  | { kind: 'time'; size: number; values: DimensionValue[] }
  | { kind: 'age' | 'column'; values: DimensionValue[] }
)

/** A metric that is read from the facts, unlike a ratio. */
export type BaseMetric = Exclude<Metric, { ratio: unknown }>

export interface Plan {
  subject: Subject
  metricKeys: readonly string[]
  dimensions: PlannedDimension[]
  filters: readonly FactFilter[]
  /** The filters in words. */
  conditions: LocalizedText[]
  months: Months
}

const invalid = (field: string, zh: string, en: string) => validationError('INVALID', `body.question.${field}`, zh, en)

const own = <T>(record: Readonly<Record<string, T>>, key: string): T | undefined => (Object.hasOwn(record, key) ? record[key] : undefined)

/** @throws DomainError INVALID */
export function getSubject(key: string): Subject {
  const subject = subjects.find((each) => each.key === key)
  if (subject === undefined) throw invalid('subject', `没有“${key}”这个主题，请重新选择。`, `There is no subject “${key}”. Choose another.`)
  return subject
}

/** @throws DomainError INVALID */
export function getMetric(subject: Subject, key: string): Metric {
  const metric = own(subject.metrics, key)
  if (metric === undefined)
    throw invalid(
      'metrics',
      `“${subject.label.zh}”没有指标“${key}”，请重新选择。`,
      `“${subject.label.en}” has no metric “${key}”. Choose another.`,
    )
  return metric
}

export function describeMetric(subject: Subject, key: string): MetricInfo {
  const metric = getMetric(subject, key)
  const { label, unit, definition, format = 'count' } = metric
  return { key, label, unit, definition, format, isAdditive: 'sum' in metric }
}

/** Lists the values of one of a subject's own dimensions. Age bands are those of the annual statistics in this county and year. */
export async function listDimensionValues(
  ctx: Context,
  subject: Subject,
  key: string,
  year: number,
  county: string,
): Promise<DimensionValue[]> {
  if (key === 'age')
    return ageBands(year, county).map(({ from, words }, n, bands) => {
      const next = bands[n + 1]?.from
      return { key: String(from), label: words, min: from, ...(next !== undefined && { max: next - 1 }) }
    })
  const { values = {} } = subject.dimensions[key] ?? {}
  const entries = Object.entries(typeof values === 'function' ? await values(ctx) : values)
  // An object lists keys such as `10` before `01`.
  if (entries.every(([value]) => /^\d+$/.test(value))) entries.sort(([a], [b]) => Number(a) - Number(b))
  return entries.map(([value, label]) => ({ key: value, label }))
}

const monthsPerValue = { month: 1, quarter: 3, year: 12 }

function timeLabel(size: number, first: number): LocalizedText {
  const [year, month] = [Math.floor(first / 12), (first % 12) + 1]
  const quarter = Math.ceil(month / 3)
  if (size === 1) return { zh: `${year}年${month}月`, en: toMonthText(first) }
  return size === 3 ? { zh: `${year}年第${quarter}季度`, en: `${year} Q${quarter}` } : { zh: `${year}年`, en: String(year) }
}

/** Lists every month, quarter or year of a period, so that empty ones appear too. The key is its first month. */
function listTimeValues(size: number, { from, until }: Months): DimensionValue[] {
  const values: DimensionValue[] = []
  for (let first = from - (from % size); first <= until; first += size) {
    const period = toMonthRange({ from: Math.max(first, from), until: Math.min(first + size - 1, until) })
    values.push({ key: toMonthText(first), label: timeLabel(size, first), period })
  }
  return values
}

/** Describes an age range, such as 35岁及以下. */
export function describeAges({ min, max }: Pick<FactFilter, 'min' | 'max'>): LocalizedText {
  if (max === undefined) return { zh: `${min ?? 0}岁及以上`, en: `${min ?? 0} and over` }
  if (min === max) return { zh: `${max}岁`, en: String(max) }
  return min ? { zh: `${min}至${max}岁`, en: `${min} to ${max}` } : { zh: `${max}岁及以下`, en: `${max} and under` }
}

/** @throws DomainError INVALID if the filter does not fit the dimension */
function describeFilter(filter: FactFilter, label: LocalizedText, known: readonly DimensionValue[]): LocalizedText {
  const { dimension, values, min, max } = filter
  const hasRange = min !== undefined || max !== undefined
  const sentence = (zh: string, en: string) => ({ zh: `${label.zh}：${zh}`, en: `${label.en}: ${en}` })
  if (dimension === 'age') {
    if (values !== undefined || !hasRange || (min ?? 0) > (max ?? Infinity))
      throw invalid('filters', '请填写年龄范围，下限不能大于上限。', 'Enter an age range whose minimum is not above its maximum.')
    return sentence(describeAges(filter).zh, describeAges(filter).en)
  }
  if (values === undefined || hasRange) throw invalid('filters', `请选择“${label.zh}”的筛选值。`, `Choose the values of “${label.en}”.`)
  const labels = values.map((value) => {
    const found = known.find(({ key }) => key === value)
    if (found === undefined)
      throw invalid('filters', `“${label.zh}”中没有“${value}”，请重新选择。`, `“${label.en}” has no value “${value}”.`)
    return found.label
  })
  return sentence(labels.map(({ zh }) => zh).join('、'), labels.map(({ en }) => en).join(', '))
}

/**
 * Resolves a question.
 * @param county the viewer's county, whose rules give the age bands
 * @throws DomainError INVALID naming the field
 */
export async function planQuestion(ctx: Context, question: Question, county: string): Promise<Plan> {
  const subject = getSubject(question.subject)
  const metricKeys = [...new Set(question.metrics)]
  for (const key of metricKeys) getMetric(subject, key)
  const months = resolvePeriod(question.period, dayOf(ctx.now))
  async function getOwnDimension(key: string, field: string) {
    const label = own(subject.dimensions, key)?.label
    if (label === undefined)
      throw invalid(
        field,
        `“${subject.label.zh}”没有维度“${key}”，请重新选择。`,
        `“${subject.label.en}” has no dimension “${key}”. Choose another.`,
      )
    return { label, values: await listDimensionValues(ctx, subject, key, Math.floor(months.until / 12), county) }
  }
  const dimensions: PlannedDimension[] = []
  for (const key of new Set(question.dimensions)) {
    const [unit, time] = [unitDimensions.find((each) => each === key), timeDimensions.find((each) => each === key)]
    if (unit) dimensions.push({ kind: 'unit', key: unit, label: unitDimensions.words[unit] })
    else if (time) {
      const size = monthsPerValue[time]
      dimensions.push({ kind: 'time', key, size, label: timeDimensions.words[time], values: listTimeValues(size, months) })
    } else dimensions.push({ kind: key === 'age' ? 'age' : 'column', key, ...(await getOwnDimension(key, 'dimensions')) })
  }
  if (['unit', 'time'].some((kind) => dimensions.filter((each) => each.kind === kind).length > 1))
    throw invalid('dimensions', '单位层级和时间粒度各只能选一个。', 'Choose at most one level of units and one unit of time.')
  const conditions: LocalizedText[] = []
  for (const filter of question.filters) {
    const { label, values } = await getOwnDimension(filter.dimension, 'filters')
    conditions.push(describeFilter(filter, label, values))
  }
  return { subject, metricKeys, dimensions, filters: question.filters, conditions, months }
}

/** Lists the metrics that must be read for these: the parts of ratios, and if asked the counts of people behind each. */
export function listBaseMetrics({ subject, metricKeys }: Plan, withPeople: boolean): Map<string, BaseMetric> {
  const found = new Map<string, BaseMetric>()
  const add = (key: string): void => {
    const metric = getMetric(subject, key)
    if ('ratio' in metric) return metric.ratio.forEach(add)
    found.set(key, metric)
    if (withPeople && metric.people !== undefined) add(metric.people)
  }
  metricKeys.forEach(add)
  return found
}
