import type { ReactElement } from 'react'
import { type ChartData, toChartData } from '#contract/data/chartData'
import { figureLabels } from '#contract/data/figures'
import type { Answer, Question } from '#contract/data/question'
import { translate, useLanguage, useT } from '../../i18n.ts'
import { Chart } from './Chart.tsx'
import './translations.ts'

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
  const language = useLanguage()
  const data = toChartData(answer, display, language)
  const notes = listChartNotes(data)
  const hasValues = !answer.isEmpty && data.series.some(({ values }) => values.some((value) => value !== null))
  if (!hasValues)
    return (
      <p className="answer-none">
        {t(answer.rows.some(({ figures }) => figures[0]?.isHidden) ? 'charts.partsHidden' : figureLabels.noData)}
      </p>
    )
  return (
    <>
      <Chart data={data} onOpenUnit={onOpenUnit} />
      {notes.length > 0 && <p className="answer-note">{notes.join('　')}</p>}
    </>
  )
}
