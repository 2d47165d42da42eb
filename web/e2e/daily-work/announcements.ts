/** 通知公告 in the daily-work story. Call the steps in this order. */
import { readFile } from 'node:fs/promises'
import { expect } from 'vitest'
import { listNotifications } from '#contract/portal/notifications'
import { readObjectStore } from '../phone.ts'
import { checkPage } from '../testSite.ts'
import type { County } from './county.ts'

const title = '关于开展防汛排查的通知'
const text = '请各支部组织党员排查河道和低洼住房，发现隐患及时报告。'
const attachment = '排查要点.pdf'

/** The county chooses the township in the tree, and sends its branches a notice with an attachment. */
export async function sendAnnouncement(county: County): Promise<void> {
  const page = await county.open('周敏', '/console/announcements')
  await page.getByRole('button', { name: '新建通知' }).click()
  await page.getByLabel('标题').fill(title)
  await page.getByLabel('正文').fill(text)
  // Enter must not send it.
  await page.getByLabel('标题').press('Enter')
  await page.locator('input[type=file]').setInputFiles({ name: attachment, mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.4') })
  await page.getByRole('button', { name: attachment }).waitFor()
  await page.getByRole('combobox', { name: '接收组织' }).click()
  await page.getByRole('tree').getByText('洩湖镇党委').click()
  await page.keyboard.press('Escape')
  await page.getByText('将发送至 4 个组织').waitFor()
  await page.getByRole('group', { name: '接收岗位' }).getByText('党委管理员').click()
  await page.getByText('将发送至 3 个组织').waitFor()
  await checkPage(page, 'announcement-form')
  await page.getByLabel('正文').press('Control+s')
  await page.getByRole('button', { name: '编辑通知' }).click()
  await page.getByRole('button', { name: '发布通知' }).click()
  await page.getByRole('row', { name: /沙河村党支部.*待签收/ }).waitFor()
  await county.closePages()
}

/** A secretary opens the notice for the first time and signs without a network, then reads its attachment and passes it down. */
export async function signAnnouncementOnPhone(county: County): Promise<void> {
  const page = await county.open('李建国', '/announcements', { offline: true })
  await page.getByRole('link', { name: title }).waitFor()
  await checkPage(page, 'announcement-phone-list')
  await expect.poll(async () => JSON.stringify(await readObjectStore(page, 'words')), { timeout: 60_000 }).toContain('asOf')
  await page.evaluate(() => navigator.serviceWorker.ready)
  await page.context().setOffline(true)
  await page.getByRole('link', { name: title }).click()
  await page.getByText(text).waitFor()
  await checkPage(page, 'announcement-phone')
  await page.getByRole('button', { name: '签收通知' }).click()
  await page.getByText('签收已保存在本机').waitFor()
  await page.context().setOffline(false)
  await page.getByText(/李建国已于.*签收/).waitFor()
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: attachment }).click()])
  expect(download.suggestedFilename()).toBe(attachment)
  await page.getByRole('button', { name: '转发给党员' }).click()
  await page.getByRole('button', { name: '确认转发' }).click()
  await page.getByRole('button', { name: '撤回转发' }).waitFor()
  await county.closePages()
}

/** The county sees the signature, exports the two other branches and reminds them. */
export async function remindUnsignedBranches(county: County): Promise<void> {
  // Without SMS, a secretary who has never signed in is listed as not activated, and is not counted as reminded.
  for (const name of ['吴天明', '杨建平'] as const) await county.as(name)
  const page = await county.open('周敏', '/console/announcements')
  await page.getByText('已签收 1 个，共 3 个').click()
  await page.getByRole('button', { name: '提醒签收' }).click()
  await page.getByText('已提醒 2 个组织').waitFor()
  await checkPage(page, 'announcement-receipts')
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: '导出' }).click()])
  const csv = await readFile(await download.path(), 'utf8')
  expect(['沙河村', '漫道村', '麻坡村'].filter((name) => csv.includes(name))).toEqual(['漫道村', '麻坡村'])
  const { items } = await (await county.as('吴天明')).call(listNotifications)
  expect(items.map((item) => item.title.zh).filter((each) => each.includes(title))).toEqual([`签收提醒：${title}`])
  await county.closePages()
}
