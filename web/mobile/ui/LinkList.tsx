/** List of links, each with a name and an optional note. */
import { Icon } from './Icon.tsx'
import { PlaceLink } from './PlaceLink.tsx'

interface LinkListProps {
  /** The list's accessible name. */
  label?: string
  rows: readonly { href: string; name: string; note?: string | undefined }[]
}

export function LinkList({ label, rows }: LinkListProps) {
  if (rows.length === 0) return null
  return (
    <ul className="rows card" aria-label={label}>
      {rows.map(({ href, name, note }) => (
        <li key={href}>
          <PlaceLink href={href}>
            <span>
              {name}
              {note !== undefined && <small>{note}</small>}
            </span>
            <Icon name="forward" />
          </PlaceLink>
        </li>
      ))}
    </ul>
  )
}
