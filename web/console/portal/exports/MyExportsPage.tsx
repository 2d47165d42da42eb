import type { ReactElement } from 'react'
import { exportLimits } from '#contract/portal/exports'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { dateTimeText } from '../../ui/dates.ts'
import type { Column } from '../../ui/list/DataTable.tsx'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import { JobActions, JobState } from './jobParts.tsx'
import { isActive, type Job, useExportJobs } from './useExport.ts'
import './translations.ts'

/** Lists the user's export jobs (我的导出). */
export function MyExportsPage(): ReactElement {
  const t = useT()
  const localize = useLocalize()
  const request = useExportJobs()
  const columns: Column<Job>[] = [
    { key: 'content', title: t('exports.content'), namesRow: true, cell: (job) => <b>{localize(job.title)}</b> },
    { key: 'organisation', title: t('exports.organisation'), cell: (job) => placeName(job.organisationName) },
    { key: 'state', title: t('exports.state'), cell: (job) => <JobState job={job} /> },
    { key: 'createdAt', title: t('exports.createdAt'), hideWhenNarrow: true, cell: (job) => dateTimeText(job.createdAt) },
    { key: 'expiresAt', title: t('exports.expiresAt'), cell: (job) => (isActive(job) ? '—' : dateTimeText(job.expiresAt)) },
    { key: 'actions', title: t('exports.actions'), cell: (job) => <JobActions job={job} /> },
  ]
  return (
    <>
      <p className="toolbar quiet">{t('exports.about', { rows: exportLimits.directRows, days: exportLimits.days })}</p>
      <QueryTable
        label={t('exports.mine')}
        request={request}
        empty={t('exports.empty')}
        idOf={(job) => job.id}
        columns={columns}
        embedded
      />
    </>
  )
}
