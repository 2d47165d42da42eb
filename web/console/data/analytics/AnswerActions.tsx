/** Saves, shares and exports the answer on the analysis page. */
import { Button, Modal } from 'antd'
import { type ReactElement, useState } from 'react'
import { toChartData } from '#contract/data/chartData'
import { type Analysis, exportAnswer } from '#contract/data/analytics'
import { describePeriod, figureLabels, hasHiddenFigures, hasRoundedFigures } from '#contract/data/figures'
import type { Answer, Question } from '#contract/data/question'
import { callForFile } from '../../../shared/client.ts'
import { listChartNotes } from '../../../shared/data/analytics/AnswerChart.tsx'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { newIdFor } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { useToast } from '../../ui/toast.tsx'
import { analysisPath } from './links.ts'
import { SaveForm } from './SaveForm.tsx'

interface AnswerActionsProps {
  question: Question
  answer: Answer
  title: string
  saved: Analysis | undefined
  onSaved: (analysis: Analysis) => void
}

export function AnswerActions({ question, answer, title, saved, onSaved }: AnswerActionsProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const toast = useToast()
  const [savingId, setSavingId] = useState<string>()
  const link = `${location.origin}/console${analysisPath(question)}`
  const [showsLink, setShowsLink] = useState(false)
  const download = useFileDownload(async (format: 'xlsx' | 'png') => {
    if (format === 'xlsx') return callForFile(exportAnswer, { body: { question, title: title.slice(0, 60) } })
    const chart = toChartData(answer, question.display, language)
    const notes = [
      placeName(answer.trail.at(-1)?.name),
      describePeriod(answer, language),
      ...answer.conditions.map((each) => t(each)),
      ...listChartNotes(chart),
      ...(hasRoundedFigures(answer) ? [t(figureLabels.roundedNote)] : []),
    ]
    const subtitle = [...notes, ...(hasHiddenFigures(answer) ? [t(figureLabels.hiddenNote)] : [])].join('　')
    const { renderPng } = await import('../../../shared/data/analytics/drawChart.ts')
    return new File([await renderPng(chart, title, subtitle, language)], `${title}.png`, { type: 'image/png' })
  })
  // The clipboard needs HTTPS and the user's permission. Without them the link is shown.
  const copyLink = () =>
    Promise.resolve()
      .then(() => navigator.clipboard.writeText(link))
      .then(
        () => toast(t('analytics.linkCopied')),
        () => setShowsLink(true),
      )
  const close = () => setSavingId(undefined)
  return (
    <>
      <span className="toolbar-end">
        <Button onClick={() => void copyLink()}>{t('analytics.copyLink')}</Button>
        <Button loading={download.taking === 'xlsx'} onClick={() => download.take('xlsx')}>
          {t('analytics.exportExcel')}
        </Button>
        <Button loading={download.taking === 'png'} disabled={answer.isEmpty} onClick={() => download.take('png')}>
          {t('analytics.exportPng')}
        </Button>
        {saved?.canEdit && <Button onClick={() => setSavingId(newIdFor('analysis'))}>{t('analytics.saveAs')}</Button>}
        <Button type="primary" onClick={() => setSavingId(saved?.canEdit ? saved.id : newIdFor('analysis'))}>
          {t('analytics.save')}
        </Button>
      </span>
      <FormError problem={download.problem} />
      {showsLink && (
        <input
          className="shown-link"
          readOnly
          aria-label={t('analytics.copyLink')}
          value={link}
          onFocus={({ target }) => target.select()}
        />
      )}
      {savingId !== undefined && (
        <Modal open title={t('analytics.save')} footer={null} onCancel={close}>
          <SaveForm
            analysisId={savingId}
            saved={saved?.id === savingId ? saved : undefined}
            title={title}
            question={question}
            onLeave={close}
            onSaved={(analysis) => {
              close()
              toast(t('analytics.saved'))
              onSaved(analysis)
            }}
          />
        </Modal>
      )}
    </>
  )
}
