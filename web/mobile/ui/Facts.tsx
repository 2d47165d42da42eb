/** List of labels and values, each with an optional edit button. Rows without a value are hidden. */
import type { ReactNode } from 'react'
import { useT } from '../../shared/i18n.ts'
import { linkify } from '../../shared/linkify.tsx'

type Fact = readonly [name: string, value: ReactNode, change?: () => void]

export function Facts({ rows }: { rows: readonly Fact[] }) {
  const t = useT()
  return (
    <dl className="facts">
      {rows
        .filter(([, value]) => value !== '' && value !== null && value !== undefined)
        .map(([name, value, change]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd className={change && 'with-button'}>
              {linkify(value)}
              {change !== undefined && (
                <button type="button" className="text" aria-label={t('mobile.services.changeOne', { name })} onClick={change}>
                  {t('mobile.services.change')}
                </button>
              )}
            </dd>
          </div>
        ))}
    </dl>
  )
}
