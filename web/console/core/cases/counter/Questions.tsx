/** A form at the counter: Enter moves on, Ctrl-Enter ends it from anywhere, and what is wrong takes the focus. */
import { Button } from 'antd'
import { Fragment, type KeyboardEvent, type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import {
  amissIn,
  type Answers,
  asked,
  type Attached,
  type CompiledCondition,
  type Field as Question,
  type Form,
  given,
  type Person,
} from '#procedures'
import type { Problem } from '../../../../shared/client.ts'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { optionsInOrder } from '../../../../shared/options.ts'
import { Control } from '../CaseForm.tsx'
import { Field, FormError } from '../../../ui/field/Field.tsx'
import { useSaveKey } from '../../../ui/field/first.ts'
import { Card, Options, Typed } from './Controls.tsx'
import { Scans } from './Scans.tsx'
import { moveOn, toWrong } from './stops.ts'
import { dayHere } from './useDesk.ts'

interface QuestionsProps {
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
  /** Asked after the first question. @param tried it was sent once, so what is missing is said */
  renderSecond?: (tried: boolean) => ReactNode
  /** Beside the button. */
  children?: ReactNode
}

export function Questions({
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
}: QuestionsProps) {
  const localize = useLocalize()
  const own = useRef<HTMLFormElement>(null)
  const [tried, setTried] = useState(false)
  const questions = asked(form, answers)
  useLayoutEffect(() => moveOn(own.current), [])
  useLayoutEffect(() => void (problem && toWrong(own.current)), [problem])
  const faultOf = (key: string, field: Question<CompiledCondition>) => amissIn(key, field, answers, { today: dayHere(Date.now()) })
  function send() {
    if (busy) return
    // Pages that are still being read would be left out.
    const reading = own.current?.querySelector<HTMLElement>('[aria-busy=true] input')
    if (reading) return reading.focus()
    flushSync(() => setTried(true))
    if (questions.some(([key, field]) => faultOf(key, field) !== undefined)) toWrong(own.current)
    else onSend(given(form, answers))
  }
  useSaveKey(own, send)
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
    moveOn(own.current, target)
  }
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- the keys of its fields
    <form ref={own} className="counter-form" noValidate aria-label={act} onKeyDown={onKey} onSubmit={(event) => event.preventDefault()}>
      {questions.map(([key, field], n) => {
        const fault = tried ? faultOf(key, field) : undefined
        const wrong = fault === undefined ? problem?.of(`body.answers.${key}`) : localize(fault)
        return (
          <Fragment key={key}>
            <div data-known={known.includes(key) ? '' : undefined}>
              <Asked
                // What was known and is taken away leaves its field too.
                key={String(field.type !== 'person' && known.includes(key))}
                code={code}
                name={key}
                field={field}
                wrong={wrong}
                value={answers[key]}
                onChange={(value) => onChange({ [key]: value })}
              />
            </div>
            {n === 0 && renderSecond?.(tried)}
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
    </form>
  )
}

interface AskedProps {
  code: string
  name: string
  field: Question<CompiledCondition>
  wrong: string | undefined
  value: unknown
  onChange: (value: unknown) => void
}

const typedIn: readonly string[] = ['text', 'number', 'money', 'account', 'day', 'year']

function Asked({ code, name, field, wrong, value, onChange }: AskedProps) {
  const t = useT()
  const localize = useLocalize()
  const { type, words, optional, options = {}, why } = field
  const label = optional === true ? t('counter.optional', { question: localize(words) }) : localize(words)
  const listed =
    type === 'yes/no'
      ? [true, false].map((each) => ({ value: each, label: t(each ? 'shared.answer.yes' : 'shared.answer.no') }))
      : optionsInOrder(options).map(([key, called]) => ({ value: key, label: localize(called) }))
  const group =
    type === 'person' ? (
      <Card label={label} value={value as Person | undefined} onChange={onChange} />
    ) : type === 'files' ? (
      <Scans label={label} hint={why && localize(why)} files={(value ?? []) as Attached[]} onFiles={onChange} />
    ) : listed.length > 0 ? (
      <Options label={label} options={listed} several={type === 'some of'} value={value} onChange={onChange} />
    ) : undefined
  if (group !== undefined)
    return (
      <div className="field" data-wrong={wrong === undefined ? undefined : ''}>
        <span className="label">{label}</span>
        {group}
        {wrong !== undefined && (
          <p className="wrong" role="alert">
            {wrong}
          </p>
        )}
      </div>
    )
  if (typedIn.includes(type))
    return (
      <Field label={label} wrong={wrong}>
        <Typed field={field} value={value} onChange={onChange} />
      </Field>
    )
  // What is chosen from the records needs a network, and is asked as on every desk.
  return (
    <div data-stop="">
      <Field label={label} wrong={wrong}>
        <Control code={code} name={name} organisationId={undefined} field={field} value={value} onChange={onChange} />
      </Field>
    </div>
  )
}
