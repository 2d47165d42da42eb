/**
 * Home and host share a floating member's registration. Each operation declares which side may call it (`access.side`). These tests call
 * every such operation as home, host, former host and an unrelated branch.
 *
 * Without this rule, the host could print the transfer letter in the home branch's name, or download the member's introduction file with
 * signed copies of the pass.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { operations } from '#contract'
import { getRegistration, takeMyStep, takeStep } from '#contract/party-life/floating'
import type { Operation, Side } from '#contract/operation'
import { disputeParticipation, getLedger, getMyLedger } from '#contract/party-life/participations'
import { type TestApp, createTestApp, type Person } from '#test-app'
import {
  assignToHostBranch,
  startHostGathering,
  bindPassToPhone,
  confirmHostGathering,
  departureBody,
  issueTestPass,
  createFloatingScenario,
  registerDeparture,
  type FloatingScenario,
  reportInAtHost,
  today,
} from '../drivers/floating.ts'

let testApp: TestApp
let scenario: FloatingScenario
let ids: Record<string, string>

const year = today.slice(0, 4)
const sharedOperations = operations.filter(({ path, access }) => 'within' in access && /:(registration|participation)Id/.test(path))

beforeAll(async () => {
  testApp = await createTestApp()
  scenario = await createFloatingScenario(testApp)
  const registrationId = await registerDeparture(scenario, scenario.memberId)
  const passId = await issueTestPass(testApp, scenario, registrationId)
  await reportInAtHost(scenario, await bindPassToPhone(scenario.member))
  await assignToHostBranch(scenario, registrationId)
  await confirmHostGathering(scenario, await startHostGathering(scenario))
  await testApp.catchUp()
  const { participations } = await scenario.member.call(getMyLedger, { params: { year: Number(year) } })
  const participationId = participations[0]?.id ?? ''
  await scenario.member.call(disputeParticipation, { params: { participationId }, body: { text: '我在场' } })
  ids = { registrationId, passId, participationId, year }
})
afterAll(() => testApp.close())

/** Valid bodies, so that the side is the only reason for a rejection. */
const bodies = (): Record<string, unknown> => ({
  'floating.putRegistration': departureBody(scenario.memberId),
  'floating.takeStep': { action: 'CONTACT', on: today, how: 'PHONE' },
  'floating.issuePass': { issuedOn: today },
  'floating.setPassState': { state: 'ACTIVE', reason: '核对过' },
  'floating.putOpinion': { text: '表现良好' },
  'floating.answerDispute': { outcome: 'STANDS', text: '核对过' },
})

async function probe(person: Person, operation: Operation, at: string): Promise<string> {
  const names = [...operation.path.matchAll(/:([A-Za-z]+)/g)].map((match) => match[1] ?? '')
  const params = Object.fromEntries(
    names.map((name) => [name, name === 'organisationId' ? testApp.node(at).id : (ids[name] ?? randomUUID())]),
  )
  const body = bodies()[operation.id]
  const response = await person.ask(operation, { params, ...(body === undefined ? {} : { body: body as never }) })
  const code = (response.body as { code?: string } | null)?.code
  return response.status === 404
    ? 'unseen'
    : code === 'NOT_YOURS'
      ? 'refused'
      : response.status < 300 || code === 'WRONG_STATE'
        ? 'allowed'
        : `${code}`
}

/** The branch secretary and committee administrator of each side. */
const people = (): { side: Side | null; role: string; person: Person; at: string }[] => [
  { side: 'HOME', role: 'BRANCH_SECRETARY', person: scenario.secretary, at: '甲村党支部' },
  { side: 'HOME', role: 'COMMITTEE_ADMIN', person: scenario.committee, at: '甲镇党委' },
  { side: 'HOST', role: 'BRANCH_SECRETARY', person: scenario.hostBranch, at: '丙村党支部' },
  { side: 'HOST', role: 'COMMITTEE_ADMIN', person: scenario.hostCommittee, at: '乙镇党委' },
]

test('every operation on a shared record declares its side and allows only that side', async () => {
  expect(sharedOperations.filter(({ access }) => !('side' in access)).map(({ id }) => id)).toEqual([])
  expect(sharedOperations.length).toBeGreaterThan(8)
  const mismatches: string[] = []
  for (const operation of sharedOperations) {
    const { access } = operation
    if (!('side' in access)) continue
    for (const { side, role, person, at } of people().filter((each) => each.role in access.expect)) {
      const expected = access.side === 'EITHER' || access.side === side ? 'allowed' : 'refused'
      const found = await probe(person, operation, at)
      if (found !== expected) mismatches.push(`${operation.id} for ${role} of ${side}: ${found}, expected ${expected}`)
    }
  }
  expect(mismatches).toEqual([])
})

test("a member's report to the home branch is hidden from the host", async () => {
  const params = { registrationId: ids['registrationId'] ?? '', stepId: randomUUID() }
  const report = { action: 'REPORT_BACK' as const, on: today, note: '父亲住院，借了钱' }
  await scenario.member.call(takeMyStep, { params, body: report })
  const seen = async (by: Person, organisationId: string) => {
    const at = { organisationId, registrationId: params.registrationId }
    return JSON.stringify([
      await by.call(getRegistration, { params: at }),
      await by.call(getLedger, { params: { ...at, year: Number(year) } }),
    ])
  }
  expect(await seen(scenario.secretary, scenario.home)).toContain(report.note)
  expect(await seen(scenario.hostBranch, scenario.branch)).not.toContain(report.note)
})

test('a former host and an unrelated branch cannot see the registration', async () => {
  const { registrationId = '' } = ids
  await scenario.secretary.call(takeStep, {
    params: { organisationId: scenario.home, registrationId, stepId: randomUUID() },
    body: { action: 'MOVE', on: today, destination: { areaCode: '530302', place: '', unit: '', fixed: false } },
  })
  const outsiders = [
    { role: 'BRANCH_SECRETARY', person: scenario.hostBranch, at: '丙村党支部' },
    { role: 'COMMITTEE_ADMIN', person: scenario.hostCommittee, at: '乙镇党委' },
    { role: 'BRANCH_SECRETARY', person: await testApp.signIn('BRANCH_SECRETARY', '乙村党支部'), at: '乙村党支部' },
  ]
  const seen: string[] = []
  for (const operation of sharedOperations.filter(({ path }) => path.includes(':registrationId'))) {
    const { access } = operation
    for (const { role, person, at } of outsiders.filter((each) => 'expect' in access && each.role in access.expect)) {
      const found = await probe(person, operation, at)
      // `putRegistration` gives NOT_ON_ROSTER, because a branch can register only its own members.
      if (found !== 'unseen' && found !== 'NOT_ON_ROSTER') seen.push(`${operation.id} for ${role} at ${at}: ${found}`)
    }
  }
  expect(seen).toEqual([])
})
