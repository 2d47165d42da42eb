/** A single-page form for a few fields. The draft is stored on the device until it is submitted. */
import { useRef, useState } from 'react'
import { validateAnswer, type Answers, getVisibleFields, pickVisibleAnswers } from '#procedures'
import type { FormProps } from '../../../shared/core/cases/formProps.ts'
import { useT } from '../../../shared/i18n.ts'
import { optionsInOrder } from '../../../shared/options.ts'
import { loadDraft, saveDraft } from '../../../shared/offline/drafts.ts'
import { revealPendingUpload } from '../../../shared/form/pendingUpload.ts'
import { dropRemovedOptions } from '../../../shared/form/removedOptions.ts'
import { scrollToError } from '../../../shared/focus.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { useSession } from '../../../shared/session.tsx'
import { today } from '../../ui/days.ts'
import { FormField } from '../../ui/form/FormField.tsx'
import { ProcedureField } from '../../public-services/services/ProcedureField.tsx'
import { Form } from '../../ui/form/Form.tsx'

/** A field with more options than this uses a dropdown. */
const maxInlineOptions = 6

export function ShortForm({ form, name, act, before, busy, problem, onSend, onClose }: FormProps) {
  const t = useT()
  const { accountId } = useSession().me
  const draftKey = `case.${name}`
  const [draft, setDraft] = useState(() => (loadDraft(accountId, draftKey) as Answers | null) ?? before)
  const answers = dropRemovedOptions(form, draft)
  const [submitted, setSubmitted] = useState(false)
  const questions = getVisibleFields(form, answers).map(([key, field]) => ({
    key,
    field,
    fault: validateAnswer(key, field, answers, { today: today() }),
  }))
  // An attachment reports back later, and must not undo what was typed meanwhile.
  const latest = useRef(draft)
  function change(key: string, value: unknown) {
    latest.current = { ...latest.current, [key]: value }
    setDraft(latest.current)
    saveDraft(accountId, draftKey, latest.current)
  }
  const element = useRef<HTMLFormElement>(null)
  function send(): void {
    if (element.current !== null && revealPendingUpload(element.current)) return
    setSubmitted(true)
    if (questions.some(({ fault }) => fault !== undefined)) scrollToError()
    else onSend(pickVisibleAnswers(form, answers), () => saveDraft(accountId, draftKey, null))
  }
  const cancelButton = onClose !== undefined && (
    <button type="button" className="text" onClick={onClose}>
      {t('formFields.cancel')}
    </button>
  )
  return (
    <Form
      ref={element}
      aria-label={act}
      action={{ busy, problem }}
      errorFields={['body.answers']}
      submitLabel={act}
      extra={cancelButton}
      onSend={send}
    >
      {questions.map(({ key, field, fault }) => {
        const error = submitted && fault !== undefined ? t(fault) : problem?.of(`body.answers.${key}`)
        const options = optionsInOrder(field.options ?? {}).map(([value, words]) => [value, t(words)] as const)
        const onChange = (value: unknown) => change(key, value)
        if (field.type !== 'one of' || options.length <= maxInlineOptions || 'designed' in field)
          return (
            <ProcedureField
              key={key}
              code=""
              name={key}
              field={field}
              value={answers[key]}
              error={error}
              onChange={onChange}
              offerSelf={false}
            />
          )
        const sorted = optionsFrom(options.toSorted(([a], [b]) => a.localeCompare(b)))
        const dropdown = { ...sorted, type: 'one of', label: t(field.words), none: t('mobile.reviews.choose') } as const
        return (
          <section key={key} className="card question">
            <FormField definition={dropdown} value={answers[key]} error={error} onChange={onChange} />
          </section>
        )
      })}
    </Form>
  )
}
