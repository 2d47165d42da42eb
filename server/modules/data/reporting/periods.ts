/** Reads the period and the comparison that a heading names. Words such as 本月 refer to the report's last month, not to today. */
import { type MonthRange, questionLimits } from '#contract/data/question'
import type { ColumnFigure, ColumnPeriod } from '#contract/data/reporting'
import { toMonthNumber, toMonthText } from '#modules/data/analytics'
import { withArabicDigits } from '#rules'

export interface Time {
  /** Months count from 1. */
  span: ColumnPeriod | { first: number; last: number }
  year?: number | 'last' | undefined
}

export interface TimeReading {
  /** The text without the words that were read. */
  rest: string
  time: Time | undefined
  figure: ColumnFigure | undefined
  /** The words allow another reading, as 累计 does. */
  isVague: boolean
  /** It names only a year, which may mean all of it or the report's months. */
  isBareYear: boolean
  /** It names a moment, such as 年初, which only a stock has. */
  isMoment: boolean
  isCumulative: boolean
  /** It names a time that cannot be counted, such as 本周. */
  isUnreadable: boolean
}

const toNumber = (text = '') => (text === '元' ? 1 : Number(withArabicDigits(text)) || 0)
const month = '(1[0-2]|0?[1-9]|十[一二]?|[元一二三四五六七八九])'
const to = '[-—–−~至到]{1,2}'
const end = '[末底]?'

const spans: [RegExp, (first: number, last: number) => Time['span']][] = (
  [
    [`(?:1月?|自?年初)${to}(?:本月|本季度?|今)${end}|年初以来|自年初`, () => 'THIS_YEAR'],
    [`(?<!\\d)${month}(?:月?份?${to}${month})?月份?${end}`, (first, last) => ({ first, last: last || first })],
    ['前([二三23])季度', (count) => ({ first: 1, last: count * 3 })],
    [`上[个一]?季度?${end}`, () => 'LAST_QUARTER'],
    [`第?([1-4一二三四])(?:${to}([2-4二三四]))?季度${end}`, (first, last) => ({ first: first * 3 - 2, last: (last || first) * 3 })],
    ['上半年', () => ({ first: 1, last: 6 })],
    ['下半年', () => ({ first: 7, last: 12 })],
    [`上个?月份?${end}|(?<!上)本?月初|last month`, () => 'LAST_MONTH'],
    [`[本当]月份?${end}|月[末底]|this month`, () => 'THIS_MONTH'],
    [`[本当]季度?${end}|this quarter`, () => 'THIS_QUARTER'],
    ['本?年初', () => 'LAST_YEAR'],
    ['历年|历史(?=累计)|总(?=累计)', () => 'ALL_TIME'],
    [`(?:本|当|报告)期${end}|期末|现有|实有|目前`, () => 'SELECTED'],
  ] satisfies [string, (first: number, last: number) => Time['span']][]
).map(([source, read]) => [new RegExp(source, 'i'), read])

const otherTimes = /[本上每当]周|[今当本昨每]日|\d[日号]|[上中下]旬|[上下同]期|期初|以来|(?<![青中老少成])年(?![龄轻满])|月|季/

/** @param isPercent the heading's unit is % */
export function readTime(text: string, isPercent = false): TimeReading {
  let rest = text
  function take(pattern: RegExp): RegExpExecArray | null {
    const found = pattern.exec(rest)
    rest = rest.replace(pattern, '')
    return found
  }
  const yearly = take(/同比|[比较与](?:[上去]年度?(?![度末底])(?:同[期月])?|同期)(?:[相对]?比较?)?/)
  const previous = yearly ? null : take(/环比|[比较与]上(月|季度?|期)[末底]?(?:[相对]?比较?)?/)
  const change = (yearly ?? previous) ? (take(/(?:增长|增减|增加|净增|变化|变动)(?:幅度|[率额量数])?|增[幅速量]|±/)?.[0] ?? '') : ''
  const isDifference = !isPercent && /[额量数]$|^(增减|增加|净增|变化|变动|±)$/.test(change)
  const earlier = take(/(?:[上去]年度?|(20\d\d)年)?同([期月])/)
  let figure: ColumnFigure | undefined = earlier ? 'YEAR_EARLIER' : undefined
  if (yearly) figure = isDifference ? 'YEAR_DIFFERENCE' : 'YEAR_CHANGE'
  if (previous) figure = isDifference ? 'PREVIOUS_DIFFERENCE' : 'PREVIOUS_CHANGE'

  // A date cell that shows 2026年5月 is read as 2026-05 or 2026-05-01.
  rest = rest.replace(/(20\d\d)[-.](\d\d?)(?:-01)?(?![-.\d月])/, '$1年$2月').replace(/(20\d\d|[上去今])年初/, '$1年年初')
  const named = take(/(?:(20\d\d)(?:年|(?=$|\|))|([上去])一?年)度?(?:年?([末底])|(全年))?/)
  const year = named?.[1] === undefined ? (named ? 'last' : undefined) : Number(named[1])
  let span: Time['span'] | undefined
  for (const [pattern, read] of spans) {
    const found: RegExpExecArray | null = span === undefined ? take(pattern) : null
    if (found) span = read(toNumber(found[1]), toNumber(found[2]))
  }
  const thisYear = take(/[本今当全]年度?(?:以来|[末底])?|年[度内末底]|年(?=累计)|this year|year to date/i)
  const [until, cumulative] = [take(/截[至止]到?|至(?=累计)|止(?=累计|$|\|)/), take(/累计/)]
  const isBareYear = named !== null && span === undefined && !cumulative && (named[3] ?? named[4]) === undefined
  const hasNoStart = (until !== null || (cumulative !== null && span === undefined)) && !thisYear
  const isOneMonth = typeof span === 'object' ? span.first === span.last : span === 'THIS_MONTH' || span === 'LAST_MONTH'
  if (until && typeof span === 'object') span = { ...span, first: 1 }
  else if (until && (span === 'THIS_MONTH' || span === 'SELECTED')) span = 'THIS_YEAR'
  if (previous?.[1] === '月' || earlier?.[2] === '月') span ??= 'THIS_MONTH'
  if (previous?.[1]?.startsWith('季')) span ??= 'THIS_QUARTER'
  span ??= thisYear || cumulative ? 'THIS_YEAR' : named ? { first: 1, last: 12 } : undefined
  return {
    rest,
    time: span && { span, year },
    figure,
    isVague: isBareYear || hasNoStart || (cumulative !== null && isOneMonth) || earlier?.[1] !== undefined,
    isBareYear,
    isMoment: /[年月季度期][初末底](?![以至到])/.test(text),
    isCumulative: cumulative !== null,
    isUnreadable:
      otherTimes.test(rest) ||
      (until !== null && cumulative !== null && span === 'LAST_MONTH') ||
      (typeof span === 'object' && span.first > span.last),
  }
}

/** Returns the months of a column. They may lie after the report's. */
export function resolveTime({ span, year }: Time, report: MonthRange): MonthRange {
  const reportYear = Number(report.until.slice(0, 4))
  const shift = year === 'last' ? -12 : ((year ?? reportYear) - reportYear) * 12
  const last = toMonthNumber(report.until) + shift
  const [january, quarter] = [last - (last % 12), last - (last % 3)]
  const relative = {
    SELECTED: [toMonthNumber(report.from) + shift, last],
    THIS_MONTH: [last, last],
    LAST_MONTH: [last - 1, last - 1],
    THIS_QUARTER: [quarter, last],
    LAST_QUARTER: [quarter - 3, quarter - 1],
    THIS_YEAR: [january, last],
    LAST_YEAR: [january - 12, january - 1],
    ALL_TIME: [last - questionLimits.months + 1, last],
  } as const
  const [from, until] = typeof span === 'object' ? [january + span.first - 1, january + span.last - 1] : relative[span]
  return { from: toMonthText(from), until: toMonthText(until) }
}
