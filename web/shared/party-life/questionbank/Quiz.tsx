import { type ReactElement, type ReactNode, useState } from 'react'
import { gradeResponse, type QuizQuestion } from '#contract/party-life/quiz'
import { useT } from '../../i18n.ts'
import { QuestionView, Solution, withBlankCount } from './QuestionView.tsx'
import './translations.ts'

/** By question id. */
export type Responses = Record<string, string[]>

interface QuizProps {
  questions: readonly QuizQuestion[]
  /** Called for each answer that can be judged. */
  onAnswer?: (question: QuizQuestion, isRight: boolean) => void
  onFinish?: (responses: Responses) => void
  /** Shown with the result. */
  renderResult?: (responses: Responses) => ReactNode
}

/** Asks one question at a time and explains each answer. It grades on the device, so it needs no network. */
export function Quiz({ questions, onAnswer, onFinish, renderResult }: QuizProps): ReactElement {
  const t = useT()
  const [index, setIndex] = useState(0)
  const [responses, setResponses] = useState<Responses>({})
  const [isChecked, setChecked] = useState(false)
  const question = questions[index]
  if (question === undefined) {
    const right = questions.filter((each) => gradeResponse(each, responses[each.id]) === 1).length
    const restart = () => {
      setResponses({})
      setIndex(0)
    }
    return (
      <div className="quiz">
        <b role="status">{t('quiz.result', { count: questions.length, right })}</b>
        {renderResult?.(responses)}
        <button type="button" className="button outline wide" onClick={restart}>
          {t('quiz.again')}
        </button>
      </div>
    )
  }
  const response = responses[question.id] ?? []
  const share = gradeResponse(question, response)
  const isLast = index === questions.length - 1
  const advance = () => {
    setChecked(!isChecked)
    if (!isChecked && share !== null) onAnswer?.(question, share === 1)
    if (!isChecked) return
    setIndex(index + 1)
    if (isLast) onFinish?.(responses)
  }
  return (
    <div className="quiz">
      <small className="quiet">{t('quiz.position', { number: index + 1, count: questions.length })}</small>
      <QuestionView
        key={question.id}
        question={withBlankCount(question)}
        number={index + 1}
        response={response}
        onChange={isChecked ? undefined : (value) => setResponses({ ...responses, [question.id]: value })}
      />
      <div role="status">{isChecked && <Solution question={question} isRight={share === null ? null : share === 1} />}</div>
      <button type="button" className="button wide" disabled={response.join('').trim() === ''} onClick={advance}>
        {t(isChecked ? (isLast ? 'quiz.finish' : 'quiz.next') : 'quiz.check')}
      </button>
    </div>
  )
}
