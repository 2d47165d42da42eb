import { useState } from 'react'
import { getMember } from '#contract/directory/members'
import { useOperation } from '../../../shared/query.ts'
import { NewPhoneCodes } from '../../administration/activation/NewPhoneCodes.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { MemberForm } from './MemberForm.tsx'
import { MemberRecord } from './MemberRecord.tsx'
import { newMemberDefaults, toMemberFormValues, type MemberFormValues } from './input.ts'

interface MemberPaneProps {
  branchId: string
  /** Null when registering a new member. */
  memberId: string | null
  /** The id to give the new member. */
  newId: string
  onDone: (memberId: string) => void
}

/** Shows or edits one member. */
export function MemberPane({ branchId, memberId, newId, onDone }: MemberPaneProps) {
  if (memberId === null)
    return <MemberForm branchId={branchId} memberId={newId} saved={newMemberDefaults} latest={null} onDone={() => onDone(newId)} />
  return <ExistingMember branchId={branchId} memberId={memberId} />
}

function ExistingMember({ branchId, memberId }: { branchId: string; memberId: string }) {
  const request = useOperation(getMember, { params: { organisationId: branchId, memberId } })
  const [editing, setEditing] = useState<MemberFormValues | null>(null)
  return (
    <QueryBoundary request={request}>
      {(member) =>
        editing === null ? (
          <>
            <NewPhoneCodes />
            <MemberRecord member={member} onEdit={(numbers) => setEditing(toMemberFormValues(member, numbers))} />
          </>
        ) : (
          <MemberForm branchId={branchId} memberId={memberId} saved={editing} latest={member} onDone={() => setEditing(null)} />
        )
      }
    </QueryBoundary>
  )
}
