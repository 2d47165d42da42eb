/** Civil servant statistics (公务员统计) as of a selected date. */
import { Button } from 'antd'
import { getServantFigures, getServantFiguresBook } from '#contract/intranet/servants'
import { DayField } from '../../console/ui/field/DayField.tsx'
import { FormError } from '../../console/ui/field/Field.tsx'
import { useToday } from '../../console/ui/field/today.ts'
import { QueryBoundary } from '../../console/ui/QueryBoundary.tsx'
import { useFilters } from '../../console/ui/list/filters.tsx'
import { callForFile } from '../../shared/client.ts'
import { useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useFileDownload } from '../../shared/download.ts'
import { useOffice } from './office.ts'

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
                <table className="plain counted">
                  <thead>
                    <tr>
                      <th scope="col">{t(words)}</th>
                      {columns.map((column) => (
                        <th key={column} scope="col">
                          {t(`servants.${column}`)}
                        </th>
                      ))}
                    </tr>
                  </thead>
                  <tbody>
                    {rows.map((row) => (
                      <tr key={row.words.zh}>
                        <th scope="row">{t(row.words)}</th>
                        {columns.map((column) => (
                          <td key={column}>{row[column]}</td>
                        ))}
                      </tr>
                    ))}
                  </tbody>
                </table>
              </div>
            ))}
          </div>
        )}
      </QueryBoundary>
    </div>
  )
}
