/**
 * Finds a member by full identity number or phone number. It is separate from the name search because these numbers are never matched
 * partially.
 */
import { Button, Input, type InputRef, Popover } from 'antd'
import { useState } from 'react'
import { findMember } from '#contract/directory/members'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { useAutoFocus } from '../../ui/field/keyboard.ts'
import type { MemberListRow } from './columns.tsx'
import { SearchForm } from '../../../shared/form/SearchForm.tsx'

export function MemberLookup({ onFound }: { onFound: (member: MemberListRow) => void }) {
  const t = useT()
  const [open, setOpen] = useState(false)
  return (
    <Popover
      trigger="click"
      placement="bottomLeft"
      arrow={false}
      open={open}
      onOpenChange={setOpen}
      destroyOnHidden
      content={
        <LookupForm
          onFound={(member) => {
            setOpen(false)
            onFound(member)
          }}
        />
      }
    >
      <Button>{t('console.members.exact')}</Button>
    </Popover>
  )
}

function LookupForm({ onFound }: { onFound: (member: MemberListRow) => void }) {
  const t = useT()
  const first = useAutoFocus<InputRef>()
  const [number, setNumber] = useState('')
  const finding = useAction(findMember)
  const [found, setFound] = useState<MemberListRow[] | null>(null)

  async function find() {
    const { items } = await finding.run({ body: number.length === 11 ? { phone: number } : { identityNumber: number } })
    const only = items.length === 1 ? items[0] : undefined
    if (only) onFound(only)
    else setFound(items)
  }

  const isComplete = number.length === 11 || number.length === 18
  const error = finding.problem?.of('body.identityNumber') ?? finding.problem?.of('body.phone')
  return (
    <SearchForm className="exact" action={finding} ready={isComplete} onSend={find} noValidate>
      <Field label={t('console.members.exactLabel')} hint={t('console.members.exactHint')} error={error}>
        <Input ref={first} autoComplete="off" maxLength={18} value={number} onChange={(event) => setNumber(event.target.value.trim())} />
      </Field>
      {error === undefined && <FormError problem={finding.problem} />}
      {found !== null && (
        <ul role="status">
          {found.length === 0 && <li>{t('console.members.exactNone')}</li>}
          {found.map((row) => (
            <li key={row.id}>
              <button type="button" className="link" onClick={() => onFound(row)}>
                {row.name} · {row.organisationName}
              </button>
            </li>
          ))}
        </ul>
      )}
      <Button htmlType="submit" type="primary" loading={finding.busy} disabled={!isComplete}>
        {t('console.members.exactFind')}
      </Button>
    </SearchForm>
  )
}
