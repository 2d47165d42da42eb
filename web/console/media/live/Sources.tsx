/** The two ways to send a signal: this browser, or an RTMP encoder. */
import { Alert, Button, Card, Flex, Popconfirm, Typography } from 'antd'
import { type ReactElement, useEffect, useRef, useState } from 'react'
import { renewStreamKey } from '#contract/media/live'
import type { ReturnsOf } from '#contract/operation'
import { useT } from '../../../shared/i18n.ts'
import type { Broadcast } from '../../../shared/media/live/broadcast.ts'
import { useAction } from '../../../shared/query.ts'
import { useWakeLock } from '../../../shared/useWakeLock.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import type { Studio } from './useStudio.ts'
import { usePassiveUse } from '../../../shared/portal/identity/passiveUse.ts'

export function Preview({ stream }: { stream: MediaStream }): ReactElement {
  const t = useT()
  const video = useRef<HTMLVideoElement>(null)
  useWakeLock()
  usePassiveUse()
  useEffect(() => {
    if (video.current !== null) video.current.srcObject = stream
  }, [stream])
  return <video ref={video} className="live-preview" aria-label={t('live.studio.preview')} autoPlay muted playsInline />
}

export function BrowserSource({ studio: { status, error, start, stop } }: { studio: Studio }): ReactElement {
  const t = useT()
  return (
    <Card title={<h2>{t('live.studio.title')}</h2>}>
      <Flex vertical gap={12}>
        <p className="quiet">{t('live.studio.hint')}</p>
        {error !== undefined && <Alert type="error" showIcon title={error} />}
        <Flex gap={8} align="center" wrap>
          {status === undefined ? (
            <>
              <Button type="primary" onClick={() => start('camera')}>
                {t('live.studio.camera')}
              </Button>
              <Button onClick={() => start('screen')}>{t('live.studio.screen')}</Button>
            </>
          ) : (
            <Button onClick={() => void stop()}>{t('live.studio.stop')}</Button>
          )}
          <span role="status">
            {status !== undefined && <StatusBadge tone={status === 'sending' ? 'ok' : 'wait'}>{t(`live.studio.${status}`)}</StatusBadge>}
          </span>
        </Flex>
      </Flex>
    </Card>
  )
}

export const Copyable = ({ text }: { text: string }): ReactElement => <Typography.Text copyable>{text}</Typography.Text>

export function RtmpSource({ broadcast: { id, organisationId, control } }: { broadcast: Broadcast }): ReactElement {
  const t = useT()
  const renewing = useAction(renewStreamKey)
  const [created, setCreated] = useState<ReturnsOf<typeof renewStreamKey>>()
  const renew = () => void renewing.run({ params: { organisationId, broadcastId: id }, body: {} }).then(setCreated, () => {})
  return (
    <Card title={<h2>{t('live.rtmp.title')}</h2>}>
      <Flex vertical gap={12} align="start">
        <p className="quiet">{t('live.rtmp.hint')}</p>
        {created !== undefined && (
          <DescriptionList
            facts={[
              [t('live.rtmp.server'), <Copyable key="server" text={created.serverUrl} />],
              [t('live.rtmp.key'), <Copyable key="key" text={created.streamKey} />],
            ]}
          />
        )}
        <FormError problem={renewing.problem} />
        {control?.hasStreamKey ? (
          <Popconfirm title={t('live.rtmp.renewSure')} onConfirm={renew}>
            <Button loading={renewing.busy}>{t('live.rtmp.renew')}</Button>
          </Popconfirm>
        ) : (
          <Button loading={renewing.busy} onClick={renew}>
            {t('live.rtmp.create')}
          </Button>
        )}
      </Flex>
    </Card>
  )
}
