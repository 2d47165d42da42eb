/** Pages for appointments and private travel, which reuse the generic case page, and the list of travel documents that the office holds. */
import { Button } from 'antd'
import { getAppointmentForm, listTravelDocuments } from '#contract/intranet/appointments'
import { formFormats } from '#contract/intranet/dossier'
import type { ReturnsOf } from '#contract/operation'
import { WorkAreaPage } from '../../console/core/cases/WorkAreaPage.tsx'
import { QueryTable } from '../../console/ui/list/QueryTable.tsx'
import { ListToolbar } from '../../console/ui/list/ListPage.tsx'
import { StatusBadge } from '../../console/ui/list/StatusBadge.tsx'
import type { Column } from '../../console/ui/list/DataTable.tsx'
import { useToday } from '../../console/ui/field/today.ts'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { callForFile } from '../../shared/client.ts'
import { useFileDownload } from '../../shared/download.ts'
import { formatDate } from '../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { Watermark } from '../rights/Watermark.tsx'

const appointmentProcedures = ['cadre-appointment', 'cadre-removal']

export const CadreAppointmentsPage = () => <WorkAreaPage only={appointmentProcedures} Above={ApprovalFormDownload} />
export const CadreTravelPage = () => <WorkAreaPage only="cadre-travel" />

function ApprovalFormDownload(params: { organisationId: string; caseId: string }) {
  const t = useT()
  const download = useFileDownload((format: (typeof formFormats)[number]) => callForFile(getAppointmentForm, { params, query: { format } }))
  return (
    <>
      <p className="buttons">
        <span className="quiet">{t('appointments.form')}</span>
        {formFormats.map((format) => (
          <Button key={format} size="small" onClick={() => download.take(format)}>
            {t(formFormats.words[format])}
          </Button>
        ))}
      </p>
      <FormError problem={download.problem} />
    </>
  )
}

export function TravelDocumentsPage() {
  const t = useT()
  const request = useOperation(listTravelDocuments, { params: { organisationId: useSession().post?.organisationId ?? '' } })
  const columns = useColumns()
  return (
    <div className="page">
      <ListToolbar request={request} note={t('appointments.documentsNote')} />
      {request.data && <Watermark text={request.data.watermark} />}
      <QueryTable
        label={t('appointments.documents')}
        request={request}
        empty={t('appointments.noDocuments')}
        idOf={({ id }) => id}
        columns={columns}
      />
    </div>
  )
}

function useColumns(): Column<ReturnsOf<typeof listTravelDocuments>['items'][number]>[] {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const today = useToday()
  return [
    { key: 'name', title: t('console.cases.name'), cell: ({ name }) => <b>{name}</b> },
    { key: 'document', title: t('appointments.document'), cell: ({ document, number }) => `${localize(document)} ${number}` },
    {
      key: 'until',
      title: t('appointments.validUntil'),
      cell: ({ until }) =>
        until === null ? '—' : until < today ? <StatusBadge tone="wait">{t('appointments.expired')}</StatusBadge> : until,
    },
    {
      key: 'where',
      title: t('appointments.where'),
      cell: ({ dueOn }) =>
        dueOn === null ? (
          <StatusBadge tone="ok">{t('appointments.kept')}</StatusBadge>
        ) : (
          <StatusBadge tone={dueOn < today ? 'late' : 'wait'}>{t('appointments.out', { day: formatDate(dueOn, language) })}</StatusBadge>
        ),
    },
  ]
}
