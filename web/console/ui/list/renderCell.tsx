import type { ReactNode } from 'react'
import { StatusBadge, type Tone } from './StatusBadge.tsx'
import type { Column } from './tableProps.ts'

/** A state in words, with the tone of its badge. Without a tone it is plain text. */
export type Status = readonly [tone: Tone | undefined, text: string]

/** Renders a status outside a table, or in one of its cells. */
export const renderStatus = ([tone, content]: readonly [Tone | undefined, ReactNode]): ReactNode =>
  tone === undefined ? content : <StatusBadge tone={tone}>{content}</StatusBadge>

/** Returns a column's `cell` and `tone`, where one rule decides both. */
export const statusCell = <Row,>(describe: (row: Row) => Status): { cell: (row: Row) => string; tone: (row: Row) => Tone | undefined } => ({
  cell: (row) => describe(row)[1],
  tone: (row) => describe(row)[0],
})

/** Renders a column's cell with its weight, badge and tags. */
export function renderCell<Row>({ cell, isBold, tone, tags }: Column<Row>, row: Row): ReactNode {
  const text = isBold ? <b>{cell(row)}</b> : cell(row)
  const content = renderStatus([tone?.(row), text])
  if (tags === undefined) return content
  return (
    <>
      {content}
      {tags(row).map(
        (tag) =>
          tag !== false && (
            <span className="tag" key={tag}>
              {tag}
            </span>
          ),
      )}
    </>
  )
}
