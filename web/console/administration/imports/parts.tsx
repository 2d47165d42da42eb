/** Small parts that several steps of an import show. */
import { DownloadOutlined } from '@ant-design/icons'
import { Button, Progress } from 'antd'
import { useState } from 'react'
import {
  cancelImport,
  getFailedImportRows,
  getImportMapping,
  type ImportSummary,
  importStates,
  rowOutcomes,
} from '#contract/administration/imports'
import { call, callForFile } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation, useAsyncAction } from '../../../shared/query.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../ui/field/FormError.tsx'

/** Every sheet, column and row of the file that is not imported. A long list is folded. */
export function Notices({ importId }: { importId: string }) {
  const t = useT()
  const notices = useOperation(getImportMapping, { params: { importId } }).data?.notices ?? []
  if (notices.length === 0) return null
  return (
    <details open={notices.length <= 5}>
      <summary>{t('imports.notices', { number: notices.length })}</summary>
      <ul className="import-notices">
        {[...new Set(notices.map((notice) => t(notice)))].map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </details>
  )
}

/** The counts of an import as one line of text. */
export function useCountsText(): (summary: ImportSummary) => string {
  const t = useT()
  return ({ counts }) =>
    rowOutcomes
      .filter((outcome) => counts[outcome] > 0)
      .map((outcome) => t('imports.count', { outcome: t(rowOutcomes.words[outcome]), rows: counts[outcome] }))
      .join(t('imports.separator'))
}

export function StepProgress({ summary: { state, progress } }: { summary: ImportSummary }) {
  const t = useT()
  const percent = Math.floor((100 * progress.done) / Math.max(1, progress.total))
  return (
    <div>
      <Progress percent={percent} status="active" aria-label={t(importStates.words[state])} />
      <p className="quiet">{t('imports.progress', progress)}</p>
    </div>
  )
}

export function FailedRowsButton({ summary: { id, counts } }: { summary: ImportSummary }) {
  const t = useT()
  const file = useFileDownload<true>(() => callForFile(getFailedImportRows, { params: { importId: id } }))
  if (counts.failed === 0) return null
  return (
    <>
      <Button icon={<DownloadOutlined aria-hidden />} loading={file.taking !== undefined} onClick={() => file.take(true)}>
        {t('imports.downloadFailed')}
      </Button>
      <FormError problem={file.problem} />
    </>
  )
}

/** Discards an import before its commit, after a confirmation. */
export function DiscardButton({ importId, onDiscarded }: { importId: string; onDiscarded: () => void }) {
  const t = useT()
  const [isAsking, setAsking] = useState(false)
  const discarding = useAsyncAction(async () => {
    await call(cancelImport, { params: { importId } })
    onDiscarded()
  })
  return (
    <>
      <Button onClick={() => setAsking(true)}>{t('imports.discard.button')}</Button>
      {isAsking && (
        <ConfirmPanel
          label={t('imports.discard.button')}
          submitLabel={t('imports.discard.confirm')}
          cancelLabel={t('imports.back')}
          busy={discarding.busy}
          onConfirm={() => void discarding.run(undefined).catch(() => {})}
          onCancel={() => setAsking(false)}
        >
          {t('imports.discard.effect')}
          <FormError problem={discarding.problem} />
        </ConfirmPanel>
      )}
    </>
  )
}
