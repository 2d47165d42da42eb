/** An answer as a table. With several dimensions, the last one's values become columns. */
import { Table, type TableColumnsType } from 'antd'
import type { ReactElement } from 'react'
import { createFigureLookup, formatFigure, headingOf, nameOf, totalLabelOf } from '#contract/data/figures'
import type { Answer } from '#contract/data/question'
import type { CellAddress } from '../../../shared/data/analytics/questions.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { Changes } from './Changes.tsx'

type Keys = (string | null)[]

/** With more values than this, the last dimension stays in the rows. */
const maxColumnGroups = 40
const pageSize = 50

interface PivotTableProps {
  answer: Answer
  onOpenFigure: (cell: CellAddress) => void
  onOpenUnit?: ((unitId: string) => void) | undefined
}

export function PivotTable({ answer, onOpenFigure, onOpenUnit }: PivotTableProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { dimensions, metrics, compare } = answer
  const lookUp = createFigureLookup(answer)
  const last = dimensions.at(-1)
  const across = dimensions.length > 1 && last !== undefined && last.values.length <= maxColumnGroups ? last : undefined
  const down = across === undefined ? dimensions : dimensions.slice(0, -1)
  // A row is a value, or a subtotal of everything to its right.
  const rows = answer.rows
    .filter(
      ({ keys }) =>
        (across === undefined || keys.at(-1) === null) && keys.slice(1, down.length).every((key, n) => key === null || keys[n] !== null),
    )
    .map(({ keys }) => ({ keys: keys.slice(0, down.length) }))

  const nameColumns: TableColumnsType<{ keys: Keys }> = down.map((dimension, n) => {
    const values = new Map(dimension.values.map((value) => [value.key, value]))
    return {
      key: dimension.key,
      title: t(dimension.label),
      rowScope: 'row',
      render(_: unknown, { keys }) {
        const value = values.get(keys[n] ?? '\0')
        if (value === undefined) return n > 0 && keys[n - 1] === null ? null : t(totalLabelOf(answer, dimension))
        if (!value.canOpen || onOpenUnit === undefined) return nameOf(value, language)
        return (
          <button type="button" className="link" onClick={() => onOpenUnit(value.key)}>
            {nameOf(value, language)}
          </button>
        )
      },
    }
  })
  const figureColumns = (more: Keys, title?: string): TableColumnsType<{ keys: Keys }> =>
    metrics.map((metric, n) => ({
      key: JSON.stringify([more, metric.key]),
      title: title ?? headingOf(metric, language),
      align: 'right',
      render(_: unknown, row) {
        const keys = [...row.keys, ...more]
        const figure = lookUp(...keys)[n] ?? { value: null }
        return (
          <>
            <button
              type="button"
              className="answer-figure"
              data-none={figure.value === null ? '' : undefined}
              onClick={() => onOpenFigure({ keys, metric: n })}
            >
              {formatFigure(figure, metric, language)}
            </button>
            <Changes figure={figure} metric={metric} compare={compare} />
          </>
        )
      },
    }))
  const groups = across && [
    ...across.values.map((value) => [value.key, nameOf(value, language)] as const),
    [null, t(totalLabelOf(answer, across))] as const,
  ]
  const [only] = metrics.length === 1 ? metrics : []
  const valueColumns =
    groups === undefined
      ? figureColumns([])
      : only === undefined
        ? groups.map(([key, title]) => ({ key: String(key), title, children: figureColumns([key]) }))
        : [{ key: only.key, title: headingOf(only, language), children: groups.flatMap(([key, title]) => figureColumns([key], title)) }]
  return (
    <div className="pivot">
      <Table
        size="small"
        bordered
        aria-label={t(answer.title)}
        columns={[...nameColumns, ...valueColumns]}
        dataSource={rows}
        rowKey={({ keys }) => JSON.stringify(keys)}
        rowClassName={({ keys }) => (keys.includes(null) ? 'pivot-total' : '')}
        pagination={rows.length > pageSize + 1 && { pageSize, showSizeChanger: false }}
      />
    </div>
  )
}
