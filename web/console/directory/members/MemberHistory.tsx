/** A member's status changes with their documents, and buttons to record a new change or a transfer. */
import { Button } from 'antd'
import { useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { NewCaseForm } from '../../core/cases/NewCaseForm.tsx'
import { CaseDetailPane } from '../../core/cases/CaseDetailPane.tsx'
import { usePermission } from '../../ui/permissions.ts'
import type { Member } from './member.ts'
import { useUrlState } from '../../ui/urls.ts'
import { ChangeList } from './ChangeList.tsx'

export function MemberHistory({ member: { id, name, organisationId, stage } }: { member: Member }) {
  const t = useT()
  const may = usePermission()
  const { me } = useSession()
  const address = useUrlState()
  const [procedure, setProcedure] = useState<'standing' | 'transfer'>()
  const [caseId, setCaseId] = useState<string>()
  return (
    <>
      {may('correct:member') && me.zone !== 'intranet' && (
        <ChangeList
          organisationId={organisationId}
          query={{ memberId: id }}
          onCorrected={({ change, action }) => {
            // The member is back in another branch, which the reader may not see.
            if (action === 'void' && change.otherName !== null) address.set({ member: undefined })
          }}
        />
      )}
      {caseId !== undefined ? (
        <CaseDetailPane organisationId={organisationId} caseId={caseId} />
      ) : procedure !== undefined ? (
        <NewCaseForm
          organisationId={organisationId}
          procedure={procedure}
          texts={[['member', `${id} ${name}`]]}
          onOpened={setCaseId}
          onClose={() => setProcedure(undefined)}
        />
      ) : (
        may('take:case') &&
        me.zone !== 'intranet' &&
        stage !== 'FORMER' && (
          <div className="buttons">
            <Button onClick={() => setProcedure('standing')}>{t('console.member.change')}</Button>
            {(stage === 'FULL' || stage === 'PROBATIONARY') && (
              <Button onClick={() => setProcedure('transfer')}>{t('console.member.leaves')}</Button>
            )}
          </div>
        )
      )}
    </>
  )
}
