/** A county goes live in production mode on an empty database, through `npm run setup` and pages only, and does its first day's work. */
import type { Page } from 'playwright-core'
import sharp from 'sharp'
import { expect, onTestFinished, test } from 'vitest'
import { launchBrowser } from './browser.ts'
import { checkPage } from './testSite.ts'
import { install, startGateway } from './go-live/install.ts'
import { type County, createCounty, press } from './go-live/people.ts'
import { identityNumber, initialise, loadCounty } from './go-live/wizard.ts'

const close = (...pages: Page[]) => Promise.all(pages.map((page) => page.context().close()))

async function holdMeeting(county: County): Promise<void> {
  const secretary = await county.openAs('secretary', '/')
  await secretary.locator('option', { hasText: '支部书记 · 金水河村党支部' }).waitFor({ state: 'attached' })
  await checkPage(secretary, 'go-live-secretary')
  await secretary.getByRole('list', { name: '常用功能' }).getByRole('link', { name: '发起会议' }).click()
  await secretary.getByRole('checkbox', { name: '支部党员大会' }).check()
  await secretary.getByLabel('标题').fill('研究村道养护')
  await secretary.getByLabel('开始时间').fill(await secretary.evaluate(() => new Date().toTimeString().slice(0, 5)))
  await secretary.getByLabel('地点').fill('村党员活动室')
  await press(secretary, '发布通知')
  await secretary.locator('.state', { hasText: '已通知' }).waitFor()
  const path = new URL(secretary.url()).pathname
  const [, , branchId, meetingId] = path.split('/')

  const recorder = await county.openAs('recorder', `/console/o/${branchId}/gatherings/${branchId}/${meetingId}`)
  await press(recorder, '开始考勤')
  await recorder.getByRole('grid', { name: '考勤登记' }).waitFor()
  await secretary.goto(`${path}/code`)
  await secretary.locator('.qr').waitFor()
  const member = await county.openAs('member', '/')
  await member.getByText('研究村道养护').first().waitFor()
  await member.goto(`${path}/sign-in?token=${(await secretary.locator('.code-words code').innerText()).replace(' ', '')}`)
  await member.locator('.signed-in', { hasText: /已签到 \d\d:\d\d/ }).waitFor()

  await recorder.reload()
  await press(recorder, /其余 2 人记为到会/)
  await recorder.getByText('已全部保存 ✓').waitFor()
  await recorder.getByLabel('主持人').selectOption({ label: '李文' })
  await recorder.getByLabel('会议内容').fill('会议商定村道分三段养护，由党员包段。')
  await recorder.keyboard.press('Control+s')
  await recorder.getByText('记录已保存').waitFor()

  await secretary.goto('/')
  await secretary.getByRole('link', { name: '审核记录' }).click()
  await press(secretary, '确认')
  await secretary.getByRole('dialog').getByRole('button', { name: '确认', exact: true }).click()
  await secretary.locator('.state', { hasText: '已确认' }).waitFor()
  await close(secretary, recorder, member)
}

async function solveReport(county: County): Promise<void> {
  const resident = await county.open('/')
  await resident.getByRole('article').getByRole('link', { name: '随手拍' }).click()
  await resident.getByLabel('问题描述').fill('桥头的垃圾三天没人收')
  await resident.getByLabel('所在村（社区）').fill('蒙自')
  await resident.getByText('本平台服务范围为金平县').waitFor()
  await resident.getByLabel('所在村（社区）').fill('仙人洞社区')
  await press(resident, /^仙人洞社区/)
  await press(resident, '提交')
  await resident.getByRole('heading', { name: '已提交，待受理' }).waitFor()

  const dispatcher = await county.openAs('dispatcher', '/console')
  await dispatcher.getByRole('listitem').filter({ hasText: '待受理' }).getByRole('link').click()
  await press(dispatcher, '派单')
  await dispatcher.getByLabel('派单对象').selectOption('URBAN')
  await press(dispatcher, '派单')
  await dispatcher.getByText('操作成功：派单').waitFor()

  const community = await county.openAs('communitySecretary', '/console/reports')
  await community.getByRole('link', { name: '办理中', exact: true }).click()
  await community.getByRole('row', { name: /垃圾/ }).waitFor()

  const worker = await county.openAs('worker', '/reports')
  await worker.getByRole('link', { name: /垃圾/ }).click()
  const buffer = await sharp({ create: { width: 800, height: 600, channels: 3, background: '#9b9b94' } })
    .jpeg()
    .toBuffer()
  await worker.getByLabel('从相册选择').setInputFiles({ name: '桥头.jpg', mimeType: 'image/jpeg', buffer })
  await worker.getByRole('img', { name: '第1张' }).waitFor()
  await worker.getByLabel('办理结果').fill('已经清运。')
  await press(worker, '提交结果')

  await press(resident, '确认解决')
  await resident.getByRole('radio', { name: '基本满意' }).check()
  await press(resident, '提交')
  // One report in twenty is drawn for a second check.
  await resident.getByRole('heading', { name: '已解决' }).waitFor()
  const spotCheck = resident.getByText('受理中心正在核查办理质量')
  if (await spotCheck.isVisible()) {
    await dispatcher.reload()
    await press(dispatcher, '复查通过')
    await dispatcher.getByLabel('说明（居民可见）').fill('现场已清理')
    await press(dispatcher, '复查通过')
    await spotCheck.waitFor({ state: 'detached' })
  }
  await close(resident, dispatcher, community, worker)
}

/** The station handles the item that the county imported. */
async function completeCase(county: County): Promise<void> {
  const counter = await county.openAs('clerk', '/console/counter')
  await counter.getByText(/^备用编号 \d+ 个/).waitFor()
  await counter.keyboard.press('F2')
  await counter.keyboard.type('农机具借用登记\n')
  await counter.getByRole('region', { name: '农机具借用登记' }).waitFor()
  await counter.keyboard.type(`盘有福 ${identityNumber('19660409')}\n`)
  await counter.keyboard.press('Control+Enter')
  await press(counter, /当场办结/)
  await counter.getByRole('region', { name: '收件回执' }).getByText('已办结').waitFor()
  await close(counter)
}

test('a county goes live from its workbooks, and its screen counts a meeting, a report and a case', { timeout: 1_200_000 }, async () => {
  const gateway = await startGateway()
  const { origin, link } = await install(gateway.url)
  const browser = await launchBrowser()
  onTestFinished(() => browser.close())
  const county = createCounty(browser, origin, gateway.texts)

  const admin = await initialise(county, link)
  await loadCounty(county, admin)
  await holdMeeting(county)
  await solveReport(county)
  await completeCase(county)

  await admin.setViewportSize({ width: 1920, height: 1080 })
  await admin.goto('/screen')
  await admin.getByRole('heading', { name: /全县总览$/ }).waitFor()
  expect(await admin.locator('[data-figure=completedCases] b').innerText()).toBe('1')
  await admin.getByRole('link', { name: '组织生活明细' }).click()
  await expect.poll(() => admin.getByTestId('counter-gatherings').locator('b').innerText()).toBe('1')
  expect(await admin.getByTestId('counter-attendance').innerText()).toContain('实到 3 / 应到 3')
  await checkPage(admin, 'go-live-screen')
  await admin.getByRole('link', { name: '治理与服务' }).click()
  for (const name of ['随手拍 本月接收 1', '随手拍 在办 0', '群众办件 本月办结 1'])
    await admin.getByRole('button', { name, exact: true }).waitFor()
})
