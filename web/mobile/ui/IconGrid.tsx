import type { ReactElement } from 'react'
import { PlaceLink } from './PlaceLink.tsx'
import { type IconPaths, TileIcon, type TileIconName, type Tone } from './TileIcon.tsx'
import './iconGrid.css'

export interface IconGridItem {
  href: string
  name: string
  icon: TileIconName | IconPaths
  tone?: Tone | undefined
}

/** A card of icon links, four in a row. `label` is the list's accessible name. */
export function IconGrid({ label, items }: { label?: string; items: readonly IconGridItem[] }): ReactElement | null {
  if (items.length === 0) return null
  return (
    <ul className="card icon-grid" aria-label={label}>
      {items.map(({ href, name, icon, tone }) => (
        <li key={href + name}>
          <PlaceLink href={href}>
            <TileIcon icon={icon} tone={tone} />
            <span data-long={(name.length > 5 && name.length <= 8) || undefined}>{name}</span>
          </PlaceLink>
        </li>
      ))}
    </ul>
  )
}
