import type { ReactElement } from 'react'
import './sparkline.css'

interface SparklineProps {
  /** Oldest first; null for a month without data. */
  values: readonly (number | null)[]
  /** The top of the y axis; by default the largest value. */
  most?: number | undefined
  /** The last month is not over. It is then a pale dot that the line does not reach. */
  isLastRunning: boolean
  /** The text for screen readers. Without one, they skip the line. */
  label?: string
}

const [width, height] = [110, 40]

/** A line through monthly values, from a zero baseline and without axes. */
export function Sparkline({ values, most = Math.max(...values.map(Number)), isLastRunning, label }: SparklineProps): ReactElement | null {
  if (!(most > 0)) return null
  const xOf = (n: number) => (values.length < 2 ? width : (n / (values.length - 1)) * width).toFixed(1)
  const points = values.map((value, n) => (value === null ? undefined : `${xOf(n)} ${(height - (value / most) * height).toFixed(1)}`))
  const running = isLastRunning ? points.pop() : undefined
  const whole = points.filter((point) => point !== undefined)
  const line = `M${whole.join('L')}`
  const text = label === undefined ? { 'aria-hidden': true } : { role: 'img', 'aria-label': label }
  return (
    <svg className="sparkline" viewBox={`-3 -4 ${width + 6} ${height + 8}`} preserveAspectRatio="none" {...text}>
      {whole.length > 0 && (
        <>
          <path className="sparkline-area" d={`${line}V${height}H${xOf(points.findIndex(Boolean))}z`} />
          <path d={line} />
          <path className="sparkline-dot" d={`M${whole.at(-1)}h0.01`} />
        </>
      )}
      {running !== undefined && <path className="sparkline-dot" opacity={0.4} d={`M${running}h0.01`} />}
    </svg>
  )
}
