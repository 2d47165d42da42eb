/** Pane for creating, editing and dissolving the party groups (党小组) of a branch. */
import { Button } from 'antd'
import { useState } from 'react'
import { type Branch, type Group, useGroupForm, useGroups, useGroupSummary } from '../../../shared/directory/members/groups.ts'
import { useT } from '../../../shared/i18n.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { CheckboxChips } from '../../ui/field/CheckboxChips.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Form } from '../../ui/field/Form.tsx'
import '../../../shared/directory/members/sharedTranslations.ts'

export function GroupsPane({ branchId }: { branchId: string }) {
  const t = useT()
  const request = useGroups(branchId)
  /** The group being edited, or null for a new group. */
  const [open, setOpen] = useState<Group | null>()
  const close = () => setOpen(undefined)
  return (
    <QueryBoundary request={request}>
      {(branch) =>
        open === undefined ? (
          <>
            {branch.items.length === 0 && <p className="quiet">{t('shared.groups.empty')}</p>}
            {branch.items.map((group) => (
              <GroupSummary key={group.id} branch={branch} group={group} onChange={() => setOpen(group)} />
            ))}
            <Button type="primary" onClick={() => setOpen(null)}>
              {t('shared.groups.add')}
            </Button>
          </>
        ) : (
          <GroupEditor branchId={branchId} branch={branch} group={open ?? undefined} onClose={close} />
        )
      }
    </QueryBoundary>
  )
}

function GroupSummary({ branch, group, onChange }: { branch: Branch; group: Group; onChange: () => void }) {
  const t = useT()
  const { led, members } = useGroupSummary(branch, group)
  return (
    <section aria-label={group.name}>
      <h3>{group.name}</h3>
      {led !== undefined && <p>{led}</p>}
      <p className="quiet">{members}</p>
      <button type="button" className="link" aria-label={`${t('shared.groups.change')} ${group.name}`} onClick={onChange}>
        {t('shared.groups.change')}
      </button>
    </section>
  )
}

interface GroupEditorProps {
  branchId: string
  branch: Branch
  group: Group | undefined
  onClose: () => void
}

function GroupEditor({ branchId, branch, group, onClose }: GroupEditorProps) {
  const t = useT()
  const form = useGroupForm(branchId, branch, group, onClose, `group.${branchId}.${group?.id ?? 'new'}`)
  const { value, change, error, busy, problem } = form
  const [ending, setEnding] = useState(false)

  if (ending)
    return (
      <ConfirmPanel
        label={t('shared.groups.end')}
        submitLabel={t('shared.groups.end')}
        cancelLabel={t('console.cancel')}
        busy={busy}
        onConfirm={form.end}
        onCancel={() => setEnding(false)}
      >
        <p>{t('shared.groups.ending', { name: group?.name })}</p>
        <FormError problem={problem} />
      </ConfirmPanel>
    )
  return (
    <Form
      layout="compact"
      draft={form.conflict.edit}
      keepsDraft
      fields={{ name: { ...form.about.name, wide: true } }}
      toldBelow={{ leaderId: form.led.leaderId.label }}
      conflictLabels={form.conflict.labels}
      action={form}
      submitLabel={t('shared.groups.save')}
      onSend={() => Promise.resolve(form.save())}
      onLeave={onClose}
      renderMore={() => group !== undefined && <Button onClick={() => setEnding(true)}>{t('shared.groups.end')}</Button>}
    >
      <CheckboxChips label={t('shared.groups.members')} chosen={form.memberIds} options={form.people} onChange={form.setMemberIds} />
      <Fields value={value} change={change} error={error} fields={form.led} />
    </Form>
  )
}
