/** Something new among the cases: a party organisation writes down its own here; whoever is served by an agency is served at the counter. */
import { Button } from 'antd'
import { useState } from 'react'
import { Redirect } from 'wouter'
import { listProcedures } from '#contract/core/procedures'
import { useBegins } from '../../../shared/core/cases/useBegins.ts'
import { useSay, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { Answer } from '../../ui/QueryBoundary.tsx'
import { useAddress } from '../../ui/address.ts'
import { useMay } from '../../ui/permissions.ts'
import { Beginning } from './Beginning.tsx'

interface CounterProps {
  organisationId: string
  onOpened: (caseId: string | undefined) => void
}

export function Counter({ organisationId, onOpened }: CounterProps) {
  const t = useT()
  const say = useSay()
  const begins = useBegins()
  const isParty = useMay()('read:organisation')
  const all = useOperation(listProcedures, {})
  // Ctrl-K leads straight to one of them.
  const given = useAddress().get('new')
  const [code, setCode] = useState(given === 'yes' ? undefined : given)
  if (!isParty) return <Redirect to={code === undefined ? '/counter' : `/counter?item=${code}`} replace />
  if (code !== undefined) return <Beginning organisationId={organisationId} procedure={code} onOpened={onOpened} />
  return (
    <Answer asked={all}>
      {({ items }) => (
        <ul className="to-do card lined">
          {items.filter(begins).map((one) => (
            <li key={one.code}>
              <div>
                <b>{say(one.words)}</b>
                <p>{say(one.about)}</p>
              </div>
              <Button onClick={() => setCode(one.code)}>{t('console.cases.begin')}</Button>
            </li>
          ))}
        </ul>
      )}
    </Answer>
  )
}
