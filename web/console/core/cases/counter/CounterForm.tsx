/** A form at the counter. Enter moves to the next question, Ctrl-Enter submits, and the first invalid field gets the focus. */
import { Button } from 'antd'
import { Fragment, type KeyboardEvent, type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { validateAnswer, type Answers, getVisibleFields, type CompiledCondition, type Form, pickVisibleAnswers } from '#procedures'
import type { Problem } from '../../../../shared/client.ts'
import { useLocalize } from '../../../../shared/i18n.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { CounterField } from './CounterField.tsx'
import { focusNextStop, focusFirstError } from './focusStops.ts'
import { serverDayOf } from './useCounter.ts'
import { BaseForm } from '../../../../shared/form/BaseForm.tsx'

interface CounterFormProps {
  code: string
  form: Form<CompiledCondition>
  answers: Answers
  onChange: (part: Answers) => void
  /** Questions that were answered in an earlier form of this visit. */
  known?: readonly string[]
  act: string
  busy: boolean
  problem: Problem | null
  onSend: (answers: Answers) => void
  /**
   * Renders an extra field after the first question.
   * @param tried true after the first submit, when errors should be shown
   */
  renderSecond?: (tried: boolean) => ReactNode
  /** Rendered next to the submit button. */
  children?: ReactNode
}

export function CounterForm({
  code,
  form,
  answers,
  onChange,
  known = [],
  act,
  busy,
  problem,
  onSend,
  renderSecond,
  children,
}: CounterFormProps) {
  const localize = useLocalize()
  const formRef = useRef<HTMLFormElement>(null)
  /** The server's day at the last submit. Errors are shown from then on. */
  const [triedOn, setTriedOn] = useState<string>()
  const questions = getVisibleFields(form, answers)
  useLayoutEffect(() => focusNextStop(formRef.current), [])
  useLayoutEffect(() => void (problem && focusFirstError(formRef.current)), [problem])
  function send() {
    if (busy) return
    // Do not submit while scans are being processed, or they would be left out.
    const reading = formRef.current?.querySelector<HTMLElement>('[aria-busy=true] input')
    if (reading) return reading.focus()
    const today = serverDayOf(Date.now())
    flushSync(() => setTriedOn(today))
    if (questions.some(([key, field]) => validateAnswer(key, field, answers, { today }) !== undefined)) focusFirstError(formRef.current)
    else onSend(pickVisibleAnswers(form, answers))
  }
  function onKey(event: KeyboardEvent) {
    const { target, key, defaultPrevented, nativeEvent } = event
    if (
      key !== 'Enter' ||
      defaultPrevented ||
      nativeEvent.isComposing ||
      !(target instanceof Element) ||
      target.matches('button, textarea')
    )
      return
    event.preventDefault()
    focusNextStop(formRef.current, target)
  }
  return (
    <BaseForm ref={formRef} className="counter-form" noValidate aria-label={act} onKeyDown={onKey} onSend={send}>
      {questions.map(([key, field], n) => {
        const fault = triedOn === undefined ? undefined : validateAnswer(key, field, answers, { today: triedOn })
        const wrong = fault === undefined ? problem?.of(`body.answers.${key}`) : localize(fault)
        return (
          <Fragment key={key}>
            <div data-known={known.includes(key) ? '' : undefined}>
              <CounterField
                // Remount the input to clear it when its prefilled answer is dropped.
                key={String(field.type !== 'person' && known.includes(key))}
                code={code}
                name={key}
                field={field}
                error={wrong}
                value={answers[key]}
                onChange={(value) => onChange({ [key]: value })}
              />
            </div>
            {n === 0 && renderSecond?.(triedOn !== undefined)}
          </Fragment>
        )
      })}
      <FormError problem={problem} except={['body.answers', 'body.areaCode']} />
      <div className="buttons">
        <Button type="primary" data-stop="" loading={busy} onClick={send}>
          {act} <kbd aria-hidden>{questions.length === 0 ? 'Enter' : 'Ctrl Enter'}</kbd>
        </Button>
        {children}
      </div>
    </BaseForm>
  )
}
