/** Shows the emergency mode (应急状态) of the post's area, and lets two people start it and one end it. */
import { AlertOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import {
  confirmEmergency,
  emergencyRequestHours,
  endEmergency,
  getEmergency,
  maxEmergencyHours,
  requestEmergency,
} from '#contract/command/jurisdictions'
import '../../../shared/command/roster/translations.ts'
import { formatDateTime } from '../../../shared/dates.ts'
import { newId } from '../../../shared/device.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import './emergency.css'

export function EmergencyMode(): ReactElement | null {
  const t = useT()
  const language = useLanguage()
  const { area = null, mode = null, request = null, below = [] } = useOperation(getEmergency, {}, { refetchInterval: 15_000 }).data ?? {}
  const [confirm, end] = [useAction(confirmEmergency), useAction(endEmergency)]
  const [step, setStep] = useState<'request' | 'end'>()
  if (area === null && mode === null) return null
  const close = () => setStep(undefined)
  const run = (action: typeof confirm, emergencyId: string) => void action.run({ params: { emergencyId } }).then(close, close)
  const isOwnMode = mode !== null && mode.areaCode === area?.code
  return (
    <section className="emergency-mode" aria-label={t('dutyRoster.emergency.title')} data-alert={(mode ?? request) ? '' : undefined}>
      {(mode !== null || request === null) && (
        <div>
          <p role="status">
            {mode && (
              <b>
                <AlertOutlined aria-hidden />{' '}
                {t('dutyRoster.emergency.on', { area: placeName(mode.areaName), time: formatDateTime(mode.expiresAt, language) })}
              </b>
            )}
            {mode?.reason ?? t('dutyRoster.emergency.off', { area: placeName(area?.name) })}
          </p>
          {area !== null && request === null && (
            <Button onClick={() => setStep('request')}>
              {t(isOwnMode ? 'dutyRoster.emergency.extend' : 'dutyRoster.emergency.request')}
            </Button>
          )}
          {isOwnMode && <Button onClick={() => setStep('end')}>{t('dutyRoster.emergency.end')}</Button>}
        </div>
      )}
      {below.length > 0 && <p className="bad">{t('dutyRoster.emergency.below', { areas: below.join('、') })}</p>}
      {request && (
        <div>
          <p role="status">
            <b>{t('dutyRoster.emergency.pending', { name: request.requestedBy, hours: request.hours })}</b>
            {request.reason}
          </p>
          {!request.isOwn && (
            <Button type="primary" loading={confirm.busy} onClick={() => run(confirm, request.id)}>
              {t('dutyRoster.emergency.confirm')}
            </Button>
          )}
          <Button loading={end.busy} onClick={() => run(end, request.id)}>
            {t(request.isOwn ? 'dutyRoster.emergency.withdraw' : 'dutyRoster.emergency.reject')}
          </Button>
        </div>
      )}
      {step === 'request' && <RequestForm onClose={close} />}
      {step === 'end' && mode && (
        <ConfirmPanel
          label={t('dutyRoster.emergency.end')}
          submitLabel={t('dutyRoster.emergency.end')}
          cancelLabel={t('console.cancel')}
          busy={end.busy}
          onConfirm={() => run(end, mode.id)}
          onCancel={close}
        >
          <p>{t('dutyRoster.emergency.endEffect')}</p>
        </ConfirmPanel>
      )}
      <FormError problem={confirm.problem ?? end.problem} />
    </section>
  )
}

function RequestForm({ onClose }: { onClose: () => void }): ReactElement {
  const t = useT()
  const action = useAction(requestEmergency)
  const [emergencyId] = useState(newId)
  const draft = useDraft('emergency', { reason: '', hours: 24 })
  const hint = t('dutyRoster.emergency.hoursHint', { max: maxEmergencyHours })
  return (
    <Form
      draft={draft}
      action={action}
      fields={{
        reason: { type: 'text', longest: 200, label: t('dutyRoster.emergency.reason') },
        hours: { type: 'count', most: maxEmergencyHours, label: t('dutyRoster.emergency.hours'), hint },
      }}
      submitLabel={t('dutyRoster.emergency.submit')}
      onSend={(body) => action.run({ params: { emergencyId }, body })}
      onDone={onClose}
      onLeave={onClose}
    >
      <p className="quiet">{t('dutyRoster.emergency.effect', { hours: emergencyRequestHours })}</p>
    </Form>
  )
}
