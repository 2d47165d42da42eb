/** A secretary undoes a wrong death from her phone, and corrects the day of another in the console. */
import { me } from '#contract/portal/identity'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { getMember } from '#contract/directory/members'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { demoId, findNode } from '#modules/directory/organisations'
import { transact } from '#platform'
import { addDays, dayOf } from '#rules'
import { type BranchOffice, recordStatusChange } from '../../server/test/drivers/corrections.ts'
import { appointDuesClerks, assessDues, fetchDuesLedger } from '../../server/test/drivers/dues.ts'
import { registerMembers } from '../../server/test/drivers/membership.ts'
import { signInByName } from '../../server/test/harness/person.ts'
import { a11yViolations, createTestSite, saveScreenshot, type TestSite } from './testSite.ts'

let site: TestSite
let office: BranchOffice
const daysAgo = (days: number) => addDays(dayOf(new Date()), -days)
const getNode = async (id: string | undefined) =>
  (await transact(site.app.jobsPool, (ctx) => findNode(ctx, id ?? ''))) ?? expect.unreachable()

beforeAll(async () => {
  site = await createTestSite()
  const branch = await getNode(demoId('branch', '隔界村'))
  const [secretary, admin] = [
    await signInByName(site.app, '李阿普', 'BRANCH_SECRETARY'),
    await signInByName(site.app, '周丽萍', 'COMMITTEE_ADMIN'),
  ]
  office = {
    secretary,
    branch,
    admin,
    committee: await getNode((await admin.call(me)).posts.find(({ id }) => id === admin.postId)?.organisationId),
  }
})
afterEach(() => site.closePages())
afterAll(() => site.close())

async function recordDeath(name: string) {
  const [memberId = ''] = await registerMembers(office.secretary, office.branch, 1, { name, branchSince: '2020-01-01' })
  await recordStatusChange(office, { memberId, name }, 'DIED', { on: daysAgo(70) })
  return { params: { organisationId: office.branch.id, memberId } }
}

test('a secretary undoes a wrong death in five taps, and a lost answer does not submit it twice', async () => {
  const member = await recordDeath('普发兴')
  const page = await site.openAs('李阿普', '/')
  await page.getByRole('navigation', { name: '主导航' }).getByRole('link', { name: '党务' }).click()
  await page.getByRole('link', { name: '变动记录' }).click()
  const card = page.getByRole('region', { name: /^普发兴 去世/ })
  await card.getByRole('button', { name: '撤销' }).click()
  const sheet = page.getByRole('dialog', { name: '撤销变动' })
  await sheet.getByText('党籍由“终止”改为“正常”').waitFor()
  await sheet.getByRole('radio', { name: '选错了人' }).check()
  await saveScreenshot(page, 'corrections-phone-void')
  expect(await a11yViolations(page)).toEqual([])
  await page.route('**/corrections/*', (route) => route.fetch().then(() => route.abort()), { times: 1 })
  await sheet.getByRole('button', { name: '提交复核' }).click()
  await sheet.getByRole('alert').or(sheet.getByText('已提交')).first().waitFor()
  if (await sheet.getByRole('button', { name: '提交复核' }).isVisible()) await sheet.getByRole('button', { name: '提交复核' }).click()
  await sheet.getByText('已提交').waitFor()
  const requests = (await office.admin.call(listAgreements)).others.filter(({ about }) => about.zh.includes('普发兴'))
  expect(requests).toHaveLength(1)
  await office.admin.call(decideAgreement, { params: { agreementId: requests[0]?.id ?? '' }, body: { agreed: true } })
  await page.reload()
  await card.getByText(/^已撤销（李阿普.*选错了人$/).waitFor()
  await saveScreenshot(page, 'corrections-phone-list')
  expect(await office.secretary.call(getMember, member)).toMatchObject({ membership: 'NORMAL', changes: [{ kind: 'REGISTERED' }] })

  await page.evaluate(() => localStorage.setItem('yigongli.elder', 'yes'))
  await page.reload()
  await page
    .getByRole('region', { name: /^普发兴 登记入册/ })
    .getByRole('button', { name: '撤销' })
    .click()
  await sheet.getByRole('radio', { name: '重复登记' }).check()
  await saveScreenshot(page, 'corrections-phone-elder')
  expect(await a11yViolations(page, 'elder')).toEqual([])
})

test('the console previews a corrected day, and says why an impossible one is refused', async () => {
  const member = await recordDeath('普永和')
  const { organisationId, memberId } = member.params
  const page = await site.openAs('李阿普', `/console/o/${organisationId}/members?member=${organisationId}~${memberId}`, { size: 'console' })
  await page.getByRole('button', { name: '更正日期' }).waitFor()
  await saveScreenshot(page, 'corrections-console-record')
  await page.getByRole('button', { name: '更正日期' }).click()
  const day = page.getByLabel('正确日期')
  await day.fill('2019-05-01')
  await day.press('Tab')
  await page.getByText('所填日期早于普永和2020年1月1日的“登记入册”记录').waitFor()
  await day.fill(daysAgo(30))
  await day.press('Tab')
  await page.getByText('名册、应交党费和统计重新计算').waitFor()
  await saveScreenshot(page, 'corrections-console-amend')
  expect(await a11yViolations(page)).toEqual([])
  await page.getByRole('button', { name: '提交复核' }).click()
  await page.getByText('已提交').first().waitFor()
})

test('a clerk records the dues of a member who has died since paying', async () => {
  const { secretary, branch } = office
  const name = '普永康'
  const [memberId = ''] = await registerMembers(secretary, branch, 1, { name, branchSince: '2020-01-01' })
  await appointDuesClerks(secretary, branch)
  await assessDues(secretary, branch, memberId, { fen: 300_000, from: daysAgo(11).slice(0, 7) })
  await recordStatusChange(office, { memberId, name }, 'DIED', { on: daysAgo(10) })
  const page = await site.openAs('李阿普', '/dues/book?part=collect')
  const card = page.locator('section', { has: page.getByRole('heading', { name: '党费补记' }) })
  await card.getByText(name).click()
  const button = card.getByRole('button', { name: '确认补记（15.00元）' })
  await button.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await saveScreenshot(page, 'corrections-phone-dues')
  expect(await a11yViolations(page)).toEqual([])
  await button.click()
  await card.getByText('已补记15.00元').waitFor()
  expect((await fetchDuesLedger(secretary, branch)).entries).toContainEqual(expect.objectContaining({ name, on: daysAgo(11), fen: 1500 }))
})
