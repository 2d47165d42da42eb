/** Asks a second administrator to approve the reset of an account whose password is forgotten. */
import { Alert, Flex, Input, Modal } from 'antd'
import { useState } from 'react'
import { resetAccount } from '#contract/activation'
import { useT } from '../../shared/i18n.ts'
import { useAction } from '../../shared/query.ts'

export function ResetDialog({ person, onClose }: { person: { id: string; name: string }; onClose: () => void }) {
  const t = useT()
  const [reason, setReason] = useState('')
  const { run, busy, problem } = useAction(resetAccount)
  const isWaiting = problem?.code === 'AGREEMENT_NEEDED'
  return (
    <Modal
      open
      title={t('activation.resetTitle', { name: person.name })}
      okText={t('activation.submit')}
      confirmLoading={busy}
      {...(isWaiting ? { footer: null } : {})}
      onCancel={onClose}
      onOk={() => void run({ params: { personId: person.id }, body: { reason } }).then(onClose, () => {})}
    >
      <Flex vertical gap={12}>
        <p>{t('activation.resetHint')}</p>
        <Input
          aria-label={t('activation.reason')}
          placeholder={t('activation.reason')}
          maxLength={100}
          disabled={isWaiting}
          value={reason}
          onChange={(event) => setReason(event.target.value)}
        />
        {problem && <Alert showIcon type={isWaiting ? 'info' : 'error'} title={problem.fields[0]?.message ?? problem.message} />}
      </Flex>
    </Modal>
  )
}
