/** The phone app's menus. The entry point passes the manifests in, so a page can import this file without a cycle. */
import type { Words } from '#contract/vocabulary'
import type { Feature, MenuEntry, Viewer } from './feature.ts'

/** The sections of the 我 tab. */
export const profileSections = ['life', 'account', 'looks'] as const
const sections = ['branch', 'services', ...profileSections] as const

let entries: MenuEntry[] = []

/** Sets the menu entries. Call it before the first render. */
export function registerMenus(features: readonly Feature[]): void {
  entries = features
    .flatMap(({ menu = [] }) => menu)
    .sort((a, b) => sections.indexOf(a.section) - sections.indexOf(b.section) || a.order - b.order)
}

/** The entries that the user sees in one section, or in all. */
export const menuEntries = (viewer: Viewer, section?: MenuEntry['section']): { href: string; name: Words }[] =>
  entries
    .filter((entry) => (section === undefined || entry.section === section) && (entry.visible?.(viewer) ?? true))
    .map(({ href, title }) => ({ href: typeof href === 'string' ? href : href(viewer), name: title }))
