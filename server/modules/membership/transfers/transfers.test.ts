/**
 * Tests outbound, inbound and failed transfers between townships in two prefectures and a partner province. The clock starts in January
 * 2026 and advances from test to test.
 */
import { randomUUID } from 'node:crypto'
import { calculateJwkThumbprint, CompactSign, decodeJwt } from 'jose'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { getMyCase, openMyCase } from '#contract/core/cases'
import { getRegistration, putRegistration, takeIn as takeInGuest, takeStep } from '#contract/party-life/floating'
import { getMyLife } from '#contract/party-life/anniversaries'
import { getMember, getMyMember, listMembers, putMember } from '#contract/directory/members'
import { listNotifications } from '#contract/portal/notifications'
import { getOrganisation, putChange } from '#contract/directory/organisations'
import { putPartner, rotateIssuerKey, withdrawKey } from '#contract/party-life/passes'
import { getReview, putMyAssessment, putReview } from '#contract/party-life/reviews'
import { listChoices } from '#contract/core/publicCases'
import { listMyTasks } from '#contract/portal/tasks'
import { getTransferFile, importTransferFile, listProposals, listTransfers } from '#contract/membership/transfers'
import { type TestApp, createTestApp, type Person, type TestOrganisation } from '#test-app'
import { changeMemberStatus } from '#modules/directory/members'
import { setClock, sql } from '#platform'
import type { Member } from '#procedures'
import { addDays, addMonths, formatDay, dayOf } from '#rules'
import { letterVectors, receiptVectors } from '#rules/vectors'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { assessDues, collectDues, appointDuesClerks, fetchDuesLedger } from '../../../test/drivers/dues.ts'
import { bindPassToPhone, presentPass } from '../../../test/drivers/floating.ts'
import { memberBody } from '../../../test/drivers/membership.ts'
import { areaAnswer } from '../../../test/drivers/outside.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { readPdf } from '../../../test/readers/pdf.ts'
import * as drive from '../../../test/drivers/transfer.ts'
import { smallTree } from '../../../test/harness/tree.ts'
import { readPagesOfOne } from '../../../test/readers/pages.ts'

const { acceptTransfer, approveTransfer, requestTransfer, organisationAnswer, openCaseAs, readCase, confirmArrival, takeStepAs } = drive
const branchOf = (name: string, above: string, county: string): TestOrganisation => ({ name, kind: 'BRANCH', above, county })
const tree: TestOrganisation[] = [
  // Most village branches are under a general branch, which does not approve their transfers.
  ...smallTree.flatMap((one): TestOrganisation[] =>
    one.name === '甲村党支部'
      ? [
          { ...one, name: '甲村党总支', kind: 'GENERAL_BRANCH' },
          { ...one, above: '甲村党总支' },
        ]
      : [one],
  ),
  { name: '丁镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '省委', county: '532501' },
  branchOf('丁村党支部', '乙镇党委', '530602'),
  branchOf('戊村党支部', '甲镇党委', '532530'),
  branchOf('茶厂党支部', '甲镇党委', '532530'),
  { name: '驻昆党总支', kind: 'FLOATING_ORG', above: '甲镇党委', county: '532530' },
  branchOf('驻昆一支部', '驻昆党总支', '532530'),
]
const posts = {
  branch: ['BRANCH_SECRETARY', '甲村党支部', '李阿普'],
  sender: ['COMMITTEE_ADMIN', '甲镇党委', '周丽萍'],
  receiver: ['COMMITTEE_ADMIN', '乙镇党委', '马永强'],
  home: ['BRANCH_SECRETARY', '丙村党支部', '赵春兰'],
  department: ['ORG_DEPARTMENT', '甲县委', '何建华'],
  province: ['ORG_DEPARTMENT', '省委', '杨文'],
  second: ['ORG_DEPARTMENT', '省委', '段红'],
} as const

let testApp: TestApp
const actors = {} as Record<keyof typeof posts, drive.TransferActor>
let partner: { kid: string; privateKey: CryptoKey }
const today = () => dayOf(new Date())
const node = (name: string) => testApp.node(name)
const formatChineseDay = (day: string) => formatDay(day, '').zh

/** Sets the clock to the morning of that day and signs all users in again. */
async function setDay(day: string): Promise<void> {
  await testApp.catchUp()
  setClock(`${day}T09:00:00+08:00`)
  for (const actor of Object.values(actors)) actor.who = await actor.who.elsewhere(testApp.app)
}
async function runRecheckJob(): Promise<void> {
  await testApp.catchUp()
  await runJobToEnd(testApp.app, 'transfers.look')
}

beforeAll(async () => {
  setClock('2026-01-05T09:00:00+08:00')
  testApp = await createTestApp(tree)
  for (const [actor, [role, at, name]] of Object.entries(posts))
    actors[actor as 'home'] = { who: await testApp.signIn(role, at, { name }), at: node(at) }
  const pair = await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, ['sign', 'verify'])
  const { x = '', y = '' } = await crypto.subtle.exportKey('jwk', pair.publicKey)
  const key = { kty: 'EC', crv: 'P-256', x, y } as const
  partner = { kid: await calculateJwkThumbprint(key), privateKey: pair.privateKey }
  const request = {
    params: { organisationId: node('省委').id, kid: partner.kid },
    body: { name: '广东省', areaCode: '44', key, since: today() },
  }
  await withApproval(actors.second.who, () => actors.province.who.call(putPartner, request))
})
afterAll(() => testApp.close())

async function createMember(name: string, more: Parameters<typeof memberBody>[0] = {}, branch = '甲村党支部'): Promise<Member> {
  const memberId = randomUUID()
  const body = memberBody({ name, branchSince: '2020-01-01', ...more })
  await actors.sender.who.call(putMember, { params: { organisationId: node(branch).id, memberId }, body })
  return { memberId, name }
}
const homeOf = async ({ memberId }: Member) =>
  (
    (await actors.province.who.ask(getMember, { params: { organisationId: node('省委').id, memberId } })).body as {
      organisationName?: string
    }
  ).organisationName
const tasksOf = async (who: Person) => (await who.call(listMyTasks)).items.map(({ title }) => title.zh)
const listInTransit = ({ who, at }: drive.TransferActor) => who.call(listTransfers, { params: { organisationId: at.id } })
const stateOf = async (caseId: string) => (await readCase(actors.sender, caseId)).state
const textOf = async (...which: Parameters<typeof drive.downloadStepDocument>) => readPdf(await drive.downloadStepDocument(...which)).text
const signAsPartner = (typ: string, content: object, { kid, privateKey } = partner) =>
  new CompactSign(Buffer.from(JSON.stringify({ madeOn: today(), ...content })))
    .setProtectedHeader({ alg: 'ES256', kid, typ })
    .sign(privateKey)
const importFile = async ({ who, at }: drive.TransferActor, file: string) =>
  (await who.call(importTransferFile, { params: { organisationId: at.id }, body: { file } })).caseId
const fileOf = async ({ who, at }: drive.TransferActor, caseId: string) =>
  decodeJwt(String(await who.call(getTransferFile, { params: { organisationId: at.id, caseId } })))

/** Starts a transfer and advances it until a branch of 乙镇 expects the member. */
async function startAcceptedTransfer(member: Member, to = '丙村党支部', branch = actors.branch): Promise<string> {
  const caseId = await requestTransfer(branch, member, node('乙镇党委'))
  await approveTransfer(actors.sender, caseId)
  await acceptTransfer(actors.receiver, caseId, node(to))
  return caseId
}

/** Builds the form answers for an inbound paper letter. */
const inboundLetter = (name: string, more: object = {}) => ({
  issuer: '中共东莞市长安镇委员会',
  letterNo: '长字〔2026〕17号',
  issuedOn: today(),
  days: 30,
  person: { name, identityNumber: memberBody().identityNumber, phone: '' },
  ethnicity: '01',
  education: '61',
  stage: 'FULL',
  joinedOn: '2005-07-01',
  fullMemberOn: '2006-07-01',
  duesUntil: today(),
  ...more,
})

test('letters and receipts show the dates that the test vectors expect', async () => {
  const committees: Record<string, string> = { 532530: '甲镇党委', 532501: '丁镇党委', 530602: '乙镇党委' }
  const letters = letterVectors.map(({ issuedOn, to, wanted, bornOn, gives }) => ({
    day: issuedOn,
    check: async () => {
      const caseId = await requestTransfer(
        actors.branch,
        await createMember('罗有期', { bornOn }),
        to === null ? '省外党委' : node(committees[to] ?? ''),
      )
      const first = await approveTransfer(actors.sender, caseId)
      const { entries } = wanted === undefined ? first : await takeStepAs(actors.sender, caseId, 'renew', { reason: '路远', wanted })
      const reckoning = { en: expect.stringContaining(`until ${formatDay(gives.until, '').en}`) as string }
      expect(entries.at(-1)?.answers).toMatchObject({ days: gives.days, validUntil: gives.until, age: gives.age, reckoning })
      const text = await textOf(actors.sender, caseId, 'issue')
      expect(text).toContain(`有效期${gives.days}天，至${formatChineseDay(gives.until)}`)
      expect(text).toContain(`，${gives.age}岁，`)
      await takeStepAs(actors.sender, caseId, 'cancel', { reason: '不去了' })
    },
  }))
  const receipts = receiptVectors.map(({ arrivedOn, gives }) => ({
    day: arrivedOn,
    check: async () => {
      // Use the county for which the vectors were calculated.
      const { sender: committee, branch } = actors
      const caseId = await openCaseAs(committee, 'transfer-in', inboundLetter('罗回执'))
      await acceptTransfer(committee, caseId, branch.at)
      await confirmArrival(branch, caseId)
      expect(await textOf(committee, caseId, 'arrive')).toMatch(
        new RegExp(`于${formatChineseDay(arrivedOn)}到.+请在${formatChineseDay(gives)}前`),
      )
      await takeStepAs(committee, caseId, 'reply')
    },
  }))
  for (const { day, check } of [...letters, ...receipts].toSorted((a, b) => a.day.localeCompare(b.day))) {
    await setDay(day)
    await check()
  }
  expect([letters.length, receipts.length]).toEqual([14, 3])
  await setDay('2026-10-12')
  expect(await listInTransit(actors.province)).toMatchObject({ total: 0 })
}, 120_000)

describe('inside the province', () => {
  test('each step creates a task, and the home branch changes only when the new branch confirms arrival @main', async () => {
    await setDay('2026-10-12')
    const { branch, sender, receiver, home } = actors
    const member = await createMember('白世志', { ethnicity: '16' })
    const own = await testApp.signIn('MEMBER', '甲村党支部', member)
    const { items } = await own.call(listChoices, { params: { code: 'transfer', field: 'committee' }, query: { q: '丙村' } })
    expect(items).toMatchObject([{ name: '乙镇党委', reason: { zh: '下辖丙村党支部' } }])
    const caseId = await drive.requestOwnTransfer(own, node('乙镇党委'))
    expect(await tasksOf(branch.who)).toContain('组织关系转接：待支部核对')
    await takeStepAs(branch, caseId, 'confirmDues', { paid: 'LAST' })
    expect(await tasksOf(sender.who)).toContain('组织关系转接：待转出党委审批')
    await expect(readCase(receiver, caseId)).rejects.toThrow('404')
    await approveTransfer(sender, caseId)
    expect(await tasksOf(receiver.who)).toContain('组织关系转接：待接收党委接收')
    await expect(acceptTransfer(receiver, caseId, node('乙村党支部'))).rejects.toThrow('body.answers.newBranch')
    await expect(acceptTransfer(sender, caseId, node('丙村党支部'))).rejects.toThrow('was refused')
    await acceptTransfer(receiver, caseId, node('丙村党支部'))
    expect(await tasksOf(home.who)).toContain('组织关系转接：待党员报到')
    expect(await tasksOf(branch.who)).toContain('组织关系转接（跟进）：待党员报到')
    expect((await own.call(listMyTasks)).items).toMatchObject([{ title: { zh: '请到丙村党支部报到' }, due: '2026-11-11' }])
    await expect(confirmArrival(branch, caseId)).rejects.toThrow('was refused')
    expect(await homeOf(member)).toBe('甲村党支部')
    const letter = readPdf(await drive.downloadStepDocument(sender, caseId, 'issue'))
    expect(letter.pages).toBe(1)
    for (const part of ['存根', '回执联', '白世志同志（男），46岁，哈尼族，系中共正式党员', '党费已交至2026年9月', '民主评议未参加'])
      expect(letter.text).toContain(part)

    await confirmArrival(home, caseId)
    expect(await own.call(getMyMember)).toMatchObject({ id: member.memberId, organisationName: '丙村党支部', branchSince: today() })
    expect(await own.call(getMyCase, { params: { caseId } })).toMatchObject({ end: 'done' })
    expect(await tasksOf(own)).toEqual([])
    const away = await testApp.signIn('MEMBER', '甲村党支部', await createMember('白远行'))
    const awayId = await drive.requestOwnTransfer(away, '省外党委')
    await drive.confirmTransfer(branch, awayId)
    await approveTransfer(sender, awayId)
    expect(await tasksOf(away)).toEqual(['请将介绍信交至接收党组织'])
    await takeStepAs(sender, awayId, 'cancel', { reason: '不去了' })
    expect((await sender.who.call(listNotifications)).items.map(({ title }) => title.zh)).toContain('回执：白世志已到丙村党支部报到')
    expect(await textOf(sender, caseId, 'arrive')).toContain('本人于2026年10月12日到丙村党支部报到')
  })

  test('only one of two concurrent requests succeeds, and a member with the same name and birthday is not moved', async () => {
    const [one, twin] = [await createMember('王伟'), await createMember('王伟')]
    const both = await Promise.allSettled(['乙镇党委', '丁镇党委'].map((to) => requestTransfer(actors.branch, one, node(to))))
    expect(both.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected'])
    expect(String(both.find((each) => each.status === 'rejected')?.reason)).toContain('已有转接正在办理')
    await drive.transferMember(twin, actors)
    expect([await homeOf(one), await homeOf(twin)]).toEqual(['甲村党支部', '丙村党支部'])
    await takeStepAs(actors.sender, both.find((each) => each.status === 'fulfilled')?.value ?? '', 'decline', { reason: '去向没有定' })
  })

  test('recorded dues need no confirmation, and the letter shows what was paid by its issue date', async () => {
    const { branch, sender } = actors
    const [member, village] = [await createMember('杨交清'), node('甲村党支部')]
    await appointDuesClerks(branch.who, village)
    await assessDues(branch.who, village, member.memberId, { fen: 300_000 })
    // The ledger shows that nothing is paid yet. The branch is not asked, so it cannot claim that this month is paid.
    const caseId = await openCaseAs(branch, 'transfer', { member, ...drive.destinationAnswers(node('乙镇党委')), cause: 'HOME' })
    expect(await stateOf(caseId)).toBe('APPROVING')
    await collectDues(branch.who, village, [member.memberId], { until: '2026-11' })
    await approveTransfer(sender, caseId)
    expect(await textOf(sender, caseId, 'issue')).toContain('党费已交至2026年11月')
    await takeStepAs(sender, caseId, 'cancel', { reason: '不搬了' })
  })

  test('the requester cannot approve the transfer', async () => {
    const forBranch = { who: actors.sender.who, at: node('甲村党支部') }
    const caseId = await requestTransfer(forBranch, await createMember('陶正学'), node('乙镇党委'))
    await expect(approveTransfer(actors.sender, caseId)).rejects.toThrow('was refused')
    await takeStepAs(actors.department, caseId, 'decline', { reason: '请支部提出' })
  })

  test('the committee decides a transfer, not the secretary of a floating organisation above the branch', async () => {
    const above = { who: await testApp.signIn('BRANCH_SECRETARY', '驻昆党总支'), at: node('驻昆党总支') }
    const branch = { who: await testApp.signIn('RECORDER', '驻昆一支部'), at: node('驻昆一支部') }
    const caseId = await requestTransfer(branch, await createMember('陶在昆', {}, '驻昆一支部'), node('乙镇党委'))
    await expect(approveTransfer(above, caseId)).rejects.toThrow('was refused')
    await takeStepAs(actors.sender, caseId, 'decline', { reason: '去向没有定' })
  })

  test('a rejection needs a reason; returned and late transfers are listed as stuck; an expired one continues with a new letter', async () => {
    const { sender, receiver, department, home } = actors
    const member = await createMember('黄开才')
    const caseId = await requestTransfer(actors.branch, member, node('乙镇党委'))
    await approveTransfer(sender, caseId)
    await expect(takeStepAs(receiver, caseId, 'refuse')).rejects.toThrow('body.answers.reason')
    await takeStepAs(receiver, caseId, 'refuse', { reason: '查无此单位' })
    expect(await tasksOf(department.who)).toContain('1件组织关系转接异常')
    await takeStepAs(sender, caseId, 'redirect', drive.destinationAnswers(node('乙镇党委')))
    expect(await listInTransit(department)).toMatchObject({ total: 1, stuck: 0 })
    // Five working days from Monday 12 October end on the 19th.
    await setDay('2026-10-21')
    for (const actor of [department, receiver])
      expect((await listInTransit(actor)).items).toMatchObject([
        { name: '黄开才', waitsAt: '乙镇党委', stuck: { zh: '已逾期2天，请催办。' } },
      ])
    expect(await listInTransit({ who: actors.province.who, at: node('丁镇党委') })).toMatchObject({ total: 0 })
    await acceptTransfer(receiver, caseId, node('丙村党支部'))
    await setDay('2026-11-12')
    await expect(confirmArrival(home, caseId)).rejects.toThrow('有效期至2026年11月11日')
    await runRecheckJob()
    expect([await stateOf(caseId), await homeOf(member)]).toEqual(['EXPIRED', '甲村党支部'])
    await takeStepAs(sender, caseId, 'reissue', { reason: '住院，没有按时报到' })
    expect(await textOf(sender, caseId, 'issue', 1)).toMatch(/本介绍信已作废，2026年11月12日重开为第\d{17}-3号/)
    await acceptTransfer(receiver, caseId, node('丙村党支部'))
    await confirmArrival(home, caseId)
    expect(await homeOf(member)).toBe('丙村党支部')
  })

  test.each(['DIED', 'REMOVED'] as const)(
    'a transfer lapses when the member is recorded as %s, and the receiver does not see why',
    async (kind) => {
      const member = await createMember('普老三')
      const caseId = await startAcceptedTransfer(member)
      await testApp.inside((ctx) =>
        changeMemberStatus(ctx, testApp.app.services, '532530', member.memberId, { kind, on: today(), paper: '证明' }),
      )
      await expect(confirmArrival(actors.home, caseId)).rejects.toThrow('情况已变更')
      await runRecheckJob()
      expect([await stateOf(caseId), await homeOf(member)]).toEqual(['LAPSED', '甲村党支部'])
    },
  )

  test('a transfer continues when both branches are merged while it is open', async () => {
    const member = await createMember('刀玉香', {}, '戊村党支部')
    const caseId = await startAcceptedTransfer(member, '丁村党支部', {
      who: await testApp.signIn('BRANCH_SECRETARY', '戊村党支部'),
      at: node('戊村党支部'),
    })
    for (const [ending, into] of Object.entries({ 戊村党支部: '乙村党支部', 丁村党支部: '丙村党支部' })) {
      const change = { kind: 'MERGE', into: node(into).id } as const
      const body = { documentNo: `并字${ending}`, decidedOn: today(), effectiveOn: today(), change }
      const params = { organisationId: node(ending).id, changeId: randomUUID() }
      await withApproval(actors.second.who, () => actors.province.who.call(putChange, { params, body }))
    }
    await runRecheckJob()
    expect(await homeOf(member)).toBe('乙村党支部')
    await confirmArrival(actors.home, caseId)
    const ledger = await testApp.inside((ctx) =>
      ctx.query(sql<{ line: string }>`
        select o.short_name || ' ' || c.kind as line from members.change c join organisations.organisation o on o.id = c.organisation_id
        where member_id = ${member.memberId} order by place offset 1`),
    )
    expect(ledger.map(({ line }) => line)).toEqual([
      '戊村党支部 MOVED_OUT',
      '乙村党支部 MOVED_IN',
      '乙村党支部 MOVED_OUT',
      '丙村党支部 MOVED_IN',
    ])
  })

  test("this year's self-assessment moves with the member to the new branch", async () => {
    const member = await createMember('李自评')
    const own = await testApp.signIn('MEMBER', '甲村党支部', member)
    for (const { who, at } of [actors.branch, actors.home])
      await who.call(putReview, { params: { organisationId: at.id, year: '2026' }, body: {} })
    await own.call(putMyAssessment, { params: { year: '2026' }, body: { text: '今年修了水渠。', ownGrade: null } })
    await drive.transferMember(member, actors)
    await testApp.catchUp()
    expect(await own.call(getMyLife)).toMatchObject({
      organisationName: '丙村党支部',
      review: { mine: true, assessment: '今年修了水渠。' },
    })
  })

  test('a settled floating member gets a prefilled proposal, and their registration closes on arrival', async () => {
    const member = await createMember('陈务工')
    const own = await testApp.signIn('MEMBER', '甲村党支部', member)
    const [registrationId, outOn] = [randomUUID(), addMonths(today(), -7)]
    const where = { areaCode: '530602', place: '某某厂', fixed: true }
    const params = { organisationId: node('甲村党支部').id, registrationId }
    await actors.branch.who.call(putRegistration, {
      params,
      body: { memberId: member.memberId, reason: 'WORK', destination: where, outOn },
    })
    const step = (organisationId: string) => ({ organisationId, registrationId, stepId: randomUUID() })
    await actors.department.who.call(rotateIssuerKey, { params: { organisationId: node('甲镇党委').id, keyId: randomUUID() } })
    await actors.sender.who.call(takeStep, { params: step(node('甲镇党委').id), body: { action: 'ISSUE', on: outOn } })
    const presented = await presentPass(await bindPassToPhone(own))
    await actors.receiver.who.call(takeInGuest, {
      params: { organisationId: node('乙镇党委').id, stepId: randomUUID() },
      body: { presented, on: addDays(outOn, 5) },
    })
    await testApp.catchUp()
    expect(await tasksOf(own)).toContain('建议将组织关系转至乙镇党委')
    expect((await actors.branch.who.call(listProposals)).items).toMatchObject([{ name: '陈务工', branchId: node('甲村党支部').id }])
    expect((await actors.receiver.who.call(listProposals)).items).toEqual([])
    const caseId = randomUUID()
    for (const { opening } of (await own.call(listProposals)).items) await own.call(openMyCase, { params: { caseId }, body: opening })
    expect((await own.call(listProposals)).items).toEqual([])
    await drive.confirmTransfer(actors.branch, caseId)
    await approveTransfer(actors.sender, caseId)
    await acceptTransfer(actors.receiver, caseId, node('丙村党支部'))
    await confirmArrival(actors.home, caseId)
    await testApp.catchUp()
    expect(await own.call(getMyMember)).toMatchObject({ organisationName: '丙村党支部', mobility: 'RESIDENT' })
    expect(await actors.branch.who.call(getRegistration, { params })).toMatchObject({ state: 'CLOSED', pass: { state: 'CLOSED' } })
  })

  test('a whole branch moves to another county once sender, department and receiver agree', async () => {
    const { sender, department, receiver } = actors
    const member = await createMember('茶一', {}, '茶厂党支部')
    const request = {
      moving: organisationAnswer(node('茶厂党支部')),
      committee: organisationAnswer(node('乙镇党委')),
      documentNo: '甲党发〔2026〕9号',
    }
    await expect(openCaseAs(sender, 'transfer-whole', { ...request, moving: organisationAnswer(node('甲县委')) })).rejects.toThrow(
      'body.answers.moving',
    )
    const caseId = await openCaseAs(sender, 'transfer-whole', request)
    await expect(takeStepAs(sender, caseId, 'approve')).rejects.toThrow('was refused')
    await takeStepAs(department, caseId, 'approve')
    expect(await textOf(receiver, caseId, 'approve')).toContain('茶厂党支部连同党员1名整建制转往你处，请予接收。党员名单：茶一。')
    await takeStepAs(receiver, caseId, 'accept')
    await testApp.catchUp()
    expect(await receiver.who.call(getOrganisation, { params: { organisationId: node('茶厂党支部').id } })).toMatchObject({
      parentId: node('乙镇党委').id,
    })
    const params = { organisationId: node('茶厂党支部').id, memberId: member.memberId }
    expect([(await receiver.who.ask(getMember, { params })).status, (await sender.who.ask(getMember, { params })).status]).toEqual([
      200, 404,
    ])
  })
})

describe('dues continue from the month on the letter', () => {
  const monthIn = (months: number) => addMonths(today(), months).slice(0, 7)
  const getPayer = async (name: string) =>
    (await fetchDuesLedger(actors.home.who, node('丙村党支部'))).people.find((one) => one.name === name) ?? expect.unreachable()
  beforeAll(async () => void (await appointDuesClerks(actors.home.who, node('丙村党支部'))))

  test.each([
    ['钱欠交', -4, 4],
    ['钱预交', 5, 0],
  ])('from another province: %s, paid until %i months from now', async (name, offset, owedMonths) => {
    const { receiver, home } = actors
    const caseId = await openCaseAs(receiver, 'transfer-in', inboundLetter(name, { duesUntil: `${monthIn(offset)}-01` }))
    await acceptTransfer(receiver, caseId, home.at)
    await confirmArrival(home, caseId)
    const { memberId, proposed } = await getPayer(name)
    expect(proposed?.from).toBe(monthIn(offset + 1))
    const assess = (from: string) => assessDues(home.who, node('丙村党支部'), memberId, { fen: 300_000, from })
    await expect(assess(monthIn(0))).rejects.toThrow('REASON_NEEDED')
    await assess(monthIn(offset + 1))
    const { paidUntil, months } = await getPayer(name)
    expect([paidUntil, months.filter(({ month }) => month <= monthIn(0)).length]).toEqual([monthIn(offset), owedMonths])
  })

  test.each([{ duesUntil: '2099-08-31' }, { duesUntil: '2001-01-31' }])('a letter with %o is refused', (dates) =>
    expect(openCaseAs(actors.receiver, 'transfer-in', inboundLetter('钱有误', dates))).rejects.toThrow('DATES_DISAGREE'),
  )

  test('from a branch that keeps dues on paper', async () => {
    await drive.transferMember(await createMember('钱纸账'), actors)
    expect((await getPayer('钱纸账')).proposed?.from).toBe(monthIn(1))
  })
})

test('a corrected name reaches the open case, its letter, the floating registration and the review, but no closed case', async () => {
  const { branch, sender } = actors
  const body = memberBody({ name: '杨试四', branchSince: '2020-01-01' })
  const member = await createMember(body.name, body)
  const [{ memberId }, organisationId] = [member, branch.at.id]
  const rename = async (name: string) => {
    const params = { organisationId, memberId }
    const { version, mobility, flowDestination } = await sender.who.call(getMember, { params })
    await sender.who.call(putMember, { params, body: { ...body, name, version, mobility, flowDestination } })
    await testApp.catchUp()
  }
  const review = { params: { organisationId, year: '2025' } }
  const registration = { params: { organisationId, registrationId: randomUUID() } }
  const destination = { areaCode: '530602', place: '某某厂', fixed: true }
  await branch.who.call(putReview, { ...review, body: {} })
  await branch.who.call(putRegistration, { ...registration, body: { memberId, reason: 'WORK', destination, outOn: today() } })
  const closedId = await requestTransfer(branch, member, node('乙镇党委'))
  await takeStepAs(sender, closedId, 'decline', { reason: '去向没有定' })
  const caseId = await requestTransfer(branch, member, '中共东莞市长安镇委员会')
  const { number } = await approveTransfer(sender, caseId)
  await testApp.catchUp()
  await rename('扬试四')
  const copies = {
    letter: await textOf(sender, caseId, 'issue'),
    list: await listInTransit(sender),
    registration: await branch.who.call(getRegistration, registration),
    review: await branch.who.call(getReview, review),
  }
  expect(Object.entries(copies).flatMap(([key, copy]) => (JSON.stringify(copy).includes('扬试四') ? [] : key))).toEqual([])
  expect(JSON.stringify(await readCase(sender, closedId))).not.toContain('扬试四')
  // The letter that the member carries still has the old name.
  const receipt = { letterNo: `${number}-1`, name: '杨试四', receiver: '长安镇党委', receivedOn: today() }
  await importFile(sender, await signAsPartner('yigongli-transfer-receipt+jws', receipt))
  expect(await textOf(sender, caseId, 'issue')).toContain('扬试四')
})

describe('outside the province', () => {
  test('a member leaves by signed files and returns with a new record', async () => {
    const { sender, receiver, home } = actors
    const member = await createMember('罗出省')
    const caseId = await requestTransfer(actors.branch, member, '中共东莞市长安镇委员会')
    await approveTransfer(sender, caseId)
    await expect(fileOf({ who: actors.department.who, at: sender.at }, caseId)).rejects.toThrow('WRONG_STATE')
    const letter = await fileOf(sender, caseId)
    expect(letter).toMatchObject({ name: '罗出省', identityNumber: expect.stringMatching(/^530000\d{11}.$/) as string, days: 90 })
    const back = await signAsPartner('yigongli-transfer+jws', { ...letter, issuer: '长安镇党委', addressee: '乙镇党委', letterNo: '44-9' })
    await expect(importFile(receiver, back)).rejects.toThrow('IDENTITY_NUMBER_TAKEN')

    const receipt = { letterNo: letter['letterNo'], name: '罗出省', receiver: '长安镇党委', receivedOn: today() }
    const type = 'yigongli-transfer-receipt+jws'
    const { privateKey } = await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, ['sign'])
    await expect(importFile(sender, await signAsPartner(type, receipt, { ...partner, privateKey }))).rejects.toThrow('EXCHANGE_DAMAGED')
    await expect(importFile(sender, await signAsPartner(type, { ...receipt, name: '别人' }))).rejects.toThrow('NOT_FOUND')
    await expect(importFile(receiver, await signAsPartner(type, receipt))).rejects.toThrow('NOT_FOUND')
    const answer = await signAsPartner(type, receipt)
    expect([await importFile(sender, answer), await importFile(sender, answer)]).toEqual([caseId, caseId])
    expect([await stateOf(caseId), await homeOf(member)]).toEqual(['RECEIPTED', undefined])

    await expect(importFile({ who: actors.province.who, at: receiver.at }, back)).rejects.toThrow('该文件须由')
    const coming = await importFile(receiver, back)
    expect(await importFile(receiver, back)).toBe(coming)
    await expect(importFile(sender, back)).rejects.toThrow('不得重复使用')
    await acceptTransfer(receiver, coming, node('丙村党支部'))
    const there = async () => (await home.who.call(listMembers, { params: { organisationId: home.at.id }, query: { q: '罗出省' } })).items
    await expect(confirmArrival({ who: receiver.who, at: home.at }, coming)).rejects.toThrow('was refused')
    expect(await there()).toEqual([])
    await confirmArrival(home, coming)
    expect(await there()).toMatchObject([{ joinedOn: '2005-07-01', stage: 'FULL' }])
    expect(await fileOf(receiver, coming)).toMatchObject({ letterNo: '44-9', receivedOn: today() })
  })

  test('a place chosen by its area also exchanges signed files, with the partner of that area only', async () => {
    const { branch, sender } = actors
    const send = async (name: string, place: string) => {
      const to = { where: 'ELSEWHERE', area: await areaAnswer(branch, place), addressee: `${place}委组织部` }
      const caseId = await openCaseAs(branch, 'transfer', { member: await createMember(name), ...to, cause: 'WORK' })
      await drive.confirmTransfer(branch, caseId)
      await approveTransfer(sender, caseId)
      const { letterNo } = await fileOf(sender, caseId)
      const receipt = { letterNo, name, receiver: '长安镇党委', receivedOn: today() }
      return { caseId, file: await signAsPartner('yigongli-transfer-receipt+jws', receipt) }
    }
    const near = await send('罗邻县', '蒙自市')
    await expect(importFile(sender, near.file)).rejects.toThrow('NOT_FOUND')
    await takeStepAs(sender, near.caseId, 'cancel', { reason: '不去了' })
    const far = await send('罗伙伴', '东莞市')
    expect(await importFile(sender, far.file)).toBe(far.caseId)
  })

  test.each([
    { where: 'ARMY', addressee: '某部政治工作处' },
    { ...drive.destinationAnswers('中共义乌市委组织部'), province: '33' },
  ])('a partner province cannot sign the receipt for a letter to $addressee', async (to) => {
    const { branch, sender } = actors
    const caseId = await openCaseAs(branch, 'transfer', { member: await createMember('罗他处'), ...to, cause: 'WORK' })
    await drive.confirmTransfer(branch, caseId)
    const { number } = await approveTransfer(sender, caseId)
    const receipt = { letterNo: `${number}-1`, name: '罗他处', receiver: '长安镇党委', receivedOn: today() }
    await expect(importFile(sender, await signAsPartner('yigongli-transfer-receipt+jws', receipt))).rejects.toThrow('NOT_FOUND')
    await takeStepAs(sender, caseId, 'cancel', { reason: '不去了' })
  })

  test('a member who settled in another province gets a proposal that asks only for the receiving committee', async () => {
    const { branch, sender } = actors
    const member = await createMember('陈在粤')
    const params = { organisationId: branch.at.id, registrationId: randomUUID() }
    const [destination, outOn] = [{ areaCode: '441900', fixed: true }, addMonths(today(), -7)]
    await branch.who.call(putRegistration, { params, body: { memberId: member.memberId, reason: 'WORK', destination, outOn } })
    await testApp.catchUp()
    const { items } = await branch.who.call(listProposals)
    expect(items).toMatchObject([{ name: '陈在粤', to: { zh: '广东省' }, asksAddressee: true }])
    const caseId = await openCaseAs(branch, 'transfer', { ...items[0]?.opening.answers, addressee: '中共东莞市长安镇委员会' })
    await drive.confirmTransfer(branch, caseId)
    await approveTransfer(sender, caseId)
    await takeStepAs(sender, caseId, 'receipt', { receivedOn: today() })
    await testApp.catchUp()
    expect(await branch.who.call(getRegistration, { params })).toMatchObject({ state: 'CLOSED' })
  })

  test('a member who left with a paper letter has no record and no post', async () => {
    const member = await createMember('李南下')
    const own = await testApp.signIn('MEMBER', '甲村党支部', member)
    await drive.transferOutOfProvince(member, actors, today())
    const activePosts = await testApp.inside((ctx) => testApp.app.services.identity.posts(ctx, own.accountId))
    expect([activePosts, await homeOf(member)]).toEqual([[], undefined])
  })

  test('leaving ends all posts, and is blocked by a post that the committee may not end', async () => {
    const [below, above] = [await createMember('李兼职'), await createMember('李部长')]
    const recorder = await testApp.signIn('RECORDER', '乙村党支部', below)
    await testApp.signIn('ORG_DEPARTMENT', '甲县委', above)
    await drive.transferOutOfProvince(below, actors, today())
    expect.soft(await testApp.inside((ctx) => testApp.app.services.identity.posts(ctx, recorder.accountId))).toEqual([])
    const caseId = await requestTransfer(actors.branch, above, '省外党委')
    await approveTransfer(actors.sender, caseId)
    await expect(takeStepAs(actors.sender, caseId, 'receipt', { receivedOn: today() })).rejects.toThrow('ASK_SUPERIOR')
    await takeStepAs(actors.sender, caseId, 'cancel', { reason: '不去了' })
  })

  test('the user who redirected a letter cannot also record its receipt', async () => {
    const { sender, receiver, department } = actors
    const member = await createMember('王被推')
    const caseId = await requestTransfer(actors.branch, member, node('乙镇党委'))
    await approveTransfer(sender, caseId)
    await takeStepAs(receiver, caseId, 'refuse', { reason: '查无此单位' })
    await takeStepAs(sender, caseId, 'redirect', drive.destinationAnswers('省外党委'))
    await expect(takeStepAs(sender, caseId, 'receipt', { receivedOn: today() })).rejects.toThrow('SAME_PERSON')
    await takeStepAs(department, caseId, 'receipt', { receivedOn: today() })
    expect(await homeOf(member)).toBeUndefined()
  })

  test('a receipt that is a year late takes effect on the day it is entered, and an expired inbound letter is rejected', async () => {
    const { branch, sender, receiver } = actors
    const [member, issuedOn] = [await createMember('张参军'), today()]
    const caseId = await openCaseAs(branch, 'transfer', { member, where: 'ARMY', addressee: '某部政治工作处', cause: 'SERVICE' })
    await drive.confirmTransfer(branch, caseId)
    await approveTransfer(sender, caseId)
    await expect(fileOf(sender, caseId)).rejects.toThrow('WRONG_STATE')
    await setDay(addMonths(issuedOn, 12))
    await runRecheckJob()
    expect((await listInTransit(sender)).items).toMatchObject([{ name: '张参军', stuck: { zh: '介绍信已过期，请联系本人后重开或收回。' } }])
    await expect(takeStepAs(sender, caseId, 'lateReceipt', { receivedOn: addDays(issuedOn, -1) })).rejects.toThrow(
      'body.answers.receivedOn',
    )
    await takeStepAs(sender, caseId, 'lateReceipt', { receivedOn: addDays(issuedOn, 20) })
    const listed = async (asOf: string) =>
      (await branch.who.call(listMembers, { params: { organisationId: branch.at.id }, query: { asOf, q: '张参军' } })).total
    expect([await listed(addDays(today(), -1)), await listed(today())]).toEqual([1, 0])
    await expect(openCaseAs(receiver, 'transfer-in', inboundLetter('迟到', { issuedOn }))).rejects.toThrow('请本人联系原党委重开')
  })

  test('a file signed with a withdrawn key is rejected even if it is backdated', async () => {
    const { sender, receiver, province, second } = actors
    const caseId = await requestTransfer(actors.branch, await createMember('罗被盗'), '中共东莞市长安镇委员会')
    await approveTransfer(sender, caseId)
    const letter = await fileOf(sender, caseId)
    const madeOn = today()
    await setDay(addDays(madeOn, 2))
    const body = { purpose: 'PARTNER', kid: partner.kid, since: `${addDays(madeOn, 1)}T12:00:00+08:00`, reason: '密钥被盗' } as const
    await withApproval(second.who, () => province.who.call(withdrawKey, { params: { organisationId: province.at.id }, body }))
    const forged = { ...letter, madeOn, name: '假党员', identityNumber: memberBody().identityNumber }
    const receipt = { madeOn, letterNo: letter['letterNo'], name: '罗被盗', receiver: '长安镇党委', receivedOn: madeOn }
    await expect.soft(importFile(receiver, await signAsPartner('yigongli-transfer+jws', forged))).rejects.toThrow('EXCHANGE_UNTRUSTED')
    await expect(importFile(sender, await signAsPartner('yigongli-transfer-receipt+jws', receipt))).rejects.toThrow('EXCHANGE_UNTRUSTED')
  })
})

test('the list of transfers continues on further pages', async () => {
  const { branch, sender } = actors
  for (const name of ['李入伍', '王入伍']) {
    const answers = { member: await createMember(name), where: 'ARMY', addressee: '某部政治工作处', cause: 'SERVICE' }
    await drive.confirmTransfer(branch, await openCaseAs(branch, 'transfer', answers))
  }
  const paged = await readPagesOfOne((query) => sender.who.call(listTransfers, { params: { organisationId: sender.at.id }, query }))
  expect(paged.length).toBeGreaterThan(1)
  expect(paged).toEqual((await listInTransit(sender)).items)
  const filter = async (query: object) => (await sender.who.call(listTransfers, { params: { organisationId: sender.at.id }, query })).items
  const last = paged.at(-1)
  expect(await filter({ q: `${last?.name} ${last?.to}`, limit: 1 })).toEqual([last])
  expect(await filter({ stuck: 'yes' })).toEqual(paged.filter(({ stuck }) => stuck !== null))
})
