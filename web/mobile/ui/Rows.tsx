/** Rows that lead somewhere, each with its name and perhaps a line of what is there. */
import { Link } from 'wouter'
import { Icon } from './Icon.tsx'

interface RowsProps {
  /** What they have in common, where that has to be said. */
  label?: string
  rows: readonly { href: string; name: string; note?: string | undefined }[]
}

export function Rows({ label, rows }: RowsProps) {
  if (rows.length === 0) return null
  return (
    <ul className="rows card" aria-label={label}>
      {rows.map(({ href, name, note }) => (
        <li key={href}>
          <Link href={href}>
            <span>
              {name}
              {note !== undefined && <small>{note}</small>}
            </span>
            <Icon name="forward" />
          </Link>
        </li>
      ))}
    </ul>
  )
}
