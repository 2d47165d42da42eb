import { type ReactElement, type ReactNode, useState } from 'react'
import { formatFigure, unitOf } from '#contract/data/figures'
import type { Answer, Question } from '#contract/data/question'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { FigureCard } from '../../ui/KeyFigures.tsx'
import { Changes } from './Changes.tsx'
import { FigureDialog } from './FigureDialog.tsx'

interface FigureTileProps {
  question: Question
  answer: Answer
  /** The index of the metric whose total is shown. */
  metric: number
  children?: ReactNode
}

/** One key figure with its changes. A click opens its definition and records. */
export function FigureTile({ question, answer, metric: index, children }: FigureTileProps): ReactElement | null {
  const t = useT()
  const language = useLanguage()
  const [isOpen, setOpen] = useState(false)
  const [metric, total] = [answer.metrics[index], answer.rows.at(-1)]
  const figure = answer.isEmpty || answer.isPeriodEmpty ? { value: null } : total?.figures[index]
  if (metric === undefined || total === undefined || figure === undefined) return null
  return (
    <FigureCard
      title={t(metric.label)}
      value={formatFigure(figure, metric, language)}
      isEmpty={figure.value === null && !('isHidden' in figure)}
      unit={figure.value === null ? '' : unitOf(metric, language)}
      onClick={() => setOpen(true)}
    >
      <Changes figure={figure} metric={metric} compare={answer.compare} />
      {children}
      {isOpen && (
        <FigureDialog question={question} answer={answer} cell={{ keys: total.keys, metric: index }} onClose={() => setOpen(false)} />
      )}
    </FigureCard>
  )
}
