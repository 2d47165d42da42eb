/** HTTP tests of the secretaries' appraisal (述职评议), from plan to result. The reviews module tests the secrecy of the ballot box. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/appraisal/appraisals'
import { getEntry, putEntry } from '#contract/directory/registers'
import { listMyTasks } from '#contract/portal/tasks'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { setSeats } from '#modules/directory/organisations'
import { insert, sql } from '#platform'
import { voteOnSecretaries } from '../../../../test/drivers/appraisal.ts'
import { insertTestAssessment, listVisibleTables } from '../../../../test/drivers/assessment.ts'
import { recordDeath } from '../../../../test/drivers/departures.ts'
import { expectNoLostUpdate } from '../../../../test/drivers/versions.ts'

let testApp: TestApp
let office: Person
let secretaries: Person[]
let voters: Person[]
let params: { organisationId: string; assessmentId: string }
let myAppraisalParams: { organisationId: string; year: string }

beforeAll(async () => {
  testApp = await createTestApp()
  const town = testApp.node('甲镇党委')
  office = await testApp.signIn('COMMITTEE_ADMIN', town)
  const people = (branch: string, ids: string[]) => Promise.all(ids.map((memberId) => testApp.signIn('MEMBER', branch, { memberId })))
  const [first, ...others] = await people('甲村党支部', await testApp.addMembers('甲村党支部', 8))
  secretaries = [first ?? office, ...(await people('乙村党支部', await testApp.addMembers('乙村党支部', 1)))]
  voters = others
  const { assessmentId } = await testApp.inside(async (ctx) => {
    const planted = await insertTestAssessment(ctx, town, testApp.node('甲村党支部'), [])
    const { id: unitId, name: unitName, path } = testApp.node('乙村党支部')
    await ctx.query(
      insert('assessments.session', {
        county: town.county,
        id: randomUUID(),
        assessmentId: planted.assessmentId,
        unitId,
        unitName,
        path,
        areaCode: '9',
      }),
    )
    for (const [n, name] of ['甲村党支部', '乙村党支部'].entries()) {
      const organisationId = testApp.node(name).id
      await ctx.query(
        sql`insert into organisations.term (organisation_id, seq, start_on, nominal_end_on) values (${organisationId}, 1, '2024-01-01', '2099-01-01')`,
      )
      const seat = {
        role: '书记',
        memberId: secretaries[n]?.memberId ?? '',
        name: `书记${n}`,
        from: '2024-01-01',
        until: null,
        source: 'ELECTED',
      } as const
      await setSeats(ctx, [{ organisationId, seats: [seat] }])
    }
    return planted
  })
  params = { organisationId: town.id, assessmentId }
  myAppraisalParams = { organisationId: town.id, year: '2025' }
})
afterAll(() => testApp.close())

const tasksOf = async (person: Person) =>
  (await person.call(listMyTasks)).items.flatMap(({ kind }) => /^assessments\.appraisal\.(.*)/.exec(kind)?.[1] ?? [])
const planRequest = (people: Person[], version?: number) => ({
  params,
  body: { focus: '抓党建促公路养护', meetsOn: '2026-01-12', voterIds: people.map(({ memberId }) => memberId), version },
})
const noVotes = { GOOD: 0, FAIRLY_GOOD: 0, AVERAGE: 0, POOR: 0 }

test('before the meeting: secretaries get a task, write only their own report and do not vote; the ballot needs five voters', async () => {
  const [one = office] = secretaries
  const planned = await office.call(contract.putAppraisal, planRequest([...secretaries, ...voters.slice(0, 4)]))
  expect(planned).toMatchObject({ state: 'BEFORE', reports: [{ name: '书记0' }, { name: '书记1' }], voters: { length: 4 } })
  expect(await office.call(contract.putAppraisal, planRequest([...secretaries, ...voters.slice(0, 4)]))).toEqual(planned)
  expect(await office.refusal(contract.moveAppraisal, { params, body: { to: 'DURING' } })).toMatchObject({ code: 'TOO_FEW_VOTERS' })
  expect(await tasksOf(one)).toEqual(['write'])
  await one.call(contract.putMyWords, { params: myAppraisalParams, body: { words: '问题：党课少。' } })
  expect(await tasksOf(one)).toEqual([])
  const [stranger = ''] = await testApp.addMembers('丙村党支部', 1)
  const refused = await office.refusal(contract.putAppraisal, { params, body: { ...planRequest([], 1).body, voterIds: [stranger] } })
  expect(refused).toMatchObject({ code: 'INVALID' })
  await office.call(contract.putAppraisal, planRequest(voters, planned.version))
  expect(await voters[0]?.call(contract.getMyAppraisal, { params: myAppraisalParams })).toMatchObject({
    heard: [],
    ballot: 'NONE',
    report: null,
  })
  expect(await office.refusal(contract.getMyAppraisal, { params: myAppraisalParams })).toMatchObject({ code: 'NOT_FOUND' })
})

/** Corrects the roster names of one secretary and one voter, and counts the copies that follow. */
async function countCorrectedNames(name: string): Promise<number> {
  await testApp.inside(async (ctx) => {
    const changed = await ctx.query(sql<Record<'county' | 'nodeId' | 'path' | 'subjectId', string>>`
      update members.member set name = ${name} where id in (${secretaries[1]?.memberId}, ${voters[0]?.memberId})
      returning county, organisation_id as node_id, path, id as subject_id`)
    for (const member of changed) ctx.emit({ type: 'members.member.changed', ...member })
  })
  await testApp.catchUp()
  return JSON.stringify(await office.call(contract.getAppraisal, { params })).split(name).length - 1
}

test('a corrected name reaches the reports and voters of an open appraisal', async () => {
  expect(await countCorrectedNames('扬试四')).toBe(2)
  await countCorrectedNames('书记1')
})

test('before the meeting: a secretary cannot choose voters from any account, and a closed assessment cannot open the ballot', async () => {
  const setState = (state: string) => testApp.inside((ctx) => ctx.query(sql`update assessments.assessment set state = ${state}`))
  await testApp.inside((ctx) => ctx.query(sql`update platform.account set name = '书记0' where id = ${secretaries[0]?.accountId}`))
  const secondAccount = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '书记0' })
  await testApp.inside((ctx) => ctx.query(sql`update platform.account set subject_id = null where id = ${secondAccount.accountId}`))
  expect(await secondAccount.ask(contract.putAppraisal, planRequest(voters, 2))).toMatchObject({ body: { code: 'SAME_PERSON' } })
  await setState('CLOSED')
  expect(await office.ask(contract.moveAppraisal, { params, body: { to: 'DURING' } })).toMatchObject({ body: { code: 'WRONG_STATE' } })
  await setState('PUBLISHED')
})

test('a report is not saved over a newer one from another device', async () => {
  const [one = office] = secretaries
  const save = (words: string, version?: number) => one.ask(contract.putMyWords, { params: myAppraisalParams, body: { words, version } })
  await expectNoLostUpdate({
    readVersion: async () => (await one.call(contract.getMyAppraisal, { params: myAppraisalParams })).wordsVersion,
    save: (which, version) => save(`第${which}稿`, version),
  })
  await save('问题：党课少。')
})

test('during the meeting: each voter votes once, four ballots are too few to count, and only totals of five or more are stored', async () => {
  const [one = office, two = office] = secretaries
  await office.call(contract.moveAppraisal, { params, body: { to: 'DURING' } })
  expect(await one.refusal(contract.putMyWords, { params: myAppraisalParams, body: { words: '改' } })).toMatchObject({
    code: 'WRONG_STATE',
  })
  expect((await voters[0]?.call(contract.getMyAppraisal, { params: myAppraisalParams }))?.heard).toMatchObject([
    { words: '问题：党课少。' },
    { words: '' },
  ])
  const vote = (voter: Person, n: number) =>
    voteOnSecretaries(voter, testApp.stranger, myAppraisalParams, [
      { memberId: one.memberId, grade: n < 3 ? 'GOOD' : 'AVERAGE' },
      ...(n < 2 ? [{ memberId: two.memberId, grade: 'POOR' as const }] : []),
    ])
  await expect(vote(one, 0)).rejects.toThrow('NOT_FOUND')
  expect(await tasksOf(voters[0] ?? office)).toEqual(['vote'])
  for (const [n, voter] of voters.slice(0, 4).entries()) await vote(voter, n)
  expect(await tasksOf(voters[0] ?? office)).toEqual([])
  await expect(vote(voters[0] ?? office, 0)).rejects.toThrow('TOKEN_TAKEN')
  expect(await office.refusal(contract.moveAppraisal, { params, body: { to: 'AFTER' } })).toMatchObject({ code: 'TOO_FEW_BALLOTS' })
  await vote(voters[4] ?? office, 4)
  const paper = (count: number) => secretaries.map(({ memberId }) => ({ memberId, votes: { ...noVotes, FAIRLY_GOOD: count } }))
  const tooMany = await office.refusal(contract.moveAppraisal, { params, body: { to: 'AFTER', paper: paper(3) } })
  expect(tooMany).toMatchObject({ code: 'VOTES_DO_NOT_ADD_UP' })
  // Valid phone ballots are counted even when `withoutPhones` is set.
  const counted = await office.call(contract.moveAppraisal, { params, body: { to: 'AFTER', paper: paper(2), withoutPhones: true } })
  expect(counted).toMatchObject({ ballots: 5, reports: [{ votes: { GOOD: 3, FAIRLY_GOOD: 2, AVERAGE: 2, POOR: 0 } }, { votes: null }] })
  await expect(vote(voters[5] ?? office, 5)).rejects.toThrow('NOT_FOUND')
})

test('after the meeting: secretaries cannot grade themselves, and see their own result once all have a comment and a band', async () => {
  const [one = office] = secretaries
  const { appraisal } = await office.call(contract.getAppraisal, { params })
  const grade = (n: number) => ({
    params: { ...params, secretaryId: secretaries[n]?.memberId ?? '' },
    body: { remark: '', comment: '党课要补上。', band: 'FAIRLY_GOOD' as const, version: appraisal?.reports[n]?.version ?? 0 },
  })
  const town = testApp.node('甲镇党委')
  const atOffice = one.as(
    await testApp.inside((ctx) =>
      testApp.app.services.identity.putPost(ctx, { accountId: one.accountId, role: 'COMMITTEE_ADMIN', nodeId: town.id }),
    ),
  )
  testApp.app.services.forget()
  expect(await atOffice.refusal(contract.putComment, grade(0))).toMatchObject({ code: 'SAME_PERSON' })
  await office.call(contract.putComment, grade(0))
  expect((await atOffice.call(contract.getAppraisal, { params })).appraisal?.reports[0]).toMatchObject({ band: null, votes: null })
  expect((await one.call(contract.getMyAppraisal, { params: myAppraisalParams })).report).toMatchObject({
    band: null,
    comment: '',
    votes: null,
  })
  expect(await office.refusal(contract.moveAppraisal, { params, body: { to: 'TOLD' } })).toMatchObject({ code: 'WRONG_STATE' })
  expect(await tasksOf(office)).toEqual(['AFTER'])
  await office.call(contract.putComment, grade(1))
  await office.call(contract.moveAppraisal, { params, body: { to: 'TOLD' } })
  expect(await tasksOf(office)).toEqual([])
  expect(await one.call(contract.getMyAppraisal, { params: myAppraisalParams })).toMatchObject({
    heard: [],
    report: { band: 'FAIRLY_GOOD', votes: { GOOD: 3 } },
  })
  expect(await voters[0]?.call(contract.getMyAppraisal, { params: myAppraisalParams })).toMatchObject({
    heard: [],
    report: null,
    ballot: 'CAST',
  })
  expect(await listVisibleTables(testApp, testApp.node('甲村党支部').path), 'the unit reads no votes').toEqual(['session'])
})

test('a finished appraisal keeps its names', async () => {
  expect(await countCorrectedNames('羊试四')).toBe(0)
})

test('a dead member leaves an appraisal that has not met, cannot be chosen again, and stays in a finished one', async () => {
  const [branch, [first = office, second = office]] = [testApp.node('甲村党支部'), voters]
  const read = async () => (await office.call(contract.getAppraisal, { params })).appraisal
  await recordDeath(testApp, branch, first.memberId)
  expect((await read())?.voters).toHaveLength(7)
  await testApp.inside((ctx) => ctx.query(sql`update assessments.appraisal set state = 'BEFORE'`))
  await office.call(contract.putAppraisal, planRequest(voters.slice(1), (await read())?.version))
  await recordDeath(testApp, branch, second.memberId)
  await recordDeath(testApp, testApp.node('乙村党支部'), secretaries[1]?.memberId ?? '')
  expect(await read()).toMatchObject({ voters: { length: 5 }, reports: [{ name: '书记0' }], without: ['乙村党支部'] })
  const { fields } = await office.refusal(contract.putAppraisal, planRequest(voters, (await read())?.version))
  expect(fields).toMatchObject([{ path: 'body.voterIds.0' }])
})

test('the entry of a dead member in the expert register ends', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const entry = { organisationId: params.organisationId, register: 'experts', entryId: randomUUID() }
  const answers = { name: '王专家', member: { memberId, name: '王专家' }, unit: '党校', field: ['PARTY'] }
  await office.call(putEntry, { params: entry, body: { answers } })
  await recordDeath(testApp, testApp.node('甲村党支部'), memberId)
  expect(await office.call(getEntry, { params: entry })).toMatchObject({ until: expect.any(String) })
})
