/** Offers the codes that people need for a new mobile number or for their post. Renders nothing with SMS, or when nobody waits. */
import { Alert, Button } from 'antd'
import { useState } from 'react'
import { issueActivationCodes, listActivationPeople } from '#contract/administration/activation'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { type Issued, Slips } from './Slips.tsx'

const titles = { PHONE_CHANGED: 'activation.newPhones', HOLDS_POST: 'activation.postHolders' } as const

export const NewPhoneCodes = () => <DueCodes reason="PHONE_CHANGED" />

/** Names the people who wait for a code for this reason, with one button to issue the codes. */
export function DueCodes({ reason }: { reason: keyof typeof titles }) {
  const t = useT()
  const may = usePermission()
  const { me } = useSession()
  const [issued, setIssued] = useState<Issued>()
  const issuing = useAction(issueActivationCodes)
  const enabled = me.withoutSms === true && me.zone !== 'intranet' && may('propose:post')
  const people = useOperation(listActivationPeople, { query: { reason, limit: 200 } }, { enabled }).data?.items ?? []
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
        title={t(titles[reason], { count: next.length })}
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
