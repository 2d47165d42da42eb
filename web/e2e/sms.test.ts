/** 短信设置 and 激活码 on the demo: from the settings to the log, and from a printed slip to a signed-in phone. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { sql, transact } from '#platform'
import { type TestSite, checkBothThemes, createTestSite } from './testSite.ts'

let site: TestSite
let admin: string
beforeAll(async () => {
  site = await createTestSite()
  const found = await transact(site.app.jobsPool, (ctx) =>
    ctx.get(sql<{ name: string }>`
      select d.name from identity.demo_person d join platform.account a on a.name = d.name join platform.post p on p.account_id = a.id
      join organisations.organisation o on o.id = p.node_id where o.parent_id is null and p.role = 'ORG_DEPARTMENT' order by d.place limit 1`),
  )
  admin = found.name
})
afterEach(() => site.closePages())
afterAll(() => site.close())

test('a top administrator saves a provider, sends a test message and finds it in the log', async () => {
  const page = await site.openAs(admin, '/console/sms', { size: 'console' })
  await page.getByLabel('中国移动云MAS').check()
  await page.getByRole('button', { name: '保存设置' }).click()
  await page.getByText('请填写以 https:// 开头的完整接口地址。').waitFor()
  const values = { 接口地址: 'http://127.0.0.1:9', 集团客户名称: '县委组织部', 接口账号: 'zzb', 接口密码: 'secret', 签名编码: 'Ab3dEf9hK' }
  for (const [label, value] of Object.entries(values)) await page.getByLabel(label).fill(value)
  await page.getByRole('button', { name: '保存设置' }).click()
  await page.getByText('已保存，请发送测试短信。').waitFor()
  await page.getByLabel('接收手机号').fill('19800000077')
  await page.getByRole('button', { name: '发送测试短信' }).click()
  await page.getByText('演示环境不实际发送消息。').waitFor()
  await checkBothThemes(page, 'sms-settings')
  await page.getByRole('tab', { name: '发送记录' }).click()
  await page.getByText('isv.MOBILE_NUMBER_ILLEGAL').waitFor()
  await checkBothThemes(page, 'sms-log')
  await page.getByLabel('输入完整手机号查询').fill('19800000077')
  await page.keyboard.press('Enter')
  await expect.poll(() => page.locator('.rows tbody tr').allInnerTexts()).toEqual([expect.stringContaining('198****0077')])
})

test('a printed code lets a post holder set a password on the phone', async () => {
  const { identity } = site.app.services
  await transact(site.app.jobsPool, async (ctx) => {
    const { id: nodeId } = await ctx.get(
      sql<{ id: string }>`select id from organisations.organisation where kind = 'BRANCH' order by path limit 1`,
    )
    const accountId = (await identity.openAccount(ctx, { name: '新任记录人', phone: '19800000078', subjectId: null })) ?? ''
    await identity.putPost(ctx, { accountId, role: 'RECORDER', nodeId })
  })
  const page = await site.openAs(admin, '/console/activation', { size: 'console' })
  await page.locator('.rows tbody tr').first().waitFor()
  await checkBothThemes(page, 'activation')
  await page.getByLabel('搜索姓名').fill('新任记录人')
  await page.keyboard.press('Enter')
  await expect.poll(() => page.locator('.rows tbody tr').count()).toBe(1)
  await page.getByRole('button', { name: '生成激活码', exact: true }).click()
  const code = await page.locator('.activation-code').innerText()
  await checkBothThemes(page, 'activation-slips')

  const phone = await site.open('/sign-in')
  await phone.getByRole('button', { name: '激活码登录' }).click()
  await phone.getByRole('heading', { name: '激活账号' }).waitFor()
  const values = { 手机号: '19800000078', 激活码: code, 设置密码: 'a long password', 确认密码: 'a long password' }
  for (const [label, value] of Object.entries(values)) await phone.getByLabel(label).fill(value)
  await checkBothThemes(phone, 'activate')
  await phone.getByRole('button', { name: '激活并登录' }).click()
  await phone.locator('.sign-in').waitFor({ state: 'detached' })
})

test('a branch’s slips are printed ten to a sheet, and a reset waits for a second person', async () => {
  const page = await site.openAs(admin, '/console/activation', { size: 'console' })
  await page.getByRole('row', { name: '新任记录人' }).getByRole('button', { name: '重置账号' }).click()
  await page.getByLabel('重置原因').fill('忘记密码')
  await page.getByRole('button', { name: '提交复核' }).click()
  await page.getByText('已提交，待复核人').waitFor()
  await checkBothThemes(page, 'activation-reset')
  await page.getByRole('combobox', { name: '党组织或办事机构' }).fill('五寨村')
  await page.locator('.ant-select-item-option', { hasText: '五寨村第一党支部' }).first().click()
  await page.getByRole('button', { name: '批量生成激活码' }).click()
  await page.getByRole('button', { name: '确定' }).click()
  await page.getByRole('button', { name: '打印激活码' }).waitFor()
  const slips = await page.locator('.activation-slip').count()
  const sheets = (await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g)?.length
  expect(slips).toBeGreaterThan(1)
  expect(sheets).toBe(Math.ceil(slips / 10))
})

test('the SMS lookup page rejects a wrong code', async () => {
  const page = await site.open('/c')
  await page.getByLabel('收到短信的手机号').fill('19800000079')
  await page.getByLabel('查询码').fill('ABC234')
  await page.getByRole('button', { name: '查询', exact: true }).click()
  expect(await page.getByRole('alert').innerText()).toContain('手机号或查询码不正确')
  await checkBothThemes(page, 'sms-short-link')
})
