/**
 * A branch works offline for seven days. Three phones lose their signal on day 1. The recorder edits the meeting plan while the secretary
 * in town edits it too. One member asks for leave and another contributes from a patrol. The recorder starts the meeting, calls the roll
 * and writes the minutes, and her phone crashes midway. On day 5 one member delivers another's offline package to town. On day 7 all phones
 * are online. Every offline command must then be recorded exactly once, and the branch's duties must be correct.
 *
 * Simulated: the phones' clocks (seven days pass in a minute; one is two days ahead, one a day behind), the loss of signal, and the server
 * time that the phones see before day 7. Everything else is real. The week ends now, so data written on day 3 is four days old when it
 * arrives.
 */
import { readFile } from 'node:fs/promises'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { duties } from '#modules/party-life/duties'
import { demoId } from '#modules/directory/organisations'
import { type Context, sql, transact } from '#platform'
import { addDays, dayOf } from '#rules'
import { launchBrowser, oldChromiumSkipReason } from './browser.ts'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite } from './testSite.ts'
import { callApi, dayMilliseconds, Phone, type PhoneOptions } from './phone.ts'

const organisationId = demoId('branch', '隔界村')
const secretary = '李阿普'
const phoneNumbers = { recorder: '19900000002', onTheWay: '19900000004', inTheField: '19900000005' }
const names = { recorder: '白云芬', onTheWay: '盘文亮', inTheField: '刀玉香' }
const days = 7

let site: TestSite
/** The browser of the three phones: the old Chromium used in villages, if available. The secretary in town uses a current one. */
let browser: Browser
/** Returns the date of day `n` of the scenario. The last day is today. */
let dateOfDay: (n: number) => string
beforeAll(async () => {
  site = await createTestSite({ dutyDue: true })
  browser = oldChromiumSkipReason === undefined ? await launchBrowser([], 'old') : site.browser
  const today = dayOf(new Date())
  dateOfDay = (n) => addDays(today, n - days)
})
afterAll(async () => {
  await browser.close()
  await site.close()
})

const momentOn = (n: number, time: string) => Date.parse(`${dateOfDay(n)}T${time}:00+08:00`)

interface GatheringDetail {
  title: string
  place: string
  plannedStart: string
  state: string
  version: number
  agenda: { note: string }[]
  roster: { memberId: string; name: string; state: string; leaveReason: string | null }[]
  contributions: { text: string; deviceAt: string; counts: boolean | null }[]
}

const gatheringPath = (gatheringId: string) => `/organisations/${organisationId}/gatherings/${gatheringId}`
const syncStatusBar = (page: Page) => page.locator('.truth-line')

interface DutyRow {
  ruleId: string
  period: string
  state: string
  gatheringIds: string[]
}

/** Reads the branch's stored duties. */
const readDuties = (ctx: Context) =>
  ctx.query(sql<DutyRow>`
    select rule_id as "ruleId", period, period_start, period_end, state, required, done, gathering_ids as "gatheringIds", why
    from duties.duty where organisation_id = ${organisationId} order by rule_id, period`)

/** Recalculates the branch's duties from the records alone. */
async function recalculateDuties(ctx: Context): Promise<DutyRow[]> {
  await ctx.query(sql`delete from duties.duty where organisation_id = ${organisationId}`)
  await ctx.query(sql`update duties.outlook set look_again_on = '2000-01-01' where organisation_id = ${organisationId}`)
  const jobs = duties.jobs?.(site.app.services) ?? []
  for (const job of jobs) if (job.name === 'duties.turnTheDay' && 'work' in job) await job.work(ctx, {})
  return readDuties(ctx)
}

/** Lists the command receipts of the three phone owners, however the commands were delivered. */
const listReceipts = () =>
  transact(site.app.jobsPool, (ctx) =>
    ctx.query(sql<{ id: string; operation: string; outcome: string }>`
      select id, operation, outcome from sync.act
      where account_id in (select id from platform.account where name = any(${Object.values(names)}::text[])) order by received_at, seq`),
  )

/** Counts the gathering's events by type. */
const countEvents = (gatheringId: string) =>
  transact(site.app.jobsPool, async (ctx) => {
    const rows = await ctx.query(sql<{ type: string; count: number }>`
      select type, count(*)::int as count from platform.event
      where (subject_id = ${gatheringId} or data ->> 'gatheringId' = ${gatheringId}) group by 1 order by 1`)
    return Object.fromEntries(rows.map(({ type, count }) => [type.replace('meetings.', ''), count]))
  })

/** Plans a theme day and notifies the members. */
async function planThemeDay(page: Page, gatheringId: string, plannedStart: number): Promise<GatheringDetail> {
  const { items } = await callApi<{ items: { id: string; name: string }[] }>(
    page,
    'GET',
    `/organisations/${organisationId}/members?limit=200`,
  )
  await callApi(page, 'PUT', gatheringPath(gatheringId), {
    title: '主题党日：界碑和水渠',
    segments: [{ id: crypto.randomUUID(), kind: 'THEME_DAY' }],
    mode: 'HYBRID',
    place: '隔界村党员活动室',
    plannedStart: new Date(plannedStart).toISOString(),
    hostId: items.find(({ name }) => name === secretary)?.id,
    agenda: ['界碑巡查怎么排班', '水渠先修哪一段'].map((title) => ({ id: crypto.randomUUID(), title })),
  })
  await callApi(page, 'PUT', `${gatheringPath(gatheringId)}/notice`)
  return callApi<GatheringDetail>(page, 'GET', gatheringPath(gatheringId))
}

test('after seven days offline, every command is recorded exactly once and the duties are correct', { timeout: 480_000 }, async () => {
  const gatheringId = crypto.randomUUID()
  const address = `/meetings/${organisationId}/${gatheringId}`
  const firstDay = Date.now() - days * dayMilliseconds

  // Day 0, online: the recorder plans a theme day for day 3. The three phones fill their offline caches.
  const openPhone = (of: PhoneOptions) => Phone.open({ browser, url: site.url }, of)
  const [recorder, onTheWay, inTheField] = await Promise.all([
    openPhone({ number: phoneNumbers.recorder, ahead: 0, at: firstDay }),
    openPhone({ number: phoneNumbers.onTheWay, ahead: 2 * dayMilliseconds, at: firstDay }),
    openPhone({ number: phoneNumbers.inTheField, ahead: -dayMilliseconds, at: firstDay }),
  ])
  const phones = [recorder, onTheWay, inTheField]
  await planThemeDay(recorder.page, gatheringId, momentOn(3, '19:30'))
  for (const phone of phones) await phone.isReady(gatheringId)
  await onTheWay.go('/sync')
  await onTheWay.page.getByText('本机时间偏快约2天').waitFor()
  await saveScreenshot(onTheWay.page, 'border-0-clock-ahead')
  await recorder.go(address)
  await recorder.page.getByText('已通知').first().waitFor()
  await saveScreenshot(recorder.page, 'border-0-in-range')
  for (const phone of phones) await phone.leave()

  // Day 1: the recorder changes the title and time offline. In town, the secretary changes the place and time.
  for (const phone of phones) await phone.wait(momentOn(1, '09:00'))
  await onTheWay.go(address)
  await onTheWay.page.getByRole('button', { name: '确认参加' }).click()
  await onTheWay.page.getByText('已确认参加').waitFor()
  await syncStatusBar(onTheWay.page).getByText('1 项已保存到本机').waitFor()
  await saveScreenshot(onTheWay.page, 'border-1-coming')
  await recorder.go(`${address}/edit`)
  await recorder.page.getByLabel('标题').fill('主题党日：界碑、水渠和护林')
  await recorder.page.getByLabel('开始时间').fill('20:00')
  await recorder.page.getByRole('button', { name: '保存', exact: true }).click()
  await recorder.page.getByRole('heading', { name: '主题党日：界碑、水渠和护林' }).waitFor()
  await saveScreenshot(recorder.page, 'border-1-recorder-changed')
  const town = await site.openAs(secretary, '/', { offline: true })
  await town.goto(`${site.url}${address}/edit`)
  await town.getByLabel('地点').fill('界河边的小广场')
  await town.getByLabel('开始时间').fill('19:00')
  await town.getByRole('button', { name: '保存', exact: true }).click()
  await town.getByText('界河边的小广场').first().waitFor()
  await saveScreenshot(town, 'border-1-secretary-changed')

  // Day 2: one member asks for leave.
  for (const phone of phones) await phone.wait(momentOn(2, '12:00'))
  await inTheField.go(`${address}/leave`)
  await inTheField.page.getByLabel('补充说明（选填）').fill('割胶，夜里才回来。')
  await inTheField.page.getByRole('button', { name: '提交请假' }).click()
  await inTheField.page.locator('.my-line').getByText('请假（因公）').waitFor()
  await syncStatusBar(inTheField.page).getByText('1 项已保存到本机').waitFor()
  await saveScreenshot(inTheField.page, 'border-2-leave')
  expect(await a11yViolations(inTheField.page)).toEqual([])

  // Day 3: nine members attend in person and one contributes from a patrol.
  for (const phone of phones) await phone.wait(momentOn(3, '20:05'))
  await onTheWay.go(`${address}/patrol`)
  await onTheWay.page.getByLabel('文字发言').fill('七号界碑完好，水渠同意先修上段。')
  await onTheWay.page.getByRole('button', { name: '提交发言' }).click()
  await onTheWay.page.locator('.said').getByText('七号界碑完好').waitFor()
  await syncStatusBar(onTheWay.page).getByText('2 项已保存到本机').waitFor()
  await onTheWay.page.locator('.said').scrollIntoViewIfNeeded()
  await saveScreenshot(onTheWay.page, 'border-3-from-the-way')
  await recorder.go(address)
  await recorder.page.getByRole('button', { name: '开始会议' }).click()
  await recorder.page.getByRole('link', { name: '考勤登记' }).click()
  const room = recorder.page.locator('.names button')
  await room.nth(10).waitFor()
  for (let n = 0; n < 11; n += 1) {
    const name = (await room.nth(n).locator('b').textContent()) ?? ''
    if (name !== names.onTheWay && name !== names.inTheField) await room.nth(n).click()
  }
  await recorder.page.locator('.arithmetic-heads').getByText('实到 9').waitFor()
  await recorder.page.getByText('9 人考勤已保存到本机').waitFor()
  await saveScreenshot(recorder.page, 'border-3-roll')
  await recorder.page.getByRole('link', { name: '填写记录' }).click()
  await recorder.page.getByLabel('讨论情况及结论').first().fill('两人一组，逢五巡查；')
  await recorder.page.getByText('已保存到本机', { exact: true }).waitFor()
  const rollCalled = await recorder.outbox()

  // The phone crashes while the recorder is writing. The draft and the outbox survive.
  await recorder.kill(`${address}/record`)
  await recorder.page.getByText('已保存到本机', { exact: true }).waitFor()
  const note = recorder.page.getByLabel('讨论情况及结论').first()
  expect(await note.inputValue()).toBe('两人一组，逢五巡查；')
  expect(await recorder.outbox()).toEqual(rollCalled)
  await saveScreenshot(recorder.page, 'border-3-killed')
  await note.fill('两人一组，逢五巡查；护林防火一并看。')
  await recorder.page.getByLabel('讨论情况及结论').nth(1).fill('先修上段，周六出工。')
  await recorder.page.getByLabel('结束时间', { exact: true }).fill('21:10')
  await recorder.page.getByRole('button', { name: '签名并保存' }).click()
  await recorder.page.locator('.meeting-state').waitFor()
  await saveScreenshot(recorder.page, 'border-3-recorded')
  expect(await a11yViolations(recorder.page)).toEqual([])

  // Day 5: the member on patrol packs his commands and gives them to a carrier, who reaches town first.
  for (const phone of phones) await phone.wait(momentOn(5, '10:00'))
  await onTheWay.go('/carry')
  await onTheWay.page.getByText('本机有 2 项数据待同步').waitFor()
  await onTheWay.page.getByRole('button', { name: '生成离线数据包' }).click()
  await onTheWay.page.locator('.codes').waitFor()
  await saveScreenshot(onTheWay.page, 'border-5-packed')
  const [file] = await Promise.all([
    onTheWay.page.waitForEvent('download'),
    onTheWay.page.getByRole('button', { name: '保存文件' }).click(),
  ])
  const sealed = await readFile(await file.path())
  await inTheField.go('/carry/others')
  await inTheField.page.locator('input[type=file]').setInputFiles({ name: 'p.txt', mimeType: 'text/plain', buffer: sealed })
  await inTheField.page.getByText('待上传').waitFor()
  await saveScreenshot(inTheField.page, 'border-5-carried')
  const outboxes = await Promise.all(phones.map((phone) => phone.outbox()))
  const [ofRecorder = [], ofWay = [], ofField = []] = outboxes
  expect(ofWay).toHaveLength(2)
  expect(ofField).toHaveLength(1)
  expect(await listReceipts()).toEqual([])
  // The response to the carrier's own leave request is lost, so the phone resends the request.
  await inTheField.comeBack({ lost: true })
  await inTheField.page.getByText(/上传成功，共 2 项/).waitFor({ timeout: 30_000 })
  await inTheField.go('/sync')
  await inTheField.page.getByText('全部数据已同步').waitFor({ timeout: 30_000 })
  await saveScreenshot(inTheField.page, 'border-5-delivered')
  expect(new Set((await listReceipts()).map(({ id }) => id))).toEqual(new Set([...ofWay, ...ofField]))

  // Day 7: all phones are online. The original phone resends the commands that the carrier delivered.
  for (const phone of phones) await phone.wait(Date.now())
  // At least plan, start, roll call and minutes. The roll-call taps may be separate commands.
  expect(ofRecorder.length).toBeGreaterThanOrEqual(4)
  expect(await onTheWay.outbox()).toEqual(ofWay)
  await onTheWay.comeBack()
  await onTheWay.go('/sync')
  await onTheWay.page.getByText('全部数据已同步').waitFor({ timeout: 30_000 })
  await saveScreenshot(onTheWay.page, 'border-7-sent-again')
  expect(await listReceipts()).toHaveLength(ofWay.length + ofField.length)
  expect(await recorder.outbox()).toEqual(ofRecorder)
  await recorder.comeBack()
  await recorder.go('/sync')
  await recorder.page.getByText('全部数据已同步').waitFor({ timeout: 30_000 })
  await recorder.page.getByText('“开始时间”存在修改冲突').waitFor()
  expect(await a11yViolations(recorder.page)).toEqual([])
  await saveScreenshot(recorder.page, 'border-7-told')

  // Both users changed the time, so the recorder resolves the conflict. The patrol contribution counts as attendance.
  await recorder.page.getByRole('link', { name: '同步冲突' }).click()
  await recorder.page.getByText('平台版本', { exact: true }).waitFor()
  await expect.poll(() => recorder.page.getByRole('button', { name: '保留平台版本' }).count()).toBe(1)
  await saveScreenshot(recorder.page, 'border-7-conflict')
  expect(await a11yViolations(recorder.page)).toEqual([])
  await recorder.page.getByRole('button', { name: '保留平台版本' }).click()
  await recorder.page.getByText('暂无同步冲突').waitFor()
  await recorder.go(address)
  await recorder.page.getByRole('button', { name: '计为线上到会' }).click()
  await recorder.page.getByText('已计为线上到会').waitFor()
  await saveScreenshot(recorder.page, 'border-7-counted')

  // The secretary confirms.
  await town.goto(`${site.url}${address}`)
  await town.getByRole('button', { name: '确认', exact: true }).click()
  await town.getByRole('dialog').getByRole('button', { name: '确认', exact: true }).click()
  await town.getByRole('heading', { name: '本次完成事项' }).waitFor()
  await saveScreenshot(town, 'border-7-confirmed')
  expect(await a11yViolations(town)).toEqual([])

  // Every command from every outbox is recorded once, with the content that was entered.
  const done = await listReceipts()
  expect(done.map(({ id }) => id).toSorted()).toEqual([...new Set(done.map(({ id }) => id))].toSorted())
  for (const id of outboxes.flat()) expect(done.filter((act) => act.id === id)).toHaveLength(1)
  expect(done.filter(({ outcome }) => outcome === 'REFUSED')).toEqual([])
  const gathering = await callApi<GatheringDetail>(town, 'GET', gatheringPath(gatheringId))
  expect(gathering).toMatchObject({ title: '主题党日：界碑、水渠和护林', place: '界河边的小广场', state: 'CONFIRMED' })
  expect(Date.parse(gathering.plannedStart)).toBe(momentOn(3, '19:00'))
  expect(gathering.agenda.map(({ note: said }) => said)).toEqual(['两人一组，逢五巡查；护林防火一并看。', '先修上段，周六出工。'])
  const stateOf = (name: string) => gathering.roster.find((row) => row.name === name)?.state
  expect(gathering.roster.filter(({ state }) => state === 'PRESENT_ONSITE')).toHaveLength(9)
  expect([stateOf(names.onTheWay), stateOf(names.inTheField)]).toEqual(['PRESENT_ONLINE', 'LEAVE'])
  expect(gathering.contributions).toHaveLength(1)
  // The timestamp from the clock that was two days ahead has been corrected.
  expect(Math.abs(Date.parse(gathering.contributions[0]?.deviceAt ?? '') - momentOn(3, '20:05'))).toBeLessThan(300_000)
  const events = await countEvents(gatheringId)
  console.log(`border village: ${done.length} acts of three phones; ${JSON.stringify(events)}`)
  expect(events).toMatchObject({
    'gathering.notified': 1,
    'gathering.started': 1,
    'gathering.recorded': 1,
    'gathering.confirmed': 1,
    'attendance.coming': 1,
    'attendance.leaveAsked': 1,
    'contribution.received': 1,
    'sync.conflict.found': 1,
    'gathering.planned': 3,
  })

  // The gathering meets the monthly duty, and the stored duties match a recalculation.
  const met = (duty: DutyRow) => duty.ruleId === 'MEET-THEME' && duty.period === dateOfDay(3).slice(0, 7)
  const { jobsPool } = site.app
  await expect
    .poll(async () => (await transact(jobsPool, readDuties)).find(met))
    .toMatchObject({ state: 'MET', gatheringIds: expect.arrayContaining([gatheringId]) as unknown })
  const stored = await transact(jobsPool, readDuties)
  expect(stored.length).toBeGreaterThan(0)
  expect(await transact(jobsPool, recalculateDuties)).toEqual(stored)
  await town.goto(`${site.url}/tasks`)
  await town.locator('.duty-card').first().waitFor()
  await saveScreenshot(town, 'border-8-duties')
})

test('two roll-call marks for one member within half a second are both applied', async () => {
  const page = await site.openAs(names.recorder, '/', { offline: true })
  const gatheringId = crypto.randomUUID()
  await planThemeDay(page, gatheringId, Date.now() - 600_000)
  await callApi(page, 'PUT', `${gatheringPath(gatheringId)}/start`, { at: new Date().toISOString() })
  const before = await listReceipts()
  // The second mark is made before the response to the first arrives.
  const both = Promise.withResolvers<void>()
  await page.route('**/api/me/acts/*', async (route) => {
    await both.promise
    await route.continue()
  })
  await page.goto(`${site.url}/meetings/${organisationId}/${gatheringId}/roll`)
  const member = page.locator('.names button', { hasText: names.onTheWay })
  await member.click()
  await syncStatusBar(page).getByText('1 项已保存到本机').waitFor()
  await member.click()
  await syncStatusBar(page).getByText('2 项已保存到本机').waitFor()
  both.resolve()
  await expect.poll(async () => (await listReceipts()).slice(before.length).map(({ outcome }) => outcome)).toEqual(['DONE', 'DONE'])
  const { roster } = await callApi<GatheringDetail>(page, 'GET', gatheringPath(gatheringId))
  expect(roster.find(({ name }) => name === names.onTheWay)?.state).toBe('PRESENT_ONLINE')
})
