/** Selects an existing record as an answer: a register entry or a published case. Nearby records come first. */
import { CaretDownOutlined } from '@ant-design/icons'
import { Select } from 'antd'
import { useState } from 'react'
import type { Chosen } from '#procedures'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useEntryChoices } from '../../../shared/core/cases/useEntryChoices.ts'
import { useUrlState } from '../urls.ts'
import { renderOptionWithPath } from './OrganisationField.tsx'

interface EntryFieldProps {
  /** The procedure code. `name` is the question key. */
  code: string
  name: string
  value: Chosen | undefined
  onEntry: (value: Chosen | undefined) => void
  id?: string
  'aria-invalid'?: boolean
  'aria-describedby'?: string | undefined
}

export function EntryField({ code, name, value, onEntry, ...rest }: EntryFieldProps) {
  const t = useT()
  const localize = useLocalize()
  const caseId = useUrlState().get('case')
  const [q, setQ] = useState('')
  const found = useEntryChoices({ code, field: name, caseId, q }, value, onEntry)
  const items = found.items ?? []
  const options = items.map(({ organisationName, reason, suggested: _suggested, ...entry }) => ({
    value: entry.entryId,
    label: entry.name,
    trail: [organisationName, reason && localize(reason)].filter(Boolean).join(' · '),
    entry,
  }))
  const chosen =
    value === undefined || items.some(({ entryId }) => entryId === value.entryId)
      ? []
      : [{ value: value.entryId, label: value.name, trail: '', entry: value }]
  return (
    <Select
      {...rest}
      showSearch={{ filterOption: false, onSearch: setQ }}
      allowClear
      suffixIcon={<CaretDownOutlined aria-hidden />}
      value={value?.entryId ?? null}
      placeholder={t('console.cases.find')}
      notFoundContent={found.error ?? found.emptyText}
      options={[...chosen, ...options]}
      optionRender={renderOptionWithPath}
      // Take the entry from the clicked option, because newer search results may have replaced the list.
      onChange={(_id, option) => onEntry((option as (typeof options)[number] | undefined)?.entry)}
    />
  )
}
