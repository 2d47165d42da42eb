/** A Shaanxi county (蓝田) deals with organisations that are not on its platform. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putMember } from '#contract/directory/members'
import { getOrganisation } from '#contract/directory/organisations'
import { listProposals, listTransfers } from '#contract/membership/transfers'
import type { BodyIn } from '#contract/operation'
import { getRegistration, listFlows, putRegistration, takeMyStep, takeStep } from '#contract/party-life/floating'
import { getGathering } from '#contract/party-life/meetings'
import { getMyLedger } from '#contract/party-life/participations'
import { rotateIssuerKey } from '#contract/party-life/passes'
import { me } from '#contract/portal/identity'
import { listMyTasks } from '#contract/portal/tasks'
import { putAreas } from '#modules/directory/areas'
import { setClock } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { fetchDuesLedger } from './drivers/dues.ts'
import { type FloatingScenario, startHostGathering } from './drivers/floating.ts'
import { memberBody } from './drivers/membership.ts'
import { areaAnswer, receiveFromElsewhere, transferElsewhere } from './drivers/outside.ts'
import { fetchYearBalance } from './drivers/statistics.ts'
import {
  confirmTransfer,
  downloadStepDocument,
  openCaseAs,
  organisationAnswer,
  readCase,
  takeStepAs,
  type TransferActor,
} from './drivers/transfer.ts'
import { changeOrganisationAs } from './drivers/treeChanges.ts'
import { runQueuedJobs } from './harness/passTime.ts'
import { readPdf } from './readers/pdf.ts'

const [county, today] = ['610122', '2026-09-15']
let testApp: TestApp
let branch: TransferActor, committee: TransferActor, department: TransferActor

beforeAll(async () => {
  testApp = await createTestApp([
    { name: '县委', kind: 'LOCAL_COMMITTEE', above: null, county },
    { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '县委', county },
    { name: '村支部', kind: 'BRANCH', above: '镇党委', county },
    { name: '厂总支', kind: 'GENERAL_BRANCH', above: '镇党委', county },
    { name: '车间支部', kind: 'BRANCH', above: '厂总支', county },
    { name: '一组', kind: 'GROUP', above: '车间支部', county },
    { name: '公司支部', kind: 'BRANCH', above: '镇党委', county },
  ])
  setClock(`${today}T15:00:00+08:00`)
  await testApp.inside((ctx) => putAreas(ctx, [county], '61'))
  branch = { who: await testApp.signIn('BRANCH_SECRETARY', '村支部'), at: testApp.node('村支部') }
  committee = { who: await testApp.signIn('COMMITTEE_ADMIN', '镇党委'), at: testApp.node('镇党委') }
  department = { who: await testApp.signIn('ORG_DEPARTMENT', '县委'), at: testApp.node('县委') }
})
afterAll(() => testApp.close())

async function createMember(name: string, at = '村支部') {
  const params = { organisationId: testApp.node(at).id, memberId: randomUUID() }
  await committee.who.call(putMember, { params, body: memberBody({ name, branchSince: '2020-01-01' }) })
  return { memberId: params.memberId, name }
}
const answersOf = async (caseId: string, step: string) =>
  (await readCase(committee, caseId)).entries.find((entry) => entry.step === step)?.answers
const textOf = async (actor: TransferActor, caseId: string, step: string) => readPdf(await downloadStepDocument(actor, caseId, step)).text
const fetchBalance = () => fetchYearBalance(department.who, department.at, 2026)

test.each([
  ['周至县', 'LOCAL', 10],
  ['宝鸡市', 'PREFECTURE', 30],
  ['蒙自市', 'PROVINCE', 90],
])('transfers to and from %s count as %s, and the letter lasts %i days', async (place, distance, days) => {
  const sent = await transferElsewhere(await createMember('王转出'), { branch, committee }, place, today)
  expect(await answersOf(sent, 'issue')).toMatchObject({ distance, days })
  expect(await textOf(committee, sent, 'issue')).toContain(`中共${place}委组织部：`)
  expect(await textOf(committee, sent, 'issue')).toContain('通讯地址、电话：陕西省西安市蓝田县')
  expect(await answersOf(await receiveFromElsewhere('李转入', { branch, committee }, place, today), 'open')).toMatchObject({ distance })
})

test.each([
  ['53', 'PROVINCE'],
  ['61', 'PREFECTURE'],
])('a letter that names only province %s counts as %s', async (province, distance) => {
  const answers = { member: await createMember('赵外省'), where: 'OUTSIDE', province, addressee: '某镇党委', cause: 'WORK' }
  const caseId = await openCaseAs(branch, 'transfer', answers)
  await confirmTransfer(branch, caseId)
  await takeStepAs(committee, caseId, 'approve')
  expect(await answersOf(caseId, 'issue')).toMatchObject({ distance })
})

test('an organisation leaves on receipt, but only with the members named in its letter', async () => {
  await createMember('厂一', '车间支部')
  const moving = organisationAnswer(testApp.node('厂总支'))
  const request = { moving, area: await areaAnswer(committee, '宝鸡金台'), addressee: '金台区委组织部', documentNo: '镇党发〔2026〕9号' }
  const caseId = await openCaseAs(committee, 'transfer-whole-out', request)
  await takeStepAs(department, caseId, 'approve')
  await createMember('厂二', '车间支部')
  await expect(takeStepAs(committee, caseId, 'receipt', { receivedOn: today })).rejects.toThrow('申请重开')
  await takeStepAs(committee, caseId, 'reissue', { reason: '名单有变' })
  expect(await textOf(committee, caseId, 'approve')).toContain('已失效')
  await takeStepAs(department, caseId, 'approve')
  expect(await textOf(committee, caseId, 'approve')).toMatch(/党员2名.*有效期至2026年10月15日.*中共县委/s)
  expect(await textOf(committee, caseId, 'approve')).toMatch(/通讯地址、电话：陕西省西安市蓝田县.*回执联.*中共镇党委.*厂总支连同党员2名/s)
  await takeStepAs(committee, caseId, 'receipt', { receivedOn: today })
  expect(await textOf(committee, caseId, 'approve')).toContain('本介绍信已使用')
  await testApp.catchUp()
  expect(await committee.who.call(getOrganisation, { params: { organisationId: moving.entryId } })).toMatchObject({ dissolvedOn: today })
  expect(await fetchBalance()).toMatchObject({ unexplained: 0, reasons: { BRANCH_OUT: -2 } })
})

test('an arriving organisation counts from its acceptance, and only once', async () => {
  const { beginning, end } = await fetchBalance()
  const moving = organisationAnswer(testApp.node('公司支部'))
  const letter = { moving, issuer: '官渡区委组织部', area: await areaAnswer(committee, '官渡'), letterNo: '8', issuedOn: '2026-09-01' }
  const open = () => openCaseAs(committee, 'transfer-whole-in', { ...letter, count: 2, receivedOn: '2026-09-10' })
  await createMember('司一', '公司支部')
  await expect(open()).rejects.toThrow('body.answers.count')
  await createMember('司二', '公司支部')
  const caseId = await open()
  await takeStepAs(department, caseId, 'approve')
  const { items } = await committee.who.call(listTransfers, { params: { organisationId: committee.at.id } })
  expect(items.find((item) => item.caseId === caseId)).toMatchObject({ name: '公司支部', from: letter.issuer, to: '镇党委' })
  expect(await textOf(committee, caseId, 'approve')).toContain('2026年9月10日整建制转入镇党委')
  await takeStepAs(committee, caseId, 'reply')
  await testApp.catchUp()
  expect(await fetchBalance()).toMatchObject({ beginning, end: end + 2, unexplained: 0, reasons: { BRANCH_IN: 2 } })
  await expect(open()).rejects.toThrow('body.answers.count')
})

test('a member reports to a host elsewhere in the province, attends there and is proposed a transfer', async () => {
  const { memberId } = await createMember('孙外出')
  const member = await testApp.signIn('MEMBER', '村支部', { memberId })
  const registrationId = randomUUID()
  const params = { organisationId: branch.at.id, registrationId }
  const take = ({ who, at }: TransferActor, body: BodyIn<typeof takeStep>) =>
    who.call(takeStep, { params: { organisationId: at.id, registrationId, stepId: randomUUID() }, body })
  const destination = { areaCode: '610303', place: '', unit: '', fixed: true }
  await branch.who.call(putRegistration, { params, body: { memberId, reason: 'WORK', destination, outOn: '2026-02-01' } })
  const keyTasks = async () => (await department.who.call(listMyTasks)).items.filter(({ kind }) => kind === 'floating.issuerKey')
  expect(await keyTasks()).toMatchObject([{ title: { zh: '镇党委的发证授权待启用' } }])
  await department.who.call(rotateIssuerKey, { params: { organisationId: committee.at.id, keyId: randomUUID() } })
  expect(await keyTasks()).toEqual([])
  await member.call(takeMyStep, {
    params: { registrationId, stepId: randomUUID() },
    body: { action: 'REPORT_OUTSIDE', on: '2026-02-10', note: '群众路社区党委' },
  })
  await take(committee, { action: 'ISSUE', on: today })
  const { clocks, hostName } = await branch.who.call(getRegistration, { params })
  expect([hostName, clocks.some(({ ruleId }) => ruleId === 'FLOW-ARRIVE')]).toEqual(['群众路社区党委', false])
  const attendance = { action: 'ATTEND_OUTSIDE', on: today, note: '九月党课' } as const
  await expect(take(branch, attendance)).rejects.toThrow('body.kind')
  await take(branch, { ...attendance, kind: 'PARTY_LECTURE' })
  await expect(take(branch, { ...attendance, kind: 'PARTY_LECTURE' })).rejects.toThrow('body.on')
  expect(await member.call(getMyLedger, { params: { year: 2026 } })).toMatchObject({ hostName, participations: [{ title: '九月党课' }] })
  const [proposal] = (await branch.who.call(listProposals)).items
  expect(proposal?.to.zh).toBe('陕西省宝鸡市金台区')
  await openCaseAs(branch, 'transfer', { ...proposal?.opening.answers, addressee: hostName })
  await take(branch, { action: 'RETURN', on: today })
  await testApp.catchUp()
  expect(await branch.who.call(getRegistration, { params })).toMatchObject({ state: 'RETURNED', hostName: '' })
})

test('a guest from elsewhere is on the roll call and in the flows until leaving, but is no member', async () => {
  const { end } = await fetchBalance()
  const person = { name: '周流入', identityNumber: memberBody().identityNumber, phone: '' }
  const arrival = { person, home: '文澜街道党工委', area: await areaAnswer(branch, '蒙自'), documentNo: '12', arrivedOn: today }
  const caseId = await openCaseAs(branch, 'floating-in', arrival)
  await expect(openCaseAs(branch, 'floating-in', arrival)).rejects.toThrow('已登记流入')
  const gatheringId = await startHostGathering({ hostBranch: branch.who, branch: branch.at.id } as FloatingScenario)
  expect(JSON.stringify(await branch.who.call(getGathering, { params: { organisationId: branch.at.id, gatheringId } }))).toContain('周流入')
  const flows = async () =>
    (await department.who.call(listFlows, { params: { organisationId: department.at.id }, query: { side: 'IN' } })).items
  expect(await flows()).toMatchObject([{ fromCode: '532503', fromName: '云南省' }])
  expect(await fetchBalance()).toMatchObject({ end })
  await takeStepAs(branch, caseId, 'feedback', { conduct: '按时参加活动' })
  expect(await textOf(branch, caseId, 'feedback')).toMatch(/文澜街道党工委.*2026年9月15日到村支部报到.*按时参加活动/s)
  await takeStepAs(branch, caseId, 'leave', { leftOn: today, conduct: '表现良好' })
  expect(await flows()).toEqual([])
})

test('a returning member gets their account back, but another person with that number does not', async () => {
  const [leaver, phone, actors] = [await createMember('钱回乡'), '19600000071', { branch, committee }]
  const account = await testApp.signIn('MEMBER', '村支部', { ...leaver, phone })
  const receive = (name: string) =>
    receiveFromElsewhere(name, actors, '蒙自市', today, { identityNumber: memberBody().identityNumber, phone })
  const readMember = async () => {
    const { 'x-post': _ended, ...headers } = account.headers
    return (await testApp.app.http.inject({ url: `/api${me.path}`, headers })).json<{ member: unknown }>().member
  }
  await transferElsewhere(leaver, actors, '蒙自市', today)
  await receive('钱家属')
  expect(await readMember()).toBeNull()
  const caseId = await receive('钱回乡')
  expect(await readMember()).toMatchObject({ organisationName: '村支部' })
  const letterNo = (await answersOf(caseId, 'open'))?.['letterNo'] as string
  expect(await textOf(committee, caseId, 'arrive')).toMatch(new RegExp(`回执${letterNo}中共.*中共镇党委`, 's'))
})

test('a guest’s stay ends when they become a member of any branch here', async () => {
  const body = memberBody({ name: '吴落户' })
  const person = { name: body.name, identityNumber: body.identityNumber, phone: '' }
  const arrival = { person, home: '文澜街道党工委', area: await areaAnswer(branch, '蒙自'), documentNo: '13', arrivedOn: today }
  const caseId = await openCaseAs(branch, 'floating-in', arrival)
  await committee.who.call(putMember, { params: { organisationId: testApp.node('公司支部').id, memberId: randomUUID() }, body })
  await testApp.catchUp()
  await runQueuedJobs(testApp.app, 'floating.settleGuests')
  expect(await readCase(branch, caseId)).toMatchObject({ state: 'SETTLED', end: 'done' })
})

test('the county remits dues to its city, not to the Central Organisation Department', async () => {
  expect((await fetchDuesLedger(department.who, testApp.node('县委'))).superior.name).toBe('西安市委组织部')
})

test('issued documents keep their names after the committee is renamed', async () => {
  const moving = organisationAnswer(testApp.node('公司支部'))
  const request = { moving, area: await areaAnswer(committee, '蒙自'), addressee: '蒙自市委组织部', documentNo: '镇党发〔2026〕10号' }
  const sent = await openCaseAs(committee, 'transfer-whole-out', request)
  await takeStepAs(department, sent, 'approve')
  const received = await receiveFromElsewhere('周转入', { branch, committee }, '蒙自市', today)
  const readAll = async () => [
    await textOf(committee, sent, 'open'),
    await textOf(committee, sent, 'approve'),
    await textOf(committee, received, 'arrive'),
  ]
  const issued = await readAll()
  setClock('2026-09-16T00:30:00+08:00')
  const staff = { admin: department.who, approver: await testApp.signIn('ORG_DEPARTMENT', '县委') }
  await changeOrganisationAs(testApp.app, staff, committee.at.id, '2026-09-16', { kind: 'RENAME', name: '街道党委', shortName: '街道党委' })
  expect(await readAll()).toEqual(issued)
  await takeStepAs(committee, sent, 'reissue', { reason: '党委更名' })
  await takeStepAs(department, sent, 'approve')
  expect(await textOf(committee, sent, 'approve')).toContain('寄回街道党委')
})
