/**
 * Concurrent edits: saving a form never silently overwrites another user's change. A date, time or name that is still being typed on submit
 * is either parsed or reported as invalid.
 */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { BodyIn } from '#contract/operation'
import { getGathering, putGathering, startGathering } from '#contract/party-life/meetings'
import { getPlanBasis, putSeries } from '#contract/party-life/plans'
import { demoId } from '#modules/directory/organisations'
import { addDays, dayOf } from '#rules'
import { putRecord } from '#contract/party-life/record'
import { putAttendance } from '#contract/party-life/attendance'
import { putReply } from '#contract/administration/forms'
import { me } from '#contract/portal/identity'
import { type Person, signInByName } from '../../server/test/harness/person.ts'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite } from './testSite.ts'
import { designOf, publish, replyTo } from '../../server/test/drivers/forms.ts'
import { deskOf } from '../../server/test/fixtures/offices.ts'

let site: TestSite
/** The second user, who makes concurrent changes through the API. */
let recorder: Person
const organisationId = demoId('branch', '隔界村')
beforeAll(async () => {
  site = await createTestSite()
  recorder = await signInByName(site.app, '白云芬', 'RECORDER')
})
afterAll(() => site.close())

const tomorrow = () => addDays(dayOf(new Date()), 1)

/**
 * Plans a theme day for tomorrow evening.
 * @returns its `id`, `now` to fetch it, and `change` to edit it as the second user
 */
async function planGathering() {
  const id = crypto.randomUUID()
  const params = { organisationId, gatheringId: id }
  const first: BodyIn<typeof putGathering> = {
    title: '修水渠',
    segments: [{ id: crypto.randomUUID(), kind: 'THEME_DAY' }],
    mode: 'ONSITE',
    place: '活动室',
    plannedStart: `${tomorrow()}T19:30:00+08:00`,
  }
  await recorder.call(putGathering, { params, body: first })
  const now = () => recorder.call(getGathering, { params })
  const change = async (part: object) =>
    recorder.call(putGathering, { params, body: { ...first, ...part, version: (await now()).version } })
  return { id, now, change }
}

/**
 * Makes the page refetch its data, as it does when the user returns to the tab.
 * @param part a substring of the URL to wait for
 */
async function triggerRefetch(page: Page, part: string): Promise<void> {
  let isRead = false
  page.on('response', (response) => {
    if (response.request().method() === 'GET' && response.url().includes(part) && response.ok()) isRead = true
  })
  const look = async () => {
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange', { bubbles: true })))
    return isRead
  }
  await expect.poll(look).toBe(true)
}

async function openConsole(who: string, path: string): Promise<Page> {
  const page = await site.openAs(who, `/console${path}`, { size: 'console' })
  onTestFinished(() => page.context().close())
  return page
}

/** Returns the browser's validation message for a field. */
const validationMessageOf = (page: Page, label: string) =>
  page.getByLabel(label, { exact: true }).evaluate((field) => (field as HTMLInputElement).validationMessage)

test('the console plan form lists each field that another user changed', async () => {
  const { id, now, change } = await planGathering()
  const page = await openConsole('李阿普', `/o/${organisationId}/gatherings/${organisationId}/${id}`)
  await page.getByLabel('地点').fill('村委会')
  await change({ plannedEnd: `${tomorrow()}T21:00:00+08:00`, mode: 'HYBRID' })
  await page.keyboard.press('Control+Enter')
  const both = page.getByRole('alert').filter({ hasText: '已被他人修改' })
  await both.getByRole('row', { name: /^结束时间 未修改 21:00/ }).waitFor()
  await both.getByRole('row', { name: /^方式/ }).waitFor()
  await saveScreenshot(page, 'console-meanwhile')
  // In a lower window, the sticky save button covers a field until the user scrolls.
  await page.setViewportSize({ width: 1440, height: 1400 })
  expect(await a11yViolations(page)).toEqual([])
  expect(await now()).toMatchObject({ place: '活动室', plannedEnd: expect.anything() as string })
  await page.getByRole('button', { name: '合并，继续编辑' }).click()
  await page.getByRole('button', { name: /^保存/ }).click()
  await expect.poll(now).toMatchObject({ place: '村委会', mode: 'HYBRID', plannedEnd: expect.anything() as string })
})

test('the console plan form parses or rejects unfinished input on submit', async () => {
  const { id, now } = await planGathering()
  const page = await openConsole('李阿普', `/o/${organisationId}/gatherings/${organisationId}/${id}`)
  await page.getByLabel('时间', { exact: true }).fill('2015')
  await page.keyboard.press('Control+Enter')
  await expect.poll(async () => new Date((await now()).plannedStart).toISOString()).toContain('T12:15')

  await page.getByLabel('会议日期', { exact: true }).fill('后天')
  await page.keyboard.press('Control+Enter')
  expect(await validationMessageOf(page, '会议日期')).not.toBe('')
  await page.getByLabel('会议日期', { exact: true }).fill(tomorrow())

  await page.getByLabel('地点').fill('村委会')
  await page.getByLabel('主持人').click()
  await page.keyboard.type('王不在')
  await page.keyboard.press('Control+Enter')
  expect(await validationMessageOf(page, '主持人')).toContain('主持人：“王不在”尚未选定')
  await page.getByLabel('地点').click()
  await page.locator('.ant-select-dropdown:visible').waitFor({ state: 'detached' })
  await page.keyboard.press('Control+Enter')
  expect(await validationMessageOf(page, '主持人')).toContain('王不在')
  await saveScreenshot(page, 'console-nobody')
  expect((await now()).place).toBe('活动室')

  await page.getByLabel('主持人').fill('李阿普')
  await page.locator('.ant-select-item-option', { hasText: '李阿普' }).click()
  await page.keyboard.press('Control+Enter')
  await expect.poll(now).toMatchObject({ place: '村委会', hostId: expect.any(String) as string })
})

// The merge needs the phone's outbox, which a component test lacks.
test('the phone plan form merges changes that others made while it was open', async () => {
  const { id, now, change } = await planGathering()
  const phone = await site.openAs('李阿普', `/meetings/${organisationId}/${id}/edit`)
  await phone.getByLabel('标题').fill('修上段水渠')
  await change({ place: '村委会' })
  await triggerRefetch(phone, id)
  await phone.getByRole('button', { name: '保存', exact: true }).click()
  await expect.poll(now).toMatchObject({ title: '修上段水渠', place: '村委会' })
})

test('the phone plan form stays open if both users changed one field, and keeps the other changes of both', async () => {
  const { id, now, change } = await planGathering()
  const phone = await site.openAs('李阿普', `/meetings/${organisationId}/${id}/edit`)
  await phone.getByLabel('标题').fill('修上段水渠')
  await phone.getByLabel('地点').fill('渠首')
  await change({ place: '村委会', mode: 'HYBRID' })
  await phone.getByRole('button', { name: '保存', exact: true }).click()
  await phone.locator('.conflict').getByText('村委会').waitFor()
  await saveScreenshot(phone, 'phone-plan-conflict')
  await phone.getByRole('button', { name: '保留我的版本' }).click()
  await phone.getByRole('button', { name: '保存', exact: true }).click()
  await expect.poll(now).toMatchObject({ title: '修上段水渠', place: '渠首', mode: 'HYBRID' })
})

test('the phone shows a colleague’s changes to the minutes before the user signs, and merges them topic by topic', async () => {
  const params = { organisationId, gatheringId: crypto.randomUUID() }
  const [day, agenda] = [
    addDays(dayOf(new Date()), -1),
    ['修水渠', '巡边排班'].map((title) => ({ id: crypto.randomUUID(), title, note: '' })),
  ]
  const [start, end] = [`${day}T19:30:00+08:00`, `${day}T20:30:00+08:00`]
  const plan = { title: '主题党日', segments: [{ id: crypto.randomUUID(), kind: 'THEME_DAY' as const }], mode: 'ONSITE' as const }
  await recorder.call(putGathering, { params, body: { ...plan, plannedStart: start, agenda } })
  const { roster } = await recorder.call(startGathering, { params, body: { at: start } })
  const now = () => recorder.call(getGathering, { params })
  const rows = roster.map(({ memberId }) => ({ memberId, state: 'PRESENT_ONSITE' as const, deviceAt: start }))
  await recorder.call(putAttendance, { params, body: { rows } })
  const record = { actualStart: start, actualEnd: end, hostId: roster[0]?.memberId ?? '', agenda, minutes: '初稿' }
  await recorder.call(putRecord, { params, body: { ...record, version: (await now()).version } })

  const phone = await site.openAs('李阿普', `/meetings/${organisationId}/${params.gatheringId}/record`)
  await phone.getByLabel('讨论情况').first().fill('月底前动工')
  const theirs = agenda.map((item, n) => (n === 1 ? { ...item, note: '每周两班' } : item))
  await recorder.call(putRecord, { params, body: { ...record, agenda: theirs, minutes: '定稿', version: (await now()).version } })
  await phone.getByRole('button', { name: '签名并保存' }).click()
  await phone.locator('.conflict').getByText('每周两班').waitFor()
  await saveScreenshot(phone, 'phone-minutes-conflict')
  await phone.getByRole('button', { name: '合并，继续编辑' }).click()
  await phone.getByRole('button', { name: '签名并保存' }).click()
  await expect.poll(now).toMatchObject({ minutes: '定稿', agenda: [{ note: '月底前动工' }, { note: '每周两班' }] })
})

test('the phone shows the answers of a unit’s reply and of its correction that were refused because a colleague was first', async () => {
  const secretary = await signInByName(site.app, '李阿普', 'BRANCH_SECRETARY')
  const fields = [{ key: 'need', label: '修缮需求', type: 'TEXT' as const, required: true }]
  const town = await signInByName(site.app, '周丽萍', 'COMMITTEE_ADMIN')
  const townId = (await town.call(me)).posts.find(({ role }) => role === 'COMMITTEE_ADMIN')?.organisationId ?? ''
  const form = await publish(deskOf(town, townId), designOf({ audience: 'ORGANISATIONS', approvals: ['SUPERIOR'], fields }))
  const phone = await site.openAs('白云芬', `/forms/${form.id}`)
  await phone.getByLabel('修缮需求').fill('屋顶漏雨')
  const first = await secretary.call(putReply, replyTo(form.id, { need: '更换门窗' }))
  await phone.getByRole('button', { name: '提交', exact: true }).click()
  await phone.getByText('限填一次').first().waitFor()
  await phone.reload()
  await phone.getByText('屋顶漏雨').waitFor()
  await saveScreenshot(phone, 'phone-refused-reply')
  expect(await phone.getByRole('link', { name: '查看已提交的记录' }).getAttribute('href')).toContain(first.id)

  await deskOf(town, townId).take(first.id, 'return1', { reason: '请补充说明' })
  await phone.goto(new URL(`/forms/replies/${first.id}`, phone.url()).href)
  await phone.getByRole('button', { name: '修改后重新提交' }).click()
  await phone.getByLabel('修缮需求').fill('更换门窗，检修屋顶')
  const { body } = replyTo(form.id, { need: '更换门窗六扇' })
  await secretary.call(putReply, { params: { replyId: first.id }, body: { ...body, revision: first.revision } })
  await phone.getByRole('button', { name: '提交', exact: true }).click()
  await phone.getByRole('alert').filter({ hasText: '您的以下修改未提交' }).waitFor({ timeout: 15_000 })
  expect(await phone.locator('main').innerText()).toMatch(/检修屋顶[^]*已提交的内容[^]*六扇/)
  await saveScreenshot(phone, 'phone-refused-correction')
})

test('in large-text mode a long conflict fits the phone, and its values use the full width', async () => {
  const secretary = await signInByName(site.app, '李阿普', 'BRANCH_SECRETARY')
  const [series] = (await secretary.call(getPlanBasis, { params: { organisationId }, query: {} })).series
  if (series === undefined) throw new Error('the demo branch has a series')
  const phone = await site.openAs('李阿普', '/year/series')
  await phone.setViewportSize({ width: 390, height: 844 })
  await phone.getByRole('button', { name: '修改', exact: true }).first().click()
  await phone.evaluate(() => document.documentElement.setAttribute('data-elder', 'yes'))
  await phone.getByLabel('地点').fill('隔界村党群服务中心二楼党员活动室')
  const { id: seriesId, ...stored } = series
  const body = { ...stored, title: '边境党日', months: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11], minutes: 75, place: '金水河村委会一楼大会议室' }
  await secretary.call(putSeries, { params: { organisationId, seriesId }, body })
  await phone.getByRole('button', { name: '保存', exact: true }).click()
  const conflict = phone.locator('.conflict')
  expect((await conflict.boundingBox())?.y).toBeGreaterThan(100)
  const lastValue = conflict.locator('td').last()
  await lastValue.scrollIntoViewIfNeeded()
  expect((await lastValue.boundingBox())?.width).toBeGreaterThan(280)
  expect(await a11yViolations(phone)).toEqual([])
  await saveScreenshot(phone, 'phone-long-conflict')
})
