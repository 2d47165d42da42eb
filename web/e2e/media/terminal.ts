/** A television is paired, fetches its scheduled film, restarts without a network and plays it. The centre counts the plays afterwards. */
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import { addDays, dayOf, momentOn } from '#rules'
import { startFaultProxy } from '../faultProxy.ts'
import { checkPage, type TestSite } from '../testSite.ts'

const consolePath = `/console/o/${demoId('branch', '隔界村')}`
const name = '村史馆电视'

async function pair(office: Page, tv: Page): Promise<void> {
  const code = await tv.locator('.tv-code').innerText()
  await checkPage(tv, 'tv-pairing')
  await office.getByRole('button', { name: '绑定终端' }).click()
  await office.getByLabel('配对码').fill(code)
  await office.getByLabel('终端名称').fill(name)
  await checkPage(office, 'terminals-pairing')
  await office.getByRole('button', { name: '绑定', exact: true }).click()
  await office.getByRole('row', { name }).waitFor()
  await tv.getByText(name).waitFor()
}

/** Schedules the film for the day after tomorrow, so that it cannot start during the test. @returns that moment */
async function schedule(office: Page, title: string): Promise<number> {
  const day = addDays(dayOf(new Date()), 2)
  await office.getByRole('link', { name: '每周排播' }).click()
  await office.getByRole('button', { name: '添加排播' }).click()
  await office.getByRole('combobox', { name: '节目' }).click()
  await office.locator('.ant-select-item-option', { hasText: title }).click()
  await office.getByLabel('星期', { exact: true }).selectOption(String(new Date(day).getUTCDay() || 7))
  await checkPage(office, 'terminals-schedule')
  await office.getByRole('button', { name: '保存' }).click()
  await office.getByRole('row', { name: title }).filter({ hasText: '隔界村' }).getByText('生效中').waitFor()
  return momentOn(day, '19:30')
}

/** Resolves once a video has played for a second, wherever it started. It listens in the page, because polling could miss a short film. */
const playsOn = (tv: Page): Promise<unknown> =>
  tv.evaluate(
    () =>
      new Promise((resolve) => {
        const onTime = ({ target }: Event) =>
          target instanceof HTMLVideoElement &&
          target.played.length > 0 &&
          target.played.end(0) - target.played.start(0) > 1 &&
          resolve(true)
        document.addEventListener('timeupdate', onTime, true)
      }),
  )

/** @param film released to the members of 隔界村, and newer than the other films */
export async function playOnTerminal(site: TestSite, { title }: { id: string; title: string }): Promise<void> {
  const proxy = await startFaultProxy(Number(new URL(site.url).port))
  try {
    const tv = await site.open(`${proxy.url}/tv`, { size: 'screen', offline: true })
    const office = await site.openAs('周丽萍', `${consolePath}/terminals`, { size: 'console' })
    await pair(office, tv)
    const start = await schedule(office, title)
    // The next report is minutes away, but a terminal also reports when it starts.
    await tv.reload()
    const card = tv.getByRole('button', { name: title })
    await card.getByText('已下载').waitFor()
    await tv.evaluate(async () => void (await navigator.serviceWorker.ready))

    // A line that takes requests and never replies.
    proxy.holdAfter(0)
    await tv.reload()
    await card.waitFor()
    expect(await tv.getByText('已联网').count()).toBe(0)
    proxy.break()
    await tv.getByText('未联网').waitFor()
    await checkPage(tv, 'tv-home')
    const focused = () => tv.locator(':focus').innerText()
    await tv.keyboard.press('ArrowUp')
    expect(await focused()).toBe('English')
    for (const key of ['ArrowDown', 'ArrowLeft', 'ArrowLeft']) await tv.keyboard.press(key)
    expect(await focused()).toContain(title)
    await Promise.all([playsOn(tv), tv.keyboard.press('Enter')])
    await tv.keyboard.press('Escape')
    await card.waitFor()

    // At its time the film starts by itself.
    await Promise.all([playsOn(tv), tv.evaluate((now) => void (Date.now = () => now), start + 3000)])
    await tv.keyboard.press('Escape')
    await card.waitFor()

    proxy.mend()
    await tv.evaluate(() => window.dispatchEvent(new Event('online')))
    await tv.getByText('已联网').waitFor()
    await office.getByRole('link', { name: '播放统计' }).click()
    await office.getByText('按终端').click()
    await office.getByRole('row', { name }).getByRole('gridcell', { name: '2', exact: true }).waitFor()
    await checkPage(office, 'terminals-plays')
  } finally {
    await site.closePages()
    proxy.close()
  }
}
