/** Lists the study packs that this organisation has submitted, with the size of their audience. */
import type { z } from 'zod'
import { getPartFile, listPublished, partKinds, type PublishedPackRow } from '#contract/party-life/study'
import { buildMediaUrl } from '../../../shared/buildMediaUrl.ts'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { formatBytes } from '../../../shared/formatBytes.ts'
import { dateTimeText } from '../../ui/dates.ts'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { PackForm } from './LazyPackForm.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { statusCell } from '../../ui/list/renderCell.tsx'
import { useToday } from '../../ui/field/today.ts'
import { PackRecord } from './PackRecord.tsx'
import { describePackStatus } from './packStatus.ts'

type PackRow = z.output<typeof PublishedPackRow>

export function Packs({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const request = usePagedOperation(listPublished, { params: { organisationId: organisation.id }, query: { limit: 100 } })
  const audience = request.data?.pages[0]?.reach
  const columns = useColumns()
  return (
    <ListPage
      label={t('console.study.listName')}
      note={audience && t('console.study.reach', { ...audience })}
      request={request}
      empty={t('console.study.empty')}
      columns={columns}
      coverOf={({ id: packId, title, coverId: partId }) => ({
        title,
        pictureUrl: partId && buildMediaUrl(getPartFile, { params: { packId, partId } }),
      })}
      idOf={(row) => row.id}
      adds={{ words: t('console.study.new') }}
      panes={{
        pack: (packId) =>
          request.data?.items.some(({ id }) => id === packId) && {
            title: t('console.study.packs'),
            wide: true,
            body: <PackRecord packId={packId} />,
          },
        new: (_id, open) => ({
          title: t('console.study.new'),
          wide: true,
          body: <PackForm organisationId={organisation.id} onDone={(id) => open('pack', id)} />,
        }),
      }}
    />
  )
}

function useColumns(): ListColumn<PackRow>[] {
  const today = useToday()
  const t = useT()
  const language = useLanguage()
  return [
    { key: 'title', title: t('console.study.name'), isBold: true, cell: (row) => row.title },
    { key: 'parts', title: t('console.study.parts'), cell: (row) => row.kinds.map((kind) => t(partKinds.words[kind])).join(' · ') },
    {
      key: 'size',
      title: t('console.study.size'),
      number: true,
      cell: (row) => formatBytes(row.bytes),
      value: ({ bytes }) => bytes / 1e6,
      exportUnit: 'MB',
    },
    { key: 'state', title: t('console.study.state'), ...statusCell((row) => describePackStatus(row, today)) },
    {
      key: 'published',
      title: t('console.study.published'),
      hideWhenNarrow: true,
      cell: (row) => (row.isPublished ? dateTimeText(row.publishedAt) : '—'),
    },
    {
      key: 'expires',
      title: t('console.study.expires'),
      hideWhenNarrow: true,
      cell: (row) => (row.expiresOn === null ? t('console.study.noEnd') : formatDate(row.expiresOn, language)),
    },
  ]
}
