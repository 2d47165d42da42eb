import type { z } from 'zod'
import { type AuditEntry, listWhoLooked } from '#contract/portal/identity'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { dateTimeText } from '../../../ui/dates.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { type Column, DataTable } from '../../../ui/list/DataTable.tsx'
import { pageTitle } from '../../../ui/navigation.ts'

/** Lists who has read the user's personal data (谁看过我的资料), in which post and for which purpose. */
export function AccessLogPage() {
  const t = useT()
  const columns = useAccessLogColumns()
  const request = useOperation(listWhoLooked, {})
  return (
    <QueryBoundary request={request}>
      {({ items }) =>
        items.length === 0 ? (
          <Empty text={t('console.looked.empty')} />
        ) : (
          <DataTable label={t(pageTitle('looked'))} rows={items} idOf={(row) => row.id} columns={columns} />
        )
      }
    </QueryBoundary>
  )
}

function useAccessLogColumns(): Column<z.output<typeof AuditEntry>>[] {
  const t = useT()
  const localize = useLocalize()
  return [
    { key: 'at', title: t('console.looked.at'), cell: (row) => dateTimeText(row.at) },
    { key: 'who', title: t('console.looked.who'), cell: (row) => <b>{row.actorName}</b> },
    { key: 'post', title: t('console.looked.post'), cell: (row) => row.post },
    { key: 'what', title: t('console.looked.what'), cell: (row) => localize(row.operationName) },
    { key: 'times', title: t('console.looked.times'), number: true, cell: (row) => row.times },
    { key: 'purpose', title: t('console.looked.purpose'), cell: (row) => row.purpose ?? '—' },
  ]
}
