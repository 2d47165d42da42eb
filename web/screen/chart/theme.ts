/** The chart theme, built from the shared design tokens. */
import { dark, light, type Colours } from '../../shared/tokens.ts'
import type { Theme } from '../../shared/appearance.ts'

const colours: Record<Theme, Colours> = { light, dark }

/**
 * @param rem pixels per rem, so that chart text scales with the screen
 * @param fontFamily the page's font, which is used to measure text
 */
export function buildChartTheme(theme: Theme, rem: number, fontFamily: string) {
  const { accent, ink, ink2, ink3, late, line } = colours[theme]
  const textStyle = { color: ink2, fontFamily, fontSize: 1.125 * rem }
  return {
    // Two greys, one accent, one warning colour.
    color: [accent, ink3, late],
    textStyle,
    legend: { textStyle, itemWidth: rem, itemHeight: rem, itemGap: 1.5 * rem, icon: 'rect' },
    categoryAxis: { axisLine: { lineStyle: { color: line } }, axisTick: { show: false }, axisLabel: textStyle },
    valueAxis: { splitLine: { lineStyle: { color: line } }, axisLabel: textStyle },
    bar: { label: { ...textStyle, color: ink } },
  }
}
