/** Two-tone icons on a tinted tile. Each has a filled shape and detail lines, on a 24 × 24 grid. */
import type { ReactElement } from 'react'

const sheet = 'M5 3h10l4 4v14H5z'
const circle = 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18z'
const shield = 'M12 3l8 3v6c0 4-3 7.5-8 9-5-1.5-8-5-8-9V6z'
const person = 'M9 4a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7zM3 20a6 6 0 0 1 12 0z'
const calendar = 'M4 5h16v15H4z'
const yuan = 'M9 8l3 3.5L15 8m-3 3.5V17m-3-5h6m-6 2.5h6'

const icons = {
  meeting: ['M3 13h18v4H3zM12 4a2 2 0 1 0 0 4 2 2 0 0 0 0-4z', 'M8 13a4.5 4.5 0 0 1 8 0M6 17v4m12-4v4M5 9v1m14-1v1'],
  flag: ['M5 4c5-2 9 3 15 1v10c-6 2-10-3-15-1z', 'M5 3v18'],
  dues: [circle, yuan],
  transfer: ['M3 4h18v16H3z', 'M7 10.5h10l-3-3m3 6H7l3 3'],
  guide: [sheet, 'M9 9h3m-3 4h6m-6 4h6'],
  board: ['M3 4h18v12H3z', 'M7 8h10M7 12h6m-5 4-1 5m9-5 1 5'],
  camera: ['M3 7h4l2-3h6l2 3h4v13H3z', 'M12 9.5a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7z'],
  all: ['M4 4h6v6H4zm10 10h6v6h-6z', 'M14 4h6v6h-6zM4 14h6v6H4z'],
  plan: [calendar, 'M8 3v4m8-4v4m-4 3v6m-3-3h6'],
  calendar: [calendar, 'M8 3v4m8-4v4M4 10h16M8 14h2m4 0h2m-8 3h2'],
  people: [person, 'M16 4.5a3.5 3.5 0 0 1 0 6m2 4c2 1 3 3 3 5.5'],
  admission: [person, 'M19 8v6m-3-3h6'],
  review: [sheet, 'M8.5 13l2.5 2.5 4.5-5'],
  vote: ['M3 13h18v8H3z', 'M7 13V3h10v10M10 8l1.5 1.5L14 7M9 17h6'],
  study: ['M12 6C10 4 6 4 3 5v14c3-1 7-1 9 1 2-2 6-2 9-1V5c-3-1-7-1-9 1z', 'M12 6v14'],
  card: ['M3 5h18v14H3z', 'M9 8.5a1.5 1.5 0 1 0 0 3 1.5 1.5 0 0 0 0-3zM6 16c1-3 5-3 6 0m3-6h3m-3 4h3'],
  place: ['M12 21c-4-4-7-7-7-11a7 7 0 0 1 14 0c0 4-3 7-7 11z', 'M12 8a2 2 0 1 0 0 4 2 2 0 0 0 0-4z'],
  talk: ['M3 4h18v13H11l-4 4v-4H3z', 'M8 9h8m-8 3.5h5'],
  chart: ['M10 4h4v16h-4z', 'M3 20h18M6 20v-8m12 8V9'],
  insurance: [shield, yuan],
  safety: [shield, 'M8.5 12l2.5 2.5 4.5-5'],
  medical: ['M3 7h18v13H3z', 'M9 7V4h6v3m-3 3.5v6m-3-3h6'],
  house: ['M4 10l8-7 8 7v11H4z', 'M10 21v-6h4v6'],
  elder: [person, 'M18 20v-7a1.8 1.8 0 0 1 3.6 0'],
  heart: ['M12 20C-3 11 6 0 12 7c6-7 15 4 0 13z', 'M9 12q3 3 6 0'],
  work: ['M3 7h18v13H3z', 'M9 7V4h6v3M3 13h18m-9-1v3'],
  farm: ['M12 14C6 14 4 11 4 7c5 0 8 2 8 7zm0-3c0-5 3-7 8-7 0 4-2 7-8 7z', 'M12 11v10m-5 0h10'],
  bus: ['M5 4h14v14H5z', 'M5 11h14M8 18v2m8-2v2M8 14.5h1m6 0h1'],
  hall: ['M3 9l9-6 9 6z', 'M6 12v6m6-6v6m6-6v6M3 21h18'],
  clock: [circle, 'M12 7v5l3 2'],
  bell: ['M4 17l2-3V9a6 6 0 0 1 12 0v5l2 3z', 'M10 21h4'],
  computer: ['M3 4h18v12H3z', 'M12 16v4m-4 0h8'],
} as const

export type TileIconName = keyof typeof icons

/** An icon that a page brings itself, so that it is not in the app's first download. */
export type IconPaths = readonly [shape: string, lines: string]

/** `party` is the brand colour and `service` is blue. */
export type Tone = 'party' | 'service'

export function TileIcon({ icon, tone = 'party' }: { icon: TileIconName | IconPaths; tone?: Tone | undefined }): ReactElement {
  const [shape, lines] = typeof icon === 'string' ? icons[icon] : icon
  return (
    <svg className="tile-icon" data-tone={tone} viewBox="0 0 24 24" aria-hidden="true">
      <path d={shape} />
      <path d={lines} fill="none" />
    </svg>
  )
}
