/** One batch with its proposed posts. An approver leaves out rows here and decides. */
import { Alert, Button, Checkbox, Descriptions } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import { listPostProposals, postBatchStates, type PostProposal, postProposalStates } from '#contract/portal/postBatches'
import { formatDateTime } from '../../../../shared/dates.ts'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useUrlState } from '../../../ui/urls.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { useFilters } from '../../../ui/list/filters.tsx'
import { QueryTable } from '../../../ui/list/QueryTable.tsx'
import { ListToolbar } from '../../../ui/list/ListPage.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import type { Column } from '../../../ui/list/DataTable.tsx'
import { useList } from '../../../ui/list/useList.ts'
import { Decision } from './Decision.tsx'
import { stateTones } from './translations.ts'

type Proposal = z.output<typeof PostProposal>

function useProposalColumns(): Column<Proposal>[] {
  const t = useT()
  const localize = useLocalize()
  const noteOf = ({ problem, isOwn, isVerified, state }: Proposal) => {
    if (problem !== null) return localize(problem)
    if (state !== 'PENDING') return ''
    return isOwn ? t('postBatches.own') : isVerified ? '' : t('postBatches.unverified')
  }
  return [
    { key: 'name', title: t('postBatches.name'), cell: (row) => <b>{row.name}</b> },
    { key: 'phone', title: t('postBatches.phone'), cell: (row) => row.phoneMasked },
    { key: 'organisationName', title: t('postBatches.organisation'), cell: (row) => placeName(row.organisationName) },
    { key: 'role', title: t('postBatches.role'), cell: (row) => localize(row.roleName) },
    {
      key: 'state',
      title: t('postBatches.state'),
      cell: (row) => <StatusBadge tone={stateTones[row.state]}>{t(postProposalStates.words[row.state])}</StatusBadge>,
    },
    { key: 'note', title: t('postBatches.note'), cell: noteOf },
  ]
}

function useExclusionColumn(excludedIds: string[], setExcludedIds: (ids: string[]) => void): Column<Proposal> {
  const t = useT()
  return {
    key: 'exclude',
    title: t('postBatches.exclude'),
    cell: ({ id, name, state }) => (
      <Checkbox
        aria-label={t('postBatches.excludeOne', { name })}
        disabled={state !== 'PENDING'}
        checked={excludedIds.includes(id)}
        onChange={({ target }) => setExcludedIds(target.checked ? [...excludedIds, id] : excludedIds.filter((other) => other !== id))}
      />
    ),
  }
}

export function BatchDetail({ batchId }: { batchId: string }) {
  const t = useT()
  const language = useLanguage()
  const address = useUrlState()
  const columns = useProposalColumns()
  const [excludedIds, setExcludedIds] = useState<string[]>([])
  const filters = useFilters({
    q: { type: 'text', label: t('postBatches.searchPeople') },
    state: { type: 'one of', label: t('postBatches.state'), none: t('postBatches.anyState'), options: postProposalStates },
  })
  // Load the summary separately from the rows, so that searching does not blank the page.
  const summary = useOperation(listPostProposals, { query: { batchId, limit: 1 } })
  const proposals = useList(listPostProposals, { query: { ...filters.chosen, batchId, limit: 200 } })
  const exclusion = useExclusionColumn(excludedIds, setExcludedIds)
  return (
    <div className="stack">
      <div className="toolbar">
        <Button onClick={() => address.set({ batch: undefined, q: undefined, state: undefined })}>{t('postBatches.back')}</Button>
      </div>
      <QueryBoundary request={summary}>
        {({ batch, approverNames }) => (
          <>
            <Descriptions
              title={batch.title}
              size="small"
              items={[
                { label: t('postBatches.organisation'), children: batch.organisationName },
                { label: t('postBatches.proposer'), children: batch.proposerName },
                { label: t('postBatches.createdAt'), children: formatDateTime(batch.createdAt, language) },
                {
                  label: t('postBatches.state'),
                  children: <StatusBadge tone={stateTones[batch.state]}>{t(postBatchStates.words[batch.state])}</StatusBadge>,
                },
                { label: t('postBatches.approver'), children: batch.deciderName || approverNames.join(' / ') || '—' },
                {
                  label: t('postBatches.count'),
                  children: batch.counts.map(({ state, count }) => `${t(postProposalStates.words[state])} ${count}`).join(' / '),
                },
              ]}
            />
            {batch.state === 'PENDING' && approverNames.length === 0 && (
              <Alert type="warning" showIcon title={t('postBatches.noApprover')} />
            )}
            {batch.reason !== '' && <Alert type="error" showIcon title={t('postBatches.rejectedFor', { reason: batch.reason })} />}
            {batch.mayDecide && <Decision batch={batch} excludedIds={excludedIds} />}
            <ListToolbar request={proposals} filters={filters} />
            <QueryTable
              label={t('postBatches.proposals')}
              request={proposals}
              empty={t('postBatches.noneFound')}
              idOf={(row) => row.id}
              columns={batch.mayDecide ? [exclusion, ...columns] : columns}
            />
          </>
        )}
      </QueryBoundary>
    </div>
  )
}
