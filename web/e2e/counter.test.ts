/**
 * Runs ten frequent tasks at a township counter by keyboard only, three of them offline, and counts the keystrokes. A typed character and a
 * card read each count as one.
 */
import { randomBytes } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import type { Page } from 'playwright-core'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { agencyId } from '#modules/directory/agencies'
import { checkCharacter } from '#rules'
import { expectPrintout } from './printout.ts'
import { type TestSite, checkBothThemes, saveScreenshot, checkPage, createTestSite, syncClock } from './testSite.ts'

let site: TestSite
let page: Page
const folder = await mkdtemp(join(tmpdir(), 'scans-'))

beforeAll(async () => {
  site = await createTestSite({ offline: true })
  page = await site.openAs('罗小琴', '/console/counter', { size: 'console' })
  await page.getByText('备用编号 200 个').waitFor()
})
afterAll(() => Promise.all([site.close(), rm(folder, { recursive: true })]))

const createVisitor = (name: string, day: string) => {
  const digits = `530000${day}777`
  return { name, number: `${digits}${checkCharacter(digits)}` }
}
const [granny, farmer, widow] = [
  createVisitor('盘阿婆', '19400102'),
  createVisitor('邓大山', '19800102'),
  createVisitor('李秀英', '19750102'),
]
const child = createVisitor('李小苗', `${new Date().getFullYear() - 9}0102`)

/** Keystrokes per task. `fields` lists each filled field with the visitor it belongs to. */
const keystrokes: Record<string, number> = {}
const fields: string[] = []
let [task, visitor] = ['', '']

const countKeys = (n: number) => void (keystrokes[task] = (keystrokes[task] ?? 0) + n)
const region = (name: string) => page.getByRole('region', { name, exact: true })
const receivedList = () => page.getByRole('complementary', { name: '本机收件' })
const focused = () => page.locator(':focus')

async function press(...all: string[]) {
  for (const key of all) await page.keyboard.press(key)
  countKeys(all.length)
}

async function type(text: string) {
  await page.keyboard.type(text)
  countKeys(text.length)
}

const noteField = async () => void fields.push(`${visitor} ${await focused().evaluate(fieldLabel)}`)

function fieldLabel(field: HTMLInputElement): string {
  const group = field.closest('[role=group], [role=radiogroup]')?.getAttribute('aria-label')
  return group ? `${group} ${field.getAttribute('aria-label') ?? ''}` : (field.labels?.[0]?.textContent ?? '')
}

/** Types into the focused field and moves to the next one. */
async function answerField(text: string) {
  await noteField()
  await type(text)
  await press('Enter')
}

async function choose(digit: string) {
  await noteField()
  await press(digit)
}

/** Simulates an ID card reader, which types the card's data and then Enter. */
async function readCard({ name, number }: typeof granny) {
  await noteField()
  await page.keyboard.type(`${name} 女 哈尼 ${number}`)
  await page.keyboard.press('Enter')
  countKeys(1)
}

/** @param key F2 for the next visitor, F4 for the same visitor */
async function startApplication(name: string, key: string, initials: string, item: string, who?: typeof granny) {
  task = name
  if (who !== undefined) visitor = who.name
  await press(key)
  await type(initials)
  await press('Enter')
  await region(item).waitFor()
}

/**
 * Submits the application.
 * @returns the case number and the code on the receipt
 */
async function submitApplication(): Promise<string[]> {
  await press('Control+Enter')
  await region('收件回执').waitFor()
  return region('收件回执').locator('b').allInnerTexts()
}

async function print() {
  await page.evaluate(() => void (window.print = () => void (document.body.dataset['printed'] = 'yes')))
  await page.locator(':focus', { hasText: '打印回执' }).waitFor()
  await press('Enter')
  expect(await page.evaluate(() => document.body.dataset['printed'] === 'yes' && delete document.body.dataset['printed'])).toBe(true)
}

async function completeOnTheSpot() {
  await page.locator(':focus', { hasText: '当场办结' }).waitFor()
  await press('Enter')
}

/** Fetches the case with the number and code from its receipt. */
async function getCaseByReceipt([number = '', secret = '']: string[]) {
  const url = `/api/followed/${number.replaceAll('-', '')}`
  const response = await site.app.http.inject({ url, headers: { 'x-secret': secret.replaceAll('-', '') } })
  return response.json<{ id: string; state: string; entries: { answers: Record<string, unknown> }[] }>()
}

async function applyForAllowance() {
  await answerField('6230000000001234')
  // Skip the circumstances and the documents, and choose electronic delivery.
  await press('Enter', 'Enter')
  await choose('1')
  return submitApplication()
}

let allowance: string[]

test('a clerk completes six tasks online', { timeout: 600_000 }, async () => {
  await checkPage(page, 'counter-items')
  await startApplication('a senior card', 'F2', 'lnryd', '老年人优待证', granny)
  await readCard(granny)
  const card = await submitApplication()
  await region('收件回执').getByText('已发证').waitFor()
  await print()

  await startApplication('her old-age allowance', 'F4', 'gljt', '高龄津贴')
  await press('Enter')
  await checkBothThemes(page, 'counter-form')
  allowance = await applyForAllowance()
  await print()
  await region('收件回执').getByText('待受理').waitFor()
  await region('收件回执')
    .filter({ hasText: /办理费用\s*不收费.*尚未经本地核对/s })
    .waitFor()
  await saveScreenshot(page, 'counter-receipt-fee')
  expect((await getCaseByReceipt(allowance)).entries[0]?.answers).toMatchObject({
    applicant: { name: granny.name },
    delivery: 'ELECTRONIC',
  })

  // The prefilled bank account is cleared when another person's ID number is entered.
  await startApplication('aside', 'F4', 'xels', '小额临时救助')
  expect(await page.getByLabel('收款账号').inputValue()).toBe('6230000000001234')
  await page.getByLabel('身份证号').fill(farmer.number)
  expect(await page.getByLabel('收款账号').inputValue()).toBe('')

  await startApplication('health insurance, without a card', 'F2', 'cxjmyb', '城乡居民医保参保登记', farmer)
  await answerField(farmer.name)
  await answerField(farmer.number)
  await answerField('19800000001')
  await choose('2')
  await submitApplication()
  await completeOnTheSpot()
  await region('收件回执').getByText('已办结').waitFor()
  await print()

  await startApplication('his proof of contributions', 'F4', 'sbcb', '社保参保缴费证明')
  const proof = await submitApplication()
  await completeOnTheSpot()
  await print()
  await expect.poll(async () => (await getCaseByReceipt(proof)).state).toBe('ISSUED')

  task = 'find a case and accept it'
  await press('F8')
  await type(granny.name)
  await page.getByRole('option', { name: /高龄津贴.*待受理/ }).waitFor()
  await press('Enter')
  await page.getByRole('button', { name: '受理', exact: true }).waitFor()
  while (!/^受\s?理$/.test(await focused().innerText()) && (keystrokes[task] ?? 0) < 20) await press('Tab')
  await press('Enter')
  await expect.poll(async () => (await getCaseByReceipt(allowance)).state).toBe('ACCEPTED')

  task = 'print the first receipt again'
  await press('F9', 'ArrowDown', 'ArrowDown', 'ArrowDown', 'Enter')
  await print()
  await checkPage(page, 'counter-receipt')
  await expectPrintout('console/core/cases/counter/Receipt.tsx', page.getByRole('button', { name: '打印回执' }), {
    has: [granny.name, ...card],
    lacks: [farmer.name],
    pages: 1,
  })
})

test('the counter says when it is ready for offline work, and notices a line that hangs', async () => {
  await receivedList().getByText('离线收件已就绪').waitFor()
  await receivedList().getByText('已联网').waitFor()
  const line = Promise.withResolvers<void>()
  await page.context().route('**/api/**', (route) => line.promise.then(() => route.abort()).catch(() => {}))
  await receivedList().getByText('当前离线').waitFor({ timeout: 60_000 })
  expect(await page.evaluate(() => navigator.onLine)).toBe(true)
  await saveScreenshot(page, 'counter-hanging-line')
  line.resolve()
  await page.context().unroute('**/api/**')
  await receivedList().getByText('已联网').waitFor({ timeout: 60_000 })
})

test('the queue works offline after a reload and syncs on reconnection', async () => {
  await page.evaluate(async () => void (await navigator.serviceWorker.ready))
  const desk = await page.context().newPage()
  await desk.goto(`${site.url}/console/queue`)
  const give = async (key: string, before: number) => {
    await desk.getByText(`${before}人等候`).waitFor()
    await desk.keyboard.press(key)
    await desk.getByText(`${before + 1}人等候`).waitFor()
  }
  await give('1', 0)
  await page.context().setOffline(true)
  await desk.reload()
  await give('2', 1)
  await desk.getByText('请仅在本机取号、叫号').waitFor()
  await page.context().setOffline(false)
  const url = `/api/stations/${agencyId('532530102000')}/calls`
  await expect.poll(async () => (await site.app.http.inject({ url })).json()).toMatchObject({ waiting: [2, 1] })
  await desk.close()
})

test('applications taken offline survive a reload three days later and are each submitted once', { timeout: 600_000 }, async () => {
  await page.evaluate(async () => void (await navigator.serviceWorker.ready))
  await page.context().setOffline(true)
  await page.reload()
  await receivedList().getByText('当前离线').waitFor()

  await startApplication('minimum income, with two scans', 'F2', 'zdshbz', '最低生活保障', widow)
  await readCard(widow)
  await press('Enter', 'Enter', 'Enter')
  for (const text of ['3', '9000', '6230000000005678']) await answerField(text)
  await press('Enter')
  const buffer = await sharp({ create: { width: 3000, height: 400, channels: 3, background: '#ddd' } })
    .png()
    .toBuffer()
  const choosing = page.waitForEvent('filechooser')
  // Wait one frame so that the browser registers the file chooser listener before the key press.
  await page.evaluate(() => new Promise(requestAnimationFrame))
  await press('Space')
  await (await choosing).setFiles(['scan10.png', 'scan2.png'].map((name) => ({ name, mimeType: 'image/png', buffer })))
  await page.getByText(/^2 页，\d+ KB/).waitFor()
  await press('Enter')
  await choose('1')
  await checkPage(page, 'counter-scans')
  const income = await submitApplication()
  await print()

  await startApplication('her temporary relief', 'F4', 'xels', '小额临时救助')
  await answerField('房子漏雨')
  const relief = await submitApplication()
  await print()

  await startApplication('a lost social card, on the spot', 'F2', 'shbzkgs', '社会保障卡挂失', child)
  await readCard(child)
  const lost = await submitApplication()
  await completeOnTheSpot()
  await print()

  // The old woman's son submits a duplicate of her application. This is not one of the ten tasks.
  await syncClock(page.context(), 3 * 86_400_000)
  await page.reload()
  await receivedList().getByText('3 件待同步').waitFor()
  await startApplication('aside', 'F2', 'gljt', '高龄津贴', createVisitor('her son', '19700102'))
  await readCard(granny)
  await press('Enter', 'Enter', 'Enter')
  const again = await applyForAllowance()
  await checkPage(page, 'counter-away')

  await page.context().setOffline(false)
  await receivedList().getByText('已同步（附说明）').waitFor()
  // Other people's applications do not wait for the widow's scans.
  await receivedList()
    .getByText(/件待同步/)
    .waitFor({ state: 'detached' })
  expect(again[0]).not.toBe(allowance[0])
  expect((await getCaseByReceipt(again)).id).toBe((await getCaseByReceipt(allowance)).id)
  expect((await getCaseByReceipt(income)).entries[0]?.answers).toMatchObject({
    yearlyIncome: 900_000,
    scans: [{ name: 'scan2.png' }, { name: 'scan10.png' }],
  })
  expect((await getCaseByReceipt(relief)).entries[0]?.answers).toMatchObject({
    applicant: { name: widow.name },
    account: '****5678',
    story: '房子漏雨',
  })

  // A child cannot apply alone. The printed receipt stays valid after the correction.
  task = 'correct what was refused'
  visitor = child.name
  await receivedList().getByText('1 件已退回').waitFor()
  await press('F9', 'Enter')
  await region('社会保障卡挂失').getByRole('alert').first().waitFor()
  await checkPage(page, 'counter-refused')
  await choose('2')
  await readCard(widow)
  expect(await submitApplication()).toEqual(lost)
  await completeOnTheSpot()
  await expect.poll(async () => (await getCaseByReceipt(lost)).state).toBe('ISSUED')
  expect(await receivedList().getByText('已退回').count()).toBe(0)
})

/** Generates a noisy A4 page with lines of print, like a 300 dpi scan. The image is small unless SCANS=full (docs/benchmarks.md). */
async function createScan(n: number) {
  const [width, height] = process.env['SCANS'] === 'full' ? [2480, 3508] : [124, 175]
  const grain = randomBytes(width * height)
  const dots = grain.map((noise, at) => {
    const [x, y] = [at % width, Math.floor(at / width)]
    const isPrint = y % 90 < 44 && x > width / 10 && x < width * 0.9 && (grain[(y >> 2) * width + (x >> 2)] ?? 0) < 70
    return (isPrint ? 30 : 240) + (noise % 8)
  })
  const path = join(folder, `scan${n}.jpg`)
  await sharp(dots, { raw: { width, height, channels: 1 } }).toFile(path)
  return path
}

test('eighty pages scanned offline all arrive in order, and the office can page through them', { timeout: 1_200_000 }, async () => {
  const paths: string[] = []
  for (let n = 80; n > 0; n -= 1) paths.push(await createScan(n))
  await page.evaluate(async () => void (await navigator.serviceWorker.ready))
  await page.reload()
  await page.getByText(/备用编号/).waitFor()
  await page.context().setOffline(true)
  await startApplication('aside', 'F2', 'gljt', '高龄津贴', createVisitor('盘阿公', '19390102'))
  await readCard(createVisitor('盘阿公', '19390102'))
  await page.getByLabel('收款账号').fill('6230000000009999')
  await page.getByRole('radio', { name: /电子送达/ }).check()
  const choice = page.getByLabel('添加扫描件或照片')
  // If the disk fills at page 40, no page is stored and one error appears. Lowering the quota would also work, but Chromium needs half a
  // minute to notice it.
  await page.evaluate(() => {
    // oxlint-disable-next-line typescript/unbound-method -- called with its store
    const { put } = IDBObjectStore.prototype
    let pages = 0
    IDBObjectStore.prototype.put = function (value, key) {
      if (typeof key === 'string' && key.startsWith('file ') && (pages += 1) === 40) throw new DOMException('', 'QuotaExceededError')
      return put.call(this, value, key)
    }
  })
  await choice.setInputFiles(paths)
  await page.getByRole('alert').getByText('80 页均未添加').waitFor()

  await choice.setInputFiles(paths)
  await page.getByText(/完成后可收件/).waitFor()
  await press('Control+Enter')
  await page.getByText(/^80 页，\d/).waitFor({ timeout: 300_000 })
  await checkPage(page, 'counter-pages')
  const receipt = await submitApplication()
  await receivedList().getByText('1 件待同步').waitFor()
  await page.context().setOffline(false)
  await receivedList().getByText('1 件待同步').waitFor({ state: 'detached', timeout: 300_000 })
  const { id, entries } = await getCaseByReceipt(receipt)
  expect(entries[0]?.answers['scans']).toMatchObject(paths.toReversed().map((path) => ({ name: basename(path) })))

  let fetched = 0
  page.on('request', (request) => void (request.url().includes(`${id}/files/`) && (fetched += 1)))
  await page.goto(`${site.url}/console/cases?case=${id}`)
  await page.getByLabel('80 页').selectOption('78')
  await page.getByRole('button', { name: '下一页' }).click()
  await page.getByRole('img', { name: 'scan80.jpg' }).waitFor()
  await checkPage(page, 'counter-pages-read')
  expect(fetched).toBeLessThanOrEqual(3)
})

test('the ten tasks take the expected keystrokes and no field is filled twice', () => {
  const { aside: _aside, ...ten } = keystrokes
  expect(ten).toEqual({
    'a senior card': 10,
    'her old-age allowance': 29,
    'health insurance, without a card': 47,
    'his proof of contributions': 9,
    'find a case and accept it': 7,
    'print the first receipt again': 6,
    'minimum income, with two scans': 42,
    'her temporary relief': 13,
    'a lost social card, on the spot': 13,
    'correct what was refused': 6,
  })
  expect(fields.filter((field, n) => fields.indexOf(field) !== n)).toEqual([])
})
