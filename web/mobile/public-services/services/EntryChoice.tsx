/** Field for selecting an existing record. Lists nearby records first and searches the rest by name. */
import { useState } from 'react'
import { useRoute } from 'wouter'
import type { Chosen } from '#procedures'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useEntryChoices } from '../../../shared/core/cases/useEntryChoices.ts'
import { useSession } from '../../../shared/session.tsx'
import { SearchSelect } from '../../ui/SearchSelect.tsx'

interface EntryChoiceProps {
  /** The procedure code. `field` is the field name. */
  code: string
  field: string
  label: string
  error: string | undefined
  value: Chosen | undefined
  onChange: (value: Chosen | undefined) => void
}

const maxResults = 12

export function EntryChoice({ code, field, label, error, value, onChange }: EntryChoiceProps) {
  const t = useT()
  const localize = useLocalize()
  const { post } = useSession()
  const caseId = useRoute('/cases/:caseId')[1]?.caseId
  const [typed, setTyped] = useState('')
  const q = typed.trim()
  const request = useEntryChoices({ code, field, caseId, q }, value, onChange)
  // A user without a post has no nearby records, so do not show "no results" before they type.
  const items = post === null && q === '' && request.items?.length === 0 ? undefined : request.items
  return (
    <SearchSelect
      label={label}
      hint={t('mobile.services.find')}
      error={error ?? request.error}
      emptyText={request.emptyText}
      chosen={value?.name}
      onOther={() => onChange(undefined)}
      typed={typed}
      onType={setTyped}
      finds={items?.slice(0, maxResults).map(({ organisationName, reason, suggested: _suggested, ...chosen }) => ({
        key: chosen.entryId,
        name: chosen.name,
        note: [organisationName !== chosen.name && organisationName, reason && localize(reason)].filter(Boolean).join(' · '),
        onChoose: () => onChange(chosen),
      }))}
    />
  )
}
