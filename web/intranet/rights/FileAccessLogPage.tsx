/** Access log (查阅记录) for the office head: file reads with their purposes, exports, and openings of sealed sections. */
import { Button } from 'antd'
import { endOpening, listFileLooks, listOpenings } from '#contract/intranet/cadres'
import type { ReturnsOf } from '#contract/operation'
import { openingKinds, parts, purposes } from '#contract/intranet/personnel'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { useUrlState } from '../../console/ui/urls.ts'
import { TabLinks } from '../../console/ui/TabLinks.tsx'
import { useFilters } from '../../console/ui/list/filters.tsx'
import { QueryTable } from '../../console/ui/list/QueryTable.tsx'
import { ListToolbar } from '../../console/ui/list/ListPage.tsx'
import { StatusBadge } from '../../console/ui/list/StatusBadge.tsx'
import type { Column } from '../../console/ui/list/DataTable.tsx'
import { formatDateTime } from '../../shared/dates.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { useAction, usePagedOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'

const views = ['looks', 'exports', 'openings'] as const

export function FileAccessLogPage() {
  const t = useT()
  const address = useUrlState()
  const organisationId = useSession().post?.organisationId ?? ''
  const view = views.find((each) => each === address.get('view')) ?? 'looks'
  const links = views.map((key) => ({ key, href: `/looks?view=${key}`, name: t(`rights.view.${key}`), current: key === view }))
  return (
    <>
      <TabLinks isBar label={t('rights.looksTitle')} links={links} />
      <div className="page">
        {view === 'openings' ? (
          <SealedOpeningList organisationId={organisationId} />
        ) : (
          <AccessList key={view} organisationId={organisationId} view={view} />
        )}
      </div>
    </>
  )
}

function AccessList({ organisationId, view }: { organisationId: string; view: 'looks' | 'exports' }) {
  const t = useT()
  const filters = useFilters({ q: { type: 'text', label: t('rights.find') } })
  const query = { ...filters.chosen, ...(view === 'exports' ? { exports: 'yes' as const } : {}), limit: 100 }
  const request = usePagedOperation(listFileLooks, { params: { organisationId }, query })
  const columns = useAccessColumns()
  return (
    <>
      <ListToolbar request={request} filters={filters} />
      <QueryTable label={t(`rights.view.${view}`)} request={request} empty={t('rights.none')} idOf={(row) => row.id} columns={columns} />
    </>
  )
}

function SealedOpeningList({ organisationId }: { organisationId: string }) {
  const t = useT()
  const request = usePagedOperation(listOpenings, { params: { organisationId }, query: { limit: 100 } })
  const ending = useAction(endOpening)
  const columns = useOpeningColumns((openingId) => void ending.run({ params: { organisationId, openingId }, body: {} }).catch(() => {}))
  return (
    <>
      <ListToolbar request={request} />
      <FormError problem={ending.problem} />
      <QueryTable label={t('rights.view.openings')} request={request} empty={t('rights.none')} idOf={(row) => row.id} columns={columns} />
    </>
  )
}

function useAccessColumns(): Column<ReturnsOf<typeof listFileLooks>['items'][number]>[] {
  const t = useT()
  const language = useLanguage()
  return [
    { key: 'at', title: t('console.looked.at'), cell: (row) => formatDateTime(row.at, language) },
    { key: 'who', title: t('console.looked.who'), cell: (row) => <b>{row.byName}</b> },
    { key: 'whose', title: t('rights.whose'), cell: (row) => row.name ?? t('rights.many') },
    { key: 'why', title: t('rights.why'), cell: (row) => t(purposes.words[row.purpose]) },
    {
      key: 'what',
      title: t('rights.what'),
      cell: (row) =>
        row.paper === null ? (
          <>
            {/* The badge comes first because long cells are truncated. */}
            {row.parts.includes('SEALED') && <StatusBadge tone="late">{t(parts.words.SEALED)}</StatusBadge>}{' '}
            {row.parts.flatMap((part) => (part === 'SEALED' ? [] : t(parts.words[part]))).join(' · ')}
          </>
        ) : (
          <StatusBadge tone="accent">{row.paper}</StatusBadge>
        ),
    },
    { key: 'mark', title: t('rights.mark'), cell: (row) => <code>{row.mark}</code>, hideWhenNarrow: true },
  ]
}

function useOpeningColumns(end: (id: string) => void): Column<ReturnsOf<typeof listOpenings>['items'][number]>[] {
  const t = useT()
  const language = useLanguage()
  const { me } = useSession()
  return [
    { key: 'at', title: t('console.looked.at'), cell: (row) => formatDateTime(row.at, language) },
    { key: 'who', title: t('console.looked.who'), cell: (row) => <b>{row.byName}</b> },
    { key: 'whose', title: t('rights.whose'), cell: (row) => row.name },
    {
      key: 'kind',
      title: t('rights.how'),
      cell: (row) => <StatusBadge tone={row.kind === 'AGREED' ? 'calm' : 'late'}>{t(openingKinds.words[row.kind])}</StatusBadge>,
    },
    { key: 'reason', title: t('rights.reason'), cell: (row) => row.reason },
    { key: 'until', title: t('rights.until'), cell: (row) => formatDateTime(row.until, language), hideWhenNarrow: true },
    {
      key: 'noted',
      title: t('rights.noted'),
      cell({ id, kind, notedBy, byName, until }) {
        const needsAcknowledgement = kind === 'EMERGENCY' && notedBy === null && byName !== me.name
        if (!needsAcknowledgement && Date.parse(until) <= Date.now()) return notedBy ?? '—'
        return (
          <Button size="small" type={needsAcknowledgement ? 'primary' : 'default'} onClick={() => end(id)}>
            {t(needsAcknowledgement ? 'rights.note' : 'rights.seal')}
          </Button>
        )
      },
    },
  ]
}
