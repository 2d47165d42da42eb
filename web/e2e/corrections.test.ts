/** Users undo mistakes on the phone and in the console: a death, a dues payment, a meeting, a double entry, a merger, and steps of cases. */
import { randomUUID } from 'node:crypto'
import { openMyCase } from '#contract/core/cases'
import { me } from '#contract/portal/identity'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { getMember } from '#contract/directory/members'
import { putChange } from '#contract/directory/organisations'
import type { BodyIn } from '#contract/operation'
import { getGathering } from '#contract/party-life/meetings'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { demoId, findNode } from '#modules/directory/organisations'
import { transact } from '#platform'
import { addDays, dayOf } from '#rules'
import { applyForAdmission, nextApplicantIdentityNumber, readAdmission, takeAdmissionStep } from '../../server/test/drivers/admission.ts'
import { type BranchOffice, recordStatusChange } from '../../server/test/drivers/corrections.ts'
import { appointDuesClerks, assessDues, fetchDuesLedger } from '../../server/test/drivers/dues.ts'
import { holdThemeDay } from '../../server/test/drivers/gathering.ts'
import { registerMembers } from '../../server/test/drivers/membership.ts'
import { deskOf } from '../../server/test/fixtures/offices.ts'
import { type Person, signInAs, signInByName } from '../../server/test/harness/person.ts'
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

async function approve(approver: Person, words: string) {
  const { id = '' } = (await approver.call(listAgreements)).others.find(({ about }) => about.zh.includes(words)) ?? {}
  await approver.call(decideAgreement, { params: { agreementId: id }, body: { agreed: true } })
}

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

test('a counter voids a wrong refusal in the console, after a preview', async () => {
  const clerk = await signInByName(site.app, '罗小琴', 'CASE_OFFICER')
  const organisationId = (await clerk.call(me)).posts.find(({ id }) => id === clerk.postId)?.organisationId ?? ''
  const desk = deskOf(clerk, organisationId)
  const applicant = { name: '普老根', identityNumber: nextApplicantIdentityNumber(), phone: '' }
  const caseId = await desk.open(
    'service.old-age-allowance',
    { applicant, account: '6230000000001234', delivery: 'ELECTRONIC' },
    '532530102201',
  )
  await desk.take(caseId, 'decline', { reason: '不属于本镇办理', where: '户籍所在乡镇' })
  const page = await site.openAs('罗小琴', `/console/cases?case=${caseId}`, { size: 'console' })
  await page.getByRole('button', { name: '录错了？' }).click()
  await page.getByText('办件状态为“待受理”').waitFor()
  await page.getByLabel('撤销原因').fill('看错了住址')
  await saveScreenshot(page, 'corrections-console-step')
  expect(await a11yViolations(page)).toEqual([])
  await page.getByRole('button', { name: '确认撤销' }).click()
  await page.getByText('不予受理（已撤销）').waitFor()
  await page.getByRole('button', { name: '受理', exact: true }).waitFor()
  await page.getByText('不予受理（已撤销）').scrollIntoViewIfNeeded()
  await saveScreenshot(page, 'corrections-console-step-voided')
})

test('a secretary voids a step of an admission and of a room booking on her phone', async () => {
  const actors = { ...office, app: site.app, recorder: office.secretary }
  const { id } = await applyForAdmission(actors, '普小华', daysAgo(20))
  await takeAdmissionStep(actors, id, 'talk', { talkedOn: daysAgo(5), gist: '入党动机端正。' })
  const page = await site.openAs('李阿普', `/admissions/${id}?of=${office.branch.id}`)
  await page.getByRole('button', { name: '录错了？' }).click()
  await page.getByLabel('撤销原因').fill('谈话对象是另一位申请人')
  await saveScreenshot(page, 'corrections-phone-step')
  expect(await a11yViolations(page)).toEqual([])
  await page.getByRole('button', { name: '确认撤销' }).click()
  await page.getByText(/撤销“登记谈话”（谈话对象是另一位申请人）/).waitFor()
  expect((await readAdmission(actors, id)).state).toBe('APPLIED')

  const [memberId = ''] = await registerMembers(office.secretary, office.branch, 1, { name: '普小琴' })
  const member = await signInAs(site.app, { role: 'MEMBER', node: office.branch, memberId, name: '普小琴' })
  const body = { procedure: 'room-loan', version: 1, answers: { purpose: '排练节目', usedOn: daysAgo(-3) } }
  const { id: caseId } = await member.call(openMyCase, { params: { caseId: randomUUID() }, body })
  await deskOf(office.secretary, office.branch.id).take(caseId, 'lend')
  await page.evaluate(() => localStorage.setItem('yigongli.elder', 'yes'))
  await page.goto(new URL(`/cases/${caseId}?of=${office.branch.id}`, page.url()).href)
  await page.getByRole('button', { name: '录错了？' }).click()
  await page.getByText('《活动室借用单》作废').waitFor()
  await page.getByLabel('撤销原因').fill('当天已有会议')
  await saveScreenshot(page, 'corrections-phone-step-elder')
  expect(await a11yViolations(page, 'elder')).toEqual([])
  await page.getByRole('button', { name: '确认撤销' }).click()
  await page.getByText('同意（已撤销）').waitFor()
})

test('a secretary corrects the day of a meeting in the console, and voids its record on the phone', async () => {
  const { secretary, branch, admin } = office
  const [recorderId = ''] = await registerMembers(secretary, branch, 1, { name: '普记录', branchSince: daysAgo(5) })
  const recorder = await signInAs(site.app, { role: 'RECORDER', node: branch, memberId: recorderId })
  const params = await holdThemeDay(recorder, secretary, branch)
  const page = await site.openAs('李阿普', `/console/o/${branch.id}/gatherings/${branch.id}/${params.gatheringId}`, { size: 'console' })
  const section = page.getByRole('region', { name: '更正', exact: true })
  await section.getByRole('button').click()
  await section.getByLabel('更正项目').selectOption('会议日期')
  await section.getByLabel('更正为').fill(daysAgo(10))
  await section.getByLabel('更正为').press('Tab')
  await section.getByText('普记录当日不在应到名单中').waitFor()
  await section.getByLabel('更正原因').fill('补录时选错了日期')
  await saveScreenshot(page, 'corrections-console-meeting')
  expect(await a11yViolations(page)).toEqual([])
  await section.getByRole('button', { name: '提交更正' }).click()
  await section.getByText('已提交').waitFor()
  await approve(admin, '补录时选错了日期')
  expect((await secretary.call(getGathering, { params })).heldOn).toBe(daysAgo(10))

  const phone = await site.openAs('李阿普', `/meetings/${branch.id}/${params.gatheringId}`)
  await phone.getByRole('button', { name: '撤销记录' }).click()
  const sheet = phone.getByRole('dialog', { name: '撤销记录' })
  await sheet.getByText('不再计入主题党日的次数').waitFor()
  await sheet.getByLabel('撤销原因').fill('与已有记录重复')
  await saveScreenshot(phone, 'corrections-phone-meeting')
  expect(await a11yViolations(phone)).toEqual([])
  await sheet.getByRole('button', { name: '提交撤销' }).click()
  await sheet.getByText('已提交').waitFor()
  await approve(admin, '与已有记录重复')
  await page.reload()
  await page.getByRole('list', { name: '更正' }).getByText('已撤销').waitFor()
  await saveScreenshot(page, 'corrections-console-meeting-voided')
})

test('a secretary compares two records of one member and merges them, and then undoes it', async () => {
  const { secretary, branch, admin } = office
  const [keptId = ''] = await registerMembers(secretary, branch, 1, { name: '白文忠', branchSince: '2019-03-01' })
  const [duplicateId = ''] = await registerMembers(secretary, branch, 1, { name: '白文中', branchSince: '2024-07-01' })
  const page = await site.openAs('李阿普', `/console/o/${branch.id}/members?member=${branch.id}~${duplicateId}`, { size: 'console' })
  await page.getByRole('button', { name: '合并重复记录' }).click()
  const section = page.getByRole('region', { name: '合并重复记录' })
  await section.getByLabel('搜索另一条记录的姓名').fill('白文')
  await section
    .getByRole('row', { name: /白文忠/ })
    .getByRole('button', { name: '选择' })
    .click()
  await section.getByRole('row', { name: /^姓名 ?不一致/ }).waitFor()
  await section.getByText('保留的一条信息不变').waitFor()
  await section.getByLabel('原因').fill('换届时按旧名册重复登记')
  await saveScreenshot(page, 'corrections-console-merge')
  expect(await a11yViolations(page)).toEqual([])
  await section.getByRole('button', { name: '提交复核' }).click()
  await section.getByText('已提交').waitFor()
  await approve(admin, '换届时按旧名册重复登记')
  const stageOf = async (memberId: string) => (await secretary.call(getMember, { params: { organisationId: branch.id, memberId } })).stage
  expect([await stageOf(keptId), await stageOf(duplicateId)]).toEqual(['FULL', 'FORMER'])

  await page.goto(`${site.url}/console/o/${branch.id}/members?member=${branch.id}~${keptId}`)
  await page.getByRole('button', { name: '撤销合并' }).click()
  const form = page.getByRole('form', { name: '撤销合并' })
  await form.getByLabel('原因').fill('经核对档案，确为两人')
  await saveScreenshot(page, 'corrections-console-merge-undo')
  await form.getByRole('button', { name: '提交复核' }).click()
  await page.getByText('已提交').waitFor()
  await approve(admin, '经核对档案')
  expect(await stageOf(duplicateId)).toBe('FULL')
})

test('a committee voids a wrong merger in the console, after a preview', async () => {
  const { admin, committee, branch } = office
  const approver = await signInAs(site.app, { role: 'ORG_DEPARTMENT', node: await getNode(committee.parentId ?? ''), name: '杨复核' })
  const [newId, today] = [randomUUID(), daysAgo(0)]
  const requestOf = (organisationId: string, documentNo: string, change: BodyIn<typeof putChange>['change']) => ({
    params: { organisationId, changeId: randomUUID() },
    body: { documentNo, decidedOn: today, effectiveOn: today, change },
  })
  const names = { name: '新寨村党支部', shortName: '新寨村党支部' }
  await admin.call(
    putChange,
    requestOf(committee.id, '金党发〔2026〕61号', {
      kind: 'CREATE',
      newId,
      parentId: committee.id,
      ...names,
      organisationKind: 'BRANCH',
      sector: 'RURAL',
    }),
  )
  const added = await getNode(newId)
  const [memberId = ''] = await registerMembers(await signInAs(site.app, { role: 'BRANCH_SECRETARY', node: added }), added, 1)
  const branchOfMember = async () => (await admin.call(getMember, { params: { organisationId: committee.id, memberId } })).organisationId
  const merger = requestOf(newId, '金党发〔2026〕62号', { kind: 'MERGE', into: branch.id })
  await admin.refusal(putChange, merger)
  await approve(approver, '62号')
  await expect.poll(branchOfMember, { timeout: 60_000 }).toBe(branch.id)

  const page = await site.openAs('周丽萍', `/console/o/${committee.id}/changes?change=${merger.params.changeId}`, { size: 'console' })
  await page.getByRole('button', { name: '录错了？' }).click()
  const section = page.getByRole('region', { name: '撤销录入' })
  await section.getByText('1名党员视为一直在新寨村党支部').waitFor()
  await section.getByLabel('撤销原因').fill('文件合并的是老寨村党支部')
  await saveScreenshot(page, 'corrections-console-organisation')
  expect(await a11yViolations(page)).toEqual([])
  await section.getByRole('button', { name: '确认撤销' }).click()
  await section.getByText('已提交').waitFor()
  await approve(approver, '老寨村党支部')
  await expect.poll(branchOfMember, { timeout: 60_000 }).toBe(newId)
  await page.reload()
  await page.getByText('文件合并的是老寨村党支部（周丽萍').waitFor()
  await page.getByRole('row', { name: /62号 .*已作废/ }).waitFor()
  await saveScreenshot(page, 'corrections-console-organisation-voided')
})
