import { Table } from 'antd'
import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { figureLabels } from '#contract/data/figures'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { Panel } from './panels.tsx'
import { useScope } from './Scope.tsx'

interface Unit {
  /** Null for an area that has no party organisation, and so no page. */
  organisationId: string | null
  shortName: string
}

interface BreakdownProps<Row> {
  rows: readonly Row[]
  columns: {
    title: string
    unit: string
    cell: (row: Row) => ReactNode
    /** With it, the column adds up to the page's key figure. */
    remainder?: number | undefined
    /** The key figure has no records in the period, so its parts are not shown as 0. */
    isEmpty?: boolean | undefined
  }[]
}

/** Figures of the next level, in area order and never ranked. A name opens the same page for that area. */
export function BreakdownPanel<Row extends Unit>({ rows, columns }: BreakdownProps<Row>) {
  const t = useT()
  const { pathAt } = useScope()
  if (rows.length === 0) return null
  const remainderRow = columns.some(({ remainder }) => remainder) && (
    <Table.Summary.Row>
      <Table.Summary.Cell index={0}>{t(figureLabels.remainder)}</Table.Summary.Cell>
      {columns.map(({ title, remainder, isEmpty }, n) => (
        <Table.Summary.Cell key={title} index={n + 1} align="right">
          {isEmpty || remainder === undefined ? '—' : remainder.toLocaleString('zh-CN')}
        </Table.Summary.Cell>
      ))}
    </Table.Summary.Row>
  )
  return (
    <Panel title={t('overview.below')} note={t('overview.belowNote')}>
      <Table<Row>
        size="small"
        rowKey={({ organisationId, shortName }) => organisationId ?? shortName}
        dataSource={rows}
        // A row's `children` is a count, which antd would take for nested rows.
        expandable={{ childrenColumnName: 'none' }}
        scroll={{ x: 640 }}
        pagination={{ pageSize: 20, hideOnSinglePage: true, showSizeChanger: false }}
        summary={() => remainderRow}
        columns={[
          {
            title: t('overview.name'),
            render: (_: unknown, { organisationId, shortName }: Row) =>
              organisationId === null ? placeName(shortName) : <Link href={pathAt(organisationId)}>{placeName(shortName)}</Link>,
          },
          ...columns.map(({ title, unit, cell, isEmpty }) => ({
            title: t('overview.column', { name: title, unit }),
            align: 'right' as const,
            render: (_: unknown, row: Row) => (isEmpty ? '—' : cell(row)),
          })),
        ]}
      />
    </Panel>
  )
}
