/** Opens every entry and tab of the console's menu, for each distinct role of the demo. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import type { ReturnsOf } from '#contract/operation'
import { listDemoPeople, me as getMe } from '#contract/portal/identity'
import { isOffice } from '#contract/roles'
import { audienceOf } from '../console/ui/audience.ts'
import { openMenuPages } from './consoleMenu.ts'
import { a11yViolations, createTestSite, goToConsolePage, saveScreenshot, signInDevice, type TestSite } from './testSite.ts'

const timeout = 3_000_000
/** Pages that open on the work that waits for this user, on a search field, or on a file to upload. */
const inboxes = ['', 'cases', 'reports', 'sessions', 'counter', 'post-batches', 'posts', 'posts-people', 'imports', 'o-national']

let site: TestSite

beforeAll(async () => {
  site = await createTestSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

/** Names one demo user for each combination of role, level and menu. */
async function listDistinctUsers(): Promise<string[]> {
  const { items } = (await (await fetch(`${site.url}/api${listDemoPeople.path}`)).json()) as ReturnsOf<typeof listDemoPeople>
  const users = new Map<string, string>()
  const device = await site.browser.newContext()
  for (const name of new Set(items.map((person) => person.name))) {
    await device.clearCookies()
    const headers = { 'x-device-id': await signInDevice(device, site.url, name) }
    const me = (await (await device.request.get(`${site.url}/api${getMe.path}`, { headers })).json()) as ReturnsOf<typeof getMe>
    const post = me.posts.find(({ role }) => isOffice(role))
    if (post === undefined) continue
    const key = [post.role, /(00)*$/.exec(post.county)?.[0], audienceOf(post)].join()
    if (!users.has(key)) users.set(key, name)
  }
  await device.close()
  return [...users.values()]
}

/** Runs in the browser. A page with a table row, a chart or a form is not empty, even if one of its sections is. */
function readPageState(): 'loading' | 'refused' | 'blank' | 'empty' | 'filled' {
  const has = (selector: string) => document.querySelector(`#main :is(${selector})`) !== null
  const text = [...document.querySelectorAll('#main .selected > :not(header)')].map((part) => part.textContent).join('')
  if (has('[data-state=loading]')) return 'loading'
  if (has('[data-state=error]') || /无权|页面不存在/.test(text)) return 'refused'
  if (text.trim() === '') return 'blank'
  const hasContent = has('tbody tr:not(.ant-table-placeholder), canvas, form, dd, .ant-statistic')
  return has('[data-state=empty], .ant-empty') && !hasContent ? 'empty' : 'filled'
}

/** Tracks the page's requests. Returns a function that waits for them, and then gives the page's state. */
function watchPage(page: Page, onFault: (fault: string) => void): () => Promise<string> {
  const pending = new Set<unknown>()
  page.on('request', (request) => request.resourceType() !== 'eventsource' && pending.add(request))
  page.on('requestfailed', (request) => pending.delete(request))
  page.on('response', (response) => {
    pending.delete(response.request())
    if (response.status() === 403 || response.status() >= 500) onFault(`${response.status()} from ${response.url()}`)
  })
  page.on('pageerror', ({ message }) => onFault(message))
  return async () => {
    let [state, calmPolls] = ['loading', 0]
    // One response can start the next request, so a fault must last for several polls.
    const isSettled = async () => {
      state = await page.evaluate(readPageState)
      calmPolls = state === 'loading' || pending.size > 0 ? 0 : calmPolls + 1
      return calmPolls > (state === 'filled' ? 0 : 4)
    }
    await expect.poll(isSettled, { interval: 30, timeout: 60_000 }).toBe(true)
    return state
  }
}

/** @param seen pages that axe has checked for an earlier user */
async function findMenuFaults(user: string, seen: Set<string>): Promise<string[]> {
  const faults: string[] = []
  const page = await site.openAs(user, '/console', { size: 'console' })
  const pageName = () =>
    page
      .url()
      .replace(/.*\/console\/?/, '')
      .replace(/^o\/[\w-]+/, 'o')
      .replaceAll(/\W/g, '-')
  const report = (fault: string) => void faults.push(`${user} /${pageName()}: ${fault}`)
  const settle = watchPage(page, report)
  const check = async () => {
    const [state, name] = [await settle(), pageName()]
    if (state !== 'filled' && !(state === 'empty' && inboxes.includes(name))) report(state)
    if (seen.has(name)) return
    seen.add(name)
    for (const violation of await a11yViolations(page)) report(violation)
    await saveScreenshot(page, `menu-${name}`)
  }
  for await (const link of openMenuPages(page)) {
    await check()
    if ((await link?.getAttribute('aria-current')) === null) report(`opened instead of ${await link?.textContent()}`)
  }
  await site.closePages()
  return faults
}

test('no menu entry of a demo role is blank, refused or empty', { timeout }, async () => {
  const seen = new Set<string>()
  for (const user of await listDistinctUsers()) expect.soft((await findMenuFaults(user, seen)).join('\n')).toBe('')
})

test('an old address redirects with its query, and the big screen opens from the menu', async () => {
  const page = await site.openAs('王海燕', '/console/making?kind=training-class&view=waiting', { size: 'console' })
  await expect.poll(() => page.url()).toBe(`${site.url}/console/training?kind=training-class&view=waiting`)
  await goToConsolePage(page, '年度计划')
  await page.waitForURL(/\/year$/)
  await goToConsolePage(page, '大屏')
  await page.waitForURL(({ pathname }) => pathname.startsWith('/screen'))
})
