/** Draws an answer with ECharts, on a page or into a PNG. Import this file lazily. */
import { BarChart, LineChart, PieChart } from 'echarts/charts'
import { GraphicComponent, GridComponent, LegendComponent, TitleComponent, TooltipComponent } from 'echarts/components'
import { type EChartsCoreOption, init, use } from 'echarts/core'
import { CanvasRenderer, SVGRenderer } from 'echarts/renderers'
import { type ChartData, type Series } from '#contract/data/chartData'
import { withoutYear } from '#contract/data/figures'
import type { Language } from '../../i18n.ts'
import { type Colours, light } from '../../tokens.ts'
import { fade, ringOptions } from './screenChartOptions.ts'
import { scaleOfShares, toBars, toLinePoints } from './seriesOptions.ts'
import { type Box, tileMapElements } from './tileMapOptions.ts'

use([
  BarChart,
  LineChart,
  PieChart,
  GraphicComponent,
  GridComponent,
  LegendComponent,
  TitleComponent,
  TooltipComponent,
  CanvasRenderer,
  SVGRenderer,
])

export interface ChartStyle {
  colours: Colours
  language: Language
  fontSize: number
  fontFamily: string
  /** The colours of the first series. */
  colourNames?: readonly (keyof Colours)[] | undefined
}

/** After the theme's own colour. They can be told apart on light and dark grounds. */
const palette = ['#e0a030', '#3f86e0', '#3aa874', '#9272d8', '#e2794a', '#36aebb', '#c968a4', '#8793a4', '#a3a83c', '#b08060', '#5b68c0']

/** Only the big screen's colours have a glow. */
const isScreen = (colours: Colours) => 'glow' in colours

function seriesColours({ colours, colourNames }: ChartStyle): string[] {
  if (colourNames !== undefined) return [...colourNames.map((name) => colours[name]), ...palette]
  return isScreen(colours) ? [colours.accent, colours.gold, ...palette.slice(1)] : [colours.accent, ...palette]
}

/** ECharts reads braces in a text as markup. */
const plain = (text: string) => text.replaceAll('{', '(').replaceAll('}', ')')

function axisOptions(
  { kind, categories, series, isLastRunning }: ChartData,
  { top, width, height }: Box,
  style: ChartStyle,
  textStyle: object,
): object {
  const { colours, language, fontSize } = style
  const isRate = ({ format }: Series) => format === 'percent'
  const valueAxis = (isShare: boolean, n: number) => ({
    type: 'value',
    splitNumber: 4,
    ...(isShare && scaleOfShares(series.filter(isRate).flatMap(({ values }) => values))),
    ...(series.every(({ format }) => format === 'count') && { minInterval: 1 }),
    splitLine: { show: n === 0, lineStyle: { color: colours.line, type: 'dashed' } },
    axisLabel: {
      ...textStyle,
      hideOverlap: true,
      formatter: (value: number) => value.toLocaleString(language, isShare ? { style: 'percent' } : { notation: 'compact' }),
    },
  })
  const axes = [...new Set(series.map(isRate))]
  const names = categories.map(({ name }) => plain(name))
  const isTime = names.every((name) => /^\d{4}/.test(name))
  // Long names are read more easily beside their bars than slanted below them.
  const isCrowded =
    !isTime && Math.max(...names.map(({ length }) => length)) * fontSize * (language === 'zh' ? 1.1 : 0.6) * names.length > width * 0.85
  // The legend and the value axis take about four lines.
  const fitsSideways = names.length * series.length <= 13 && (names.length + 4) * fontSize <= height
  const isSideways = kind === 'BAR' && isCrowded && fitsSideways && axes.length === 1
  const categoryAxis = {
    type: 'category',
    data: names,
    inverse: isSideways,
    axisLine: { lineStyle: { color: colours.line } },
    axisLabel: {
      ...textStyle,
      ...(isTime
        ? { formatter: (name: string, n: number) => (n === 0 ? name : withoutYear(name)), hideOverlap: true, showMaxLabel: true }
        : { width: (isSideways && language === 'en' ? 11 : 9) * fontSize, overflow: 'truncate' }),
      ...(!isTime && names.length <= 30 && { interval: 0 }),
      ...(isCrowded && !isSideways && { rotate: 40 }),
    },
  }
  const hasLabels = kind === 'BAR' && !isTime && names.length * series.length <= 20
  const colourOf = (n: number) => seriesColours(style)[n] ?? colours.accent
  const fillOf = (n: number, alphas: [string, string]) => isScreen(colours) && { color: fade(colourOf(n), alphas, isSideways) }
  // It has the name of its line, and so the same colour and legend entry.
  const runningPoints = (kind === 'LINE' && isLastRunning ? series : []).map((each) => ({
    name: plain(each.name),
    type: 'line',
    data: toLinePoints(each, true).running,
    yAxisIndex: axes.indexOf(isRate(each)),
    symbol: 'emptyCircle',
    symbolSize: 10,
    showAllSymbol: true,
    tooltip: { show: false },
  }))
  const wholeSeries = series.map((each, n) => ({
    name: plain(each.name),
    data: kind === 'BAR' ? toBars(each, colourOf(n), isLastRunning) : toLinePoints(each, isLastRunning).line,
    yAxisIndex: axes.indexOf(isRate(each)),
    tooltip: { valueFormatter: (_value: unknown, index: number) => each.texts[index] },
    ...(kind === 'LINE'
      ? {
          type: 'line',
          symbol: ['circle', 'diamond', 'triangle', 'rect'][n % 4],
          symbolSize: 7,
          showAllSymbol: isTime || 'auto',
          lineStyle: { width: 2.5, type: n % 2 === 0 ? 'solid' : 'dashed' },
          areaStyle: (n === 0 && fillOf(n, ['59', '00'])) || undefined,
        }
      : { type: 'bar', barMaxWidth: 2 * fontSize, itemStyle: { borderRadius: 2, ...fillOf(n, ['ff', '4d']) } }),
    label: {
      ...textStyle,
      show: hasLabels,
      position: isSideways ? 'right' : 'top',
      // The labels of a pair of bars move apart, so that 15 and 15 do not read as 1515.
      offset: [isSideways || series.length !== 2 ? 0 : (n - 0.5) * 0.4 * fontSize, 0],
      formatter: ({ dataIndex }: { dataIndex: number }) => each.texts[dataIndex],
    },
    labelLayout: { hideOverlap: true },
  }))
  return {
    grid: { left: 0, right: isSideways ? 4 * fontSize : fontSize, top: top + 2.6 * fontSize, bottom: 0, outerBoundsMode: 'same' },
    xAxis: isSideways ? axes.map(valueAxis) : categoryAxis,
    yAxis: isSideways ? categoryAxis : axes.map(valueAxis),
    series: [...wholeSeries, ...runningPoints],
  }
}

function pieOptions(
  { categories, series: [first] }: ChartData,
  box: Box,
  { colours }: ChartStyle,
  textStyle: { fontSize: number },
): object {
  const data = categories.flatMap(({ name }, index) =>
    first?.values[index] ? [{ name: plain(name), value: first.values[index], text: first.texts[index] }] : [],
  )
  if (isScreen(colours)) return ringOptions(data, box, textStyle, colours.gold)
  const describe = (slice: { data: (typeof data)[number] }) => `${slice.data.name} ${slice.data.text}`
  return {
    series: [
      {
        type: 'pie',
        top: box.top,
        radius: ['36%', '60%'],
        data,
        label: { ...textStyle, overflow: 'none', formatter: describe },
        tooltip: { formatter: describe },
      },
    ],
  }
}

function buildOptions(data: ChartData, box: Box, style: ChartStyle, onOpen?: (unitId: string) => void): EChartsCoreOption {
  const { colours, fontSize, fontFamily } = style
  const textStyle = { color: colours.ink2, fontFamily, fontSize }
  const hasAxes = data.kind === 'BAR' || data.kind === 'LINE'
  return {
    animation: false,
    color: seriesColours(style),
    legend: { show: hasAxes, type: 'scroll', top: box.top, right: 0, textStyle, itemHeight: 0.8 * fontSize, selectedMode: false },
    // The content security policy forbids the inline styles of an HTML tooltip.
    tooltip: { trigger: hasAxes ? 'axis' : 'item', renderMode: 'richText', confine: true, backgroundColor: colours.surface, textStyle },
    ...(hasAxes
      ? axisOptions(data, box, style, textStyle)
      : data.kind === 'PIE'
        ? pieOptions(data, box, style, textStyle)
        : { graphic: tileMapElements(data, box, style, onOpen) }),
  }
}

/**
 * Draws the chart in the element's font, and again when the element is resized.
 * @param onOpen called when a unit is clicked
 * @returns a cleanup function
 */
export function drawChart(
  element: HTMLElement,
  data: ChartData,
  look: Pick<ChartStyle, 'colours' | 'language' | 'colourNames'>,
  onOpen?: (unitId: string) => void,
): () => void {
  const chart = init(element, null, { renderer: 'svg' })
  chart.on('click', 'series', ({ name }) => {
    const unitId = data.categories.find((category) => plain(category.name) === name)?.unitId
    if (unitId !== undefined) onOpen?.(unitId)
  })
  const observer = new ResizeObserver(() => {
    const font = getComputedStyle(element)
    const style = { ...look, fontSize: Number.parseFloat(font.fontSize), fontFamily: font.getPropertyValue('font-family') }
    chart.resize()
    chart.setOption(buildOptions(data, { top: 0, width: element.clientWidth, height: element.clientHeight }, style, onOpen), true)
  })
  observer.observe(element)
  return () => {
    observer.disconnect()
    chart.dispose()
  }
}

/** Renders a chart with its title on white, 2400 pixels wide. */
export async function renderPng(data: ChartData, title: string, subtitle: string, language: Language): Promise<Blob> {
  const [width, height, margin, heading] = [1140, 640, 30, 72]
  const style = { colours: light, language, fontSize: 15, fontFamily: getComputedStyle(document.body).getPropertyValue('font-family') }
  const chart = init(document.createElement('div'), null, { renderer: 'canvas', width, height, devicePixelRatio: 2 })
  const { fontFamily } = style
  chart.setOption({
    ...buildOptions(data, { top: heading, width, height: height - heading }, style),
    title: {
      text: plain(title),
      subtext: plain(subtitle),
      top: 0,
      textStyle: { color: light.ink, fontSize: 24, fontFamily },
      subtextStyle: { color: light.ink2, fontSize: 14, fontFamily },
    },
  })
  const canvas = Object.assign(document.createElement('canvas'), { width: 2 * (width + 2 * margin), height: 2 * (height + 2 * margin) })
  const context = canvas.getContext('2d')
  if (context !== null) {
    context.fillStyle = light.surface
    context.fillRect(0, 0, canvas.width, canvas.height)
    context.drawImage(chart.renderToCanvas({ pixelRatio: 2 }), 2 * margin, 2 * margin)
  }
  chart.dispose()
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob === null ? reject(new Error('the picture is empty')) : resolve(blob))),
  )
}
