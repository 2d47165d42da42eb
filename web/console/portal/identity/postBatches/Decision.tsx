/** The approver's two buttons, each with a confirmation. */
import { Button, Space } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import { decidePostBatch, type PostBatch } from '#contract/portal/postBatches'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { ConfirmPanel } from '../../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { Form } from '../../../ui/field/Form.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'

export function Decision({ batch, excludedIds }: { batch: z.output<typeof PostBatch>; excludedIds: string[] }) {
  const t = useT()
  const deciding = useAction(decidePostBatch)
  const [choice, setChoice] = useState<'approve' | 'reject'>()
  const draft = useDraft(`postBatch.reject.${batch.id}`, { reason: '' })
  const params = { postBatchId: batch.id }
  const count = (batch.counts.find(({ state }) => state === 'PENDING')?.count ?? 0) - excludedIds.length

  function cancel() {
    deciding.reset()
    setChoice(undefined)
  }

  if (choice === undefined)
    return (
      <Space>
        <Button type="primary" disabled={count <= 0} onClick={() => setChoice('approve')}>
          {t('postBatches.approve')}
        </Button>
        <Button onClick={() => setChoice('reject')}>{t('postBatches.reject')}</Button>
      </Space>
    )
  if (choice === 'reject')
    return (
      <Form
        className="ask card late-edge"
        layout="compact"
        label={t('postBatches.reject')}
        draft={draft}
        fields={{ reason: { type: 'text', label: t('postBatches.reason'), longest: 200, wide: true } }}
        action={deciding}
        submitLabel={t('postBatches.confirmRejection')}
        leaveLabel={t('postBatches.cancel')}
        danger
        onSend={({ reason }) => deciding.run({ params, body: { approved: false, reason } })}
        onLeave={cancel}
      />
    )
  return (
    <ConfirmPanel
      label={t('postBatches.approve')}
      submitLabel={t('postBatches.confirmApproval')}
      cancelLabel={t('postBatches.cancel')}
      busy={deciding.busy}
      onConfirm={() => void deciding.run({ params, body: { approved: true, excludedIds } }).catch(() => {})}
      onCancel={cancel}
    >
      <p>{t('postBatches.approving', { count, excluded: excludedIds.length })}</p>
      <FormError problem={deciding.problem} />
    </ConfirmPanel>
  )
}
