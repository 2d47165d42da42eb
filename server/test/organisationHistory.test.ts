/** Organisations arrive, leave and change their kind, and earlier days keep their figures. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putMember } from '#contract/directory/members'
import { getOrganisation, putBasics, putChange, searchOrganisations } from '#contract/directory/organisations'
import { listDuties } from '#contract/party-life/duties'
import { listMyTasks } from '#contract/portal/tasks'
import { putAreas } from '#modules/directory/areas'
import { setClock, sql } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { importFile, undoFile } from './drivers/importFile.ts'
import { memberBody } from './drivers/membership.ts'
import { areaAnswer } from './drivers/outside.ts'
import { fetchYearBalance, listNamesInCell } from './drivers/statistics.ts'
import { openCaseAs, organisationAnswer, readCase, takeStepAs, type TransferActor } from './drivers/transfer.ts'
import { withApproval } from './drivers/approvals.ts'

const [county, today] = ['610122', '2026-09-15']
let testApp: TestApp
let branch: TransferActor, committee: TransferActor, department: TransferActor

beforeAll(async () => {
  testApp = await createTestApp([
    { name: '县委', kind: 'LOCAL_COMMITTEE', above: null, county },
    { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '县委', county },
    { name: '村支部', kind: 'BRANCH', above: '镇党委', county },
  ])
  setClock(`${today}T15:00:00+08:00`)
  await testApp.inside((ctx) => putAreas(ctx, [county], '61'))
  branch = { who: await testApp.signIn('BRANCH_SECRETARY', '村支部'), at: testApp.node('村支部') }
  committee = { who: await testApp.signIn('COMMITTEE_ADMIN', '镇党委'), at: testApp.node('镇党委') }
  department = { who: await testApp.signIn('ORG_DEPARTMENT', '县委'), at: testApp.node('县委') }
})
afterAll(() => testApp.close())

async function createMember(name: string) {
  const params = { organisationId: branch.at.id, memberId: randomUUID() }
  await committee.who.call(putMember, { params, body: memberBody({ name, branchSince: '2020-01-01' }) })
}
const fetchBalance = () => fetchYearBalance(department.who, department.at, 2026)
const namesIn = (cell: string) => listNamesInCell(department.who, department.at, 2026, cell)

/** Imports a branch that was founded in 2000, with its secretary and dues. `importIds` has the latest import first. */
async function importArrivingBranch(name: string) {
  const load = async (kind: 'organisations' | 'roster' | 'dues', row: Record<string, string>) => {
    const done = await importFile(testApp, committee.who, { kind, into: committee.at, file: [Object.keys(row), Object.values(row)] })
    expect(done.rows.filter(({ outcome }) => outcome === 'failed')).toEqual([])
    await testApp.catchUp()
    return done.id
  }
  const person = { 姓名: '郑随迁', 身份证号: memberBody().identityNumber }
  const details = { 民族: '汉族', 学历: '大专', 入党日期: '2015-07-01', 转正日期: '2016-07-01', 党内职务: '书记' }
  const importIds = [
    await load('organisations', { 名称: name, 上级: '镇党委', 成立日期: '2000-01-01' }),
    await load('roster', { ...person, ...details, 所在党支部: name, 手机号: `196${person.身份证号.slice(9, 17)}` }),
    await load('dues', { ...person, 每月党费: '10', 党费交至: '2026-08' }),
  ].toReversed()
  const organisationId = (await committee.who.call(searchOrganisations, { query: { q: name } })).items[0]?.id ?? ''
  return { importIds, organisationId }
}

async function registerLetter(entryId: string, name: string) {
  const letter = {
    issuer: '官渡区委组织部',
    area: await areaAnswer(committee, '官渡'),
    letterNo: '9',
    issuedOn: '2026-09-01',
    receivedOn: '2026-09-10',
    count: 1,
  }
  return openCaseAs(committee, 'transfer-whole-in', { ...letter, moving: { entryId, name, organisationId: entryId } })
}

test('an arriving branch is not counted and has no duties before its arrival, whatever its founding date', async () => {
  const name = '迁入党支部'
  const params = { organisationId: (await importArrivingBranch(name)).organisationId }
  await takeStepAs(department, await registerLetter(params.organisationId, name), 'approve')
  await testApp.catchUp()
  const { items } = await committee.who.call(listDuties, { params, query: { period: '2026-08' } })
  expect(items).toEqual([])
  const { version, establishedOn } = await committee.who.call(getOrganisation, { params })
  expect(establishedOn).toBe('2000-01-01')
  await committee.who.call(putBasics, { params, body: { version, establishedOn: '1999' } })
  expect(await namesIn('kind.BRANCH')).toContain(name)
  expect(await namesIn('before.kind.BRANCH')).not.toContain(name)
})

test.each([
  ['decline', '退回党支部'],
  ['withdraw', '撤回党支部'],
])('after “%s”, the committee has a task until it has undone the imports', async (step, name) => {
  const tasks = async () =>
    (await committee.who.call(listMyTasks)).items.filter(({ kind, title }) => kind === 'transfers.undoArrival' && title.zh.includes(name))
  const before = await fetchBalance()
  const { organisationId, importIds } = await importArrivingBranch(name)
  await takeStepAs(committee, await registerLetter(organisationId, name), 'withdraw')
  const caseId = await registerLetter(organisationId, name)
  expect(await tasks()).toEqual([])
  await (step === 'decline' ? takeStepAs(department, caseId, step, { reason: '材料不全' }) : takeStepAs(committee, caseId, step))
  expect(await tasks()).toHaveLength(1)
  await fetchYearBalance(committee.who, { id: organisationId }, 2026)
  for (const id of importIds) {
    await testApp.catchUp()
    expect((await undoFile(testApp, committee.who, id)).outcomes).toEqual(['undone'])
  }
  await testApp.catchUp()
  expect(await tasks()).toEqual([])
  expect(await fetchBalance()).toEqual(before)
  expect(await namesIn('before.kind.BRANCH')).not.toContain(name)
  expect((await readCase(committee, caseId)).end).not.toBeNull()
})

test('a branch that hosts a guest gets no letter to leave', async () => {
  const area = await areaAnswer(committee, '蒙自')
  const request = { area, addressee: '蒙自市委组织部', documentNo: '镇党发〔2026〕10号' }
  const open = () => openCaseAs(committee, 'transfer-whole-out', { ...request, moving: organisationAnswer(branch.at) })
  const caseId = await open()
  const person = { name: '冯流入', identityNumber: memberBody().identityNumber, phone: '' }
  await openCaseAs(branch, 'floating-in', { person, home: '文澜街道党工委', area, documentNo: '14', arrivedOn: today })
  await expect(takeStepAs(department, caseId, 'approve')).rejects.toThrow('外地流入党员')
  await takeStepAs(committee, caseId, 'withdraw')
  await expect(open()).rejects.toThrow('外地流入党员')
})

test('a committee that becomes a work committee keeps its kind in the past', async () => {
  const params = { organisationId: committee.at.id, changeId: randomUUID() }
  const change = { kind: 'RENAME', name: '街道党工委', shortName: '街道党工委', organisationKind: 'WORK_COMMITTEE' } as const
  const body = { documentNo: '县委〔2026〕3号', decidedOn: today, effectiveOn: today, change }
  await withApproval(await testApp.signIn('APPROVER', '县委'), () => department.who.call(putChange, { params, body }))
  const readPast = (organisationId: string) =>
    department.who.call(getOrganisation, { params: { organisationId }, query: { asOf: '2025-12-31' } })
  expect((await readPast(committee.at.id)).kind).toBe('GRASSROOTS_COMMITTEE')
  expect((await readPast(branch.at.id)).trail.at(-1)?.kind).toBe('GRASSROOTS_COMMITTEE')
  expect([await namesIn('before.kind.WORK_COMMITTEE'), await namesIn('kind.WORK_COMMITTEE')]).toEqual([[], ['街道党工委']])
})

test('a branch that had members here before the letter cannot arrive', async () => {
  await createMember('陈在册')
  await testApp.inside((ctx) =>
    ctx.query(sql`update members.change set recorded_at = '2026-01-05' where organisation_id = ${branch.at.id}`),
  )
  await createMember('陈补录')
  await expect(registerLetter(branch.at.id, '村支部')).rejects.toThrow('此前已有党员在册')
})
