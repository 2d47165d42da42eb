/** The ECharts data of a series with axes. A running period is drawn apart, so that its smaller count does not read as a fall. */
import type { Series } from '#contract/data/chartData'
import { hiddenMark } from '#contract/data/figures'

/** Lists a series' bars. A missing bar would read as zero, so a hidden figure gets a flat bar that shows its mark. A running one is hollow. */
export const toBars = ({ values, texts }: Series, colour: string, isLastRunning = false): (number | null | object)[] =>
  values.map((value, n) => {
    if (texts[n] === hiddenMark) return { value: 0, label: { show: true } }
    if (value === null || !isLastRunning || n < values.length - 1) return value
    return { value, itemStyle: { color: `${colour}26`, borderColor: colour, borderType: 'dashed', borderWidth: 1.5 } }
  })

/** Splits a series into the points of its line, and the point of a running period, which the line does not reach. */
export function toLinePoints({ values }: Series, isLastRunning = false): { line: Series['values']; running: Series['values'] } {
  const isRunning = (n: number) => isLastRunning && n === values.length - 1
  return {
    line: values.map((value, n) => (isRunning(n) ? null : value)),
    running: values.map((value, n) => (isRunning(n) ? value : null)),
  }
}

/** Returns an axis from 0 to 100% in even steps. ECharts scales it if the shares are small or exceed the whole. */
export function scaleOfShares(values: readonly (number | null)[]): { max?: number; interval?: number } {
  const most = Math.max(0, ...values.map(Number))
  return most === 0 || (most > 0.5 && most <= 1) ? { max: 1, interval: 0.25 } : {}
}
