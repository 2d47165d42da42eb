/** A dialog in which the user chooses a playable asset, or uploads a new one and waits for its transcoding. */
import { Button, Modal } from 'antd'
import { type ReactElement, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { formatTimeMark } from '../../../shared/media/player/timeMarks.ts'
import { SearchField } from '../../ui/field/SearchField.tsx'
import type { Column } from '../../ui/list/DataTable.tsx'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import { type AssetSummary, useAssets } from './assets.ts'
import { AssetStatus } from './AssetStatus.tsx'
import { AssetTitle } from './AssetTitle.tsx'
import { UploadBar } from './UploadBar.tsx'
import './translations.ts'

interface AssetPickerProps {
  organisationId: string
  /** Only assets of this kind can be chosen. */
  kind?: 'VIDEO' | 'AUDIO' | undefined
  open: boolean
  /** Also called after `onPick`. */
  onClose: () => void
  onPick: (asset: AssetSummary) => void
}

export function AssetPicker({ open, ...props }: AssetPickerProps): ReactElement {
  const t = useT()
  return (
    <Modal open={open} title={t('mediaLibrary.pickerTitle')} width={820} footer={null} onCancel={props.onClose}>
      {open && <AssetChoices {...props} />}
    </Modal>
  )
}

function AssetChoices({ organisationId, kind, onClose, onPick }: Omit<AssetPickerProps, 'open'>): ReactElement {
  const t = useT()
  const [q, setQ] = useState<string>()
  // The server is not asked for one kind, because a file has none until it has been examined.
  const request = useAssets(organisationId, { q })
  const columns: Column<AssetSummary>[] = [
    { key: 'title', title: t('mediaLibrary.title'), cell: (asset) => <AssetTitle asset={asset} /> },
    {
      key: 'duration',
      title: t('mediaLibrary.duration'),
      cell: ({ durationSeconds }) => (durationSeconds === null ? '—' : formatTimeMark(durationSeconds)),
    },
    { key: 'state', title: t('mediaLibrary.state'), cell: (asset) => <AssetStatus asset={asset} /> },
    {
      key: 'pick',
      title: t('mediaLibrary.action'),
      cell: (asset) => (
        <Button
          aria-label={t('mediaLibrary.pickNamed', { title: asset.title })}
          disabled={asset.state !== 'READY' || asset.kind !== (kind ?? asset.kind)}
          onClick={() => {
            onPick(asset)
            onClose()
          }}
        >
          {t('mediaLibrary.pick')}
        </Button>
      ),
    },
  ]
  return (
    <div className="stack">
      <UploadBar organisationId={organisationId} hasFfmpeg={request.data?.pages[0]?.hasFfmpeg} onStarted={() => setQ(undefined)} />
      <SearchField label={t('mediaLibrary.search')} value={q ?? ''} onSearch={setQ} />
      <QueryTable
        embedded
        label={t('mediaLibrary.assets')}
        request={request}
        columns={columns}
        idOf={({ id }) => id}
        empty={t(q === undefined ? 'mediaLibrary.empty' : 'mediaLibrary.noMatch')}
      />
      {request.hasNextPage && (
        <Button loading={request.isFetchingNextPage} onClick={() => void request.fetchNextPage()}>
          {t('console.more')}
        </Button>
      )}
    </div>
  )
}
