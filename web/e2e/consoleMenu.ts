/** Walks through the console's menu. */
import type { Locator, Page } from 'playwright-core'

/**
 * Clicks every entry of the menu and every further tab of its page. The caller waits for each page to load before it asks for the next.
 * @returns after each click, the menu entry, or undefined for a tab
 */
export async function* openMenuPages(page: Page): AsyncGenerator<Locator | undefined> {
  await page.locator('.rail').waitFor()
  for (const group of await page.locator('.rail > ul > li').all()) {
    const closed = group.locator('[aria-expanded=false]')
    if ((await closed.count()) > 0) await closed.click()
    await group.locator('a').first().waitFor()
    for (const link of await group.locator('a[href^="/console"]').all()) {
      await link.click()
      yield link
      for (const tab of (await page.locator('.selected-head .tabs a').all()).slice(1)) {
        await tab.click()
        yield undefined
      }
    }
  }
}
