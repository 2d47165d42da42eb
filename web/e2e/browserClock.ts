/** Keeps the pages of a browser on this process's clock. */
import type { Browser, BrowserContext } from 'playwright-core'
import { clockAhead, dateAhead } from '#platform/clock'

/**
 * Sets the clock of the pages that load from now on. Call it again after `setClock`.
 * @param aheadMilliseconds how far the device's clock is ahead of the server's
 */
export async function syncClock(context: BrowserContext, aheadMilliseconds = 0): Promise<void> {
  await context.addInitScript(`
    if (!('clockAhead' in globalThis)) globalThis.Date = (${dateAhead.toString()})(Date, () => globalThis.clockAhead)
    globalThis.clockAhead = ${clockAhead() + aheadMilliseconds}`)
}

/** Makes each new context of the browser start on this process's clock, if that is not the real one. */
export function syncNewContexts(browser: Browser): Browser {
  const newContext = browser.newContext.bind(browser)
  browser.newContext = async (options) => {
    const context = await newContext(options)
    if (clockAhead() !== 0) await syncClock(context)
    return context
  }
  return browser
}
