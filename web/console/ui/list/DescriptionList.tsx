import { Descriptions } from 'antd'
import type { ReactElement, ReactNode } from 'react'
import { linkify } from '../../../shared/linkify.tsx'

/** antd lays the pairs out in a table without headers, which screen readers should not announce as data. */
const markLayoutTable = (root: HTMLElement | null): void => root?.querySelector('table')?.setAttribute('role', 'presentation')

/** Renders label and value pairs. An empty value appears as a dash. */
export function DescriptionList({ facts }: { facts: readonly (readonly [name: string, value: ReactNode] | false)[] }): ReactElement {
  const items = facts
    .filter((fact) => fact !== false)
    .map(([name, value]) => ({
      key: name,
      label: <dfn>{name}</dfn>,
      children: (
        <div role="definition">{value === null || value === false || value === '' || value === undefined ? '—' : linkify(value)}</div>
      ),
    }))
  return (
    <div className="facts" ref={markLayoutTable}>
      <Descriptions size="small" column={1} colon={false} items={items} />
    </div>
  )
}
