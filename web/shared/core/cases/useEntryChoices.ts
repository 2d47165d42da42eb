import { useEffect, useRef } from 'react'
import { listChoices } from '#contract/core/publicCases'
import type { ReturnsOf } from '#contract/operation'
import type { Chosen } from '#procedures'
import '../../form/translations.ts'
import { useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'

interface EntrySearch {
  code: string
  field: string
  caseId: string | undefined
  q: string
}

interface EntryChoices {
  /** Undefined until loaded. */
  items: ReturnsOf<typeof listChoices>['items'] | undefined
  error: string | undefined
  emptyText: string
}

/** Loads the choices of an `entry` field. Selects the server's suggestion, unless the field has had a value. */
export function useEntryChoices(
  { code, field, caseId, q }: EntrySearch,
  value: Chosen | undefined,
  onChange: (value: Chosen) => void,
): EntryChoices {
  const t = useT()
  const { data, error } = useOperation(
    listChoices,
    { params: { code, field }, query: { ...(q && { q }), ...(caseId && { caseId }) } },
    { keep: true },
  )
  const hasHadValue = useRef(false)
  useEffect(() => {
    if (value !== undefined) hasHadValue.current = true
    const suggestion = data?.items.find(({ suggested }) => suggested)
    if (hasHadValue.current || suggestion === undefined) return
    hasHadValue.current = true
    const { entryId, name, organisationId } = suggestion
    onChange({ entryId, name, organisationId })
  }, [data, value, onChange])
  const noChoices = code === 'village-decision' ? 'formFields.noMeeting' : 'formFields.noChoices'
  return { items: data?.items, error: error?.message, emptyText: t(q === '' ? noChoices : 'formFields.noMatch') }
}
