/** Shows an answer as a table or chart, alone or in a card. */
import { Breadcrumb, Card, Empty } from 'antd'
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import { blankEmptyRows, describePeriod, figureLabels, hasHiddenFigures, hasRoundedFigures } from '#contract/data/figures'
import type { Answer, Question } from '#contract/data/question'
import { AnswerChart } from '../../../shared/data/analytics/AnswerChart.tsx'
import type { CellAddress } from '../../../shared/data/analytics/questions.ts'
import { useAnswer } from '../../../shared/data/analytics/useAnswer.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { AnswerBoundary } from './AnswerBoundary.tsx'
import { FigureDialog } from './FigureDialog.tsx'
import { analysisPath } from './links.ts'
import { PivotTable } from './PivotTable.tsx'

interface AnswerViewProps {
  question: Question
  answer: Answer
  onOpenUnit?: ((unitId: string) => void) | undefined
  /** Shows the table below a chart. */
  withTable?: boolean
}

export function AnswerView({ question, answer: counted, onOpenUnit, withTable = false }: AnswerViewProps): ReactElement {
  const t = useT()
  const [cell, setCell] = useState<CellAddress>()
  const answer = blankEmptyRows(counted)
  const isTable = question.display === 'TABLE'
  if (answer.isEmpty)
    return (
      <Empty image={Empty.PRESENTED_IMAGE_SIMPLE} description={question.selection ? t('analytics.noneSelected') : t(figureLabels.noData)} />
    )
  return (
    <>
      {!isTable && <AnswerChart answer={answer} display={question.display} onOpenUnit={onOpenUnit} />}
      {(isTable || withTable) && <PivotTable answer={answer} onOpenFigure={setCell} onOpenUnit={onOpenUnit} />}
      {answer.isPeriodEmpty && !question.selection && <p className="answer-note">{t(figureLabels.emptyPeriodNote)}</p>}
      {hasHiddenFigures(answer) && <p className="answer-note">{t(figureLabels.hiddenNote)}</p>}
      {hasRoundedFigures(answer) && <p className="answer-note">{t(figureLabels.roundedNote)}</p>}
      {question.selection && (
        <p className="answer-note">{t('analytics.selectionNote', { count: answer.dimensions[0]?.values.length ?? 0 })}</p>
      )}
      {cell && <FigureDialog question={question} answer={answer} cell={cell} onClose={() => setCell(undefined)} />}
    </>
  )
}

interface AnswerCardProps extends Pick<AnswerViewProps, 'question' | 'onOpenUnit'> {
  title: string
  /** The saved analysis that the card shows. */
  analysisId?: string
}

/** A dashboard card. Its link opens the same question in the builder, where every figure can be opened. */
export function AnswerCard({ title, question, analysisId, onOpenUnit }: AnswerCardProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const request = useAnswer(question)
  const extra = (
    <>
      <span className="quiet">{request.data && describePeriod(request.data, language)}</span>
      <Link href={analysisPath(question, analysisId)} aria-label={t('analytics.analyseNamed', { name: title })}>
        {t('analytics.analyse')}
      </Link>
    </>
  )
  return (
    <Card className="overview-panel answer-card" title={<h2>{title}</h2>} extra={extra}>
      <AnswerBoundary request={request}>
        {(answer) => <AnswerView question={question} answer={answer} onOpenUnit={onOpenUnit} />}
      </AnswerBoundary>
    </Card>
  )
}

/** The units from the viewer's own down to the counted one. */
export function ScopeTrail({
  answer: { trail },
  onOpenUnit,
}: {
  answer: Answer
  onOpenUnit: (unitId: string | undefined) => void
}): ReactElement {
  const t = useT()
  const items = trail.map(({ id, name }, n) => ({
    key: id,
    title:
      n === trail.length - 1 ? (
        <b>{placeName(name)}</b>
      ) : (
        <button type="button" className="link" onClick={() => onOpenUnit(n === 0 ? undefined : id)}>
          {placeName(name)}
        </button>
      ),
  }))
  return <Breadcrumb aria-label={t('analytics.scope')} items={items} />
}
