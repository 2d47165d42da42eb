import type { ReactNode } from 'react'
import { linkify } from '../../../shared/linkify.tsx'

/** Renders label and value pairs. An empty value appears as a dash. */
export function DescriptionList({ facts }: { facts: readonly (readonly [name: string, value: ReactNode] | false)[] }) {
  return (
    <dl className="facts">
      {facts.map(
        (fact) =>
          fact !== false && (
            <div key={fact[0]}>
              <dt>{fact[0]}</dt>
              <dd>{fact[1] === null || fact[1] === false || fact[1] === '' || fact[1] === undefined ? '—' : linkify(fact[1])}</dd>
            </div>
          ),
      )}
    </dl>
  )
}
