/** Selects a member of an organisation by name, pinyin or initials. */
import { CaretDownOutlined } from '@ant-design/icons'
import { type RefSelectProps, Select } from 'antd'
import { useEffect, useRef, useState } from 'react'
import { listMembers } from '#contract/directory/members'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'

export interface Person {
  id: string
  name: string
}

interface PersonFieldProps {
  organisationId: string
  value: Person | null
  /** Replaces the "not found" text, for fields that cannot accept a member of another organisation. */
  none?: string
  onPerson: (person: Person | null) => void
  id?: string
  'aria-label'?: string
  'aria-invalid'?: boolean
  'aria-describedby'?: string | undefined
}

export function PersonField({ organisationId, value, none, onPerson, ...rest }: PersonFieldProps) {
  const t = useT()
  const select = useRef<RefSelectProps>(null)
  /** Search text with no member selected yet. Ant Design would clear it when the list closes, so it is stored here. */
  const [q, setQ] = useState('')
  const closing = useRef(false)
  const found = useOperation(listMembers, { params: { organisationId }, query: { q, limit: 30 } }, { keep: true })
  const people = found.data?.items ?? []
  // Add the branch, because a name alone is ambiguous across branches.
  const options = people.map((person) => ({
    value: person.id,
    label: [person.name, ...(person.organisationId === organisationId ? [] : [person.organisationName])].join(' · '),
  }))
  const allOptions =
    value !== null && !people.some(({ id }) => id === value.id) ? [{ value: value.id, label: value.name }, ...options] : options
  // Make `reportValidity` fail, so that the form does not silently drop a name that was typed but not selected.
  useEffect(() => {
    const input = select.current?.nativeElement.querySelector('input')
    const field = input?.labels?.[0]?.textContent ?? rest['aria-label'] ?? ''
    input?.setCustomValidity(q === '' ? '' : t('console.person.unknown', { field, name: q }))
  })

  function search(text: string) {
    if (text !== '' || !closing.current) setQ(text)
    closing.current = false
  }

  return (
    <Select
      {...rest}
      ref={select}
      showSearch={{ filterOption: false, searchValue: q, onSearch: search }}
      onOpenChange={(open) => (closing.current = !open && q !== '')}
      onSelect={() => setQ('')}
      status={q !== '' && found.data?.items.length === 0 ? 'error' : ''}
      allowClear
      suffixIcon={<CaretDownOutlined aria-hidden />}
      value={value?.id ?? null}
      placeholder={t('console.person.placeholder')}
      notFoundContent={found.error?.message ?? none ?? t('console.person.none')}
      options={allOptions}
      onChange={(id: string | undefined) => {
        const name = people.find((person) => person.id === id)?.name
        onPerson(id === undefined || name === undefined ? null : { id, name })
      }}
    />
  )
}
