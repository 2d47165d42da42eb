/** The state and the buttons of one export job. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { Button, Progress } from 'antd'
import type { ReactElement } from 'react'
import { deleteExport, exportStates, getExportFile, listExports } from '#contract/portal/exports'
import { putYearbooksExport } from '#contract/portal/papers'
import { call, callForFile, type Problem } from '../../../shared/client.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { formatBytes } from '../../../shared/formatBytes.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { isActive, type Job } from './useExport.ts'
import './exports.css'
import './translations.ts'

const tones = { WAITING: 'wait', WORKING: 'accent', READY: 'ok', FAILED: 'bad' } as const

export function JobState({ job }: { job: Job }): ReactElement {
  const t = useT()
  const localize = useLocalize()
  const { state, done, total, bytes, failure } = job
  const countsBranches = job.kind === putYearbooksExport.id
  return (
    <div className="export-line">
      <span role="status">
        <StatusBadge tone={tones[state]}>{t(exportStates.words[state])}</StatusBadge>
      </span>
      {isActive(job) && (
        <>
          <Progress percent={Math.floor((100 * done) / Math.max(1, total))} status="normal" aria-label={localize(job.title)} />
          <span>{t(countsBranches ? 'exports.branchProgress' : 'exports.progress', { done, total })}</span>
        </>
      )}
      {bytes !== null && <span>{t(countsBranches ? 'exports.branchSize' : 'exports.size', { total, size: formatBytes(bytes) })}</span>}
      {failure !== null && <span>{localize(failure)}</span>}
    </div>
  )
}

export function JobActions({ job }: { job: Job }): ReactElement {
  const t = useT()
  const queries = useQueryClient()
  const params = { exportId: job.id }
  const file = useFileDownload<'file'>(() => callForFile(getExportFile, { params }))
  // Only this list changes. Refetching the whole page would repeat its audited reads.
  const deletion = useMutation<unknown, Problem>({
    mutationFn: () => call(deleteExport, { params }),
    onSuccess: () => queries.invalidateQueries({ queryKey: [listExports.id] }),
  })
  return (
    <div className="export-line">
      {job.state === 'READY' && (
        <Button size="small" type="primary" loading={file.taking !== undefined} onClick={() => file.take('file')}>
          {t('exports.download')}
        </Button>
      )}
      <Button size="small" loading={deletion.isPending} onClick={() => deletion.mutate()}>
        {t(isActive(job) ? 'exports.cancel' : 'exports.delete')}
      </Button>
      <FormError problem={file.problem ?? deletion.error} />
    </div>
  )
}
