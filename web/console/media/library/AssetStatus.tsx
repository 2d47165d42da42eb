/** An asset's state, with the progress of its upload or transcoding. */
import { Button } from 'antd'
import type { ReactElement } from 'react'
import { assetStates } from '#contract/media/library'
import { useT } from '../../../shared/i18n.ts'
import { StatusBadge, type Tone } from '../../ui/list/StatusBadge.tsx'
import type { AssetSummary } from './assets.ts'
import { pauseUpload, resumeUpload, useUpload } from './uploads.ts'

const tones: Record<AssetSummary['state'], Tone> = {
  UPLOADING: 'wait',
  QUEUED: 'wait',
  TRANSCODING: 'wait',
  READY: 'ok',
  FAILED: 'bad',
  CANCELLED: 'calm',
}

export function AssetStatus({ asset }: { asset: AssetSummary }): ReactElement {
  const t = useT()
  const stateName = t(assetStates.words[asset.state])
  if (asset.state === 'UPLOADING') return <UploadStatus asset={asset} />
  return (
    <div className="asset-status">
      <StatusBadge tone={tones[asset.state]}>{stateName}</StatusBadge>
      {asset.state === 'TRANSCODING' && <Progress label={stateName} percent={asset.percent} />}
      {asset.state === 'FAILED' && asset.failure !== null && <span className="bad">{t(asset.failure)}</span>}
    </div>
  )
}

function UploadStatus({ asset }: { asset: AssetSummary }): ReactElement {
  const t = useT()
  const upload = useUpload(asset.id)
  if (upload === undefined)
    return (
      <div className="asset-status">
        <StatusBadge tone="late">{t('mediaLibrary.unfinished')}</StatusBadge>
        <span className="quiet">{t('mediaLibrary.chooseAgain', { fileName: asset.fileName })}</span>
      </div>
    )
  const { status, sentBytes, refusal } = upload
  const isStopped = status === 'paused' || status === 'failed'
  return (
    <div className="asset-status">
      <StatusBadge tone={status === 'failed' ? 'bad' : 'wait'}>{t(`mediaLibrary.uploadStatus.${status}`)}</StatusBadge>
      <Progress label={t(assetStates.words.UPLOADING)} percent={Math.floor((100 * sentBytes) / asset.bytes)} />
      {status !== 'sent' && (
        <Button size="small" onClick={() => (isStopped ? resumeUpload : pauseUpload)(asset.id)}>
          {t(isStopped ? 'mediaLibrary.resume' : 'mediaLibrary.pause')}
        </Button>
      )}
      {refusal !== undefined && <span className="bad">{refusal}</span>}
    </div>
  )
}

const Progress = ({ label, percent }: { label: string; percent: number }): ReactElement => (
  <>
    <progress aria-label={label} max={100} value={percent} />
    <span>{percent}%</span>
  </>
)
