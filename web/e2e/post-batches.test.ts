/** The county's organisation department approves the demo's post batch on the console. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type TestSite, checkPage, createTestSite } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
}, 180_000)
afterAll(() => site.close())

test('an approver leaves out one row and grants the rest', { timeout: 600_000 }, async () => {
  const page = await site.openAs('杨志强', '/console/post-batches', { size: 'console' })
  await page.getByRole('button', { name: '导入岗位' }).waitFor()
  await checkPage(page, 'console-post-batches')
  await page.getByRole('button', { name: '审批', exact: true }).click()
  const rows = page.getByRole('grid', { name: '授岗名单' }).locator('tbody tr')
  await rows.first().getByRole('checkbox').check()
  const count = await rows.count()
  await checkPage(page, 'console-post-batch')

  await page.getByRole('button', { name: '审批通过' }).click()
  await page.getByText(`本次审批 ${count - 1} 个岗位，排除 1 个`).waitFor()
  await page.getByRole('button', { name: '确认授予' }).click()
  await expect.poll(() => rows.filter({ hasText: '已授予' }).count()).toBe(count - 1)
  expect(await rows.first().textContent()).toContain('已排除')
  await checkPage(page, 'console-post-batch-approved')
})
