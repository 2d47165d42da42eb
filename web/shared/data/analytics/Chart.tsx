import { type ReactElement, useEffect, useEffectEvent, useState } from 'react'
import type { ChartData } from '#contract/data/chartData'
import { useColours } from '../../appearance.ts'
import { useLanguage } from '../../i18n.ts'
import type { Colours } from '../../tokens.ts'

/** Lists the first values as text, for screen readers. */
const describe = ({ categories, series }: ChartData): string =>
  categories
    .slice(0, 40)
    .map(({ name }, n) => `${name}: ${series.map((each) => `${each.name} ${each.texts[n]}`).join(', ')}`)
    .join('; ')

interface ChartProps {
  data: ChartData
  /** The colours of the first series. */
  colourNames?: (keyof Colours)[]
  /** Called when a unit is clicked. */
  onOpenUnit?: ((unitId: string) => void) | undefined
}

/** Draws categories and series. The page gives `.answer-chart` its height. */
export function Chart({ data, colourNames, onOpenUnit }: ChartProps): ReactElement {
  const colours = useColours()
  const language = useLanguage()
  const [target, setTarget] = useState<HTMLDivElement | null>(null)
  const openUnit = useEffectEvent((unitId: string) => onOpenUnit?.(unitId))
  // Compared as JSON, so that a refetch with the same values does not redraw the chart.
  const content = JSON.stringify([data, colourNames ?? null])
  const isClickable = onOpenUnit !== undefined
  useEffect(() => {
    if (target === null) return undefined
    let isCurrent = true
    let dispose: (() => void) | undefined
    const onOpen = isClickable ? (unitId: string) => openUnit(unitId) : undefined
    const [drawn, names] = JSON.parse(content) as [ChartData, (keyof Colours)[] | null]
    const look = { colours, language, colourNames: names ?? undefined }
    void import('./drawChart.ts').then(
      ({ drawChart }) => (dispose = isCurrent ? drawChart(target, drawn, look, onOpen) : undefined),
      // Without a network the rest of the page stays usable.
      () => undefined,
    )
    return () => {
      isCurrent = false
      dispose?.()
    }
  }, [target, content, colours, language, isClickable])
  return <div className="chart answer-chart" data-kind={data.kind} role="img" aria-label={describe(data)} ref={setTarget} />
}
