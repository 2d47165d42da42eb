/** Civil servant statistics (公务员统计) as of a selected date. */
import { Button } from 'antd'
import { getServantFigures, getServantFiguresBook } from '#contract/intranet/servants'
import { DayField } from '../../console/ui/field/DayField.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { useToday } from '../../console/ui/field/today.ts'
import { QueryBoundary } from '../../console/ui/QueryBoundary.tsx'
import { useFilters } from '../../console/ui/list/filters.tsx'
import { callForFile } from '../../shared/client.ts'
import { useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useFileDownload } from '../../shared/download.ts'
import { useOffice } from './office.ts'
import { DataTable } from '../../console/ui/list/DataTable.tsx'

const columns = ['all', 'women', 'minorities'] as const

export function FiguresPage() {
  const t = useT()
  const today = useToday()
  const { organisationId } = useOffice()
  const { chosen, address } = useFilters({ on: { type: 'day', label: t('servants.asOf') } })
  const input = { params: { organisationId }, query: { on: chosen.on ?? today } }
  const request = useOperation(getServantFigures, input, { keep: true })
  const workbook = useFileDownload(() => callForFile(getServantFiguresBook, input))
  return (
    <div className="page">
      <div className="toolbar">
        <DayField aria-label={t('servants.asOf')} value={input.query.on} onDay={(day) => address.set({ on: day ?? undefined })} />
        <span className="quiet">{t('servants.how')}</span>
        <span className="toolbar-end">
          <Button type="primary" loading={workbook.taking !== undefined} onClick={() => workbook.take('EXCEL')}>
            {t('servants.excel')}
          </Button>
        </span>
      </div>
      <FormError problem={workbook.problem} />
      <QueryBoundary request={request}>
        {({ tables }) => (
          <div className="headcount">
            {tables.map(({ words, rows }) => (
              <div className="card" key={words.zh}>
                <DataTable
                  embedded
                  label={t(words)}
                  rows={rows}
                  idOf={(row) => row.words.zh}
                  columns={[
                    { key: 'name', title: t(words), namesRow: true, cell: (row) => t(row.words) },
                    ...columns.map((column) => ({
                      key: column,
                      title: t(`servants.${column}`),
                      number: true,
                      cell: (row: (typeof rows)[number]) => row[column],
                    })),
                  ]}
                />
              </div>
            ))}
          </div>
        )}
      </QueryBoundary>
    </div>
  )
}
