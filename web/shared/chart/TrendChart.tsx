import type { ReactNode } from 'react'
import { type Trend as Points, toTrendChart } from '#contract/data/chartData'
import { Chart } from '../data/analytics/Chart.tsx'
import { today } from '../dates.ts'
import { useLanguage } from '../i18n.ts'
import type { Colours } from '../tokens.ts'

export interface Trend extends Points {
  series: (Points['series'][number] & { colour: keyof Colours })[]
}

/** The monthly chart of the overviews. Without data it shows `empty`, and ECharts is not loaded. */
export function TrendChart({ empty, ...trend }: Trend & { empty?: ReactNode }): ReactNode {
  const data = toTrendChart(trend, today(), useLanguage())
  const hasData = data.series.some(({ values }) => values.some((value) => value !== null))
  return hasData ? <Chart data={data} colourNames={trend.series.map(({ colour }) => colour)} /> : empty
}
