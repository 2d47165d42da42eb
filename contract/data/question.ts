/** A question for the analytics module, and its answer. A question names metrics and dimensions; it never holds SQL. */
import { z } from 'zod'
import { Id, Moment, Month, Sentence } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { relativePeriods } from './periods.ts'

export { relativePeriods }

/** `cells` counts the figures of an answer, totals included. */
export const questionLimits = { metrics: 8, dimensions: 3, filters: 10, months: 120, cells: 50_000, seconds: 10, units: 10 } as const

/** Every subject has these dimensions. A question can use one of each vocabulary. */
export const unitDimensions = vocabulary({
  unit: { zh: '下级单位', en: 'Unit' },
  prefecture: { zh: '州（市）', en: 'Prefecture' },
  county: { zh: '县（市、区）', en: 'County' },
  township: { zh: '乡镇（街道）', en: 'Township' },
  village: { zh: '村（社区）', en: 'Village' },
})
export type UnitDimension = (typeof unitDimensions)[number]
/** The groupings by unit. Branches exist only in the party's subjects, and are no level of a report form. */
export const unitGroupings = vocabulary({ ...unitDimensions.words, branch: { zh: '党支部', en: 'Branch' } })
export type UnitGrouping = (typeof unitGroupings)[number]
export const timeDimensions = vocabulary({
  month: { zh: '月份', en: 'Month' },
  quarter: { zh: '季度', en: 'Quarter' },
  year: { zh: '年度', en: 'Year' },
})

export const isUnitDimension = (key: string | undefined): boolean => unitGroupings.some((each) => each === key)
export const isTimeDimension = (key: string | undefined): boolean => timeDimensions.some((each) => each === key)

export const comparisons = vocabulary({
  lastYear: { zh: '同比', en: 'Year on year' },
  previous: { zh: '环比', en: 'Against previous period' },
})
export type Comparison = (typeof comparisons)[number]

export const displays = vocabulary({
  TABLE: { zh: '透视表', en: 'Pivot table' },
  BAR: { zh: '柱状图', en: 'Bar chart' },
  LINE: { zh: '折线图', en: 'Line chart' },
  PIE: { zh: '饼图', en: 'Pie chart' },
  MAP: { zh: '地图', en: 'Map' },
})

/** The key of a subject, metric or dimension, as `analytics.getModel` lists them. */
export const Key = z.string().regex(/^[a-zA-Z]{1,40}$/, '请从指标库中选择 / must be a key from the metric library')
const Age = z.int().min(0).max(150)

/** Both months are included. */
export const MonthRange = z.strictObject({ from: Month, until: Month })
export type MonthRange = z.output<typeof MonthRange>
export const Period = z.union([z.enum(relativePeriods), MonthRange])
export type Period = z.output<typeof Period>

/** Age and `standing` (党龄) are counted in completed years. */
export const isYearsDimension = (key: string): boolean => key === 'age' || key === 'standing'

/** The dimensions `age` and `standing` take `min` and `max` in completed years, both included. The others take `values`. */
export const Filter = z.strictObject({
  dimension: Key,
  values: z.array(z.string().max(80)).min(1).max(200).optional(),
  min: Age.optional(),
  max: Age.optional(),
})
export type Filter = z.output<typeof Filter>

export const thresholdOperators = vocabulary({
  EQ: { zh: '为', en: 'is' },
  LT: { zh: '低于', en: 'is below' },
  LE: { zh: '不超过', en: 'is at most' },
  GT: { zh: '超过', en: 'is above' },
  GE: { zh: '不低于', en: 'is at least' },
})

export const sortOrders = vocabulary({ ASC: { zh: '从低到高', en: 'Lowest first' }, DESC: { zh: '从高到低', en: 'Highest first' } })

/** Chooses and orders the values of the first dimension by the first figure. Totals still cover all values. */
const Selection = z.strictObject({
  threshold: z.strictObject({ operator: z.enum(thresholdOperators), value: z.number().min(0) }).optional(),
  order: z.enum(sortOrders).optional(),
  /** Values that tie with the last are kept too. */
  limit: z.int().min(1).max(1000).optional(),
})
export type Selection = z.output<typeof Selection>

export const Question = z.strictObject({
  subject: Key,
  metrics: z.array(Key).min(1).max(questionLimits.metrics),
  dimensions: z.array(Key).max(questionLimits.dimensions).default([]),
  filters: z.array(Filter).max(questionLimits.filters).default([]),
  /** A stock, such as members, is counted at the end of the period. */
  period: Period.default('THIS_YEAR'),
  compare: z.array(z.enum(comparisons)).max(comparisons.length).default([]),
  /** An organisation or agency. Outside the viewer's scope it is replaced by the viewer's own. */
  unitId: Id.optional(),
  /** Counts only these units. The dimension `unit` then lists them. */
  onlyUnitIds: z.array(Id).min(1).max(questionLimits.units).optional(),
  exceptUnitIds: z.array(Id).min(1).max(questionLimits.units).optional(),
  /** Asks which share of the first metric meets this filter. The answer begins with the figures `share` and `part`. */
  share: Filter.optional(),
  selection: Selection.optional(),
  display: z.enum(displays).default('TABLE'),
})
export type Question = z.output<typeof Question>

export const MetricInfo = z.object({
  key: z.string(),
  label: Sentence,
  unit: Sentence,
  definition: Sentence,
  /** `percent` is a share from 0 to 1, and `money` is in yuan. */
  format: z.enum(['count', 'decimal', 'money', 'percent']),
  /** The values of several groups add up to their total. */
  isAdditive: z.boolean(),
  /** The key of the metric to which this one adds detail. */
  detailOf: z.string().optional(),
})
export type MetricInfo = z.output<typeof MetricInfo>

export const DimensionValue = z.object({
  key: z.string(),
  label: Sentence,
  /** Units: the name of the superior, where units of several superiors are listed. */
  parent: z.string().optional(),
  /** `parent` in both languages. */
  parentLabel: Sentence.optional(),
  /** Units: the area that it leads. */
  areaCode: z.string().optional(),
  /** Units: it can be used as `unitId`. */
  canOpen: z.boolean().optional(),
  /** Age bands, in completed years. */
  min: z.int().optional(),
  max: z.int().optional(),
  /** Months, quarters and years: their part of the period. */
  period: MonthRange.optional(),
})
export type DimensionValue = z.output<typeof DimensionValue>

/** Null means no data, such as a rate without a denominator, or a hidden figure. */
export const Figure = z.object({
  value: z.number().nullable(),
  /** It describes fewer than five people, or such a figure could be derived from it. */
  isHidden: z.literal(true).optional(),
  /** Perturbed and rounded, as are its comparisons, to protect hidden figures from subtraction. Parts may not add up to their total. */
  isRounded: z.literal(true).optional(),
  /** The figures of the compared periods, up to the same day. Null if that period is shorter or its records are incomplete. */
  lastYear: z.number().nullable().optional(),
  previous: z.number().nullable().optional(),
})
export type Figure = z.output<typeof Figure>

export const NamedUnit = z.object({ id: Id, name: z.string() })

export const Answer = z.object({
  title: Sentence,
  /** From the viewer's own unit down to the unit that was counted. */
  trail: z.array(NamedUnit).min(1),
  /** The question named a unit outside the viewer's scope. */
  isScopeReplaced: z.boolean(),
  period: MonthRange,
  isStock: z.boolean(),
  /** The period ends with the current month, which is not over. */
  isPartial: z.boolean(),
  /** The filters in words. */
  conditions: z.array(Sentence),
  compare: z.array(z.enum(comparisons)),
  dimensions: z.array(z.object({ key: z.string(), label: Sentence, values: z.array(DimensionValue) })),
  metrics: z.array(MetricInfo),
  /** Every combination of the dimensions' values, the last dimension changing fastest. A null key is the total, and comes last. */
  rows: z.array(
    z.object({
      keys: z.array(z.string().nullable()),
      figures: z.array(Figure),
      /** This unit or time has no record, so its 0 reads as no data. Never set for a stock, or for a finished month after the first record. */
      isEmpty: z.literal(true).optional(),
    }),
  ),
  /** No record matches. */
  isEmpty: z.boolean(),
  /** The question's own period has no record, though a compared one may have. */
  isPeriodEmpty: z.literal(true).optional(),
  /** All changes made before this moment are included. */
  asOf: Moment,
})
export type Answer = z.output<typeof Answer>
