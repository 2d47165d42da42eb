/** A county head draws a grid and uploads official boundaries. The browser contacts no other host. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type TestSite, checkBothThemes, saveScreenshot, createTestSite } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
}, 180_000)
afterAll(() => site.close())

const ring = '[103.138,22.612],[103.14,22.63],[103.16,22.631],[103.163,22.611],[103.138,22.612]'
const file = { name: '边界.geojson', mimeType: 'application/geo+json', buffer: Buffer.from(`{"type":"Polygon","coordinates":[[${ring}]]}`) }

test('a grid is drawn by keyboard and mouse, and official boundaries appear with their approval number', async () => {
  const page = await site.openAs('段永平', '/console/map', { size: 'console' })
  const press = (name: string) => page.getByRole('button', { name }).click()
  for (const name of ['金水河镇', '金水河村', '绘制网格']) await press(name)
  const record = page.locator('.beside-record')
  const answers = { 名称: '新寨网格', 网格员: '李小妹', 电话: '0870-1', 监督电话: '12345', 事项清单: '环境卫生' }
  for (const [label, answer] of Object.entries(answers)) await record.getByLabel(label, { exact: true }).fill(answer)
  const [map, corners] = [record.getByRole('application'), record.getByLabel('边界', { exact: true })]
  await map.press('Enter')
  expect(await corners.inputValue(), 'the middle of the village').toBe('103.1505, 22.621')
  for (const key of ['ArrowUp', 'ArrowUp', 'Enter']) await map.press(key)
  for (const x of [150, 60]) await map.click({ position: { x, y: 150 } })
  await press('撤销上一点')
  expect(await corners.inputValue()).toMatch(/^103.1505, 22.621; 103.1505, 22.623\d*; [^;]+$/)
  await checkBothThemes(page, 'console-grid')
  await record.locator('[type=submit]').click()
  await page.locator('.map-page canvas', { hasText: '新寨网格' }).waitFor()
  await record.waitFor({ state: 'detached' })

  await press('官方边界')
  await record.getByLabel('选择 GeoJSON 文件').setInputFiles(file)
  await record.locator('[type=submit]').click()
  await record.getByText(/请输入完整的审图号/).waitFor()
  await record.getByLabel('审图号').fill('云S(2026)001号')
  await record.locator('[type=submit]').click()
  await page.getByText('审图号 云S(2026)001号').waitFor()
  await record.waitFor({ state: 'detached' })
  await press('官方边界')
  await saveScreenshot(page, 'console-map')
  await record.getByRole('button', { name: /移\s?除/ }).click()
  await page.locator('.map-approval').waitFor({ state: 'detached' })
})
