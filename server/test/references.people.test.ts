/** A death or an erasure reaches every record that declares a reference to the person. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { getCase, getMyCase, openMyCase } from '#contract/core/cases'
import { getCertificate, takeBackCertificate } from '#contract/core/certificates'
import { listMembers, putMember } from '#contract/directory/members'
import { me } from '#contract/portal/identity'
import { grantPost } from '#contract/portal/posts'
import { listNotifications } from '#contract/portal/notifications'
import { answerPrivacyRequest, putPrivacyRequest } from '#contract/portal/privacy'
import { claimWish } from '#contract/public-services/partnerships'
import { changeMemberStatus } from '#modules/directory/members'
import { isAffectedByDeathSql, listPersonRules, notifyAll, sql, startBackfill, onBehalfOf } from '#platform'
import { addDays, checkCharacter, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { putChange } from '#contract/directory/organisations'
import { listAgreements } from '#contract/portal/agreements'
import type { Role } from '#contract/roles'
import { checkPostProposals } from '#modules/portal/identity'
import { createCaseWithHistory } from '#modules/core/cases'
import { recordDeath } from './drivers/departures.ts'
import { insertAnyRow } from './fixtures/anyRow.ts'
import { type Desk, deskAt, deskOf, nodeAnswer, seedOffices } from './fixtures/offices.ts'
import { runJobToEnd, runQueuedJobs } from './harness/passTime.ts'
import { smallTree } from './harness/tree.ts'
import { memberBody } from './drivers/membership.ts'
import { transactAsOwner } from '../archive/installation.ts'
import { withApproval } from './drivers/approvals.ts'

const [county, town, village] = ['532530', '532530102000', '532530102201']
const today = dayOf(new Date())
const spareBranches = [1, 2, 3, 4].map((n) => ({
  name: `第${n}党支部`,
  kind: 'BRANCH' as const,
  above: '甲镇党委',
  county,
  areaCode: village,
}))
let testApp: TestApp
let clerk: Desk, chief: Desk, station: Desk, community: Desk, secretary: Desk, housing: Desk

beforeAll(async () => {
  // The placeholder rows emit no events, so the counters do not match them.
  testApp = await createTestApp(
    [...smallTree, { name: '社区党委', kind: 'GRASSROOTS_COMMITTEE', above: '甲县委', county, areaCode: village }, ...spareBranches],
    {
      spoilt: true,
    },
  )
  await seedOffices(testApp)
  clerk = await deskAt(testApp, '罗窗口', town)
  chief = await deskAt(testApp, '镇主任', town, undefined, 'AGENCY_HEAD')
  station = await deskAt(testApp, '普代办', village)
  housing = await deskAt(testApp, '赵住建', `${county}000000`, 'HOUSING')
  community = deskOf(await testApp.signIn('COMMITTEE_ADMIN', '社区党委'), testApp.node('社区党委').id)
  secretary = deskOf(await testApp.signIn('BRANCH_SECRETARY', '甲村党支部'), testApp.node('甲村党支部').id)
})
afterAll(() => testApp.close())

let count = 0
function nextIdentity(name: string) {
  count += 1
  const digits = `53000019410102${String(2 * count + 1).padStart(3, '0')}`
  return { name, identityNumber: `${digits}${checkCharacter(digits)}`, phone: '' }
}
type Identity = ReturnType<typeof nextIdentity>

async function addMember(name: string, branch = '甲村党支部', officer = secretary) {
  const [identity, memberId] = [nextIdentity(name), randomUUID()]
  const body = memberBody({ name, identityNumber: identity.identityNumber, bornOn: '1941-01-02' })
  await officer.person.call(putMember, { params: { organisationId: testApp.node(branch).id, memberId }, body })
  return { identity, memberId, person: await testApp.signIn('MEMBER', branch, { name, memberId }) }
}

async function settle(): Promise<void> {
  await testApp.catchUp()
  for (const module of ['persons', 'cases', 'certificates']) await runQueuedJobs(testApp.app, `${module}.applyDeath`)
  for (const name of ['persons.refreshFollowUps', 'identity.recheckApprovals']) await runQueuedJobs(testApp.app, name)
  await testApp.catchUp()
}

async function dieAsMember(memberId: string): Promise<void> {
  await recordDeath(testApp, testApp.node('甲村党支部'), memberId)
  await settle()
}

async function certifyDeath(deceased: Identity): Promise<string> {
  const answers = { applicant: nextIdentity('李大山'), deceased, diedOn: today, delivery: 'ELECTRONIC' }
  const caseId = await station.open('service.death-certificate', answers, village)
  await clerk.take(caseId, 'accept')
  await clerk.take(caseId, 'examine', { fits: true })
  await chief.take(caseId, 'grant')
  await settle()
  return caseId
}

const apply = async (person: Person, procedure: string, answers: Record<string, unknown>, areaCode?: string) =>
  (
    await person.call(openMyCase, {
      params: { caseId: randomUUID() },
      body: { procedure, version: 1, answers, ...(areaCode && { areaCode }) },
    })
  ).id

async function publishWish(person: Person): Promise<string> {
  const what = '想要一盏台灯'
  const answers = { community: await nodeAnswer(testApp, community.organisationId), what, contact: '李老根', phone: '19900008801' }
  const caseId = await apply(person, 'wish', answers)
  await community.take(caseId, 'publish', { what, kind: 'GOODS' })
  return caseId
}

const claimOf = (caseId: string) => ({ params: { organisationId: housing.organisationId, caseId, claimId: randomUUID() } })
const read = ({ person, organisationId }: Desk, caseId: string) => person.call(getCase, { params: { organisationId, caseId } })
const readCard = async (caseId: string) =>
  (await clerk.person.call(getCertificate, { params: { organisationId: clerk.organisationId, caseId } })).certificate
const inbox = async (person: Person) => (await person.call(listNotifications, { query: {} })).items.map(({ title }) => title.zh)
const deathTasks = async (desk: Desk) => (await desk.waiting()).filter((title) => title.includes('去世'))

describe.each([
  ['the branch', ({ memberId }: { memberId: string; identity: Identity }) => dieAsMember(memberId)],
  ['an agency', ({ identity }: { memberId: string; identity: Identity }) => certifyDeath(identity)],
])('when %s records a death', (_source, die) => {
  test('the wish ends, the card is cancelled, and the account hears nothing', async () => {
    const member = await addMember('李老根')
    const [open, claimed] = [await publishWish(member.person), await publishWish(member.person)]
    await housing.person.call(claimWish, claimOf(claimed))
    const card = await clerk.open('senior-card', { person: member.identity }, village)
    await testApp.catchUp()
    const before = await inbox(member.person)

    await die(member)

    expect([(await read(community, open)).state, (await read(community, claimed)).state]).toEqual(['DROPPED', 'DROPPED'])
    expect((await housing.person.ask(claimWish, claimOf(open))).status).toBeGreaterThanOrEqual(400)
    expect(await inbox(housing.person)).toContainEqual(expect.stringMatching(/微心愿.*申请人已去世/))
    expect(await readCard(card)).toMatchObject({ state: 'TAKEN_BACK', changes: [{ reason: '持证人已去世，证照注销。' }] })
    expect((await inbox(member.person)).filter((title) => !before.includes(title))).toEqual([])
  })

  test('a booking and a mandate end', async () => {
    const member = await addMember('李老根')
    const booking = { who: '李老根', first: true, day: addDays(today, 1), half: 'MORNING' }
    const visit = await apply(member.person, 'appointment', { ...booking, station: await nodeAnswer(testApp, station.organisationId) })
    const mandate = { applicant: member.identity, matters: ['CIVIL_AFFAIRS'], until: addDays(today, 60), house: '上塘9号' }
    const mandateId = await station.open('mandate', mandate, village)
    await die(member)
    expect([(await read(station, visit)).state, (await read(station, mandateId)).state]).toEqual(['WITHDRAWN', 'ENDED'])
  })

  test('an application stays open, and its office has a warning and a task until it decides', async () => {
    const member = await addMember('李老根')
    const caseId = await apply(member.person, 'service.residence-proof', { applicant: member.identity, purpose: '领补贴' }, village)
    await die(member)
    expect((await read(station, caseId)).warnings).toEqual([
      expect.objectContaining({ zh: expect.stringMatching(/申请人已(登记去世|有身后事)/) }),
    ])
    expect((await member.person.call(getMyCase, { params: { caseId } })).warnings).toEqual([])
    expect(await deathTasks(station)).toEqual([expect.stringContaining('当事人已登记去世')])
    expect(await station.refused(caseId, 'issue')).toMatch(/去世|身后事/)
    await station.take(caseId, 'distinguish', { difference: '继承人办理公证需要' })
    await station.take(caseId, 'issue')
    expect(await deathTasks(station)).toEqual([])
  })
})

test('a case about a member has a warning and a task when only an agency has recorded the death', async () => {
  const { identity, memberId } = await addMember('李有根')
  const step = { on: today, byName: '白云芬', nodeId: secretary.organisationId, accountId: null }
  const rows = [{ ...step, id: randomUUID(), step: 'open', side: 'clerk', answers: { member: { memberId, name: '李有根' } } }]
  const organisation = testApp.node('甲村党支部')
  const { id, number } = await testApp.inside((ctx) =>
    createCaseWithHistory(ctx, testApp.app.services, { id: randomUUID(), organisation, procedure: 'dues-relief', rows }),
  )
  await certifyDeath(identity)
  expect((await read(secretary, id)).warnings).toEqual([expect.objectContaining({ zh: expect.stringMatching(/^李有根已有身后事/) })])
  expect(await deathTasks(secretary)).toContainEqual(expect.stringContaining(number.slice(-4)))
})

test('the death of a relative who applied does not cancel the card that they applied for', async () => {
  const son = await addMember('李大山')
  const card = await apply(son.person, 'senior-card', { person: nextIdentity('李老根') }, village)
  await dieAsMember(son.memberId)
  expect(await readCard(card)).toMatchObject({ state: 'VALID' })
})

test('an account without a member record is found by the number that its holder gave in their own name', async () => {
  const [identity, person] = [nextIdentity('白阿婆'), await testApp.signIn('GROUP_LEADER', '丙村党支部', { name: '白阿婆' })]
  await apply(person, 'senior-card', { person: identity }, village)
  const wish = await publishWish(person)
  const admin = deskOf(await testApp.signIn('SECURITY_ADMIN', '省委'), testApp.node('省委').id)
  await certifyDeath(identity)
  expect((await read(community, wish)).state).toBe('DROPPED')
  expect(await deathTasks(admin)).toEqual(['白阿婆已登记去世，其岗位尚未终止'])
})

test('a dead secretary cannot act or get another post, and the committee gets the task', async () => {
  const [branch, identity, memberId] = [testApp.node('乙村党支部'), nextIdentity('盘金安'), randomUUID()]
  const committee = deskOf(await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委'), testApp.node('甲镇党委').id)
  const body = memberBody({ name: '盘金安', identityNumber: identity.identityNumber, bornOn: '1941-01-02' })
  await committee.person.call(putMember, { params: { organisationId: branch.id, memberId }, body })
  const officer = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '盘金安', memberId })
  const roster = { params: { organisationId: branch.id }, query: {} }
  await officer.call(listMembers, roster)
  await certifyDeath(identity)
  testApp.app.services.forget(officer.accountId)

  expect(await officer.refusal(listMembers, roster)).toMatchObject({ code: 'STAFF_SIGN_IN_NEEDED' })
  expect(await officer.call(me)).toMatchObject({ staffSignIn: { step: 'suspended', isDeceased: true } })
  expect(await deathTasks(committee)).toEqual(['核实盘金安是否已去世'])
  const phone = await testApp.inside((ctx) => testApp.app.services.identity.phoneOf(ctx, officer.accountId))
  const post = { name: '盘金安', phone, role: 'COMMITTEE_ADMIN' as const, from: today, until: null }
  const admin = await testApp.signIn('SECURITY_ADMIN', '省委')
  const params = { organisationId: committee.organisationId, postId: randomUUID() }
  expect(JSON.stringify(await admin.refusal(grantPost, { params, body: post }))).toContain('已登记去世')
})

test('a dead member who never had an account gets no post', async () => {
  const [identity, phone, { organisationId }] = [nextIdentity('邓有才'), '19900008811', secretary]
  const member = memberBody({ name: '邓有才', identityNumber: identity.identityNumber, bornOn: '1941-01-02', phone })
  await secretary.person.call(putMember, { params: { organisationId, memberId: randomUUID() }, body: member })
  await certifyDeath(identity)
  const admin = await testApp.signIn('SECURITY_ADMIN', '省委')
  const body = { name: '邓有才', phone, role: 'RECORDER' as const, from: today, until: null }
  expect(JSON.stringify(await admin.refusal(grantPost, { params: { organisationId, postId: randomUUID() }, body }))).toContain('已登记去世')
})

test('an account that is opened after the death is marked, and no way of granting gives it a post', async () => {
  const [identity, phone, memberId, { organisationId }] = [nextIdentity('邓有福'), '19900008812', randomUUID(), secretary]
  const body = memberBody({ name: '邓有福', identityNumber: identity.identityNumber, bornOn: '1941-01-02', phone })
  await secretary.person.call(putMember, { params: { organisationId, memberId }, body })
  await certifyDeath(identity)
  const { services } = testApp.app
  const accountId = await testApp.inside(async (ctx) => {
    const id = await services.identity.ensureAccount(ctx, { id: randomUUID(), name: '邓有福', phone, subjectId: memberId })
    await services.identity.putPost(ctx, { accountId: id, role: 'MEMBER', nodeId: organisationId })
    return id
  })
  const post = { accountId, role: 'RECORDER' as const, nodeId: organisationId }
  await expect(testApp.inside((ctx) => services.identity.putPost(ctx, post))).rejects.toMatchObject({ code: 'INVALID' })
  const proposal = { node: testApp.node('甲村党支部'), role: post.role, name: '邓有福', phone }
  const caller = onBehalfOf(
    { id: randomUUID() },
    { id: randomUUID(), role: 'SECURITY_ADMIN', node: testApp.node('省委'), from: today, until: null },
  )
  const [result] = await testApp.inside((ctx) => ctx.as(caller, (part) => checkPostProposals(part, services, [proposal])))
  expect(result).toMatchObject({ outcome: 'failed', message: { zh: expect.stringContaining('已登记去世') } })
  await settle()
  expect(await testApp.inside((ctx) => ctx.get(sql`select is_deceased from platform.account where id = ${accountId}`))).toEqual({
    isDeceased: true,
  })
})

test('a member who is entered after their death is found the next night', async () => {
  const identity = nextIdentity('邓有禄')
  await certifyDeath(identity)
  const body = memberBody({ name: '邓有禄', identityNumber: identity.identityNumber, bornOn: '1941-01-02' })
  await secretary.person.call(putMember, { params: { organisationId: secretary.organisationId, memberId: randomUUID() }, body })
  await runJobToEnd(testApp.app, 'persons.refreshFollowUps')
  expect(await deathTasks(secretary)).toContain('核实邓有禄是否已去世')
})

test('a waiting request for a post ends when its holder dies', async () => {
  const { identity, person } = await addMember('邓有寿')
  const phone = await testApp.inside((ctx) => testApp.app.services.identity.phoneOf(ctx, person.accountId))
  const admin = await testApp.signIn('SECURITY_ADMIN', '省委')
  const body = { name: '邓有寿', phone, role: 'COMMITTEE_ADMIN' as const, from: today, until: null }
  const params = { organisationId: testApp.node('甲镇党委').id, postId: randomUUID() }
  expect(await admin.refusal(grantPost, { params, body })).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  await certifyDeath(identity)
  expect((await admin.call(listAgreements)).mine).toMatchObject([{ state: 'REFUSED', reason: expect.stringContaining('已登记去世') }])
})

describe('the task to check a death', () => {
  const deskIn = async (role: Role, name: string, who = {}) => deskOf(await testApp.signIn(role, name, who), testApp.node(name).id)

  test('goes to the successor of a merged branch at once', async () => {
    const [former, successor] = [await deskIn('BRANCH_SECRETARY', '第1党支部'), await deskIn('BRANCH_SECRETARY', '第2党支部')]
    await certifyDeath((await addMember('盘有才', '第1党支部', former)).identity)
    await endBranch('第1党支部', { kind: 'MERGE', into: successor.organisationId })
    expect(await deathTasks(successor)).toEqual(['核实盘有才是否已去世'])
  })

  test('goes to the superior at once when the last officer dies too', async () => {
    const committee = await deskIn('COMMITTEE_ADMIN', '甲镇党委')
    const [member, officer] = [await addMember('盘有德', '第3党支部', committee), await addMember('盘书记', '第3党支部', committee)]
    const post = { accountId: officer.person.accountId, role: 'BRANCH_SECRETARY' as const, nodeId: testApp.node('第3党支部').id }
    await testApp.inside((ctx) => testApp.app.services.identity.putPost(ctx, post))
    await certifyDeath(member.identity)
    expect(await deathTasks(committee)).not.toContain('核实盘有德是否已去世')
    await certifyDeath(officer.identity)
    expect(await deathTasks(committee)).toContain('核实盘有德是否已去世')
  })
})

async function endBranch(name: string, change: { kind: 'MERGE'; into: string } | { kind: 'DISSOLVE' }): Promise<void> {
  const [author, approver] = [await testApp.signIn('ORG_DEPARTMENT', '省委'), await testApp.signIn('APPROVER', '省委')]
  const body = { documentNo: `组${name}号`, decidedOn: today, effectiveOn: today, change }
  const params = { organisationId: testApp.node(name).id, changeId: randomUUID() }
  await withApproval(approver, () => author.call(putChange, { params, body }))
  await settle()
}

test('a wish that a dissolved branch had claimed waits for its superior alone, however often it is checked', async () => {
  const wish = await publishWish((await addMember('李老根')).person)
  await housing.person.call(claimWish, claimOf(wish))
  const branch = testApp.node('第4党支部')
  // A branch can claim only under an agreement with the community, which this test does not need.
  await testApp.inside((ctx) =>
    ctx.query(
      sql`update cases.turn set node_id = ${branch.id}, path = ${branch.path} where case_id = ${wish} and done_on is null and side = 'unit'`,
    ),
  )
  await endBranch('第4党支部', { kind: 'DISSOLVE' })
  for (let round = 0; round < 3; round++) {
    await testApp.inside((ctx) => ctx.query(sql`update cases.case set look_on = ${today} where id = ${wish}`))
    await runJobToEnd(testApp.app, 'cases.keepTime')
  }
  const pending = await testApp.inside((ctx) => ctx.query(sql`select node_id from cases.turn where case_id = ${wish} and done_on is null`))
  expect(pending).toEqual([{ nodeId: testApp.node('甲镇党委').id }])
})

test('closing an account withdraws its wish, its home visit and its mandate, as the request says', async () => {
  const { person, identity } = await addMember('李老根')
  const mandate = { applicant: identity, matters: ['CIVIL_AFFAIRS'], until: addDays(today, 60), house: '上塘9号' }
  const ids = [
    await publishWish(person),
    await apply(person, 'mandate', mandate, village),
    await apply(person, 'home-visit', { who: '李老根', house: '上塘9号', what: '办理社保卡' }, village),
  ]
  const params = { requestId: randomUUID() }
  const { outcome } = await person.call(putPrivacyRequest, { params, body: { kind: 'CLOSE_ACCOUNT', details: '' } })
  expect(outcome?.kept.filter(({ why }) => why.zh.includes('自动撤回'))).toHaveLength(3)
  await (await testApp.signIn('SECURITY_ADMIN', '省委')).call(answerPrivacyRequest, { params, body: { state: 'DONE', reply: '已注销' } })
  expect((await housing.person.ask(claimWish, claimOf(ids[0] ?? ''))).status).toBeGreaterThanOrEqual(400)
  const open = await testApp.inside((ctx) => ctx.query(sql`select from cases.case where id = any(${ids}::uuid[]) and closed_on is null`))
  expect(open).toEqual([])
})

describe('a wrong record', () => {
  const isReached = async ({ accountId }: Person) => {
    const words = { zh: '通知', en: 'Notice' }
    const notice = { kind: 'cases.moved', title: words, body: words, because: words, href: '/', once: randomUUID() }
    return (await testApp.inside((ctx) => notifyAll(ctx, [accountId], notice))) === 1
  }

  test('of an agency gives the branch a task, until the certificate is revoked', async () => {
    const { identity, person } = await addMember('盘文亮')
    const caseId = await certifyDeath(identity)
    expect([await deathTasks(secretary), await isReached(person)]).toEqual([expect.arrayContaining(['核实盘文亮是否已去世']), false])
    const params = { organisationId: chief.organisationId, caseId, actId: randomUUID() }
    await chief.person.call(takeBackCertificate, { params, body: { reason: '身份证号有误' } })
    await settle()
    expect(await deathTasks(secretary)).not.toContain('核实盘文亮是否已去世')
    expect(await isReached(person)).toBe(true)
  })

  test('of the branch is withdrawn when the membership is restored, unless an agency has one too', async () => {
    const [first, second] = [await addMember('陶文'), await addMember('陶武')]
    await certifyDeath(second.identity)
    for (const { memberId } of [first, second]) {
      await dieAsMember(memberId)
      const decision = { kind: 'CORRECTED_IN', on: today, paper: '' } as const
      await testApp.inside((ctx) => changeMemberStatus(ctx, testApp.app.services, county, memberId, decision))
    }
    expect([await isReached(first.person), await isReached(second.person)]).toEqual([true, false])
  })
})

test('an upgrade applies the deaths that earlier releases recorded', async () => {
  const members = [await addMember('陶文'), await addMember('陶武')] as const
  const cards = await Promise.all(members.map(({ identity }) => clerk.open('senior-card', { person: identity }, village)))
  await recordDeath(testApp, testApp.node('甲村党支部'), members[0].memberId)
  await testApp.inside((ctx) => ctx.query(sql`delete from persons.death`))
  await certifyDeath(members[1].identity)
  await testApp.inside(async (ctx) => {
    await ctx.query(sql`delete from persons.death`)
    await ctx.query(sql`delete from certificates.edition where case_id = ${cards[1]}`)
    for (const name of ['members.deaths', 'services.deaths']) await startBackfill(ctx, name)
  })
  const listStates = () => Promise.all(cards.map(async (id) => (await readCard(id))?.state))
  expect(await listStates()).toEqual(['VALID', 'VALID'])
  await runJobToEnd(testApp.app, 'platform.backfill')
  await settle()
  expect(await listStates()).toEqual(['TAKEN_BACK', 'TAKEN_BACK'])
})

describe('on data with a live row for every rule', () => {
  test('a death ends each row or gives its handler a task @main:persons', async () => {
    const member = await addMember('李老根')
    await testApp.inside((ctx) =>
      testApp.app.services.identity.putPost(ctx, {
        accountId: member.person.accountId,
        role: 'RECORDER',
        nodeId: secretary.organisationId,
      }),
    )
    await publishWish(member.person)
    await apply(member.person, 'service.residence-proof', { applicant: member.identity, purpose: '领补贴' }, village)
    await testApp.catchUp()
    const countLive = () =>
      testApp.inside(async (ctx) => {
        const { personId } = await ctx.get(
          sql<{ personId: string }>`select person_id from platform.account where id = ${member.person.accountId}`,
        )
        const identityHash = testApp.app.services.secrets.lookup('identity', member.identity.identityNumber)
        const death = { id: member.memberId, ids: [member.memberId, member.person.accountId, personId], identityHash, recordedOn: today }
        const counts: Record<string, number> = {}
        // A rule without `isLive` looks into each row itself, as the one for certificates does.
        for (const target of listPersonRules(ctx, 'died').filter(({ rule }) => rule.isLive !== undefined)) {
          const rows = await ctx.query(sql`
            select from ${sql.table(target.table)} t where ${isAffectedByDeathSql(target, death)}
              and not exists (select from persons.follow_up where record_id = t.id)`)
          counts[`${target.table}.${target.column} ${target.rule.policy}`] = rows.length
        }
        return Object.entries(counts)
      })
    expect(
      (await countLive()).filter(([, rows]) => rows === 0),
      'give the member a row for this rule',
    ).toEqual([])
    await certifyDeath(member.identity)
    expect((await countLive()).filter(([, rows]) => rows > 0)).toEqual([])
  })

  test('closing an account deletes each of its own rows, and no other person’s', async () => {
    const [closed, other] = [await addMember('李老根'), await addMember('李大山')]
    const rules = listPersonRules(testApp.app.services, 'erased')
    const ownerOf = ({ memberId, person }: typeof closed, column: string) => (column === 'member_id' ? memberId : person.accountId)
    await transactAsOwner(testApp, 'write', async (ctx) => {
      // The rows are placeholders, without the records that their foreign keys name.
      await ctx.query(sql`set local session_replication_role = replica`)
      for (const owner of [closed, other])
        for (const { table, column } of rules)
          await insertAnyRow(ctx, table, {
            [column]: ownerOf(owner, column),
            county,
            because: { zh: '原因', en: 'Reason' },
            title: { zh: '通知', en: 'Notice' },
          })
    })
    const listTablesOf = (owner: typeof closed) =>
      testApp.inside(async (ctx) => {
        const found: string[] = []
        for (const { table, column } of rules)
          if (await ctx.find(sql`select from ${sql.table(table)} where ${sql.ref(column)} = ${ownerOf(owner, column)}`)) found.push(table)
        return found
      })
    const params = { requestId: randomUUID() }
    await closed.person.call(putPrivacyRequest, { params, body: { kind: 'CLOSE_ACCOUNT', details: '' } })
    await (await testApp.signIn('SECURITY_ADMIN', '省委')).call(answerPrivacyRequest, { params, body: { state: 'DONE', reply: '已注销' } })
    expect([await listTablesOf(closed), await listTablesOf(other)]).toEqual([[], rules.map(({ table }) => table)])
  })
})
