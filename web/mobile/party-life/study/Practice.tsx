/** Practice by topic (专题练习) and 错题本. No answer leaves the phone. */
import { type ReactElement, useState } from 'react'
import { useSearchParams } from 'wouter'
import { drawPractice, listPracticeTopics } from '#contract/party-life/questionbank'
import { useT } from '../../../shared/i18n.ts'
import { QuestionList } from '../../../shared/party-life/questionbank/QuestionView.tsx'
import { Quiz } from '../../../shared/party-life/questionbank/Quiz.tsx'
import { useOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useStoredOperation } from '../../ui/useStoredOperation.ts'
import { useLearnerState, useRecordAnswer } from './learnerState.ts'

export function Practice(): ReactElement {
  const topic = useSearchParams()[0].get('topic')
  return topic === null ? <Topics /> : <Round key={topic} topic={topic} />
}

function Topics(): ReactElement {
  const t = useT()
  const request = useStoredOperation(listPracticeTopics, {})
  return (
    <Page title={t('course.shortcut.practice')} back="/study">
      <QueryBoundary request={request}>
        {({ items }) => (
          <LinkList
            rows={[
              { href: '/study/practice?topic=', name: t('course.mixed') },
              ...items.map(({ topic, count }) => ({
                href: `/study/practice?topic=${encodeURIComponent(topic)}`,
                name: topic,
                note: t('course.questionCount', { count }),
              })),
            ]}
          />
        )}
      </QueryBoundary>
      <p className="quiet">{t('course.practicePrivate')}</p>
    </Page>
  )
}

function Round({ topic }: { topic: string }): ReactElement {
  const t = useT()
  const recordAnswer = useRecordAnswer()
  const request = useOperation(drawPractice, { query: { topic } }, { staleTime: 0 })
  // Each response is another draw, so a refetch after a sync must not replace the questions on the screen.
  const [drawn, setDrawn] = useState<typeof request.data>()
  if (drawn === undefined && request.data !== undefined && !request.isFetching) setDrawn(request.data)
  const drawAgain = () => void request.refetch().then(({ data }) => setDrawn(data))
  return (
    <Page title={topic || t('course.mixed')} back="/study/practice">
      <QueryBoundary request={{ ...request, data: drawn }}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t('course.noQuestions')} />
          ) : (
            <section className="card">
              <Quiz
                key={items.map(({ id }) => id).join()}
                questions={items}
                onAnswer={recordAnswer}
                renderResult={() => (
                  <button type="button" className="button wide" onClick={drawAgain}>
                    {t('course.drawAgain')}
                  </button>
                )}
              />
            </section>
          )
        }
      </QueryBoundary>
    </Page>
  )
}

export function Mistakes(): ReactElement {
  const t = useT()
  const [{ mistakes }] = useLearnerState()
  const recordAnswer = useRecordAnswer()
  const [round, setRound] = useState<typeof mistakes>()
  const button = (label: string, next: typeof round) => (
    <button type="button" className="button wide" onClick={() => setRound(next)}>
      {label}
    </button>
  )
  return (
    <Page title={t('course.shortcut.mistakes')} back="/study">
      {round !== undefined ? (
        <section className="card">
          <Quiz questions={round} onAnswer={recordAnswer} renderResult={() => button(t('course.backToMistakes'), undefined)} />
        </section>
      ) : mistakes.length === 0 ? (
        <Empty text={t('course.noMistakes')} />
      ) : (
        <>
          {button(t('course.redo', { count: Math.min(10, mistakes.length) }), mistakes.slice(0, 10))}
          <section className="card quiz">
            <QuestionList questions={mistakes} />
          </section>
        </>
      )}
      <p className="quiet">{t('course.mistakesHint')}</p>
    </Page>
  )
}
