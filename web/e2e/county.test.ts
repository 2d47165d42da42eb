/** County administration: local rule overrides and agency contact details. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { type TestSite, checkBothThemes, saveScreenshot, createTestSite, showAllTasks, goToConsolePage } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
}, 180_000)
afterEach(() => site.closePages())
afterAll(() => site.close())

test("a county's override to two theme days a month is listed with its document after a second person approves", async () => {
  const page = await site.openAs('杨志强', '/console', { size: 'console' })
  await goToConsolePage(page, '制度规则配置')
  await page.getByLabel('搜索规则').fill('主题党日')
  await page.getByRole('row', { name: /每月相对固定1天/ }).click()
  const record = page.locator('.beside-record')
  await record.getByRole('button', { name: '设置本级规定' }).click()
  await record.getByLabel('至少').fill('2')
  expect(await record.getByLabel('生效日期', { exact: true }).inputValue()).not.toBe('')
  await record.getByLabel('生效日期', { exact: true }).fill('2199-01-01')
  await page.keyboard.press('Enter')
  await record.getByLabel('依据文件').fill('金组发〔2026〕9号')
  await checkBothThemes(page, 'console-rules')
  await record.getByRole('button', { name: '提交' }).click()
  await record.getByText(/已提交，待复核人/).waitFor()

  const second = await site.openAs('王海燕', '/console', { size: 'console' })
  await (await showAllTasks(second)).locator('a[href="/console/me/agreements"]').first().click()
  await second.getByText(/至少2（原为1）/).waitFor()
  await saveScreenshot(second, 'console-rules-agree')
  await second.getByRole('button', { name: '同意并办理' }).click()
  await second.getByText('暂无待复核事项').waitFor()

  await page.reload()
  await record.getByText(/自2199年1月1日起/).waitFor()
  expect(await record.locator('.effects li').allTextContents()).toEqual([
    expect.stringMatching(/^金平县，自2199年1月1日起： 每月，至少2.*金组发〔2026〕9号，杨志强经办$/),
  ])
})

test('a member finds the phone number that an agency head entered', async () => {
  const head = await site.openAs('段永平', '/console', { size: 'console' })
  await goToConsolePage(head, '机构与部门')
  await head.getByRole('row', { name: /金平县残疾人联合会/ }).click()
  const record = head.locator('.beside-record')
  await record.getByRole('button', { name: '更正' }).click()
  await record.getByRole('textbox', { name: '电话' }).fill('0873-5221234')
  await record.getByLabel('办公时间').fill('周一至周五 9:00–17:00')
  await checkBothThemes(head, 'console-agency')
  await record.getByRole('button', { name: '保存' }).click()
  await head.getByRole('row', { name: /0873-5221234/ }).waitFor()
  await record.getByRole('button', { name: '撤销机构' }).click()
  await record.getByLabel('承接机构').selectOption({ label: '金平县民政局' })
  await record.getByLabel('依据文件').fill('金编发〔2026〕3号')
  await saveScreenshot(head, 'console-agency-closing')
  await record.getByRole('button', { name: '申请撤销' }).click()
  await record.getByText('由金平县民政局承接').waitFor()

  const member = await site.openAs('李阿普', '/services')
  await member.getByRole('link', { name: '办事网点' }).click()
  await member.getByLabel('事项类别').selectOption({ label: '残疾人事务' })
  await member.getByRole('link', { name: '拨打 0873-5221234' }).waitFor()
  await checkBothThemes(member, 'mobile-agencies')
  // A resident without an account can also look up agencies.
  const resident = await site.open('/')
  await resident.getByRole('navigation', { name: '主导航' }).getByRole('link', { name: '服务' }).click()
  await resident.getByRole('link', { name: '办事网点' }).click()
  await resident.getByRole('searchbox').fill('jsh')
  await resident
    .getByRole('button', { name: /金水河村/ })
    .first()
    .click()
  await resident.getByText('金水河村便民服务站').waitFor()
  await saveScreenshot(resident, 'mobile-agencies-resident')
  expect(await member.locator('section.card h2').allTextContents()).toEqual([
    '金平县残疾人联合会',
    '红河州残疾人联合会',
    '云南省残疾人联合会',
  ])
})
