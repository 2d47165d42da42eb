/**
 * A pass is a decision: nobody takes it on what they registered, nor for themselves; and nobody answers or judges themselves at the host.
 *
 * What members cannot do for themselves they do not do in a post either; whoever may do it instead is asked to.
 *
 * Seen to fail as it was: the town's clerk registered an absence and issued the pass for it alone, issued one to herself, and a secretary who is
 * a guest of his own branch answered his own dispute and wrote the opinion on himself.
 */
import { randomUUID } from 'node:crypto'
import { exportJWK, generateKeyPair } from 'jose'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getRegistration, listFloatTurns, putRegistration, registerMyself, takeMyStep, takeStep } from '#contract/party-life/floating'
import { getMember, putStanding } from '#contract/directory/members'
import type { BodyIn } from '#contract/operation'
import { answerDispute, disputeParticipation, getMyLedger, putOpinion } from '#contract/party-life/participations'
import { bindPass, rotateIssuerKey } from '#contract/party-life/passes'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sql } from '#platform'
import { withApproval } from '../../../test/approvals.ts'
import {
  ago,
  assigned,
  begun,
  bound,
  confirmed,
  deciding,
  departure,
  issued,
  openStory,
  registered,
  type Story,
  takenIn,
  today,
} from '../../../test/floating.ts'

let testApp: TestApp
let story: Story
let town: string

beforeAll(async () => {
  testApp = await createTestApp()
  story = await openStory(testApp)
  town = testApp.node('甲镇党委').id
})
afterAll(() => testApp.close())

const issue = (registrationId: string) => deciding(testApp, registrationId, 'ISSUE', ago(1))

test('who registered an absence does not issue the pass; another of the committee does', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const registrationId = randomUUID()
  await story.committee.call(putRegistration, { params: { organisationId: town, registrationId }, body: departure(memberId) })
  const refused = await story.committee.refusal(takeStep, issue(registrationId))
  expect(refused).toMatchObject({ code: 'SAME_PERSON' })
  const colleague = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '刘德芳' })
  expect((await story.committee.refusal(takeStep, issue(registrationId))).detail).toContain('刘德芳')
  expect(await colleague.call(takeStep, issue(registrationId))).toMatchObject({ pass: { state: 'ACTIVE' } })
})

test('nobody issues or resumes a pass of their own', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const clerk = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { memberId })
  const registrationId = await registered(story, memberId)
  expect(await clerk.refusal(takeStep, issue(registrationId))).toMatchObject({ code: 'SAME_PERSON' })
  await issued(testApp, story, registrationId)
  await story.committee.call(takeStep, deciding(testApp, registrationId, 'SUSPEND'))
  expect(await clerk.refusal(takeStep, deciding(testApp, registrationId, 'RESUME'))).toMatchObject({ code: 'SAME_PERSON' })
})

// Was: its holder, secretary of his own branch, declared himself lost and found, and reported in at a host.
test('a suspended pass is woken by its committee alone, and nobody reports in with it', async () => {
  const { secretary, committee, home, branch } = story
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const member = await testApp.signIn('MEMBER', '甲村党支部', { memberId })
  const registrationId = await registered(story, memberId)
  await issued(testApp, story, registrationId)
  await committee.call(takeStep, deciding(testApp, registrationId, 'SUSPEND'))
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
  expect(await committee.call(takeStep, deciding(testApp, registrationId, 'RESUME'))).toMatchObject({ pass: { state: 'ACTIVE' } })
  await take({ action: 'LOSE', note: '又找过' })
  expect(await take({ action: 'FIND', note: '来电' })).toMatchObject({ pass: { state: 'ACTIVE' } })
})

// Was: of three passes issued at once one stayed good that the platform took for closed, and nobody could take it back.
test('of passes issued at once the last one is the pass, and is taken back', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const registrationId = await registered(story, memberId)
  for (let n = 0; n < 5; n += 1) {
    await Promise.all([1, 2, 3].map(() => story.committee.call(takeStep, deciding(testApp, registrationId, 'ISSUE'))))
    expect(await story.committee.call(takeStep, deciding(testApp, registrationId, 'REVOKE'))).toMatchObject({ pass: { state: 'REVOKED' } })
  }
})

test('a guest who leads the branch that took them in neither answers their own dispute nor writes the opinion on themselves', async () => {
  const registrationId = await registered(story, story.memberId)
  await issued(testApp, story, registrationId)
  await takenIn(story, await bound(story.member))
  await assigned(story, registrationId)
  const leading = await testApp.signIn('BRANCH_SECRETARY', '丙村党支部', { memberId: story.memberId })
  await confirmed(story, await begun(story))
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

// Was: the pass of somebody who had been expelled stayed good, and the host made them a guest of its branch.
test('whoever is no member any more has no pass and no place at a host', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const member = await testApp.signIn('MEMBER', '甲村党支部', { memberId })
  const registrationId = await registered(story, memberId)
  await issued(testApp, story, registrationId)
  await takenIn(story, await bound(member))
  const params = { organisationId: story.home, memberId }
  const body = { stage: 'FULL', membership: 'TERMINATED', reason: '录错了' } as const
  await withApproval(story.committee, () => story.secretary.call(putStanding, { params, body }))
  await testApp.catchUp()
  await expect(assigned(story, registrationId)).rejects.toThrow('was refused')
  const seen = { params: { organisationId: story.home, registrationId } }
  expect(await story.secretary.call(getRegistration, seen)).toMatchObject({ state: 'CLOSED', pass: { state: 'REVOKED' } })
})

// Was: a secretary who went away wrote his own letter, said that he had been in touch with himself, and inspected himself on return.
test('who leads the branch is looked after by the superior, or by another who leads it', async () => {
  const small = testApp.node('乙村党支部').id
  const [memberId = ''] = await testApp.addMembers('乙村党支部', 1)
  await testApp.inside((ctx) => ctx.query(sql`update platform.post set until_day = platform.today() - 1 where node_id = ${small}`))
  const leading = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部', { memberId })
  const registrationId = randomUUID()
  const body = departure(memberId, { outOn: ago(10), expectedBackOn: today })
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
  expect(may).toEqual(['REPORT_BACK'])
  const step = taking('CERTIFY')
  await story.committee.call(takeStep, { ...step, params: { ...step.params, organisationId: town } })
  expect(await asked(story.committee)).toEqual(['NAME_CONTACT', 'RETURN'])
  const deputy = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  expect([await asked(deputy), await asked(story.committee)]).toEqual([['NAME_CONTACT', 'RETURN'], []])
  expect(await deputy.call(takeStep, taking('RETURN'))).toMatchObject({ state: 'RETURNED' })
})

// Was: the host read the registration of a stranger in another county who had used the same id, and a door let in whoever had put a copy under another's.
test('an id is one registration and one copy in the whole province', async () => {
  const { hostBranch, hostCommittee, host, branch } = story
  const people = async (home: string) => {
    const [memberId = ''] = await testApp.addMembers(home, 1)
    return { memberId, person: await testApp.signIn('MEMBER', home, { memberId }) }
  }
  const [here, there] = [await people('甲村党支部'), await people('丙村党支部')]
  const registrationId = await registered(story, here.memberId)
  const again = { params: { organisationId: branch, registrationId }, body: departure(there.memberId) }
  expect(await hostBranch.refusal(putRegistration, again)).toMatchObject({ status: 409, code: 'ID_TAKEN' })
  const { memberId: _memberId, ...own } = departure(there.memberId)
  expect(await there.person.refusal(registerMyself, { params: { registrationId }, body: own })).toMatchObject({ code: 'ID_TAKEN' })

  await issued(testApp, story, registrationId)
  const { copyId } = await bound(here.person)
  const elsewhere = randomUUID()
  await hostBranch.call(putRegistration, { ...again, params: { organisationId: branch, registrationId: elsewhere } })
  const department = await testApp.signIn('ORG_DEPARTMENT', '乙县委')
  await department.call(rotateIssuerKey, { params: { organisationId: host, keyId: randomUUID() } })
  const pass = { action: 'ISSUE' as const, on: ago(1) }
  await hostCommittee.call(takeStep, { params: { organisationId: host, registrationId: elsewhere, stepId: randomUUID() }, body: pass })
  const { x = '', y = '' } = await exportJWK((await generateKeyPair('ES256')).publicKey)
  const copied = { params: { copyId }, body: { kty: 'EC' as const, crv: 'P-256' as const, x, y } }
  expect(await there.person.refusal(bindPass, copied)).toMatchObject({ code: 'ID_TAKEN' })
})

// Was: both were opened, since neither saw the other.
test('of two who register under one id at once one is refused', async () => {
  const homes = ['甲村党支部', '丙村党支部']
  const { memberId: _memberId, ...body } = departure('')
  for (let n = 0; n < 4; n += 1) {
    const members = await Promise.all(
      homes.map(async (home) => testApp.signIn('MEMBER', home, { memberId: (await testApp.addMembers(home, 1))[0] ?? '' })),
    )
    const asked = { params: { registrationId: randomUUID() }, body }
    const answers = await Promise.all(members.map((member) => member.ask(registerMyself, asked)))
    expect(answers.map(({ status }) => status).toSorted((one, other) => one - other)).toEqual([200, 409])
  }
})
