/** Transfers a member to another branch (转接组织关系). The form first explains which offices and seats will end. */
import { Button } from 'antd'
import { useState } from 'react'
import { transferMember } from '#contract/directory/members'
import { seatRoles } from '#contract/directory/organisations'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { OrganisationField } from '../../ui/field/OrganisationField.tsx'
import { useToday } from '../../ui/field/today.ts'
import { useUrlState } from '../../ui/urls.ts'
import { useToast } from '../../ui/toast.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import type { Member } from './member.ts'

export function TransferMemberForm({ member }: { member: Member }) {
  const t = useT()
  const toast = useToast()
  const address = useUrlState()
  const { post } = useSession()
  const transferring = useAction(transferMember)
  const [open, setOpen] = useState(false)
  const { id, name, organisationId, organisationName, seats } = member
  const draft = useDraft(`transfer.${id}`, { branchId: null as string | null, since: useToday() })
  const { branchId, since } = draft.value

  if (!open) return <Button onClick={() => setOpen(true)}>{t('console.transfer.title')}</Button>
  return (
    <Form
      label={t('console.transfer.title')}
      draft={draft}
      fields={{
        branchId: {
          type: 'own',
          label: t('console.transfer.to'),
          field: <OrganisationField value={branchId} onOrganisation={(to) => draft.change({ branchId: to })} except={organisationId} />,
        },
        since: { type: 'day', label: t('console.transfer.since') },
      }}
      ready={branchId !== null && since !== null}
      action={transferring}
      onSend={(typed) =>
        transferring.run({
          params: { organisationId: post?.organisationId ?? organisationId, memberId: id },
          body: { branchId: typed.branchId ?? '', since: typed.since ?? '' },
        })
      }
      onDone={(moved) => {
        toast(t('console.transfer.done', { name, branch: moved.organisationName }))
        // Reopen the member under the new branch.
        address.set({ member: `${moved.organisationId}~${id}` })
      }}
      submitLabel={t('console.transfer.do')}
      onLeave={() => setOpen(false)}
    >
      <p>{t('console.transfer.follows', { from: organisationName })}</p>
      {seats.length > 0 && (
        <p>
          <b>
            {t(seats.includes(seatRoles[0]) ? 'console.transfer.secretary' : 'console.transfer.seats', { name, from: organisationName })}
          </b>
        </p>
      )}
    </Form>
  )
}
