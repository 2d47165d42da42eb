/** 媒体库: the videos and audio files of the user's organisation. */
import type { ReactElement } from 'react'
import { assetKinds, assetStates } from '#contract/media/library'
import { formatDate } from '../../../shared/dates.ts'
import { formatBytes } from '../../../shared/formatBytes.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { formatTimeMark } from '../../../shared/media/player/timeMarks.ts'
import { useSession } from '../../../shared/session.tsx'
import { dateTimeText } from '../../ui/dates.ts'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { AssetPane } from './AssetPane.tsx'
import { type AssetSummary, useAssets } from './assets.ts'
import { AssetStatus } from './AssetStatus.tsx'
import { AssetIcon } from './AssetTitle.tsx'
import { UploadBar } from './UploadBar.tsx'

export function LibraryPage(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const organisationId = useSession().post?.organisationId ?? ''
  const filters = useFilters({
    q: { type: 'text', label: t('mediaLibrary.search') },
    kind: {
      type: 'one of',
      label: t('mediaLibrary.kind'),
      none: t('mediaLibrary.allKinds'),
      options: assetKinds,
    },
    state: { type: 'one of', label: t('mediaLibrary.state'), none: t('mediaLibrary.allStates'), options: assetStates },
  })
  const request = useAssets(organisationId, filters.chosen)
  const columns: ListColumn<AssetSummary>[] = [
    { key: 'title', title: t('mediaLibrary.title'), isBold: true, cell: ({ title }) => title },
    {
      key: 'state',
      title: t('mediaLibrary.state'),
      cell: (asset) => <AssetStatus asset={asset} />,
      value: ({ state, failure }) => `${t(assetStates.words[state])}${state === 'FAILED' && failure !== null ? ` ${t(failure)}` : ''}`,
    },
    {
      key: 'duration',
      title: t('mediaLibrary.duration'),
      cell: ({ durationSeconds }) => (durationSeconds === null ? '—' : formatTimeMark(durationSeconds)),
      value: (asset) => asset.durationSeconds,
      exportUnit: t('lists.seconds'),
      number: true,
      hideWhenNarrow: true,
    },
    {
      key: 'size',
      title: t('mediaLibrary.size'),
      cell: ({ bytes }) => formatBytes(bytes),
      value: ({ bytes }) => bytes / 1e6,
      exportUnit: 'MB',
      number: true,
      hideWhenNarrow: true,
    },
    {
      key: 'licence',
      title: t('mediaLibrary.licenceEndsOn'),
      cell: ({ licenceEndsOn }) => (licenceEndsOn === null ? '—' : formatDate(licenceEndsOn, language)),
      hideWhenNarrow: true,
    },
    { key: 'created', title: t('mediaLibrary.createdAt'), cell: ({ createdAt }) => dateTimeText(createdAt), hideWhenNarrow: true },
  ]
  return (
    <ListPage
      label={t('mediaLibrary.assets')}
      above={
        <UploadBar
          organisationId={organisationId}
          hasFfmpeg={request.data?.pages[0]?.hasFfmpeg}
          // A filter could hide the new row.
          onStarted={() => filters.address.set({ q: undefined, kind: undefined, state: undefined })}
        />
      }
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'mediaLibrary.noMatch' : 'mediaLibrary.empty')}
      columns={columns}
      coverOf={({ title, kind, posterUrl }) => ({ title, pictureUrl: posterUrl, icon: <AssetIcon kind={kind} /> })}
      idOf={({ id }) => id}
      panes={{
        asset: (assetId, open) => ({
          title: t('mediaLibrary.detail'),
          wide: true,
          body: (
            <AssetPane
              organisationId={organisationId}
              assetId={assetId}
              hasFfmpeg={request.data?.pages[0]?.hasFfmpeg === true}
              onDeleted={() => open()}
            />
          ),
        }),
      }}
    />
  )
}
