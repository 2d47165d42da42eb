import { toTrendChart } from '#contract/data/chartData'
import { figureLabels } from '#contract/data/figures'
import type { Share } from '#contract/portal/rates'
import { Sparkline } from '../../shared/chart/Sparkline.tsx'
import { today } from '../../shared/dates.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { monthName, thisMonth } from '../gathering/month.ts'
import { formatCount, formatGatherings, formatPercent, seriesOf, shareOf } from '../../shared/portal/overview/figures.ts'
import type { Figure, Overview } from '../../shared/portal/overview/figures.ts'
import { labelOf, type Metric } from './metrics.ts'

interface CountersProps {
  overview: Overview
  open: Metric | null
  onOpen: (opening: Metric) => void
}

/**
 * The three monthly figures, each with its value on the same day last month and a twelve-month sparkline. Selecting one opens its details.
 */
export function Counters({ overview, open, onOpen }: CountersProps) {
  const t = useT()
  const month = monthName(overview.month, useLanguage())
  return (
    <section className="counters" aria-label={month}>
      {countersOf(overview).map(({ figure, value, unit }) => (
        <div key={figure} className={`counter counter-${figure}`}>
          <button type="button" aria-expanded={open === figure} onClick={() => onOpen(figure)} data-testid={`counter-${figure}`}>
            <span className="counter-name">
              {t(labelOf(figure, overview.month === thisMonth()))} <span className="quiet">{month}</span>
            </span>
            <span className="counter-value">
              <b>{value}</b> {value !== noValue && (unit === 'share' ? '%' : t('screen.unit.gatherings'))}
            </span>
            <LastMonthValue figure={figure} overview={overview} />
            <CounterNote figure={figure} overview={overview} />
          </button>
          <CounterSparkline figure={figure} overview={overview} />
          {figure === 'duties' && value !== noValue && <DutyBar measures={overview.measures} />}
        </div>
      ))}
    </section>
  )
}

const noValue = '—'

function countersOf({ measures, rates }: Overview) {
  const share = (rate: Share) => (rate === null ? noValue : formatPercent(rate.value))
  return [
    { figure: 'duties', value: share(shareOf('duties', rates)), unit: 'share' },
    { figure: 'gatherings', value: formatGatherings(measures.gatherings), unit: 'count' },
    { figure: 'attendance', value: share(rates.attendance), unit: 'share' },
  ] as const
}

/** Shows the value on the same day last month, because a mid-month figure means little without a comparison. */
function LastMonthValue({ figure, overview: { sameDay } }: { figure: Figure; overview: Overview }) {
  const t = useT()
  if (sameDay === null) return null
  const share = figure === 'gatherings' ? undefined : shareOf(figure, sameDay.rates)
  const value =
    share === undefined && sameDay.gatherings > 0
      ? `${formatCount(sameDay.gatherings)} ${t('screen.unit.gatherings')}`
      : share
        ? `${formatPercent(share.value)} %`
        : noValue
  return <span className="counter-before">{t('screen.counter.before', { value })}</span>
}

function CounterNote({ figure, overview: { measures, month } }: { figure: Figure; overview: Overview }) {
  const t = useT()
  const { dutiesMet, dutiesDue, dutiesMissed, present, expected } = measures
  if (figure !== 'duties' && measures.gatherings === 0) return <span className="counter-note">{t(figureLabels.noData)}</span>
  const note =
    figure === 'duties'
      ? t(month < thisMonth() ? 'screen.counter.endedDuties' : 'screen.counter.duties', {
          met: formatCount(dutiesMet),
          due: formatCount(dutiesDue),
          missed: formatCount(dutiesMissed),
        })
      : figure === 'attendance'
        ? t('screen.counter.attendance', { present: formatCount(present), expected: formatCount(expected) })
        : ''
  return note === '' ? null : <span className="counter-note">{note}</span>
}

/** Bar of met, open and missed duties. The note beside it gives the same numbers as text. */
function DutyBar({ measures: { dutiesMet, dutiesDue, dutiesMissed } }: { measures: Overview['measures'] }) {
  if (dutiesMet + dutiesDue + dutiesMissed === 0) return null
  return (
    <div className="bar" aria-hidden="true">
      <i className="bar-met" style={{ flexGrow: dutiesMet }} />
      <i className="bar-due" style={{ flexGrow: dutiesDue }} />
      <i className="bar-missed" style={{ flexGrow: dutiesMissed }} />
    </div>
  )
}

function CounterSparkline({ figure, overview }: { figure: Figure; overview: Overview }) {
  const t = useT()
  const { series } = overview
  const isRate = figure !== 'gatherings'
  const trend = { months: series.map(({ month }) => month), series: [{ name: '', values: seriesOf(figure, overview) }] }
  const values = toTrendChart({ ...trend, kind: isRate ? 'rate' : 'count' }, today(), useLanguage()).series[0]?.values ?? []
  const [first, last] = [series[0], series.at(-1)]
  if (first === undefined || last === undefined) return null
  const formatValue = (value: number | null | undefined) =>
    value === null || value === undefined ? t('screen.map.none') : isRate ? `${formatPercent(value)} %` : formatCount(value)
  const label = t('screen.counter.line', {
    from: first.month,
    first: formatValue(values[0]),
    to: last.month,
    last: formatValue(values.at(-1)),
  })
  return (
    <Sparkline
      values={values}
      most={isRate ? 1 : undefined}
      isLastRunning={last.month === thisMonth()}
      label={`${t(`screen.line.${figure}`)}: ${label}`}
    />
  )
}
