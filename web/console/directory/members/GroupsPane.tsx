/** Pane for creating, editing and dissolving the party groups (党小组) of a branch. */
import { Button } from 'antd'
import { type FormEvent, useState } from 'react'
import { type Branch, type Group, useGroupForm, useGroups, useGroupSummary } from '../../../shared/directory/members/groups.ts'
import { EditConflict } from '../../../shared/form/EditConflict.tsx'
import { useT } from '../../../shared/i18n.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { CheckboxChips } from '../../ui/field/CheckboxChips.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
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
  const form = useGroupForm(branchId, branch, group, onClose)
  const { value, change, error, busy, problem } = form
  const [ending, setEnding] = useState(false)

  function submit(event: FormEvent) {
    event.preventDefault()
    form.save()
  }

  return (
    <form className="member-form" onSubmit={submit} noValidate>
      <Fields value={value} change={change} error={error} fields={form.about} />
      <CheckboxChips label={t('shared.groups.members')} chosen={form.memberIds} options={form.people} onChange={form.setMemberIds} />
      <Fields value={value} change={change} error={error} fields={form.led} />
      <EditConflict {...form.conflict}>
        <FormError problem={problem} except={['body.name', 'body.leaderId']} />
      </EditConflict>
      {ending ? (
        <ConfirmPanel
          label={t('shared.groups.end')}
          submitLabel={t('shared.groups.end')}
          cancelLabel={t('console.cancel')}
          busy={busy}
          onConfirm={form.end}
          onCancel={() => setEnding(false)}
        >
          <p>{t('shared.groups.ending', { name: group?.name })}</p>
        </ConfirmPanel>
      ) : (
        <div className="buttons">
          <Button htmlType="submit" type="primary" loading={busy}>
            {t('shared.groups.save')}
          </Button>
          <Button onClick={onClose}>{t('console.cancel')}</Button>
          {group !== undefined && <Button onClick={() => setEnding(true)}>{t('shared.groups.end')}</Button>}
        </div>
      )}
    </form>
  )
}
