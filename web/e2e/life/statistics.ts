/**
 * Test steps for statistics. The branch compares its roster with the national one. In January, the township checks, locks and prints the
 * year.
 */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { getFullRosterBook } from '#contract/membership/national'
import { workbook } from '#modules/portal/papers'
import { withApproval } from '../../../server/test/drivers/approvals.ts'
import { fetchYearBalance, readSheetCells } from '../../../server/test/drivers/statistics.ts'
import type { Scenario } from './scenario.ts'

/**
 * Uploads a national roster with one different education level, one extra member and one missing member.
 * @returns the page, for screenshots
 */
export async function compareRoster(stage: Scenario): Promise<Page> {
  const [secretary, committee] = [await stage.named('李阿普', 'BRANCH_SECRETARY'), await stage.named('周丽萍', 'COMMITTEE_ADMIN')]
  const input = { params: { organisationId: stage.village.id }, purpose: '与全国系统核对' }
  const [heads = [], first = [], lacking = [], ...rest] = await readSheetCells(
    await withApproval(committee, () => secretary.call(getFullRosterBook, input)),
  )
  const rows = [first.with(5, '硕士'), ...rest, lacking.with(0, '陈远山').with(2, '530000190001010010')]
  const columns = heads.map((head, n) => ({ head, width: 20, value: (row: string[]) => row[n] ?? '' }))
  const file = { name: '全国系统名册.xlsx', mimeType: 'application/octet-stream', buffer: await workbook('名册', columns, rows, []) }

  const page = await stage.open(secretary, `/console/o/${stage.village.id}/members`, { size: 'console' })
  await page.getByRole('link', { name: '全国系统核对' }).waitFor()
  await stage.task('与全国系统核对名册', page, async () => {
    await page.getByRole('link', { name: '全国系统核对' }).click()
    await page.getByRole('button', { name: '导入全国系统名册' }).click()
    await page.locator('input[type=file]').setInputFiles(file)
    await page.getByRole('button', { name: '开始校验' }).waitFor()
    for (const checkbox of await page.getByRole('checkbox', { name: '我已核对' }).all()) await checkbox.check()
    await page.getByRole('button', { name: '开始校验' }).click()
    await page.getByRole('button', { name: /^确认导入/ }).click()
    await page.getByRole('alert').filter({ hasText: '查看差异' }).getByRole('link').click()
    await page.getByText(`一致 ${rest.length} 人，不一致 1 人，仅本平台登记 1 人，仅全国系统登记 1 人`).waitFor()
    await page.getByRole('button', { name: `按全国系统更正：${first[0]}的学历` }).click()
    await page.getByText(`一致 ${rest.length + 1} 人，不一致 0 人`).waitFor()
  })
  await page.getByRole('row', { name: /陈远山.*仅全国系统登记/ }).waitFor()
  return page
}

/**
 * Locks last year's statistics. The clock must be in January.
 * @returns the page and the text of the annual report
 */
export async function lockStatistics(stage: Scenario): Promise<{ page: Page; text: string }> {
  const year = Number(stage.today().slice(0, 4)) - 1
  const committee = await stage.named('周丽萍', 'COMMITTEE_ADMIN')
  const { beginning, changes, end, unexplained, sentence } = await fetchYearBalance(committee, stage.township, year)
  expect([beginning + changes, unexplained]).toEqual([end, 0])

  const page = await stage.open(committee, '/console/', { size: 'console' })
  await page
    .getByRole('listitem')
    .filter({ hasText: `锁定${year}年党内统计` })
    .getByText('去核对')
    .click()
  await page.getByText(sentence).waitFor()
  const women = page.getByRole('button', { name: /^女：/ })
  const count = Number(await women.textContent())
  await women.click()
  await expect
    .poll(() =>
      page
        .getByRole('complementary', { name: `${year}年 · 女` })
        .locator('tbody tr')
        .count(),
    )
    .toBe(Math.min(count, 100))
  await page.getByRole('button', { name: `锁定${year}年统计` }).click()
  await page.getByRole('button', { name: '确认锁定' }).click()
  await page.getByText('由周丽萍锁定').waitFor()
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: '打印年报' }).click()])
  const text = await stage.keepPaper('党内统计年报', await readFile(await download.path()))
  expect(text).toContain(sentence)
  expect(text).toContain('由周丽萍锁定')
  return { page, text }
}
