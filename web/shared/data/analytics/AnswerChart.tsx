import { type ReactElement, useEffect, useEffectEvent, useState } from 'react'
import { figureLabels } from '#contract/data/figures'
import type { Answer, Question } from '#contract/data/question'
import { useColours } from '../../appearance.ts'
import { translate, useLanguage, useT } from '../../i18n.ts'
import { type ChartData, toChartData } from './chartData.ts'
import './translations.ts'

/** Lists the first values as text, for screen readers. */
const describe = ({ categories, series }: ChartData): string =>
  categories
    .slice(0, 40)
    .map(({ name }, n) => `${name}: ${series.map((each) => `${each.name} ${each.texts[n]}`).join(', ')}`)
    .join('; ')

/** Says what a chart leaves out of its answer. */
export const listChartNotes = ({ omitted, summed }: ChartData): string[] => [
  ...(omitted > 0 ? [translate('charts.omitted', { count: omitted })] : []),
  ...(summed.length > 0 ? [translate('charts.summed', { names: summed.join('、') })] : []),
]

interface AnswerChartProps {
  answer: Answer
  display: Question['display']
  /** Called when a unit is clicked. */
  onOpenUnit?: ((unitId: string) => void) | undefined
}

/** The chart of an answer, for the console and the big screen. Without data, ECharts is not loaded. */
export function AnswerChart({ answer, display, onOpenUnit }: AnswerChartProps): ReactElement {
  const t = useT()
  const colours = useColours()
  const language = useLanguage()
  const [target, setTarget] = useState<HTMLDivElement | null>(null)
  const openUnit = useEffectEvent((unitId: string) => onOpenUnit?.(unitId))
  const data = toChartData(answer, display, language)
  // Compared as JSON, so that a refetch with the same values does not redraw the chart.
  const content = JSON.stringify(data)
  const isClickable = onOpenUnit !== undefined
  useEffect(() => {
    if (target === null) return undefined
    let isCurrent = true
    let dispose: (() => void) | undefined
    const onOpen = isClickable ? (unitId: string) => openUnit(unitId) : undefined
    void import('./drawChart.ts').then(
      ({ drawChart }) => (dispose = isCurrent ? drawChart(target, JSON.parse(content) as ChartData, colours, language, onOpen) : undefined),
      // Without a network the rest of the page stays usable.
      () => undefined,
    )
    return () => {
      isCurrent = false
      dispose?.()
    }
  }, [target, content, colours, language, isClickable])
  const notes = listChartNotes(data)
  const hasValues = !answer.isEmpty && data.series.some(({ values }) => values.some((value) => value !== null))
  if (!hasValues)
    return (
      <p className="answer-none">
        {t(answer.rows.some(({ figures }) => figures[0]?.isHidden) ? figureLabels.hiddenNote : figureLabels.noData)}
      </p>
    )
  return (
    <>
      <div className="chart answer-chart" data-kind={data.kind} role="img" aria-label={describe(data)} ref={setTarget} />
      {notes.length > 0 && <p className="answer-note">{notes.join('　')}</p>}
    </>
  )
}
