/** Builds a post's two-level menu from the pages that it may open. */
import type { Words } from '#contract/vocabulary'
import { type Area, areas } from './areas.ts'
import { type Audience, partyOffices } from './audience.ts'
import { menuLayouts } from './menuLayouts.ts'
import { getPage, type PageId, pathOf } from './navigation.ts'

export interface MenuEntry {
  title: Words
  /** The entry opens the first page. Several pages are shown as tabs. */
  pages: [PageId, ...PageId[]]
  view?: string | undefined
}

export interface MenuGroup extends Area {
  entries: MenuEntry[]
}

/** The position of 年终考核 within 基层党建. */
const assessmentOrder = 100

export function buildMenu(permitted: readonly PageId[], audience: Audience): MenuGroup[] {
  const { pinned = [], moved, rest } = menuLayouts[audience] ?? {}
  const offered = permitted.filter((id) => getPage(id).audiences?.includes(audience) ?? true)
  const top = pinned
    .filter(({ page }) => offered.includes(page))
    .map(({ page, icon, view, title = getPage(page).title }): MenuGroup => ({
      title,
      icon,
      order: 0,
      entries: [{ title, view, pages: [page] }],
    }))
  const foldsAssessment = audience !== 'sector' && partyOffices.some((each) => each === audience)
  const placeOf = (id: PageId): { area: Area; title: Words; order: number } => {
    const { area, title, order, entry = title } = getPage(id)
    if (area === areas.me) return { area, title: area.title, order }
    if (area === areas.assessment && foldsAssessment) return { area: areas.party, title: area.title, order: assessmentOrder }
    return { area: moved?.get(area) ?? rest ?? area, title: entry, order: area === areas.party ? order : 0 }
  }
  const groups = new Map<Area, MenuEntry[]>()
  const places = offered.filter((id) => !pinned.some(({ page }) => page === id)).map((id) => ({ id, ...placeOf(id) }))
  for (const { id, area, title } of places.sort((a, b) => a.area.order - b.area.order || a.order - b.order)) {
    const entries = groups.get(area) ?? []
    const shared = entries.find((entry) => entry.title.zh === title.zh)
    if (shared) shared.pages.push(id)
    else groups.set(area, [...entries, { title, pages: [id] }])
  }
  return [...top, ...[...groups].map(([area, entries]) => ({ ...area, entries }))]
}

/** @param scope id of the selected organisation */
export const entryPath = ({ pages, view }: MenuEntry, scope: string): string =>
  `${pathOf(pages[0], scope)}${view === undefined ? '' : `?view=${view}`}`
