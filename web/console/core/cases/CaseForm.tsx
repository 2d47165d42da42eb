/** A form of a procedure at a desk: every question at once, wrong answers told at their place. */
import { Button, Checkbox, Input, Radio } from 'antd'
import { type FormEvent, lazy, type ReactNode, Suspense, useEffect, useRef, useState } from 'react'
import { vocabulary } from '#contract/vocabulary'
import {
  amissIn,
  type Answers,
  asked,
  type Attached,
  type CompiledCondition,
  type Chosen,
  type Field as Question,
  type Form,
  given,
  longestOf,
  type Member,
  type Person,
} from '#procedures'
import type { Problem } from '../../../shared/client.ts'
import { phoneIn } from '../../../shared/digits.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { optionsInOrder } from '../../../shared/options.ts'
import { shownAs, typed, yearsAround } from '../../../shared/core/cases/typed.ts'
import { Choice } from '../../ui/field/Choice.tsx'
import { useDraft } from '../../ui/field/draft.ts'
import { Field, FormError } from '../../ui/field/Field.tsx'
import { EntryField } from '../../ui/field/EntryField.tsx'
import { Files } from '../../ui/field/Files.tsx'
import { useSaveKey } from '../../ui/field/first.ts'
import { PersonField } from '../../ui/field/PersonField.tsx'
import { useToday } from '../../ui/field/today.ts'

const GroundControl = lazy(async () => ({ default: (await import('../../directory/maps/GroundControl.tsx')).GroundControl }))

interface CaseFormProps {
  /** The procedure whose form it is, where something on record may be chosen. */
  code?: string | undefined
  form: Form<CompiledCondition>
  /** By which what is typed is found again, also after a reload; null: the next one here is somebody else. */
  name: string | null
  act: string
  busy: boolean
  problem: Problem | null
  onSend: (answers: Answers, clear: () => void) => void
  onClose?: () => void
  /** Whose members may be named. */
  organisationId?: string | undefined
  /** What was answered before, to be corrected. */
  before?: Answers
  children?: ReactNode
  /** Stands behind the questions. */
  last?: ReactNode
}

export function CaseForm({
  code = '',
  form,
  name,
  act,
  busy,
  problem,
  onSend,
  onClose,
  organisationId,
  before = {},
  children,
  last,
}: CaseFormProps) {
  const t = useT()
  const localize = useLocalize()
  const draft = useDraft<Answers>(`case.${name ?? 'new'}`, before, name === null ? Object.keys(form) : [])
  const { value: answers } = draft
  const [tried, setTried] = useState(false)
  const own = useRef<HTMLFormElement>(null)
  // Whoever opened it goes on typing.
  useEffect(() => own.current?.querySelector<HTMLElement>('input, textarea')?.focus(), [])
  useSaveKey(own, () => busy || own.current?.requestSubmit())
  const questions = asked(form, answers)
  const faults = new Map(questions.map(([key, field]) => [key, amissIn(key, field, answers)]))
  function submit(event: FormEvent) {
    event.preventDefault()
    setTried(true)
    // A name that was typed and is nobody's.
    if (own.current?.querySelector<HTMLInputElement>('[role=combobox]:invalid')?.reportValidity() === false) return
    if ([...faults.values()].every((fault) => fault === undefined)) {
      onSend(given(form, answers), draft.clear)
    }
  }
  return (
    <form ref={own} className="member-form" noValidate onSubmit={submit} aria-label={act}>
      {children}
      {questions.map(([key, field]) => {
        const fault = tried ? faults.get(key) : undefined
        return (
          <Field
            key={key}
            label={localize(field.words)}
            wrong={fault === undefined ? problem?.of(`body.answers.${key}`) : localize(fault)}
            wide
          >
            <Control
              code={code}
              name={key}
              organisationId={organisationId}
              field={field}
              value={answers[key]}
              onChange={(value) => draft.change({ [key]: value })}
            />
          </Field>
        )
      })}
      {last}
      <FormError problem={problem} except={['body.answers']} />
      <div className="buttons">
        <Button type="primary" htmlType="submit" loading={busy}>
          {act}
        </Button>
        {onClose !== undefined && <Button onClick={onClose}>{t('console.cancel')}</Button>}
      </div>
    </form>
  )
}

/** More choices stand in a list that opens. */
const mostSpread = 11

interface ControlProps {
  code: string
  name: string
  /** Of the label. */
  id?: string
  organisationId: string | undefined
  field: Question<CompiledCondition>
  value: unknown
  onChange: (value: unknown) => void
}

export function Control({ code, name, organisationId = '', field: { type, long, options = {} }, value, onChange, ...rest }: ControlProps) {
  const localize = useLocalize()
  const t = useT()
  const today = useToday()
  const listed = optionsInOrder(options).map(([key, words]) => ({ value: key, label: localize(words) }))
  if (type === 'person') return <PersonControl value={value as Person | undefined} onChange={onChange} />
  if (type === 'entry') return <EntryField {...rest} code={code} name={name} value={value as Chosen | undefined} onEntry={onChange} />
  if (type === 'files') return <Files files={(value ?? []) as Attached[]} onFiles={onChange} />
  if (type === 'spot' || type === 'outline')
    return (
      <Suspense>
        <GroundControl {...rest} type={type} organisationId={organisationId} value={value} onChange={onChange} />
      </Suspense>
    )
  if (type === 'member') {
    const member = value as Member | undefined
    return (
      <PersonField
        {...rest}
        organisationId={organisationId}
        value={member === undefined ? null : { id: member.memberId, name: member.name }}
        onPerson={(person) => onChange(person === null ? undefined : { memberId: person.id, name: person.name })}
      />
    )
  }
  if (type === 'year')
    return (
      <Radio.Group {...rest} options={yearsAround(today.slice(0, 4))} value={value} onChange={({ target }) => onChange(target.value)} />
    )
  if (type === 'yes/no') {
    const choices = [
      { value: true, label: t('shared.answer.yes') },
      { value: false, label: t('shared.answer.no') },
    ]
    return <Radio.Group {...rest} options={choices} value={value} onChange={({ target }) => onChange(target.value)} />
  }
  if (type === 'one of' && listed.length > mostSpread)
    return <Choice {...rest} none="—" options={vocabulary(options)} value={(value ?? '') as string} onChoose={onChange} />
  if (type === 'one of') return <Radio.Group {...rest} options={listed} value={value} onChange={({ target }) => onChange(target.value)} />
  if (type === 'some of') return <Checkbox.Group {...rest} options={listed} value={(value ?? []) as string[]} onChange={onChange} />
  if (type === 'text')
    return (
      <Input.TextArea
        {...rest}
        rows={long === true ? 16 : 2}
        maxLength={longestOf({ long })}
        value={(value ?? '') as string}
        onChange={({ target }) => onChange(target.value)}
      />
    )
  const shown = shownAs(type, value)
  return (
    <Input
      {...rest}
      type={type === 'day' ? 'date' : 'text'}
      defaultValue={shown}
      onChange={({ target }) => onChange(typed(type, target.value))}
    />
  )
}

function PersonControl({ value, onChange }: { value: Person | undefined; onChange: (value: Person) => void }) {
  const t = useT()
  const person = value ?? { name: '', identityNumber: '', phone: '' }
  const change = (part: Partial<Person>) => onChange({ ...person, ...part })
  return (
    <div className="stack">
      <Input
        aria-label={t('console.cases.name')}
        placeholder={t('console.cases.name')}
        maxLength={60}
        value={person.name}
        onChange={({ target }) => change({ name: target.value })}
      />
      <Input
        aria-label={t('console.cases.identityNumber')}
        placeholder={t('console.cases.identityNumber')}
        maxLength={30}
        value={person.identityNumber}
        onChange={({ target }) => change({ identityNumber: target.value.toUpperCase().replaceAll(/\s/g, '') })}
      />
      <Input
        aria-label={t('console.cases.phone')}
        placeholder={t('console.cases.phone')}
        maxLength={30}
        value={person.phone}
        onChange={({ target }) => change({ phone: phoneIn(target.value) })}
      />
    </div>
  )
}
