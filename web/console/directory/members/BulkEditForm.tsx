import { Button, Input } from 'antd'
import { type ReactElement, useState } from 'react'
import { bulkEditFields, previewMemberEdits } from '#contract/directory/memberEdits'
import { listChildOrganisations } from '#contract/directory/organisations'
import type { Words } from '#contract/vocabulary'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { educations, ethnicities } from './codes.ts'
import type { MemberListRow } from './columns.tsx'
import { useCodeWords } from './translations.ts'

type EditField = (typeof bulkEditFields)[number]

export interface EditPlan {
  organisationId: string
  field: EditField
  stage: 'preview' | 'applied' | 'undone'
  rows: { member: MemberListRow; from: string; to: string; skipped: Words | null }[]
  /** Words a stored value. */
  nameOf: (value: string) => string
}

interface BulkEditFormProps {
  organisationId: string
  members: readonly MemberListRow[]
  onPreview: (plan: EditPlan) => void
}

/** Asks for the field and its new value. The group is offered only for members of one branch that has groups. */
export function BulkEditForm({ organisationId, members, onPreview }: BulkEditFormProps): ReactElement {
  const t = useT()
  const codeWords = useCodeWords()
  const previewing = useAction(previewMemberEdits)
  const [field, setField] = useState<EditField>('work')
  const [value, setValue] = useState('')
  const branchId = members[0]?.organisationId ?? organisationId
  const isOneBranch = members.every((member) => member.organisationId === branchId)
  const children = useOperation(listChildOrganisations, { params: { organisationId: branchId }, query: {} }, { enabled: isOneBranch })
  const groups = (isOneBranch ? (children.data?.items ?? []) : []).filter(({ kind }) => kind === 'GROUP')
  const choices: Partial<Record<EditField, { options: readonly string[]; nameOf: (value: string) => string; none: string }>> = {
    groupId: {
      options: groups.map(({ id }) => id),
      nameOf: (id) => groups.find((group) => group.id === id)?.shortName ?? t('console.member.noGroup'),
      none: t('console.member.noGroup'),
    },
    education: { options: educations, nameOf: codeWords.education, none: t('memberEdits.choose') },
    ethnicity: { options: ethnicities, nameOf: codeWords.ethnicity, none: t('memberEdits.choose') },
  }
  const choice = choices[field]
  async function preview(): Promise<void> {
    const to = value.trim()
    const { items } = await previewing.run({
      params: { organisationId },
      body: { field, value: to, memberIds: members.map(({ id }) => id) },
    })
    const rows = members.map((member, n) => ({ member, to, from: items[n]?.from ?? '', skipped: items[n]?.skipped ?? null }))
    onPreview({ organisationId, field, stage: 'preview', rows, nameOf: choice?.nameOf ?? ((text) => text || t('memberEdits.blank')) })
  }
  return (
    <form
      className="bulk-form"
      onSubmit={(event) => {
        event.preventDefault()
        preview().catch(() => {})
      }}
    >
      <p>{t('memberEdits.selected', { count: members.length })}</p>
      <Field label={t('memberEdits.field')} hint={groups.length === 0 ? t('memberEdits.groupHint') : undefined}>
        <NativeSelect<EditField>
          value={field}
          options={bulkEditFields.filter((each) => each !== 'groupId' || groups.length > 0)}
          nameOf={(each) => t(bulkEditFields.words[each])}
          onChoose={(next) => {
            setField(next ?? field)
            setValue('')
            previewing.reset()
          }}
        />
      </Field>
      <Field label={t('memberEdits.to')} error={previewing.problem?.fields.find(({ path }) => path === 'body.value')?.message}>
        {choice ? (
          <NativeSelect {...choice} value={value} onChoose={(next) => setValue(next ?? '')} />
        ) : (
          <Input value={value} onChange={({ target }) => setValue(target.value)} />
        )}
      </Field>
      <FormError problem={previewing.problem} except={['body.value']} />
      <div className="selection-actions">
        <Button type="primary" htmlType="submit" loading={previewing.busy}>
          {t('memberEdits.preview')}
        </Button>
      </div>
    </form>
  )
}
