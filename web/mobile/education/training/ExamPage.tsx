/** An attempt at an exam: the paper while it runs, and then the result. */
import { type ReactElement, useEffect, useState, useSyncExternalStore } from 'react'
import { type Attempt, getMyAttempt } from '#contract/education/exams'
import type { Problem } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { formatTimeMark } from '../../../shared/media/player/timeMarks.ts'
import { QuestionView, Solution } from '../../../shared/party-life/questionbank/QuestionView.tsx'
import { useAsyncAction } from '../../../shared/query.ts'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useStoredOperation } from '../../ui/useStoredOperation.ts'
import { describeAttempt } from './describeAttempt.ts'
import { ExamSession, type ExamSnapshot } from './examSession.ts'
import './training.css'

export function ExamPage({ attemptId }: { attemptId: string }): ReactElement {
  const t = useT()
  const request = useStoredOperation(getMyAttempt, { params: { attemptId } })
  if (request.data !== undefined) return <Paper attempt={request.data} />
  return (
    <Page title={t('learning.exam.title')} back="/training">
      <QueryBoundary request={request}>{() => null}</QueryBoundary>
    </Page>
  )
}

const isAnswered = ({ answers }: ExamSnapshot, index: number): boolean => (answers.get(index) ?? []).join('').trim() !== ''

function Paper({ attempt }: { attempt: Attempt }): ReactElement {
  const t = useT()
  const [session] = useState(() => new ExamSession(attempt))
  const snapshot = useSyncExternalStore(session.subscribe, session.getSnapshot)
  const [isConfirming, setConfirming] = useState(false)
  const handingIn = useAsyncAction(() => session.send(true))
  const { questions } = attempt
  const isOver = snapshot.state.submittedAt !== null
  const isLocked = isOver || session.remaining === 0
  const count = questions.filter((_, index) => isAnswered(snapshot, index)).length
  const foot = (
    <button type="button" className="button wide" onClick={() => setConfirming(true)}>
      {t('learning.exam.handIn')}
    </button>
  )
  return (
    <Page title={attempt.title} back={`/training/${attempt.classId}`} foot={isOver ? undefined : foot}>
      {isOver ? (
        <section className="card" role="status">
          <h2>{describeAttempt(snapshot.state)}</h2>
          {snapshot.state.hasLateAnswers && <p className="wait">{t('learning.exam.late')}</p>}
          {questions[0]?.solution === null && <p className="quiet">{t('learning.exam.keysLater')}</p>}
        </section>
      ) : (
        <div className="exam-status">
          <Countdown session={session} />
          <small className={snapshot.isOffline ? 'wait' : 'quiet'}>
            {isLocked
              ? t('learning.exam.timeUp')
              : t(snapshot.isOffline ? 'learning.exam.offline' : snapshot.hasUnsent ? 'learning.exam.saving' : 'learning.exam.saved', {
                  count,
                  total: questions.length,
                })}
          </small>
        </div>
      )}
      {questions.map(({ solution, ...question }, index) => (
        <section key={index} id={`question-${index}`} className="card exam-question">
          <QuestionView
            question={question}
            number={index + 1}
            note={t(typeof solution?.earned === 'number' ? 'learning.exam.earned' : 'learning.exam.marks', {
              earned: solution?.earned,
              marks: question.marks,
            })}
            response={snapshot.answers.get(index) ?? []}
            onChange={isLocked ? undefined : (value) => session.answer(index, value, question.type === 'FILL_IN')}
          />
          {solution !== null && (
            <Solution
              question={{ ...question, ...solution }}
              isRight={question.type === 'ESSAY' ? null : solution.earned === question.marks}
            />
          )}
        </section>
      ))}
      {isConfirming && !isOver && (
        <HandInSheet
          snapshot={snapshot}
          total={questions.length}
          {...handingIn}
          onConfirm={() =>
            void handingIn.run(undefined).then(
              () => scrollTo(0, 0),
              () => {},
            )
          }
          onClose={() => setConfirming(false)}
        />
      )}
    </Page>
  )
}

function Countdown({ session }: { session: ExamSession }): ReactElement {
  const t = useT()
  const [remaining, setRemaining] = useState(session.remaining)
  useEffect(() => {
    const timer = setInterval(() => setRemaining(session.remaining), 1000)
    return () => clearInterval(timer)
  }, [session])
  return (
    <b role="timer" className={remaining < 300_000 ? 'bad' : undefined}>
      {t('learning.exam.timeLeft')} {formatTimeMark(remaining / 1000)}
    </b>
  )
}

interface HandInSheetProps {
  snapshot: ExamSnapshot
  total: number
  busy: boolean
  problem: Problem | null
  onConfirm: () => void
  onClose: () => void
}

/** The answer sheet (答题卡), from which the learner can return to any question. */
function HandInSheet({ snapshot, total, busy, problem, onConfirm, onClose }: HandInSheetProps): ReactElement {
  const t = useT()
  const answered = Array.from({ length: total }, (_, index) => isAnswered(snapshot, index))
  const count = answered.filter((each) => !each).length
  const goTo = (index: number) => {
    onClose()
    requestAnimationFrame(() => document.querySelector(`#question-${index}`)?.scrollIntoView())
  }
  return (
    <ConfirmSheet
      title={t('learning.exam.sheet')}
      submitLabel={t('learning.exam.confirmHandIn')}
      back={t('learning.exam.goBack')}
      {...{ busy, problem, onConfirm, onClose }}
    >
      <div className="answer-sheet">
        {answered.map((isDone, index) => (
          <button
            key={index}
            type="button"
            className="chip"
            data-on={isDone || undefined}
            aria-label={t(isDone ? 'learning.exam.answeredQuestion' : 'learning.exam.openQuestion', { number: index + 1 })}
            onClick={() => goTo(index)}
          >
            {index + 1}
          </button>
        ))}
      </div>
      <p>{t(count === 0 ? 'learning.exam.allAnswered' : 'learning.exam.unanswered', { count })}</p>
    </ConfirmSheet>
  )
}
