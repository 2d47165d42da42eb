/** Acting from a list: reminders of duties, and a bulk edit of the roster. */
import { readFile } from 'node:fs/promises'
import { expect } from 'vitest'
import { listNotifications } from '#contract/portal/notifications'
import { checkPage } from '../testSite.ts'
import type { County } from './county.ts'

/** The county reminds all three branches from 工作台; the township then tries the same. @returns the county's clicks */
export async function remindBranches(county: County): Promise<number> {
  const page = await county.open('周敏', '/console')
  await page.evaluate(() =>
    document.addEventListener('pointerup', () => (sessionStorage['clicks'] = Number(sessionStorage['clicks'] ?? 0) + 1)),
  )
  await page.getByRole('link', { name: '督办提醒' }).click()
  await page.getByRole('button', { name: /^选择全部/ }).click()
  const rows = page.locator('.rows tr[data-id]')
  await page.getByText(`已选 ${await rows.count()} 条`).waitFor()
  await page.getByRole('button', { name: '发送提醒' }).click()
  await page.getByText(/已提醒 3 个党组织.*跳过 0 项/).waitFor()
  const clicks = await page.evaluate(() => Number(sessionStorage['clicks']))
  expect(clicks).toBe(3)
  await page.getByRole('dialog').getByRole('button', { name: '完成' }).click()
  await rows.first().getByText('蓝田县委（周敏）').waitFor()
  await checkPage(page, 'remind-list')

  const town = await county.open('罗组委', '/console')
  await town.getByRole('link', { name: '督办提醒' }).click()
  await town.getByRole('checkbox', { name: '全选本页' }).check()
  await town.getByRole('button', { name: '发送提醒' }).click()
  await town.getByText('已提醒 0 个党组织').waitFor()
  await town.getByRole('row', { name: /沙河村党支部 主题党日 2026年8月.*此前已提醒.*周敏/ }).waitFor()
  await checkPage(town, 'remind-result')
  return clicks
}

/** After `remindBranches`, 李建国 has one notification and one task for August's 主题党日, whose button starts it. */
export async function seeOneReminder(county: County): Promise<void> {
  const { items } = await (await county.as('李建国')).call(listNotifications)
  const reminders = items.filter(({ kind, title }) => kind === 'duties.reminder' && title.zh.includes('主题党日'))
  // July's is overdue, and August's is still open.
  expect(reminders.map(({ body }) => /\d+月/.exec(body.zh)?.[0] ?? '').toSorted()).toEqual(['7月', '8月'])
  const phone = await county.open('李建国', '/')
  await phone.getByText('蓝田县委（周敏）提醒办理').first().waitFor()
  await checkPage(phone, 'remind-phone-home')
  await phone.locator('a[href="/tasks"]').first().click()
  const task = phone.locator('article.card', { has: phone.getByRole('heading', { name: /8月.*主题党日/ }) })
  await task.getByText('蓝田县委（周敏）提醒办理').waitFor()
  expect(await task.count()).toBe(1)
  await checkPage(phone, 'remind-phone-tasks')
  await task.getByRole('link').click()
  await phone.waitForURL(/\/meetings\/plan\?kind=THEME_DAY/)
}

/** The township exports two ticked members, changes their occupation and undoes that. */
export async function editRosterAndUndo(county: County): Promise<void> {
  const page = await county.open('罗组委', `/console/o/${(await county.node('洩湖镇党委')).id}/members`)
  const press = (name: string): Promise<void> => page.getByRole('button', { name }).click()
  await page.getByRole('checkbox', { name: '选择张德福' }).check()
  await page.getByRole('row', { name: '冯卫东' }).press('Space')
  await checkPage(page, 'remind-roster')
  const [download] = await Promise.all([page.waitForEvent('download'), press('导出所选')])
  const lines = (await readFile(await download.path(), 'utf8')).trim().split('\r\n')
  expect(lines.slice(1)).toEqual([expect.stringContaining('冯卫东'), expect.stringContaining('张德福')])
  await press('批量修改')
  await page.getByLabel('新内容').fill('护林员')
  await checkPage(page, 'remind-roster-form')
  await press('预览修改')
  await page.getByRole('row', { name: /张德福.*护林员.*待修改/ }).waitFor()
  await checkPage(page, 'remind-roster-preview')
  await press('确认修改')
  await page.getByText('已修改 2 人的工作岗位').waitFor()
  await press('完成')
  await page.locator('a', { hasText: '工作台' }).first().click()
  await page.getByRole('link', { name: '督办提醒' }).waitFor()
  await page.goBack()
  await press('查看上次修改')
  await press('撤销修改')
  await page.getByText('已恢复 2 人的工作岗位，跳过 0 人').waitFor()
}
