/** An installation without the demo, against local WeChat and WeChat Pay servers: set-up in the console, then a member inside WeChat. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, inject, test } from 'vitest'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { dayOf } from '#rules'
import { servePages } from '../../server/staticPages.ts'
import { type MockChatProvider, startMockWechat } from '../../server/test/services/chatProviders.ts'
import { appointDuesClerks, assessDues } from '../../server/test/drivers/dues.ts'
import { type MockOrder, type MockWechatPay, startMockWechatPay } from '../../server/test/services/wechatPay.ts'
import { connectDevices, type Devices } from './devices.ts'
import { shareSession } from './signInDevice.ts'
import { checkPage } from './testSite.ts'

const iphoneWechat = 'Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148 MicroMessenger/8.0.50'
let testApp: TestApp
let devices: Devices
let wechat: MockChatProvider
let pay: MockWechatPay
let url: string
let clerk: Person
let members: Person[]

beforeAll(async () => {
  ;[testApp, wechat, pay] = await Promise.all([createTestApp(), startMockWechat(), startMockWechatPay()])
  await servePages(testApp.app.http, inject('dist'))
  devices = await connectDevices(testApp.app.http)
  url = testApp.app.services.origin()
  const branch = testApp.node('甲村党支部')
  clerk = await testApp.signIn('BRANCH_SECRETARY', branch)
  await appointDuesClerks(clerk, branch)
  members = []
  for (const memberId of await testApp.addMembers(branch, 2)) {
    await assessDues(clerk, branch, memberId, { fen: 200_000 })
    members.push(await testApp.signIn('MEMBER', branch, { memberId }))
  }
})
afterAll(async () => {
  await Promise.all([devices.close(), wechat.close(), pay.close()])
  await testApp.close()
})

/** Opens a page on an empty device, with this person's session if there is one. */
const open = (person: Person | undefined, path: string, userAgent?: string): Promise<Page> =>
  devices.open(`${url}${path}`, { size: path.startsWith('/console') ? 'console' : 'phone' }, async (device) => {
    if (person !== undefined) await shareSession(device, url, person)
    if (userAgent !== undefined)
      await device.addInitScript((value) => void Object.defineProperty(navigator, 'userAgent', { value }), userAgent)
  })

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
async function fillAndTest(page: Page, values: Record<string, string | undefined>, expected: string) {
  for (const [label, value = ''] of Object.entries(values)) await page.getByLabel(label).fill(value)
  await button(page, '保存设置').click()
  await page.getByText('设置已保存').waitFor()
  await button(page, '测试').click()
  await page.getByText(expected).waitFor()
}

test('an administrator sets up the service account and a merchant, and tests both', async () => {
  const page = await open(await testApp.signIn('ORG_DEPARTMENT', '省委'), '/console/integrations')
  await button(page, '保存设置').click()
  await page.getByText('请填写此项').first().waitFor()
  const { clientId, secret, templateId } = wechat.settings
  const account = { AppID: clientId, AppSecret: secret, 消息模板: templateId, 内容关键词: 'thing1', 时间关键词: 'time2' }
  await fillAndTest(page, { ...account, 接口地址: wechat.origin, 登录页地址: wechat.origin }, '连接正常')
  expect(await page.getByLabel('AppSecret').inputValue()).toBe('')
  await checkPage(page, 'integrations-settings')

  await page.goto(`${url}/console/payments`)
  await page.getByLabel('收款党委').fill('甲镇')
  await page.locator('.organisation-option').first().click()
  const { appId, serialNumber, apiKey, publicKeyId, privateKey, publicKey } = pay.settings
  const keys = { 'APIv3 密钥': apiKey, '公钥 ID': publicKeyId, 商户私钥: privateKey, 'pub_key.pem': publicKey }
  await fillAndTest(
    page,
    { 商户号: pay.merchantId, '关联的 AppID': appId, 证书序列号: serialNumber, ...keys, 接口地址: pay.origin },
    '下单和验签正常',
  )
  await checkPage(page, 'integrations-merchant')
  await page.context().close()
})

test('inside WeChat, a member links the account, signs in with it, pays, and downloads the receipt by a link', async () => {
  const first = await open(members[0], '/me/linked-accounts', iphoneWechat)
  await button(first, /^绑定/).click()
  await first.getByLabel('通过微信接收提醒').waitFor()
  await checkPage(first, 'integrations-linked')
  await first.context().close()

  const page = await open(undefined, '/dues', iphoneWechat)
  await button(page, '微信').waitFor()
  await checkPage(page, 'integrations-sign-in')
  await button(page, '微信').click()
  await button(page, '微信支付').click()
  // Stands in for WeChat's payment sheet. The notification is lost, so the page's query must find the payment.
  await page.exposeFunction('payInWechat', (order: Record<string, string>) => void pay.pay(pay.findJsapiOrder(order) as MockOrder))
  await button(page, '立即支付').click()
  await page.evaluate(`
    globalThis.WeixinJSBridge = { invoke: (name, order, done) => payInWechat(order).then(() => done({ err_msg: 'get_brand_wcpay_request:ok' })) }
    document.dispatchEvent(new Event('WeixinJSBridgeReady'))`)
  await page.getByText('支付成功，党费已入账').waitFor()
  await checkPage(page, 'integrations-paid')
  await page.getByRole('link', { name: '查看收据' }).click()
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, /^.{0,2}收据/).click()])
  expect(download.url()).toContain('/api/download-links/')
  expect(await readFile(await download.path(), 'latin1')).toMatch(/^%PDF-/)
  // This session is no fresh proof, so offline export asks for one, and only when the user wants it.
  await page.goto(`${url}/carry`)
  await button(page, '启用离线导出').click()
  await page.getByRole('dialog', { name: '身份验证' }).waitFor()
  await page.context().close()
})

test('a clerk imports a bank statement on the phone, corrects a row and books the matched line', async () => {
  const page = await open(clerk, '/dues/book?part=people')
  const name = await page.locator('button.dues-line', { hasNotText: '交至' }).locator('span').first().innerText()
  await button(page, '流水').click()
  const today = dayOf(new Date())
  const buffer = Buffer.from(`交易日期,对方户名,贷方金额,附言\n${today},${name},10.00,党费\n今天,某某商行,300.00,货款`)
  await page.getByLabel('银行流水文件').setInputFiles({ name: '明细.csv', mimeType: 'text/csv', buffer })
  await page.getByText('修改第 3 行').click()
  await page.getByLabel('交易日期').fill(today)
  await button(page, '重新匹配').click()
  await page.getByText('付款人不是本支部党员').waitFor()
  await checkPage(page, 'integrations-statement')
  await button(page, /^确认入账 1 笔/).click()
  await expect.poll(() => page.locator('.dues-lines').innerText()).toContain('已入账')
  await page.context().close()
})
