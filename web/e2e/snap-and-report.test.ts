/**
 * A resident of 彝人古镇社区 reports dumped rubbish offline and without an account, and decides when it is solved (story 4). All staff find
 * their tasks in their task lists. The photo is generated: a magenta patch represents a passer-by, and the EXIF data holds a camera name and a
 * location.
 */
import type { Page } from 'playwright-core'
import sharp from 'sharp'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { addDays, dayOf } from '#rules'
import { type TestSite, checkBothThemes, checkPage, createTestSite } from './testSite.ts'
import { resolveHardCase, checkCommunityNavigation } from './hard-case.ts'
import { readObjectStore } from './phone.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

async function createPhoto(bags: number, hasGps = true) {
  const patch = (left: number, top: number, width: number, height: number, background: string) => ({
    left,
    top,
    input: { create: { width, height, background, channels: 3 as const } },
  })
  const street = [
    patch(0, 0, 800, 120, '#8c5a3c'),
    patch(0, 440, 800, 160, '#9b9b94'),
    ...Array.from({ length: bags }, (_, n) => patch(120 + n * 70, 420 - (n % 2) * 40, 90, 100, n % 2 === 0 ? '#2b2f33' : '#3d4a52')),
    ...(bags > 4 ? [patch(385, 285, 30, 30, '#f0f')] : []),
  ]
  const place = { GPSLatitudeRef: 'N', GPSLatitude: '25/1 3/1 22/1', GPSLongitudeRef: 'E', GPSLongitude: '101/1 30/1 58/1' }
  const buffer = await sharp(patch(0, 0, 800, 600, '#d9cbb2').input)
    .composite(street)
    .jpeg()
    .withExif({ IFD0: { Model: 'CANARY-CAMERA' }, IFD3: hasGps ? place : {} })
    .toBuffer()
  return { name: 'CANARY-NAME.jpg', mimeType: 'image/jpeg', buffer }
}

async function showsPasserBy(picture: Buffer): Promise<boolean> {
  const pixels = await sharp(picture).raw().toBuffer()
  return pixels.some((red, n) => n % 3 === 0 && red - (pixels[n + 1] ?? 0) > 40 && (pixels[n + 2] ?? 0) - (pixels[n + 1] ?? 0) > 40)
}

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click()

async function setOnline(page: Page, online: boolean): Promise<void> {
  if (!online) await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  await page.context().setOffline(!online)
  if (online) await page.evaluate(() => void window.dispatchEvent(new Event('online')))
}

/** Counts the entries in the phone's offline store for reports. */
const countStoredEntries = (page: Page) =>
  page.evaluate(async () => {
    const done = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)))
    return done((await done(indexedDB.open('yigongli.reports'))).transaction('thing').objectStore('thing').count())
  })

async function openTask(who: string, status: string): Promise<Page> {
  const page = await site.openAs(who, '/console', { size: 'console' })
  await page.getByRole('listitem').filter({ hasText: '随手拍' }).filter({ hasText: status }).getByRole('link').click()
  await page.getByRole('row').filter({ hasText: '三天' }).getByText('暴露垃圾').click()
  await page.getByRole('img', { name: '照片' }).waitFor()
  return page
}

test('an offline photo report is solved after a wrong assignment and an incomplete fix', { timeout: 600_000 }, async () => {
  // Capture every report request as the server receives it.
  const received: { head: string; body: Buffer[] }[] = []
  site.app.http.server.on('request', (request) => {
    if (request.url?.startsWith('/api/report') !== true) return
    const body: Buffer[] = []
    received.push({ head: JSON.stringify([request.method, request.url, request.headers]), body })
    const push = request.push.bind(request)
    request.push = (chunk: Buffer | null) => (chunk && body.push(chunk), push(chunk))
  })
  const phone = await site.open('/', { offline: true })
  await setOnline(phone, false)
  await phone.getByRole('link', { name: '随手拍', exact: true }).first().click()
  const original = await createPhoto(6)
  await phone.getByLabel('从相册选择').waitFor()
  await checkPage(phone, 'reports-snap')
  await phone
    .getByLabel('从相册选择')
    .setInputFiles([original, { name: 'a.heic', mimeType: 'image/heic', buffer: Buffer.from('ftypheic') }])
  await phone.getByText('无法打开“a.heic”').waitFor()
  await press(phone, '遮挡')
  await phone.locator('.brush[width="800"]').click()
  await checkPage(phone, 'reports-brush')
  await press(phone, '完成')
  await phone.getByRole('dialog').waitFor({ state: 'detached' })
  await phone.getByLabel('问题描述').fill('桥头的垃圾三天没人收，很臭')
  await phone.getByLabel('门牌、网格').fill('桃花溪桥头')
  expect(await phone.getByLabel('类别').inputValue()).toBe('E0102')
  await checkPage(phone, 'reports-draft')
  await press(phone, '提交')
  await phone.getByRole('heading', { name: '已保存到本机，联网后自动提交' }).waitFor()
  await checkPage(phone, 'reports-waits')
  await phone.reload()
  await setOnline(phone, true)
  await phone.getByRole('heading', { name: '已提交，待受理' }).waitFor()
  const uploads = received.filter(({ head }) => head.includes('report-files')).map(({ body }) => Buffer.concat(body))
  expect(await Promise.all([original.buffer, ...uploads].map(showsPasserBy))).toEqual([true, false])
  expect(received.map(({ body }) => body.join('')).join(), 'the location is rounded to about 100 metres').toContain('[101.516,25.056]')
  for (const { head, body } of received) expect(head + Buffer.concat(body).toString('latin1')).not.toMatch(/CANARY|Exif|cookie|x-device-id/)

  const centre = await openTask('起晓燕', '待受理')
  await checkPage(centre, 'reports-centre')
  await press(centre, '派单')
  await centre.getByRole('radio', { name: '物业小区' }).check()
  await press(centre, '派单')
  await centre.getByText('同一地点第3次').waitFor()

  const wrongUnit = await openTask('张立新', '办理中')
  await press(wrongUnit, '退回改派')
  await wrongUnit.getByLabel('说明（居民可见）').fill('桥头在小区围墙外，是市政道路。')
  await wrongUnit.getByLabel('建议承办单位').selectOption('URBAN')
  await checkPage(wrongUnit, 'reports-not-ours')
  await press(wrongUnit, '退回改派')
  await wrongUnit.getByText('操作成功：退回改派').waitFor()
  await wrongUnit.context().close()

  const worker = await site.openAs('罗有才', '/', { offline: true })
  await worker.locator('.todo-line', { hasText: '随手拍' }).waitFor()
  await expect
    .poll(async () => (await readObjectStore(worker, 'shelf').catch(() => [])).some(({ key }) => key.includes('listReports')))
    .toBe(true)
  async function clear(bags: number, note: string, online: boolean) {
    await worker.locator('.todo-line', { hasText: '随手拍' }).getByRole('link').click()
    await worker.getByRole('link', { name: /暴露垃圾/ }).waitFor()
    await expect.poll(() => countStoredEntries(worker)).toBeGreaterThan(1)
    await setOnline(worker, online)
    await worker.getByRole('link', { name: /暴露垃圾/ }).click()
    await worker.reload()
    await worker.getByRole('img', { name: '照片' }).waitFor()
    await worker.getByLabel('从相册选择').setInputFiles(await createPhoto(bags))
    await worker.getByRole('img', { name: '第1张' }).waitFor()
    await worker.getByLabel('办理结果').fill(note)
    await checkPage(worker, `reports-worker-${bags}`)
    await press(worker, '提交结果')
    await setOnline(worker, true)
    await phone.getByText(note).first().waitFor()
    await phone.getByRole('img', { name: '办理后' }).first().waitFor()
  }
  await clear(2, '已经清运。', false)
  await phone.goto(site.url)
  await phone.getByRole('link', { name: /待您确认/ }).waitFor()
  await checkPage(phone, 'reports-signed-out')
  await phone.getByRole('link', { name: /待您确认/ }).click()
  await checkBothThemes(phone, 'reports-fixed')
  await press(phone, '申请重办')
  await phone.getByLabel('问题说明').fill('墙边还剩两袋')
  await press(phone, '提交')
  await phone.getByText(/城市管理局应在.*起4个工作小时/).waitFor()
  await checkPage(phone, 'reports-reopened')
  await worker.goto(site.url)
  await clear(0, '剩下的也清了，冲洗了路面。', true)
  await worker.context().close()
  await press(phone, '确认解决')
  await phone.getByRole('radio', { name: '基本满意' }).check()
  await press(phone, '提交')
  // One report in twenty is sampled for a second check.
  await phone.getByRole('heading', { name: '已解决' }).waitFor()
  const spotCheck = phone.getByText('受理中心正在核查办理质量')
  if (await spotCheck.isVisible()) {
    await centre.reload()
    await press(centre, '复查通过')
    await centre.getByLabel('说明（居民可见）').fill('看过了')
    await press(centre, '复查通过')
    await spotCheck.waitFor({ state: 'detached' })
  }
  await checkPage(phone, 'reports-solved')
  await centre.context().close()

  await phone.getByRole('link', { name: '我的随手拍与附近问题' }).click()
  await phone.getByLabel('所在村（社区）').fill('彝人古镇')
  await phone.getByRole('button', { name: /^彝人古镇社区/ }).click()
  await phone.getByRole('heading', { name: '网格和网格员' }).waitFor()
  await checkPage(phone, 'reports-near')

  // The next report remembers the neighbourhood and takes its location from a tap on the map.
  await phone.getByRole('link', { name: '随手拍', exact: true }).click()
  await press(phone, '大字')
  await phone.getByLabel('问题描述').fill('路灯不亮')
  await checkPage(phone, 'reports-elder')
  await press(phone, '大字')
  await phone.locator('summary', { hasText: '地图选点' }).click()
  await phone.locator('canvas').click()
  await phone.getByRole('status').filter({ hasText: '网格' }).first().waitFor()
  await checkPage(phone, 'reports-map')
  await press(phone, '清除位置')
  await press(phone, '提交')
  await checkPage(phone, 'reports-me-too')
  await press(phone, '我也遇到')
  await phone.getByText('配件明天到').first().waitFor()
  await phone.context().close()
})

test('a first offline report without GPS data is queued by village name, and an offline worker postpones it', async () => {
  const phone = await site.open('/nearby', { offline: true })
  await phone.getByRole('link', { name: '随手拍', exact: true }).waitFor()
  await setOnline(phone, false)
  await phone.goto(site.url)
  await phone.getByRole('link', { name: '随手拍', exact: true }).first().click()
  await phone.getByLabel('从相册选择').setInputFiles(await Promise.all(Array.from({ length: 7 }, () => createPhoto(1, false))))
  await phone.getByText('最多6张').waitFor()
  await phone.getByLabel('问题描述').fill('井盖没了，跟物业主任说了也不作为')
  await phone.getByLabel('所在村（社区）').fill('彝人古镇')
  await phone.getByText('可输入村名后提交').waitFor()
  await checkPage(phone, 'reports-unplaced')
  await press(phone, '提交')
  await phone.getByRole('heading', { name: '已保存到本机，联网后自动提交' }).waitFor()
  await setOnline(phone, true)
  await phone.getByRole('heading', { name: '已提交，待受理' }).waitFor()

  const centre = await site.openAs('起晓燕', '/console/reports', { size: 'console' })
  await centre.getByText('井盖没了').click()
  await centre.getByText('确认后方可派单').waitFor()
  await checkPage(centre, 'reports-mentions')
  await press(centre, '确认非检举控告')
  await press(centre, '确认非检举控告')
  await press(centre, '派单')
  await centre.getByLabel('派单对象').selectOption('URBAN')
  await press(centre, '派单')
  await centre.getByText('操作成功：派单').waitFor()

  const worker = await site.openAs('罗有才', '/reports', { offline: true })
  await worker.getByRole('link', { name: /井盖/ }).click()
  await press(worker, '延期办理')
  await setOnline(worker, false)
  await worker.getByLabel('原因').fill('先围起来了，井盖要订做。')
  await worker.getByLabel('预计办结日期').fill(addDays(dayOf(new Date()), 3))
  await checkPage(worker, 'reports-put-off')
  await press(worker, '延期办理')
  await worker.getByRole('heading', { name: '已保存到本机，联网后自动提交' }).waitFor()
  await setOnline(worker, true)
  await phone.getByRole('heading', { name: '已延期' }).waitFor()
  expect(await phone.locator('.stands').innerText()).toContain('井盖要订做')
  await Promise.all([phone, centre, worker].map((page) => page.context().close()))
})

test("a signed-in user's report is hidden from the next user of the phone", async () => {
  const phone = await site.openAs('自美芳', '/', { offline: true })
  await phone.getByRole('navigation', { name: '主导航' }).getByRole('link', { name: '随手拍' }).click()
  await phone.getByLabel('问题描述').fill('社区书记收了我家两千块钱')
  await phone.getByText('直接提交至纪委监委').waitFor()
  await press(phone, '提交')
  await phone.getByText('请先选择村（社区）再提交').waitFor()
  const { pathname } = new URL(phone.url())
  await phone.goBack()
  await phone.getByRole('link', { name: /两千块钱/ }).waitFor()
  await checkPage(phone, 'reports-home')
  await phone.getByRole('link', { name: '我的', exact: true }).click()
  await press(phone, '退出登录')
  await phone.getByRole('link', { name: '登录', exact: true }).waitFor()
  await expect.poll(() => phone.getByText('两千块钱').count()).toBe(0)
  await phone.goto(site.url + pathname)
  expect(await phone.getByRole('heading', { level: 2 }).innerText()).toBe('本机无此随手拍记录')
  await phone.context().close()
})

test("the centre's head assigns two reports at once, views statistics and simulates a rule before publishing it", async () => {
  const page = await site.openAs('李春华', '/console/reports?map=yes', { size: 'console' })
  for (const what of ['地砖', '酒吧音响']) await page.getByRole('row').filter({ hasText: what }).getByRole('checkbox').check()
  await checkPage(page, 'reports-queue')
  await press(page, '按建议派单2件')
  await page.getByText('已派单2件').waitFor()
  await page.getByRole('navigation', { name: '随手拍' }).getByRole('link', { name: '统计分析' }).click()
  await page.getByText('响应率').waitFor()
  await checkPage(page, 'reports-numbers')
  await page.getByRole('navigation', { name: '随手拍' }).getByRole('link', { name: '派单规则' }).click()
  await press(page, '新增规则')
  await press(page, '历史数据试算')
  expect(await page.getByText(/首派准确/).innerText()).toContain('调整后0件')
  await checkPage(page, 'reports-book')
  await press(page, '发布')
  await page.getByRole('option', { name: /第1版/ }).waitFor({ state: 'attached' })
  await page.context().close()
})

test('three co-building units solve a hard case after a whistle (吹哨报到)', { timeout: 600_000 }, () =>
  expect(resolveHardCase(site)).resolves.toBeUndefined(),
)

test('co-building, topics and volunteering are reachable from search and navigation', { timeout: 360_000 }, () =>
  expect(checkCommunityNavigation(site)).resolves.toBeUndefined(),
)

test('a report that an earlier release queued with its photo as a Blob is sent', async () => {
  const phone = await site.open('/')
  const draft = {
    id: crypto.randomUUID(),
    kind: 'draft',
    owner: null,
    at: new Date().toISOString(),
    waits: true,
    secret: 'a'.repeat(26),
    what: '消防通道被堵了',
    spot: [101.516, 25.056],
    address: '',
    signed: 'anonymous',
    name: '',
    phone: '',
    helped: false,
  }
  const { buffer } = await createPhoto(3, false)
  await phone.evaluate(
    ([stored, id, bytes]) =>
      new Promise<void>((resolve) => {
        const photos = [{ id, blob: new Blob([new Uint8Array(bytes)], { type: 'image/jpeg' }) }]
        const opening = indexedDB.open('yigongli.reports', 1)
        opening.addEventListener('upgradeneeded', () => void opening.result.createObjectStore('thing', { keyPath: 'id' }))
        opening.addEventListener('success', () => {
          const transaction = opening.result.transaction('thing', 'readwrite')
          transaction.objectStore('thing').put({ ...stored, photos })
          transaction.addEventListener('complete', () => resolve())
        })
      }),
    [draft, crypto.randomUUID(), [...buffer]] as const,
  )
  await phone.goto(`${site.url}/snap/${draft.id}`)
  await phone.getByRole('heading', { name: '已提交，待受理' }).waitFor()
  const photo = phone.locator('main img').first()
  await expect.poll(() => photo.evaluate(({ naturalWidth }: HTMLImageElement) => naturalWidth)).toBe(800)
})
