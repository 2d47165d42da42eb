import { Select } from 'antd'
import { type ReactElement, useState } from 'react'
import { type BankQuestion, listBankQuestions } from '#contract/party-life/questionbank'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useDebounced } from '../../../shared/useDebounced.ts'
import { Field } from '../../ui/field/Field.tsx'
import './translations.ts'

export type ChosenQuestion = Pick<BankQuestion, 'id' | 'stem'>

interface QuestionPickerProps extends Pick<BankQuestion, 'organisationId' | 'usage'> {
  /** Without it, all types are offered. */
  type?: BankQuestion['type']
  chosen: readonly ChosenQuestion[]
  error?: string | undefined
  onChange: (chosen: ChosenQuestion[]) => void
}

/** Chooses questions from the bank, in order. */
export function QuestionPicker({ organisationId, usage, type, chosen, error, onChange }: QuestionPickerProps): ReactElement {
  const t = useT()
  const [typed, setTyped] = useState('')
  const q = useDebounced(typed.trim().slice(0, 60))
  const { data } = useOperation(
    listBankQuestions,
    { params: { organisationId }, query: { limit: 100, usage, type, ...(q !== '' && { q }) } },
    { keep: true },
  )
  const offered = data?.items.filter((question) => usage === 'EXAM' || question.type !== 'ESSAY') ?? []
  const stems = new Map([...offered, ...chosen].map(({ id, stem }) => [id, stem]))
  return (
    <Field label={t('bank.chosen')} error={error} wide>
      <Select
        mode="multiple"
        showSearch={{ filterOption: false, onSearch: setTyped }}
        placeholder={t('bank.pick')}
        notFoundContent={t('bank.noneFound')}
        options={[...stems].map(([value, label]) => ({ value, label }))}
        value={chosen.map(({ id }) => id)}
        onChange={(ids) => onChange(ids.map((id) => ({ id, stem: stems.get(id) ?? '' })))}
      />
    </Field>
  )
}
