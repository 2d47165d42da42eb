/**
 * Decides the months, the comparison and the unit of each bound column: as the user chose, or else as the form says. The form is read each
 * time it is filled, so this also holds for a column that was bound by hand.
 */
import { isDeepStrictEqual } from 'node:util'
import { formatMonth, formatPeriod } from '#contract/data/figures'
import type { MetricInfo, MonthRange } from '#contract/data/question'
import { type ColumnFigure, columnFigures, columnScales, type FormColumn, type FormNotice } from '#contract/data/reporting'
import type { Words } from '#contract/vocabulary'
import { columnName } from '#modules/administration/imports'
import { describeMetric, getSubject } from '#modules/data/analytics'
import { sharesAge } from './ageBands.ts'
import type { FormLayout } from './formLayout.ts'
import { type Heading, headingSeparator, isAttribute, readHeading, readHeadings } from './headings.ts'
import { canCount, findMentionedMeasure, type Measure, measuresFor, readDeclaredMeasures } from './measures.ts'
import { resolveTime, type Time } from './periods.ts'
import { readTotalTime } from './totalColumns.ts'

export interface ColumnPlan {
  binding: NonNullable<FormColumn['binding']>
  period: MonthRange
  figure: ColumnFigure
  /** The figure is divided by it: 10,000 for 万元, and 0.01 for a share that is written without its % sign. */
  divisor: number
  description: Words
}

/** Why a column stays empty. */
const obstacles = {
  time: { zh: '无法识别表头中的时间，请选择统计时间', en: 'the time in its heading is not understood. Choose its period' },
  future: { zh: '表头中的时间晚于所选月份，请改选月份', en: 'its period is after the chosen months. Choose later months' },
  total: {
    zh: '各分列的时间不连续、有重叠或不能相加，请在表样中用公式求和，或选择统计时间',
    en: 'the periods of its parts have gaps, overlap or cannot be added. Use a formula in the form, or choose its period',
  },
  scale: { zh: '表中有多个可能的计量单位，请选择计量单位', en: 'the form names several units that could apply. Choose its scale' },
  whole: {
    zh: '该列是其中一部分，所设指标却与总数相同，请在“设置各列”中添加筛选条件',
    en: 'it is a part, but is bound to the whole. Add a filter in “Bind columns”',
  },
}

/** Why a column is filled but should be checked. */
const doubts = {
  vague: { zh: '表头未写明起止时间', en: 'its heading does not give the exact period' },
  clipped: { zh: '只统计到所选的最后一个月', en: 'it is counted only up to the last chosen month' },
  stock: { zh: '该指标是月末数，不能累计', en: 'this metric is counted at the end of a month and does not accumulate' },
  previous: { zh: '上期只取与本期相同的天数', en: 'the previous period is cut to as many days' },
  nameless: { zh: '表头未写明指标', en: 'its heading names no metric' },
  group: { zh: '标题或左侧各列可能限定了统计对象', en: 'the title or a column to its left may narrow what is counted' },
  reports: { zh: '该指标只统计随手拍，不含便民服务办件', en: 'this metric counts residents’ reports, not service cases' },
  measure: { zh: '表中的计量单位可能与此不同', en: 'the form may mean another unit' },
  ages: {
    zh: '分界年龄与另一列重复统计，可在“设置各列”中修改年龄范围',
    en: 'another column also counts its first or last age. Change the range in “Bind columns”',
  },
  twin: { zh: '与左侧某列的数字完全相同', en: 'it has the same figures as a column to its left' },
}

const factors = { ONE: 1, THOUSAND: 1e3, TEN_THOUSAND: 1e4, MILLION: 1e6, HUNDRED_MILLION: 1e8 }

/** A bound column, with what it takes over from the columns to its left. */
interface Reading extends Pick<ColumnPlan, 'binding' | 'figure'> {
  column: FormColumn
  heading: Heading
  metric: MetricInfo
  time: Time
  isUnreadable: boolean
  isUnclearTotal: boolean
  /** The nearest declaration comes first. */
  measures: Measure[][]
  /** The units of the column that it is compared with, for a form that declares none. */
  baseMeasures: Measure[]
}

function readColumns(columns: readonly FormColumn[], layout: FormLayout | undefined, report: MonthRange): (Reading | undefined)[] {
  const texts = columns.map(({ heading }) => heading)
  const headings = readHeadings(texts, layout?.labels ?? [], columns.findIndex(({ kind }) => kind === 'UNIT') + 1)
  const readings: (Reading | undefined)[] = []
  for (const [n, heading] of headings.entries()) {
    const column = columns[n]
    if (!column?.binding) continue
    const { binding } = column
    // A column that the user renamed is still printed under the heading in the file.
    const printed = readHeading(layout?.headings[n]?.join(headingSeparator) ?? '')
    // After 本月 and 上月, a comparison is about 本月.
    const same = readings.filter((other) => isDeepStrictEqual(other?.binding, binding))
    const latest = same.map((other) => (other ? resolveTime(other.time, report).until : ''))
    const compared = heading.figure && same[latest.lastIndexOf(latest.toSorted().at(-1) ?? '')]
    const base = compared ?? readings[heading.base ?? -1] ?? headings[heading.base ?? -1]
    const baseMeasures = base?.measures.find((list) => list.some(({ noun }) => noun !== '%')) ?? []
    const total = column.period ? undefined : readTotalTime(n, columns, headings, report)
    const time = column.period ? { span: column.period } : (total ?? heading.time ?? printed.time)
    const inherited = heading.isPart && base?.figure === 'YEAR_EARLIER' ? base.figure : 'VALUE'
    readings[n] = {
      column,
      heading,
      binding,
      metric: describeMetric(getSubject(binding.subject), binding.metric),
      time: time ?? base?.time ?? { span: 'SELECTED' },
      isUnreadable: !column.period && (heading.isUnreadable || (time === undefined && base?.isUnreadable === true)),
      isUnclearTotal: total === null,
      baseMeasures,
      figure: column.figure ?? heading.figure ?? printed.figure ?? inherited,
      measures: [...heading.measures, ...printed.measures, heading.isNameless || heading.isPart ? baseMeasures : []],
    }
  }
  return readings
}

/** Returns undefined if the form names several units for this kind of figure. */
function chooseScale(
  { column: { scale }, metric, figure, measures, baseMeasures }: Reading,
  declared: Measure[],
): { divisor: number; unit: Words } | undefined {
  const isRate = metric.format === 'percent'
  if (isRate && /CHANGE|DIFFERENCE/.test(figure)) return { divisor: 0.01, unit: { zh: '个百分点', en: 'points' } }
  const lists = [...measures, declared, baseMeasures]
  if (isRate || figure.endsWith('CHANGE'))
    return { divisor: !scale && measuresFor('%', lists.flat()).length > 0 ? 0.01 : 1, unit: { zh: '%', en: '%' } }
  const found = lists.map((list) => measuresFor(metric.unit.zh, list)).find((list) => list.length > 0) ?? []
  if (!scale && new Set(found.map(({ factor }) => factor)).size > 1) return undefined
  const divisor = scale ? factors[scale] : (found[0]?.factor ?? 1)
  const zh = scale ? columnScales.words[scale].zh + metric.unit.zh : (found[0]?.text ?? '')
  return { divisor, unit: divisor === 1 ? metric.unit : { zh, en: `${divisor.toLocaleString('en-US')} ${metric.unit.en}`.trim() } }
}

/** Checks whether a count of members may mean a smaller group, as 女党员 does beside 发展党员 or on a form about 困难党员. */
function mayBeNarrowed({ binding, heading, column }: Reading, left: readonly FormColumn[], title: string): boolean {
  const base = left[heading.base ?? -1]
  if (heading.isPart && base !== undefined) {
    const before = left[(heading.base ?? 0) - 1]
    const mayBePart = before?.heading.includes('其中') === true && base.binding?.subject === 'organisations'
    const isStated = column.heading.includes('其中') ? !isAttribute(base.heading) && !mayBePart : base.binding?.metric === 'members'
    if (base.binding?.subject !== binding.subject || !isStated) return true
  }
  if (binding.subject !== 'members') return false
  const topic = /(发展|流动|流[出入]|困难|预备|老|女|退休|民族|农村|社区|企业|机关|青年|失联|优秀|新增)党员/.exec(title)?.[1]
  const group = left.findLast((each) => each.heading.includes('党员') && !each.heading.includes('其中') && !isAttribute(each.heading))
  return (
    (topic !== undefined && !column.heading.includes(topic)) ||
    (isAttribute(heading.names[0]) && group !== undefined && group.binding?.subject !== 'members')
  )
}

function hasDoubtfulMeasure({ column, heading, metric, figure }: Reading, divisor: number, notes: readonly string[]): boolean {
  if (column.scale || figure.endsWith('CHANGE')) return false
  const unit = metric.unit.zh
  if (heading.nouns.length > 0 && !heading.nouns.some((noun) => canCount(noun, unit))) return true
  if (measuresFor(unit, heading.measures.flat()).length > 0) return false
  // Forms in 万元 often give an average in 元.
  if (divisor > 1) return !metric.isAdditive
  const mentioned = [column.heading, ...notes].flatMap((text) => findMentionedMeasure(text) ?? [])
  return mentioned.some(({ noun }) => canCount(noun, unit))
}

/** Plans the columns that can be filled, by index, and says which are doubtful or stay empty. @param conditions each column's filters in words */
export function planColumns(
  columns: readonly FormColumn[],
  layout: FormLayout | undefined,
  report: MonthRange,
  conditions: readonly Words[][] = [],
): { plans: Map<number, ColumnPlan>; notices: FormNotice[] } {
  const { notes = [], title = '' } = layout ?? {}
  const declared = notes.flatMap(readDeclaredMeasures)
  const [plans, notices] = [new Map<number, ColumnPlan>(), [] as FormNotice[]]
  for (const [n, reading] of readColumns(columns, layout, report).entries()) {
    if (reading === undefined) continue
    const { column, heading, binding, metric, figure } = reading
    const notify = (zh: string, en: string) =>
      notices.push({
        column: n,
        message: { zh: `${columnName(n)} 列“${column.heading}”${zh}。`, en: `Column ${columnName(n)} “${column.heading}” ${en}.` },
      })
    const [months, scale] = [resolveTime(reading.time, report), chooseScale(reading, declared)]
    const isWhole = heading.isPart && !heading.isNameless && isDeepStrictEqual(binding, columns[heading.base ?? -1]?.binding)
    const obstacle = reading.isUnreadable
      ? 'time'
      : months.from > report.until
        ? 'future'
        : isWhole && !heading.time && !column.period
          ? 'whole'
          : undefined
    if (obstacle !== undefined || reading.isUnclearTotal || scale === undefined) {
      const { zh, en } = obstacles[obstacle ?? (reading.isUnclearTotal ? 'total' : 'scale')]
      notify(`未予填写：${zh}`, `is left empty: ${en}`)
      continue
    }
    const isStock = getSubject(binding.subject).isStock === true
    const period = { from: months.from, until: months.until > report.until ? report.until : months.until }
    const when = isStock
      ? { zh: `${formatMonth(period.until, 'zh')}末`, en: `end of ${period.until}` }
      : { zh: formatPeriod(period, 'zh'), en: formatPeriod(period, 'en') }
    const words = [metric.label, ...(conditions[n] ?? []), when, ...(figure === 'VALUE' ? [] : [columnFigures.words[figure]]), scale.unit]
    const description = { zh: words.map(({ zh }) => zh).join('，'), en: words.flatMap(({ en }) => en || []).join(', ') }
    const plan = { binding, period, figure, divisor: scale.divisor, description }
    // 合计 after 1月, 2月 and 3月 may also mean the whole year.
    const isSum = heading.time === undefined && /[合小总]计$/.test(column.heading) && isDeepStrictEqual(binding, columns[n - 1]?.binding)
    const found = [
      !column.period && (isStock ? heading.isBareYear : heading.isVague || heading.isMoment || isSum) && doubts.vague,
      period.until !== months.until && doubts.clipped,
      isStock && heading.isCumulative && doubts.stock,
      !isStock && figure.startsWith('PREVIOUS') && doubts.previous,
      heading.isNameless && (heading.figure === undefined || columns[n - 1]?.heading.includes('其中') === true) && doubts.nameless,
      binding.subject === 'reports' && !/随手拍|诉求|反映/.test(title + columns.map((each) => each.heading).join()) && doubts.reports,
      mayBeNarrowed(reading, columns.slice(0, n), title) && doubts.group,
      hasDoubtfulMeasure(reading, scale.divisor, notes) && doubts.measure,
      sharesAge(column, columns) && doubts.ages,
      plans.values().some((other) => isDeepStrictEqual([other.binding, other.description], [binding, description])) && doubts.twin,
    ].filter((doubt) => doubt !== false)
    if (found.length > 0 && !column.isConfirmed)
      notify(
        `按“${description.zh}”填写，请核对：${found.map(({ zh }) => zh).join('；')}`,
        `is filled with “${description.en}”. Check it: ${found.map(({ en }) => en).join('; ')}`,
      )
    plans.set(n, plan)
  }
  return { plans, notices }
}
