import type { ReactElement } from 'react'
import type { BoardChart } from '#contract/command/boards'
import { describePeriod, figureLabels, formatPeriod, hasHiddenFigures, unitOf } from '#contract/data/figures'
import { AnswerChart } from '../../shared/data/analytics/AnswerChart.tsx'
import { useLanguage, useT } from '../../shared/i18n.ts'

export function ChartPanel({ chart: { title, display, answer, isPending } }: { chart: BoardChart }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const metric = answer?.metrics[0]
  // A pie has no legend to name its unit.
  const unit = display === 'PIE' && metric ? unitOf(metric, language) : ''
  return (
    <section className="board-panel chart-panel" aria-label={t(title)}>
      <header>
        <h2>{t(title)}</h2>
        {answer && (
          <small>
            {answer.isStock ? describePeriod(answer, language) : formatPeriod(answer.period, language)}
            {unit !== '' && ` (${unit})`}
          </small>
        )}
      </header>
      {answer ? (
        <AnswerChart answer={answer} display={display} />
      ) : (
        <p className="answer-none" aria-busy={isPending}>
          {isPending ? t('boards.pending') : t(figureLabels.noData)}
        </p>
      )}
      {answer && !answer.isEmpty && hasHiddenFigures(answer) && <p className="answer-note">{t('boards.someHidden')}</p>}
    </section>
  )
}
