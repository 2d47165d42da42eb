/** One chapter of a course. The learner says when it is finished; a quiz is finished by passing it. No time is measured. */
import { type ReactElement, useEffect } from 'react'
import { useLocation } from 'wouter'
import { finishChapter } from '#contract/party-life/courses'
import { passesQuiz, quizPassPercent } from '#contract/party-life/quiz'
import { useT } from '../../../shared/i18n.ts'
import { Quiz, type Responses } from '../../../shared/party-life/questionbank/Quiz.tsx'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Article } from './Article.tsx'
import { DocumentChapter, MediaChapter } from './FileChapters.tsx'
import { useLearnerState, useRecordAnswer } from './learnerState.ts'
import { usePack } from './usePack.ts'

export function ChapterPage({ packId, partId }: { packId: string; partId: string }): ReactElement {
  const t = useT()
  const [, navigate] = useLocation()
  const isMember = useSession().me.member !== null
  const request = usePack(packId)
  const finishing = useAction(finishChapter)
  const recordAnswer = useRecordAnswer()
  const [, update] = useLearnerState()
  const { title: packTitle = '', parts = [] } = request.data ?? {}
  const index = parts.findIndex(({ id }) => id === partId)
  const [part, next] = [parts[index], parts[index + 1]]
  const partTitle = part?.title
  useEffect(() => {
    if (partTitle !== undefined) update(() => ({ last: { packId, packTitle, partId, partTitle } }))
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `update` changes with the state that it writes
  }, [packId, packTitle, partId, partTitle])

  async function finish(responses: Responses = {}): Promise<void> {
    if (isMember) await finishing.run({ params: { packId, partId }, body: { deviceAt: new Date().toISOString(), responses } })
  }
  const goOn = () => navigate(next === undefined ? `/study/${packId}` : `/study/${packId}/${next.id}`, { replace: true })
  const continueButton = (label: string, onClick: () => void) => (
    <button type="button" className="button wide" disabled={finishing.busy} onClick={onClick}>
      {label}
    </button>
  )
  const foot =
    part === undefined || part.kind === 'QUIZ'
      ? undefined
      : continueButton(t(next ? 'course.finishAndNext' : 'course.finish'), () => void finish().then(goOn, () => {}))
  return (
    <Page title={partTitle ?? t('mobile.study.title')} back={`/study/${packId}`} foot={foot}>
      <QueryBoundary request={request}>
        {() => {
          if (part === undefined) return <Empty text={t('course.chapterGone')} />
          if (part.kind === 'ARTICLE') return <Article part={part} loadFile={request.loadFile} />
          if (part.kind === 'BOOKLET') return <DocumentChapter part={part} loadFile={request.loadFile} />
          if (part.kind !== 'QUIZ') return <MediaChapter packId={packId} part={part} findFile={request.findFile} />
          return (
            <section className="card">
              <Quiz
                questions={part.questions}
                onAnswer={recordAnswer}
                onFinish={(responses) => void (passesQuiz(part.questions, responses) && finish(responses).catch(() => {}))}
                renderResult={(responses) =>
                  passesQuiz(part.questions, responses) ? (
                    continueButton(t(next ? 'course.passedAndNext' : 'course.passed'), goOn)
                  ) : (
                    <p>{t('course.notPassed', { percent: quizPassPercent })}</p>
                  )
                }
              />
            </section>
          )
        }}
      </QueryBoundary>
      <ErrorMessage problem={finishing.problem} />
    </Page>
  )
}
