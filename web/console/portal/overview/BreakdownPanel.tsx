import { Table } from 'antd'
import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { useT } from '../../../shared/i18n.ts'
import { Panel } from './panels.tsx'
import { useScope } from './Scope.tsx'

interface BreakdownProps<Row> {
  rows: readonly Row[]
  columns: { title: string; unit: string; cell: (row: Row) => ReactNode }[]
}

/** Figures of the next level, in area order and never ranked. A name opens the same page for that area. */
export function BreakdownPanel<Row extends { organisationId: string; shortName: string }>({ rows, columns }: BreakdownProps<Row>) {
  const t = useT()
  const { pathAt } = useScope()
  if (rows.length === 0) return null
  return (
    <Panel title={t('overview.below')} note={t('overview.belowNote')}>
      <Table<Row>
        size="small"
        rowKey="organisationId"
        dataSource={rows}
        // A row's `children` is a count, which antd would take for nested rows.
        expandable={{ childrenColumnName: 'none' }}
        scroll={{ x: 640 }}
        pagination={{ pageSize: 20, hideOnSinglePage: true, showSizeChanger: false }}
        columns={[
          { title: t('overview.name'), render: (_: unknown, row: Row) => <Link href={pathAt(row.organisationId)}>{row.shortName}</Link> },
          ...columns.map(({ title, unit, cell }) => ({
            title: t('overview.column', { name: title, unit }),
            align: 'right' as const,
            render: (_: unknown, row: Row) => cell(row),
          })),
        ]}
      />
    </Panel>
  )
}
