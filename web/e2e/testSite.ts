/** End-to-end test fixture: the full application on its own copy of the demo database, with a real Chromium. */
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type axe from 'axe-core'
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core'
import { expect, inject } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import { clockAhead, dateAhead, type App } from '#platform'
import { openWitness } from '#witness'
import { servePages } from '../../server/staticPages.ts'
import { openYigongli } from '../../server/open.ts'
import { runStatement } from '../../server/test/harness/database.ts'
import { copyDemo } from '../../server/test/harness/demoCopy.ts'
import { runJobToEnd } from '../../server/test/harness/passTime.ts'
import { reportProgress } from '../../server/test/harness/watchdog.ts'
import { runAxe } from './axe.ts'
import { type BrowserAge, launchBrowser } from './browser.ts'
import { deferServiceWorker } from './deferServiceWorker.ts'
import { signInDevice } from './signInDevice.ts'

export { signInDevice }

/** Screenshots are saved only with PICTURES=1, because they add a minute to the run. */
const screenshotDir = fileURLToPath(new URL('../../test-results/screenshots', import.meta.url))

const viewports = {
  phone: { width: 360, height: 780 },
  console: { width: 1440, height: 900 },
  screen: { width: 1920, height: 1080 },
} as const

export interface DisplayOptions {
  size?: keyof typeof viewports
  theme?: 'light' | 'dark'
}

export interface TestSite {
  url: string
  /** Connection URL for the database owner. */
  databaseUrl: string
  app: App
  browser: Browser
  /** Opens a page in a new browser context, which acts as a separate device. */
  open(path: string, display?: DisplayOptions, before?: (device: BrowserContext) => Promise<unknown>): Promise<Page>
  /** Opens a page and signs in as the demo user with this name. */
  openAs(name: string, path: string, display?: DisplayOptions): Promise<Page>
  /** Closes every open page. Call it in `afterEach` where tests share none, because an open page keeps polling. */
  closePages(): Promise<unknown>
  close(): Promise<void>
}

interface TestSiteOptions {
  /** Which Chromium version to use. */
  age?: BrowserAge
  /** Enables service workers so that the app works offline. */
  offline?: boolean
  /**
   * The test moves the clock by months and runs nightly jobs itself. Scheduled jobs are off, because they would catch up on every skipped
   * minute.
   */
  ownClock?: boolean
  /** Gives devices Chromium's fake camera and microphone. */
  cameras?: boolean
  /**
   * Makes the county show reminders from the first day of a quarter. Without this, no duty is due on the phone's home page early in a
   * quarter.
   */
  dutyDue?: boolean
  /** Keeps the demo's pending steps, so that pages show its progress. */
  isLoading?: boolean
}

/** Overrides the reminder rule for 金平县 and marks the duties of 隔界村 for recalculation. */
const earlyReminderSql = `
  insert into provisions.provision (id, county, rule_id, from_day, params, source, by_name, content_hash)
  values (gen_random_uuid(), '532530', 'DUTY-DUE-SOON', '2020-01-01', '{"MONTH": 10, "QUARTER": 91, "YEAR": 365}', '边境村早安排', '杨志强', '');
  update duties.outlook set look_again_on = '2000-01-01' where organisation_id = '${demoId('branch', '隔界村')}'`

/** Starts the app with demo data and a running worker. Call it in `beforeAll`, and call `close` in `afterAll`. */
export async function createTestSite({
  age = 'today',
  offline = false,
  ownClock = false,
  cameras = false,
  dutyDue = false,
  isLoading = false,
}: TestSiteOptions = {}): Promise<TestSite> {
  const demo = await copyDemo()
  if (!isLoading) await runStatement(demo.url, 'delete from identity.demo_history where not is_done')
  if (dutyDue) await runStatement(demo.url, earlyReminderSql)
  const witness = await openWitness({ folder: join(demo.config.dataDir, 'witness'), host: '127.0.0.1', port: 0 })
  const app = await openYigongli(demo.config, demo.url, () => witness)
  if (dutyDue) await runJobToEnd(app, 'duties.turnTheDay')
  await servePages(app.http, inject('demo').dist)
  await app.startWorker(!ownClock)
  const url = await app.http.listen({ port: 0, host: '127.0.0.1' })
  const browser = await launchBrowser(cameras ? ['--use-fake-device-for-media-stream=fps=5', '--use-fake-ui-for-media-stream'] : [], age)
  const contexts: BrowserContext[] = []
  const cspViolations = new Set<string>()
  const open: TestSite['open'] = async (path, { size = 'phone', theme = 'light' } = {}, before) => {
    const context = await browser.newContext({
      viewport: viewports[size],
      colorScheme: theme,
      locale: 'zh-CN',
      timezoneId: 'Asia/Shanghai',
      reducedMotion: 'reduce',
      serviceWorkers: offline ? 'allow' : 'block',
    })
    contexts.push(context)
    // Use a long timeout, because pages load slowly on a shared machine. `WAIT=5000` makes a failing test end sooner.
    context.setDefaultTimeout(Number(process.env['WAIT'] ?? 90_000))
    await reportCspViolations(context, (what) => cspViolations.add(what))
    if (offline) await deferServiceWorker(context)
    await syncClock(context)
    await waitForBusyButtons(context)
    await before?.(context)
    const page = await context.newPage()
    page.on('framenavigated', reportProgress)
    await page.goto(path.startsWith('http') ? path : `${url}${path}`)
    return page
  }
  return {
    url,
    databaseUrl: demo.url,
    app,
    browser,
    open,
    async openAs(person, path, display) {
      const page = await open(path, display, (context) => signInDevice(context, url, person))
      await page.locator('.not-open-yet, .door').waitFor({ state: 'detached' })
      return page
    },
    closePages: () => Promise.all(contexts.splice(0).map((context) => context.close())),
    async close() {
      await Promise.all(contexts.map((context) => context.close()))
      await browser.close()
      await app.close()
      await witness.close()
      await demo.close()
      if (cspViolations.size > 0)
        throw new Error(`pages tried what their content security policy forbids: ${[...cspViolations].join('; ')}`)
    },
  }
}

/** Signs in as a demo user on the open sign-in page. */
export async function chooseDemoUser(page: Page, name: string): Promise<void> {
  await page.locator('.sign-in-demo summary').click()
  await page.locator('.demo-people button', { hasText: name }).first().click()
  await page.locator('.sign-in').waitFor({ state: 'detached' })
}

/** Reports Content Security Policy violations, such as `eval`, which the browser otherwise blocks silently. */
async function reportCspViolations(context: BrowserContext, onViolation: (what: string) => void): Promise<void> {
  await context.exposeFunction('tellRefused', onViolation)
  await context.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sourceFile }) => {
      const { tellRefused: say } = globalThis as unknown as { tellRefused: (what: string) => void }
      say([violatedDirective, blockedURI, sourceFile].join(' '))
    })
  })
}

/** Makes Playwright wait for loading buttons, which ignore clicks, by disabling their pointer events. */
export const waitForBusyButtons = (context: BrowserContext) =>
  context.addInitScript(() => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync('.ant-btn-loading { pointer-events: none }')
    document.adoptedStyleSheets = [sheet]
  })

/** Makes pages opened from now on use the server's simulated time. */
export async function syncClock(context: BrowserContext): Promise<void> {
  if (clockAhead() !== 0) await context.addInitScript(`globalThis.Date = (${dateAhead.toString()})(Date, () => ${clockAhead()})`)
}

/** Waits until the page shows no loading state. */
export const waitForLoaded = (page: Page) => expect.poll(() => page.locator('[data-state=loading]').count()).toBe(0)

/**
 * Saves a screenshot for manual review if PICTURES=1. Screenshots from the old browser get the prefix `old-`.
 * @param name file name without extension, for example `mobile-home-dark`
 */
export async function saveScreenshot(page: Page, name: string): Promise<void> {
  if ((process.env['PICTURES'] ?? '') === '') return
  const age = page.context().browser()?.version().startsWith('92.') === true ? 'old-' : ''
  await mkdir(screenshotDir, { recursive: true })
  await page.screenshot({ path: join(screenshotDir, `${age}${name}.png`) })
}

/** `colours` checks only contrast, which a theme can change. `elder` runs all rules and also requires 7:1 contrast. */
type AxeProfile = 'all' | 'colours' | 'elder'

const axeProfiles: Record<AxeProfile, axe.RunOptions> = {
  all: { runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] },
  colours: { runOnly: { type: 'rule', values: ['color-contrast'] } },
  elder: {
    runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
    rules: { 'color-contrast-enhanced': { enabled: true } },
  },
}

/** Runs axe and returns one string per accessibility violation. */
export const a11yViolations = (page: Page, profile: AxeProfile = 'all'): Promise<string[]> => runAxe(page, axeProfiles[profile])

/**
 * Checks accessibility and takes a screenshot in both the light and the dark theme, without a reload.
 * @param name prefix of the screenshots
 */
export async function checkBothThemes(page: Page, name: string): Promise<void> {
  await waitForLoaded(page)
  expect.soft((await a11yViolations(page)).join('\n'), name).toBe('')
  await saveScreenshot(page, `${name}-light`)
  await page.emulateMedia({ colorScheme: 'dark' })
  expect.soft((await a11yViolations(page, 'colours')).join('\n'), `${name}, dark`).toBe('')
  await saveScreenshot(page, `${name}-dark`)
  await page.emulateMedia({ colorScheme: 'light' })
}

/** Clicks a link of the console's side menu, after opening its group. */
export async function clickMenuLink(link: Locator): Promise<void> {
  const closedGroup = link.locator('xpath=ancestor::li/*[@aria-expanded="false"]')
  if ((await closedGroup.count()) > 0) await closedGroup.click()
  await link.click()
}

/** Opens a console page by its title, as a user would: from the side menu, or by search if the menu has no such entry. */
export async function goToConsolePage(page: Page, title: string): Promise<void> {
  await page.locator('.rail').waitFor()
  const link = page.locator('.rail').getByRole('link', { name: title, exact: true, includeHidden: true }).first()
  if ((await link.count()) > 0) return clickMenuLink(link)
  await page.locator('.head-find').click()
  await page.locator('.find input').fill(title)
  await page.locator('.find b').getByText(title, { exact: true }).first().click()
}

/** Checks accessibility and horizontal overflow, and saves a screenshot. */
export async function checkPage(page: Page, name: string): Promise<void> {
  await waitForLoaded(page)
  expect(await a11yViolations(page), name).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth), name).toBeLessThanOrEqual(0)
  await saveScreenshot(page, name)
}
