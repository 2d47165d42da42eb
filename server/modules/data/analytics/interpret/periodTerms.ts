/** The ways to name a period or a comparison. */
import { formatPeriod } from '#contract/data/figures'
import { type Comparison, comparisons, questionLimits, relativePeriods } from '#contract/data/question'
import { lastDayOf, type Months, toMonthNumber, toMonthRange } from '../months.ts'
import { type Match, meaningOf, numeral, pattern, phrases, type Term, toNumber, words } from './terms.ts'

const relativeNames: Record<(typeof relativePeriods)[number], string> = {
  THIS_MONTH: '这个月|这月|当月|本月份',
  LAST_MONTH: '上个月|上月底|上月份',
  THIS_QUARTER: '这个季度|这季度|本季',
  LAST_QUARTER: '上个季度|上一季度',
  THIS_YEAR: '今年|本年度|今年以来|年初以来|年初至今|全年|年内',
  LAST_YEAR: '去年|上年度|上一年|去年底|去年全年|上年末',
  LAST_12_MONTHS: '近一年|最近一年|过去一年|一年来|最近12个月|近十二个月',
}

const to = '(?:至|到|[~—–-]| to )'
const yearSource = '(20\\d\\d年?|二[〇零][〇零一二三四五六七八九]{2}年|[今本去上前]年)度?'
const yearsAgo: Record<string, number> = { 今: 0, 本: 0, 去: 1, 上: 1, 前: 2 }

/** Parts of a year: the first and last month, and the month that must have begun for this year to be meant. */
const yearParts: [string, (first: number, second: number) => [first: number, last: number, begun?: number]][] = [
  [`${numeral}${to}${numeral}月份?`, (first, last) => [first, last, last]],
  [`[前头]${numeral}个?月`, (count) => [1, count, count]],
  [`[前头]${numeral}个?季度`, (count) => [1, count * 3, count * 3 - 2]],
  [`第?${numeral}${to}第?${numeral}季度`, (first, last) => [first * 3 - 2, last * 3, last * 3 - 2]],
  [`第?${numeral}季度`, (quarter) => [quarter * 3 - 2, quarter * 3]],
  ['q([1-4])', (quarter) => [quarter * 3 - 2, quarter * 3]],
  [`${numeral}月份?`, (month) => [month, month]],
  ['元月份?', () => [1, 1]],
  ['上半年', () => [1, 6]],
  ['下半年', () => [7, 12]],
]
const withoutGroups = (source: string) => source.replaceAll(/\((?!\?)/g, '(?:')
const partSource = withoutGroups(`(${yearParts.map(([source]) => source).join('|')})`)
/** A group that matches one year, part of a year or month. */
const span = `((?:20\\d\\d[-./]\\d\\d?(?![\\d月])|${withoutGroups(yearSource)}(?:的?${partSource}|全年)?|${partSource}|[本上]个?月)(?:年?[底末]|\\d\\d[日号])?)`

/** Reads a `span`. Without a year, it is the latest one that has begun: in January, 11月 is last year's. */
function readSpan(text: string, now: number, defaultYear?: number): Months | undefined {
  if (/^[本上]个?月[底末]?$/.test(text)) return text.startsWith('本') ? { from: now, until: now } : { from: now - 1, until: now - 1 }
  const thisYear = Math.floor(now / 12)
  const [, yearText, part = '', day] =
    new RegExp(`^(?:${yearSource})?的?(${partSource})?(?:全年)?(?:年?[底末]|(\\d\\d)[日号])?$`).exec(
      text.replace(/^(\d{4})[-./](\d+)/, '$1年$2月'),
    ) ?? []
  if (yearText === undefined && part === '') return undefined
  const ago = yearsAgo[yearText?.[0] ?? '']
  const named = yearText === undefined ? defaultYear : ago === undefined ? toNumber(yearText.slice(0, 4)) : thisYear - ago
  const [first = 1, last = 12, begun = first] = yearParts.flatMap(([source, read]) => {
    const groups = new RegExp(`^${source}$`).exec(part)
    return groups === null ? [] : read(toNumber(groups[1]), toNumber(groups[2]))
  })
  if (first < 1 || last > 12) return undefined
  const year = named ?? (thisYear * 12 + begun - 1 > now ? thisYear - 1 : thisYear)
  const months = { from: year * 12 + first - 1, until: year * 12 + last - 1 }
  // Facts are counted by month, so only a month's last day can be named.
  return day === undefined || lastDayOf(months.until).endsWith(day) ? months : undefined
}

const compared = (comparison: Comparison): Match => ({
  comparison,
  meaning: meaningOf('对比', 'Comparison', comparisons.words[comparison]),
})
const change = '(?:是?(?:多|增加)了?还是(?:少|减少)|增[加长减]|减少|下降|上升|提高|变化|[多少](?![少数])|[高低](?=了|多少|$))?率?'
const against = (time: string) => `(?:[与和跟同]${time}(?:相比|对比|比较|比)|(?:对比|相比|比|较)${time})${change}`

/** @param now the current month's number */
export function periodTerms(now: number): Term[] {
  const january = now - (now % 12)
  function range(from: number | undefined, until: number | undefined): Match | undefined {
    if (from === undefined || until === undefined || from > until || from > now || Math.min(until, now) - from >= questionLimits.months)
      return undefined
    const period = toMonthRange({ from, until: Math.min(until, now) })
    return { period, meaning: meaningOf('时间', 'Period', { zh: formatPeriod(period, 'zh'), en: formatPeriod(period, 'en') }) }
  }
  function between(start: string, end: string): Match | undefined {
    const yearOf = (text: string) => Math.floor((readSpan(text, now)?.from ?? 0) / 12)
    const year = yearOf(new RegExp(`^${yearSource}`).test(start) ? start : end)
    return /[日号底末]$/.test(start) ? undefined : range(readSpan(start, now, year)?.from, readSpan(end, now, year)?.until)
  }
  const recent = (unit: string) => `(?:最?近|过去|这(?![一1])|last )${numeral} ?(?:${unit})(?:以?来|内)?`
  return [
    ...relativePeriods.flatMap((period) => {
      const label = relativePeriods.words[period]
      return words(`${label.zh}|${label.en}|${relativeNames[period]}`, { period, meaning: meaningOf('时间', 'Period', label) })
    }),
    pattern('(?:截[至止]到?)?(?:目前|当前|现在|现有|至今|now)(?:为止)?|截[至止]到?今[天日]', () => ({
      meaning: meaningOf('时间', 'Period', { zh: '截至目前', en: 'Until today' }),
    })),
    ...words('累计', { defaultPeriod: toMonthRange({ from: now - questionLimits.months + 1, until: now }) }),
    pattern(span, ([text = '']) => (/[日号]$/.test(text) ? undefined : range(readSpan(text, now)?.from, readSpan(text, now)?.until))),
    pattern(`[从自]?${span}${to}${span}`, ([start = '', end = '']) => between(start, end)),
    pattern(`[从自]?${span}(?:年?初)?(?:以来|至今|到现在|起)`, ([text = '']) =>
      /[日号底末]$/.test(text) ? undefined : range(readSpan(text, now)?.from, now),
    ),
    pattern('从?年初到(?:现在|目前)', () => range(january, now)),
    pattern(`(?:截[至止]到?|年初[至到]|到)${span}(?:为止)?`, ([text = '']) => {
      const until = readSpan(text, now)?.until
      return until === undefined ? undefined : range(until - (until % 12), until)
    }),
    pattern(recent('个?月|months'), ([count]) => range(now - toNumber(count) + 1, now)),
    pattern(recent('个?季度'), ([count]) => range(now - (now % 3) - 3 * (toNumber(count) - 1), now)),
    pattern(recent('年|years'), ([count]) => range(toNumber(count) === 1 ? now - 11 : january - 12 * (toNumber(count) - 1), now)),
    pattern('上上个?月', () => range(now - 2, now - 2)),
    // The number of years is open, so each gets its own figure.
    ...words('近几年|最近几年|这几年|近年来|这些年', { dimension: 'year' }),
    pattern('(?:最?近|过去)半年[来内]?', () => range(now - 5, now)),
    pattern('十([三四五])五(?:期间|时期)?', ([plan]) => range((2001 + 5 * toNumber(plan)) * 12, (2006 + 5 * toNumber(plan)) * 12 - 1)),
    pattern('十([三四五])五以来', ([plan]) => range((2001 + 5 * toNumber(plan)) * 12, now)),
    // From the month of the congress. 十八大 lies further back than the longest period.
    pattern('自?(?:党的)?(十九|二十)大以来', ([congress]) => range(toMonthNumber(congress === '十九' ? '2017-10' : '2022-10'), now)),
    // A comparison beside another period, and a period of its own otherwise.
    ...words('去年同期|上年同期', { ...range(january - 12, now - 12), comparison: 'lastYear' }),
    ...comparisons.flatMap((each) => phrases([comparisons.words[each].en], compared(each))),
    pattern(`同比${change}|${against('[去上]年(?:同期)?')}|(?:compared with|compared to|vs) last year|yoy`, () => compared('lastYear')),
    pattern(`环比${change}`, () => compared('previous')),
    pattern(`${against('上个?月')}|compared (?:with|to) last month|month on month`, () => ({
      ...compared('previous'),
      defaultPeriod: 'THIS_MONTH',
    })),
    pattern(against('上个?季度'), () => ({ ...compared('previous'), defaultPeriod: 'THIS_QUARTER' })),
    pattern(`${against('(?:年初|[去上]年年?[底末])')}(?:净增)?|净增`, () => ({ ...compared('previous'), defaultPeriod: 'THIS_YEAR' })),
  ]
}
