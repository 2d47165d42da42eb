/** Field for selecting an existing record. Lists nearby records first and searches the rest by name. */
import { useState } from 'react'
import { useRoute } from 'wouter'
import { listChoices } from '#contract/core/publicCases'
import type { Chosen } from '#procedures'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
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
  const request = useOperation(
    listChoices,
    { params: { code, field }, query: { ...(q && { q }), ...(caseId && { caseId }) } },
    { keep: true },
  )
  // A user without a post has no nearby records, so do not show "no results" before they type.
  const items = post === null && q === '' && request.data?.items.length === 0 ? undefined : request.data?.items
  return (
    <SearchSelect
      label={label}
      hint={t('mobile.services.find')}
      error={error ?? request.error?.message}
      chosen={value?.name}
      onOther={() => onChange(undefined)}
      typed={typed}
      onType={setTyped}
      finds={items?.slice(0, maxResults).map(({ organisationName, reason, ...chosen }) => ({
        key: chosen.entryId,
        name: chosen.name,
        note: [organisationName !== chosen.name && organisationName, reason && localize(reason)].filter(Boolean).join(' · '),
        onChoose: () => onChange(chosen),
      }))}
    />
  )
}
