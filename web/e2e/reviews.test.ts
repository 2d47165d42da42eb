/**
 * The annual member review in 隔界村. The secretary opens it on the phone, members write self-assessments and cast encrypted ballots, and
 * the recorder enters paper votes by keyboard. Ballots are counted once. Last year's feedback letter is read on a phone and printed.
 */
import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { dayOf } from '#rules'
import { expectPrintout } from './printout.ts'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite, navigateInApp, waitForLoaded, goToConsolePage } from './testSite.ts'

const secretary = '李阿普'
const recorder = '白云芬'
const patrolling = '盘文亮'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

async function go(page: Page, path: string): Promise<void> {
  await page.goto(`${site.url}${path}`)
  await page.locator('main').first().waitFor()
  await waitForLoaded(page)
}
const horizontalOverflow = (page: Page) => page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)

/** Checks that focus stays in the main area after the pressed button disappears. */
const expectFocusInMain = (page: Page) =>
  expect.poll(() => page.evaluate(() => document.activeElement?.closest('main') !== null)).toBe(true)

/** Gives every member the same grade and casts the ballot. */
async function vote(page: Page): Promise<void> {
  await go(page, '/reviews/ballot')
  for (const choice of await page.getByRole('radio', { name: '合格', exact: true }).all()) await choice.check({ force: true })
  await page.getByRole('button', { name: '提交投票' }).click()
  await saveScreenshot(page, 'reviews-ballot-sure')
  await page.getByRole('dialog').getByRole('button', { name: '提交投票' }).click()
  await page.getByText('已投票（无记名）').waitFor()
}

/** Deletes the ballot box, as a power cut would. */
async function deleteBallotBox(): Promise<void> {
  const memory = site.app.services.memoryDir
  for (const name of await readdir(memory, { recursive: true }))
    if (/^yigongli-[\w-]+\/.{36}-\d{4}$/.test(name)) await rm(join(memory, name))
}

test('a member creates, updates and closes a pledge, each on a single page', async () => {
  const page = await site.openAs(patrolling, '/reviews')
  await waitForLoaded(page)
  await saveScreenshot(page, 'promises-mine')
  await page.getByRole('link', { name: '新增承诺' }).click()
  await page.getByLabel('承诺事项').fill('给三户老人挑水')
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'promises-write')
  await page.getByRole('button', { name: '提交' }).click()
  await page.getByRole('heading', { name: '践诺中' }).waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'promises-one')
  for (const [act, label, text] of [
    ['更新进展', '进展情况', '两户天天去'],
    ['结束承诺', '践诺结果', '三户都挑到了'],
  ] as const) {
    await navigateInApp(page, '/reviews')
    await page.getByRole('listitem').filter({ hasText: '给三户老人挑水' }).getByRole('link', { name: act }).click()
    await page.getByLabel(label).fill(text)
    await page.getByRole('button', { name: '提交' }).click()
    await page.getByLabel(label).waitFor({ state: 'detached' })
    await page.getByText(text).first().waitFor()
  }
  await saveScreenshot(page, 'promises-closed')
  const recorderPhone = await site.openAs(recorder, '/reviews/promises')
  await recorderPhone.getByText('给三户老人挑水').waitFor()
  await saveScreenshot(recorderPhone, 'promises-branch')
})

test('a branch reviews its members', { timeout: 480_000 }, async () => {
  const [secretaryPhone, recorderPhone, member] = [
    await site.openAs(secretary, '/'),
    await site.openAs(recorder, '/'),
    await site.openAs(patrolling, '/', { theme: 'dark' }),
  ]

  // Before the review opens, the member sees last year's letter, pledges and upcoming steps, but has no task.
  await navigateInApp(member, '/reviews')
  await member.getByText('评议开始后可投票').waitFor()
  expect(await a11yViolations(member)).toEqual([])
  await saveScreenshot(member, 'reviews-mine-dark')
  await member
    .getByRole('link', { name: /反馈意见书/ })
    .first()
    .click()
  await member.getByText('不属于党籍处理').waitFor()
  expect(await a11yViolations(member)).toEqual([])
  await saveScreenshot(member, 'reviews-letter-dark')

  // The secretary opens the review on the phone.
  await navigateInApp(secretaryPhone, '/reviews/branch')
  expect(await a11yViolations(secretaryPhone)).toEqual([])
  await saveScreenshot(secretaryPhone, 'reviews-branch')
  // On a slow connection, the switch updates before the response arrives. The next step must wait for the response.
  await secretaryPhone.route('**/preparation', async (route) => {
    const response = await route.fetch()
    await pause(800)
    await route.fulfill({ response })
  })
  await secretaryPhone.getByRole('switch', { name: /征求意见/ }).click()
  await secretaryPhone.getByRole('switch', { name: /征求意见/, checked: true }).waitFor()
  await secretaryPhone.getByRole('button', { name: '开始评议' }).click()
  await secretaryPhone.getByRole('button', { name: '截止并计票' }).waitFor()
  await expectFocusInMain(secretaryPhone)

  // 首页 asks the member to write a self-assessment and to vote. His draft is restored when he returns.
  await go(member, '/')
  await member.getByRole('link', { name: '去投票' }).waitFor()
  expect(await a11yViolations(member)).toEqual([])
  await saveScreenshot(member, 'reviews-turns-dark')
  await member.getByRole('link', { name: '填写自评' }).click()
  await member.getByLabel('年度表现、不足及改进措施').fill('护边没有缺过班')
  await member.getByRole('link', { name: '返回' }).click()
  await member.reload()
  await member.getByRole('link', { name: '填写自评' }).click()
  await expect.poll(() => member.getByLabel('年度表现、不足及改进措施').inputValue()).toBe('护边没有缺过班')
  await member.getByLabel('年度表现、不足及改进措施').fill('护边没有缺过班，不足是学习不够系统。')
  expect(await a11yViolations(member)).toEqual([])
  await member.getByRole('button', { name: '提交自评' }).click()
  await member.getByText('已提交，评议截止前可修改').waitFor()
  await go(recorderPhone, '/reviews/ballot')
  expect(await a11yViolations(recorderPhone)).toEqual([])
  await saveScreenshot(recorderPhone, 'reviews-ballot')
  for (const page of [member, recorderPhone, secretaryPhone]) await vote(page)
  await go(member, '/tasks')
  for (const name of ['填写自评', '去投票']) expect(await member.getByRole('link', { name }).count(), name).toBe(0)

  // After the ballot box is lost, each phone resends its ballot automatically and anonymously when the app opens.
  await member.goto('about:blank')
  await deleteBallotBox()
  for (const page of [recorderPhone, secretaryPhone]) {
    const ballotRequest = page.waitForRequest((request) => request.method() === 'PUT' && request.url().includes('/api/ballots/'))
    await go(page, '/')
    const headers = await (await ballotRequest).allHeaders()
    expect(Object.keys(headers).filter((name) => /cookie|device|post|referer/.test(name))).toEqual([])
    expect((await (await ballotRequest).response())?.ok()).toBe(true)
  }
  await go(secretaryPhone, '/reviews/branch')
  await secretaryPhone.getByText('已领票 3 张，已投票 2 张').waitFor()
  await secretaryPhone.getByText('1 张选票待同步').waitFor()
  await saveScreenshot(secretaryPhone, 'reviews-branch-missing')
  await go(member, '/')

  // Check the branch pages in large-text mode at 320 px.
  await recorderPhone.evaluate(() => localStorage.setItem('yigongli.elder', 'yes'))
  await recorderPhone.setViewportSize({ width: 320, height: 780 })
  await go(recorderPhone, '/reviews')
  for (const path of ['/reviews', '/reviews/branch', '/reviews/branch/talks', '/reviews/rectifications', '/reviews/promises']) {
    await navigateInApp(recorderPhone, path)
    expect(await a11yViolations(recorderPhone), path).toEqual([])
    expect(await horizontalOverflow(recorderPhone), path).toBeLessThanOrEqual(0)
    await saveScreenshot(recorderPhone, `reviews-elder${path.replaceAll('/', '-')}`)
  }

  // In the console, the recorder enters paper votes by keyboard, and the secretary starts the count.
  const desk = await site.openAs(recorder, '/console', { size: 'console' })
  await goToConsolePage(desk, '民主评议')
  await waitForLoaded(desk)
  await desk.getByText('已领票 3 张，已投票 3 张').waitFor()
  expect(await a11yViolations(desk)).toEqual([])
  await saveScreenshot(desk, 'reviews-console')
  await desk.getByRole('button', { name: '互评纸质票' }).click()
  await desk.getByLabel('参评群众人数').fill('9')
  await desk.keyboard.press('Tab')
  await desk.keyboard.type('2')
  await desk.keyboard.press('Tab')
  await desk.keyboard.type('4')
  expect(await a11yViolations(desk)).toEqual([])
  await saveScreenshot(desk, 'reviews-console-tallies')
  await desk.keyboard.press('Enter')
  await desk.getByText('2 · 4 · 0 · 0').waitFor()
  await desk.context().close()
  const office = await site.openAs(secretary, '/console', { size: 'console' })
  await goToConsolePage(office, '民主评议')
  await office.getByText('白云芬的纸质票尚未录入').waitFor()
  await office.getByRole('button', { name: '截止并计票' }).click()
  await office.getByText('截止后不可再投票').waitFor()
  await office.getByRole('button', { name: '截止并计票' }).click()
  // With only three ballots, voters could be identified.
  await office.getByText(/不足5张/).waitFor()
  await saveScreenshot(office, 'reviews-console-too-few')
  await office.getByRole('button', { name: '作废线上选票，改用纸质票' }).click()
  await office.getByText('不可恢复').waitFor()
  expect(await a11yViolations(office)).toEqual([])
  await office.getByRole('button', { name: '作废', exact: true }).click()
  await office.getByText(/“优秀”一般不超过三分之一/).waitFor()
  await expectFocusInMain(office)

  // The member's phone tells him that his ballot was voided.
  await go(member, '/reviews')
  await member.getByText('线上选票已作废').waitFor()
  await go(member, '/')
  await member.getByRole('article').filter({ hasText: '线上选票已作废，请改投纸质票' }).getByRole('link').click()
  await member.getByRole('button', { name: '确认已投纸质票' }).waitFor()
  await saveScreenshot(member, 'reviews-turns-paper-dark')
  await member.getByRole('button', { name: '确认已投纸质票' }).click()
  await member.getByText('线上选票已作废，请改投纸质票').waitFor({ state: 'detached' })
  await expectFocusInMain(member)
  await go(secretaryPhone, '/tasks')
  await secretaryPhone.getByRole('link', { name: '填写意见' }).waitFor()
  await saveScreenshot(secretaryPhone, 'reviews-turns-secretary')

  // The secretary writes an opinion on the same page. Opening the self-assessment records a purpose.
  await office.getByRole('grid', { name: '参评党员' }).locator('tbody tr', { hasText: patrolling }).click()
  await office.getByRole('button', { name: '查阅自评和意见' }).click()
  await office.getByText('护边没有缺过班').waitFor()
  await office.getByRole('combobox', { name: '等次' }).selectOption({ label: '优秀' })
  await office.getByLabel('组织意见', { exact: true }).fill('护边固边走在前。')
  expect(await a11yViolations(office)).toEqual([])
  await saveScreenshot(office, 'reviews-console-opinion')
  await office.getByRole('button', { name: '保存', exact: true }).click()
  await office.getByText('已封存，查阅后方可修改').waitFor()

  // Check the print views of last year's letter and of the rectification list.
  const last = String(Number(dayOf(new Date()).slice(0, 4)) - 1)
  await office.getByLabel('评议年度').selectOption(last)
  await office.getByRole('grid', { name: '参评党员' }).locator('tbody tr', { hasText: patrolling }).click()
  await office.getByRole('button', { name: '打印反馈意见书' }).click()
  await office.getByRole('heading', { name: '民主评议党员反馈意见书' }).waitFor()
  expect(await a11yViolations(office)).toEqual([])
  const printButton = office.getByRole('button', { name: '打印', exact: true })
  await expectPrintout('console/party-life/reviews/LetterSheet.tsx', printButton, {
    has: ['民主评议党员反馈意见书', patrolling, await office.locator('.letter-sheet .prose').first().innerText()],
    pages: 1,
  })
  await office.getByRole('button', { name: '返回评议' }).click()
  await office.getByRole('region', { name: '整改事项' }).getByRole('button', { name: '打印' }).click()
  await office.getByText('上寨饮水管').waitFor()
  await office.getByRole('button', { name: '返回评议' }).waitFor()
  await expectPrintout('console/party-life/reviews/ReviewsPage.tsx', printButton, { has: [last, '上寨饮水管'], lacks: ['返回评议'] })

  // The member sees who opened his documents and why.
  await navigateInApp(member, '/me/looked-at')
  await member.getByText('填写评定意见').first().waitFor()
})
