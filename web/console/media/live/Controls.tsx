/** The organiser's actions: edit, end, cancel, cut off, and withdraw the replay. */
import { Button, Input } from 'antd'
import { type ReactElement, useState } from 'react'
import { cutOffBroadcast, endBroadcast, putReplay } from '#contract/media/live'
import { call } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { type Broadcast, isOpen } from '../../../shared/media/live/broadcast.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import type { Studio } from './useStudio.ts'

type FinalAction = 'end' | 'cancel' | 'cutOff'

export function Controls({ broadcast, studio, onEdit }: { broadcast: Broadcast; studio: Studio; onEdit: () => void }): ReactElement {
  const t = useT()
  const [confirming, setConfirming] = useState<FinalAction>()
  const [reason, setReason] = useState('')
  const { state, hasReplay } = broadcast
  const params = { organisationId: broadcast.organisationId, broadcastId: broadcast.id }
  const { run, busy, problem } = useAsyncAction(async (action: FinalAction | 'replay') => {
    if (action === 'replay') return call(putReplay, { params, body: { isShown: !hasReplay } })
    if (action === 'cutOff') return call(cutOffBroadcast, { params, body: { reason } })
    await studio.stop()
    return call(endBroadcast, { params, body: {} })
  })
  const perform = (action: FinalAction | 'replay') =>
    void run(action).then(
      () => setConfirming(undefined),
      () => {},
    )
  const finalActions: FinalAction[] = state === 'LIVE' ? ['end', 'cutOff'] : state === 'SCHEDULED' ? ['cancel'] : []
  return (
    <>
      <FormError problem={problem} />
      {confirming !== undefined && finalActions.includes(confirming) ? (
        <ConfirmPanel
          label={t(`live.${confirming}`)}
          submitLabel={t(`live.${confirming}`)}
          cancelLabel={t('console.close')}
          busy={busy}
          onConfirm={() => perform(confirming)}
          onCancel={() => setConfirming(undefined)}
        >
          <p>{t(`live.${confirming}Sure`)}</p>
          {confirming === 'cutOff' && (
            <Field label={t('live.cutOffReasonOptional')}>
              <Input maxLength={200} value={reason} onChange={(event) => setReason(event.target.value)} />
            </Field>
          )}
        </ConfirmPanel>
      ) : (
        <div className="buttons">
          {isOpen(broadcast) && <Button onClick={onEdit}>{t('live.edit')}</Button>}
          {finalActions.map((action) => (
            <Button key={action} danger={action === 'cutOff'} onClick={() => setConfirming(action)}>
              {t(`live.${action}`)}
            </Button>
          ))}
          {state === 'ENDED' && (
            <Button loading={busy} onClick={() => perform('replay')}>
              {t(hasReplay ? 'live.withdrawReplay' : 'live.restoreReplay')}
            </Button>
          )}
        </div>
      )}
    </>
  )
}
