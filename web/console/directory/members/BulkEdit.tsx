/** 批量修改: choose a field and a value, check each row, apply, and undo. */
import { useMutation } from '@tanstack/react-query'
import { Button, Modal } from 'antd'
import { type ReactElement, useState } from 'react'
import { applyMemberEdits, bulkEditFields, maxMembersPerEdit } from '#contract/directory/memberEdits'
import { onSignedOut, type Problem } from '../../../shared/client.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { onDraftsCleared } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import type { Column } from '../../ui/list/DataTable.tsx'
import { ResultTable } from '../../ui/list/ResultTable.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import type { Selection } from '../../ui/list/useSelection.ts'
import { useToast } from '../../ui/toast.tsx'
import { BulkEditForm, type EditPlan } from './BulkEditForm.tsx'
import type { MemberListRow } from './columns.tsx'

/** The last applied edit by post id. It holds personal data, so it stays in memory and only until sign-out. */
const lastEdits = new Map<string | undefined, EditPlan>()
onDraftsCleared(() => lastEdits.clear())
onSignedOut(() => lastEdits.clear())

export function BulkEdit({ organisationId, selection }: { organisationId: string; selection: Selection<MemberListRow> }): ReactElement {
  const t = useT()
  const toast = useToast()
  // Not an action: refetching the list afterwards would count against the read quota.
  const reading = useMutation<MemberListRow[], Problem, number>({ mutationFn: selection.read })
  const [members, setMembers] = useState<MemberListRow[]>()
  const [plan, setPlan] = useState<EditPlan>()
  const postId = useSession().post?.id
  const applied = lastEdits.get(postId)
  async function open(): Promise<void> {
    const rows = selection.count > maxMembersPerEdit ? undefined : await reading.mutateAsync(maxMembersPerEdit)
    if (rows === undefined || rows.length > maxMembersPerEdit) toast(t('lists.tooManySelected', { max: maxMembersPerEdit }))
    else setMembers(rows)
  }
  function close(): void {
    setMembers(undefined)
    setPlan(undefined)
  }
  function showResult(result: EditPlan): void {
    if (result.stage === 'applied') lastEdits.set(postId, result)
    else lastEdits.delete(postId)
    setPlan(result)
    selection.clear()
  }
  return (
    <>
      <FormError problem={reading.error} />
      {applied && <Button onClick={() => setPlan(applied)}>{t('memberEdits.last')}</Button>}
      <Button disabled={selection.count === 0} loading={reading.isPending} onClick={() => void open().catch(() => {})}>
        {t('memberEdits.title')}
      </Button>
      {(members ?? plan) && (
        <Modal open title={t('memberEdits.title')} width={plan ? 900 : 480} footer={null} onCancel={close}>
          <div hidden={plan !== undefined}>
            {members && <BulkEditForm organisationId={organisationId} members={members} onPreview={setPlan} />}
          </div>
          {plan && (
            <EditRows
              key={plan.stage}
              plan={plan}
              onResult={showResult}
              onLeave={plan.stage === 'preview' ? () => setPlan(undefined) : close}
            />
          )}
        </Modal>
      )}
    </>
  )
}

/** Shows a plan row by row. Its button applies a preview, or undoes an applied edit. */
function EditRows({
  plan,
  onResult,
  onLeave,
}: {
  plan: EditPlan
  onResult: (result: EditPlan) => void
  onLeave: () => void
}): ReactElement {
  const t = useT()
  const saving = useAction(applyMemberEdits)
  const { organisationId, field, stage, rows, nameOf } = plan
  const [changed, skipped] = [rows.filter((row) => row.skipped === null), rows.filter((row) => row.skipped !== null)]
  const isPreview = stage === 'preview'
  async function save(): Promise<void> {
    const sent = isPreview ? changed : changed.map((row) => ({ ...row, from: row.to, to: row.from }))
    const edits = sent.map(({ member, from, to }) => ({ memberId: member.id, from, to }))
    const { items } = await saving.run({ params: { organisationId }, body: { field, edits } })
    const results = sent.map((row, n) => ({ ...row, skipped: items[n]?.skipped ?? null }))
    onResult(isPreview ? { ...plan, stage: 'applied', rows: [...results, ...skipped] } : { ...plan, stage: 'undone', rows: results })
  }
  const outcomeOf = (row: EditPlan['rows'][number]): string => t(row.skipped ?? `memberEdits.row.${stage}`)
  const columns: Column<EditPlan['rows'][number]>[] = [
    { key: 'name', title: t('console.member.name'), namesRow: true, cell: ({ member }) => member.name },
    { key: 'branch', title: t('console.member.branch'), cell: ({ member }) => placeName(member.organisationName) },
    { key: 'from', title: t('memberEdits.from'), cell: (row) => nameOf(row.from) },
    { key: 'to', title: t('memberEdits.to'), cell: (row) => (row.skipped ? '—' : nameOf(row.to)) },
    {
      key: 'result',
      title: t('lists.result'),
      cell: (row) => <StatusBadge tone={row.skipped ? 'wait' : isPreview ? 'calm' : 'ok'}>{outcomeOf(row)}</StatusBadge>,
    },
  ]
  const counts = { field: t(bulkEditFields.words[field]), changed: changed.length, skipped: skipped.length }
  return (
    <>
      <p role="status" tabIndex={-1} ref={takeFocus}>
        {t(`memberEdits.summary.${stage}`, counts)}
      </p>
      <ResultTable
        label={t('memberEdits.title')}
        columns={columns}
        rows={[...changed, ...skipped]}
        outcomeOf={outcomeOf}
        idOf={({ member }) => member.id}
      />
      {stage !== 'undone' && <p className="quiet">{t('memberEdits.undoLimit')}</p>}
      <FormError problem={saving.problem} />
      <div className="selection-actions">
        {isPreview && <Button onClick={onLeave}>{t('memberEdits.back')}</Button>}
        {stage !== 'undone' && (
          <Button
            type={isPreview ? 'primary' : 'default'}
            disabled={changed.length === 0}
            loading={saving.busy}
            onClick={() => void save().catch(() => {})}
          >
            {t(isPreview ? 'memberEdits.apply' : 'memberEdits.undo')}
          </Button>
        )}
        {!isPreview && (
          <Button type="primary" onClick={onLeave}>
            {t('lists.finish')}
          </Button>
        )}
      </div>
    </>
  )
}

/** The button that led to this step is gone, so the keyboard continues from the summary. */
const takeFocus = (element: HTMLElement | null): void => element?.focus()
