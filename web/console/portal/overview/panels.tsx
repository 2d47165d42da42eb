/** The cards that overview pages are made of. */
import { Card, Empty } from 'antd'
import type { ReactNode } from 'react'
import { formatPeriod } from '#contract/data/figures'
import { type Trend, TrendChart } from '../../../shared/chart/TrendChart.tsx'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { formatCount } from '../../../shared/portal/overview/figures.ts'
import './overview.css'

export function Panel({ title, note, children }: { title: string; note?: string; children: ReactNode }) {
  return (
    <Card className="overview-panel" title={<h2>{title}</h2>} extra={<span className="quiet">{note}</span>}>
      {children}
    </Card>
  )
}

function NoData({ text }: { text?: string | undefined }) {
  const t = useT()
  return <Empty image={Empty.PRESENTED_IMAGE_SIMPLE} description={text ?? t('overview.empty')} />
}

/** @param emptyText replaces 暂无数据 */
export function TrendPanel({ title, emptyText, ...trend }: Trend & { title: string; emptyText?: string | undefined }) {
  const [from = '', until = from] = [trend.months[0], trend.months.at(-1)]
  return (
    <Panel title={title} note={formatPeriod({ from, until }, useLanguage())}>
      <TrendChart {...trend} empty={<NoData text={emptyText} />} />
    </Panel>
  )
}

/** One horizontal bar for each type that has a count. */
export function KindsPanel({
  title,
  note,
  unit,
  kinds,
}: {
  title: string
  note?: string
  unit: string
  kinds: readonly { name: string; value: number }[]
}) {
  const counted = kinds.filter(({ value }) => value > 0)
  const most = Math.max(...counted.map(({ value }) => value))
  return (
    <Panel title={title} note={note}>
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
