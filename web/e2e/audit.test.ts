/**
 * The auditor reads the audit log in the console by keyboard, and detects a row that was changed directly in the database.
 *
 * The test was confirmed to fail when the row is left unchanged.
 */
import pg from 'pg'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { expectPrintout } from './printout.ts'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite, waitForLoaded, goToConsolePage } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
}, 180_000)
afterEach(() => site.closePages())
afterAll(() => site.close())

const rows = (page: Page) => page.locator('.rows tbody tr')

async function queryAsOwner(query: string): Promise<void> {
  const owner = new pg.Client({ connectionString: site.databaseUrl })
  await owner.connect()
  await owner.query(query)
  await owner.end()
}

test('the auditor finds who opened a member record and detects tampering in the database', { timeout: 600_000 }, async () => {
  const secretary = await site.openAs('李阿普', '/console', { size: 'console' })
  await goToConsolePage(secretary, '党员')
  await rows(secretary).nth(2).click()
  await secretary.locator('.member-name').waitFor()
  await secretary.context().close()

  const page = await site.openAs('吴凯', '/console', { size: 'console' })
  await goToConsolePage(page, '审计记录')
  await rows(page).first().waitFor()
  await page.getByRole('searchbox', { name: '操作人' }).fill('李阿普')
  await page.keyboard.press('Enter')
  await expect.poll(() => rows(page).filter({ hasNotText: '李阿普' }).count()).toBe(0)
  await waitForLoaded(page)
  const opened = rows(page).filter({ hasText: '查看党员信息' }).first()
  await opened.focus()
  await page.keyboard.press('Enter')
  await page.locator('.beside-record').getByText('members.getMember').waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'console-audit')
  // Closing the pane with its button also returns focus to the row.
  await page.locator('.beside-record').getByRole('button', { name: '关闭' }).click()
  await page.locator('.beside-record').waitFor({ state: 'detached' })
  await expect.poll(() => opened.evaluate((row) => row === document.activeElement)).toBe(true)

  // The printout shows the filters and who printed it.
  await page.emulateMedia({ media: 'print' })
  await page.getByText('时间：最早 至 当前').waitFor()
  await page.getByText('筛选条件：操作人 李阿普').waitFor()
  await page.getByText(/^打印人：吴凯/).waitFor()
  await saveScreenshot(page, 'console-audit-print')
  await page.emulateMedia({ media: 'screen' })

  await page.getByRole('link', { name: '审计见证' }).click()
  await page.getByText('见证服务在线').waitFor()
  await page.getByText('暂无校验记录').waitFor()
  await page.getByRole('button', { name: '立即校验' }).click()
  await page.getByText(/未发现异常/).waitFor()
  await page.getByRole('button', { name: '打印' }).waitFor()
  await expectPrintout('console/portal/identity/audit/WitnessPart.tsx', page.getByRole('button', { name: '打印' }), {
    has: ['未发现异常', ...(await page.locator('.facts code').allInnerTexts())],
  })

  await queryAsOwner(`update platform.audit set actor_name = '别人' where operation = 'members.getMember' and actor_name = '李阿普'`)
  // The button ignores clicks while verification runs.
  await page.locator('.ant-btn-loading').waitFor({ state: 'detached' })
  await page.getByRole('button', { name: '立即校验' }).click()
  await page.getByText(/处异常/).waitFor()
  await page.getByText('内容被篡改').first().click()
  await page.getByText('系直接修改数据库所致').first().waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'console-audit-witness')
  await page.locator('.witness-report details a').first().click()
  await page.locator('.beside-record').getByText('别人').waitFor()
  await page.context().close()

  const dark = await site.openAs('吴凯', '/console/audit/witness', { size: 'console', theme: 'dark' })
  await dark.getByText(/处异常/).waitFor()
  await saveScreenshot(dark, 'console-audit-witness-dark')
  await dark.goto(`${site.url}/console/audit?person=${encodeURIComponent('谁也不是')}`)
  await dark.getByText('暂无符合条件的记录').waitFor()
  await dark.goto(`${site.url}/console/audit`)
  await rows(dark).first().waitFor()
  expect(await a11yViolations(dark)).toEqual([])
  await saveScreenshot(dark, 'console-audit-dark')
})
