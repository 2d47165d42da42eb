/** 智能报表: the monthly briefing, and the unit's own Excel forms. */
import { UploadOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { type MonthRange, type Period, unitDimensions } from '#contract/data/question'
import { formLimits, getBriefing, listForms, type ReportForm, uploadForm } from '#contract/data/reporting'
import { call, callForFile, Problem } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAsyncAction, useOperation } from '../../../shared/query.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { FileButton } from '../../ui/field/FileButton.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { PeriodField, useMonths } from '../analytics/PeriodField.tsx'
import { BindingsForm } from './BindingsForm.tsx'
import { FormPane } from './FormPane.tsx'
import { useReportDownload } from '../../../shared/data/reporting/useReportDownload.ts'
import { requestId } from '../../../shared/requestId.ts'
import '../analytics/translations.ts'
import '../analytics/analytics.css'
import './reporting.css'

export function ReportFormsPage(): ReactElement {
  const t = useT()
  const request = useOperation(listForms, {})
  const uploading = useAsyncAction(async (file: File) => {
    if (file.size > formLimits.bytes) throw new Problem('TOO_LARGE', 413, t('reporting.tooLarge', { size: formLimits.bytes / 1024 / 1024 }))
    return call(uploadForm, { params: { formId: requestId(uploadForm.id, file) }, query: { name: file.name.slice(-200) }, body: file })
  })
  const find = (id: string) => request.data?.items.find((each) => each.id === id)
  const count = ({ columns }: ReportForm, kind: string) => columns.filter((column) => column.kind === kind).length
  return (
    <ListPage
      label={t('reporting.forms')}
      above={<Briefing />}
      request={request}
      hasOwnExport
      empty={t('reporting.empty')}
      idOf={({ id }) => id}
      columns={[
        { key: 'title', title: t('reporting.title'), isBold: true, cell: ({ title }) => title },
        { key: 'level', title: t('reporting.level'), cell: ({ level }) => t(unitDimensions.words[level]) },
        { key: 'computed', title: t('reporting.computedColumns'), number: true, cell: (form) => count(form, 'METRIC') },
        { key: 'asked', title: t('reporting.askedColumns'), number: true, cell: (form) => count(form, 'ASKED') },
        { key: 'saved', title: t('analytics.savedAt'), hideWhenNarrow: true, cell: ({ savedAt }) => dateTimeText(savedAt) },
      ]}
      renderActions={(open) => (
        <FileButton
          type="primary"
          icon={<UploadOutlined aria-hidden />}
          accept=".xlsx,.xls,.et,.csv"
          loading={uploading.busy}
          onFiles={([file]) =>
            void uploading.run(file).then(
              ({ id }) => open('bind', id),
              () => {},
            )
          }
        >
          {t('reporting.upload')}
        </FileButton>
      )}
      panes={{
        form(id, open) {
          const form = find(id)
          return form && { title: form.title, wide: true, body: <FormPane form={form} onBind={(formId) => open('bind', formId)} /> }
        },
        bind(id, open) {
          const form = find(id)
          return form && { title: t('reporting.bind'), wide: true, body: <BindingsForm form={form} onDone={() => open('form', id)} /> }
        },
      }}
    >
      <FormError problem={uploading.problem} />
    </ListPage>
  )
}

function Briefing(): ReactElement {
  const t = useT()
  const [period, setPeriod] = useState<Period>('LAST_MONTH')
  const months = useMonths(period)
  const download = useReportDownload(({ from, until }: MonthRange) =>
    callForFile(getBriefing, { params: { month: until }, query: { fromMonth: from } }),
  )
  return (
    <section className="stack briefing">
      <h2>{t('reporting.briefing')}</h2>
      <p className="quiet">{t('reporting.briefingHint')}</p>
      <div className="period-field">
        <PeriodField period={period} onPeriod={setPeriod} />
        <Button loading={download.taking !== undefined} onClick={() => download.take(months)}>
          {t('reporting.downloadBriefing')}
        </Button>
        <span role="status">{download.progress}</span>
      </div>
      <FormError problem={download.problem} />
      <h2>{t('reporting.forms')}</h2>
      <p className="quiet">{t('reporting.formsHint')}</p>
    </section>
  )
}
