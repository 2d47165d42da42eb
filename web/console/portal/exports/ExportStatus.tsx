import type { ReactElement } from 'react'
import { Link } from 'wouter'
import type { Operation } from '#contract/operation'
import type { Problem } from '../../../shared/client.ts'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { JobActions, JobState } from './jobParts.tsx'
import { isActive, useExportJobs } from './useExport.ts'
import './translations.ts'

interface ExportStatusProps {
  /** The direct downloads whose jobs are shown. */
  operations: readonly Operation[]
  organisationId: string
  /** The error of `useExport`. */
  problem: Problem | null
}

/** Shows a page's export error, its unfinished export jobs, and its latest one. */
export function ExportStatus({ operations, organisationId, problem }: ExportStatusProps): ReactElement {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const jobs = (useExportJobs().data?.items ?? [])
    .filter((job) => job.organisationId === organisationId && operations.some(({ id }) => id === job.kind))
    .filter((job, position) => position === 0 || isActive(job))
  return (
    <>
      <FormError problem={problem} />
      {jobs.map((job) => (
        <div key={job.id} className="export-line export-status">
          <b>{localize(job.title)}</b>
          <JobState job={job} />
          {isActive(job) && <span className="quiet">{t('exports.mayLeave')}</span>}
          {job.state === 'READY' && (
            <span className="quiet">{t('exports.keptUntil', { time: formatDateTime(job.expiresAt, language) })}</span>
          )}
          <JobActions job={job} />
          <Link href="/me/exports">{t('exports.mine')}</Link>
        </div>
      ))}
    </>
  )
}
