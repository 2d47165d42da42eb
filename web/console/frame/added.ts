/** What another build of the console adds to it before it starts, and leaves out. */
import { type ComponentType, lazy } from 'react'
import type { Permission } from '#contract/roles'
import { addTranslations, wordsOf } from '../../shared/i18n.ts'
import { type Area, areaOf, areas, type Page, pages, type Place, places } from '../ui/areas.ts'
import { shown } from './Own.tsx'
import { icons } from './Rail.tsx'

/** Leaves only these pages, and those of these areas. */
export function keepPages(kept: readonly string[], ofAreas: readonly Area[]): void {
  pages.splice(0, pages.length, ...pages.filter((page) => kept.includes(page) || ofAreas.some((area) => area === areaOf(page))))
}

/** @param name key of its word */
export function addArea(area: string, name: string, icon: ComponentType): void {
  const all = areas as unknown as string[]
  all.splice(all.indexOf('talent'), 0, area)
  Object.assign(icons, { [area]: icon })
  const { zh, en } = wordsOf(name)
  addTranslations({ console: { area: { [area]: zh } } }, { console: { area: { [area]: en } } })
}

/** @param path `/name`; what is open on the page stands in the query @param name key of its word */
export function addPage(path: string, area: string, needs: Permission, name: string, load: () => Promise<ComponentType>): void {
  const page = path.slice(1) as Page
  Object.assign(places, { [page]: { area: area as Area, path, needs: [needs] } satisfies Place })
  pages.push(page)
  shown[page] = lazy(async () => ({ default: await load() }))
  const words = (text: string) => ({ console: { page: { [page]: text }, find: { spelt: { [page]: page } } } })
  const { zh, en } = wordsOf(name)
  addTranslations(words(zh), words(en))
}
