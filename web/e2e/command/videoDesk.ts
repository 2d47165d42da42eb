/** A county's duty officer calls two units: a station answers on a phone, and a department declines in the console. */
import type { BrowserContext, Page } from 'playwright-core'
import { expect } from 'vitest'
import type { listConferences } from '#contract/command/conferences'
import type { ReturnsOf } from '#contract/operation'
import { callApi } from '../phone.ts'
import { checkBothThemes, checkPage, saveScreenshot, signInDevice, type TestSite } from '../testSite.ts'

const [station, department] = ['金水河村便民服务站', '金平县财政局']
const pollOptions = { timeout: 60_000 }

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

/** The tracks that a page has opened. */
type WithTracks = typeof globalThis & { tracks: MediaStreamTrack[] }

/** Records every track that the page opens. Headless Chromium has no screen, so a second fake camera stands in for it. */
const recordTracks = (device: BrowserContext) =>
  device.addInitScript(() => {
    const tracks: MediaStreamTrack[] = ((globalThis as WithTracks).tracks = [])
    const open = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices)
    navigator.mediaDevices.getUserMedia = async (constraints) => {
      const stream = await open(constraints)
      tracks.push(...stream.getTracks())
      return stream
    }
    navigator.mediaDevices.getDisplayMedia = () => navigator.mediaDevices.getUserMedia({ video: true })
  })

/** Until the page is reloaded, it may send media only through a relay, and there is none. */
const blockMedia = (page: Page) =>
  page.evaluate(() => {
    window.RTCPeerConnection = class extends RTCPeerConnection {
      constructor(configuration?: RTCConfiguration) {
        super({ ...configuration, iceTransportPolicy: 'relay' })
      }
    }
  })

const countTracks = (page: Page) => page.evaluate(() => (globalThis as WithTracks).tracks.length)
const isMicrophoneOn = (page: Page) =>
  page.evaluate(() => (globalThis as WithTracks).tracks.some(({ kind, enabled }) => kind === 'audio' && enabled))
const waitForLarge = (page: Page, text: string) => page.locator('.room-tile[data-large]', { hasText: text }).waitFor()
const remoteVideoWidth = (page: Page) =>
  page.evaluate(() => document.querySelector<HTMLVideoElement>('.room-tile:not([data-me]) video')?.videoWidth ?? 0)

export async function runVideoDesk(site: TestSite): Promise<void> {
  const open = (name: string, path: string, size: 'phone' | 'console') =>
    site.open(path, { size }, (device) => Promise.all([signInDevice(device, site.url, name), recordTracks(device)]))
  const desk = await open('杨晓东', '/console/video-desk', 'console')
  const phone = await open('盘秀英', '/', 'phone')
  const office = await open('白文清', '/console/me/assessing', 'console')

  await desk.getByRole('checkbox', { name: department }).check()
  await press(desk, '金水河镇便民服务中心的下级单位')
  await desk.getByRole('checkbox', { name: station }).check()
  await desk.getByLabel('会商主题').fill('金水河汛情会商')
  await checkPage(desk, 'video-desk-directory')
  await press(desk, '发起会商')

  await press(office, '拒接')
  const panel = desk.getByRole('region', { name: '会控' })
  const row = (name: string) => panel.getByRole('listitem').filter({ hasText: name })
  await row(department).getByText('已拒接').waitFor()
  expect(await countTracks(office)).toBe(0)
  await office.context().close()

  // Neither the ring nor the link in its notification opens a device.
  await phone.getByRole('button', { name: '接听' }).waitFor()
  expect(await countTracks(phone)).toBe(0)
  const { items } = await callApi<ReturnsOf<typeof listConferences>>(desk, 'GET', '/command/conferences')
  await phone.goto(`${site.url}/rooms/${items[0]?.roomId}`)
  await phone.getByRole('button', { name: '加入会议' }).waitFor()
  expect(await countTracks(phone)).toBe(0)
  await blockMedia(phone)
  await press(phone, '接听')
  await phone.getByRole('alert').getByText('请改用手机流量').waitFor()
  await desk.getByText('盘秀英的音视频未接通').waitFor()
  await Promise.all([row(station).getByText('音视频未接通').waitFor(), panel.getByText('已接入 0').waitFor()])
  await Promise.all([checkPage(phone, 'video-no-media-phone'), saveScreenshot(desk, 'video-no-media-host')])
  await phone.reload()
  for (const page of [desk, phone]) await expect.poll(() => remoteVideoWidth(page), pollOptions).toBeGreaterThan(0)
  expect(await isMicrophoneOn(phone)).toBe(true)

  await press(desk, '发起点名')
  await press(desk, '全体静音')
  await phone.getByText('主持人已将您静音').waitFor()
  await expect.poll(() => isMicrophoneOn(phone)).toBe(false)
  await checkPage(phone, 'video-desk-phone')
  await press(phone, '答到')
  await row(station).getByText('已答到').waitFor()
  await checkBothThemes(desk, 'video-desk-call')
  await press(desk, '结束点名')
  await phone.getByText(`应到2，实到1。未到：${department}`).waitFor()

  await press(desk, '请其发言 盘秀英')
  await phone.getByText('主持人请您发言').waitFor()
  expect(await isMicrophoneOn(phone)).toBe(false)
  await press(phone, '开启麦克风')
  await expect.poll(() => isMicrophoneOn(phone)).toBe(true)

  await press(desk, '设为主画面 盘秀英')
  await Promise.all([waitForLarge(desk, station), waitForLarge(phone, '主画面')])

  // The host's screen replaces the spotlight until the browser's own "stop sharing" button ends the track.
  await press(desk, '共享屏幕')
  await waitForLarge(phone, '杨晓东')
  await desk.evaluate(() => {
    const screen = (globalThis as WithTracks).tracks.at(-1)
    screen?.stop()
    screen?.dispatchEvent(new Event('ended'))
  })
  await desk.getByRole('button', { name: '共享屏幕' }).waitFor()
  await waitForLarge(phone, '主画面')

  await press(desk, '1画面')
  await press(desk, '下一页')
  await desk.getByText('第 2/3 页').waitFor()
  expect(await desk.locator('.room-tile').allTextContents()).toEqual([expect.stringContaining(station)])
  await press(desk, '9画面')
  await expect.poll(() => desk.locator('.video-wall[data-size="9"] .room-tile').count()).toBe(3)
  await saveScreenshot(desk, 'video-desk-nine')

  await press(desk, '挂断')
  await phone.getByText('视频会议已结束').waitFor()
  await desk.getByRole('button', { name: '发起会商' }).waitFor()
  await Promise.all([desk, phone].map((page) => page.context().close()))
}
