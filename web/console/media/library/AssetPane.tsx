/** Detail pane of an asset: its player, the transcoding, and tabs to comment on it and to edit it. */
import { Alert, Button, Tabs } from 'antd'
import { type ReactElement, useState } from 'react'
import { cancelTranscoding, deleteAsset, retryTranscoding } from '#contract/media/library'
import { call } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { AssetComments } from '../../../shared/media/library/AssetComments.tsx'
import { MediaPlayer } from '../../../shared/media/player/Player.tsx'
import { useAction, useAsyncAction } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useToast } from '../../ui/toast.tsx'
import { DetailsForm, TrimForm } from './AssetForms.tsx'
import { type AssetDetail, paramsOf, useAsset } from './assets.ts'
import { AssetStatus } from './AssetStatus.tsx'
import { Captions, Dubbing } from './AssetTracks.tsx'
import { discardUpload } from './uploads.ts'

interface AssetPaneProps {
  organisationId: string
  assetId: string
  hasFfmpeg: boolean
  onDeleted: () => void
}

export function AssetPane({ organisationId, assetId, ...props }: AssetPaneProps): ReactElement {
  const request = useAsset(organisationId, assetId)
  return <QueryBoundary request={request}>{(asset) => <AssetContent asset={asset} {...props} />}</QueryBoundary>
}

type AssetContentProps = Pick<AssetPaneProps, 'hasFfmpeg' | 'onDeleted'> & { asset: AssetDetail }

function AssetContent({ asset, hasFfmpeg, onDeleted }: AssetContentProps): ReactElement {
  const t = useT()
  const [seconds, setSeconds] = useState(0)
  const [seekTo, setSeekTo] = useState<{ seconds: number }>()
  const isReady = asset.state === 'READY'
  // Not only when ready: if the transcoding of a trim fails, the user must be able to undo the trim.
  const canEdit = !asset.isLocked && asset.originalSeconds !== null
  const tabs = [
    { key: 'details', shown: true, children: <DetailsForm asset={asset} /> },
    { key: 'comments', shown: isReady, children: <AssetComments {...paramsOf(asset)} seconds={seconds} onSeek={setSeekTo} /> },
    { key: 'trim', shown: canEdit && hasFfmpeg, children: <TrimForm asset={asset} seconds={seconds} /> },
    { key: 'captions', shown: asset.canEditCaptions && asset.originalSeconds !== null, children: <Captions asset={asset} /> },
    { key: 'dubbing', shown: canEdit && hasFfmpeg, children: <Dubbing asset={asset} /> },
  ] as const
  return (
    <div className="stack asset-pane">
      <AssetHeader asset={asset} hasFfmpeg={hasFfmpeg} onDeleted={onDeleted} />
      {isReady ? <MediaPlayer assetId={asset.id} seekTo={seekTo} onTime={setSeconds} /> : <AssetStatus asset={asset} />}
      {asset.isLocked && <p className="quiet">{t(asset.canEditCaptions ? 'mediaLibrary.released' : 'mediaLibrary.locked')}</p>}
      {asset.notices.map((notice) => (
        <Alert key={notice.en} type="warning" showIcon title={t(notice)} />
      ))}
      <Tabs
        items={tabs.filter(({ shown }) => shown).map(({ key, children }) => ({ key, children, label: t(`mediaLibrary.tabs.${key}`) }))}
      />
    </div>
  )
}

function AssetHeader({ asset, hasFfmpeg, onDeleted }: AssetContentProps): ReactElement {
  const t = useT()
  const toast = useToast()
  const input = { params: paramsOf(asset) }
  const [isConfirming, setConfirming] = useState(false)
  const cancelling = useAction(cancelTranscoding)
  const retrying = useAction(retryTranscoding)
  const deleting = useAsyncAction(async () => {
    await call(deleteAsset, input)
    discardUpload(asset.id)
    onDeleted()
    toast(t('mediaLibrary.deleted'))
  })
  const isPlayableVideo = asset.state === 'READY' && asset.kind === 'VIDEO'
  return (
    <>
      <div className="apart">
        <h3>{asset.title}</h3>
        {(asset.state === 'QUEUED' || asset.state === 'TRANSCODING') && (
          <Button loading={cancelling.busy} onClick={() => void cancelling.run(input).catch(() => {})}>
            {t('mediaLibrary.cancelTranscoding')}
          </Button>
        )}
        {(asset.state === 'FAILED' || asset.state === 'CANCELLED' || (isPlayableVideo && hasFfmpeg)) && (
          <Button loading={retrying.busy} onClick={() => void retrying.run(input).catch(() => {})}>
            {t('mediaLibrary.retryTranscoding')}
          </Button>
        )}
        {!asset.isLocked && (
          <Button danger onClick={() => setConfirming(true)}>
            {t('mediaLibrary.delete')}
          </Button>
        )}
      </div>
      {isConfirming && (
        <ConfirmPanel
          label={t('mediaLibrary.delete')}
          submitLabel={t('mediaLibrary.deleteConfirm')}
          cancelLabel={t('console.cancel')}
          busy={deleting.busy}
          onConfirm={() => void deleting.run(undefined).catch(() => setConfirming(false))}
          onCancel={() => setConfirming(false)}
        >
          <p>{t('mediaLibrary.deleteWarning', { title: asset.title })}</p>
        </ConfirmPanel>
      )}
      <FormError problem={deleting.problem ?? retrying.problem ?? cancelling.problem} />
    </>
  )
}
