/** The three faces for a story: the whole house on its own copy of the demo, served to a real Chromium. */
import { randomBytes } from 'node:crypto'
import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type axe from 'axe-core'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { expect, inject } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import { clockAhead, dateAhead, type App, readConfig } from '#platform'
import { openWitness } from '#witness'
import { servePages } from '../../server/staticPages.ts'
import { openYigongli } from '../../server/open.ts'
import { asFiles, databaseUrl, onServer } from '../../server/test/database.ts'
import { runJobToEnd } from '../../server/test/passTime.ts'
import { type Age, launch } from './browser.ts'

/** Pictures of every page, kept by a run with PICTURES=1: they cost a minute. */
const pictures = fileURLToPath(new URL('../../test-results/screenshots', import.meta.url))

const axeSource = await readFile(fileURLToPath(import.meta.resolve('axe-core/axe.min.js')), 'utf8')

const sizes = {
  phone: { width: 360, height: 780 },
  console: { width: 1440, height: 900 },
  screen: { width: 1920, height: 1080 },
} as const

export interface Look {
  size?: keyof typeof sizes
  theme?: 'light' | 'dark'
}

export interface TestSite {
  url: string
  /** The database, for its owner. */
  databaseUrl: string
  app: App
  browser: Browser
  /** A page on a device of its own. */
  open(path: string, look?: Look, before?: (device: BrowserContext) => Promise<void>): Promise<Page>
  /** A page where the demo person with this name has signed in with one tap. */
  openAs(name: string, path: string, look?: Look): Promise<Page>
  close(): Promise<void>
}

interface Story {
  /** Of the browser. */
  age?: Age
  /** Its phones keep the app for when there is no network, which costs a quarter of opening one. */
  offline?: boolean
  /** It moves the clock by months, and does the jobs of the night itself: left alone they would catch up on every minute. */
  ownClock?: boolean
  /** Its devices have a camera and a microphone, which Chromium makes up. */
  cameras?: boolean
  /** It looks at a duty on the phone's home, and early in a quarter none is near its end: here the county reminds from the first day. */
  dutyDue?: boolean
}

/** A provision of 金平县; the duties of 隔界村 are to be looked at again. */
const remindEarly = `
  insert into provisions.provision (id, county, rule_id, from_day, params, source, by_name, content_hash)
  values (gen_random_uuid(), '532530', 'DUTY-DUE-SOON', '2020-01-01', '{"MONTH": 10, "QUARTER": 91, "YEAR": 365}', '边境村早安排', '杨志强', '');
  update duties.outlook set look_again_on = '2000-01-01' where organisation_id = '${demoId('branch', '隔界村')}'`

/** Opens the house with the demo, its worker running. Call it in `beforeAll`, and `close` in `afterAll`. */
export async function createTestSite({
  age = 'today',
  offline = false,
  ownClock = false,
  cameras = false,
  dutyDue = false,
}: Story = {}): Promise<TestSite> {
  const admin = inject('adminUrl')
  const { template, keyFile, dist } = inject('demo')
  const name = `faces_${randomBytes(6).toString('hex')}`
  await onServer(admin, `create database ${name} template ${template} ${asFiles}`)
  if (dutyDue) await onServer(databaseUrl(admin, name), remindEarly)
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-faces-'))
  const witness = await openWitness({ folder: join(dataDir, 'witness'), host: '127.0.0.1', port: 0 })
  const app = await openYigongli(
    readConfig({ DATA_DIR: dataDir, MEMORY_DIR: dataDir, KEY_FILE: keyFile, DEMO: '1', LOG_LEVEL: 'error' }),
    databaseUrl(admin, name),
    () => witness,
  )
  if (dutyDue) await runJobToEnd(app, 'duties.turnTheDay')
  await servePages(app.http, dist)
  await app.startWorker(!ownClock)
  const url = await app.http.listen({ port: 0, host: '127.0.0.1' })
  const browser = await launch(cameras ? ['--use-fake-device-for-media-stream=fps=15', '--use-fake-ui-for-media-stream'] : [], age)
  const contexts: BrowserContext[] = []
  const refused = new Set<string>()
  const open: TestSite['open'] = async (path, { size = 'phone', theme = 'light' } = {}, before) => {
    const context = await browser.newContext({
      viewport: sizes[size],
      colorScheme: theme,
      locale: 'zh-CN',
      timezoneId: 'Asia/Shanghai',
      reducedMotion: 'reduce',
      serviceWorkers: offline ? 'allow' : 'block',
    })
    contexts.push(context)
    // On a machine that others use too a page may take its time: only what never comes has failed.
    context.setDefaultTimeout(90_000)
    await tellRefused(context, (what) => refused.add(what))
    await syncClock(context)
    await waitForBusyButtons(context)
    await before?.(context)
    const page = await context.newPage()
    await page.goto(path.startsWith('http') ? path : `${url}${path}`)
    return page
  }
  return {
    url,
    databaseUrl: databaseUrl(admin, name),
    app,
    browser,
    open,
    async openAs(person, path, look) {
      const page = await open(path, look)
      await page.locator('.sign-in-demo button', { hasText: person }).first().click()
      await page.locator('.sign-in').waitFor({ state: 'detached' })
      return page
    },
    async close() {
      await Promise.all(contexts.map((context) => context.close()))
      await browser.close()
      await app.close()
      await witness.close()
      await onServer(admin, `drop database if exists ${name} with (force)`)
      await rm(dataDir, { recursive: true, force: true })
      if (refused.size > 0) throw new Error(`pages tried what their content security policy forbids: ${[...refused].join('; ')}`)
    },
  }
}

/** Tells what pages try to do against their policy, `eval` among it; a browser refuses it in silence. */
async function tellRefused(context: BrowserContext, tell: (what: string) => void): Promise<void> {
  await context.exposeFunction('tellRefused', tell)
  await context.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sourceFile }) => {
      const { tellRefused: say } = globalThis as unknown as { tellRefused: (what: string) => void }
      say([violatedDirective, blockedURI, sourceFile].join(' '))
    })
  })
}

/** A button that is at work ignores a press. People see it spin and wait; a story waits for what takes no pointer. */
export const waitForBusyButtons = (context: BrowserContext) =>
  context.addInitScript(() => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync('.ant-btn-loading { pointer-events: none }')
    document.adoptedStyleSheets = [sheet]
  })

/** Pages opened from now on show the time that the house shows. */
export async function syncClock(context: BrowserContext): Promise<void> {
  if (clockAhead() !== 0) await context.addInitScript(`globalThis.Date = (${dateAhead.toString()})(Date, () => ${clockAhead()})`)
}

/** Waits until nothing on the page is being fetched. */
export const settled = (page: Page) => expect.poll(() => page.locator('[data-state=loading]').count()).toBe(0)

/**
 * Keeps a picture of the page, for people to look at, when asked to (PICTURES=1); those of the old browser are called `old-…`.
 * @param name file name without ending, for example `mobile-home-dark`
 */
export async function saveScreenshot(page: Page, name: string): Promise<void> {
  if ((process.env['PICTURES'] ?? '') === '') return
  const age = page.context().browser()?.version().startsWith('92.') === true ? 'old-' : ''
  await mkdir(pictures, { recursive: true })
  await page.screenshot({ path: join(pictures, `${age}${name}.png`) })
}

/** `colours`: only what another theme can spoil; `elder`: contrasts of 7 : 1 as well. */
type Asked = 'all' | 'colours' | 'elder'

const asked: Record<Asked, axe.RunOptions> = {
  all: { runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] },
  colours: { runOnly: { type: 'rule', values: ['color-contrast'] } },
  elder: {
    runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
    rules: { 'color-contrast-enhanced': { enabled: true } },
  },
}

/** Colours glide to their new values, some a frame after others; they are looked at when they have arrived. */
const arrived = (page: Page) =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 4; frame += 1) {
      await new Promise((resolve) => void requestAnimationFrame(resolve))
      for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish()
    }
  })

/** What stands in the way of people with a disability, one line each; empty is what is wanted. */
export async function a11yViolations(page: Page, what: Asked = 'all'): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axeSource)
  await arrived(page)
  const { violations } = await page.evaluate(
    (options) => (globalThis as unknown as { axe: typeof axe }).axe.run(document, { ...options, resultTypes: ['violations'] }),
    asked[what],
  )
  return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.target.join(' ')} ${node.failureSummary ?? ''}`))
}

/**
 * The page in light and in dark, without loading it again: no barrier in either, and a picture of each.
 * @param name of the pictures, without ending
 */
export async function checkBothThemes(page: Page, name: string): Promise<void> {
  await settled(page)
  expect.soft((await a11yViolations(page)).join('\n'), name).toBe('')
  await saveScreenshot(page, `${name}-light`)
  await page.emulateMedia({ colorScheme: 'dark' })
  expect.soft((await a11yViolations(page, 'colours')).join('\n'), `${name}, dark`).toBe('')
  await saveScreenshot(page, `${name}-dark`)
  await page.emulateMedia({ colorScheme: 'light' })
}

const areas: Record<string, string> = {
  组织: '概况 党员 流动党员 调整文件 规则',
  活动: '会议和活动 年度安排 应办事项 民主评议',
  宣教: '学习',
  服务: '办件 本机构和部门',
}

/** Goes to a page of the console as people do: its work area in the rail, which opens the first page, then the tab of another. */
export async function toPage(page: Page, name: string): Promise<void> {
  const [area = name, pages = name] = Object.entries(areas).find(([, all]) => all.split(' ').includes(name)) ?? []
  await page.locator('.rail').getByRole('link', { name: area, exact: true }).click()
  if (!pages.startsWith(name)) await page.locator('.tabs').getByRole('link', { name, exact: true }).click()
}

/** A page is read by everybody and fits: nothing in the way, nothing wider than the screen, and a picture of it kept. */
export async function checkPage(page: Page, name: string): Promise<void> {
  await settled(page)
  expect(await a11yViolations(page), name).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth), name).toBeLessThanOrEqual(0)
  await saveScreenshot(page, name)
}
