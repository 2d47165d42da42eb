/** Renders a procedure's form in the console: all questions on one page, with each error next to its field. */
import { Button } from 'antd'
import { type FormEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import { amissIn, type Answers, asked, type CompiledCondition, type Form, given } from '#procedures'
import type { Problem } from '../../../shared/client.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useDraft } from '../../ui/field/draft.ts'
import { FormError } from '../../ui/field/Field.tsx'
import { useSaveKey } from '../../ui/field/first.ts'
import { ProcedureField } from './ProcedureField.tsx'

interface CaseFormProps {
  /** Procedure code. Needed for questions that select an existing record. */
  code?: string | undefined
  form: Form<CompiledCondition>
  /** Key of the draft, which survives a reload. Pass null to store no answers, when the next form is for a different person. */
  name: string | null
  act: string
  busy: boolean
  problem: Problem | null
  onSend: (answers: Answers, clear: () => void) => void
  onClose?: () => void
  /** The organisation whose members can be selected. */
  organisationId?: string | undefined
  /** Initial answers, such as earlier answers that the user is correcting. */
  before?: Answers
  children?: ReactNode
  /** Rendered after the questions. */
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
  // Focus the first field so that the user can start typing.
  useEffect(() => own.current?.querySelector<HTMLElement>('input, textarea')?.focus(), [])
  useSaveKey(own, () => busy || own.current?.requestSubmit())
  const questions = asked(form, answers)
  const faults = new Map(questions.map(([key, field]) => [key, amissIn(key, field, answers)]))
  function submit(event: FormEvent) {
    event.preventDefault()
    setTried(true)
    // Stop if a typed name matches no person.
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
          <ProcedureField
            key={key}
            error={fault === undefined ? problem?.of(`body.answers.${key}`) : localize(fault)}
            code={code}
            name={key}
            organisationId={organisationId}
            field={field}
            value={answers[key]}
            onChange={(value) => draft.change({ [key]: value })}
          />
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
