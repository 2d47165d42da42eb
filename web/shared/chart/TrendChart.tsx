import { type ReactNode, useEffect, useState } from 'react'
import { useColours } from '../appearance.ts'
import { useLanguage } from '../i18n.ts'
import { formatPercent } from '../portal/overview/figures.ts'
import type { Trend } from './drawTrend.ts'

export type { Trend }

/** Lists the values as text, for screen readers. */
function describe({ kind, months, series }: Trend): string {
  const format = (value: number | null) => (value === null ? '—' : kind === 'rate' ? `${formatPercent(value)}%` : value)
  return months
    .map((month, n) => `${month}: ${series.map(({ name, values }) => `${name} ${format(values[n] ?? null)}`).join(', ')}`)
    .join('; ')
}

/** The monthly chart of the console and the big screen. Without data it shows `empty`, and ECharts is not loaded. */
export function TrendChart({ empty, ...trend }: Trend & { empty?: ReactNode }): ReactNode {
  const colours = useColours()
  const language = useLanguage()
  const [target, setTarget] = useState<HTMLDivElement | null>(null)
  // Compared as JSON, so that a refetch with the same values does not redraw the chart.
  const content = JSON.stringify(trend)
  useEffect(() => {
    if (target === null) return undefined
    let isCurrent = true
    let dispose: (() => void) | undefined
    void import('./drawTrend.ts').then(
      ({ drawTrend }) => (dispose = isCurrent ? drawTrend(target, JSON.parse(content) as Trend, colours, language) : undefined),
      // Without a network the rest of the page stays usable.
      () => undefined,
    )
    return () => {
      isCurrent = false
      dispose?.()
    }
  }, [target, content, colours, language])
  const hasData = trend.series.some(({ values }) => values.some((value) => value !== null && (value > 0 || trend.kind === 'rate')))
  return hasData ? <div className="chart" role="img" aria-label={describe(trend)} ref={setTarget} /> : empty
}
