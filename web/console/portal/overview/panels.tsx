/** The cards that overview pages are made of. */
import { Card, Empty, Table } from 'antd'
import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { type Trend, TrendChart } from '../../../shared/chart/TrendChart.tsx'
import { useT } from '../../../shared/i18n.ts'
import { formatCount } from '../../../shared/portal/overview/figures.ts'
import { useScope } from './Scope.tsx'

export function Panel({ title, note, children }: { title: string; note?: string; children: ReactNode }) {
  return (
    <Card className="overview-panel" title={<h2>{title}</h2>} extra={<span className="quiet">{note}</span>}>
      {children}
    </Card>
  )
}

function NoData() {
  const t = useT()
  return <Empty image={Empty.PRESENTED_IMAGE_SIMPLE} description={t('overview.empty')} />
}

export function TrendPanel({ title, ...trend }: Trend & { title: string }) {
  const t = useT()
  return (
    <Panel title={title} note={t('overview.year')}>
      <TrendChart {...trend} empty={<NoData />} />
    </Panel>
  )
}

/** One horizontal bar for each type that has a count. */
export function KindsPanel({ title, unit, kinds }: { title: string; unit: string; kinds: readonly { name: string; value: number }[] }) {
  const counted = kinds.filter(({ value }) => value > 0)
  const most = Math.max(...counted.map(({ value }) => value))
  return (
    <Panel title={title}>
      {counted.length === 0 ? (
        <NoData />
      ) : (
        <ul className="overview-rows">
          {counted.map(({ name, value }) => (
            <li key={name}>
              {name}
              <span>
                <b>{formatCount(value)}</b> {unit}
              </span>
              <span className="overview-bar">
                <i style={{ width: `${(100 * value) / most}%` }} />
              </span>
            </li>
          ))}
        </ul>
      )}
    </Panel>
  )
}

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
