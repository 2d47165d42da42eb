import { TrendChart } from '../../shared/chart/TrendChart.tsx'
import { useT } from '../../shared/i18n.ts'
import { type Figure, type Overview, seriesOf } from '../../shared/portal/overview/figures.ts'

/** Chart of a figure over twelve months. */
export function MonthlyChart({ figure, overview }: { figure: Figure; overview: Overview }) {
  const t = useT()
  return (
    <TrendChart
      kind={figure === 'gatherings' ? 'count' : 'rate'}
      months={overview.series.map(({ month }) => month)}
      series={[{ name: t(`screen.line.${figure}`), colour: 'accent', values: seriesOf(figure, overview) }]}
    />
  )
}
