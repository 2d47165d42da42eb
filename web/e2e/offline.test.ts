/**
 * Offline use of the phone app. The recorder calls the roll, a member signs in, and one app is restarted. After reconnection, each command
 * is recorded exactly once. The status bar shows pending commands, and sign-out warns before deleting them.
 */
import type { Page } from 'playwright-core'
import sharp from 'sharp'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { projectionLag, sql, transact } from '#platform'
import { createTaggedAudio } from '../../server/test/fixtures/audio.ts'
import { timeOf } from '../shared/dates.ts'
import { a11yViolations, type TestSite, saveScreenshot, chooseDemoUser, createTestSite } from './testSite.ts'
import { startFaultProxy } from './faultProxy.ts'
import { callApi, readObjectStore } from './phone.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite({ offline: true })
})
afterEach(() => site.closePages())
afterAll(() => site.close())

/** Waits until the phone has cached the app shell and this gathering. */
async function waitUntilCached(page: Page, gatheringId: string): Promise<void> {
  await page.evaluate(async () => void (await navigator.serviceWorker.ready))
  await expect.poll(() => projectionLag(site.app.jobsPool, 'sync.changes')).toBe(0)
  const has = async () => {
    const since = new Date().toISOString()
    await page.goto(`${site.url}/sync`)
    await page.waitForFunction((moment) => (document.querySelector('time')?.dateTime ?? '') > moment, since)
    return (await readObjectStore(page, 'shelf')).some(({ key }) => key.includes(gatheringId))
  }
  await expect.poll(has, { timeout: 60_000, interval: 500 }).toBe(true)
}

const syncStatusBar = (page: Page) => page.locator('.truth-line')

interface GatheringDetail {
  state: string
  roster: { name: string; state: string }[]
}

/**
 * Plans, announces and starts a lecture.
 * @returns its ID, its API `path` and its `page` in the phone app
 */
async function beginLecture(recorder: Page, title: string): Promise<{ gatheringId: string; path: string; page: string }> {
  const me = await callApi<{ posts: { role: string; organisationId: string }[] }>(recorder, 'GET', '/me')
  const organisationId = me.posts.find(({ role }) => role === 'RECORDER')?.organisationId ?? ''
  const gatheringId = crypto.randomUUID()
  const path = `/organisations/${organisationId}/gatherings/${gatheringId}`
  const soon = new Date(Date.now() - 600_000).toISOString()
  const segments = [{ id: crypto.randomUUID(), kind: 'PARTY_LECTURE' }]
  await callApi(recorder, 'PUT', path, { title, segments, mode: 'HYBRID', plannedStart: soon })
  await callApi(recorder, 'PUT', `${path}/notice`)
  await callApi(recorder, 'PUT', `${path}/start`, { at: soon })
  return { gatheringId, path, page: path.replace('/organisations', '/meetings').replace('/gatherings', '') }
}

test('offline commands survive a restart and are each recorded once', async () => {
  const recorder = await site.openAs('白云芬', '/')
  const member = await site.openAs('盘文亮', '/')
  const { gatheringId, path, page } = await beginLecture(recorder, '界河边的党课')
  // The member asks for leave, but attends later.
  const { member: his } = await callApi<{ member: { memberId: string } }>(member, 'GET', '/me')
  await callApi(member, 'PUT', `${path}/leave/${his.memberId}`, { reason: 'BORDER_PATROL' })
  for (const phone of [recorder, member]) await waitUntilCached(phone, gatheringId)

  // The app still loads while offline.
  for (const phone of [recorder, member]) await phone.context().setOffline(true)
  await recorder.goto(`${site.url}${page}/roll`)
  await syncStatusBar(recorder).getByText('网络未连接').waitFor()
  // Regression check: the member's own leave request must not be labelled 本人签到.
  await recorder.locator('.name-leave').getByText('本人请假').waitFor()
  await recorder.locator('.names button').nth(1).click()
  await syncStatusBar(recorder).getByText('1 项已保存到本机').waitFor()
  await recorder.getByRole('button', { name: /其余 \d+ 人记为到会/ }).click()
  await syncStatusBar(recorder).getByText('2 项已保存到本机').waitFor()
  await saveScreenshot(recorder, 'offline-roll')
  expect(await a11yViolations(recorder)).toEqual([])

  // The member signs in offline.
  await member.goto(`${site.url}${page}/sign-in`)
  await member.getByRole('button', { name: /线上/ }).last().click()
  await member.getByText('界河边的党课').waitFor()
  await syncStatusBar(member).getByText('1 项已保存到本机').waitFor()

  // The recorder's outbox survives a restart of the app.
  const context = recorder.context()
  await recorder.close()
  const restarted = await context.newPage()
  await restarted.goto(`${site.url}/sync`)
  await restarted.getByText('待同步 2 项').waitFor()
  await saveScreenshot(restarted, 'offline-outbox')
  expect(await a11yViolations(restarted)).toEqual([])
  // Regression check: the home page shows no update time that contradicts the status bar.
  await restarted.goto(site.url)
  await syncStatusBar(restarted).getByText('数据截至').waitFor()
  await restarted.locator('.tabs').waitFor()
  expect(await restarted.getByText(/\d:\d\d 更新/).count()).toBe(0)
  await restarted.goto(`${site.url}/me`)
  await restarted.getByRole('button', { name: '退出登录' }).click()
  await restarted.getByText('2 项内容尚未同步').waitFor()
  expect(await a11yViolations(restarted)).toEqual([])
  await saveScreenshot(restarted, 'offline-leaving')
  await restarted.getByRole('button', { name: '暂不退出' }).click()

  // Both phones reconnect.
  await context.setOffline(false)
  await member.context().setOffline(false)
  const fetchGathering = () => callApi<GatheringDetail>(restarted, 'GET', path)
  await expect.poll(async () => (await fetchGathering()).roster.filter(({ state }) => state.startsWith('PRESENT')).length).toBe(11)
  for (const phone of [restarted, member]) await expect.poll(() => syncStatusBar(phone).count()).toBe(0)
  const receipts = await transact(site.app.jobsPool, (ctx) =>
    ctx.query(sql<{ operation: string; count: number }>`select operation, count(*)::int as count from sync.act group by 1 order by 1`),
  )
  expect(receipts).toEqual([
    { operation: 'meetings.putAttendance', count: 2 },
    { operation: 'meetings.signInToGathering', count: 1 },
  ])
})

/**
 * Covers two regressions: offline minutes were lost when the server rejected their vote count, and a valid offline vote crashed the meeting
 * page until reconnection.
 */
test('a rejected offline command is listed by name, and its form reopens with all input', { timeout: 480_000 }, async () => {
  const phone = await site.openAs('白云芬', '/')
  const { gatheringId, path, page } = await beginLecture(phone, '村口的党课')
  const { roster } = await callApi<{ roster: { memberId: string }[] }>(phone, 'GET', path)
  const mark = (on: Page, state: string, rows = roster) =>
    callApi(on, 'PUT', `${path}/attendance`, {
      rows: rows.map(({ memberId }) => ({ memberId, state, deviceAt: new Date().toISOString() })),
    })
  await mark(phone, 'PRESENT_ONSITE')
  await waitUntilCached(phone, gatheringId)
  await phone.goto(`${site.url}${page}/record`)
  await phone.getByLabel('会议记录').waitFor()
  await phone.context().setOffline(true)
  await syncStatusBar(phone).getByText('网络未连接').waitFor()
  await phone.getByLabel('主持人').selectOption({ label: '李阿普' })
  await phone.getByLabel('结束时间', { exact: true }).fill(timeOf(new Date().toISOString()))

  // The client rejects input that it can tell is invalid.
  await phone.getByLabel('第 1 项议题', { exact: true }).fill('修哪一段')
  await phone.getByLabel('讨论情况及结论').fill('先修上段，材料各家出')
  await phone.getByRole('button', { name: '第 1 项议题：添加表决' }).click()
  const agree = phone.getByLabel('赞成')
  const all = Number(await agree.inputValue())
  await agree.fill(String(all + 1))
  await phone.getByRole('button', { name: '签名并保存' }).click()
  await phone
    .getByRole('alert')
    .filter({ hasText: /票数合计/ })
    .waitFor()
  await saveScreenshot(phone, 'offline-amiss')
  await agree.fill(String(all))
  await phone.getByRole('button', { name: '签名并保存' }).click()
  await phone.getByRole('heading', { name: '决议' }).waitFor()
  await syncStatusBar(phone).getByText('1 项已保存到本机').waitFor()

  // Meanwhile the secretary marks five members absent.
  const secretary = await site.openAs('李阿普', '/', { offline: false })
  await mark(secretary, 'ABSENT', roster.slice(0, 5))
  await phone.context().setOffline(false)
  await syncStatusBar(phone).getByText('1 项待查看').waitFor()
  await phone.goto(site.url)
  const card = phone.locator('.todo-line', { hasText: '同步失败：会议记录（村口的党课）' })
  await card.getByText(/票数合计/).waitFor()
  expect(await a11yViolations(phone)).toEqual([])
  await saveScreenshot(phone, 'offline-refused-home')
  await phone.goto(`${site.url}/sync`)
  // The reason must appear once. The locator fails if it matches twice.
  await phone.getByText(/票数合计/).waitFor()
  await saveScreenshot(phone, 'offline-refused')
  await phone.getByRole('link', { name: '修改后重新提交' }).click()
  expect(await phone.getByLabel('讨论情况及结论').inputValue()).toBe('先修上段，材料各家出')
  await saveScreenshot(phone, 'offline-again')
  await phone.getByLabel('赞成').fill('1')
  await phone.getByRole('button', { name: '签名并保存' }).click()
  await phone.getByText('先修上段').waitFor()
  await expect.poll(() => syncStatusBar(phone).count()).toBe(0)
})

/** Regression: a return date before the departure was queued, then rejected, and the form was cleared without a message. */
test('an invalid floating registration shows the error at the field and keeps the input', async () => {
  const phone = await site.openAs('盘文亮', '/floating', { offline: false })
  await phone.getByRole('radio', { name: '省外' }).check()
  await phone.getByLabel('省份').selectOption({ label: '广东省' })
  await phone.getByLabel('外出日期').fill('2031-12-28')
  await phone.getByLabel('预计返回日期').fill('2031-12-25')
  await phone.getByRole('button', { name: '登记外出' }).click()
  await phone.getByRole('alert').filter({ hasText: '预计返回日期不能早于外出日期' }).waitFor()
  expect(await phone.getByLabel('外出日期').inputValue()).toBe('2031-12-28')
  expect(await a11yViolations(phone)).toEqual([])
})

test('after a truncated response, the command stays pending and is resent automatically', async () => {
  const proxy = await startFaultProxy(Number(new URL(site.url).port))
  try {
    const phone = await site.open(`${proxy.url}/sign-in`, { offline: false })
    await chooseDemoUser(phone, '白云芬')
    await phone.locator('.tabs').waitFor()
    const { path, page } = await beginLecture(phone, '信号断在半路的党课')
    await phone.goto(`${proxy.url}${page}/roll`)
    const first = phone.locator('.names button').first()
    await first.waitFor()
    proxy.cutAnswerTo('PUT /api/me/acts/')
    // The page may resend before it shows that the command waits, so the test follows the requests.
    const isCommand = (request: { url(): string }) => request.url().includes('/api/me/acts/')
    const sent: string[] = []
    phone.on('request', (request) => void (isCommand(request) && sent.push(request.url())))
    const [cut] = await Promise.all([phone.waitForEvent('requestfailed', isCommand), first.click()])
    await expect.poll(() => sent).toEqual([cut.url(), cut.url()])
    await phone
      .getByRole('status')
      .getByText(/已保存 \d/)
      .waitFor()
    await expect.poll(() => syncStatusBar(phone).count()).toBe(0)
    const { roster } = await callApi<GatheringDetail>(phone, 'GET', path)
    expect(roster.filter(({ state }) => state.startsWith('PRESENT'))).toHaveLength(1)
  } finally {
    proxy.close()
  }
})

test('a voice note that an earlier release queued moves to the outbox, and is sent', async () => {
  const { gatheringId, path, page } = await beginLecture(await site.openAs('白云芬', '/', { offline: false }), '巡边路上的党课')
  const member = await site.openAs('盘文亮', '/', { offline: false })
  const { accountId: owner } = await callApi<{ accountId: string }>(member, 'GET', '/me')
  const [id, organisationId, text] = [crypto.randomUUID(), path.split('/')[2], '界碑完好']
  const note = { id, owner, organisationId, gatheringId, text, deviceAt: new Date().toISOString() }
  const audio = [...(await createTaggedAudio('webm', 'audio-marker'))]
  await member.evaluate(
    ([stored, bytes]) =>
      new Promise<void>((resolve) => {
        const opening = indexedDB.open('yigongli.way', 1)
        const voice = { fileId: stored.id, blob: new Blob([new Uint8Array(bytes)], { type: 'audio/webm' }) }
        opening.addEventListener(
          'upgradeneeded',
          () => void opening.result.createObjectStore('note', { keyPath: 'id' }).put({ ...stored, voice }),
        )
        opening.addEventListener('success', () => resolve())
      }),
    [note, audio] as const,
  )

  await member.route('**/api/files/**', (route) => route.abort())
  await member.goto(`${site.url}${page}/patrol`)
  await member.locator('.recording [role=status]').waitFor()
  await expect.poll(() => readObjectStore(member, 'note', 'way')).toEqual([])
  expect(JSON.stringify(await readObjectStore(member, 'outbox'))).not.toMatch(/audio-marker|界碑|object Blob/)

  await member.unrouteAll()
  await member.reload()
  await expect.poll(() => listContributions(member, path)).toMatchObject([{ text, file: { fileId: id } }])
})

const listContributions = async (page: Page, path: string) => (await callApi<{ contributions: object[] }>(page, 'GET', path)).contributions

test('a voice note whose upload fails counts as pending, and is sent from another page', async () => {
  const { path, page } = await beginLecture(await site.openAs('白云芬', '/', { offline: false }), '界桩旁的党课')
  const member = await site.openAs('盘文亮', `${page}/patrol`, { offline: false })
  await member.getByRole('button', { name: '录制语音' }).click()
  const stop = member.getByRole('button', { name: '结束录音' })
  await stop.waitFor()
  await stop.click({ delay: 700 })
  await member.route('**/api/files/**', (route) => route.abort())
  await member.getByRole('button', { name: '提交发言' }).click()
  await member.getByText('1 条已保存到本机').waitFor()
  await saveScreenshot(member, 'offline-voice')
  await member.goto(`${site.url}/sync`)
  await member.getByText('待同步 1 项').waitFor()
  await member.unrouteAll()
  await member.reload()
  await expect.poll(() => listContributions(member, path)).toMatchObject([{ file: { mediaType: expect.stringContaining('webm') } }])
})

test('an application keeps a long screenshot whose upload fails, and sends it later at a readable width', async () => {
  const phone = await site.openAs('李阿香', '/services/service.low-income-family/apply')
  const buffer = await sharp({ create: { width: 1080, height: 7200, channels: 3, background: '#7a9' } })
    .jpeg()
    .toBuffer()
  const upload = Promise.withResolvers<void>()
  await phone.route('**/api/files/**', (route) => upload.promise.then(() => route.abort()))
  const next = phone.locator('.foot button').last()
  while (!(await next.innerText()).includes('提交')) {
    const question = await phone.locator('main').innerText()
    if (await phone.locator('.file-choice').count()) {
      await phone.locator('input[type=file]').first().setInputFiles({ name: '收入证明.jpg', mimeType: 'image/jpeg', buffer })
      await phone.locator('[data-uploading]').waitFor()
      // Going on now would leave the picture out.
      await next.click()
      upload.resolve()
      await phone.locator('.attached li').first().waitFor()
    } else await answerQuestion(phone)
    await next.click()
    await expect.poll(() => phone.locator('main').innerText()).not.toBe(question)
  }
  await next.click()
  await phone.getByRole('heading', { name: '已保存到本机，联网后自动提交' }).waitFor()
  await phone.unrouteAll()
  await phone.reload()
  await phone.getByText(/当前由.*办理/).waitFor()
  const { items } = await callApi<{ items: { id: string }[] }>(phone, 'GET', '/me/cases')
  const [, fileId] = /"fileId":"(.+?)"/.exec(JSON.stringify(await callApi(phone, 'GET', `/me/cases/${items[0]?.id}`))) ?? []
  const size = await phone.evaluate(async (url) => {
    const { width, height } = await createImageBitmap(
      await (await fetch(url, { headers: { 'x-device-id': localStorage['yigongli.device'] } })).blob(),
    )
    return [width, height]
  }, `/api/files/${fileId}/content`)
  expect(size).toEqual([720, 4800])
  // The form of a later step works offline, although the service is not a common one.
  await expect.poll(async () => (await readObjectStore(phone, 'shelf')).map(({ key }) => key).join()).toContain('low-income-family')
})

/** Gives a valid answer to each open field of an application's page. */
async function answerQuestion(phone: Page): Promise<void> {
  if (await phone.getByRole('radio').count()) await phone.getByRole('radio').first().check()
  const samples = Object.entries({
    居住地: '金水河村',
    账号: '6230000000001234',
    身份证: '530000194101027774',
    手机: '19800000001',
    电话: '19800000001',
  })
  for (const field of await phone.getByRole('main').locator('textarea, input:not([type=radio], [type=checkbox])').all()) {
    if ((await field.inputValue()) !== '') continue
    const label = await field.evaluate((input: HTMLInputElement) => input.labels?.[0]?.innerText ?? '')
    await field.fill(samples.find(([word]) => label.includes(word))?.[1] ?? '3')
    if (label.includes('居住地'))
      await phone
        .getByRole('button', { name: /金水河村/ })
        .first()
        .click()
  }
}

test('a console form shows why a submit failed, and what became of a first attempt whose reply was lost', async () => {
  const page = await site.openAs('杨志强', '/console/live', { size: 'console', offline: false })
  await page.setViewportSize({ width: 1366, height: 700 })
  await page.getByRole('button', { name: '新建直播' }).click()
  const form = page.getByRole('form', { name: '新建直播' })
  await form.getByLabel('直播主题').fill('明天的直播')
  await form.getByLabel('主讲人').fill('陈老师')
  await page.route('**/broadcasts/*', (route) => route.fetch().then(() => route.abort()), { times: 1 })
  await form.getByRole('button', { name: '发布预告' }).click()
  const isInView = (alert: Element) => {
    const { x, y, height } = alert.getBoundingClientRect()
    return alert.contains(document.elementFromPoint(x + 20, y + height / 2))
  }
  await expect.poll(() => form.getByRole('alert').filter({ hasText: '尚未确认是否保存' }).evaluate(isInView)).toBe(true)
  await form.getByLabel('直播主题').fill('后天的直播')
  await form.getByRole('button', { name: '发布预告' }).click()
  await form.getByText('该记录此前已保存').waitFor()
  await page.getByText('明天的直播').waitFor()
  await saveScreenshot(page, 'offline-saved-earlier')
})

test('a long screenshot is redacted at the width of the screen, part by part', async () => {
  const phone = await site.open('/snap', { offline: false, isNew: true })
  const buffer = await sharp({ create: { width: 1080, height: 7200, channels: 3, background: '#fff' } })
    .png()
    .toBuffer()
  await phone.getByLabel('从相册选择').setInputFiles({ name: '聊天记录.png', mimeType: 'image/png', buffer })
  await phone.getByRole('button', { name: '遮挡' }).click()
  await phone.getByRole('slider').press('End')
  await phone.locator('.brush-frame').click()
  await saveScreenshot(phone, 'reports-long-brush')
  const { shownWidth, paintedRow } = await phone.locator('.brush').evaluate((canvas: HTMLCanvasElement) => ({
    shownWidth: canvas.clientWidth,
    paintedRow:
      (canvas
        .getContext('2d')
        ?.getImageData(360, 0, 1, 4800)
        .data.findIndex((value) => value < 128) ?? 0) / 4,
  }))
  expect(shownWidth).toBeGreaterThan(300)
  expect(paintedRow).toBeGreaterThan(4000)
})
