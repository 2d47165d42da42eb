/** A record's merges with their undo, and the way to merge a duplicate (合并重复记录). */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { listMemberMerges, undoMemberMerge, undoMergeEffect } from '#contract/directory/memberMerges'
import { listMembers } from '#contract/directory/members'
import { addTranslations, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { dateText } from '../../ui/dates.ts'
import { Form } from '../../ui/field/Form.tsx'
import { SearchField } from '../../ui/field/SearchField.tsx'
import { DataTable } from '../../ui/list/DataTable.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useToast } from '../../ui/toast.tsx'
import en from './i18n/merge.en.json'
import zh from './i18n/merge.zh.json'
import type { Member } from './member.ts'
import { MergeForm } from './MergeForm.tsx'

addTranslations({ memberMerge: zh }, { memberMerge: en })

declare global {
  interface TranslationKeys extends KeysOf<{ memberMerge: typeof zh }> {}
}

interface MemberMergesProps {
  /** The organisation of the user's post, which must contain both records. */
  organisationId: string
  member: Member
}

export function MemberMerges({ organisationId, member }: MemberMergesProps): ReactElement {
  const t = useT()
  const params = { organisationId, memberId: member.id }
  const merges = useOperation(listMemberMerges, { params }).data?.items ?? []
  const [isMerging, setMerging] = useState(false)
  const [undoingId, setUndoingId] = useState<string>()
  if (isMerging) return <DuplicateSearch organisationId={organisationId} member={member} onClose={() => setMerging(false)} />
  if (undoingId !== undefined) return <UndoForm params={{ ...params, mergeId: undoingId }} onClose={() => setUndoingId(undefined)} />
  return (
    <>
      {merges.map(({ id, on, byName, duplicateName: name, duplicateIdentityMasked: number, undone }) => (
        <p key={id}>
          {t('memberMerge.merged', { day: dateText(on), name, number, by: byName })}
          {undone === null ? (
            <Button type="link" size="small" onClick={() => setUndoingId(id)}>
              {t('memberMerge.undo')}
            </Button>
          ) : (
            t('memberMerge.undone', { day: dateText(undone.on), by: undone.byName })
          )}
        </p>
      ))}
      {!merges.some(({ duplicateId, undone }) => duplicateId === member.id && undone === null) && (
        <Button onClick={() => setMerging(true)}>{t('memberMerge.title')}</Button>
      )}
    </>
  )
}

function DuplicateSearch({ organisationId, member, onClose }: MemberMergesProps & { onClose: () => void }): ReactElement {
  const t = useT()
  const [q, setQ] = useState(member.name.slice(0, 40))
  const [otherId, setOtherId] = useState<string>()
  const request = useOperation(listMembers, { params: { organisationId }, query: { q, limit: 20 } })
  if (otherId !== undefined) return <MergeForm organisationId={organisationId} member={member} otherId={otherId} onClose={onClose} />
  return (
    <section className="stack" aria-label={t('memberMerge.title')}>
      <h3>{t('memberMerge.title')}</h3>
      <SearchField label={t('memberMerge.search')} value={q} onSearch={setQ} />
      <QueryBoundary request={request}>
        {({ items }) => {
          const others = items.filter(({ id }) => id !== member.id)
          if (others.length === 0) return <p className="quiet">{t('memberMerge.none')}</p>
          const renderAction = ({ id }: (typeof items)[number]) => (
            <Button type="link" size="small" onClick={() => setOtherId(id)}>
              {t('memberMerge.choose')}
            </Button>
          )
          return (
            <DataTable
              embedded
              label={t('memberMerge.candidates')}
              rows={others}
              idOf={({ id }) => id}
              columns={[
                { key: 'name', title: t('memberMerge.name'), namesRow: true, cell: ({ name }) => name },
                { key: 'branch', title: t('memberMerge.branch'), cell: ({ organisationName }) => organisationName },
                { key: 'actions', title: t('memberChanges.actions'), cell: renderAction },
              ]}
            />
          )
        }}
      </QueryBoundary>
      <Button onClick={onClose}>{t('console.back')}</Button>
    </section>
  )
}

function UndoForm({
  params,
  onClose,
}: {
  params: Record<'organisationId' | 'memberId' | 'mergeId', string>
  onClose: () => void
}): ReactElement {
  const t = useT()
  const toast = useToast()
  const undoing = useAction(undoMemberMerge)
  const draft = useDraft(`undoMerge.${params.mergeId}`, { reason: '' })
  return (
    <Form
      label={t('memberMerge.undo')}
      draft={draft}
      fields={[
        { title: t('memberMerge.undo'), fields: { reason: { type: 'text', label: t('memberMerge.reason'), longest: 150, wide: true } } },
      ]}
      follows={[t(undoMergeEffect)]}
      ready={draft.value.reason.trim() !== ''}
      action={undoing}
      onSend={(body) => undoing.run({ params, body })}
      onDone={() => {
        toast(t('memberMerge.undoDone'))
        onClose()
      }}
      submitLabel={t('memberMerge.submit')}
      onLeave={onClose}
    />
  )
}
