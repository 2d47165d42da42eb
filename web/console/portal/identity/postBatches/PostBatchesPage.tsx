/** Post batches (批量授岗): the list of batches in scope, or the batch named in the URL. */
import type { z } from 'zod'
import { listPostBatches, type PostBatch, postBatchStates } from '#contract/portal/postBatches'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useSession } from '../../../../shared/session.tsx'
import { dateTimeText } from '../../../ui/dates.ts'
import { useUrlState } from '../../../ui/urls.ts'
import { ImportButton } from '../../../administration/imports/ImportButton.tsx'
import { SplitView } from '../../../ui/list/SplitView.tsx'
import { useFilters } from '../../../ui/list/filters.tsx'
import { QueryTable } from '../../../ui/list/QueryTable.tsx'
import { ListToolbar } from '../../../ui/list/ListPage.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import type { Column } from '../../../ui/list/DataTable.tsx'
import { useList } from '../../../ui/list/useList.ts'
import { BatchDetail } from './BatchDetail.tsx'
import { stateTones } from './translations.ts'

export function PostBatchesPage() {
  const batchId = useUrlState().get('batch')
  const list = batchId === undefined ? <BatchList /> : <BatchDetail key={batchId} batchId={batchId} />
  return <SplitView list={list} record={null} onClose={() => {}} />
}

function useBatchColumns(open: (batchId: string) => void): Column<z.output<typeof PostBatch>>[] {
  const t = useT()
  return [
    { key: 'title', title: t('postBatches.title'), cell: (batch) => <b>{batch.title}</b> },
    { key: 'organisation', title: t('postBatches.organisation'), cell: (batch) => placeName(batch.organisationName) },
    {
      key: 'count',
      title: t('postBatches.count'),
      number: true,
      cell: (batch) => batch.counts.reduce((sum, { count }) => sum + count, 0),
    },
    { key: 'proposerName', title: t('postBatches.proposer'), cell: (batch) => batch.proposerName },
    {
      key: 'createdAt',
      title: t('postBatches.createdAt'),
      hideWhenNarrow: true,
      cell: (batch) => dateTimeText(batch.createdAt),
    },
    {
      key: 'state',
      title: t('postBatches.state'),
      cell: (batch) => <StatusBadge tone={stateTones[batch.state]}>{t(postBatchStates.words[batch.state])}</StatusBadge>,
    },
    {
      key: 'action',
      title: t('postBatches.action'),
      cell: (batch) => (
        <button type="button" className="link" onClick={() => open(batch.id)}>
          {t(batch.mayDecide ? 'postBatches.review' : 'postBatches.view')}
        </button>
      ),
    },
  ]
}

function BatchList() {
  const t = useT()
  const address = useUrlState()
  const { post } = useSession()
  const filters = useFilters({
    q: { type: 'text', label: t('postBatches.searchBatches') },
    state: { type: 'one of', label: t('postBatches.state'), none: t('postBatches.anyState'), options: postBatchStates },
  })
  const batches = useList(listPostBatches, { query: { ...filters.chosen, limit: 50 } })
  const open = (batch: string) => address.set({ batch, q: undefined, state: undefined })
  const columns = useBatchColumns(open)
  return (
    <div className="stack">
      <ListToolbar request={batches} filters={filters} acts={<ImportButton kind="posts" organisationId={post?.organisationId ?? ''} />} />
      <QueryTable
        label={t('postBatches.batches')}
        request={batches}
        empty={t(filters.narrowed ? 'postBatches.noneFound' : 'postBatches.empty')}
        idOf={(batch) => batch.id}
        onOpen={(batch) => open(batch.id)}
        columns={columns}
      />
    </div>
  )
}
