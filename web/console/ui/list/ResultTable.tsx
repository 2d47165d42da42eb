import { Pagination, Radio } from 'antd'
import { type ReactElement, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { DataTable, type DataTableProps } from './DataTable.tsx'
import './translations.ts'

const pageSize = 10

interface ResultTableProps<Row> extends Pick<DataTableProps<Row>, 'label' | 'columns' | 'rows' | 'idOf'> {
  /** A row's outcome in words. A result of several pages can be filtered by it. */
  outcomeOf: (row: Row) => string
}

/** The row-by-row preview or result of a bulk action, in pages that fit a dialog. */
export function ResultTable<Row>({ rows, outcomeOf, ...table }: ResultTableProps<Row>): ReactElement {
  const t = useT()
  const [{ outcome, page }, setView] = useState({ outcome: '', page: 1 })
  const outcomes = rows.map(outcomeOf)
  const rowsWith = (wanted: string): Row[] => rows.filter((_row, n) => wanted === '' || outcomes[n] === wanted)
  const options = ['', ...new Set(outcomes)].map((value) => ({
    value,
    label: t('lists.outcomeCount', { outcome: value || t('lists.anyOutcome'), count: rowsWith(value).length }),
  }))
  const shown = rowsWith(outcome)
  return (
    <div className="result-table">
      {rows.length > pageSize && options.length > 2 && (
        <Radio.Group
          aria-label={t('lists.result')}
          options={options}
          value={outcome}
          onChange={({ target }) => setView({ outcome: String(target.value), page: 1 })}
        />
      )}
      <DataTable embedded {...table} rows={shown.slice((page - 1) * pageSize, page * pageSize)} />
      <Pagination
        align="end"
        hideOnSinglePage
        showSizeChanger={false}
        current={page}
        pageSize={pageSize}
        total={shown.length}
        onChange={(next) => setView({ outcome, page: next })}
      />
    </div>
  )
}
