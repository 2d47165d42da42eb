/** Suspends or restores a staff account, or asks for a reset of its factors. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import type { z } from 'zod'
import { resetFactors, resumeAccount, type StaffAccount, suspendAccount } from '#contract/portal/signInPolicy'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { Form } from '../../../ui/field/Form.tsx'
import { useToast } from '../../../ui/toast.tsx'

export type Account = z.output<typeof StaffAccount>
type Action = 'suspend' | 'reset'

function ReasonForm({ accountId, kind, onClose }: { accountId: string; kind: Action; onClose: () => void }): ReactElement {
  const t = useT()
  const toast = useToast()
  const draft = useDraft(`account-${kind}.${accountId}`, { reason: '' })
  const action = useAction(kind === 'suspend' ? suspendAccount : resetFactors)
  return (
    <Form
      danger
      draft={draft}
      fields={{ reason: { type: 'text', label: t('signInPolicy.reason'), longest: 200, wide: true } }}
      follows={[t(`signInPolicy.${kind}.effect`)]}
      action={action}
      onSend={(body) => action.run({ params: { accountId }, body })}
      onDone={() => {
        toast(t(`signInPolicy.${kind}.done`))
        onClose()
      }}
      onLeave={onClose}
      submitLabel={t(`signInPolicy.${kind}.label`)}
    />
  )
}

export function AccountActions({ account: { id: accountId, suspension, hasSecondFactor } }: { account: Account }): ReactElement {
  const t = useT()
  const toast = useToast()
  const { me } = useSession()
  const [open, setOpen] = useState<Action>()
  const resuming = useAction(resumeAccount)

  async function resume(): Promise<void> {
    await resuming.run({ params: { accountId } })
    toast(t('signInPolicy.resumed'))
  }

  if (accountId === me.accountId) return <p className="quiet">{t('signInPolicy.own')}</p>
  if (open !== undefined) return <ReasonForm accountId={accountId} kind={open} onClose={() => setOpen(undefined)} />
  return (
    <>
      <FormError problem={resuming.problem} />
      <div className="buttons">
        {suspension && (
          <Button type="primary" loading={resuming.busy} onClick={() => void resume().catch(() => {})}>
            {t('signInPolicy.resume')}
          </Button>
        )}
        {suspension?.cause !== 'ADMINISTRATOR' && <Button onClick={() => setOpen('suspend')}>{t('signInPolicy.suspend.label')}</Button>}
        {hasSecondFactor && <Button onClick={() => setOpen('reset')}>{t('signInPolicy.reset.label')}</Button>}
      </div>
    </>
  )
}
