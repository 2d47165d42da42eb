/**
 * Tests separation of duties. An officer cannot issue a pass for an absence they registered or for themselves, answer their own dispute, or
 * write their own yearly opinion. Another officer is asked to act instead.
 */
import { randomUUID } from 'node:crypto'
import { exportJWK, generateKeyPair } from 'jose'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  getRegistration,
  listFloating,
  listFloatTurns,
  putRegistration,
  registerMyself,
  takeMyStep,
  takeStep,
} from '#contract/party-life/floating'
import { getMember, putStanding } from '#contract/directory/members'
import type { BodyIn } from '#contract/operation'
import { answerDispute, disputeParticipation, getMyLedger, putOpinion, getLedger } from '#contract/party-life/participations'
import { bindPass, rotateIssuerKey } from '#contract/party-life/passes'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sql } from '#platform'
import { withApproval } from '../../../test/drivers/approvals.ts'
import {
  daysAgo,
  assignToHostBranch,
  startHostGathering,
  bindPassToPhone,
  confirmHostGathering,
  passStepRequest,
  departureBody,
  issueTestPass,
  createFloatingScenario,
  registerDeparture,
  type FloatingScenario,
  reportInAtHost,
  today,
} from '../../../test/drivers/floating.ts'
import { floatingPeopleProvider } from './projections.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let testApp: TestApp
let story: FloatingScenario
let town: string

beforeAll(async () => {
  testApp = await createTestApp()
  story = await createFloatingScenario(testApp)
  town = testApp.node('甲镇党委').id
})
afterAll(() => testApp.close())

const issue = (registrationId: string) => passStepRequest(testApp, registrationId, 'ISSUE', daysAgo(1))

test('the officer who registered an absence cannot issue its pass, but a colleague can', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const registrationId = randomUUID()
  await story.committee.call(putRegistration, { params: { organisationId: town, registrationId }, body: departureBody(memberId) })
  const refused = await story.committee.refusal(takeStep, issue(registrationId))
  expect(refused).toMatchObject({ code: 'SAME_PERSON' })
  const colleague = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '刘德芳' })
  expect((await story.committee.refusal(takeStep, issue(registrationId))).detail).toContain('刘德芳')
  expect(await colleague.call(takeStep, issue(registrationId))).toMatchObject({ pass: { state: 'ACTIVE' } })
})

test('an officer cannot issue or resume their own pass', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const clerk = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { memberId })
  const registrationId = await registerDeparture(story, memberId)
  expect(await clerk.refusal(takeStep, issue(registrationId))).toMatchObject({ code: 'SAME_PERSON' })
  await issueTestPass(testApp, story, registrationId)
  await story.committee.call(takeStep, passStepRequest(testApp, registrationId, 'SUSPEND'))
  expect(await clerk.refusal(takeStep, passStepRequest(testApp, registrationId, 'RESUME'))).toMatchObject({ code: 'SAME_PERSON' })
})

// Otherwise a branch could lift a suspension by declaring the member lost and then found.
test('only the committee can resume a pass it suspended, and a suspended pass cannot be used to report in', async () => {
  const { secretary, committee, home, branch } = story
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const member = await testApp.signIn('MEMBER', '甲村党支部', { memberId })
  const registrationId = await registerDeparture(story, memberId)
  await issueTestPass(testApp, story, registrationId)
  await committee.call(takeStep, passStepRequest(testApp, registrationId, 'SUSPEND'))
  const take = (body: Omit<BodyIn<typeof takeStep>, 'on'>) =>
    secretary.call(takeStep, { params: { organisationId: home, registrationId, stepId: randomUUID() }, body: { on: today, ...body } })
  for (const how of ['PHONE', 'VISIT', 'FAMILY'] as const) await take({ action: 'CONTACT', how })
  await take({ action: 'LOSE', note: '找过' })
  await testApp.catchUp()
  const { changes } = await secretary.call(getMember, { params: { organisationId: home, memberId } })
  expect(changes.at(-1)).toMatchObject({ kind: 'LOST_CONTACT', paper: '流动党员登记' })
  expect(await take({ action: 'FIND', note: '来电' })).toMatchObject({ state: 'MOVED', pass: { state: 'SUSPENDED' } })
  const reporting = { params: { registrationId, stepId: randomUUID() }, body: { action: 'REPORT_IN' as const, on: today, hostId: branch } }
  expect(await member.refusal(takeMyStep, reporting)).toMatchObject({ code: 'WRONG_STATE' })
  expect(await committee.call(takeStep, passStepRequest(testApp, registrationId, 'RESUME'))).toMatchObject({ pass: { state: 'ACTIVE' } })
  await take({ action: 'LOSE', note: '又找过' })
  expect(await take({ action: 'FIND', note: '来电' })).toMatchObject({ pass: { state: 'ACTIVE' } })
})

test('after concurrent issues only the last pass is active, and it can be revoked', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const registrationId = await registerDeparture(story, memberId)
  for (let n = 0; n < 5; n += 1) {
    await Promise.all([1, 2, 3].map(() => story.committee.call(takeStep, passStepRequest(testApp, registrationId, 'ISSUE'))))
    expect(await story.committee.call(takeStep, passStepRequest(testApp, registrationId, 'REVOKE'))).toMatchObject({
      pass: { state: 'REVOKED' },
    })
  }
})

test('a guest who is secretary of the host branch cannot answer their own dispute or write their own opinion', async () => {
  const registrationId = await registerDeparture(story, story.memberId)
  await issueTestPass(testApp, story, registrationId)
  await reportInAtHost(story, await bindPassToPhone(story.member))
  await assignToHostBranch(story, registrationId)
  const leading = await testApp.signIn('BRANCH_SECRETARY', '丙村党支部', { memberId: story.memberId })
  await confirmHostGathering(story, await startHostGathering(story))
  await testApp.catchUp()
  const year = Number(today.slice(0, 4))
  const { participations } = await story.member.call(getMyLedger, { params: { year } })
  const participationId = participations[0]?.id ?? ''
  await story.member.call(disputeParticipation, { params: { participationId }, body: { text: '我在场' } })
  const answer = { params: { organisationId: story.branch, participationId }, body: { outcome: 'CORRECTED' as const, text: '在场' } }
  expect(await leading.refusal(answerDispute, answer)).toMatchObject({ code: 'SAME_PERSON' })
  const opinion = { params: { organisationId: story.branch, registrationId, year }, body: { text: '优秀' } }
  expect(await leading.refusal(putOpinion, opinion)).toMatchObject({ code: 'SAME_PERSON' })
  expect(await story.hostBranch.call(answerDispute, answer)).toMatchObject({ attendance: 'PRESENT' })
})

test("the host's opinion does not overwrite a colleague's", async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const registrationId = await registerDeparture(story, memberId)
  await issueTestPass(testApp, story, registrationId)
  await reportInAtHost(story, await bindPassToPhone(await testApp.signIn('MEMBER', '甲村党支部', { memberId })))
  await assignToHostBranch(story, registrationId)
  const params = { organisationId: story.branch, registrationId, year: Number(today.slice(0, 4)) }
  await expectNoLostUpdate({
    readVersion: async () => (await story.hostBranch.call(getLedger, { params })).opinionVersion,
    save: (which, version) => story.hostBranch.ask(putOpinion, { params, body: { text: `意见${which}`, version } }),
  })
})

test('a hosted member stays excused at home when the pass is suspended, resumed or revoked', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const registrationId = await registerDeparture(story, memberId)
  await issueTestPass(testApp, story, registrationId)
  await reportInAtHost(story, await bindPassToPhone(await testApp.signIn('MEMBER', '甲村党支部', { memberId })))
  for (const action of ['SUSPEND', 'RESUME', 'REVOKE'] as const) {
    await story.committee.call(takeStep, passStepRequest(testApp, registrationId, action))
    expect(await testApp.inside((ctx) => floatingPeopleProvider.awayFrom(ctx, testApp.node('甲村党支部'), today))).toContain(memberId)
  }
})

test('the area filter matches a destination and the areas that contain it, but not its neighbours', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const id = await registerDeparture(story, memberId, { destination: { areaCode: '532531', place: '工地', unit: '公司', fixed: false } })
  const matching: string[] = []
  for (const areaCode of ['532530', '532530000000', '500000', '532531', '532531000000', '532500', '530000']) {
    const { items } = await story.secretary.call(listFloating, { params: { organisationId: story.home }, query: { areaCode } })
    if (items.some((item) => item.id === id)) matching.push(areaCode)
  }
  expect(matching).toEqual(['532531', '532531000000', '532500', '530000'])
})

test('ending a membership revokes the pass and closes the registration', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const member = await testApp.signIn('MEMBER', '甲村党支部', { memberId })
  const registrationId = await registerDeparture(story, memberId)
  await issueTestPass(testApp, story, registrationId)
  await reportInAtHost(story, await bindPassToPhone(member))
  const params = { organisationId: story.home, memberId }
  const body = { stage: 'FULL', membership: 'TERMINATED', reason: '录错了' } as const
  await withApproval(story.committee, () => story.secretary.call(putStanding, { params, body }))
  await testApp.catchUp()
  await expect(assignToHostBranch(story, registrationId)).rejects.toThrow('was refused')
  const seen = { params: { organisationId: story.home, registrationId } }
  expect(await story.secretary.call(getRegistration, seen)).toMatchObject({ state: 'CLOSED', pass: { state: 'REVOKED' } })
})

test("a secretary's own absence is handled by another secretary of the branch, or else by the superior", async () => {
  const small = testApp.node('乙村党支部').id
  const [memberId = ''] = await testApp.addMembers('乙村党支部', 1)
  await testApp.inside((ctx) => ctx.query(sql`update platform.post set until_day = platform.today() - 1 where node_id = ${small}`))
  const leading = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部', { memberId })
  const registrationId = randomUUID()
  const body = departureBody(memberId, { outOn: daysAgo(10), expectedBackOn: today })
  await leading.call(putRegistration, { params: { organisationId: small, registrationId }, body })
  const asked = async (person: Person) =>
    (await person.call(listFloatTurns)).items
      .filter(({ people }) => people.some((one) => one.registrationId === registrationId))
      .map(({ turn }) => turn)
  const taking = (action: 'CERTIFY' | 'CONTACT' | 'RETURN') => ({
    params: { organisationId: small, registrationId, stepId: randomUUID() },
    body: { action, on: today, how: 'TALK' as const },
  })
  expect(await asked(leading)).toEqual([])
  expect(await asked(story.committee)).toEqual(['CERTIFY', 'NAME_CONTACT', 'RETURN'])
  for (const action of ['CERTIFY', 'CONTACT', 'RETURN'] as const)
    expect(await leading.refusal(takeStep, taking(action))).toMatchObject({
      code: 'SAME_PERSON',
      detail: expect.stringContaining('甲镇党委'),
    })
  const { may } = await leading.call(getRegistration, { params: { organisationId: small, registrationId } })
  expect(may).toEqual(['REPORT_OUTSIDE', 'REPORT_BACK'])
  const step = taking('CERTIFY')
  await story.committee.call(takeStep, { ...step, params: { ...step.params, organisationId: town } })
  expect(await asked(story.committee)).toEqual(['NAME_CONTACT', 'RETURN'])
  const deputy = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  expect([await asked(deputy), await asked(story.committee)]).toEqual([['NAME_CONTACT', 'RETURN'], []])
  expect(await deputy.call(takeStep, taking('RETURN'))).toMatchObject({ state: 'RETURNED' })
})

// Ids are looked up across counties, so a duplicate would expose another member's registration or pass.
test('registration ids and copy ids are unique across the province', async () => {
  const { hostBranch, hostCommittee, host, branch } = story
  const people = async (home: string) => {
    const [memberId = ''] = await testApp.addMembers(home, 1)
    return { memberId, person: await testApp.signIn('MEMBER', home, { memberId }) }
  }
  const [here, there] = [await people('甲村党支部'), await people('丙村党支部')]
  const registrationId = await registerDeparture(story, here.memberId)
  const again = { params: { organisationId: branch, registrationId }, body: departureBody(there.memberId) }
  expect(await hostBranch.refusal(putRegistration, again)).toMatchObject({ status: 409, code: 'ID_TAKEN' })
  const { memberId: _memberId, ...own } = departureBody(there.memberId)
  expect(await there.person.refusal(registerMyself, { params: { registrationId }, body: own })).toMatchObject({ code: 'ID_TAKEN' })

  await issueTestPass(testApp, story, registrationId)
  const { copyId } = await bindPassToPhone(here.person)
  const elsewhere = randomUUID()
  await hostBranch.call(putRegistration, { ...again, params: { organisationId: branch, registrationId: elsewhere } })
  const department = await testApp.signIn('ORG_DEPARTMENT', '乙县委')
  await department.call(rotateIssuerKey, { params: { organisationId: host, keyId: randomUUID() } })
  const pass = { action: 'ISSUE' as const, on: daysAgo(1) }
  await hostCommittee.call(takeStep, { params: { organisationId: host, registrationId: elsewhere, stepId: randomUUID() }, body: pass })
  const { x = '', y = '' } = await exportJWK((await generateKeyPair('ES256')).publicKey)
  const copied = { params: { copyId }, body: { kty: 'EC' as const, crv: 'P-256' as const, x, y } }
  expect(await there.person.refusal(bindPass, copied)).toMatchObject({ code: 'ID_TAKEN' })
})

test('of two concurrent registrations with the same id, one is rejected', async () => {
  const homes = ['甲村党支部', '丙村党支部']
  const { memberId: _memberId, ...body } = departureBody('')
  for (let n = 0; n < 4; n += 1) {
    const members = await Promise.all(
      homes.map(async (home) => testApp.signIn('MEMBER', home, { memberId: (await testApp.addMembers(home, 1))[0] ?? '' })),
    )
    const asked = { params: { registrationId: randomUUID() }, body }
    const answers = await Promise.all(members.map((member) => member.ask(registerMyself, asked)))
    expect(answers.map(({ status }) => status).toSorted((one, other) => one - other)).toEqual([200, 409])
  }
})
