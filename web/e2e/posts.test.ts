/**
 * The security administrator finds an organisation, grants a post that needs a second approver, and ends it. The organisation's page lists
 * the same posts.
 *
 * The test was confirmed to fail when one person alone can grant a township post.
 */
import pg from 'pg'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite, showAllTasks, waitForLoaded, goToConsolePage } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
}, 180_000)
afterEach(() => site.closePages())
afterAll(() => site.close())

const rows = (page: Page) => page.locator('.rows tbody tr')
const record = (page: Page) => page.locator('.beside-record')

/** Ages all sessions so that the next sensitive action requires re-authentication. */
async function expireRecentAuth(): Promise<void> {
  const owner = new pg.Client({ connectionString: site.databaseUrl })
  await owner.connect()
  await owner.query(`update platform.session set proven_at = proven_at - interval '1 hour'`)
  await owner.end()
  site.app.services.forget()
}

async function reauthenticate(page: Page): Promise<void> {
  await page.getByRole('button', { name: '获取验证码' }).click()
  await page.locator('.proof [role=status]').waitFor()
  await page.locator('.proof [type=submit]').click()
}

test('a wide-scope post is granted by two people and ended by one after a preview', { timeout: 600_000 }, async () => {
  const page = await site.openAs('孙静', '/console', { size: 'console' })
  await waitForLoaded(page)
  expect(await (await showAllTasks(page)).locator('a[href="/console/me/agreements"]').count()).toBe(0)
  await goToConsolePage(page, '岗位管理')
  await rows(page).first().waitFor()
  await page.getByRole('combobox', { name: '党组织' }).fill('金水河镇党委')
  await page.locator('.ant-select-item-option-active', { hasText: '金水河镇党委' }).waitFor()
  await page.keyboard.press('Enter')
  await rows(page).filter({ hasText: '周丽萍' }).waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'console-posts')

  await expireRecentAuth()
  await page.getByRole('button', { name: '授予岗位' }).click()
  await record(page).getByLabel('姓名').fill('普秀英')
  await record(page).getByLabel('手机号').fill('19700000001')
  await record(page).getByLabel('岗位', { exact: true }).selectOption({ label: '党委管理员' })
  await saveScreenshot(page, 'console-posts-grant')
  expect(await a11yViolations(page)).toEqual([])
  await record(page).getByRole('button', { name: '授予岗位' }).click()
  await reauthenticate(page)
  await record(page).getByText('待复核人（组织部管理员、审批人或安全管理员）同意后办理').waitFor()
  await saveScreenshot(page, 'console-posts-waiting')
  await record(page).getByRole('link', { name: '查看进度' }).click()
  await page.getByText('待复核', { exact: true }).first().waitFor()

  // The second approver sees the pending request on the home page.
  const second = await site.openAs('杨志强', '/console', { size: 'console' })
  await (await showAllTasks(second)).locator('a[href="/console/me/agreements"]').click()
  await second.getByText(/拟由普秀英（197\*{4}0001[^）]*）担任/).waitFor()
  await saveScreenshot(second, 'console-posts-agree')
  await second.getByRole('button', { name: '同意并办理' }).click()
  await second.getByText('暂无待复核事项').waitFor()

  await page.goto(`${site.url}/console/posts/people`)
  await page.getByLabel('手机号').fill('19700000001')
  await page.keyboard.press('Enter')
  await record(page).getByText('金水河镇党委').waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await record(page).getByRole('button', { name: '终止…' }).click()
  await record(page)
    .getByText(/终止后将收回以下权限：.*登记党员/)
    .waitFor()
  await expect.poll(() => rows(page).count()).toBe(1)
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'console-posts-end')
  await record(page).getByRole('button', { name: '确认终止' }).click()
  await record(page).waitFor({ state: 'detached' })
  await page.getByRole('button', { name: '查询', exact: true }).click()
  await page.getByText('该手机号在您的管理范围内暂无岗位').waitFor()
})

test("an officer sees the organisation's posts on its page", { timeout: 600_000 }, async () => {
  const page = await site.openAs('李阿普', '/console', { size: 'console' })
  await goToConsolePage(page, '党组织概况')
  const part = page.getByRole('region', { name: '岗位', exact: true })
  await part.getByRole('button', { name: '终止白云芬的支部记录人岗位' }).click()
  await part.getByText(/^确定终止白云芬在/).waitFor()
  expect(await part.getByRole('button', { name: /^终止(李阿普|.*的党员岗位)/ }).count()).toBe(0)
  await waitForLoaded(page)
  expect(await a11yViolations(page)).toEqual([])
  await part.scrollIntoViewIfNeeded()
  await saveScreenshot(page, 'console-organisation-posts')
  await part.getByRole('button', { name: '确认终止' }).click()
  await part.getByText('白云芬').first().waitFor()
  await expect.poll(() => part.getByRole('cell', { name: '支部记录人' }).count()).toBe(0)
})

test('the posts page works in the dark theme and in a narrow window', { timeout: 600_000 }, async () => {
  const dark = await site.openAs('孙静', '/console/posts', { size: 'console', theme: 'dark' })
  await rows(dark).filter({ hasText: '吴凯' }).click()
  await record(dark).getByRole('button', { name: '终止…' }).click()
  expect(await a11yViolations(dark)).toEqual([])
  await saveScreenshot(dark, 'console-posts-dark')
  const narrow = await site.openAs('孙静', '/console/posts/people', { size: 'console' })
  await narrow.setViewportSize({ width: 900, height: 800 })
  await narrow.getByLabel('手机号').fill('19900000001')
  await narrow.keyboard.press('Enter')
  await rows(narrow).first().waitFor()
  await rows(narrow).first().click()
  await record(narrow).waitFor()
  await saveScreenshot(narrow, 'console-posts-narrow')
})

// Regression checks: a member can be transferred, the branch stops listing him, and the new secretary's post is requested and announced.
test('after the secretary transfers out, the successor receives the post in three steps', { timeout: 600_000 }, async () => {
  const branch = demoId('branch', '隔界村')
  const phone = await site.openAs('盘文亮', '/', { size: 'phone' })
  await phone.getByText('隔界村党支部').first().waitFor()
  const town = await site.openAs('周丽萍', `/console/o/${branch}/members?q=李阿普`, { size: 'console' })
  await rows(town).filter({ hasText: '李阿普' }).click()
  await record(town).getByRole('button', { name: '转接组织关系' }).click()
  await record(town).getByText('李阿普现任隔界村党支部书记').waitFor()
  await record(town).getByLabel('接收支部').fill('普角村第一党支部')
  await town.locator('.ant-select-item-option-active', { hasText: '普角村第一党支部' }).waitFor()
  await town.keyboard.press('Enter')
  await waitForLoaded(town)
  expect(await a11yViolations(town)).toEqual([])
  await saveScreenshot(town, 'console-transfer')
  await record(town).getByRole('button', { name: '转接', exact: true }).click()
  await record(town).locator('p.quiet', { hasText: '普角村第一党支部' }).waitFor()

  await town.goto(`${site.url}/console/o/${branch}`)
  await town.getByText('书记空缺').waitFor()
  await town.goto(`${site.url}/console/o/${branch}/changes?new=TERM`)
  await record(town).getByLabel('文号').fill('金水河党发〔2026〕33号')
  await record(town).getByRole('button', { name: '添加班子成员' }).click()
  const seat = record(town).locator('.seat-line').last()
  await seat.getByLabel('职务').selectOption('书记')
  await seat.getByRole('combobox', { name: '姓名' }).fill('盘文亮')
  await town.locator('.ant-select-item-option-active', { hasText: '盘文亮' }).waitFor()
  await town.keyboard.press('Enter')
  await record(town).getByRole('button', { name: '办理生效' }).click()
  await record(town).getByRole('button', { name: '确认生效' }).click()
  await rows(town).filter({ hasText: '33号' }).waitFor()
  await town.goto(`${site.url}/console/o/${branch}`)
  await town.getByText('盘文亮已登记为书记，待安全管理员').scrollIntoViewIfNeeded()
  expect(await a11yViolations(town)).toEqual([])
  await saveScreenshot(town, 'console-secretary-asked')

  const securityAdmin = await site.openAs('孙静', '/console/me/agreements', { size: 'console' })
  await securityAdmin.getByText(/^授予盘文亮（199\*{4}0004）隔界村党支部的支部书记岗位/).waitFor()
  await saveScreenshot(securityAdmin, 'console-secretary-agree')
  await securityAdmin.getByRole('button', { name: '同意并办理' }).click()
  await securityAdmin.getByText('暂无待复核事项').waitFor()

  // An app that is already open switches to the new post and offers its first step, without a reload.
  const tabs = phone.getByRole('navigation', { name: '主导航' })
  await tabs.getByRole('link', { name: '党务' }).click()
  await tabs.getByRole('link', { name: '首页' }).click()
  await expect.poll(() => phone.locator('.post-line option:checked').textContent()).toContain('书记')
  await phone.getByRole('region', { name: '待办事项' }).getByRole('link', { name: /^全部/ }).click()
  await phone.getByText('您已担任隔界村党支部的支部书记').first().waitFor()
  expect(await a11yViolations(phone)).toEqual([])
  await saveScreenshot(phone, 'mobile-new-secretary')
})
