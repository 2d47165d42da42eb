import type { ReactElement } from 'react'
import { bulkEditFields, previewMemberEdits } from '#contract/directory/memberEdits'
import { listChildOrganisations } from '#contract/directory/organisations'
import type { Words } from '#contract/vocabulary'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { educations, ethnicities } from './codes.ts'
import type { MemberListRow } from './columns.tsx'
import { useCodeWords } from './translations.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useMemoryDraft } from '../../../shared/form/draft.ts'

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
  const draft = useMemoryDraft<{ field: EditField; value: string }>({ field: 'work', value: '' })
  const { field, value } = draft.value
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
  const label = t('memberEdits.to')
  return (
    <Form
      layout="compact"
      draft={draft}
      keepsDraft
      intro={<p>{t('memberEdits.selected', { count: members.length })}</p>}
      fields={{
        field: {
          type: 'one of',
          label: t('memberEdits.field'),
          hint: groups.length === 0 ? t('memberEdits.groupHint') : undefined,
          wide: true,
          options: bulkEditFields.filter((each) => each !== 'groupId' || groups.length > 0),
          nameOf: (each: EditField) => t(bulkEditFields.words[each]),
          also() {
            previewing.reset()
            return { value: '' }
          },
        },
        value: choice ? { type: 'one of', label, wide: true, ...choice } : { type: 'text', label, wide: true, longest: 200 },
      }}
      action={previewing}
      submitLabel={t('memberEdits.preview')}
      onSend={preview}
    />
  )
}
