/** Draws monthly bar charts as SVG, which stays sharp on large displays. */
import { BarChart } from 'echarts/charts'
import { GridComponent, LegendComponent } from 'echarts/components'
import { init, use } from 'echarts/core'
import { SVGRenderer } from 'echarts/renderers'
import type { Language } from '../../shared/i18n.ts'
import type { Theme } from '../../shared/appearance.ts'
import { buildChartTheme } from './theme.ts'

use([BarChart, GridComponent, LegendComponent, SVGRenderer])

/** Chart data. Several series are stacked; a single series has a value label above each bar. */
export interface BarChartData {
  months: string[]
  bars: { name: string; values: number[] }[]
}

/** Compact formats (2.4万, 24K) that fit the width of a bar. */
const compact = {
  zh: new Intl.NumberFormat('zh-CN', { notation: 'compact', maximumFractionDigits: 1 }),
  en: new Intl.NumberFormat('en', { notation: 'compact', maximumFractionDigits: 1 }),
}

/**
 * Draws the chart, and redraws it when the width changes, because the font size scales with the screen.
 * @returns a cleanup function
 */
export function drawBars(element: HTMLElement, data: BarChartData, theme: Theme, language: Language): () => void {
  const draw = () => {
    const { fontSize, fontFamily } = getComputedStyle(document.documentElement)
    const chart = init(element, buildChartTheme(theme, Number.parseFloat(fontSize), fontFamily), { renderer: 'svg' })
    chart.setOption(buildChartOptions(data, compact[language]))
    return chart
  }
  let chart = draw()
  let width = element.clientWidth
  const watcher = new ResizeObserver(() => {
    if (element.clientWidth === width) return
    width = element.clientWidth
    chart.dispose()
    chart = draw()
  })
  watcher.observe(element)
  return () => {
    watcher.disconnect()
    chart.dispose()
  }
}

function buildChartOptions({ months, bars }: BarChartData, short: Intl.NumberFormat) {
  const several = bars.length > 1
  return {
    animation: false,
    legend: several ? { top: 0, left: 0 } : { show: false },
    grid: { left: 0, right: 0, top: several ? '18%' : '12%', bottom: 0, outerBoundsMode: 'same' as const },
    xAxis: { type: 'category' as const, data: months },
    yAxis: { type: 'value' as const, show: several, splitNumber: 3, axisLabel: { formatter: (value: number) => short.format(value) } },
    series: bars.map(({ name, values }) => ({
      type: 'bar' as const,
      name,
      stack: 'all',
      silent: true,
      barWidth: '56%',
      label: { show: !several, position: 'top' as const, formatter: ({ value }: { value: unknown }) => short.format(Number(value)) },
      emphasis: { disabled: true },
      data: values,
    })),
  }
}
