/** Checks every page of each user's menu, by a visit in the browser or by a replay of another user's visit. */
import type { TestSite } from '../testSite.ts'
import { layoutOf } from './layouts.ts'
import { listMenuPages, type MenuPage } from './menu.ts'
import { mayBeEmpty } from './pageState.ts'
import { Replayer } from './replay.ts'
import type { User } from './users.ts'
import { type ConsoleSession, openConsole, type Visit } from './visit.ts'

export interface MenuResult {
  /** The paths of the pages that were opened in the browser. */
  visited: string[]
  /** The paths of the pages that passed without the browser. */
  replayed: string[]
  faults: string[]
}

const innerTabsOf = (page: MenuPage, { innerTabs }: Visit): MenuPage[] =>
  innerTabs.includes(page.path) ? [] : innerTabs.map((path) => ({ ...page, path, group: undefined }))

/** A replay can only pass a page. If it is in doubt, the page is visited as that user, so every reported fault was seen in the browser. */
export class MenuWalk {
  readonly #site: TestSite
  readonly #isFull: boolean
  readonly #visitsByLayout = new Map<string, Visit[]>()
  readonly #checkedByAxe = new Set<string>()

  /** @param isFull visits every page, and replays none */
  constructor(site: TestSite, { isFull = false }: { isFull?: boolean } = {}) {
    this.#site = site
    this.#isFull = isFull
  }

  /** Checks pages of a user's menu, and the tabs inside them. Call it for one user at a time. */
  async check(user: User, pages: readonly MenuPage[] = listMenuPages(user.post)): Promise<MenuResult> {
    const result: MenuResult = { visited: [], replayed: [], faults: [] }
    const open = (): Promise<ConsoleSession> => openConsole(this.#site, user, this.#checkedByAxe, (fault) => result.faults.push(fault))
    const [firstSession, queue] = await Promise.all([open(), this.#isFull ? [...pages] : this.#replay(user, pages, result)])
    let session: ConsoleSession | undefined = firstSession
    for (let page = queue.shift(); page !== undefined; page = queue.shift()) {
      session ??= await open()
      const visit = await session.visit(page)
      result.visited.push(page.path)
      if (visit === undefined) {
        await this.#site.closePages()
        session = undefined
      } else {
        const layout = await layoutOf(page, user)
        this.#visitsByLayout.set(layout, [...(this.#visitsByLayout.get(layout) ?? []), visit])
        queue.unshift(...innerTabsOf(page, visit))
      }
    }
    await this.#site.closePages()
    return result
  }

  /** @returns the pages that need a visit */
  async #replay(user: User, pages: readonly MenuPage[], result: MenuResult): Promise<MenuPage[]> {
    const replayer = new Replayer(this.#site.url, user)
    const queue = [...pages]
    const remaining: MenuPage[] = []
    for (const page of queue) {
      const visits = this.#visitsByLayout.get(await layoutOf(page, user)) ?? []
      const visit = await replayer.findMatchingVisit(visits, mayBeEmpty(page.path))
      if (visit === undefined) remaining.push(page)
      else {
        result.replayed.push(page.path)
        queue.push(...innerTabsOf(page, visit))
      }
    }
    return remaining
  }
}
