/** A member's status changes with their documents, and buttons to record a new change or a transfer. */
import { Button } from 'antd'
import { useState } from 'react'
import { memberChanges } from '#contract/directory/members'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { NewCaseForm } from '../../core/cases/NewCaseForm.tsx'
import { CaseDetailPane } from '../../core/cases/CaseDetailPane.tsx'
import { usePermission } from '../../ui/permissions.ts'
import type { Member } from './member.ts'
import { DataTable } from '../../ui/list/DataTable.tsx'

export function MemberHistory({ member: { id, name, organisationId, stage, changes } }: { member: Member }) {
  const t = useT()
  const may = usePermission()
  const { me } = useSession()
  const [procedure, setProcedure] = useState<'standing' | 'transfer'>()
  const [caseId, setCaseId] = useState<string>()
  return (
    <>
      {changes.length > 0 && (
        <DataTable
          embedded
          label={t('console.member.changes')}
          rows={changes}
          idOf={(change) => String(changes.indexOf(change))}
          columns={[
            { key: 'on', title: t('lists.date'), namesRow: true, cell: ({ on }) => on },
            {
              key: 'kind',
              title: t('lists.change'),
              cell: ({ kind, paper }) => (
                <>
                  {t(memberChanges.words[kind])} <span className="quiet">{paper}</span>
                </>
              ),
            },
          ]}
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
