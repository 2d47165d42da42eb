/** 直播管理: the broadcasts of this organisation, its superiors and its subordinates. `?broadcast=` opens one. */
import { Alert } from 'antd'
import type { ReactElement } from 'react'
import { useLocation } from 'wouter'
import { broadcastAudiences, broadcastStates, listBroadcasts } from '#contract/media/live'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { formatPlannedTime } from '../../../shared/media/live/broadcast.ts'
import { useSession } from '../../../shared/session.tsx'
import { newIdFor } from '../../../shared/form/draft.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'
import { statusCell } from '../../ui/list/renderCell.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { useUrlState } from '../../ui/urls.ts'
import { BroadcastForm } from './BroadcastForm.tsx'
import { BroadcastPage, describeBroadcastState } from './BroadcastPage.tsx'

export function LivePage(): ReactElement {
  const broadcastId = useUrlState().get('broadcast')
  return broadcastId === undefined ? <Broadcasts /> : <BroadcastPage broadcastId={broadcastId} />
}

function Broadcasts(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const [, navigate] = useLocation()
  const { post } = useSession()
  const mayPublish = usePermission()('publish:study')
  const filters = useFilters({
    q: { type: 'text', label: t('live.search') },
    state: { type: 'one of', label: t('live.state'), none: t('live.allStates'), options: broadcastStates },
  })
  const request = useList(listBroadcasts, { query: { ...filters.chosen, county: post?.county } }, { refetchInterval: 30_000 })
  return (
    <ListPage
      label={t('live.title')}
      request={request}
      filters={filters}
      empty={t('live.empty')}
      idOf={({ id }) => id}
      above={mayPublish && request.data?.pages[0]?.hasFfmpeg === false && <Alert type="warning" showIcon title={t('live.noFfmpeg')} />}
      adds={mayPublish && { words: t('live.new'), newId: () => newIdFor('broadcast') }}
      columns={[
        { key: 'title', title: t('live.name'), namesRow: true, cell: ({ title }) => title },
        { key: 'state', title: t('live.state'), ...statusCell(describeBroadcastState) },
        { key: 'startsAt', title: t('live.time'), cell: (row) => formatPlannedTime(row, language) },
        { key: 'speaker', title: t('live.speaker'), hideWhenNarrow: true, cell: ({ speaker }) => speaker },
        { key: 'organiser', title: t('live.organiser'), hideWhenNarrow: true, cell: ({ organisationName }) => placeName(organisationName) },
        { key: 'audience', title: t('live.audience'), hideWhenNarrow: true, cell: ({ audience }) => t(broadcastAudiences.words[audience]) },
      ]}
      panes={{
        // A row sets this parameter, which replaces the list with the broadcast's own page.
        broadcast: () => false,
        new: (broadcastId, open) => ({
          title: t('live.new'),
          body: (
            <BroadcastForm
              params={{ organisationId: post?.organisationId ?? '', broadcastId }}
              onDone={() => navigate(`/live?broadcast=${broadcastId}`)}
              onLeave={() => open()}
            />
          ),
        }),
      }}
    />
  )
}
