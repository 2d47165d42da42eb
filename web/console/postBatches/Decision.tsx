/** The approver's two buttons, each with a confirmation. */
import { Button, Form, Input, Modal, Space } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import { decidePostBatch, type PostBatch } from '#contract/postbatches'
import { useT } from '../../shared/i18n.ts'
import { useAction } from '../../shared/query.ts'
import { Refusal } from '../field/Field.tsx'

export function Decision({ batch, excludedIds }: { batch: z.output<typeof PostBatch>; excludedIds: string[] }) {
  const t = useT()
  const deciding = useAction(decidePostBatch)
  const [choice, setChoice] = useState<'approve' | 'reject'>()
  const [reason, setReason] = useState('')
  const approved = choice === 'approve'
  const count = (batch.counts.find(({ state }) => state === 'PENDING')?.count ?? 0) - excludedIds.length

  function decide() {
    const body = approved ? { approved, excludedIds } : { approved, reason }
    // The dialog closes first: it would cover the request for a fresh proof.
    setChoice(undefined)
    deciding.run({ params: { postBatchId: batch.id }, body }).catch(() => {})
  }

  return (
    <>
      <Space>
        <Button disabled={deciding.busy} onClick={() => setChoice('reject')}>
          {t('postBatches.reject')}
        </Button>
        <Button type="primary" loading={deciding.busy} disabled={count <= 0} onClick={() => setChoice('approve')}>
          {t('postBatches.approve')}
        </Button>
      </Space>
      <Refusal problem={deciding.problem} />
      {choice !== undefined && (
        <Modal
          open
          title={t(approved ? 'postBatches.approve' : 'postBatches.reject')}
          okText={t(approved ? 'postBatches.confirmApproval' : 'postBatches.confirmRejection')}
          okButtonProps={{ disabled: !approved && reason.trim() === '' }}
          onOk={decide}
          onCancel={() => setChoice(undefined)}
        >
          {approved ? (
            <p>{t('postBatches.approving', { count, excluded: excludedIds.length })}</p>
          ) : (
            <Form layout="vertical">
              <Form.Item label={t('postBatches.reason')} htmlFor="rejection-reason" required>
                <Input.TextArea id="rejection-reason" maxLength={200} value={reason} onChange={({ target }) => setReason(target.value)} />
              </Form.Item>
            </Form>
          )}
        </Modal>
      )}
    </>
  )
}
