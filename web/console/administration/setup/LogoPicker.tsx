import { UploadOutlined } from '@ant-design/icons'
import { Alert, Button, Upload } from 'antd'
import { type ReactNode, useState } from 'react'
import { maxLogoBytes } from '#contract/administration/setup'
import { useT } from '../../../shared/i18n.ts'

const accepted = ['image/png', 'image/jpeg', 'image/webp']

interface LogoPickerProps {
  preview: ReactNode
  onPick: (file: File) => void
  /** Absent while the default logo is in use. */
  onRemove: (() => void) | undefined
}

/** Chooses a picture, and refuses one that is too large or that the browser cannot decode. */
export function LogoPicker({ preview, onPick, onRemove }: LogoPickerProps) {
  const t = useT()
  const [refused, setRefused] = useState(false)

  async function check(file: File): Promise<void> {
    const image =
      accepted.includes(file.type) && file.size <= maxLogoBytes ? await createImageBitmap(file).catch(() => undefined) : undefined
    const isUsable = image !== undefined && Math.max(image.width, image.height) <= 5000
    setRefused(!isUsable)
    if (isUsable) onPick(file)
  }

  return (
    <>
      <div className="wizard-buttons">
        {preview}
        <Upload
          accept={accepted.join(',')}
          showUploadList={false}
          hasControlInside
          beforeUpload={(file) => {
            void check(file)
            return false
          }}
        >
          <Button icon={<UploadOutlined aria-hidden />}>{t('setup.logo.upload')}</Button>
        </Upload>
        {onRemove && <Button onClick={onRemove}>{t('setup.logo.remove')}</Button>}
      </div>
      {refused && <Alert type="error" showIcon title={t('setup.logo.refused')} />}
    </>
  )
}
