/**
 * A county broadcasts from the console's camera. A branch secretary watches on a phone, plans a lecture, and plays the replay.
 * The branch's television shows it too.
 */
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import { timeOf } from '../../shared/dates.ts'
import { callApi } from '../phone.ts'
import { checkPage, signInDevice, type TestSite } from '../testSite.ts'

/** Waits until the player's time has advanced by a second. */
async function expectPlaying(page: Page): Promise<void> {
  const video = page.locator('.player video')
  // The browser aborts `play` if the player attaches its source just then.
  await expect.poll(() => video.evaluate((element: HTMLVideoElement) => Object.assign(element, { muted: true }).play())).toBeUndefined()
  const currentTime = () => video.evaluate((element: HTMLVideoElement) => element.currentTime)
  const start = await currentTime()
  await expect.poll(currentTime).toBeGreaterThan(start + 1)
}

const branchPath = `/organisations/${demoId('branch', '隔界村')}`

async function openTelevision(site: TestSite, office: Page): Promise<Page> {
  const tv = await site.open('/tv', { size: 'screen' })
  const code = (await tv.locator('.tv-code').innerText()).replace(' ', '')
  await callApi(office, 'POST', `${branchPath}/terminals`, { code, name: '活动室电视' })
  return tv
}

/** The television joins by itself. A viewer leaves and returns with the remote control. */
async function watchOnTelevision(tv: Page): Promise<void> {
  // This saves the wait for the next poll.
  await tv.evaluate(() => window.dispatchEvent(new Event('online')))
  await expectPlaying(tv)
  await tv.keyboard.press('Escape')
  await tv.getByRole('button', { name: /直播中.*边境党建专题/ }).press('Enter')
  await expectPlaying(tv)
  await tv.getByRole('heading', { name: '直播：边境党建专题' }).waitFor()
  await checkPage(tv, 'tv-live')
}

export async function broadcastAndReplay(site: TestSite): Promise<void> {
  const studio = await site.open('/console/live', { size: 'console' }, async (context) => {
    await signInDevice(context, site.url, '杨志强')
    // A small picture keeps the encoders cheap.
    await context.addInitScript(() => {
      const getUserMedia = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices)
      navigator.mediaDevices.getUserMedia = () => getUserMedia({ audio: true, video: { width: 320, height: 180 } })
    })
  })
  const [from, until] = [0, 60].map((minutes) => timeOf(new Date(Date.now() + minutes * 60_000).toISOString())) as [string, string]
  await studio.getByRole('button', { name: '新建直播' }).click()
  const form = studio.getByRole('form', { name: '新建直播' })
  await form.getByLabel('直播主题').fill('边境党建专题')
  await form.getByLabel('主讲人').fill('陈老师')
  await form.getByLabel('开始时间').fill(from)
  await form.getByLabel('结束时间').fill(until)
  await checkPage(studio, 'live-form')
  await form.getByRole('button', { name: '发布预告' }).click()
  await studio.getByRole('button', { name: '摄像头直播' }).waitFor()

  const tv = await openTelevision(site, studio)
  const phone = await site.openAs('李阿普', '/live')
  await phone.getByRole('link', { name: /边境党建专题/ }).waitFor()
  await checkPage(phone, 'live-phone-list')
  await phone.getByRole('link', { name: /边境党建专题/ }).click()
  await phone.getByRole('link', { name: '组织集中收看（党课）' }).click()
  await phone.locator('#plan').waitFor()
  expect(await phone.locator('#plan input').evaluateAll((inputs: HTMLInputElement[]) => inputs.map(({ value }) => value))).toEqual(
    expect.arrayContaining(['党课：集中收看《边境党建专题》', '陈老师', from, until]),
  )
  await phone.goBack()
  await phone.getByText('直播即将开始').waitFor()
  await checkPage(phone, 'live-phone-standby')

  await tv.getByRole('button', { name: '边境党建专题' }).waitFor()
  await checkPage(tv, 'tv-live-announced')

  await studio.getByRole('button', { name: '摄像头直播' }).click()
  await expectPlaying(phone)
  await watchOnTelevision(tv)
  await tv.context().setOffline(true)
  await checkPage(studio, 'live-studio')
  await studio.getByRole('button', { name: '结束直播' }).click()
  await studio.getByRole('group', { name: '结束直播' }).getByRole('button', { name: '结束直播' }).click()
  await studio.getByRole('button', { name: '撤回回放' }).waitFor()

  await tv.getByText('网络已断开，直播中断').waitFor()
  await checkPage(tv, 'tv-live-broken')
  await tv.context().setOffline(false)
  await tv.getByRole('heading', { name: '节目点播' }).waitFor()
  const plays = () => callApi<{ items: unknown[] }>(studio, 'GET', `${branchPath}/terminal-plays?q=边境党建`)
  await expect.poll(plays).toMatchObject({ items: [{ name: '边境党建专题（直播）', plays: 2 }] })
  await Promise.all([studio.close(), tv.context().close()])

  // Only a recording has a playback speed. Its transcoding has low priority, so a busy machine needs minutes.
  await phone.getByLabel('倍速').waitFor({ timeout: 300_000 })
  await expectPlaying(phone)
  await checkPage(phone, 'live-phone-replay')
  await phone.context().close()
}
