/**
 * Three kinds of service item in 金水河村. A birth is filed on a phone, passes two departments, and ends with a certificate and a rating.
 * An allowance by mandate and an instant certificate are taken at an offline counter. All staff find their tasks on 工作台.
 */
import { readFile } from 'node:fs/promises'
import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { addDays, checkCharacter, dayOf } from '#rules'
import { readPdf } from '../../server/test/readers/pdf.ts'
import { type TestSite, checkPage, createTestSite, goToConsolePage } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterEach(() => {
  consolePages.clear()
  return site.closePages()
})
afterAll(() => site.close())

const createPerson = (name: string, day: string) => ({ name, number: `530000${day}555${checkCharacter(`530000${day}555`)}` })
const [mother, grandfather] = [createPerson('李阿香', '19980102'), createPerson('赵老贵', '19420102')]
const today = dayOf(new Date())

const consolePages = new Map<string, Page>()
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

/** Opens the user's task from 工作台. */
async function openTask(who: string, taskTitle: string): Promise<Page> {
  const page = consolePages.get(who) ?? (await site.openAs(who, '/console', { size: 'console' }))
  if (consolePages.has(who)) await goToConsolePage(page, '工作台')
  consolePages.set(who, page)
  await page.getByRole('listitem').filter({ hasText: taskTitle }).getByRole('link').click()
  return page
}

/** @param fill fills in the step's form, if it has one */
async function takeStep(page: Page, step: string, fill?: () => Promise<void>): Promise<void> {
  await press(page, step)
  if (fill !== undefined) {
    await fill()
    await press(page, step)
  }
  await page.getByText(`操作成功：${step}`).first().waitFor()
}

async function closeConsole(who: string): Promise<void> {
  await consolePages.get(who)?.context().close()
  consolePages.delete(who)
}

async function decide(item: string, officer: string, head: string, amount?: string): Promise<void> {
  const examining = await openTask(officer, `${item}：已受理`)
  await takeStep(examining, '审查', () => examining.getByRole('radio', { name: '是' }).check())
  await closeConsole(officer)
  const deciding = await openTask(head, `${item}：待决定`)
  await deciding.getByRole('button', { name: '批准', exact: true }).waitFor()
  if (amount !== undefined) await checkPage(deciding, 'station-decision')
  await takeStep(deciding, '批准', amount === undefined ? undefined : () => deciding.getByLabel('金额').fill(amount))
  await closeConsole(head)
}

async function downloadFile(page: Page, button: Locator): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()])
  return readFile(await download.path())
}

test('one birth application passes two departments, yields a verifiable certificate and is rated', { timeout: 800_000 }, async () => {
  const phone = await site.openAs(mother.name, '/')
  await phone.getByRole('navigation', { name: '主导航' }).getByRole('link', { name: '服务' }).click()
  await phone.getByRole('link', { name: /出生一件事/ }).click()
  await phone.getByText('由公安部门共享，免提交').first().waitFor()
  await phone.getByLabel('居住地').fill('金水河村')
  await phone.getByRole('button', { name: /^金水河村/ }).click()
  await phone.getByText('金水河村便民服务站').first().waitFor()
  await checkPage(phone, 'station-guide')
  const empty = await site.app.http.inject({ url: '/api/procedures/life.birth/paper' })
  expect(readPdf(empty.rawPayload).text).toContain('孩子叫什么名字')
  await phone.getByRole('link', { name: '开始办理' }).click()
  const next = () => press(phone, '下一步')
  await phone.getByLabel('姓名').fill(mother.name)
  await phone.getByLabel('身份证号').fill(mother.number)
  await next()
  await phone.getByRole('radio', { name: '本人' }).check()
  await next()
  for (const part of ['出生医学证明', '出生登记']) await phone.getByRole('checkbox', { name: part }).check()
  await checkPage(phone, 'station-parts')
  await next()
  await phone.getByLabel('儿童姓名').fill('李小禾')
  await next()
  await phone.getByLabel('出生日期').fill(addDays(today, -5))
  await next()
  await phone.getByRole('radio', { name: '女' }).check()
  await next()
  await phone.getByRole('group', { name: '申请材料' }).waitFor()
  await phone.getByText('材料的照片或扫描件').waitFor()
  await next()
  await phone.getByRole('radio', { name: '电子送达' }).check()
  await next()
  await press(phone, '提交申请')
  await phone.getByText('当前由金水河镇便民服务中心办理').waitFor()
  expect(readPdf(await downloadFile(phone, phone.getByRole('button', { name: '收件回执' }))).text).toContain('李小禾')

  const birth = phone.url()
  await phone.getByRole('link', { name: '我要投诉' }).click()
  await phone.getByRole('radio', { name: '额外索要材料或证明' }).check()
  await next()
  await phone.getByLabel('投诉内容').fill('窗口打电话让我再开一张村里的证明')
  await next()
  await press(phone, '提交申请')
  await phone.getByRole('heading', { name: '待核实答复' }).waitFor()
  await checkPage(phone, 'station-complaint')
  await phone.goto(birth)

  await takeStep(await openTask('罗小琴', '出生一件事：待受理'), '受理')
  await decide('出生医学证明', '刀晓兰', '熊建华')
  await decide('出生登记（上户口）', '罗小琴', '赵国华')
  await phone.getByRole('heading', { name: '已全部办结' }).waitFor()
  await checkPage(phone, 'station-birth-done')
  await press(phone, '服务评价')
  await phone.getByRole('radio', { name: '非常满意' }).check()
  await press(phone, '提交评价')
  await phone.getByText('感谢您的评价').waitFor()

  await phone.getByRole('link', { name: /出生医学证明/ }).click()
  const certificate = await downloadFile(phone, phone.getByRole('button', { name: '下载证照（PDF）' }))
  await checkPage(phone, 'station-certificate')
  expect(readPdf(certificate).text).toContain('李小禾')
  const [, address = ''] = /\/URI \(https?:\/\/[^/]+(.+?)\)/.exec(certificate.toString('latin1')) ?? []
  await phone.context().close()
  const verifier = await site.open(address)
  await verifier.getByText('真实有效').waitFor()
  await checkPage(verifier, 'station-verified')
  await verifier.goto(`${site.url}/verify/certificate`)
  await verifier.getByText('请扫码').waitFor()
  await verifier.locator('input[type=file]').setInputFiles({ name: '证照.pdf', mimeType: 'application/pdf', buffer: certificate })
  await verifier.getByText('真实有效').waitFor()
})

test('an offline counter accepts an allowance by mandate and an instant certificate', { timeout: 800_000 }, async () => {
  const counter = await site.openAs('盘秀英', '/console/counter', { size: 'console', offline: true })
  consolePages.set('盘秀英', counter)
  await counter.getByText(/^备用编号 \d+ 个/).waitFor()
  const receipt = counter.getByRole('region', { name: '收件回执' })
  async function begin(key: string, item: string) {
    await counter.keyboard.press(key)
    await counter.keyboard.type(item)
    await counter.keyboard.press('Enter')
    await counter.getByRole('region', { name: item }).waitFor()
  }
  async function receive(): Promise<string[]> {
    await counter.keyboard.press('Control+Enter')
    await receipt.waitFor()
    return receipt.locator('b').allInnerTexts()
  }
  await begin('F2', '委托代办')
  await counter.keyboard.type(`${grandfather.name} ${grandfather.number}\n`)
  await counter.getByLabel('低保、救助、养老、婚姻').check()
  await counter.getByLabel('委托期限').fill(addDays(today, 30))
  const mandate = await receive()
  await openTask('盘秀英', '委托代办：待代办员当面确认')
  await takeStep(counter, '接受委托', () => counter.getByRole('radio', { name: '是' }).check())

  await counter.evaluate(async () => void (await navigator.serviceWorker.ready))
  await counter.context().setOffline(true)
  await counter.goto(`${site.url}/console/counter`)
  await counter.getByText('当前离线，可正常收件').waitFor()
  await begin('F2', '高龄津贴')
  await counter.keyboard.type(`${grandfather.name} ${grandfather.number}\n`)
  await counter.getByLabel('收款账号').fill('6230000000001234')
  await counter.getByLabel('村服务站代取').check()
  await counter
    .getByRole('radiogroup', { name: /委托代办/ })
    .getByLabel('是')
    .check()
  await checkPage(counter, 'station-counter')
  const [number = ''] = await receive()
  await begin('F2', '在本村居住情况证明')
  await counter.keyboard.type(`${mother.name} ${mother.number}\n`)
  await counter.getByLabel('用途').fill('孩子入园')
  const proof = await receive()
  await counter.getByRole('button', { name: '当场办结' }).click()
  await checkPage(counter, 'station-offline')
  await counter.context().setOffline(false)
  await counter.getByText('件待同步').waitFor({ state: 'detached' })

  await takeStep(await openTask('罗小琴', '高龄津贴：待受理'), '受理')
  await closeConsole('罗小琴')
  await decide('高龄津贴', '杨丽红', '马国栋', '50')
  await openTask('盘秀英', '高龄津贴')
  await counter.getByRole('row').filter({ hasText: grandfather.name }).filter({ hasText: '高龄津贴' }).click()
  await takeStep(counter, '登记领取', () => counter.getByLabel('领取人').fill('送到家里，本人签收'))

  /** Opens a case with only its receipt, without signing in. */
  const openByReceipt = ([caseNumber = '', secret = '']: string[]) =>
    site.open(`/follow#${caseNumber.replaceAll('-', '')}.${secret.replaceAll('-', '')}`)
  const log = await openByReceipt(mandate)
  await log.getByText(`申请：高龄津贴（${number}）`).first().waitFor()
  await checkPage(log, 'station-mandate')
  await log.context().close()
  const home = await openByReceipt(proof)
  expect(readPdf(await downloadFile(home, home.getByRole('button', { name: '下载证照（PDF）' }))).text).toContain('孩子入园')
})
