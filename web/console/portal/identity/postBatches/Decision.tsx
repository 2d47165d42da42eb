/** The approver's two buttons, each with a confirmation. */
import { Button, Form, Input, Space } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import { decidePostBatch, type PostBatch } from '#contract/portal/postBatches'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { ConfirmPanel } from '../../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'

export function Decision({ batch, excludedIds }: { batch: z.output<typeof PostBatch>; excludedIds: string[] }) {
  const t = useT()
  const deciding = useAction(decidePostBatch)
  const [choice, setChoice] = useState<'approve' | 'reject'>()
  const [reason, setReason] = useState('')
  const approved = choice === 'approve'
  const count = (batch.counts.find(({ state }) => state === 'PENDING')?.count ?? 0) - excludedIds.length

  function decide() {
    const body = approved ? { approved, excludedIds } : { approved, reason }
    deciding.run({ params: { postBatchId: batch.id }, body }).catch(() => {})
  }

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
  return (
    <ConfirmPanel
      label={t(approved ? 'postBatches.approve' : 'postBatches.reject')}
      submitLabel={t(approved ? 'postBatches.confirmApproval' : 'postBatches.confirmRejection')}
      cancelLabel={t('postBatches.cancel')}
      busy={deciding.busy}
      onConfirm={decide}
      onCancel={cancel}
    >
      {approved ? (
        <p>{t('postBatches.approving', { count, excluded: excludedIds.length })}</p>
      ) : (
        <Form layout="vertical">
          <Form.Item label={t('postBatches.reason')} htmlFor="rejection-reason" required>
            <Input id="rejection-reason" maxLength={200} value={reason} onChange={({ target }) => setReason(target.value)} />
          </Form.Item>
        </Form>
      )}
      <FormError problem={deciding.problem} />
    </ConfirmPanel>
  )
}
