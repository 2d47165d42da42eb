/**
 * A secretary records a meeting of eleven members on the phone with few taps and no repeated input. Also covers attendance replies, a
 * member on patrol, a reload while writing, and the host's signature.
 */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite, waitForLoaded } from './testSite.ts'

const maxTapsAndKeys = 40

let site: TestSite
/** Path of the meeting that the first test records and the second test reuses. */
let meeting: string
beforeAll(async () => {
  site = await createTestSite({ offline: true })
})
afterEach(() => site.closePages())
afterAll(() => site.close())

async function openPhone(name: string, path = '/'): Promise<Page> {
  const page = await site.openAs(name, '/')
  await page.locator('.tabs').waitFor()
  if (path !== '/') await page.goto(`${site.url}${path}`)
  await waitForLoaded(page)
  return page
}

/** Plans and announces a theme day that was due to start two hours ago and end half an hour ago. */
async function planThisEvening(page: Page): Promise<string> {
  const planned = await page.evaluate(async () => {
    const stored = (what: string) => localStorage.getItem(`yigongli.${what}`) ?? ''
    const headers = { 'x-device-id': stored('device'), 'x-post': stored('post'), 'content-type': 'application/json' }
    const me = (await (await fetch('/api/me', { headers })).json()) as { member: { memberId: string; organisationId: string } }
    const ago = (minutes: number) => new Date(Date.now() - minutes * 60_000).toISOString()
    const pagePath = `/meetings/${me.member.organisationId}/${crypto.randomUUID()}`
    const address = `/api${pagePath.replace('/meetings/', '/organisations/').replace(/\/([^/]+)$/, '/gatherings/$1')}`
    const body = {
      title: '主题党日：水渠怎么修',
      segments: [{ id: crypto.randomUUID(), kind: 'THEME_DAY' }],
      mode: 'HYBRID',
      place: '隔界村党员活动室',
      plannedStart: ago(120),
      plannedEnd: ago(30),
      hostId: me.member.memberId,
      agenda: ['先修哪一段', '工具和分工'].map((title) => ({ id: crypto.randomUUID(), title })),
    }
    const put = await fetch(address, { method: 'PUT', headers, body: JSON.stringify(body) })
    const response = await fetch(`${address}/notice`, {
      method: 'PUT',
      headers: { 'x-device-id': stored('device'), 'x-post': stored('post') },
    })
    return { ok: put.ok && response.ok, path: pagePath }
  })
  expect(planned.ok).toBe(true)
  return planned.path
}

/** Returns the minutes from one clock time, such as `19:30`, to another. Wraps at midnight. */
function minutesBetween(from: string, until: string): number {
  const minutes = (time: string) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3, 5))
  return (minutes(until) - minutes(from) + 1440) % 1440
}

/** Returns page actions that count every tap and keystroke. */
function createInputCounter(page: Page) {
  let done = 0
  const button = (name: string | RegExp) => page.getByRole('button', { name })
  return {
    count: () => done,
    async tap(name: string | RegExp) {
      done += 1
      await button(name).click()
    },
    async tapLink(name: string) {
      done += 1
      await page.getByRole('link', { name, exact: true }).click()
    },
    /** Counts two taps: one to open the list and one to choose. */
    async choose(label: string | RegExp, option: string) {
      done += 2
      await page.getByLabel(label).selectOption({ label: option })
    },
    async type(label: string | RegExp, text: string) {
      done += 1 + text.length
      await page.getByLabel(label).first().pressSequentially(text)
    },
  }
}

test(`a secretary records an ordinary meeting of eleven with at most ${maxTapsAndKeys} taps and keys`, async () => {
  const page = await openPhone('李阿普')
  meeting = await planThisEvening(page)
  const member = await openPhone('盘文亮', meeting)
  // The phone shows the reply immediately and sends it a moment later.
  const response = member.waitForResponse((answer) => answer.url().includes('/api/me/acts/') && answer.ok())
  await member.getByRole('button', { name: '确认参加' }).click()
  await response
  await member.getByText('已确认参加').waitFor()
  await saveScreenshot(member, 'minutes-answered')

  await page.goto(`${site.url}${meeting}`)
  await page.getByText('确认参加：盘文亮').waitFor()
  expect(await a11yViolations(page)).toEqual([])
  const input = createInputCounter(page)

  // Shortly after midnight the meeting falls on yesterday, so the button offers a late entry.
  await input.tap(/^开始会议$|^补录/)
  await input.tapLink('考勤登记')
  await page.locator('.names li').nth(10).waitFor()
  expect(await page.locator('.names li').count()).toBe(11)
  await input.tap(/其余 \d+ 人记为到会/)
  const saved = page.getByRole('status').getByText(/已保存 \d/)
  await saved.waitFor()
  // The member was called to a border patrol. Two taps cycle 到 → 线上 → 请假.
  for (let tap = 0; tap < 2; tap += 1) await input.tap(/盘文亮/)
  await input.choose('盘文亮的请假事由', '巡边')
  // A new vote is prefilled from the saved attendance.
  await saved.waitFor()
  await page.locator('.arithmetic').getByText('实到 10 人').waitFor()
  await saveScreenshot(page, 'minutes-roll')

  await input.tapLink('填写记录')
  await page.getByLabel('第 1 项议题', { exact: true }).waitFor()
  // The agenda, host, date and times are prefilled from the plan.
  expect(await page.getByLabel('第 1 项议题', { exact: true }).inputValue()).toBe('先修哪一段')
  const [from, until] = [
    await page.getByLabel('开始时间', { exact: true }).inputValue(),
    await page.getByLabel('结束时间', { exact: true }).inputValue(),
  ]
  expect(minutesBetween(from, until)).toBe(90)
  await input.type('讨论情况及结论', '同意先修水渠')
  await input.tap('第 1 项议题：添加表决')
  await page.locator('.sum').first().waitFor()
  expect(await page.locator('.sum').first().innerText()).toContain('须有')
  // Regression check: a leading zero is removed.
  const agree = page.getByLabel('赞成')
  const all = await agree.inputValue()
  await agree.fill(`0${all}`)
  expect(await agree.inputValue()).toBe(all)
  // Regression check: written opinions are dropped for a vote type that has none. Otherwise the server rejects the record.
  await page.getByRole('radio', { name: '接收党员、转正' }).check()
  await page.getByLabel('缺席党员的书面意见').fill('1')
  await page.getByRole('radio', { name: '一般事项' }).check()
  await saveScreenshot(page, 'minutes-record')
  expect(await a11yViolations(page)).toEqual([])

  // The draft survives a reload.
  await page.reload()
  await page.getByText('已保存到本机').waitFor()
  expect(await page.getByLabel('讨论情况及结论').first().inputValue()).toContain('同意先修水渠')
  await input.tap('签名并保存')
  await page.getByRole('heading', { name: '签名' }).waitFor()
  await saveScreenshot(page, 'minutes-signed')
  console.log(`an ordinary meeting of eleven: ${input.count()} taps and keys`)
  expect(input.count()).toBeLessThanOrEqual(maxTapsAndKeys)
})

test('a contribution from a patrol is queued offline and counts as attendance once the recorder accepts it', async () => {
  const member = await openPhone('盘文亮')
  await member.goto(`${site.url}${meeting}/patrol`)
  await member.getByRole('heading', { name: '我的发言' }).waitFor()
  expect(await a11yViolations(member)).toEqual([])
  await member.context().setOffline(true)
  await member.getByLabel('文字发言').fill('同意。界桩那边一切正常。')
  await member.getByRole('button', { name: '提交发言' }).click()
  await member.getByText('1 项已保存到本机').waitFor()
  await saveScreenshot(member, 'minutes-patrol')
  await member.context().setOffline(false)
  await member.locator('.truth-line').waitFor({ state: 'detached', timeout: 30_000 })
  await member.getByText('待记录人认定').waitFor()

  const recorder = await openPhone('白云芬', meeting)
  await recorder.getByText('界桩那边一切正常').waitFor()
  await recorder.getByRole('button', { name: '计为线上到会' }).first().click()
  await recorder.getByText('已计为线上到会').waitFor()
  await saveScreenshot(recorder, 'minutes-decided')

  await recorder.goto(`${site.url}/meetings/exemptions`)
  await waitForLoaded(recorder)
  expect(await a11yViolations(recorder)).toEqual([])
  await saveScreenshot(recorder, 'minutes-exemptions')
})
