/** The data centre as its users see it: a question in words, pinned and exported; the dashboards; a quality finding; a form and a request. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { sql, transact } from '#platform'
import { readSheetCells } from '../../server/test/drivers/statistics.ts'
import { buildWorkbook } from '../../server/test/fixtures/workbook.ts'
import {
  a11yViolations,
  checkBothThemes,
  createTestSite,
  goToConsolePage,
  saveScreenshot,
  type TestSite,
  waitForLoaded,
  showAllTasks,
} from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
  // The demo's copy has all facts. The first question must wait for its own, as on a new installation.
  await transact(site.app.jobsPool, (ctx) => ctx.query(sql`delete from analytics.dataset where key = 'members'`))
})
afterEach(() => site.closePages())
afterAll(() => site.close())

const openConsole = (name: string, path: string) => site.openAs(name, `/console${path}`, { size: 'console' })

async function download(page: Page, button: string): Promise<Buffer> {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: button }).click()])
  return readFile(await file.path())
}

/** Waits until every answer has arrived and every chart is drawn. The first question about a subject builds its facts. */
async function waitForAnswers(page: Page): Promise<void> {
  await page.locator('.answer-chart').first().waitFor()
  await expect.poll(() => page.locator('[data-state=loading], [aria-busy=true], .answer-chart:empty').count(), { timeout: 300_000 }).toBe(0)
}

async function checkPage(page: Page, name: string): Promise<void> {
  await waitForLoaded(page)
  expect.soft(await a11yViolations(page), name).toEqual([])
  await saveScreenshot(page, `analytics-${name}`)
}

test(
  'an official asks for members under 35 by township against last year, opens a figure, exports it and pins it',
  { timeout: 600_000 },
  async () => {
    const page = await openConsole('杨志强', '/analysis')
    await page.getByRole('searchbox', { name: '用一句话查询' }).fill('今年各乡镇不满35岁的党员，与去年相比，戴眼镜')
    await page.keyboard.press('Enter')
    await page.getByText('无法按“戴眼镜”统计').waitFor()
    await page.getByRole('button', { name: '今年各乡镇党员数（不满35岁，同比）' }).click()
    await page.getByText('年龄：34岁及以下').first().waitFor()
    const row = page.getByRole('row', { name: /金水河镇党委/ })
    // The first question about a subject builds its facts.
    await row.getByText(/同比 ([+−]\d|(基本)?持平)/).waitFor({ timeout: 300_000 })
    const { count } = await transact(site.app.jobsPool, (ctx) =>
      ctx.get(sql<{ count: number }>`
      select count(*)::int from members.member m join organisations.organisation o on starts_with(m.path, o.path)
      where o.short_name = '金水河镇党委' and m.membership = 'NORMAL' and m.left_on is null and m.born_on >= date_trunc('month', platform.today()) + interval '1 month - 35 years'`),
    )
    expect(await row.locator('.answer-figure').textContent()).toBe(String(count))
    await checkBothThemes(page, 'analytics-answer')

    expect((await readSheetCells(await download(page, '导出 Excel'))).find(([name]) => name === '金水河镇党委')?.[1]).toBe(String(count))
    await page.getByText('柱状图').click()
    await waitForAnswers(page)
    const picture = await download(page, '导出图片')
    expect([picture.toString('latin1', 1, 4), picture.readUInt32BE(16)]).toEqual(['PNG', 2400])

    await page.getByRole('button', { name: '保存分析' }).click()
    const dialog = page.getByRole('dialog')
    await dialog.getByLabel('名称').fill('各乡镇青年党员')
    await dialog.getByLabel('共享范围').selectOption({ label: '本单位及下级单位' })
    await dialog.getByLabel('固定到我的看板').check()
    await dialog.getByLabel('固定到本单位大屏').check()
    await checkPage(page, 'save')
    await dialog.getByRole('button', { name: '保存分析' }).click()
    await page.getByRole('heading', { name: '各乡镇青年党员', level: 2 }).waitFor()

    await row.locator('.answer-figure').click()
    await dialog.getByText('党员基本信息').waitFor()
    await dialog.getByRole('link', { name: '查看明细' }).waitFor()
    await checkPage(page, 'figure')
    await dialog.getByRole('link', { name: '查看明细' }).click()
    await page
      .getByRole('status')
      .filter({ hasText: new RegExp(`(^|\\D)${count}\\D`) })
      .waitFor()

    await goToConsolePage(page, '数据总览')
    await page
      .getByRole('region', { name: '我的看板' })
      .getByRole('img', { name: /金水河镇党委/ })
      .waitFor()
    await waitForAnswers(page)
    await checkPage(page, 'overview')
    const screen = await site.openAs('杨志强', '/screen/analyses', { size: 'screen', theme: 'dark' })
    await screen
      .getByRole('region', { name: '各乡镇青年党员' })
      .getByRole('img', { name: /金水河镇党委/ })
      .waitFor()
    await waitForAnswers(screen)
    await checkPage(screen, 'screen')

    // A township opens the same analysis and gets its own figure.
    const township = await openConsole('周丽萍', '/analyses')
    await township.getByText('各乡镇青年党员').click()
    await township.getByRole('link', { name: '打开分析' }).click()
    await township.locator('.pivot-total').waitFor()
    expect(await township.locator('.answer-figure').allTextContents()).toEqual([String(count), String(count)])
  },
)

test('a subject’s dashboard drills from the province to a village', async () => {
  const page = await openConsole('王海燕', '/subjects?subject=meetings&period=LAST_12_MONTHS')
  await waitForAnswers(page)
  await checkPage(page, 'subject')
  for (const name of ['红河州委', '金平县委', '金水河镇党委', '金水河村党总支', '隔界村党支部'])
    await page.locator('.pivot').getByRole('button', { name }).click()
  await page.getByRole('navigation', { name: '统计范围' }).locator('b', { hasText: '隔界村党支部' }).waitFor()
  expect(new URL(page.url()).searchParams.get('subject')).toBe('meetings')
  await page.goBack()
  await page.goBack()
  await page.getByRole('link', { name: '便民服务' }).last().click()
  await page
    .getByRole('navigation', { name: '统计范围' })
    .locator('b', { hasText: /^金水河镇$/ })
    .waitFor()
})

test('a secretary fixes a quality finding from the task, and the finding closes', async () => {
  const page = await openConsole('李阿普', '/')
  const task = (await showAllTasks(page))
    .locator('li')
    .filter({ hasText: /核实整改 \d+ 条数据问题/ })
    .last()
  await task.getByRole('link').first().click()
  const finding = page.getByRole('row', { name: /党员缺少家庭住址/ }).first()
  const name = (await finding.locator('b').textContent()) ?? ''
  await finding.click()
  await checkPage(page, 'quality')
  await page.getByRole('link', { name: '去更正记录' }).click()
  await page.getByRole('button', { name: /^修\s?改$/ }).click()
  await page.getByRole('button', { name: '继续修改' }).click()
  await page.getByLabel('家庭住址').fill('隔界村一组')
  await page.keyboard.press('Control+s')
  await page.getByRole('definition').filter({ hasText: '隔界村一组' }).waitFor()
  const isOpen = () =>
    transact(site.app.jobsPool, (ctx) =>
      ctx.query(sql`select from quality.finding where name = ${name} and rule = 'members.noAddress' and path <> '' and state = 'OPEN'
    and organisation_id = (select id from organisations.organisation where short_name = '隔界村党支部')`),
    )
  await expect.poll(isOpen).toEqual([])
  await goToConsolePage(page, '数据质量')
  await page.getByRole('button', { name: /党员缺少家庭住址.*已整改 1 条/ }).waitFor()
})

test('a county uploads its form, asks the townships only for the rest, and downloads it filled', async () => {
  const file = await buildWorkbook({ 表: [['单位', '党员总数', '太阳能路灯盏数']] })
  const page = await openConsole('杨志强', '/report-forms')
  await page.locator('input[type=file]').setInputFiles({ name: '路灯统计表.xlsx', mimeType: 'application/octet-stream', buffer: file })
  expect(await page.getByLabel('B 列指标').inputValue()).toBe('members.members')
  await checkPage(page, 'bindings')
  await page.getByRole('button', { name: '保存模板' }).click()
  await page.getByRole('button', { name: '发起填报' }).click()
  await page.getByLabel('依据和用途').fill('编制明年亮化计划')
  await page.getByRole('button', { name: '提交审核' }).click()
  const casePath = await page.getByRole('link', { name: '审核或停止报送' }).getAttribute('href')

  const head = await site.openAs('曹瑞芳', casePath ?? '', { size: 'console' })
  await head.getByRole('button', { name: '同意下发' }).first().click()
  await head.getByText('已下发').filter({ visible: true }).first().waitFor()

  const phone = await site.openAs('周丽萍', '/tasks')
  await phone.locator('a[href^="/figure-requests/"]').first().click()
  await phone.getByLabel('太阳能路灯盏数').fill('３６')
  await phone.getByRole('button', { name: '提交数据' }).click()
  await phone.getByText('已报送').waitFor()
  await checkPage(phone, 'reply')

  await page.reload()
  await page.getByText(/已报 1 个/).waitFor()
  await checkPage(page, 'request')
  const rows = await readSheetCells(await download(page, '下载汇总表'))
  expect([rows.find(([name]) => name === '金水河镇党委'), rows.at(-1)?.[2]]).toEqual([
    ['金水河镇党委', expect.stringMatching(/^\d+$/), '36'],
    '36',
  ])
})
