/** One form: fills it for a period, and asks the units for the columns that remain. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import type { MonthRange } from '#contract/data/question'
import { deleteForm, fillForm, listRequests, putRequest, type ReportForm } from '#contract/data/reporting'
import { callForFile } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { dayAfter } from '../../../shared/months.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { newIdFor, useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useToday } from '../../ui/field/today.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { MonthRangeField, useMonths } from '../analytics/PeriodField.tsx'
import { FormPreview } from './FormPreview.tsx'
import { RequestProgress } from './RequestProgress.tsx'
import { useReportDownload } from '../../../shared/data/reporting/useReportDownload.ts'

export function FormPane({ form, onBind }: { form: ReportForm; onBind: (formId: string) => void }): ReactElement {
  const { id: formId, fileName, columns } = form
  const t = useT()
  const [period, setPeriod] = useState(useMonths('THIS_YEAR'))
  const [requestId, setRequestId] = useState<string>()
  const [isDeleting, setDeleting] = useState(false)
  const deleting = useAction(deleteForm)
  const download = useReportDownload((of: MonthRange) => callForFile(fillForm, { params: { formId }, body: { period: of } }))
  const requests = useOperation(listRequests, {}).data?.items.filter((each) => each.formId === formId) ?? []
  const headings = (kind: string) => columns.flatMap((column) => (column.kind === kind ? [column.heading] : [])).join('、')
  return (
    <div className="stack form-pane">
      <DescriptionList
        facts={[
          [t('reporting.file'), fileName],
          [t('reporting.computedColumns'), headings('METRIC')],
          [t('reporting.askedColumns'), headings('ASKED')],
        ]}
      />
      <div className="buttons">
        <MonthRangeField range={period} onRange={setPeriod} />
        <Button type="primary" loading={download.taking !== undefined} onClick={() => download.take(period)}>
          {t('reporting.fill')}
        </Button>
        <span role="status">{download.progress}</span>
      </div>
      <div className="buttons">
        <Button onClick={() => onBind(formId)}>{t('reporting.bind')}</Button>
        {headings('ASKED') !== '' && (
          <Button onClick={() => setRequestId(newIdFor(`figureRequest.${formId}`))}>{t('reporting.request.new')}</Button>
        )}
        <Button danger onClick={() => setDeleting(true)}>
          {t('reporting.delete')}
        </Button>
      </div>
      {isDeleting && (
        <ConfirmPanel
          label={t('reporting.delete')}
          submitLabel={t('reporting.delete')}
          cancelLabel={t('console.cancel')}
          busy={deleting.busy}
          onConfirm={() => void deleting.run({ params: { formId } }).catch(() => setDeleting(false))}
          onCancel={() => setDeleting(false)}
        >
          <p>{t('reporting.deleteWarning')}</p>
        </ConfirmPanel>
      )}
      <FormError problem={download.problem ?? deleting.problem} />
      {requestId !== undefined && (
        <RequestForm
          requestId={requestId}
          formId={formId}
          period={period}
          asked={headings('ASKED')}
          onDone={() => setRequestId(undefined)}
        />
      )}
      {requests.map((request, n) => (
        <RequestProgress key={request.id} request={request} isOpenAtFirst={n === 0} />
      ))}
      <FormPreview key={formId} form={form} period={period} onBind={onBind} />
    </div>
  )
}

interface RequestFormProps {
  requestId: string
  formId: string
  period: MonthRange
  /** The headings that the units will fill in. */
  asked: string
  onDone: () => void
}

function RequestForm({ requestId, formId, period, asked, onDone }: RequestFormProps): ReactElement {
  const t = useT()
  const draft = useDraft(`figureRequest.${requestId}`, { dueOn: dayAfter(useToday(), 7), purpose: '', minutes: 10 })
  const sending = useAction(putRequest)
  return (
    <Form
      label={t('reporting.request.new')}
      draft={draft}
      fields={{
        dueOn: { type: 'day', label: t('reporting.request.dueOn'), needed: true },
        minutes: { type: 'count', label: t('reporting.request.minutes'), most: 10_000 },
        purpose: { type: 'text', label: t('reporting.request.purpose'), longest: 500, lines: 2, wide: true },
      }}
      follows={[t('reporting.request.asks', { asked }), t('reporting.request.needsApproval')]}
      action={sending}
      submitLabel={t('reporting.request.submit')}
      onSend={(values) => sending.run({ params: { requestId }, body: { ...values, formId, period } })}
      onDone={onDone}
      onLeave={onDone}
    />
  )
}
