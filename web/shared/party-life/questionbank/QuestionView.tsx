/** Shows one question with its inputs, and its key. */
import { type ReactElement, useId } from 'react'
import { optionLetters, type QuestionContent, questionTypes } from '#contract/party-life/quiz'
import { translate, useT } from '../../i18n.ts'
import './quiz.css'
import './translations.ts'

interface QuestionViewProps {
  question: Pick<QuestionContent, 'type' | 'stem' | 'options'> & { blankCount: number }
  /** From 1. */
  number: number
  /** Shown beside the type, such as the question's marks. */
  note?: string
  response: readonly string[]
  /** Without it, the question is read-only. */
  onChange?: ((response: string[]) => void) | undefined
}

export const withBlankCount = <Question extends QuestionContent>(question: Question): Question & { blankCount: number } => ({
  ...question,
  blankCount: question.key.length,
})

export function QuestionView({ question, number, note = '', response, onChange }: QuestionViewProps): ReactElement {
  const t = useT()
  const name = useId()
  const { type, stem, blankCount } = question
  const options = type === 'TRUE_FALSE' ? [t('quiz.true'), t('quiz.false')] : question.options
  const blanks = Array.from({ length: type === 'FILL_IN' ? blankCount : 0 }, (_, n) => response[n] ?? '')
  const choose = (letter: string, isChecked: boolean) =>
    onChange?.(type === 'MULTIPLE' ? [...response.filter((each) => each !== letter), ...(isChecked ? [letter] : [])].sort() : [letter])
  return (
    <fieldset className="question" disabled={onChange === undefined}>
      <legend>
        <span className="tag">
          {t(questionTypes.words[type])} {note}
        </span>{' '}
        {`${number}. ${stem}`}
      </legend>
      {options.map((option, n) => {
        const letter = optionLetters.charAt(n)
        const isChosen = response.includes(letter)
        return (
          <label key={letter} className="question-option" data-chosen={isChosen || undefined}>
            <input
              type={type === 'MULTIPLE' ? 'checkbox' : 'radio'}
              name={name}
              checked={isChosen}
              onChange={({ target }) => choose(letter, target.checked)}
            />
            {type === 'TRUE_FALSE' ? option : `${letter}. ${option}`}
          </label>
        )
      })}
      {blanks.map((text, n) => (
        <label key={n} className="question-text">
          {t('quiz.blank', { number: n + 1 })}
          <input
            value={text}
            maxLength={200}
            autoComplete="off"
            onChange={({ target }) => onChange?.(blanks.map((other, at) => (at === n ? target.value : other)))}
          />
        </label>
      ))}
      {type === 'ESSAY' && (
        <label className="question-text">
          {t('quiz.essay')}
          <textarea rows={6} maxLength={5000} value={response[0] ?? ''} onChange={({ target }) => onChange?.([target.value])} />
        </label>
      )}
    </fieldset>
  )
}

export function formatKey({ type, key }: Pick<QuestionContent, 'type' | 'key'>): string {
  if (type === 'TRUE_FALSE') return translate(key[0] === 'A' ? 'quiz.true' : 'quiz.false')
  return type === 'FILL_IN' ? key.map((blank) => blank.split('|').join(' / ')).join('; ') : key.join('')
}

interface SolutionProps {
  question: Pick<QuestionContent, 'type' | 'key' | 'explanation'>
  /** Undefined or null if the answer is not judged. */
  isRight?: boolean | null
}

export function Solution({ question, isRight = null }: SolutionProps): ReactElement {
  const t = useT()
  return (
    <div className="question-solution inset">
      {isRight !== null && <b className={isRight ? 'ok' : 'bad'}>{t(isRight ? 'quiz.right' : 'quiz.wrong')}</b>}
      {question.key.length > 0 && <span>{t('quiz.key', { key: formatKey(question) })}</span>}
      {question.explanation !== '' && <span>{t('quiz.explanation', { text: question.explanation })}</span>}
    </div>
  )
}

/** Shows questions with their keys to an author or a reviewer. */
export const QuestionList = ({ questions }: { questions: readonly (QuestionContent & { id: string })[] }): ReactElement[] =>
  questions.map((question, n) => (
    <div key={question.id} className="quiz">
      <QuestionView
        question={withBlankCount(question)}
        number={n + 1}
        response={question.type === 'FILL_IN' ? question.key.map((blank) => blank.replace(/\|.*/, '')) : question.key}
      />
      <Solution question={question} />
    </div>
  ))
