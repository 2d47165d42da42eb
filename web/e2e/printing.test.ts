/** Each print button, by the text of its PDF. Buttons that need a long preparation are tested in the stories that reach them. */
import { randomUUID } from 'node:crypto'
import { Secret, TOTP } from 'otpauth'
import type { Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import { dayOf } from '#rules'
import { designOf } from '../../server/test/drivers/forms.ts'
import { memberBody } from '../../server/test/drivers/membership.ts'
import { runStatement } from '../../server/test/harness/database.ts'
import { oldChromiumSkipReason } from './browser.ts'
import { callApi } from './phone.ts'
import { expectPdf, expectPrintout } from './printout.ts'
import { createTestSite, navigateInApp, signInDevice, type TestSite, waitForLoaded } from './testSite.ts'

const county = demoId('committee', '532530000000')
const village = demoId('branch', '隔界村')
const kunming = demoId('floating', 'committee')

let site: TestSite
afterEach(async () => {
  vi.restoreAllMocks()
  await site.closePages()
})

const button = (page: Page, name = '打印'): Locator => page.getByRole('button', { name, exact: true })
const openDesk = (name: string, path: string): Promise<Page> => site.openAs(name, `/console${path}`, { size: 'console' })

/** Opens a console page, and waits for a part that shows its data. */
async function show(page: Page, path: string, ready: string): Promise<Locator> {
  await navigateInApp(page, `/console${path}`)
  const part = page.locator(ready).first()
  await part.waitFor()
  await waitForLoaded(page)
  return part
}

/** These print one part of a page: from a pane, a dialog or the phone. */
function testPrintAreas(): void {
  test('an activation code is printed from a member’s record', async () => {
    // The demo always has an SMS provider, and a code is issued only without one.
    vi.spyOn(site.app.services.outgoing, 'canSend').mockResolvedValue(false)
    const page = await openDesk('周丽萍', '')
    const memberId = randomUUID()
    await page.locator('.rail').waitFor()
    await callApi(page, 'PUT', `/organisations/${village}/members/${memberId}`, memberBody({ phone: '19800000075' }))
    await (await show(page, `/o/${village}/members`, `tr[data-id$="${memberId}"]`)).click()
    await page.locator('.reveal button', { hasText: '修改' }).click()
    await page.keyboard.press('Enter')
    await page.locator('.member-form').getByLabel('手机号').fill('19800000076')
    await page.keyboard.press('Enter')
    const code = await page.locator('.activation-code').innerText()
    await expectPrintout('console/administration/activation/Slips.tsx', button(page, '打印激活码'), {
      has: [code, '198****0076'],
      lacks: ['仅显示一次', '李阿普'],
      pages: 1,
    })
  })

  test('a form’s totals, a reply of several pages and the list beside it are printed separately', async () => {
    const page = await openDesk('李阿普', '/forms')
    const [formId, replyId] = [randomUUID(), randomUUID()]
    const numbers = Array.from({ length: 40 }, (_, n) => n + 1)
    const fields = numbers.map((n) => ({ key: `group${n}`, type: 'NUMBER' as const, label: `第${n}组走访户数`, required: true }))
    const formPath = `/organisations/${village}/forms/${formId}`
    await page.locator('.list-toolbar').waitFor()
    const { revision } = await callApi(page, 'PUT', formPath, { design: designOf({ fields }), revision: 0 })
    await callApi(page, 'POST', `${formPath}/versions`, { revision })
    const member = await site.openAs('盘文亮', '/forms')
    const answers = Object.fromEntries(numbers.map((n) => [`group${n}`, 700 + n]))
    await callApi(member, 'PUT', `/me/form-replies/${replyId}`, { formId, version: 1, answers })
    await member.context().close()

    await show(page, `/forms?form=${formId}`, '.form-totals table')
    await expectPrintout('console/administration/forms/results/Totals.tsx', button(page, '打印汇总'), {
      has: ['走访情况', '第1组走访户数701', '第40组走访户数740'],
    })
    await (await show(page, `/forms?form=${formId}&tab=replies`, 'tr[data-id]')).click()
    const reply = { has: ['走访情况', '第1组走访户数701', '第40组走访户数740'], lacks: ['筛选条件', '打印详情'] } as const
    await button(page, '打印详情').waitFor()
    await expectPdf(page, 'reply-by-shortcut', reply)
    await expectPrintout('console/ui/list/PrintListButton.tsx', button(page), { has: ['筛选条件', '盘文亮'], lacks: ['第40组'] })
    await expectPrintout('console/administration/forms/ReplyPanes.tsx', button(page, '打印详情'), reply)
    await page.keyboard.press('Escape')
    await button(page, '打印详情').waitFor({ state: 'detached' })
    await expectPdf(page, 'list-by-shortcut', { has: ['筛选条件', '盘文亮'] })
  })

  test('the phone prints a service guide without its buttons', async () => {
    const page = await site.open('/services/service.minimum-living?area=532530102201', { theme: 'dark' })
    await page.locator('.guide').waitFor()
    await waitForLoaded(page)
    await expectPrintout('mobile/public-services/services/ItemGuide.tsx', button(page), {
      has: [await page.locator('h1').innerText(), await page.locator('.guide .lead').innerText(), '最新指南'],
      lacks: [await page.locator('.foot').innerText(), await page.locator('.guide-acts button').last().innerText()],
    })
    await page.emulateMedia({ media: 'print' })
    expect(await page.locator('.guide .lead').evaluate((lead) => getComputedStyle(lead).color)).toBe('rgb(0, 0, 0)')
    await page.emulateMedia({ media: null })
  })

  // Last, because the sign-in policy then stops every officer.
  test('recovery codes are printed from their dialog, without the page behind it', async () => {
    await runStatement(
      site.databaseUrl,
      `insert into platform.sign_in_policy values (true, true, 30, 12, 90, null, '{}') on conflict (id) do nothing`,
    )
    site.app.services.forget()
    const page = await openDesk('孙静', '/me/factors')
    await button(page, '绑定动态口令').click()
    const secret = Secret.fromBase32(await page.locator('.totp-enrolment code').innerText())
    await page.getByLabel('动态口令', { exact: true }).fill(new TOTP({ secret }).generate())
    await page.keyboard.press('Enter')
    await button(page).waitFor()
    await expectPrintout('shared/portal/identity/staff/RecoveryCodes.tsx', button(page), {
      has: ['孙静', ...(await page.locator('.recovery-codes code').allInnerTexts())],
      lacks: ['确认已保存', '两步验证'],
      pages: 1,
    })
  })
}

describe('in current Chromium', () => {
  beforeAll(async () => void (site = await createTestSite()))
  afterAll(() => site.close())

  test('a branch prints its year and its study ledger', async () => {
    const year = dayOf(new Date()).slice(0, 4)
    const page = await openDesk('李阿普', `/o/${village}/year`)
    await page.locator('.year-month').first().waitFor()
    await expectPrintout('console/party-life/plans/BranchYear.tsx', button(page), { has: ['隔界村', `${year}年`, '12月', '主题党日'] })
    await show(page, `/o/${village}/study`, '.study-ledger tr[data-id]')
    await expectPrintout('console/party-life/study/BranchLedger.tsx', button(page), { has: ['隔界村', `${year}年学习台账`, '盘文亮'] })
  })

  test('a committee prints its roster in few sheets, and its calendar with every gathering', async () => {
    const town = demoId('committee', '532530102000')
    const page = await openDesk('周丽萍', '')
    await page.locator('.rail').waitFor()
    await show(page, `/o/${town}/members`, 'tr[data-id]')
    const sheets = await expectPdf(page, 'roster', { has: ['正式党员'] })
    expect(sheets).toBeLessThanOrEqual(Math.ceil((await page.locator('tr[data-id]').count()) / 14))
    await show(page, `/o/${town}/gatherings`, '.month-line')
    const [first = '', ...lines] = await page.locator('.month-line').allTextContents()
    await expectPdf(page, 'calendar', { has: [first, ...lines, await page.locator('.calendar-head h2').innerText()], lacks: ['另有'] })
  })

  test('a list is printed only when its table has been downloaded', async () => {
    const download = Promise.withResolvers<void>()
    const page = await site.open('/console/training', { size: 'console', isNew: true }, async (context) => {
      await signInDevice(context, site.url, '周丽萍')
      await context.route('**/TableView-*.js', (route) => download.promise.then(() => route.continue()))
    })
    await button(page).waitFor()
    await page.evaluate(() => {
      window.print = () => void (document.body.dataset['printed'] = String(document.querySelector('tr[data-id]') !== null))
    })
    await button(page).click()
    await page.evaluate(
      () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => requestAnimationFrame(resolve)))),
    )
    download.resolve()
    expect(await page.locator('body[data-printed]').getAttribute('data-printed')).toBe('true')
  })

  test('the sender and a recipient print a notice without its receipts', async () => {
    const [id, text] = [randomUUID(), '请各支部排查河道和低洼住房。']
    const audience = { organisationIds: [village], includesBelow: false, kinds: [], roles: ['BRANCH_SECRETARY'] }
    const printout = { has: ['防汛通知', text], lacks: ['通知公告', '签收'], pages: 1 } as const
    const sender = await openDesk('杨志强', '')
    await sender.locator('.rail').waitFor()
    await callApi(sender, 'PUT', `/announcements/${id}`, { title: '防汛通知', text, audience, dueOn: null, fileIds: [] })
    await show(sender, `/announcements?open=${id}`, '.announcement')
    await expectPrintout('console/administration/announcements/SentDetail.tsx', button(sender), printout)
    await sender.context().close()
    const recipient = await openDesk('李阿普', `/announcements?open=${id}_${village}`)
    await expectPrintout('console/administration/announcements/ReceivedDetail.tsx', button(recipient), printout)
  })

  test('a county prints an exhibition’s codes, its year-end list and a dashboard', async () => {
    const page = await openDesk('杨志强', '')
    await show(page, `/o/${county}/online-halls?hall=${demoId('hall', '532530000000')}`, '.exhibit-codes')
    await expectPrintout('console/education/exhibition/OnlineHalls.tsx', button(page, '打印二维码'), {
      has: ['一溪之隔：边境村寨展', '守边人的一天', '今日金平'],
      lacks: ['筛选条件', '/kiosk/'],
    })
    await show(page, `/o/${county}/year-end`, '.year-end tr:has-text("合计")')
    await expectPrintout('console/ui/list/PrintListButton.tsx', button(page), { has: ['年终工作', '金水河', '合计'] })
    const figure = await show(page, '/subjects', '.key-figures > *')
    await expectPrintout('console/data/analytics/SubjectsPage.tsx', button(page), {
      has: [(await figure.innerText()).split('\n')[0] ?? '', '金水河'],
    })
  })

  test('a duty officer prints the roster', async () => {
    const page = await openDesk('马成林', '/roster')
    await page.locator('.duty-entry').first().waitFor()
    await expectPrintout('console/command/roster/RosterPage.tsx', button(page), {
      has: [await page.locator('.duty-calendar caption').innerText(), '马成林', '值班电话'],
    })
  })

  test('a host of floating members prints its poster, the flows and a member’s ledger', async () => {
    const page = await openDesk('马晓东', `/o/${kunming}/floating/arrive`)
    await expectPrintout('console/party-life/floating/Arrivals.tsx', button(page, '打印海报'), {
      has: [await page.locator('.poster b').innerText(), `/floating/arrive/${kunming}`],
      lacks: [await page.locator('.effects li').first().innerText()],
      pages: 1,
    })
    const flow = await show(page, `/o/${kunming}/floating/flows?side=IN`, '.floating tr[data-id] > *')
    await expectPrintout('console/party-life/floating/Flows.tsx', button(page), { has: [await flow.innerText()] })
    const row = await show(page, `/o/${kunming}/floating?side=IN`, 'tr[data-id]:has-text("张绍明")')
    await show(page, `/o/${kunming}/floating/ledger/${await row.getAttribute('data-id')}`, '.floating .back')
    await expectPrintout('console/party-life/floating/Ledger.tsx', button(page), { has: ['张绍明', '主题党日'] })
  })

  testPrintAreas()
})

describe.skipIf(oldChromiumSkipReason !== undefined)('in Chromium 92', () => {
  beforeAll(async () => void (site = await createTestSite({ age: 'old' })))
  afterAll(() => site.close())

  testPrintAreas()
})
