import { lazy, type ReactElement, Suspense } from 'react'
import { Loading } from '../../../shared/states.tsx'
import type { DataTableProps } from './tableProps.ts'
import './translations.ts'

export type { Column, DataTableProps, ListColumn } from './tableProps.ts'

const TableView = lazy(async () => ({ default: (await import('./TableView.tsx')).TableView })) as <Row>(
  props: DataTableProps<Row>,
) => ReactElement

/** The console's table. antd's Table is large, so it loads with the first list and not with the app. */
export function DataTable<Row>(props: DataTableProps<Row>): ReactElement {
  return (
    <Suspense fallback={<Loading />}>
      <TableView {...props} />
    </Suspense>
  )
}
