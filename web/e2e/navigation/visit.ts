/** Opens and checks a user's pages in the browser. */
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { a11yViolations, navigateInApp, saveScreenshot, type TestSite } from '../testSite.ts'
import { listMenuGroups, type MenuPage } from './menu.ts'
import { mayBeEmpty, pageNameOf, watchPage } from './pageState.ts'
import { type RecordedRequest, recordRequests } from './recording.ts'
import { restoreSession, type User } from './users.ts'

export interface Visit {
  user: User
  requests: RecordedRequest[]
  /** The paths of further tabs that the page itself shows, and that no manifest declares. */
  innerTabs: string[]
}

export interface ConsoleSession {
  /** @returns undefined if the page did not load. It may have crashed the app, so open a new session. */
  visit(target: MenuPage): Promise<Visit | undefined>
}

/** Runs in the browser. A group's tooltip names its entries, even while it is closed. */
const readEntryTitles = (groups: Element[]): (string | null)[] =>
  groups.map((group) => group.querySelector('[aria-expanded] [title]')?.getAttribute('title') ?? group.textContent)

/** Runs in the browser. @returns the addresses of the links that each selector matches */
const readLinks = (selectors: string[]): string[][] =>
  selectors.map((selector) => [...document.querySelectorAll(selector)].map((link) => link.getAttribute('href') ?? ''))

/** Clicks a menu entry or a tab. A tab of an entry that is not open is reached by its address. */
async function openPage(page: Page, { group }: MenuPage, href: string): Promise<void> {
  if (group === undefined) {
    const tab = page.locator(`.selected-head .tabs a[href="${href}"]`)
    return (await tab.count()) > 0 ? tab.click() : navigateInApp(page, href)
  }
  const item = page.locator('.rail > ul > li').nth(group)
  const closed = item.locator('[aria-expanded=false]')
  if ((await closed.count()) > 0) await closed.click()
  await item.locator(`a[href="${href}"]`).click()
}

/**
 * Opens the console as a user, and asserts that its post and menu are the expected ones.
 * @param seen the names of the pages that axe has checked, to which this adds
 */
export async function openConsole(
  site: TestSite,
  user: User,
  seen: Set<string>,
  onFault: (fault: string) => void,
): Promise<ConsoleSession> {
  const { name, post } = user
  const page = await site.open('/console', { size: 'console' }, (device) => restoreSession(device, user))
  const pathOf = (href: string): string => href.replace(/.*\/console\/?/, '/').replace(post.organisationId, ':scope')
  const report = (fault: string): void => onFault(`${name} (${post.role}) ${pathOf(page.url())}: ${fault}`)
  const settle = watchPage(page, report)

  await page.locator('.rail').waitFor()
  const sideMenu = listMenuGroups(post).filter(({ icon }) => icon !== undefined)
  const titles = sideMenu.map(({ entries }) => entries.map(({ title }) => title.zh).join('\n'))
  expect(await page.locator('.rail > ul > li').evaluateAll(readEntryTitles), `${name}'s menu`).toEqual(titles)
  expect(await page.evaluate(() => localStorage.getItem('yigongli.post')), `${name}'s post`).toBe(post.id)

  async function checkAccessibilityOnce(): Promise<void> {
    const pageName = pageNameOf(pathOf(page.url()))
    if (seen.has(pageName)) return
    seen.add(pageName)
    for (const violation of await a11yViolations(page)) report(violation)
    await saveScreenshot(page, `menu-${pageName}`)
  }

  async function hasLoaded(): Promise<boolean> {
    const state = await settle()
    if (state === 'filled' || (state === 'empty' && mayBeEmpty(pathOf(page.url())))) return true
    report(state)
    return false
  }

  return {
    async visit(target) {
      const href = `/console${target.path.replace(':scope', post.organisationId)}`
      await openPage(page, target, href)
      if (!(await hasLoaded())) return undefined
      const requests = await recordRequests(page)
      // The recording also waits for requests that start after the first content has appeared.
      if (!(await hasLoaded())) return undefined
      await checkAccessibilityOnce()
      const [current = [], tabs = [], innerTabs = []] = await page.evaluate(readLinks, [
        '.rail a[aria-current]',
        'header.selected-head .tabs a',
        '.tab-bar a:is([href*="/dues"], [href*="/elections"]):not(:first-child)',
      ])
      if (target.group !== undefined && !current.includes(href)) report(`opened instead of ${target.path}`)
      if (tabs.map(pathOf).join() !== target.tabs.join()) report(`has the tabs [${tabs.join()}] instead of [${target.tabs.join()}]`)
      return { user, requests, innerTabs: innerTabs.map(pathOf) }
    },
  }
}
