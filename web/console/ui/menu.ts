/** Builds a post's two-level menu from the pages that it may open. */
import type { Words } from '#contract/vocabulary'
import { type Area, areas } from './areas.ts'
import { type Audience, partyOffices } from './audience.ts'
import { sharedEntries } from './menuEntries.ts'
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

/** Combines pages into entries, which keep the order of their first tabs. A page joins the first shared entry that applies. */
function combinePages(offered: readonly PageId[]): MenuEntry[] {
  const entries = new Map<PageId, MenuEntry>()
  for (const { title, pages } of sharedEntries) {
    const [first, ...others] = pages.filter((id) => offered.includes(id) && !entries.has(id))
    if (first === undefined || others.length === 0 || (title === undefined && first !== pages[0])) continue
    const entry: MenuEntry = { title: title ?? getPage(first).title, pages: [first, ...others] }
    for (const id of entry.pages) entries.set(id, entry)
  }
  return offered
    .map((id): MenuEntry => entries.get(id) ?? { title: getPage(id).title, pages: [id] })
    .filter(({ pages }, n) => pages[0] === offered[n])
}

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
  const placeOf = ({ title, pages: [id] }: MenuEntry): { area: Area; title: Words; order: number } => {
    const { area, order } = getPage(id)
    if (area === areas.me) return { area, title: area.title, order }
    if (area === areas.assessment && foldsAssessment) return { area: areas.party, title: area.title, order: assessmentOrder }
    return { area: moved?.get(area) ?? rest ?? area, title, order: area === areas.party ? order : 0 }
  }
  const groups = new Map<Area, MenuEntry[]>()
  const places = combinePages(offered.filter((id) => !pinned.some(({ page }) => page === id))).map((entry) => ({
    ...entry,
    ...placeOf(entry),
  }))
  for (const { pages, area, title } of places.sort((a, b) => a.area.order - b.area.order || a.order - b.order)) {
    const entries = groups.get(area) ?? []
    const shared = entries.find((entry) => entry.title.zh === title.zh)
    if (shared) shared.pages.push(...pages)
    else groups.set(area, [...entries, { title, pages }])
  }
  return [...top, ...[...groups].map(([area, entries]) => ({ ...area, entries }))]
}

/** @param scope id of the selected organisation */
export const entryPath = ({ pages, view }: MenuEntry, scope: string): string =>
  `${pathOf(pages[0], scope)}${view === undefined ? '' : `?view=${view}`}`
