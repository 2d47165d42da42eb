/** Reveals a reporter's identity. The user gives a reason, and a head must approve. */
import { Button, Input } from 'antd'
import { useState } from 'react'
import { unsealReporter } from '#contract/public-services/dispatch'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import './translations.ts'

export function RevealReporter(params: { organisationId: string; caseId: string }) {
  const t = useT()
  const unsealing = useAction(unsealReporter)
  // The approval is valid only for this exact reason, so keep the reason as a draft for the second request.
  const {
    value: { purpose },
    change,
  } = useDraft(`unseal.${params.caseId}`, { purpose: '' })
  const [reporter, setReporter] = useState<{ name: string; phone: string }>()
  return (
    <details open={purpose !== '' || undefined}>
      <summary>{t('console.unseal.title')}</summary>
      <form
        className="member-form"
        onSubmit={(event) => {
          event.preventDefault()
          unsealing.run({ params, purpose }).then(setReporter, () => {})
        }}
      >
        <Field label={t('console.unseal.why')} hint={t('console.unseal.how')} wide>
          <Input required maxLength={200} value={purpose} onChange={({ target }) => change({ purpose: target.value })} />
        </Field>
        <FormError problem={unsealing.problem} />
        {reporter === undefined ? (
          <Button htmlType="submit" loading={unsealing.busy}>
            {t('console.unseal.act')}
          </Button>
        ) : (
          <b role="status">{`${reporter.name} ${reporter.phone}`}</b>
        )}
      </form>
    </details>
  )
}
