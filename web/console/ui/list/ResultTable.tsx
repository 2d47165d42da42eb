import { Pagination } from 'antd'
import { type ReactElement, useState } from 'react'
import { DataTable, type DataTableProps } from './DataTable.tsx'

const pageSize = 10

/** The row-by-row preview or result of a bulk action, in pages that fit a dialog. */
export function ResultTable<Row>({ rows, ...table }: Pick<DataTableProps<Row>, 'label' | 'columns' | 'rows' | 'idOf'>): ReactElement {
  const [page, setPage] = useState(1)
  return (
    <div className="result-table">
      <DataTable embedded {...table} rows={rows.slice((page - 1) * pageSize, page * pageSize)} />
      <Pagination
        align="end"
        hideOnSinglePage
        showSizeChanger={false}
        current={page}
        pageSize={pageSize}
        total={rows.length}
        onChange={setPage}
      />
    </div>
  )
}
