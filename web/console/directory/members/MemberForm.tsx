/** Form for the 16 national data items of a member. If another user has saved a newer version, the form shows it before overwriting it. */
import { Button } from 'antd'
import { useState } from 'react'
import { getMember, putMember, revealIdentity } from '#contract/directory/members'
import { call } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { PurposeNotice } from '../../../shared/portal/privacy/notice/PurposeNotice.tsx'
import { useAction } from '../../../shared/query.ts'
import { type Issued, Slips } from '../../administration/activation/Slips.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useToast } from '../../ui/toast.tsx'
import { toMemberFormValues, type MemberFormValues } from './input.ts'
import type { Member } from './member.ts'
import { useMemberQuestions } from './questions.ts'

interface MemberFormProps {
  branchId: string
  memberId: string
  saved: MemberFormValues
  /** The stored record, or null for a new member. */
  latest: Member | null
  onDone: () => void
}

export function MemberForm({ branchId, memberId, saved, latest, onDone }: MemberFormProps) {
  const t = useT()
  const toast = useToast()
  const draft = useDraft<MemberFormValues>(`member.${memberId}`, saved, ['identityNumber', 'phone'])
  const saving = useAction(putMember)
  const params = { organisationId: branchId, memberId }
  const fields = useMemberQuestions(branchId, draft, latest)
  const [issued, setIssued] = useState<Issued>()
  if (issued !== undefined) return <Slips issued={issued} onClose={onDone} />

  return (
    <>
      {latest === null && <PurposeNotice purpose="roster" fields={[{ type: 'person' }]} atCounter />}
      <Form
        draft={draft}
        fields={fields}
        action={saving}
        onSend={(input) =>
          saving.run({ params, body: { ...input, identityNumber: input.identityNumber.toUpperCase(), version: input.version } })
        }
        readAgain={async () => {
          // The record has only masked numbers. Without the new ones, saving would undo the other user's change to them.
          const member = await call(getMember, { params })
          return toMemberFormValues(member, await call(revealIdentity, { params, purpose: t('console.reveal.editPurpose') }))
        }}
        onDone={({ activation }, { name }) => {
          toast(t('console.member.saved', { name }))
          if (activation === undefined) onDone()
          else setIssued(activation)
        }}
        submitLabel={t(latest === null ? 'console.members.register' : 'console.save')}
        onLeave={onDone}
        renderMore={(send) =>
          saving.problem?.code === 'PHONE_SHARED' && (
            <Button onClick={() => send({ sharesPhone: true })}>{t('console.member.shared')}</Button>
          )
        }
      />
    </>
  )
}
