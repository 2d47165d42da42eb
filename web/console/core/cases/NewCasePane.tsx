/** Lets a party organisation choose the procedure for a new case. Agencies are redirected to the service counter. */
import { Button } from 'antd'
import { useState } from 'react'
import { Redirect } from 'wouter'
import { listProcedures } from '#contract/core/procedures'
import { useCanOpenCase } from '../../../shared/core/cases/useCanOpenCase.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { usePermission } from '../../ui/permissions.ts'
import { NewCaseForm } from './NewCaseForm.tsx'

interface NewCasePaneProps {
  organisationId: string
  onOpened: (caseId: string | undefined) => void
}

export function NewCasePane({ organisationId, onOpened }: NewCasePaneProps) {
  const t = useT()
  const localize = useLocalize()
  const canOpen = useCanOpenCase()
  const isParty = usePermission()('read:organisation')
  const all = useOperation(listProcedures, {})
  // The command palette (Ctrl-K) links directly to a procedure.
  const codeInUrl = useUrlState().get('new')
  const [code, setCode] = useState(codeInUrl === 'yes' ? undefined : codeInUrl)
  if (!isParty) return <Redirect to={code === undefined ? '/counter' : `/counter?item=${code}`} replace />
  if (code !== undefined) return <NewCaseForm organisationId={organisationId} procedure={code} onOpened={onOpened} />
  return (
    <QueryBoundary request={all}>
      {({ items }) => (
        <ul className="to-do card lined">
          {items.filter(canOpen).map((one) => (
            <li key={one.code}>
              <div>
                <b>{localize(one.words)}</b>
                <p>{localize(one.about)}</p>
              </div>
              <Button onClick={() => setCode(one.code)}>{t('console.cases.begin')}</Button>
            </li>
          ))}
        </ul>
      )}
    </QueryBoundary>
  )
}
