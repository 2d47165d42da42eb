/** Shows two records side by side, and merges one into the other. */
import { type ReactElement, useState } from 'react'
import { mergeMembers, previewMemberMerge } from '#contract/directory/memberMerges'
import { genders, getMember, signIns, stages } from '#contract/directory/members'
import { newId } from '../../../shared/device.ts'
import { CorrectionPreview, isPossible } from '../../../shared/form/CorrectionPreview.tsx'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { dateText } from '../../ui/dates.ts'
import { Form } from '../../ui/field/Form.tsx'
import { DataTable } from '../../ui/list/DataTable.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useToast } from '../../ui/toast.tsx'
import type { Member } from './member.ts'

interface MergeFormProps {
  organisationId: string
  member: Member
  onClose: () => void
}

export function MergeForm({ otherId, ...props }: MergeFormProps & { otherId: string }): ReactElement {
  const request = useOperation(getMember, { params: { organisationId: props.organisationId, memberId: otherId } })
  return <QueryBoundary request={request}>{(other) => <Merge {...props} other={other} />}</QueryBoundary>
}

function Comparison({ member, other }: Record<'member' | 'other', Member>): ReactElement {
  const t = useT()
  const items: [label: string, valueOf: (record: Member) => string | null][] = [
    [t('memberMerge.name'), ({ name }) => name],
    [t('console.member.gender'), ({ gender }) => t(genders.words[gender])],
    [t('console.member.bornOn'), ({ bornOn }) => dateText(bornOn)],
    [t('console.member.identity'), ({ identityMasked }) => identityMasked.replace(/\*+/, '***')],
    [t('console.member.phone'), ({ phoneMasked }) => phoneMasked],
    [t('memberMerge.branch'), ({ organisationName }) => organisationName],
    [t('memberMerge.since'), ({ branchSince }) => dateText(branchSince)],
    [t('console.member.axes'), ({ stage }) => t(stages.words[stage])],
    [t('console.member.joinedOn'), ({ joinedOn }) => dateText(joinedOn)],
    [t('console.member.signIn'), ({ signIn }) => signIn && (t(signIns.words[signIn]).split(/[：:]/)[0] ?? '')],
  ]
  const rows = items.map(([label, valueOf]) => ({ label, own: valueOf(member) || '—', others: valueOf(other) || '—' }))
  const renderLabel = ({ label, own, others }: (typeof rows)[number]) => (
    <>
      {label}
      {own !== others && <div className="late">{t('memberMerge.differs')}</div>}
    </>
  )
  return (
    <DataTable
      embedded
      label={t('memberMerge.compare')}
      rows={rows}
      idOf={({ label }) => label}
      columns={[
        { key: 'item', title: t('memberMerge.item'), namesRow: true, cell: renderLabel },
        { key: 'own', title: t('memberMerge.this'), cell: ({ own }) => own },
        { key: 'others', title: t('memberMerge.other'), cell: ({ others }) => others },
      ]}
    />
  )
}

function Merge({ organisationId, member, other, onClose }: MergeFormProps & { other: Member }): ReactElement {
  const t = useT()
  const toast = useToast()
  const [mergeId] = useState(newId)
  const merging = useAction(mergeMembers)
  // The earlier record is proposed, because only its time on the roster will count.
  const isOtherEarlier = other.branchSince !== null && other.branchSince < (member.branchSince ?? '')
  const draft = useDraft(`merge.${member.id}.${other.id}`, { keptId: isOtherEarlier ? other.id : member.id, reason: '' })
  const { keptId: memberId, reason } = draft.value
  const duplicateId = memberId === member.id ? other.id : member.id
  const input = { params: { organisationId, memberId, duplicateId } }
  const preview = useOperation(previewMemberMerge, input, { enabled: !merging.busy, staleTime: 0 })
  const choices = optionsFrom([
    [member.id, t('memberMerge.this')],
    [other.id, t('memberMerge.other')],
  ])
  return (
    <section className="stack" aria-label={t('memberMerge.title')}>
      <h3>{t('memberMerge.title')}</h3>
      <Comparison member={member} other={other} />
      <Form
        draft={draft}
        fields={{
          keptId: { type: 'one of', label: t('memberMerge.keep'), ...choices },
          reason: { type: 'text', label: t('memberMerge.reason'), longest: 150, wide: true },
        }}
        ready={reason.trim() !== '' && isPossible(preview)}
        action={merging}
        onSend={() => merging.run({ params: { organisationId, memberId, mergeId }, body: { duplicateId, reason } })}
        onDone={() => {
          toast(t('memberMerge.done'))
          onClose()
        }}
        submitLabel={t('memberMerge.submit')}
        onLeave={onClose}
      >
        <CorrectionPreview preview={preview} />
      </Form>
    </section>
  )
}
