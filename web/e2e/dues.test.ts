/** A dues clerk settles earlier arrears, records months paid on paper and returns a prepayment on the phone. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putPaperPayment } from '#contract/membership/dues'
import { changeMemberStatus } from '#modules/directory/members'
import { demoId, findNode } from '#modules/directory/organisations'
import { insert, transact } from '#platform'
import { dayOf, monthAfter } from '#rules'
import { appointDuesClerks, assessDues, collectDues, fetchDuesLedger } from '../../server/test/drivers/dues.ts'
import { registerMembers } from '../../server/test/drivers/membership.ts'
import { signInByName } from '../../server/test/harness/person.ts'
import { a11yViolations, createTestSite, saveScreenshot, type TestSite } from './testSite.ts'

let site: TestSite
beforeAll(async () => void (site = await createTestSite()))
afterAll(() => site.close())

test('the clerk marks earlier arrears as settled, and returns the prepayment of a member who has died', async () => {
  const { jobsPool, services } = site.app
  const [today, month] = [dayOf(new Date()), dayOf(new Date()).slice(0, 7)]
  const branch = (await transact(jobsPool, (ctx) => findNode(ctx, demoId('branch', '隔界村')))) ?? expect.unreachable()
  const clerk = await signInByName(site.app, '李阿普', 'BRANCH_SECRETARY')
  const [owingId = ''] = await registerMembers(clerk, branch, 1, { name: '普文学', branchSince: '2020-01-01' })
  const [deadId = ''] = await registerMembers(clerk, branch, 1, { name: '邓有才', branchSince: '2020-01-01' })
  await appointDuesClerks(clerk, branch)
  const opening = { county: branch.county, id: randomUUID(), memberId: owingId, place: 1, byName: '杨志强', onDay: today }
  const sealed = services.secrets.seal('{"category":null,"base":null}')
  const paper = { ...opening, sealed, paidUntil: monthAfter(month, -10), fromMonth: month }
  await transact(jobsPool, (ctx) => ctx.query(insert('dues.opening', [paper, { ...paper, id: randomUUID(), memberId: deadId }])))
  for (const id of [owingId, deadId]) await assessDues(clerk, branch, id, { category: 'PENSION', fen: 400_000 })
  await collectDues(clerk, branch, [owingId, deadId], { until: monthAfter(month, 2) })
  await transact(jobsPool, (ctx) => changeMemberStatus(ctx, services, branch.county, deadId, { kind: 'DIED', on: today, paper: '' }))

  const phone = await site.openAs('李阿普', '/dues/book?part=collect')
  const gaps = phone.locator('section', { has: phone.getByRole('heading', { name: '往期欠交', exact: true }) })
  await gaps.getByRole('checkbox', { name: '普文学' }).check()
  await gaps.getByLabel('结清依据').fill('纸质台账第3页')
  await saveScreenshot(phone, 'dues-gap')
  const formerGaps = phone.locator('section', { hasText: '已离开党员的往期欠交' })
  await formerGaps.getByText('处理往期欠交').click()
  await formerGaps.getByLabel('已按原方式结清至').selectOption(monthAfter(month, -1))
  await formerGaps.getByLabel('结清依据').fill('纸质台账第5页')
  await formerGaps.getByRole('button', { name: '保存' }).click()
  await formerGaps.getByText('已按原方式结清：纸质台账第5页').waitFor()
  await phone.getByText(/^邓有才：/).click()
  await phone.getByLabel('收款人和凭据').fill('其子邓小军领取')
  expect(await a11yViolations(phone)).toEqual([])
  await saveScreenshot(phone, 'dues-prepayment')
  const before = await fetchDuesLedger(clerk, branch)
  await phone.getByRole('button', { name: /^确认付出/ }).click()
  await phone.getByText('预交党费处理').waitFor({ state: 'detached' })
  await gaps.getByRole('button', { name: '登记结清（1人）' }).click()
  await gaps.waitFor({ state: 'detached' })

  const { people, money } = await fetchDuesLedger(clerk, branch)
  expect(people.find(({ memberId }) => memberId === owingId)?.paidUntil).toBe(monthAfter(month, 2))
  expect(money?.balance).toBe((before.money?.balance ?? 0) - (before.prepayments?.[0]?.fen ?? 0))
})

test('the clerk checks the months that a member spent in a branch without a ledger, and withdraws the record', async () => {
  const { jobsPool, services } = site.app
  const [today, month] = [dayOf(new Date()), dayOf(new Date()).slice(0, 7)]
  const branch = (await transact(jobsPool, (ctx) => findNode(ctx, demoId('branch', '隔界村')))) ?? expect.unreachable()
  const clerk = await signInByName(site.app, '李阿普', 'BRANCH_SECRETARY')
  const [memberId = ''] = await registerMembers(clerk, branch, 1, { name: '罗开文', branchSince: '2020-01-01' })
  await appointDuesClerks(clerk, branch)
  const sealed = services.secrets.seal('{"category":null,"base":null}')
  const paper = {
    monthly: 1000,
    sealed,
    paidUntil: monthAfter(month, -4),
    fromMonth: monthAfter(month, -3),
    byName: '杨志强',
    onDay: today,
  }
  await transact(jobsPool, (ctx) =>
    ctx.query(insert('dues.opening', { ...paper, county: branch.county, id: randomUUID(), memberId, place: 1 })),
  )
  const fetchPaidUntil = async () => (await fetchDuesLedger(clerk, branch)).people.find((each) => each.memberId === memberId)?.paidUntil

  const phone = await site.openAs('李阿普', '/dues/book?part=collect')
  await phone.locator('section', { hasText: '线下交纳核实' }).getByRole('button', { name: '罗开文' }).click()
  await phone.getByLabel('线下已交至').selectOption(monthAfter(month, -1))
  await phone.getByLabel('交纳依据').fill('纸质台账第7页')
  expect(await a11yViolations(phone)).toEqual([])
  await saveScreenshot(phone, 'dues-paper-payment')
  await phone.getByRole('button', { name: '保存' }).click()
  await phone.getByText('：纸质台账第7页').waitFor()
  expect(await fetchPaidUntil()).toBe(monthAfter(month, -1))

  await phone.getByText('登记线下已交').click()
  await phone.getByLabel('线下已交至').selectOption('')
  // Another device corrects the month while the form is open.
  const body = { settledUntil: monthAfter(month, -2), reason: '纸质台账第7页', version: 1 }
  await clerk.call(putPaperPayment, { params: { organisationId: branch.id, memberId }, body })
  await phone.getByRole('button', { name: '保存' }).click()
  await phone.getByText('该记录已被他人修改').waitFor()
  await saveScreenshot(phone, 'dues-conflict')
  await phone.getByRole('button', { name: '保留我的版本' }).click()
  await phone.getByRole('button', { name: '保存' }).click()
  await phone.getByText('：纸质台账第7页').waitFor({ state: 'detached' })
  expect(await fetchPaidUntil()).toBe(paper.paidUntil)
})
