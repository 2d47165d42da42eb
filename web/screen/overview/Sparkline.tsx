interface SparklineProps {
  /** Oldest first; null for a month without data. */
  values: (number | null)[]
  /** The maximum of the y axis. */
  most: number
  /** True if the last month is incomplete. Its segment is then dashed. */
  unfinished: boolean
  /** Text alternative for screen readers. */
  label: string
}

const width = 110
const height = 40

/** Twelve-month sparkline with a zero baseline, no axes and a dot on the last point. Inherits the text colour. */
export function Sparkline({ values, most, unfinished, label }: SparklineProps) {
  const points = values.flatMap((value, index) =>
    value === null ? [] : [{ x: xPosition(index, values.length), y: height - (value / most) * height }],
  )
  const last = points.at(-1)
  if (last === undefined || !(most > 0)) return null
  const completePoints = unfinished ? points.slice(0, -1) : points
  const formatPoint = ({ x, y }: { x: number; y: number }) => `${x.toFixed(1)} ${y.toFixed(1)}`
  return (
    <svg className="line" viewBox={`-3 -4 ${width + 6} ${height + 8}`} preserveAspectRatio="none" role="img" aria-label={label}>
      <path className="line-area" d={`M${points.map(formatPoint).join('L')}V${height}H${points[0]?.x}z`} />
      {completePoints.length > 1 && <path d={`M${completePoints.map(formatPoint).join('L')}`} />}
      {unfinished && points.length > 1 && <path className="line-open" d={`M${points.slice(-2).map(formatPoint).join('L')}`} />}
      <path className="line-dot" d={`M${formatPoint(last)}h0.01`} />
    </svg>
  )
}

const xPosition = (index: number, count: number) => (count < 2 ? width : (index / (count - 1)) * width)
