/** Audit log (审计记录), with filters by person, action, date and purpose, and a detail pane. */
import { DownloadOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import type { z } from 'zod'
import { auditKindNames, type AuditRecord, exportEntries, listEntries } from '#contract/portal/audit'
import { type Role, roleNames, roles } from '#contract/roles'
import { callForFile } from '../../../../shared/client.ts'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { useFileDownload } from '../../../../shared/download.ts'
import { dateTimeText } from '../../../ui/dates.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useUrlState } from '../../../ui/urls.ts'
import type { ListColumn } from '../../../ui/list/DataTable.tsx'
import { ListPage } from '../../../ui/list/ListPage.tsx'
import { useFilters } from '../../../ui/list/filters.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import { EntryPane } from './EntryPane.tsx'

type Entry = z.output<typeof AuditRecord>

export function AuditLogPage() {
  const t = useT()
  const localize = useLocalize()
  const columns = useEntryColumns()
  const address = useUrlState()
  const filters = useFilters({
    person: { type: 'text', label: t('console.audit.person') },
    concerned: { type: 'text', label: t('console.audit.concerned') },
    kind: {
      type: 'one of',
      label: t('console.audit.kind'),
      none: t('console.audit.anyKind'),
      options: auditKindNames,
    },
    role: {
      type: 'one of',
      label: t('console.audit.role'),
      none: t('console.audit.anyRole'),
      options: roleNames,
      nameOf: (each: Role) => localize(roles[each]),
    },
    from: { type: 'day', label: t('console.from') },
    until: { type: 'day', label: t('console.until') },
    purpose: { type: 'text', label: t('console.audit.purpose') },
    members: { type: 'yes', is: '1', label: t('console.audit.members') },
    operation: { type: 'given', label: t('console.audit.anyOperation') },
    subject: { type: 'given', label: t('console.audit.anySubject'), words: t('console.audit.aboutOne'), clears: ['county'] },
  })
  const query = { ...filters.chosen, county: address.get('county') }
  const request = usePagedOperation(listEntries, { query: { ...query, limit: 100 } })
  const { take, taking, problem } = useFileDownload(() => callForFile(exportEntries, { query }))
  return (
    <ListPage
      label={t(pageTitle('entries'))}
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'console.audit.noneFound' : 'console.audit.empty')}
      columns={columns}
      idOf={(row) => `${row.transaction}~${row.id}`}
      hasOwnExport
      renderActions={() => (
        <Button icon={<DownloadOutlined aria-hidden />} loading={taking !== undefined} onClick={() => take(undefined)}>
          {t('console.audit.export')}
        </Button>
      )}
      panes={{
        entry(id) {
          const [transaction = '', entryId = ''] = id.split('~')
          const pane = <EntryPane transaction={transaction} entryId={entryId} onNarrow={(changes) => address.set(changes)} />
          return { title: t('console.audit.entry'), body: pane }
        },
      }}
    >
      <FormError problem={problem} />
    </ListPage>
  )
}

function useEntryColumns(): ListColumn<Entry>[] {
  const t = useT()
  const localize = useLocalize()
  return [
    { key: 'at', title: t('console.looked.at'), cell: (row) => dateTimeText(row.at) },
    { key: 'who', title: t('console.looked.who'), isBold: true, cell: (row) => row.actorName },
    { key: 'what', title: t('console.looked.what'), cell: (row) => localize(row.what) },
    {
      key: 'post',
      title: t('console.looked.post'),
      cell: (row) => (row.roleName === null ? '—' : `${localize(row.roleName)} · ${placeName(row.organisationName ?? '')}`),
    },
    { key: 'purpose', title: t('console.looked.purpose'), cell: (row) => row.purpose ?? '—', hideWhenNarrow: true },
    { key: 'rows', title: t('console.audit.rows'), cell: (row) => row.rows, number: true, hideWhenNarrow: true },
  ]
}
