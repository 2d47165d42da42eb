import { useCallback } from 'react'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { useTheme } from '../../shared/appearance.ts'
import { monthName } from '../gathering/month.ts'
import type { Figure, Overview } from '../overview/figures.ts'
import { drawBars, type BarChartData } from './bars.ts'

export interface MonthlyChartProps {
  figure: Figure
  overview: Overview
}

/** Bar chart of a figure over twelve months. Lazy-loaded when the figure's details are opened. */
export default function MonthlyChart({ figure, overview }: MonthlyChartProps) {
  const t = useT()
  const language = useLanguage()
  const bars = barsOf(figure, overview).map(({ name, values }) => ({ name: t(`screen.bars.${name}`), values }))
  const data: BarChartData = { months: overview.series.map(({ month }) => monthName(month, language)), bars }
  const label = overview.series.map(
    ({ month }, index) => `${month}: ${bars.map(({ name, values }) => `${name} ${values[index]}`).join(', ')}`,
  )
  return <Chart shown={JSON.stringify(data)} label={label.join('; ')} />
}

/** @param shown the chart data as JSON, so that the chart is redrawn only when the content changes */
function Chart({ shown, label }: { shown: string; label: string }) {
  const theme = useTheme()
  const language = useLanguage()
  const draw = useCallback(
    (element: HTMLDivElement) => drawBars(element, JSON.parse(shown) as BarChartData, theme, language),
    [shown, theme, language],
  )
  return <div className="chart" role="img" aria-label={label} ref={draw} />
}

type Bar = 'met' | 'due' | 'missed' | 'gatherings' | 'present'

function barsOf(figure: Figure, { series, month: selectedMonth, measures }: Overview): { name: Bar; values: number[] }[] {
  if (figure === 'gatherings') return [{ name: 'gatherings', values: series.map(({ gatherings }) => gatherings) }]
  if (figure === 'attendance') return [{ name: 'present', values: series.map(({ present }) => present) }]
  return [
    { name: 'met', values: series.map(({ dutiesMet }) => dutiesMet) },
    { name: 'due', values: series.map(({ month }) => (month === selectedMonth ? measures.dutiesDue : 0)) },
    { name: 'missed', values: series.map(({ dutiesMissed }) => dutiesMissed) },
  ]
}
