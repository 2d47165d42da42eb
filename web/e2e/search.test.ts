/** The one search, from the phone (also offline), the kiosk, Ctrl-K, the counter and the help pages. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { agencyId } from '#modules/directory/agencies'
import { readObjectStore } from './phone.ts'
import { type TestSite, checkPage, createTestSite, navigateInApp, saveScreenshot } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

const question = '支委会多久开一次'
const nonsense = '企鹅冰箱'
const unanswered = '村委会选举票数相同怎么办'
const cardOf = (page: Page) => page.getByRole('region', { name: /^(答案|Answer)$/ })
const waitForCard = (page: Page, text: string | RegExp) => cardOf(page).filter({ hasText: text }).waitFor()
const askLinkOf = async (page: Page) =>
  decodeURIComponent((await page.getByRole('link', { name: '向上级提问', exact: true }).getAttribute('href')) ?? '')

test('the phone answers with a source, opens a function, and offers to ask if nothing matches', async () => {
  const page = await site.openAs('盘文亮', '/')
  await page.getByRole('link', { name: '搜索功能' }).click()
  const box = page.getByRole('searchbox')
  await box.fill(`${question}？`)
  await waitForCard(page, /依据：.*支部工作条例/)
  await checkPage(page, 'search-phone')
  await page.getByRole('region', { name: '相关结果' }).getByRole('button').first().click()
  await page.getByRole('dialog').getByText('依据：').waitFor()
  await navigateInApp(page, '/rules/FEE-FARMER')
  await page
    .getByRole('article')
    .filter({ hasText: /农民.*依据：/ })
    .waitFor()
  await checkPage(page, 'search-rule')
  await page.goBack()
  await box.fill(nonsense)
  expect(await askLinkOf(page)).toBe(`/ask?q=${nonsense}`)
  await box.fill('改密码')
  await cardOf(page).getByRole('link').click()
  await page.waitForURL(`${site.url}/me/password`)

  await page.evaluate(() => localStorage.setItem('yigongli.elder', 'yes'))
  await page.goto(`${site.url}/study/how-to?q=${question}`)
  await waitForCard(page, '支部工作条例')
  await checkPage(page, 'search-elder')
  await page.evaluate(() => Object.assign(localStorage, { 'yigongli.elder': 'no', 'yigongli.language': 'en' }))
  await page.reload()
  await waitForCard(page, /committee.*Source:/)
  await box.fill('')
  await page.locator('.how-to summary').first().click()
  await checkPage(page, 'search-topics')
})

test('the phone asks which body is meant, and shows a match of the topic only as related content', async () => {
  const page = await site.open('/search?q=村里换届选举要多少人到会')
  await waitForCard(page, '您问的是哪一个组织')
  await checkPage(page, 'search-body')
  await cardOf(page).getByRole('button', { name: '村民委员会' }).click()
  await waitForCard(page, /涉及单位：村民委员会.*过半数.*未经主管部门审定/)
  await page.getByRole('searchbox').fill(unanswered)
  await page.getByRole('region', { name: '相关内容' }).getByText('未找到直接答案').waitFor()
  expect(await cardOf(page).count()).toBe(0)
  await checkPage(page, 'search-related')
})

test('the kiosk answers a question with its marks, and offers only links that a visitor can open there', async () => {
  const kiosk = await site.open(`/kiosk/${agencyId('532530102000')}`, { size: 'console' })
  await kiosk.locator('a[href="/items"]').click()
  const box = kiosk.getByRole('searchbox')
  await box.fill('失业金能领几个月')
  await waitForCard(kiosk, /24个月.*未经主管部门审定/s)
  expect(await kiosk.getByText('本指南没有').count()).toBe(0)
  await checkPage(kiosk, 'search-kiosk')
  await cardOf(kiosk).getByRole('link', { name: '查看办事指南' }).click()
  await kiosk.getByRole('heading', { level: 1, name: /失业/ }).waitFor()
  await kiosk.getByRole('link', { name: '返回' }).click()

  await box.fill('低保有车能吃吗')
  await kiosk.locator('.answer-card', { hasText: /名下有车|未找到直接答案/ }).waitFor()
  await saveScreenshot(kiosk, 'search-kiosk-car')
  await box.fill(unanswered)
  await kiosk
    .getByRole('region', { name: '相关内容' })
    .filter({ hasText: /未找到直接答案.*村民委员会/s })
    .waitFor()
  await checkPage(kiosk, 'search-kiosk-related')
  await box.fill('村里换届选举要多少人到会')
  await cardOf(kiosk).getByRole('button', { name: '村民委员会' }).click()
  await waitForCard(kiosk, '涉及单位：村民委员会')
  await box.fill(question)
  await waitForCard(kiosk, '支部工作条例')
  expect(await cardOf(kiosk).getByRole('link').count(), 'a kiosk has no meetings').toBe(0)
})

test('composed letters are not searched, a choice searches again, and the old card goes at once', async () => {
  const page = await site.open('/search')
  const choices = [{ label: '正式党员', q: '正式党员数' }]
  const queries: unknown[] = []
  await page.route('**/api/search?*', async (route) => {
    queries.push(new URL(route.request().url()).searchParams.get('q'))
    const hit = { kind: 'figure', id: '1', title: '<b>哪类</b>', text: '', link: '/', isUnverified: true, choices }
    if (queries.length === 1) await route.fulfill({ response: await route.fetch(), json: { items: [hit] } })
  })
  await page.getByRole('searchbox').click()
  const keyboard = await page.context().newCDPSession(page)
  await keyboard.send('Input.imeSetComposition', { text: 'renshu', selectionStart: 6, selectionEnd: 6 })
  expect([await page.getByRole('searchbox').inputValue(), await page.evaluate(() => location.search)]).toEqual(['renshu', ''])
  await keyboard.send('Input.insertText', { text: '人数' })
  await waitForCard(page, /<b>哪类<\/b>.*依据待核实/)
  await page.getByRole('button', { name: '正式党员' }).click()
  expect(await cardOf(page).count()).toBe(0)
  await expect.poll(() => queries).toEqual(['人数', '正式党员数'])
})

test('a phone that has never searched finds answers and functions offline, and stores no query', async () => {
  const page = await site.openAs('盘文亮', '/sync', { offline: true })
  await page.context().setOffline(true)
  await navigateInApp(page, '/search')
  await page.getByRole('searchbox').fill('电子活动证')
  await waitForCard(page, '打开电子活动证')
  await page.getByRole('searchbox').fill(question)
  await waitForCard(page, '支部工作条例')
  await checkPage(page, 'search-offline')
  await page.getByRole('searchbox').fill('1970年5月出生的男的几岁退休')
  await waitForCard(page, /2031年10月退休.*未经主管部门审定/s)
  await page.context().setOffline(false)
  await page.getByRole('searchbox').fill(nonsense)
  await page.getByText('仅搜索本机').waitFor({ state: 'detached' })
  const keys = (await readObjectStore(page, 'shelf')).map(({ key }) => key)
  expect(`${keys.join()} ${await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))}`).not.toMatch(/search|企鹅/)
})

test('a phone that loses its network before it has the offline search says so, and searches again when it is back', async () => {
  const page = await site.open('/search')
  await page.getByRole('searchbox').waitFor()
  await page.context().setOffline(true)
  await page.getByRole('searchbox').fill(question)
  expect(await page.getByRole('alert').getAttribute('data-state')).toBe('offline')
  await saveScreenshot(page, 'search-offline-early')
  await page.context().setOffline(false)
  await waitForCard(page, '支部工作条例')
})

test('Ctrl-K answers a question, and Enter opens a function by its everyday name', async () => {
  const page = await site.openAs('李阿普', '/console', { size: 'console' })
  await page.locator('.rail').waitFor()
  await page.keyboard.press('Control+k')
  const box = page.getByRole('dialog').getByRole('combobox')
  await box.fill(question)
  await box.press('Enter')
  await waitForCard(page, '支部工作条例')
  await checkPage(page, 'search-console')
  await box.fill(unanswered)
  await page.getByRole('option').filter({ hasText: '相关内容' }).first().waitFor()
  await box.fill(nonsense)
  expect(await askLinkOf(page)).toBe(`/console/knowledge?ask=${nonsense}`)
  await box.fill('改密码')
  await waitForCard(page, '密码')
  await box.press('Enter')
  await page.waitForURL('**/console/me/password')
})

test("the top organisation confirms a built-in answer, and the phone's list of answers drops its mark", async () => {
  const page = await site.openAs('王海燕', '/console/knowledge?box=builtIn&answer=permit-renewal', { size: 'console' })
  await page.getByText('未经主管部门审定', { exact: true }).waitFor()
  await checkPage(page, 'search-confirm')
  await page.getByRole('button', { name: '审定通过' }).click()
  await page.getByRole('button', { name: '撤销审定' }).waitFor()
  await page.goto(`${site.url}/study/how-to`)
  const textOf = (title: string) => page.locator('.how-to', { hasText: title }).textContent()
  await expect.poll(() => textOf('居住证每年要签注吗')).toMatch(/第十条\s*查看办事指南/)
  expect(await textOf('居住证有什么用')).toContain('未经主管部门审定')
})

test('the help pages search with the rights of the signed-in reader', async () => {
  const page = await site.openAs('李阿普', '/')
  await page.goto(`${site.url}/help/search.md`)
  await page.getByRole('searchbox').fill('我的导出')
  await page.keyboard.press('Enter')
  expect(await page.locator('#results a').first().getAttribute('href')).toBe('/console/me/exports')
  await checkPage(page, 'search-help')
})

test.each([false, true])('the counter takes an item by its everyday name (offline: %s)', async (isOffline) => {
  const page = await site.openAs('罗小琴', '/console/counter', { size: 'console' })
  const box = page.locator('.counter-picker').getByRole('combobox')
  await box.waitFor()
  await page.context().setOffline(isOffline)
  await box.fill('低保怎么办')
  await box.press('Enter')
  await expect.poll(() => page.getByRole('region', { name: '最低生活保障', exact: true }).count()).toBe(1)
})

test('the counter answers a question, and marks a match of the topic only as related', async () => {
  const page = await site.openAs('罗小琴', '/console/counter', { size: 'console' })
  const box = page.locator('.counter-picker').getByRole('combobox')
  await box.fill('失业金能领几个月')
  await waitForCard(page, /24个月.*未经主管部门审定/s)
  await page
    .getByRole('option', { name: /失业.*相关内容/ })
    .first()
    .waitFor()
  expect(await cardOf(page).getByRole('link').count(), 'the clerk stays at the counter').toBe(0)
  await checkPage(page, 'search-counter')
})
