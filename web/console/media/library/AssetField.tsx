import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import type { Chosen } from '#procedures'
import { useT } from '../../../shared/i18n.ts'
import { pathOf } from '../../ui/navigation.ts'
import { AssetPicker } from './AssetPicker.tsx'

interface AssetFieldProps {
  organisationId: string
  value: Chosen | undefined
  onChange: (value: Chosen | undefined) => void
  id?: string
  'aria-describedby'?: string | undefined
}

/** Answers a procedure's `entry` question with an asset, which the user can upload without leaving the form. */
export function AssetField({ organisationId, value, onChange, ...aria }: AssetFieldProps): ReactElement {
  const t = useT()
  const [isPicking, setPicking] = useState(false)
  return (
    <div className="buttons">
      {value !== undefined && <b>{value.name}</b>}
      <Button {...aria} onClick={() => setPicking(true)}>
        {t('mediaLibrary.chooseFile')}
      </Button>
      {value !== undefined && (
        <>
          <Button onClick={() => onChange(undefined)}>{t('mediaLibrary.clear')}</Button>
          <Link href={`${pathOf('library', '')}?asset=${value.entryId}`}>{t('mediaLibrary.openInLibrary')}</Link>
        </>
      )}
      <AssetPicker
        organisationId={organisationId}
        open={isPicking}
        onClose={() => setPicking(false)}
        onPick={(asset) => onChange({ entryId: asset.id, name: asset.title, organisationId: asset.organisationId })}
      />
    </div>
  )
}
