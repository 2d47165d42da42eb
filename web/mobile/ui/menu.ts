/** The phone app's menus. The entry point passes the manifests in, so a page can import this file without a cycle. */
import type { Words } from '#contract/vocabulary'
import type { Feature, MenuEntry, Viewer } from './feature.ts'
import type { TileIconName, Tone } from './TileIcon.tsx'

/** The sections of the 我 tab. */
export const profileSections = ['life', 'account', 'looks'] as const
const sections = ['party', 'branch', 'government', 'services', ...profileSections] as const

let entries: MenuEntry[] = []

/** Sets the menu entries. Call it before the first render. */
export function registerMenus(features: readonly Feature[]): void {
  entries = features
    .flatMap(({ menu = [] }) => menu)
    .sort((a, b) => sections.indexOf(a.section) - sections.indexOf(b.section) || a.order - b.order)
}

interface MenuLink {
  href: string
  name: Words
  icon: TileIconName
  tone: Tone
  keywords: string
}

const isPublicService = ({ section }: MenuEntry): boolean => section === 'government' || section === 'services'

/** The entries that the user sees in one section, or in all. `viewer` is null for a visitor. */
export const menuEntries = (viewer: Viewer | null, section?: MenuEntry['section']): MenuLink[] =>
  entries
    .filter((entry) => section === undefined || entry.section === section)
    .filter((entry) => (viewer === null ? isPublicService(entry) && entry.visible === undefined : (entry.visible?.(viewer) ?? true)))
    .map((entry) => ({
      href: typeof entry.href === 'string' ? entry.href : entry.href(viewer),
      name: entry.title,
      icon: entry.icon ?? 'guide',
      tone: isPublicService(entry) ? 'service' : 'party',
      keywords: entry.keywords ?? '',
    }))
