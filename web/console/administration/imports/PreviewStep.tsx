/** The values as they will be stored, with corrections in place, and the commit. */
import { Alert, Button } from 'antd'
import { useState } from 'react'
import { commitImport, getImport, type ImportDetail, type ImportRow, putImportRow } from '#contract/administration/imports'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useIsSaving, useOperation } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { DiscardButton, FailedRowsButton, Notices, StepProgress, useCountsText } from './parts.tsx'
import { RosterChanges } from './RosterChanges.tsx'
import { RowEditor } from './RowEditor.tsx'
import { RowsTable } from './RowsTable.tsx'

interface PreviewProps {
  detail: ImportDetail
  onBack: () => void
  onCancelled: () => void
}

export function PreviewStep({ detail, onBack, onCancelled }: PreviewProps) {
  const t = useT()
  const countsText = useCountsText()
  const params = { importId: detail.id }
  const [editing, setEditing] = useState<ImportRow>()
  const skipping = useAction(putImportRow)
  const committing = useAction(commitImport)
  // The approval starts the import, so the page watches for it.
  useOperation(getImport, { params }, { enabled: committing.problem?.code === 'AGREEMENT_NEEDED', refetchInterval: 5000 })
  const isUpdate = detail.kind === 'roster-update'
  const isSaving = useIsSaving()
  const { added, changed, unchanged, failed, skipped } = detail.counts
  const passed = added + changed + unchanged
  const isChecking = detail.state === 'CHECKING'
  const discard = <DiscardButton importId={detail.id} onDiscarded={onCancelled} />
  // After a correction the table stays, because every row still has its last result.
  if (isChecking && passed + failed + skipped < detail.progress.total)
    return (
      <>
        <StepProgress summary={detail} />
        <div className="buttons">{discard}</div>
      </>
    )
  const toggleSkipped = ({ id, outcome }: ImportRow) =>
    void skipping.run({ params: { ...params, rowId: id }, body: { skipped: outcome !== 'skipped' } }).catch(() => {})
  return (
    <>
      {isUpdate && <RosterChanges detail={detail} />}
      {isUpdate && <h3>{t('imports.rows.title')}</h3>}
      <Alert
        type={failed > 0 ? 'warning' : 'info'}
        showIcon
        title={t(isUpdate ? 'imports.preview.differences' : 'imports.preview.summary', { counts: countsText(detail) })}
        description={
          <>
            {isUpdate && <p>{t('imports.preview.onlySelected')}</p>}
            {failed > 0 ? t('imports.preview.withFailed') : !isUpdate && t('imports.preview.notStored')}
          </>
        }
      />
      <Notices importId={detail.id} />
      <RowsTable
        detail={detail}
        renderActions={(row) => (
          <>
            <Button type="link" size="small" aria-label={t('imports.preview.editRow', row)} onClick={() => setEditing(row)}>
              {t('imports.preview.edit')}
            </Button>
            <Button
              type="link"
              size="small"
              aria-label={t(row.outcome === 'skipped' ? 'imports.preview.restoreRow' : 'imports.preview.skipRow', row)}
              onClick={() => toggleSkipped(row)}
            >
              {t(row.outcome === 'skipped' ? 'imports.preview.restore' : 'imports.preview.skip')}
            </Button>
          </>
        )}
      />
      <RowEditor detail={detail} row={editing} onClose={() => setEditing(undefined)} />
      <FormError problem={committing.problem ?? skipping.problem} />
      <div className="buttons">
        <Button
          type="primary"
          disabled={passed === 0 || isChecking || (isSaving && !committing.busy)}
          loading={committing.busy || isChecking}
          onClick={() => void committing.run({ params, body: { version: detail.version } }).catch(() => {})}
        >
          {isUpdate ? t('imports.changes.commit') : t('imports.preview.commit', { rows: passed })}
        </Button>
        <Button disabled={isChecking} onClick={onBack}>
          {t('imports.preview.remap')}
        </Button>
        <FailedRowsButton summary={detail} />
        {discard}
      </div>
    </>
  )
}
