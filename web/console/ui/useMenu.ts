import { useLocation } from 'wouter'
import type { Words } from '#contract/vocabulary'
import { useSession } from '../../shared/session.tsx'
import { audienceOf } from './audience.ts'
import { buildMenu, type MenuEntry, type MenuGroup } from './menu.ts'
import { findPage, getPage, pageAt } from './navigation.ts'
import { usePermittedPages } from './permissions.ts'
import { useUrlState } from './urls.ts'

interface CurrentMenu {
  groups: MenuGroup[]
  /** The entry of the open page. A link can open a page that has none. */
  current: MenuEntry | undefined
  /** The name of the open page in this post's menu. */
  title: Words | undefined
}

/** Returns the current post's menu and the open page's place in it. */
export function useMenu(): CurrentMenu {
  const { post } = useSession()
  const applicable = usePermittedPages()().filter((id) => post === null || getPage(id).notInMenuIf?.(post) !== true)
  const groups = buildMenu(applicable, audienceOf(post))
  const page = pageAt(useLocation()[0])
  const view = useUrlState().get('view')
  const entries = groups.flatMap((group) => group.entries).filter(({ pages }) => page !== undefined && pages.includes(page))
  const current = entries.find((entry) => entry.view === view) ?? entries[0]
  return { groups, current, title: current?.pages.length === 1 ? current.title : findPage(page)?.title }
}
