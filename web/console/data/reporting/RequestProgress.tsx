import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import { figureLabels, formatPeriod } from '#contract/data/figures'
import { type FigureRequest, fillForm, getReplies } from '#contract/data/reporting'
import { callForFile } from '../../../shared/client.ts'
import { formatDate } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { DataTable } from '../../ui/list/DataTable.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { workPath } from '../../ui/urls.ts'
import { useReportDownload } from '../../../shared/data/reporting/useReportDownload.ts'

/** A request for figures: who has replied, the totals, and the form filled with them. */
export function RequestProgress({ request, isOpenAtFirst }: { request: FigureRequest; isOpenAtFirst: boolean }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { id: requestId, formId, period, dueOn, state, acceptsReplies, asked } = request
  const [isOpen, setOpen] = useState(isOpenAtFirst)
  const replies = useOperation(getReplies, { params: { requestId } }, { enabled: isOpen })
  const download = useReportDownload((of: string) => callForFile(fillForm, { params: { formId }, body: { requestId: of } }))
  return (
    <details className="figure-request" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        {t('reporting.request.summary', { period: formatPeriod(period, language), due: formatDate(dueOn, language) })}{' '}
        <StatusBadge tone={acceptsReplies ? 'ok' : 'wait'}>{t(state)}</StatusBadge>
      </summary>
      {isOpen && (
        <QueryBoundary request={replies}>
          {({ items, totals }) => (
            <div className="stack">
              <div className="buttons">
                <span>
                  {t('reporting.request.progress', { all: items.length, replied: items.filter(({ values }) => values !== null).length })}
                </span>
                <Button loading={download.taking !== undefined} onClick={() => download.take(requestId)}>
                  {t('reporting.request.download')}
                </Button>
                <Link href={`${workPath('data', 'info-request')}&case=${requestId}`}>{t('reporting.request.openCase')}</Link>
                <span role="status">{download.progress}</span>
              </div>
              <FormError problem={download.problem} />
              <DataTable
                embedded
                label={t('reporting.request.replies')}
                rows={[{ id: 'total', name: t(figureLabels.total), values: totals }, ...items]}
                idOf={({ id }) => id}
                columns={[
                  { key: 'unit', title: t('reporting.request.unit'), cell: ({ name }) => placeName(name) },
                  ...asked.map((heading, n) => ({
                    key: String(n),
                    title: heading,
                    number: true,
                    cell: ({ values }: { values: (number | null)[] | null }) =>
                      values === null ? t('reporting.request.missing') : (values[n] ?? '—'),
                  })),
                ]}
              />
            </div>
          )}
        </QueryBoundary>
      )}
    </details>
  )
}
