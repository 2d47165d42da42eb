/** Calls the API as a program written against release 0.1.0 does. Other tests check every response against the extended schemas. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getCase } from '#contract/core/cases'
import { getOrganisation } from '#contract/directory/organisations'
import * as passes from '#contract/legacy/passes'
import * as promises from '#contract/legacy/promises'
import * as items from '#contract/legacy/rectifications'
import { castMyBallot } from '#contract/legacy/reviews'
import { getMyLife } from '#contract/party-life/anniversaries'
import { putAttendance } from '#contract/party-life/attendance'
import { listFloating, takeStep } from '#contract/party-life/floating'
import { getGathering } from '#contract/party-life/meetings'
import { setPassword } from '#contract/portal/identity'
import { getOverview } from '#contract/portal/overview'
import { getLetter } from '#contract/portal/papers'
import { changeMemberStatus } from '#modules/directory/members'
import { dutiesByMonth } from '#modules/party-life/duties'
import { heldByDay, heldByMonth } from '#modules/party-life/meetings'
import { listAudit, sql, transact } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import {
  confirmHostGathering,
  createFloatingScenario,
  type FloatingScenario,
  registerDeparture,
  startHostGathering,
  today,
} from '../../../test/drivers/floating.ts'
import { runJobToEnd, runQueuedJobs } from '../../../test/harness/passTime.ts'

const year = today.slice(0, 4)
const note = { text: '已办好' }
let testApp: TestApp
let scenario: FloatingScenario
let registrationId: string

beforeAll(async () => {
  testApp = await createTestApp()
  scenario = await createFloatingScenario(testApp)
  registrationId = await registerDeparture(scenario, scenario.memberId)
})
afterAll(() => testApp.close())

test('a pledge is a case, and a repeated request counts once @main', async () => {
  const { member, memberId, secretary, hostBranch, home: organisationId } = scenario
  const [promiseId, followUpId] = [randomUUID(), randomUUID()]
  const put = { params: { promiseId }, body: { year, text: '修路灯' } }
  expect(await member.refusal(promises.putMyPromise, { ...put, body: { ...put.body, year: '2020' } })).toMatchObject({
    fields: [{ path: 'body.year' }],
  })
  for (let n = 0; n < 2; n++) {
    await member.call(promises.putMyPromise, put)
    await member.call(promises.followMyPromise, { params: { promiseId, followUpId }, body: note })
    await member.call(promises.closeMyPromise, { params: { promiseId }, body: note })
  }
  const closed = { ...put.body, memberId, state: 'CLOSED', closing: note.text, closedOn: today, followUps: [note], version: 3 }
  expect(await member.call(getMyLife)).toMatchObject({ promises: [closed], rectifications: [] })
  expect(await secretary.call(getCase, { params: { organisationId, caseId: promiseId } })).toMatchObject({ state: 'CLOSED' })
  expect((await hostBranch.refusal(promises.closeMyPromise, { params: { promiseId }, body: note })).code).toBe('NOT_FOUND')

  const params = { organisationId, promiseId: randomUUID() }
  await secretary.call(promises.putPromise, { params, body: { ...put.body, memberId } })
  await secretary.call(promises.followPromise, { params: { ...params, followUpId: randomUUID() }, body: note })
  await secretary.call(promises.closePromise, { params, body: note })
  for (const reader of [member, scenario.committee, await testApp.signIn('MEMBER', '甲村党支部')])
    expect((await reader.call(promises.listPromises, { params: { organisationId }, query: { year } })).items).toMatchObject([
      closed,
      closed,
    ])
})

test('a rectification item is edited, sent back, and verified by a second person', async () => {
  const { member, memberId: ownerId, secretary, home: organisationId } = scenario
  const recorder = await testApp.signIn('RECORDER', '甲村党支部', { name: '白云芬' })
  const rectificationId = randomUUID()
  const params = { organisationId, rectificationId }
  const body = { year, problem: '公示晚', measure: '按时公示', ownerId, dueOn: today }
  const { version } = await secretary.call(items.putRectification, { params, body })
  await secretary.call(items.putRectification, { params, body: { ...body, measure: '每月公示', version } })
  expect((await secretary.refusal(items.putRectification, { params, body: { ...body, version } })).code).toBe('STALE_VERSION')
  await secretary.call(items.followRectification, { params: { ...params, followUpId: randomUUID() }, body: note })
  await member.call(items.finishMyRectification, { params: { rectificationId }, body: note })
  const sentBack = await secretary.call(items.verifyRectification, { params, body: { accepted: false, text: '未张贴' } })
  expect(sentBack).toMatchObject({ state: 'OPEN', doneOn: null, followUps: [note, { text: '退回：未张贴' }] })
  await secretary.call(items.finishRectification, { params, body: note })
  const verdict = { params, body: { accepted: true, text: '属实' } }
  expect((await secretary.refusal(items.verifyRectification, verdict)).code).toBe('SAME_PERSON')
  const verified = await recorder.call(items.verifyRectification, verdict)
  expect(verified).toMatchObject({ state: 'VERIFIED', measure: '每月公示', doneNote: note.text, verifiedByName: '白云芬' })
  expect((await member.call(items.listRectifications, { params: { organisationId }, query: { year } })).items).toEqual([verified])
  expect(await member.call(getMyLife)).toMatchObject({ rectifications: [verified] })
})

test('a pass is issued, suspended, resumed and revoked, and its key is withdrawn', async () => {
  const { committee, department } = scenario
  const organisationId = testApp.node('甲镇党委').id
  const params = { organisationId, registrationId, passId: randomUUID() }
  await committee.call(passes.issuePass, { params, body: { issuedOn: today } })
  for (const state of ['ACTIVE', 'SUSPENDED', 'ACTIVE', 'REVOKED'] as const)
    expect((await committee.call(passes.setPassState, { params, body: { state, reason: '核实' } })).pass).toMatchObject({
      id: params.passId,
      state,
    })
  const [key] = (await committee.call(passes.listIssuerKeys, { params: { organisationId } })).items
  const body = { kid: key?.kid ?? '', since: new Date().toISOString(), reason: '泄露' }
  expect((await department.call(passes.withdrawIssuerKey, { params: { organisationId }, body })).items).toContainEqual(
    expect.objectContaining({ kid: body.kid, organisationName: '甲镇党委', reason: '泄露' }),
  )
})

test('responses have their deprecated fields', async () => {
  const { hostBranch, branch: organisationId } = scenario
  const params = { organisationId }
  const gatheringId = await startHostGathering(scenario)
  const rows = [{ memberId: scenario.hostMemberId, state: 'PRESENT_ONSITE' as const, deviceAt: new Date().toISOString() }]
  await scenario.hostRecorder.call(putAttendance, { params: { ...params, gatheringId }, body: { rows } })
  await confirmHostGathering(scenario, gatheringId)
  await testApp.inside((ctx) => ctx.query(sql`update organisations.organisation set particulars = '{"contactName": "白云芬"}'`))
  await testApp.catchUp()
  expect(await hostBranch.call(getGathering, { params: { ...params, gatheringId } })).toMatchObject({ mayConfirm: false, maySign: false })
  expect(await hostBranch.call(getOrganisation, { params })).toMatchObject({ contactName: '白云芬', contactPhone: '' })
  expect(await hostBranch.call(getOverview, { params })).toMatchObject({
    today: { gatherings: 1, signIns: 1 },
    measures: { gatheringsByKind: { THEME_DAY: 1 } },
  })
})

test('deprecated inputs are accepted, and a wrong current password is refused', async () => {
  const { secretary, home: organisationId } = scenario
  expect((await secretary.call(listFloating, { params: { organisationId }, query: { state: 'TRANSFERRED' as never } })).items).toEqual([])
  const password = 'Shanlu-wanwan-18'
  const change = (current: string) => ({ body: { password: `${password}!`, current } })
  await secretary.call(setPassword, { body: { password } })
  expect((await secretary.refusal(setPassword, change('wrong'))).code).toBe('SIGN_IN_REFUSED')
  expect(await secretary.call(setPassword, change(password))).toEqual({ done: true })
})

test('a ballot in a session and a transfer without approval are refused with their replacement', async () => {
  const { member, secretary, home: organisationId } = scenario
  const params = { organisationId, registrationId }
  const problems = [
    await member.refusal(castMyBallot, { params: { year }, body: { rows: [] } }),
    await secretary.refusal(takeStep, { params: { ...params, stepId: randomUUID() }, body: { action: 'TRANSFER' as never, on: today } }),
    await secretary.refusal(getLetter, { params, query: { kind: 'TRANSFER' } as never }),
  ]
  for (const problem of problems) {
    expect(problem).toMatchObject({ status: 410, code: 'REPLACED' })
    expect(JSON.stringify(problem)).toMatch(/reviews\.putBallot|cases\.openCase/)
  }
})

test('an open pledge can be edited, and its due date removed', async () => {
  const params = { promiseId: randomUUID() }
  const { version } = await scenario.member.call(promises.putMyPromise, { params, body: { year, text: '修路', dueOn: today } })
  const edited = await scenario.member.call(promises.putMyPromise, { params, body: { year, text: '修桥', version } })
  expect(edited).toMatchObject({ text: '修桥', dueOn: null, version: version + 1 })
})

test('an item whose owner has died is still listed as open', async () => {
  const { secretary, home: organisationId } = scenario
  const [ownerId = ''] = await testApp.addMembers('甲村党支部', 1)
  const params = { organisationId, rectificationId: randomUUID() }
  await secretary.call(items.putRectification, { params, body: { year, problem: '公示晚', measure: '按时公示', ownerId, dueOn: today } })
  await testApp.inside((ctx) => changeMemberStatus(ctx, testApp.app.services, '532530', ownerId, { kind: 'DIED', on: today, paper: '' }))
  await runJobToEnd(testApp.app, 'cases.findDepartures')
  await runQueuedJobs(testApp.app, 'cases.applyDeparture')
  const listed = await secretary.call(items.listRectifications, { params: { organisationId }, query: { year } })
  expect(listed.items).toContainEqual(expect.objectContaining({ ownerId, state: 'OPEN', version: 2 }))
})

test('the exported queries of that release run on the current tables', async () => {
  await transact(testApp.app.jobsPool, async (ctx) => {
    expect(await ctx.query(heldByMonth())).toContainEqual(expect.objectContaining({ period: today.slice(0, 7), gatherings: 1 }))
    expect(await ctx.query(heldByDay(today))).toContainEqual(expect.objectContaining({ period: today }))
    expect(await ctx.query(dutiesByMonth(sql`select '', null::uuid`))).toEqual([])
    const { county, subjectId } = await ctx.get(
      sql<{ county: string; subjectId: string }>`select county, subject_id from platform.audit where subject_id is not null limit 1`,
    )
    expect(await listAudit(ctx, county, subjectId, 1)).toMatchObject([{ subjectId }])
  })
})
