/** Reveals a reporter's identity. The user gives a reason, and a head must approve. */
import { useState } from 'react'
import { unsealReporter } from '#contract/public-services/dispatch'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import './translations.ts'

export function RevealReporter(params: { organisationId: string; caseId: string }) {
  const t = useT()
  const unsealing = useAction(unsealReporter)
  // The approval is valid only for this exact reason, so keep the reason as a draft for the second request.
  const draft = useDraft(`unseal.${params.caseId}`, { purpose: '' })
  const { purpose } = draft.value
  const [reporter, setReporter] = useState<{ name: string; phone: string }>()
  return (
    <details open={purpose !== '' || undefined}>
      <summary>{t('console.unseal.title')}</summary>
      {reporter === undefined ? (
        <Form
          layout="compact"
          draft={draft}
          keepsDraft
          fields={{ purpose: { type: 'text', label: t('console.unseal.why'), hint: t('console.unseal.how'), longest: 200, wide: true } }}
          ready={purpose.trim() !== ''}
          action={unsealing}
          submitLabel={t('console.unseal.act')}
          onSend={() => unsealing.run({ params, purpose })}
          onDone={(found) => setReporter(found)}
        />
      ) : (
        <b role="status">{`${reporter.name} ${reporter.phone}`}</b>
      )}
    </details>
  )
}
