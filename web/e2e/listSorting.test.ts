/** An officer sorts a list, hides a column, and exports what the page shows. */
import { readFile } from 'node:fs/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import { type TestSite, checkPage, createTestSite } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterAll(() => site.close())

test('the order and the columns survive a reload, and the export has both', async () => {
  const page = await site.openAs('王海燕', `/console/o/${demoId('committee', '530000000000')}/questions`, { size: 'console' })
  const stems = page.locator('tr[data-id] > :first-child')
  await stems.first().waitFor()
  const usual = await stems.allTextContents()
  await page.getByRole('columnheader', { name: '题干' }).click()
  await expect.poll(() => stems.allTextContents()).not.toEqual(usual)
  const sorted = await stems.allTextContents()
  await page.getByRole('button', { name: '列设置' }).click()
  await page.getByRole('group', { name: '列设置' }).getByText('用途').click()
  await page.getByRole('columnheader', { name: '用途' }).waitFor({ state: 'detached' })
  await checkPage(page, 'list-columns')

  await page.reload()
  await expect.poll(() => stems.allTextContents()).toEqual(sorted)
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: '导出', exact: true }).click()])
  const [header, ...rows] = (await readFile(await download.path(), 'utf8')).trimEnd().split('\r\n')
  expect(header).toContain('题干')
  expect(header).not.toContain('用途')
  expect(rows.slice(0, sorted.length).map((row) => row.slice(1, 3))).toEqual(sorted.map((stem) => stem.slice(0, 2)))
  await page.getByText(`已加载 ${sorted.length} 条，共 ${rows.length} 条`).waitFor()
})
