/** Tests voiding change documents. server/test/references.test.ts checks the undo of every declared rule. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { putGroup } from '#contract/directory/groups'
import { getMember, putMember } from '#contract/directory/members'
import { getOrganisation, listChanges, putChange } from '#contract/directory/organisations'
import { previewVoidChange, voidChange } from '#contract/directory/organisationVoiding'
import type { BodyIn } from '#contract/operation'
import * as exemptions from '#contract/party-life/exemptions'
import { listNotifications } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import { rosterOf } from '#modules/directory/members'
import { type Node, setClock, sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { correctChange, recordStatusChange, settleMemberChanges } from '../../../test/drivers/corrections.ts'
import { addDuesEntry, appointDuesClerks, assessDues, collectDues, fetchDuesLedger } from '../../../test/drivers/dues.ts'
import { holdThemeDay } from '../../../test/drivers/gathering.ts'
import { memberBody } from '../../../test/drivers/membership.ts'
import { fetchYearBalance, lockYear } from '../../../test/drivers/statistics.ts'
import { deskOf } from '../../../test/fixtures/offices.ts'
import { smallTree } from '../../../test/harness/tree.ts'
import { carryOutChange } from './change.ts'
import { getDemoActor } from './demo/actor.ts'
import { findNode } from './nodes.ts'
import { seatsOf } from './terms.ts'

type Change = BodyIn<typeof putChange>['change']

const [today, county] = ['2027-01-10', '532530']
const unusedNames = Array.from({ length: 24 }, (_, n) => `第${n}党支部`)
let testApp: TestApp
let admin: Person
let department: Person
let approver: Person

beforeAll(async () => {
  testApp = await createTestApp([
    ...smallTree,
    ...['邻镇党委', '锁镇党委', '另锁镇党委'].map((name) => ({ name, kind: 'GRASSROOTS_COMMITTEE' as const, above: '甲县委', county })),
    ...unusedNames.map((name) => ({ name, kind: 'BRANCH' as const, above: '甲镇党委', county })),
    ...['锁一党支部', '锁二党支部'].map((name) => ({ name, kind: 'BRANCH' as const, above: '锁镇党委', county })),
  ])
  setClock(new Date(`${today}T12:00:00+08:00`))
  admin = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  department = await testApp.signIn('ORG_DEPARTMENT', '甲县委', { name: '周组织' })
  approver = await testApp.signIn('ORG_DEPARTMENT', '省委')
})
afterAll(() => testApp.close())

/** Takes an unused branch, and registers these members. */
async function addBranch(names: string[] = [], branchName = unusedNames.pop() ?? '') {
  const branch = testApp.node(branchName)
  const secretary = await testApp.signIn('BRANCH_SECRETARY', branch, { name: `${branchName}书记` })
  const memberIds = names.map(() => randomUUID() as string)
  for (const [n, memberId] of memberIds.entries())
    await secretary.call(putMember, {
      params: { organisationId: branch.id, memberId },
      body: memberBody({ name: names[n] ?? '', branchSince: '2020-01-01' }),
    })
  return { branch, secretary, memberIds, admin, committee: testApp.node('甲镇党委'), organisationId: branch.id }
}

async function enter({ id }: { id: string }, change: Change, on = '2026-12-01') {
  const params = { organisationId: id, changeId: randomUUID() }
  const body = { documentNo: `组发${params.changeId.slice(0, 6)}号`, decidedOn: on, effectiveOn: on, change }
  await withApproval(approver, () => department.call(putChange, { params, body }))
  await settleMemberChanges(testApp)
  return { params, body }
}

async function undo({ params }: { params: Record<'organisationId' | 'changeId', string> }) {
  await withApproval(approver, () => department.call(voidChange, { params, body: { reason: '选错了党组织' } }))
  await settleMemberChanges(testApp)
}

async function preview({ params }: { params: Record<'organisationId' | 'changeId', string> }, person = department) {
  const { effects, obstacle } = await person.call(previewVoidChange, { params })
  return obstacle?.zh ?? effects.map(({ zh }) => zh).join('')
}

/** Reads the tree and its history, and every member's place and ledger. @param without the id of an organisation to leave out */
const readRecords = (without: string = randomUUID()) =>
  testApp.inside(async (ctx) => ({
    tree: await ctx.query(sql`select to_jsonb(o) - 'version' as row from organisations.organisation o where id <> ${without} order by id`),
    history: await ctx.query(sql`select * from organisations.affiliation where organisation_id <> ${without} order by 1, 2`),
    terms: await ctx.query(sql`select * from organisations.term order by 1, 2`),
    exceptions: await ctx.query(sql`select * from organisations.exception order by 1, 2`),
    members: await ctx.query(sql`select id, organisation_id, path, group_id from members.member order by id`),
    stays: await ctx.query(sql`select * from members.affiliation order by id`),
    ledger: await ctx.query(sql`select id from members.change order by id`),
  }))

const listRoster = (branch: Node, day: string) =>
  testApp.inside(async (ctx) => (await rosterOf(ctx, branch, { day })).map(({ name }) => name).toSorted())
const listTitles = async (person: Person) => (await person.call(listNotifications)).items.map(({ title }) => title.zh)

const termOf = (memberId: string, seq = 1): Change => ({
  kind: 'TERM',
  term: {
    seq,
    startOn: '2026-01-01',
    nominalEndOn: '2029-01-01',
    extendedTo: null,
    seats: [{ role: '书记', memberId, name: '书记', from: '2026-01-01', until: null, source: 'ELECTED' }],
  },
})

describe('a voided merger', () => {
  test('restores the branch with its members, seats, leave, dues and open cases, and offers its posts back', async () => {
    const [from, into] = [await addBranch(['和一生', '和二生', '和三生']), await addBranch(['李一明'])]
    const [leaderId = '', illId = '', deadId = ''] = from.memberIds
    const { secretary, branch, organisationId } = from
    await enter(branch, termOf(leaderId), '2026-01-01')
    await recordStatusChange(from, { memberId: deadId, name: '和三生' }, 'DIED', { on: '2026-10-01' })
    const leave = { memberId: illId, year: 2027, reason: 'ILLNESS' as const, endedOn: null }
    await secretary.call(exemptions.putExemption, { params: { organisationId, exemptionId: randomUUID() }, body: leave })
    await appointDuesClerks(secretary, branch)
    await appointDuesClerks(into.secretary, into.branch)
    await assessDues(secretary, branch, leaderId, { fen: 200_000, from: '2026-10' })
    await collectDues(secretary, branch, [leaderId], { until: '2026-12' })
    const answers = { title: '党费收支', kind: 'PARTY', text: '慰问困难党员。', reach: 'EVERYBODY', until: '2199-01-01' }
    await deskOf(await testApp.signIn('RECORDER', branch), organisationId).open('disclosure', answers)
    const member = await testApp.signIn('MEMBER', branch, { memberId: illId })
    const security = await testApp.signIn('SECURITY_ADMIN', '甲县委')
    await settleMemberChanges(testApp)
    const [before, year] = [await readRecords(), await fetchYearBalance(admin, branch, 2026)]

    const merger = await enter(branch, { kind: 'MERGE', into: into.branch.id })
    expect((await fetchDuesLedger(into.secretary, into.branch)).money?.balance).toBe(3000)
    expect((await deskOf(into.secretary, into.organisationId).waiting()).join()).toContain('公开')
    expect(await preview(merger), 'the successor has collected nothing').not.toContain('已收取')
    expect(await preview(merger)).toMatch(/视为从未合并.*2名党员视为一直在.*恢复1项班子职务.*工作岗位须重新授予/)
    expect((await department.refusal(voidChange, { params: merger.params, body: { reason: '选错了党组织' } })).code).toBe(
      'AGREEMENT_NEEDED',
    )
    await undo(merger)

    expect(await readRecords()).toEqual(before)
    expect(await fetchYearBalance(admin, branch, 2026)).toEqual(year)
    expect([await listRoster(branch, '2026-12-15'), await listRoster(into.branch, '2026-12-15')]).toEqual([
      ['和一生', '和二生'],
      ['李一明'],
    ])
    expect((await fetchDuesLedger(into.secretary, into.branch)).money?.balance).toBe(0)
    const next = await testApp.signIn('BRANCH_SECRETARY', branch)
    expect((await deskOf(next, organisationId).waiting()).join()).toContain('公开')
    expect((await deskOf(into.secretary, into.organisationId).waiting()).join()).not.toContain('公开')
    const listLeave = async (person: Person, id: string) =>
      (await person.call(exemptions.listExemptions, { params: { organisationId: id }, query: { year: 2027 } })).items
    expect([await listLeave(next, organisationId), await listLeave(into.secretary, into.organisationId)]).toMatchObject([
      [{ endedOn: null }],
      [],
    ])
    expect((await security.call(listMyTasks)).items.map(({ title }) => title.zh)).toContainEqual(
      expect.stringContaining(`恢复${branch.name}书记在`),
    )
    for (const person of [member, into.secretary]) expect(await listTitles(person)).toContain(`${branch.name}的合并录入有误，已撤销`)
    expect((await next.call(getMember, { params: { organisationId, memberId: illId } })).changes.map(({ kind }) => kind)).toEqual([
      'REGISTERED',
    ])
  })

  test('stays in the history, takes effect once, and is not applied again by a late copy of its request', async () => {
    const [from, into] = [await addBranch(['和一生']), await addBranch()]
    const before = await readRecords()
    const merger = await enter(from.branch, { kind: 'MERGE', into: into.branch.id })
    await undo(merger)
    await undo(merger)
    expect((await department.call(putChange, merger)).voided).toMatchObject({ reason: '选错了党组织', byName: '周组织' })
    await settleMemberChanges(testApp)
    expect(await readRecords()).toEqual(before)
    const list = async (query: object) => (await admin.call(listChanges, { params: { organisationId: into.branch.id }, query })).items
    expect([await list({}), await list({ voided: 'shown' })]).toMatchObject([
      [],
      [{ change: { kind: 'MERGE' }, voided: { byName: '周组织' } }],
    ])
    await enter(from.branch, { kind: 'MERGE', into: into.branch.id }, '2026-12-20')
    expect([await listRoster(from.branch, '2026-12-19'), await listRoster(into.branch, '2026-12-20')]).toEqual([['和一生'], ['和一生']])
  })

  test('is refused while a later death, remittance or merger rests on it, each with its name', async () => {
    const [from, into, last] = [await addBranch(['和一生']), await addBranch(), await addBranch()]
    const [memberId = ''] = from.memberIds
    await appointDuesClerks(from.secretary, from.branch)
    await appointDuesClerks(into.secretary, into.branch)
    await assessDues(from.secretary, from.branch, memberId, { fen: 200_000, from: '2026-10' })
    await collectDues(from.secretary, from.branch, [memberId], { until: '2026-12' })
    const merger = await enter(from.branch, { kind: 'MERGE', into: into.branch.id })
    await recordStatusChange(into, { memberId, name: '和一生' }, 'DIED', { on: '2027-01-05' })
    expect(await preview(merger)).toContain('和一生此后还有2027年1月5日的“去世”记录')
    expect((await department.refusal(voidChange, { params: merger.params, body: { reason: '有误' } })).code).toBe('CHANGE_NOT_POSSIBLE')
    await correctChange(into, memberId, 'DIED')
    const { id: entryId } = await addDuesEntry(into.secretary, into.branch, { kind: 'REMITTED', fen: 3000 })
    expect(await preview(merger)).toContain('请党费管理员先冲销')
    await addDuesEntry(into.secretary, into.branch, { kind: 'REVERSAL', entryId, note: '合并有误' })
    const [paid] = await collectDues(into.secretary, into.branch, [memberId])
    expect(await preview(merger)).toContain('已收取和一生的党费')
    await addDuesEntry(into.secretary, into.branch, { kind: 'REVERSAL', entryId: paid?.entryId ?? '', note: '合并有误' })
    const second = await enter(into.branch, { kind: 'MERGE', into: last.branch.id }, today)
    expect(await preview(merger)).toContain(second.body.documentNo)
    await undo(second)
    await undo(merger)
    expect(await listRoster(from.branch, today)).toEqual(['和一生'])
  })

  test('leaves a locked year as it was, and the next year makes up the difference', async () => {
    const [from, into] = [await addBranch(['和一生', '和二生'], '锁一党支部'), await addBranch(['李一明'], '锁二党支部')]
    const merger = await enter(from.branch, { kind: 'MERGE', into: into.branch.id })
    const town = testApp.node('锁镇党委')
    await lockYear(await testApp.signIn('COMMITTEE_ADMIN', town), town, 2026)
    const read = (year: number) => Promise.all([town, from.branch, into.branch].map((node) => fetchYearBalance(department, node, year)))
    const locked = await read(2026)
    await undo(merger)
    expect(await read(2026)).toEqual(locked)
    expect((await read(2027)).map(({ beginning, changes, end, unexplained }) => [beginning, changes, end, unexplained])).toEqual([
      [3, 0, 3, 0],
      [0, 2, 2, 0],
      [3, -2, 1, 0],
    ])
  })
})

describe('a voided split', () => {
  const splitOf = (memberIds: string[], newId = randomUUID()) =>
    ({ kind: 'SPLIT', newId, name: `分设${newId.slice(0, 4)}党支部`, shortName: `分设${newId.slice(0, 4)}党支部`, memberIds }) as const

  test('brings the members back to their group and seat, and the new branch counts on no day', async () => {
    const { branch, secretary, memberIds, organisationId } = await addBranch(['和一生', '和二生'])
    const [memberId = ''] = memberIds
    await enter(branch, termOf(memberId), '2026-01-01')
    await secretary.call(putGroup, {
      params: { organisationId, groupId: randomUUID() },
      body: { name: '第一党小组', memberIds: [memberId] },
    })
    const split = splitOf([memberId])
    const before = await readRecords()
    await undo(await enter(branch, split, today))
    expect(await readRecords(split.newId)).toEqual(before)
    expect(await department.call(getOrganisation, { params: { organisationId: split.newId }, query: {} })).toMatchObject({
      dissolvedOn: today,
    })
  })

  test('is refused while the new branch has minutes or another member', async () => {
    const { branch, memberIds } = await addBranch(['和一生', '和二生'])
    const split = splitOf(memberIds.slice(1))
    const document = await enter(branch, split)
    const part = (await testApp.inside((ctx) => findNode(ctx, split.newId))) ?? expect.unreachable()
    const secretary = await testApp.signIn('BRANCH_SECRETARY', part)
    await holdThemeDay(await testApp.signIn('RECORDER', part, { name: '赵记录' }), secretary, part, Infinity, '2027-01-08T09:00:00+08:00')
    expect(await preview(document)).toContain('已有会议记录')
    await secretary.call(putMember, { params: { organisationId: part.id, memberId: randomUUID() }, body: memberBody({ name: '王新来' }) })
    expect(await preview(document)).toContain('王新来此后转入或登记')
  })
})

test('a voided move or rename leaves the tree and its history as they were, in either order', async () => {
  const { branch } = await addBranch(['和一生'])
  const before = await readRecords()
  const rename = await enter(branch, { kind: 'RENAME', name: '错字村党支部', shortName: '错字村党支部' }, '2026-11-01')
  const move = await enter(branch, { kind: 'MOVE', newParentId: testApp.node('邻镇党委').id })
  const neighbour = await testApp.signIn('COMMITTEE_ADMIN', '邻镇党委')
  expect(await preview(move, neighbour)).toContain('请由共同上级撤销')
  await undo(rename)
  await undo(move)
  expect(await readRecords()).toEqual(before)
  expect((await fetchYearBalance(department, testApp.node('邻镇党委'), 2026)).end).toBe(0)
})

test('a voided move leaves the wrong township’s locked year as it was, and the next year makes up the difference', async () => {
  const { branch } = await addBranch(['和一生', '和二生'])
  const town = testApp.node('另锁镇党委')
  const move = await enter(branch, { kind: 'MOVE', newParentId: town.id })
  await lockYear(await testApp.signIn('COMMITTEE_ADMIN', town), town, 2026)
  const locked = await fetchYearBalance(department, town, 2026)
  await undo(move)
  expect([locked.end, await fetchYearBalance(department, town, 2026)]).toEqual([2, locked])
  expect(await fetchYearBalance(department, town, 2027)).toMatchObject({ beginning: 2, changes: -2, end: 0, unexplained: 0 })
})

test('a move cannot be voided while the wrong superior has the branch’s dues', async () => {
  const { branch, secretary, memberIds } = await addBranch(['和一生'])
  await appointDuesClerks(secretary, branch)
  await assessDues(secretary, branch, memberIds[0] ?? '', { fen: 200_000, from: '2026-12' })
  await collectDues(secretary, branch, memberIds, { until: '2026-12' })
  await addDuesEntry(secretary, branch, { kind: 'REMITTED', fen: 1000 })
  const move = await enter(branch, { kind: 'MOVE', newParentId: testApp.node('邻镇党委').id })
  expect(await preview(move)).toContain('视为一直隶属于甲镇党委')
  await collectDues(secretary, branch, memberIds, { until: '2027-01' })
  const { id: entryId } = await addDuesEntry(secretary, branch, { kind: 'REMITTED', fen: 1000 })
  expect(await preview(move)).toContain('此后已向邻镇党委转交党费')
  await addDuesEntry(secretary, branch, { kind: 'REVERSAL', entryId, note: '改隶有误' })
  await undo(move)
})

test('a voided term does not put a secretary who has died since back in office', async () => {
  const office = await addBranch(['和一生', '和二生'])
  const { branch, memberIds } = office
  const [firstId = '', secondId = ''] = memberIds
  await enter(branch, termOf(firstId), '2026-01-01')
  const wrong = await enter(branch, termOf(secondId, 2))
  await recordStatusChange(office, { memberId: firstId, name: '和一生' }, 'DIED', { on: '2027-01-05' })
  await undo(wrong)
  const listSeats = (day: string) => testApp.inside(async (ctx) => (await seatsOf(ctx, [branch.id], day)).map(({ name }) => name))
  expect([await listSeats('2027-01-04'), await listSeats('2027-01-05')]).toEqual([['和一生'], []])
  await correctChange(office, firstId, 'DIED')
  await settleMemberChanges(testApp)
  expect(await listSeats(today)).toEqual(['和一生'])
})

test('a voided dissolution restores the branch, unless its name has been taken', async () => {
  const { branch, committee } = await addBranch()
  const before = await readRecords()
  const dissolution = await enter(branch, { kind: 'DISSOLVE' })
  const newId = randomUUID()
  const names = { name: branch.name, shortName: branch.name }
  const founding = await enter(committee, {
    kind: 'CREATE',
    newId,
    parentId: committee.id,
    ...names,
    organisationKind: 'BRANCH',
    sector: 'RURAL',
  })
  expect(await preview(dissolution)).toContain(`同一上级此后另设了${branch.name}`)
  await undo(founding)
  await undo(dissolution)
  expect(await readRecords(newId)).toEqual(before)
})

test('a voided term or exception restores the earlier one, without a second person', async () => {
  const { branch, memberIds } = await addBranch(['和一生', '和二生'])
  const [firstId = '', secondId = ''] = memberIds
  const exception = { kind: 'EXCEPTION', ruleId: 'ORG-BRANCH-MIN', until: null } as const
  const first = await enter(branch, termOf(firstId), '2026-01-01')
  await enter(branch, { ...exception, reason: '边远村' })
  const before = await readRecords()
  const wrong = [
    await enter(branch, termOf(secondId)),
    await enter(branch, termOf(secondId, 2)),
    await enter(branch, { ...exception, reason: '误' }),
  ]
  expect(await preview(first)).toContain(wrong[1]?.body.documentNo)
  for (const { params } of wrong.toReversed()) await department.call(voidChange, { params, body: { reason: '选错了人' } })
  expect(await readRecords()).toEqual(before)
})

test('a document that a procedure has decided is refused with the way forward', async () => {
  const { branch } = await addBranch()
  const params = { organisationId: branch.id, changeId: randomUUID() }
  const document = { documentNo: '转字1号', decidedOn: today, effectiveOn: today, note: '', change: { kind: 'DISSOLVE' as const } }
  await testApp.inside(async (ctx) => {
    const clerk = await getDemoActor(ctx, testApp.app.services, branch, 'COMMITTEE_ADMIN')
    await clerk.run(today, (asClerk) => carryOutChange(asClerk, branch, params.changeId, document))
  })
  expect(await preview({ params })).toContain('请按现状另行发文调整')
})
