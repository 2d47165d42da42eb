/**
 * Builds a user's menu from the console's manifests, because the browser shows an entry's tabs only after opening it. visit.ts compares
 * the result with the entries and tabs on the screen.
 */
import { registerHooks } from 'node:module'
import { holds, type Permission } from '#contract/roles'
import { audienceOf } from '../../console/ui/audience.ts'
import { buildMenu, entryPath, type MenuGroup } from '../../console/ui/menu.ts'
import { getPage, type PageId, pagesFor, pathOf, registerFeatures } from '../../console/ui/navigation.ts'
import type { Post } from './users.ts'

export interface MenuPage {
  id: PageId
  /** Below `/console`, with the query, and with `:scope` for the organisation. */
  path: string
  /** The position of its group in the menu. Undefined for a page that is opened by a tab or from the header. */
  group: number | undefined
  /** The paths of its entry's tabs. */
  tabs: string[]
}

// Node cannot load JSX. The workbench is the only page that its manifest imports statically.
const hooks = registerHooks({
  load: (url, context, next) =>
    url.endsWith('/console/today/TodayPage.tsx')
      ? { format: 'module', source: 'export const TodayPage = () => null', shortCircuit: true }
      : next(url, context),
})
registerFeatures((await import('../../console/features.ts').finally(() => hooks.deregister())).features)

/** Lists the groups of the menu, as `useMenu` does. The last, for the user's account, has no icon and is not in the side menu. */
export function listMenuGroups(post: Post): MenuGroup[] {
  const may = (permission: Permission): boolean =>
    holds(post.role, permission, true) && (!permission.endsWith(':installation') || post.atTop === true)
  const pages = pagesFor(may, post.organisationKind).filter((id) => getPage(id).notInMenuIf?.(post) !== true)
  return buildMenu(pages, audienceOf(post))
}

/** Lists each entry, followed by its further tabs. The big screen is left out, because it is a separate app. */
export function listMenuPages(post: Post): MenuPage[] {
  const pages = listMenuGroups(post).flatMap(({ entries, icon }, group) =>
    entries.flatMap((entry): MenuPage[] => {
      const [first, ...others] = entry.pages
      const tabs = others.length === 0 ? [] : entry.pages.map((id) => pathOf(id, ':scope'))
      return [
        { id: first, path: entryPath(entry, ':scope'), group: icon === undefined ? undefined : group, tabs },
        ...others.map((id) => ({ id, path: pathOf(id, ':scope'), group: undefined, tabs })),
      ]
    }),
  )
  return pages.filter(({ id }) => id !== 'screen')
}
