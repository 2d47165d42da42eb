/** Checks a question against its subject's declaration, and resolves its names. */
import type { DimensionValue, MetricInfo, Question, UnitGrouping } from '#contract/data/question'
import { isYearsDimension, timeDimensions, unitGroupings } from '#contract/data/question'
import { type Context, type Dimension, type FactFilter, type LocalizedText, type Metric, type Subject, validationError } from '#platform'
import { ageBands, dayOf } from '#rules'
import { type Months, resolvePeriod, toMonthRange, toMonthText } from '../months.ts'
import { subjects } from '../registry.ts'

export type PlannedDimension = { key: string; label: LocalizedText } & (
  | { kind: 'unit'; key: UnitGrouping }
  /** @property size months per value */
  | { kind: 'time'; size: number; values: DimensionValue[] }
  | { kind: 'years' | 'column'; values: DimensionValue[] }
)

/** A metric that is read from the facts, unlike a ratio. */
export type BaseMetric = Exclude<Metric, { ratio: unknown }> & {
  /** Gives a checksum of the `distinct` values instead of their number. */
  isCellKey?: true
  /** For a count of earners: the fewest whose amount may be shown. */
  min?: number
}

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
  const { label, unit, definition, format = 'count', detailOf = metric.combines?.[0] } = metric
  return { key, label, unit, definition, format, isAdditive: 'sum' in metric, ...(detailOf !== undefined && { detailOf }) }
}

const standingBands = [0, 5, 10, 20, 30, 40, 50].map((min, n, all): DimensionValue => {
  const next = all[n + 1]
  const range = { min, ...(next !== undefined && { max: next - 1 }) }
  return { key: String(min), label: describeYears({ dimension: 'standing', ...range }), ...range }
})

/** The members whose 党龄 has not begun or is unknown. They are in no range of years. */
export const noStandingBand: DimensionValue = { key: 'NONE', label: { zh: '未转正或不详', en: 'On probation or unknown' } }

/** Lists the values of one of a subject's own dimensions. Age bands are those of the annual statistics in this county and year. */
export async function listDimensionValues(
  ctx: Context,
  subject: Subject,
  key: string,
  year: number,
  county: string,
): Promise<DimensionValue[]> {
  if (key === 'standing') return [...standingBands, noStandingBand]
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

/** Describes a range of age or standing, such as 35岁及以下. */
export function describeYears({ dimension, min, max }: FactFilter): LocalizedText {
  const unit = dimension === 'age' ? '岁' : '年'
  if (max === undefined) return { zh: `${min ?? 0}${unit}及以上`, en: `${min ?? 0} and over` }
  if (min === max) return { zh: `${max}${unit}`, en: String(max) }
  return min ? { zh: `${min}至${max}${unit}`, en: `${min} to ${max}` } : { zh: `${max}${unit}及以下`, en: `${max} and under` }
}

/** Names chosen values. A long list is named by its own alias (少数民族), by the values that it lacks, or by its ends if it has no gaps. */
export function describeValues(
  chosen: readonly DimensionValue[],
  known: readonly DimensionValue[],
  { valueAliases = {} }: Pick<Dimension, 'valueAliases'> = {},
): LocalizedText {
  const join = (values: readonly DimensionValue[], zh = '、', en = ', ') => ({
    zh: values.map(({ label }) => label.zh).join(zh),
    en: values.map(({ label }) => label.en).join(en),
  })
  const others = known.filter((value) => !chosen.includes(value))
  if (chosen.length <= 8) return join(chosen)
  const alias = valueAliases[chosen[0]?.key ?? '']?.find((name) =>
    known.every((value) => chosen.includes(value) === (valueAliases[value.key] ?? []).includes(name)),
  )
  if (others.length > 0 && others.length <= 5) return { zh: alias ?? `不含${join(others).zh}`, en: `all but ${join(others).en}` }
  const span = known.slice(
    known.findIndex((value) => chosen.includes(value)),
    known.findLastIndex((value) => chosen.includes(value)) + 1,
  )
  return span.length === chosen.length ? join(span.toSpliced(1, span.length - 2), '至', ' to ') : join(chosen)
}

/** Adds the metrics `part` and `share` for a filter on a metric. @throws DomainError INVALID */
function withShare(subject: Subject, key: string, where: FactFilter, { zh, en }: LocalizedText): Subject {
  const whole = getMetric(subject, key)
  if (!canShare(whole))
    throw invalid('share', `“${whole.label.zh}”不能再计算占比，请选择总数类指标。`, `“${whole.label.en}” has no shares. Choose a total.`)
  const part: Metric = { ...whole, where, label: { zh: `${whole.label.zh}（${zh}）`, en: `${whole.label.en} (${en})` } }
  const share: Metric = {
    label: { zh: `占比（${zh}）`, en: `Share (${en})` },
    unit: { zh: '%', en: '%' },
    definition: { zh: `${part.label.zh}除以${whole.label.zh}。`, en: `${part.label.en} divided by the total.` },
    format: 'percent',
    ratio: ['part', key],
  }
  return { ...subject, metrics: { ...subject.metrics, part, share } }
}

/** Checks that a metric can be split by a filter. With `people`, a part could reveal a small group. */
export const canShare = (metric: Metric): metric is BaseMetric =>
  !('ratio' in metric) && metric.where === undefined && metric.people === undefined

/** @throws DomainError INVALID if the filter does not fit the dimension */
function describeFilter(subject: Subject, filter: FactFilter, label: LocalizedText, known: readonly DimensionValue[]): LocalizedText {
  const { dimension, values, min, max } = filter
  const hasRange = min !== undefined || max !== undefined
  const sentence = (zh: string, en: string) => ({ zh: `${label.zh}：${zh}`, en: `${label.en}: ${en}` })
  if (isYearsDimension(dimension)) {
    if (values !== undefined || !hasRange || (min ?? 0) > (max ?? Infinity))
      throw invalid(
        'filters',
        `请填写${label.zh}范围，下限不能大于上限。`,
        'Enter a range of years whose minimum is not above its maximum.',
      )
    return sentence(describeYears(filter).zh, describeYears(filter).en)
  }
  if (values === undefined || hasRange) throw invalid('filters', `请选择“${label.zh}”的筛选值。`, `Choose the values of “${label.en}”.`)
  const chosen = values.map((value) => {
    const found = known.find(({ key }) => key === value)
    if (found === undefined)
      throw invalid('filters', `“${label.zh}”中没有“${value}”，请重新选择。`, `“${label.en}” has no value “${value}”.`)
    return found
  })
  const { zh, en } = describeValues(chosen, known, subject.dimensions[dimension])
  return sentence(zh, en)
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
    const [unit, time] = [unitGroupings.find((each) => each === key), timeDimensions.find((each) => each === key)]
    if (unit && !(unit === 'branch' && subject.ofAgencies)) dimensions.push({ kind: 'unit', key: unit, label: unitGroupings.words[unit] })
    else if (time) {
      const size = monthsPerValue[time]
      dimensions.push({ kind: 'time', key, size, label: timeDimensions.words[time], values: listTimeValues(size, months) })
    } else dimensions.push({ kind: isYearsDimension(key) ? 'years' : 'column', key, ...(await getOwnDimension(key, 'dimensions')) })
  }
  if (['unit', 'time'].some((kind) => dimensions.filter((each) => each.kind === kind).length > 1))
    throw invalid('dimensions', '单位层级和时间粒度各只能选一个。', 'Choose at most one level of units and one unit of time.')
  const conditions: LocalizedText[] = []
  for (const filter of question.filters) {
    const { label, values } = await getOwnDimension(filter.dimension, 'filters')
    conditions.push(describeFilter(subject, filter, label, values))
  }
  const plan = { subject, metricKeys, dimensions, filters: question.filters, conditions, months }
  const { share, selection } = question
  if (selection !== undefined && dimensions.length === 0)
    throw invalid('selection', '排序或按数值筛选前，请先选择分组方式。', 'Choose a dimension whose values are to be ordered or selected.')
  if (share === undefined) return plan
  const { label, values } = await getOwnDimension(share.dimension, 'share')
  return {
    ...plan,
    subject: withShare(subject, metricKeys[0] ?? '', share, describeFilter(subject, share, label, values)),
    metricKeys: ['share', 'part', ...metricKeys],
  }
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
