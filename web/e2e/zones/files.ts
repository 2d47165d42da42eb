/**
 * Test steps in which a personnel officer creates a cadre file from the roster, adds an education record and downloads the approval form.
 */
import { readFile } from 'node:fs/promises'
import { expect } from 'vitest'
import type { TestZones } from './testZones.ts'

/**
 * @param name a member who is on an imported roster and has no file yet
 * @returns the IDs of the new file and its office
 */
export async function openFileFromRoster({ inner, office }: TestZones, name: string) {
  const page = await inner.open(await inner.named('陈思远', 'PERSONNEL_OFFICER'), '/console/files', { size: 'console' })
  await page.getByRole('button', { name: '档案维护和审核' }).click()
  await page.getByRole('button', { name: '建立档案' }).click()
  await page.getByRole('combobox', { name: '关联党员' }).fill(name)
  await page.locator('.ant-select-item-option', { hasText: name }).first().click()
  await page.getByRole('button', { name: '从名册建档' }).click()
  // The roster's data is prefilled.
  await page.getByRole('region', { name: '基本情况' }).getByText('出生日期').waitFor()

  const education = page.getByRole('region', { name: '学历学位' })
  await education.getByRole('button', { name: '＋学历学位' }).click()
  await education.getByRole('radio', { name: '全日制教育' }).check()
  await education.getByLabel('学历', { exact: true }).fill('大学')
  await education.getByLabel('毕业院校系及专业').fill('云南民族大学行政管理专业')
  await education.getByLabel('开始日期').fill('2008-09-01')
  await education.getByLabel('结束日期').fill('2012-07-01')
  await education.getByRole('button', { name: /保\s*存/ }).click()
  await education.getByText('2008.09.01 – 2012.07.01').waitFor()

  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'PDF' }).click()])
  const text = await inner.keepPaper('干部任免审批表', await readFile(await download.path()))
  expect(text).toContain(`姓名${name}`)
  expect(text).toContain('2008.09--2012.07云南民族大学行政管理专业学习')
  expect(text).toMatch(/陈思远\d{4}-\d\d-\d\d/)
  const cadreId = new URL(page.url()).searchParams.get('cadre') ?? ''
  await page.context().close()
  return { organisationId: office.id, cadreId }
}
