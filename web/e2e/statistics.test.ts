/** A county reads its tables by unit, opens a figure and prints. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import { dayOf } from '#rules'
import { expectPrintout } from './printout.ts'
import { a11yViolations, createTestSite, saveScreenshot, type TestSite } from './testSite.ts'

let site: TestSite
beforeAll(async () => void (site = await createTestSite()))
afterAll(() => site.close())

test('a figure of a table by unit opens its names, and the printout has every table', async () => {
  const year = Number(dayOf(new Date()).slice(0, 4)) - 1
  const county = demoId('committee', '532530000000')
  const page = await site.openAs('杨志强', `/console/o/${county}/statistics?year=${year}`, { size: 'console' })
  await page.getByRole('link', { name: '分单位报表' }).click()
  await page.getByRole('combobox', { name: '报表', exact: true }).selectOption({ label: '表5 党员职业' })
  const farmers = page.getByRole('button', { name: / 农牧渔民：/ }).nth(1)
  const count = Number(await farmers.textContent())
  await farmers.click()
  const names = page.getByRole('complementary', { name: /农牧渔民$/ }).locator('tbody tr')
  await expect.poll(() => names.count()).toBe(Math.min(count, 100))
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'console-statistics-units')
  await expectPrintout('console/membership/statistics/UnitTablesView.tsx', page.getByRole('button', { name: '打印全部报表' }), {
    has: ['表5 党员职业', '金水河', ...Array.from({ length: 12 }, (_, n) => `表${n + 1}`)],
    lacks: ['打印全部报表'],
  })
  await page.emulateMedia({ media: 'print' })
  expect(await page.getByRole('heading', { name: /^表\d+ / }).count()).toBe(12)
})
