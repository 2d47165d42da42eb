/** A form of a few questions, all on one page. What is typed stays on this phone until it is sent. */
import { useState } from 'react'
import { amissIn, type Answers, asked, given } from '#procedures'
import type { FormProps } from '../../../shared/membership/admission/translations.ts'
import { useT } from '../../../shared/i18n.ts'
import { optionsInOrder } from '../../../shared/options.ts'
import { draftOf, keepDraft } from '../../../shared/offline/drafts.ts'
import { showWrong } from '../../../shared/focus.ts'
import { useSession } from '../../../shared/session.tsx'
import { today } from '../../ui/days.ts'
import { Field } from '../../ui/Field.tsx'
import { OneOf } from '../../ui/OneOf.tsx'
import { ErrorMessage } from '../../ui/Wrong.tsx'
import { Question } from '../../public-services/services/Question.tsx'

/** More choices stand in a list that opens. */
const mostSpread = 6

export function ShortForm({ form, name, act, before, busy, problem, onSend, onClose }: FormProps) {
  const t = useT()
  const { accountId } = useSession().me
  const draft = `case.${name}`
  const [answers, setAnswers] = useState(() => (draftOf(accountId, draft) as Answers | null) ?? before)
  const [tried, setTried] = useState(false)
  const questions = asked(form, answers).map(([key, field]) => ({ key, field, fault: amissIn(key, field, answers, { today: today() }) }))
  function change(key: string, value: unknown) {
    setAnswers({ ...answers, [key]: value })
    keepDraft(accountId, draft, { ...answers, [key]: value })
  }
  return (
    <form
      noValidate
      aria-label={act}
      onSubmit={(event) => {
        event.preventDefault()
        setTried(true)
        if (questions.some(({ fault }) => fault !== undefined)) showWrong()
        else onSend(given(form, answers), () => keepDraft(accountId, draft, null))
      }}
    >
      {questions.map(({ key, field, fault }) => {
        const wrong = tried && fault !== undefined ? t(fault) : problem?.of(`body.answers.${key}`)
        const options = optionsInOrder(field.options ?? {}).map(([value, words]) => ({ value, name: t(words) }))
        const onChange = (value: unknown) => change(key, value)
        if (field.type !== 'one of' || options.length <= mostSpread)
          return (
            <Question
              key={key}
              code="admission"
              asked={key}
              field={field}
              value={answers[key]}
              wrong={wrong}
              onChange={onChange}
              onEnter={() => {}}
              ofAnother
            />
          )
        return (
          <section key={key} className="card question">
            <Field label={t(field.words)} wrong={wrong}>
              {(attributes) => (
                <OneOf
                  {...attributes}
                  none={t('mobile.reviews.choose')}
                  options={options.toSorted((a, b) => a.value.localeCompare(b.value))}
                  value={(answers[key] ?? '') as string}
                  onChange={onChange}
                />
              )}
            </Field>
          </section>
        )
      })}
      <ErrorMessage problem={problem} except={['body.answers']} />
      <button type="submit" className="button wide" disabled={busy}>
        {act}
      </button>
      {onClose !== undefined && (
        <button type="button" className="text" onClick={onClose}>
          {t('admission.cancel')}
        </button>
      )}
    </form>
  )
}
