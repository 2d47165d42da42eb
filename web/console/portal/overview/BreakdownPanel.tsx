import { Table } from 'antd'
import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { figureLabels } from '#contract/data/figures'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { Panel } from './panels.tsx'
import { useScope } from './Scope.tsx'

interface BreakdownProps<Row> {
  rows: readonly Row[]
  /** With its `remainder`, a column adds up to the page's key figure. */
  columns: { title: string; unit: string; cell: (row: Row) => ReactNode; remainder?: number | undefined }[]
}

/** Figures of the next level, in area order and never ranked. A name opens the same page for that area. */
export function BreakdownPanel<Row extends { organisationId: string; shortName: string }>({ rows, columns }: BreakdownProps<Row>) {
  const t = useT()
  const { pathAt } = useScope()
  if (rows.length === 0) return null
  const remainderRow = columns.some(({ remainder }) => remainder) && (
    <Table.Summary.Row>
      <Table.Summary.Cell index={0}>{t(figureLabels.remainder)}</Table.Summary.Cell>
      {columns.map(({ title, remainder }, n) => (
        <Table.Summary.Cell key={title} index={n + 1} align="right">
          {remainder?.toLocaleString('zh-CN') ?? '—'}
        </Table.Summary.Cell>
      ))}
    </Table.Summary.Row>
  )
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
        summary={() => remainderRow}
        columns={[
          {
            title: t('overview.name'),
            render: (_: unknown, row: Row) => <Link href={pathAt(row.organisationId)}>{placeName(row.shortName)}</Link>,
          },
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
