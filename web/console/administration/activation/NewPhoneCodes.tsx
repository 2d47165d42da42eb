/** Offers the codes that members need after a change of their mobile number. Renders nothing with SMS, or when nobody waits. */
import { Alert, Button } from 'antd'
import { useState } from 'react'
import { issueActivationCodes, listActivationPeople } from '#contract/administration/activation'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { FormError } from '../../ui/field/Field.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { type Issued, Slips } from './Slips.tsx'

export function NewPhoneCodes() {
  const t = useT()
  const may = usePermission()
  const { me } = useSession()
  const [issued, setIssued] = useState<Issued>()
  const issuing = useAction(issueActivationCodes)
  const enabled = me.withoutSms === true && me.zone !== 'intranet' && may('propose:post')
  const people = useOperation(listActivationPeople, { query: { reason: 'PHONE_CHANGED', limit: 200 } }, { enabled }).data?.items ?? []
  if (issued !== undefined) return <Slips issued={issued} onClose={() => setIssued(undefined)} />
  // Administrators come last, so that their approval does not delay the others.
  const ordinary = people.filter(({ needsApproval }) => !needsApproval)
  const next = ordinary.length > 0 ? ordinary : people
  if (next.length === 0) return null
  const issue = () => void issuing.run({ body: { personIds: next.map(({ id }) => id) } }).then(setIssued, () => {})
  return (
    <>
      <Alert
        type="warning"
        showIcon
        title={t('activation.newPhones', { count: next.length })}
        description={next.map(({ name }) => name).join(' / ')}
        action={
          <Button loading={issuing.busy} onClick={issue}>
            {t('activation.issue')}
          </Button>
        }
      />
      <FormError problem={issuing.problem} />
    </>
  )
}
