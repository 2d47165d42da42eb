/** Opens a figure to its definition, source, freshness and records. */
import { Button, Modal } from 'antd'
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { getModel, locateRecords } from '#contract/data/analytics'
import { createFigureLookup, describeComparison, describePeriod, figureLabels, formatFigure, nameOf, unitOf } from '#contract/data/figures'
import type { Answer, Question } from '#contract/data/question'
import { type CellAddress, narrowQuestion } from '../../../shared/data/analytics/questions.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { usePermittedPages } from '../../ui/permissions.ts'
import { Changes } from './Changes.tsx'

interface FigureDialogProps {
  question: Question
  answer: Answer
  cell: CellAddress
  onClose: () => void
}

export function FigureDialog({ question, answer, cell, onClose }: FigureDialogProps): ReactElement | null {
  const t = useT()
  const language = useLanguage()
  const canCorrect = usePermittedPages()().includes('corrections')
  const sources = useOperation(getModel, {}).data?.subjects.find(({ key }) => key === question.subject)?.sources ?? []
  const [metric, figure] = [answer.metrics[cell.metric], createFigureLookup(answer)(...cell.keys)[cell.metric]]
  if (metric === undefined || figure === undefined) return null
  const narrowed = narrowQuestion(question, answer, cell)
  const groups = answer.dimensions.flatMap(({ label, values }, n) =>
    values.flatMap((value) => (value.key === cell.keys[n] ? [[t(label), nameOf(value, language)] as const] : [])),
  )
  return (
    <Modal open title={t(metric.label)} onCancel={onClose} footer={<Button onClick={onClose}>{t('analytics.close')}</Button>}>
      <div className="stack">
        <p className="figure-value">
          <b>{formatFigure(figure, metric, language)}</b> {figure.value !== null && unitOf(metric, language)}
          <Changes figure={figure} metric={metric} compare={answer.compare} />
        </p>
        {answer.compare.length > 0 && <p className="quiet">{t(describeComparison(answer))}</p>}
        {figure.isHidden && <p className="note">{t(figureLabels.hiddenNote)}</p>}
        <DescriptionList
          facts={[
            [t('analytics.definition'), t(metric.definition)],
            [t('analytics.scope'), placeName(answer.trail.at(-1)?.name)],
            [t('analytics.period'), describePeriod(answer, language)],
            ...groups,
            answer.conditions.length > 0 && [t('analytics.filters'), answer.conditions.map((each) => t(each)).join('；')],
            [t('analytics.source'), sources.map(({ label }) => t(label)).join('、')],
            [t('analytics.asOf'), dateTimeText(answer.asOf)],
          ]}
        />
        {narrowed === undefined ? <p className="quiet">{t('analytics.records.noList')}</p> : <RecordsLink question={narrowed} />}
        {canCorrect && <Link href="/corrections?new=figure">{t('analytics.dispute')}</Link>}
      </div>
    </Modal>
  )
}

function RecordsLink({ question }: { question: Question }): ReactElement | null {
  const t = useT()
  const { data, error } = useOperation(locateRecords, { body: { question } })
  if (data === undefined) return <FormError problem={error} />
  if (data.href === null) return <p className="quiet">{t(data.isEmpty ? figureLabels.noData : 'analytics.records.notAllowed')}</p>
  return (
    <p>
      <Link href={data.href}>{t('analytics.records.open')}</Link>
      {data.ignored.length > 0 && (
        <span className="quiet">　{t('analytics.records.ignored', { names: data.ignored.map((each) => t(each)).join('、') })}</span>
      )}
    </p>
  )
}
