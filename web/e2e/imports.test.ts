/** 数据导入 in the browser: an untidy roster from upload to result, and an undo from the history. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { checkCharacter } from '#rules'
import { buildWorkbook } from '../../server/test/fixtures/workbook.ts'
import { cellAt, getSheet, loadWorkbook, type Workbook } from '../../server/test/readers/workbook.ts'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterAll(() => site.close())

const identityNumber = (digits: string) => digits + checkCharacter(digits)

async function download(page: Page, button: string): Promise<Workbook> {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: button }).click()])
  return loadWorkbook(await readFile(await file.path()))
}

async function checkPage(page: Page, name: string): Promise<void> {
  await saveScreenshot(page, `console-import-${name}`)
  expect.soft(await a11yViolations(page), name).toEqual([])
}

test('an untidy roster is mapped, corrected and imported, and an earlier import is undone', { timeout: 480_000 }, async () => {
  const page = await site.openAs('杨志强', '/console/imports?kind=roster', { size: 'console' })
  const state = (text: string) => page.getByRole('status').getByText(text, { exact: true }).waitFor({ timeout: 60_000 })
  expect((await download(page, '下载模板')).sheets.map(({ name }) => name)).toEqual(['党员名册', '填写说明'])
  await checkPage(page, 'upload')

  const buffer = await buildWorkbook({
    封面: [['党员名册'], ['填报单位：金水河镇党委']],
    隔界村党支部: [
      ['姓名', '身份证号', '族别', '文化程度', '哪年入的党', '爱好'],
      ['盘文新', identityNumber('53253019810312997'), '瑶族', '高中', '2005.7', '象棋'],
      ['邓秀新', identityNumber('53253019850820996'), '瑶族', '初中', '不详', ''],
      ['李建新', '5325301990', '汉族', '大专', '2015-07-01', ''],
    ],
  })
  await page.locator('input[type=file]').setInputFiles({ name: '隔界村名册.xlsx', mimeType: 'application/octet-stream', buffer })
  await state('待匹配列')
  await page.getByLabel('“哪年入的党”的对应字段').selectOption('joinedOn')
  await page.getByText('工作表“隔界村党支部”的列：爱好').waitFor()
  await checkPage(page, 'mapping')
  await page.getByRole('button', { name: '开始校验' }).click()
  await page.getByText('部分工作表或列不会导入').waitFor()
  await page.getByRole('checkbox', { name: '我已核对' }).press('Space')
  await page.getByRole('button', { name: '开始校验' }).press('Enter')
  await state('待确认导入')

  await page.reload()
  await page.getByText('校验结果：新增 1 行，失败 2 行').waitFor()
  await page.getByText('无法识别日期“不详”').waitFor()
  await checkPage(page, 'preview')
  await page.getByRole('button', { name: '修改“隔界村党支部”第 3 行' }).press('Enter')
  const joinedOn = page.getByRole('dialog').locator('[aria-invalid=true]')
  await joinedOn.click()
  await checkPage(page, 'correction')
  await joinedOn.fill('2010-07-01')
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: '确认导入（2 行）' }).click({ timeout: 60_000 })
  await state('已导入')
  await page.getByRole('cell', { name: '532*************' }).first().waitFor()
  await checkPage(page, 'result')
  expect(cellAt(getSheet(await download(page, '下载失败行')), 'A2').value).toBe('李建新')

  await page.getByRole('row', { name: /隔界村名册\.xlsx.*新增 2 行/ }).waitFor()

  // Undo the demo's import instead of this one. Other records refer to the new members immediately, so an undo would keep them.
  await page.getByRole('link', { name: '党群活动场所统计表.csv' }).click()
  await page.getByRole('cell', { name: '县图书馆党员学习室' }).waitFor()
  await page.getByRole('button', { name: '撤销导入' }).click()
  await page.getByRole('button', { name: '确认撤销' }).click()
  await state('已撤销导入')
  await page.getByRole('row', { name: /党群活动场所统计表\.csv.*已撤销 3 行/ }).waitFor()
  await checkPage(page, 'undone')
})
