/** 自助分析: a question in words or by form, and its answer. */
import { SwapOutlined } from '@ant-design/icons'
import { Button, Card, Segmented } from 'antd'
import type { ReactElement } from 'react'
import { useLocation } from 'wouter'
import { chartKindOf } from '#contract/data/chartData'
import { type Analysis, interpretText, listAnalyses, type Model } from '#contract/data/analytics'
import { describePeriod } from '#contract/data/figures'
import { displays, type Question } from '#contract/data/question'
import { drillInto } from '../../../shared/data/analytics/questions.ts'
import { useAnswer } from '../../../shared/data/analytics/useAnswer.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { AnswerActions } from './AnswerActions.tsx'
import { AnswerBoundary } from './AnswerBoundary.tsx'
import { AnswerView, ScopeTrail } from './AnswerView.tsx'
import { AskBox, InterpretationView } from './AskBox.tsx'
import { completeFilters } from './FiltersField.tsx'
import { analysisPath, parseQuestion } from './links.ts'
import { defaultQuestion, QuestionBuilder } from './QuestionBuilder.tsx'
import { WithModel } from './WithModel.tsx'

export const AnalysisPage = (): ReactElement => <WithModel>{(model) => <Workspace model={model} />}</WithModel>

/** The URL holds either a text (`ask`) or a question (`q`), and the id of the saved analysis that it came from. */
function Workspace({ model }: { model: Model }): ReactElement {
  const t = useT()
  const address = useUrlState()
  const [, navigate] = useLocation()
  const [text, linked, savedId] = [address.get('ask'), address.get('q'), address.get('id')]
  const reading = useOperation(interpretText, { body: { text: text ?? '' } }, { enabled: text !== undefined })
  const saved = useOperation(listAnalyses, { query: {} }, { enabled: savedId !== undefined }).data?.items.find(({ id }) => id === savedId)
  const parsed = parseQuestion(linked, model)
  const first = model.subjects.find(({ key }) => key === 'members') ?? model.subjects[0]
  const question = (text === undefined ? parsed : reading.data?.question) ?? (first && defaultQuestion(first))
  // An answer to something else must not look like the answer to the text or the link.
  const isUnanswerable = text === undefined ? linked !== undefined && parsed === undefined : !reading.data?.question
  const askAbout = (ask: string) => navigate(`/analysis?${new URLSearchParams({ ask }).toString()}`)
  const moreQuestions = text === undefined ? [] : (reading.data?.moreQuestions ?? [])
  const show = (next: Question, analysisId = savedId) => navigate(analysisPath(next, analysisId))
  return (
    <div className="page overview">
      <AskBox text={text} busy={reading.isLoading} onAsk={askAbout} />
      {text !== undefined && reading.data && <InterpretationView interpretation={reading.data} onAsk={askAbout} />}
      <FormError problem={reading.error} />
      {text === undefined && isUnanswerable && <p className="note">{t('analytics.badLink')}</p>}
      {question && (
        <div className="analysis-panes">
          <Card size="small">
            <QuestionBuilder model={model} question={question} onQuestion={show} />
          </Card>
          {!isUnanswerable && (
            <div className="analysis-results">
              <Result question={question} saved={saved} onQuestion={show} />
              {moreQuestions.map((each) => (
                <Result key={JSON.stringify(each)} question={each} saved={undefined} onQuestion={show} />
              ))}
            </div>
          )}
        </div>
      )}
    </div>
  )
}

interface ResultProps {
  question: Question
  saved: Analysis | undefined
  onQuestion: (question: Question, analysisId?: string) => void
}

function Result({ question: edited, saved, onQuestion }: ResultProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const question = { ...edited, filters: completeFilters(edited.filters) }
  const request = useAnswer(question)
  const change = (part: Partial<Question>) => onQuestion({ ...edited, ...part })
  return (
    <Card className="overview-panel analysis-result">
      <AnswerBoundary request={request}>
        {(answer) => {
          const title = saved?.title ?? t(answer.title)
          const options = displays.map((value) => ({
            value,
            label: t(displays.words[value]),
            disabled: value !== 'TABLE' && chartKindOf(answer, value) !== value,
          }))
          return (
            <section className="unframed" aria-label={t('analytics.result')}>
              <header>
                <h2>{title}</h2>
                <AnswerActions
                  question={question}
                  answer={answer}
                  title={title}
                  saved={saved}
                  onSaved={(analysis) => onQuestion(analysis.question, analysis.id)}
                />
              </header>
              <div className="answer-about">
                <ScopeTrail answer={answer} onOpenUnit={(unitId) => change({ unitId })} />
                <span>{describePeriod(answer, language)}</span>
                {answer.conditions.map((each) => (
                  <span key={each.zh}>{t(each)}</span>
                ))}
              </div>
              {answer.isScopeReplaced && <p className="note">{t('analytics.scopeReplaced', { name: placeName(answer.trail[0]?.name) })}</p>}
              <div className="toolbar">
                <Segmented
                  aria-label={t('analytics.display')}
                  value={question.display}
                  options={options}
                  onChange={(display) => change({ display })}
                />
                {question.dimensions.length > 1 && (
                  <Button
                    icon={<SwapOutlined aria-hidden />}
                    onClick={() => change({ dimensions: [...question.dimensions.slice(1), ...question.dimensions.slice(0, 1)] })}
                  >
                    {t('analytics.swap')}
                  </Button>
                )}
              </div>
              <AnswerView question={question} answer={answer} withTable onOpenUnit={(unitId) => onQuestion(drillInto(edited, unitId))} />
              <p className="answer-note">{t('analytics.footer', { time: dateTimeText(answer.asOf) })}</p>
            </section>
          )
        }}
      </AnswerBoundary>
    </Card>
  )
}
