import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { MediaPlayer } from '../../../shared/media/player/Player.tsx'
import { useT } from '../../../shared/i18n.ts'
import { AssetPicker } from './AssetPicker.tsx'

interface RecordingFieldProps {
  organisationId: string
  kind: 'VIDEO' | 'AUDIO'
  /** The button's text. */
  label: string
  assetId: string | null
  onChange: (assetId: string | null) => void
}

/** Chooses a recording from the library, and plays the chosen one. */
export function RecordingField({ organisationId, kind, label, assetId, onChange }: RecordingFieldProps): ReactElement {
  const t = useT()
  const [isOpen, setOpen] = useState(false)
  return (
    <div className="stack">
      {assetId !== null && <MediaPlayer assetId={assetId} />}
      <div className="buttons">
        <Button onClick={() => setOpen(true)}>{label}</Button>
        {assetId !== null && <Button onClick={() => onChange(null)}>{t('mediaLibrary.clear')}</Button>}
      </div>
      <AssetPicker
        organisationId={organisationId}
        kind={kind}
        open={isOpen}
        onClose={() => setOpen(false)}
        onPick={({ id }) => onChange(id)}
      />
    </div>
  )
}
