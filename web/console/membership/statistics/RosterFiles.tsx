/** Exports the roster as Excel, and links to its import. */
import { Button, Input } from 'antd'
import { getFullRosterBook, getRosterBook, putFullRosterExport, putRosterExport } from '#contract/membership/national'
import { call, callForFile } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { ExportStatus } from '../../portal/exports/ExportStatus.tsx'
import { useExport } from '../../portal/exports/useExport.ts'
import { usePermission } from '../../ui/permissions.ts'
import { ImportButton } from '../../administration/imports/ImportButton.tsx'

export function RosterFiles({ organisationId }: { organisationId: string }) {
  return (
    <div className="stack">
      <RosterExport organisationId={organisationId} />
      <div className="buttons">
        <ImportButton kind="roster" organisationId={organisationId} />
      </div>
    </div>
  )
}

function RosterExport(params: { organisationId: string }) {
  const t = useT()
  const may = usePermission()
  // Keep the purpose as a draft, because the user repeats the request after the second approver agrees.
  const draft = useDraft(`roster.${params.organisationId}`, { purpose: '' })
  const { purpose } = draft.value
  const { take, taking, problem } = useExport(
    (exportId, body, isFull: boolean) =>
      isFull
        ? call(putFullRosterExport, { params: { ...params, exportId }, body, purpose: purpose.trim() })
        : call(putRosterExport, { params: { ...params, exportId }, body }),
    (isFull) => (isFull ? callForFile(getFullRosterBook, { params, purpose: purpose.trim() }) : callForFile(getRosterBook, { params })),
  )
  return (
    <section className="card">
      <h3>{t('statistics.national.out')}</h3>
      <div className="buttons">
        <Button loading={taking === false} onClick={() => take(false)}>
          {t('statistics.national.masked')}
        </Button>
        <span className="quiet">{t('statistics.national.outHow')}</span>
      </div>
      {may('reveal:member') && (
        <>
          <label htmlFor="export-purpose">{t('statistics.national.purpose')}</label>
          <Input id="export-purpose" value={purpose} maxLength={100} onChange={({ target }) => draft.set({ purpose: target.value })} />
          <div className="buttons">
            <Button disabled={purpose.trim() === ''} loading={taking === true} onClick={() => take(true)}>
              {t('statistics.national.full')}
            </Button>
            <span className="quiet">{t('statistics.national.purposeHint')}</span>
          </div>
        </>
      )}
      <ExportStatus operations={[getRosterBook, getFullRosterBook]} organisationId={params.organisationId} problem={problem} />
    </section>
  )
}
