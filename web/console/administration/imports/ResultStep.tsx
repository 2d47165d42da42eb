/** Progress of the commit or undo, and the result of each row. */
import { Alert, Button, Result } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import { cancelImport, commitImport, dismissImport, type ImportDetail, importStates, undoImport } from '#contract/administration/imports'
import { formatDate } from '../../../shared/dates.ts'
import { call } from '../../../shared/client.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { NewPhoneCodes } from '../activation/NewPhoneCodes.tsx'
import { FailedRowsButton, Notices, StepProgress, useCountsText } from './parts.tsx'
import { RosterChanges } from './RosterChanges.tsx'
import { RowsTable } from './RowsTable.tsx'

export function ResultStep({ detail, onRestart }: { detail: ImportDetail; onRestart: () => void }) {
  const t = useT()
  const language = useLanguage()
  const countsText = useCountsText()
  const [isAskingUndo, setAskingUndo] = useState(false)
  const working = useAsyncAction((work: () => Promise<unknown>) => work())
  const start = (work: () => Promise<unknown>) => () =>
    void working.run(work).then(
      () => setAskingUndo(false),
      () => {},
    )
  const { state, counts, nextStep, expiresOn, version } = detail
  const params = { importId: detail.id }
  if (state === 'IMPORTING' || state === 'UNDOING')
    return (
      <>
        <StepProgress summary={detail} />
        <FormError problem={working.problem} />
        <div className="buttons">
          {state === 'IMPORTING' && <Button onClick={start(() => call(cancelImport, { params }))}>{t('imports.result.stop')}</Button>}
          <span className="quiet">{t('imports.result.background')}</span>
        </div>
      </>
    )
  const isUpdate = detail.kind === 'roster-update'
  const hasRows = expiresOn !== null
  const leftRows = state === 'STOPPED' || (state === 'IMPORTED' && counts.failed > 0)
  const status = state === 'DISCARDED' ? 'info' : leftRows || counts.kept > 0 || detail.stopReason !== null ? 'warning' : 'success'
  const buttons = (
    <div className="buttons">
      {hasRows && state === 'STOPPED' && (
        <Button type="primary" onClick={start(() => call(commitImport, { params, body: { version } }))}>
          {t('imports.result.resume')}
        </Button>
      )}
      <Button type={state === 'STOPPED' ? 'default' : 'primary'} onClick={onRestart}>
        {t('imports.result.another')}
      </Button>
      {hasRows && <FailedRowsButton summary={detail} />}
      {hasRows && leftRows && !detail.dismissed && (
        <Button onClick={start(() => call(dismissImport, { params }))}>{t('imports.result.dismiss')}</Button>
      )}
      {hasRows && counts.added + counts.changed + counts.kept > 0 && (
        <Button danger onClick={() => setAskingUndo(true)}>
          {t('imports.undo.button')}
        </Button>
      )}
    </div>
  )
  return (
    <>
      <Result status={status} title={t(importStates.words[state])} subTitle={countsText(detail)} extra={buttons} />
      {isAskingUndo && (
        <ConfirmPanel
          label={t('imports.undo.button')}
          submitLabel={t('imports.undo.confirm')}
          cancelLabel={t('imports.back')}
          busy={working.busy}
          onConfirm={start(() => call(undoImport, { params }))}
          onCancel={() => setAskingUndo(false)}
        >
          {t(isUpdate ? 'imports.changes.undo' : 'imports.undo.effect')}
        </ConfirmPanel>
      )}
      <FormError problem={working.problem} />
      {nextStep && (
        <Alert
          type="info"
          showIcon
          title={t(nextStep.message)}
          action={nextStep.href !== null && <Link href={nextStep.href.replace(/^\/console(?=\/)/, '')}>{t('imports.result.next')}</Link>}
        />
      )}
      {(isUpdate || detail.kind === 'roster') && <NewPhoneCodes />}
      {hasRows && isUpdate && <RosterChanges detail={detail} />}
      {hasRows && <Notices importId={detail.id} />}
      {hasRows && <RowsTable key={state} detail={detail} />}
      <p className="quiet">
        {hasRows ? t('imports.result.expires', { day: formatDate(expiresOn, language) }) : t('imports.result.deleted')}
      </p>
    </>
  )
}
