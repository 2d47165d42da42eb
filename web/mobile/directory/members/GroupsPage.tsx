/** Party groups page (党小组): the secretary edits each group's name, members and leader. */
import { useState } from 'react'
import { type Branch, type Group, useGroupForm, useGroups, useGroupSummary } from '../../../shared/directory/members/groups.ts'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { postHasPermission } from '../../party-life/meetings/meeting/gathering.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Chips } from '../../ui/Chips.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { Page } from '../../ui/Page.tsx'
import { BottomSheet } from '../../ui/BottomSheet.tsx'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { Form } from '../../ui/form/Form.tsx'
import '../../../shared/directory/members/sharedTranslations.ts'

export function GroupsPage() {
  const t = useT()
  const { post } = useSession()
  if (!postHasPermission(post, 'write:member'))
    return (
      <Page title={t('shared.groups.title')} back="/me">
        <Empty text={t('mobile.groups.notYours')} />
      </Page>
    )
  return <Groups organisationId={post?.organisationId ?? ''} />
}

function Groups({ organisationId }: { organisationId: string }) {
  const t = useT()
  const request = useGroups(organisationId)
  /** The group being edited: null for a new group, undefined when the form is closed. */
  const [editing, setEditing] = useState<Group | null>()
  return (
    <Page
      title={t('shared.groups.title')}
      back="/me"
      foot={
        request.data && (
          <div className="acts">
            <button type="button" className="button" aria-haspopup="dialog" onClick={() => setEditing(null)}>
              {t('shared.groups.add')}
            </button>
          </div>
        )
      }
    >
      <QueryBoundary request={request}>
        {(branch) => (
          <>
            {branch.items.length === 0 && <Empty text={t('shared.groups.empty')} />}
            {branch.items.map((group) => (
              <GroupCard key={group.id} branch={branch} group={group} onChange={() => setEditing(group)} />
            ))}
            {editing !== undefined && (
              <GroupForm
                organisationId={organisationId}
                branch={branch}
                group={editing ?? undefined}
                onClose={() => setEditing(undefined)}
              />
            )}
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}

function GroupCard({ branch, group, onChange }: { branch: Branch; group: Group; onChange: () => void }) {
  const t = useT()
  const { led, members } = useGroupSummary(branch, group)
  return (
    <section className="card said" aria-label={group.name}>
      <p>
        <b>{group.name}</b>
        {led !== undefined && <>（{led}）</>}
      </p>
      <p className="quiet">{members}</p>
      <div className="card-acts">
        <button type="button" className="button outline small" aria-haspopup="dialog" onClick={onChange}>
          {t('shared.groups.change')}
        </button>
      </div>
    </section>
  )
}

interface GroupFormProps {
  organisationId: string
  branch: Branch
  group: Group | undefined
  onClose: () => void
}

function GroupForm({ organisationId, branch, group, onClose }: GroupFormProps) {
  const t = useT()
  const form = useGroupForm(organisationId, branch, group, onClose)
  const { value, change, error, busy, problem } = form
  const [ending, setEnding] = useState(false)

  if (ending)
    return (
      <ConfirmSheet
        title={t('shared.groups.end')}
        submitLabel={t('shared.groups.end')}
        back={t('mobile.close')}
        busy={busy}
        problem={problem}
        onConfirm={form.end}
        onClose={() => setEnding(false)}
      >
        <p>{t('shared.groups.ending', { name: group?.name })}</p>
      </ConfirmSheet>
    )
  return (
    <BottomSheet title={t(group === undefined ? 'shared.groups.add' : 'shared.groups.change')} onClose={onClose}>
      <Form
        className="sheet-acts"
        answers={form.conflict.edit}
        conflictLabels={form.conflict.labels}
        errorFields={['body.name', 'body.memberIds', 'body.leaderId']}
        action={form}
        submitLabel={t('shared.groups.save')}
        extra={
          group !== undefined && (
            <button type="button" className="text" onClick={() => setEnding(true)}>
              {t('shared.groups.end')}
            </button>
          )
        }
        onSend={form.save}
      >
        <Fields value={value} change={change} error={error} fields={form.about} />
        <Chips
          label={t('shared.groups.members')}
          error={error('memberIds')}
          chosen={form.memberIds}
          options={form.people}
          onChange={form.setMemberIds}
        />
        <Fields value={value} change={change} error={error} fields={form.led} />
      </Form>
    </BottomSheet>
  )
}
