/** A member's status changes with their documents, and buttons to record a new change or a transfer. */
import { Button } from 'antd'
import { useState } from 'react'
import { memberChanges } from '#contract/directory/members'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { Beginning } from '../../core/cases/Beginning.tsx'
import { CaseRecord } from '../../core/cases/CaseRecord.tsx'
import { usePermission } from '../../ui/permissions.ts'
import type { Member } from './member.ts'

export function History({ member: { id, name, organisationId, stage, changes } }: { member: Member }) {
  const t = useT()
  const may = usePermission()
  const { me } = useSession()
  const [writing, setWriting] = useState<'standing' | 'transfer'>()
  const [caseId, setCaseId] = useState<string>()
  return (
    <>
      {changes.length > 0 && (
        <table className="plain" aria-label={t('console.member.changes')}>
          <tbody>
            {changes.map(({ on, kind, paper }, n) => (
              <tr key={n}>
                <th scope="row">{on}</th>
                <td>
                  {t(memberChanges.words[kind])} <span className="quiet">{paper}</span>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {caseId !== undefined ? (
        <CaseRecord organisationId={organisationId} caseId={caseId} />
      ) : writing !== undefined ? (
        <Beginning
          organisationId={organisationId}
          procedure={writing}
          texts={[['member', `${id} ${name}`]]}
          onOpened={setCaseId}
          onClose={() => setWriting(undefined)}
        />
      ) : (
        may('take:case') &&
        me.zone !== 'intranet' &&
        stage !== 'FORMER' && (
          <div className="buttons">
            <Button onClick={() => setWriting('standing')}>{t('console.member.change')}</Button>
            {(stage === 'FULL' || stage === 'PROBATIONARY') && (
              <Button onClick={() => setWriting('transfer')}>{t('console.member.leaves')}</Button>
            )}
          </div>
        )
      )}
    </>
  )
}
