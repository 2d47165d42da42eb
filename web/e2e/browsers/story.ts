/** The steps of the story in Firefox and WebKit. The recorder of 隔界村 takes all of them. */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import sharp from 'sharp'
import { expect } from 'vitest'
import { putAttendance } from '#contract/party-life/attendance'
import { getGathering, putGathering, startGathering } from '#contract/party-life/meetings'
import { putRecord } from '#contract/party-life/record'
import { demoId } from '#modules/directory/organisations'
import { type App, sql, transact } from '#platform'
import { addDays, dayOf } from '#rules'
import type { Person } from '../../../server/test/harness/person.ts'
import type { FaultProxy } from '../faultProxy.ts'
import { expectPdfText } from '../printout.ts'
import type { Tab } from './tab.ts'

export interface Scene {
  app: App
  /** The same user through the API. */
  recorder: Person
  tab: Tab
  line: FaultProxy
  /** Takes the photo. */
  folder: string
}

const organisationId = demoId('branch', '隔界村')

async function planThemeDay(recorder: Person, plannedStart: string): Promise<{ organisationId: string; gatheringId: string }> {
  const params = { organisationId, gatheringId: randomUUID() }
  const segments = [{ id: randomUUID(), kind: 'THEME_DAY' as const }]
  await recorder.call(putGathering, { params, body: { title: '修水渠', segments, mode: 'ONSITE', place: '活动室', plannedStart } })
  return params
}

/** @returns the ID of yesterday's meeting, whose record lacks only a photo */
export async function holdMeeting({ recorder }: Scene): Promise<string> {
  const day = addDays(dayOf(new Date()), -1)
  const [actualStart, actualEnd] = [`${day}T19:30:00+08:00`, `${day}T20:30:00+08:00`]
  const params = await planThemeDay(recorder, actualStart)
  const { roster } = await recorder.call(startGathering, { params, body: { at: actualStart } })
  const rows = roster.map(({ memberId }) => ({ memberId, state: 'PRESENT_ONSITE' as const, deviceAt: actualStart }))
  await recorder.call(putAttendance, { params, body: { rows } })
  const { version } = await recorder.call(getGathering, { params })
  const hostId = roster[0]?.memberId ?? ''
  await recorder.call(putRecord, { params, body: { actualStart, actualEnd, hostId, agenda: [], minutes: '先修上段。', version } })
  return params.gatheringId
}

export async function signIn({ tab }: Scene): Promise<void> {
  await tab.open('/sign-in')
  // The app is downloaded for offline use first, so that no later step competes with that.
  await tab.waitUntil(() => navigator.serviceWorker.controller !== null)
  // The demo follows the browser's language, and WebKit takes that from an installed locale.
  if (await tab.evaluate(() => !navigator.language.startsWith('zh'))) {
    await tab.evaluate(() => localStorage.setItem('yigongli.language', 'zh'))
    await tab.open('/sign-in')
  }
  await tab.fill('手机号', '19900000002')
  await tab.click('获取验证码')
  // The demo shows the code and fills it in.
  await tab.waitUntil(() => [...document.querySelectorAll('[role=status]')].some(({ textContent }) => /\d{6}/.test(textContent)))
  await tab.click('登录', 'form button')
  await tab.waitUntil(() => document.querySelector('.tabs') !== null)
}

/** A JPEG that was taken in 彝人古镇社区. @returns its path */
async function takePhoto(folder: string): Promise<string> {
  const path = join(folder, 'photo.jpg')
  const place = { GPSLatitudeRef: 'N', GPSLatitude: '25/1 3/1 22/1', GPSLongitudeRef: 'E', GPSLongitude: '101/1 30/1 58/1' }
  await sharp({ create: { width: 800, height: 600, channels: 3, background: '#8c5a3c' } })
    .withExif({ IFD3: place })
    .toFile(path)
  return path
}

/** The outbox and the reports keep their photos in different stores, so the user writes to both. Each write must outlast a restart. */
export async function writeOffline({ app, recorder, tab, line, folder }: Scene, gatheringId: string): Promise<void> {
  const photo = await takePhoto(folder)
  const words = '桥头的垃圾三天没人收'
  await tab.open('/sync')
  // The time of the first complete download.
  await tab.waitUntil(() => document.querySelector('time') !== null)
  line.break()

  await tab.open(`/meetings/${organisationId}/${gatheringId}/record`)
  await tab.chooseFile('input[type=file]', photo)
  await tab.waitUntil(() => document.querySelector<HTMLImageElement>('main img[src^=blob]')?.naturalWidth === 800)
  await tab.waitUntil(() => document.querySelector('.truth-line') !== null)
  await tab.click('签名并保存')
  // A phone that knows it is offline queues the text, and then the text with the photo.
  await tab.waitForText('2 项已保存到本机')

  await tab.open('/snap')
  await tab.chooseFile('.from-album input', photo)
  await tab.waitUntil(() => document.querySelector<HTMLImageElement>('.shots img')?.naturalWidth === 800)
  await tab.fill('问题描述', words)
  await tab.click('提交')
  await tab.waitForText('已保存到本机，联网后自动提交')
  await tab.waitUntil(isReportQueued)
  const reportPath = await tab.evaluate(() => location.pathname)

  line.mend()
  await tab.open(reportPath)
  await tab.waitForText('已提交，待受理')
  await tab.waitUntil(() => document.querySelector<HTMLImageElement>('main img')?.naturalWidth === 800)
  // A report's page has no session, so the outbox waits for another page.
  await tab.open('/sync')
  await tab.waitForText('全部数据已同步')
  const readFiles = async () => (await recorder.call(getGathering, { params: { organisationId, gatheringId } })).files
  await expect.poll(readFiles).toMatchObject([{ mediaType: 'image/jpeg' }])
  const counts = await transact(app.jobsPool, (ctx) =>
    ctx.get(sql<{ commands: number; reports: number }>`
      select (select count(*)::int from sync.act where outcome = 'DONE') as commands,
        (select count(*)::int from reports.report where words = ${words} and photo_hash is not null) as reports`),
  )
  expect(counts).toEqual({ commands: 2, reports: 1 })
}

/** Runs in the browser. The page shows a report as queued a moment before it is stored. */
async function isReportQueued(): Promise<boolean> {
  const resultOf = <Result>(request: IDBRequest<Result>) =>
    new Promise<Result>((resolve) => request.addEventListener('success', () => resolve(request.result)))
  const database = await resultOf(indexedDB.open('yigongli.reports'))
  const items = (await resultOf(database.transaction('thing').objectStore('thing').getAll())) as { waits: boolean }[]
  database.close()
  return items.some(({ waits }) => waits)
}

export async function watchFilm({ tab }: Scene): Promise<void> {
  await tab.open(`/films/${demoId('film', 'flood')}`)
  await tab.waitUntil(() => document.querySelector('video')?.videoWidth)
  // The browsers' own controls differ, so a click on the page only permits the sound.
  await tab.click('山洪来了怎么办', 'h1, h2')
  await tab.evaluate(() => document.querySelector('video')?.play())
  await tab.waitUntil(() => {
    const video = document.querySelector('video')
    return video !== null && video.currentTime > 1 && video.getVideoPlaybackQuality().totalVideoFrames > 0
  })
}

export async function saveConsoleForm({ recorder, tab }: Scene): Promise<void> {
  const params = await planThemeDay(recorder, `${addDays(dayOf(new Date()), 1)}T19:30:00+08:00`)
  await tab.open(`/console/o/${organisationId}/gatherings/${organisationId}/${params.gatheringId}`)
  await tab.fill('地点', '村委会')
  await tab.click('保存')
  await expect.poll(() => recorder.call(getGathering, { params })).toMatchObject({ place: '村委会' })
}

/** Firefox lays a sheet out as a narrow window, in which an open record would replace its list. */
export async function printList({ tab }: Scene): Promise<void> {
  await tab.open(`/console/o/${organisationId}/members`)
  await tab.click('盘文亮', 'tr[data-id] td')
  await tab.waitUntil(() => document.querySelector('.beside-record') !== null)
  const pdf = await tab.print()
  // Its PDFs map few Chinese characters back to text.
  if (pdf !== undefined) await expectPdfText(pdf, 'firefox-members', { has: ['199****0001', '199****0002'], pages: 1 })
}
