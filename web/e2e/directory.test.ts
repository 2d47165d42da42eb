/** The top administrator maintains agencies and items on the console. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { type TestSite, checkPage, createTestSite } from './testSite.ts'

let site: TestSite

beforeAll(async () => {
  site = await createTestSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

test('the directory shows who stands in for an office without staff, and an agency is renamed and added', async () => {
  const page = await site.openAs('王海燕', `/console/directory?q=${encodeURIComponent('金平县')}`, { size: 'console' })
  const row = page.getByRole('row', { name: /金平县自然资源局/ })
  expect(await row.innerText()).toMatch(/由金平县.+代办/)
  await checkPage(page, 'directory')
  await row.getByText('金平县自然资源局').click()
  await page.getByLabel('机构名称').fill('金平县规划局')
  await checkPage(page, 'directory-edit')
  // Saving ends only when the open agency has been read again; the next form is opened before that.
  const reread = Promise.withResolvers<void>()
  await page.route(/\/api\/.*[?&]id=/, (route) => reread.promise.then(() => route.continue()))
  await page.getByRole('button', { name: '保存' }).click()
  await page.getByRole('row', { name: /金平县规划局/ }).waitFor()

  await page.getByRole('button', { name: '新增机构' }).click()
  reread.resolve()
  await page.getByLabel('机构名称').fill('金平县气象局')
  await page.getByLabel('所在地区').fill('金平县')
  await page.getByTitle('红河州 金平县').click()
  await page.getByRole('button', { name: '保存' }).click()
  await page.getByRole('row', { name: /金平县气象局/ }).waitFor()

  await page.getByRole('button', { name: '行政区划' }).click()
  await page.getByLabel('区划代码').fill('532530102299')
  await page.getByLabel('新名称').fill('金平县安置社区')
  await checkPage(page, 'directory-area')
  await page.getByRole('button', { name: '保存' }).click()
  await page.getByRole('row', { name: /安置社区便民服务站/ }).waitFor()

  await page.getByRole('button', { name: '服务范围' }).click()
  await page.getByLabel('西界（东经）').fill('97.5')
  await page.getByRole('button', { name: '保存' }).click()
  await page.getByLabel('西界（东经）').waitFor({ state: 'detached' })
})

test('an item is added and changed, and the catalogue is confirmed', async () => {
  const page = await site.openAs('王海燕', `/console/items?q=${encodeURIComponent('农具借用')}`, { size: 'console' })
  await page.getByRole('button', { name: '新增事项' }).click()
  await page.getByLabel('事项名称').fill('农具借用')
  await page.getByLabel('申请材料（选填）').fill('借用申请')
  await checkPage(page, 'items-add')
  await page.getByRole('button', { name: '保存' }).click()
  await page.getByRole('button', { name: '编辑事项' }).click()
  await page.getByLabel('即办件（当场办结）').check()
  await page.getByRole('button', { name: '保存' }).click()
  await page.getByText(/删除承诺时限/).waitFor()
  await expect.poll(() => page.getByRole('row', { name: /农具借用/ }).count()).toBe(1)
  await checkPage(page, 'items')
  const confirm = page.getByRole('button', { name: '确认目录' })
  await confirm.click()
  await confirm.waitFor({ state: 'detached' })
})
