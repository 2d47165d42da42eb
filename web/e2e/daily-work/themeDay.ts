/** A secretary takes a 主题党日 from notice to archive on the phone, and writes its record with photos while offline. */
import type { Locator, Page } from 'playwright-core'
import sharp from 'sharp'
import { expect } from 'vitest'
import { getGathering, getGatheringFile } from '#contract/party-life/meetings'
import { readObjectStore } from '../phone.ts'
import { checkPage, navigateInApp } from '../testSite.ts'
import type { County } from './county.ts'

/** Counts the secretary's taps on buttons and links, and the fields that they fill. The phone's own photo picker is not counted. */
class Effort {
  taps = 0
  fields = 0

  tap(target: Locator): Promise<void> {
    this.taps += 1
    return target.click()
  }

  type(field: Locator, text: string): Promise<void> {
    this.fields += 1
    return field.fill(text)
  }
}

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true })
const waitForState = (page: Page, hasText: string): Promise<void> => page.locator('.meeting-state', { hasText }).waitFor()
const waitForPhotos = (page: Page, count: number) => expect.poll(() => page.locator('.record-photo img').count()).toBe(count)

/** One of the demo's drawings at a camera's size. */
async function takePhoto(name: string): Promise<{ name: string; mimeType: string; buffer: Buffer }> {
  const path = `${import.meta.dirname}/../../../server/modules/party-life/meetings/demo/photos/${name}.webp`
  return { name: `${name}.jpg`, mimeType: 'image/jpeg', buffer: await sharp(path).resize(3200).jpeg().toBuffer() }
}

async function sendNotice(phone: Page, effort: Effort): Promise<void> {
  await effort.tap(phone.locator('.branch-progress').getByRole('link', { name: /主题党日/ }))
  await expect.poll(() => phone.getByLabel('主持人').locator('option:checked').textContent()).toBe('李建国')
  await effort.type(phone.getByLabel('开始时间'), '08:00')
  await checkPage(phone, 'theme-day-plan')
  await effort.tap(button(phone, '发布通知'))
  await waitForState(phone, '已通知')
}

async function recordOffline(phone: Page, effort: Effort): Promise<void> {
  await phone.context().setOffline(true)
  await effort.tap(button(phone, '填写记录'))
  await effort.tap(button(phone, '其余 5 人记为到会'))
  await button(phone, '撤销（5 人）').waitFor()
  await effort.type(phone.getByLabel('会议记录', { exact: true }), '学习防汛要求，商定值守安排，清理河道三百米。')
  const [picker] = await Promise.all([phone.waitForEvent('filechooser'), effort.tap(button(phone, '添加照片'))])
  await picker.setFiles([await takePhoto('meeting'), await takePhoto('stream')])
  await waitForPhotos(phone, 2)
  await button(phone, '添加照片').waitFor()
  await checkPage(phone, 'theme-day-record')
  await effort.tap(button(phone, '签名并保存'))
  await phone.locator('.meeting-state').waitFor()
  await phone.reload()
  await waitForPhotos(phone, 2)
  await phone.context().setOffline(false)
  await expect.poll(() => readObjectStore(phone, 'outbox'), { timeout: 60_000 }).toEqual([])
}

async function confirmAsSecondPerson(county: County, path: string): Promise<void> {
  const phone = await county.open('王秀英', path)
  await waitForPhotos(phone, 2)
  await button(phone, '确认').click()
  await button(phone.getByRole('dialog'), '确认').click()
  await waitForState(phone, '已确认')
  await phone.context().close()
}

/** 李建国 files this morning's 主题党日 of 沙河村 in 8 taps and 2 fields. The branch must have none this month. Returns its phone address. */
export async function fileThemeDay(county: County): Promise<string> {
  const phone = await county.open('李建国', '/', { offline: true })
  await phone.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
  await expect.poll(async () => (await readObjectStore(phone, 'shelf')).length).toBeGreaterThan(0)
  const effort = new Effort()
  await sendNotice(phone, effort)
  const path = new URL(phone.url()).pathname
  await recordOffline(phone, effort)
  await confirmAsSecondPerson(county, path)
  await phone.goto(new URL('/', phone.url()).href)
  await effort.tap(phone.locator('.branch-progress').getByRole('link', { name: /主题党日/ }))
  await effort.tap(button(phone, '归档'))
  await waitForState(phone, '已归档')
  expect(effort).toMatchObject({ taps: 8, fields: 2 })

  const [, , organisationId = '', gatheringId = ''] = path.split('/')
  const params = { organisationId, gatheringId }
  const organiser = await county.as('周敏')
  const record = await organiser.call(getGathering, { params })
  expect(record).toMatchObject({
    segments: [{ kind: 'THEME_DAY' }],
    place: '党员活动室',
    agenda: { length: 3 },
    hostName: '李建国',
    confirmedByName: '王秀英',
    present: 5,
    files: { length: 2 },
    altered: false,
  })
  const photo = await organiser.ask(getGatheringFile, { params: { ...params, fileId: record.files[0]?.fileId ?? '' } })
  expect((await sharp(photo.body as Buffer).metadata()).width).toBe(1600)

  // The next one starts from the list, with the same kind and time.
  await navigateInApp(phone, '/meetings?kind=THEME_DAY')
  await phone.getByRole('link', { name: '发起', exact: true }).click()
  expect(await phone.getByRole('checkbox', { name: '主题党日' }).isChecked()).toBe(true)
  await expect.poll(() => phone.getByLabel('开始时间').inputValue()).toBe('08:00')
  await phone.context().close()
  return path
}
