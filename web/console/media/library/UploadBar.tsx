import { UploadOutlined } from '@ant-design/icons'
import { Alert } from 'antd'
import type { ReactElement } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { FileButton } from '../../ui/field/FileButton.tsx'
import { startUpload } from './uploads.ts'

/** Some systems do not know the media type of the older formats. */
const mediaFiles = 'video/*,audio/*,.flv,.wmv,.mkv,.mpg,.mts,.ts,.vob,.rm,.rmvb,.amr'

interface UploadBarProps {
  organisationId: string
  /** Undefined until the server has answered. */
  hasFfmpeg: boolean | undefined
  onStarted?: (assetId: string) => void
}

/** The upload button with its limits, and the notice about a server without FFmpeg. */
export function UploadBar({ organisationId, hasFfmpeg, onStarted }: UploadBarProps): ReactElement {
  const t = useT()
  const starting = useAsyncAction((file: File) => startUpload(organisationId, file))
  function upload([file]: [File, ...File[]]): void {
    starting.run(file).then(
      ({ id }) => onStarted?.(id),
      () => {},
    )
  }
  return (
    <div className="stack upload-bar">
      <div className="buttons">
        <FileButton type="primary" icon={<UploadOutlined aria-hidden />} accept={mediaFiles} loading={starting.busy} onFiles={upload}>
          {t('mediaLibrary.upload')}
        </FileButton>
        <span className="quiet">{t('mediaLibrary.uploadHint')}</span>
      </div>
      <FormError problem={starting.problem} />
      {hasFfmpeg === false && <Alert type="warning" showIcon title={t('mediaLibrary.noFfmpeg')} />}
    </div>
  )
}
