import type { ReactNode } from 'react'
import { listToHelp } from '#contract/party-life/duties'
import { useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import { ListToolbar } from '../../ui/list/ListPage.tsx'
import { type HelpRow, useHelpColumns } from './columns.tsx'

/**
 * Lists organisations that need help (帮一把), in area order: missed duties, duties still open this month, and suggested help. It shows no
 * counts or rankings.
 */
export function NeedsHelpList({ organisationId, other }: { organisationId: string; other: ReactNode }) {
  const t = useT()
  const columns = useHelpColumns()
  const request = usePagedOperation(listToHelp, { params: { organisationId }, query: { limit: 50 } })
  const items = request.data?.items.flatMap((organisation): HelpRow[] =>
    organisation.items.map((item, n) => ({ ...item, organisation, first: n === 0 })),
  )
  return (
    <>
      <ListToolbar request={request} note={t('console.duties.toHelpNote')} acts={other} />
      <QueryTable
        request={{ ...request, data: items && { items } }}
        empty={t('console.duties.nobodyToHelp')}
        label={t('console.duties.toHelp')}
        idOf={(row) => `${row.organisation.organisationId}~${row.ruleId}~${row.period}`}
        columns={columns}
      />
    </>
  )
}
