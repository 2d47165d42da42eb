/** Offline study: a pack is reviewed and published, its download resumes after a disconnect, and it is read and played in flight mode. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { ReturnsOf } from '#contract/operation'
import type { getPack } from '#contract/party-life/study'
import type { me } from '#contract/portal/identity'
import { modules } from '../../server/modules.ts'
import { seedDemoHistory } from '../../server/seed.ts'
import { createWavTone } from '../../server/test/fixtures/audio.ts'
import { a11yViolations, signInDevice, chooseDemoUser, type TestSite, saveScreenshot, createTestSite, goToConsolePage } from './testSite.ts'
import { type FaultProxy, startFaultProxy } from './faultProxy.ts'
import { fillForm } from './fillForm.ts'

let site: TestSite
let proxy: FaultProxy

beforeAll(async () => {
  site = await createTestSite()
  // The demo's reviewers are part of its history.
  const identity = modules.filter(({ name }) => name === 'identity')
  await seedDemoHistory(site.databaseUrl, site.app, identity, () => {})
  proxy = await startFaultProxy(Number(new URL(site.url).port))
})

afterAll(async () => {
  proxy.close()
  await site.close()
})

const title = '巡边路上听'

/** Submits a pack with an article and an audio file, as the town committee, and returns its id. */
async function submit(): Promise<string> {
  const page = await site.openAs('周丽萍', '/console', { size: 'console' })
  await goToConsolePage(page, '学习资源')
  await page.getByRole('button', { name: '新建学习资料' }).click()
  await page.getByLabel('标题').fill(title)
  await page.getByRole('button', { name: '添加文章' }).click()
  const article = page.getByRole('group', { name: /^文章/ })
  await article.getByLabel('章节名称').fill('路上读')
  await article.locator('[contenteditable=true]').fill('看天，看人，看东西。')
  await page.getByRole('button', { name: '添加音频' }).click()
  const sound = page.getByRole('group', { name: /音频/ })
  await sound.getByLabel('章节名称').fill('路上听')
  await sound.getByLabel('文件').setInputFiles({ name: '路上听.wav', mimeType: 'audio/wav', buffer: createWavTone(800_000) })
  await sound.getByText('✓ 已上传').waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'console-study')
  await page.getByRole('button', { name: '提交审核', exact: true }).click()
  await page.getByRole('heading', { name: title }).waitFor()
  await page.locator('.beside-record').getByText('待初审').waitFor()
  await saveScreenshot(page, 'console-study-submitted')
  return new URL(page.url()).searchParams.get('pack') ?? ''
}

/** A reviewer opens the task from 工作台, sees the pack's content and approves it. */
async function approveFirst(): Promise<void> {
  const step = '初审初校'
  const page = await site.openAs('黄启明', '/console', { size: 'console' })
  await page.getByRole('listitem').filter({ hasText: '学习资料：待初审' }).getByRole('link').first().click()
  const record = page.locator('.beside-record')
  await record.getByText('看天，看人，看东西。').waitFor()
  await record.getByLabel('路上听').waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'console-study-review')
  await record.getByRole('button', { name: step, exact: true }).click()
  const form = record.locator('form').first()
  await fillForm(form, { 审校意见: ['通过（导向、事实、保密、隐私、文字均无问题）'] })
  await form.getByRole('button', { name: step, exact: true }).click()
  await page.getByText(`操作成功：${step}`).waitFor()
  await page.context().close()
}

async function approveByApi(reviewer: string, packId: string, step: string, seen: number): Promise<void> {
  const device = await site.browser.newContext()
  const options = { headers: { 'x-device-id': await signInDevice(device, site.url, reviewer), origin: site.url }, failOnStatusCode: true }
  const get = async (path: string) => (await device.request.get(`${site.url}/api${path}`, options)).json()
  const [{ posts }, { review }] = [
    (await get('/me')) as ReturnsOf<typeof me>,
    (await get(`/study/packs/${packId}`)) as ReturnsOf<typeof getPack>,
  ]
  const path = `/organisations/${posts[0]?.organisationId}/cases/${review?.caseId}/steps/${crypto.randomUUID()}`
  await device.request.put(`${site.url}/api${path}`, { ...options, data: { step, seen, answers: { verdict: 'PASS' } } })
  await device.close()
}

const pack = (page: Page) => page.getByRole('article', { name: title })

test('an interrupted pack download resumes, the pack works offline, and the ledger shows study hours', async () => {
  const packId = await submit()
  await approveFirst()
  // The township has two administrators, so the county takes the later reviews.
  await approveByApi('曹瑞芳', packId, 'second', 2)
  await approveByApi('杨志强', packId, 'final', 3)
  const page = await site.open('/', { offline: true })
  await page.goto(`${proxy.url}/study`)
  await chooseDemoUser(page, '盘文亮')
  const ranges: (string | undefined)[] = []
  page.on('request', (request) => {
    if (request.url().endsWith('/content')) ranges.push(request.headers()['range'])
  })
  const link = page.getByRole('link', { name: title })
  await link.waitFor()
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'mobile-study')

  // The browser does not report the network type, so the app shows the size and asks for confirmation.
  await link.click()
  await pack(page)
    .getByRole('button', { name: /^下载（800 KB）/ })
    .click()
  proxy.holdAfter(400_000)
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /立即下载/ })
    .click()
  // Unread bytes are lost when a connection drops, so wait until part of the file is stored.
  await expect.poll(() => pack(page).locator('progress').getAttribute('value').then(Number)).toBeGreaterThan(100_000)
  proxy.break()
  await pack(page).getByText('网络中断').waitFor()
  await saveScreenshot(page, 'mobile-study-cut')
  proxy.mend()
  await pack(page).getByRole('button', { name: '继续下载' }).click()
  await pack(page)
    .getByRole('button', { name: `从手机删除${title}` })
    .waitFor()
  expect(ranges.filter((range) => /^bytes=[1-9]\d{4,}-$/.test(range ?? ''))).toHaveLength(1)

  // Reopen the app in flight mode.
  await page.context().setOffline(true)
  await page.goto(`${proxy.url}/study`)
  await page.getByRole('link', { name: '收藏下载' }).click()
  await pack(page).getByRole('link', { name: '打开' }).click()
  await page.getByRole('link', { name: '路上读' }).click()
  await page.getByText('看天，看人，看东西。').waitFor()
  await page.getByRole('radio', { name: '特大' }).check()
  await page.getByRole('button', { name: '学完本节，下一节' }).click()
  await expect.poll(() => page.locator('audio').evaluate((audio: HTMLAudioElement) => audio.duration)).toBeGreaterThan(10)
  await page.getByRole('button', { name: '学完本节' }).click()
  await page.getByLabel('我的笔记').fill('雨季走上面那条路。')
  await page.getByText('✓ 已保存到本机').waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'mobile-study-offline')
  await page.reload()
  await expect.poll(() => page.getByLabel('我的笔记').inputValue()).toBe('雨季走上面那条路。')

  await page.context().setOffline(false)
  await page.goto(`${proxy.url}/study/ledger`)
  await page.getByText(/年集体学习和集中培训累计[\d.]+学时/).waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'mobile-study-ledger')
})
