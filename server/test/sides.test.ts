/**
 * A record that two organisations share: each operation on a registration says whose part it is (`access.side`), and it is that side alone that
 * does it. Every operation × home, host, a host of before and somebody else, as the contract has them.
 *
 * Seen to fail as it was: the host printed the letter of transfer in the home branch's name, and took away the file that introduces the member
 * with copies of the pass, signed by the province.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { operations } from '#contract'
import { getRegistration, takeMyStep, takeStep } from '#contract/party-life/floating'
import type { Operation, Side } from '#contract/operation'
import { disputeParticipation, getLedger, getMyLedger } from '#contract/party-life/participations'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { assigned, begun, bound, confirmed, departure, issued, openStory, registered, type Story, takenIn, today } from './floating.ts'

let testApp: TestApp
let story: Story
let ids: Record<string, string>

const year = today.slice(0, 4)
const shared = operations.filter(({ path, access }) => 'within' in access && /:(registration|participation)Id/.test(path))

beforeAll(async () => {
  testApp = await createTestApp()
  story = await openStory(testApp)
  const registrationId = await registered(story, story.memberId)
  const passId = await issued(testApp, story, registrationId)
  await takenIn(story, await bound(story.member))
  await assigned(story, registrationId)
  await confirmed(story, await begun(story))
  await testApp.catchUp()
  const { participations } = await story.member.call(getMyLedger, { params: { year: Number(year) } })
  const participationId = participations[0]?.id ?? ''
  await story.member.call(disputeParticipation, { params: { participationId }, body: { text: '我在场' } })
  ids = { registrationId, passId, participationId, year }
})
afterAll(() => testApp.close())

/** What each operation takes, so that it is refused for the side and for nothing else. */
const bodies = (): Record<string, unknown> => ({
  'floating.putRegistration': departure(story.memberId),
  'floating.takeStep': { action: 'CONTACT', on: today, how: 'PHONE' },
  'floating.putOpinion': { text: '表现良好' },
  'floating.answerDispute': { outcome: 'STANDS', text: '核对过' },
})

async function knock(person: Person, operation: Operation, at: string): Promise<string> {
  const names = [...operation.path.matchAll(/:([A-Za-z]+)/g)].map((match) => match[1] ?? '')
  const params = Object.fromEntries(
    names.map((name) => [name, name === 'organisationId' ? testApp.node(at).id : (ids[name] ?? randomUUID())]),
  )
  const body = bodies()[operation.id]
  const answer = await person.ask(operation, { params, ...(body === undefined ? {} : { body: body as never }) })
  const code = (answer.body as { code?: string } | null)?.code
  return answer.status === 404
    ? 'unseen'
    : code === 'NOT_YOURS'
      ? 'refused'
      : answer.status < 300 || code === 'WRONG_STATE'
        ? 'let in'
        : `${code}`
}

/** Those whose role the operation is for, on each side. */
const people = (): { side: Side | null; role: string; person: Person; at: string }[] => [
  { side: 'HOME', role: 'BRANCH_SECRETARY', person: story.secretary, at: '甲村党支部' },
  { side: 'HOME', role: 'COMMITTEE_ADMIN', person: story.committee, at: '甲镇党委' },
  { side: 'HOST', role: 'BRANCH_SECRETARY', person: story.hostBranch, at: '丙村党支部' },
  { side: 'HOST', role: 'COMMITTEE_ADMIN', person: story.hostCommittee, at: '乙镇党委' },
]

test('every operation on a shared record says whose part it is, and only they do it', async () => {
  expect(shared.filter(({ access }) => !('side' in access)).map(({ id }) => id)).toEqual([])
  expect(shared.length).toBeGreaterThan(8)
  const wrong: string[] = []
  for (const operation of shared) {
    const { access } = operation
    if (!('side' in access)) continue
    for (const { side, role, person, at } of people().filter((each) => each.role in access.expect)) {
      const expected = access.side === 'EITHER' || access.side === side ? 'let in' : 'refused'
      const found = await knock(person, operation, at)
      if (found !== expected) wrong.push(`${operation.id} for ${role} of ${side}: ${found}, expected ${expected}`)
    }
  }
  expect(wrong).toEqual([])
})

test('home alone reads what it noted, how somebody was looked for and what they reported home', async () => {
  const params = { registrationId: ids['registrationId'] ?? '', stepId: randomUUID() }
  const report = { action: 'REPORT_BACK' as const, on: today, note: '父亲住院，借了钱' }
  await story.member.call(takeMyStep, { params, body: report })
  const seen = async (by: Person, organisationId: string) => {
    const at = { organisationId, registrationId: params.registrationId }
    return JSON.stringify([
      await by.call(getRegistration, { params: at }),
      await by.call(getLedger, { params: { ...at, year: Number(year) } }),
    ])
  }
  expect(await seen(story.secretary, story.home)).toContain(report.note)
  expect(await seen(story.hostBranch, story.branch)).not.toContain(report.note)
})

test('a host of before and somebody who never was one learn nothing of it', async () => {
  const { registrationId = '' } = ids
  await story.secretary.call(takeStep, {
    params: { organisationId: story.home, registrationId, stepId: randomUUID() },
    body: { action: 'MOVE', on: today, destination: { areaCode: '530302', place: '', unit: '', fixed: false } },
  })
  const strangers = [
    { role: 'BRANCH_SECRETARY', person: story.hostBranch, at: '丙村党支部' },
    { role: 'COMMITTEE_ADMIN', person: story.hostCommittee, at: '乙镇党委' },
    { role: 'BRANCH_SECRETARY', person: await testApp.signIn('BRANCH_SECRETARY', '乙村党支部'), at: '乙村党支部' },
  ]
  const seen: string[] = []
  for (const operation of shared.filter(({ path }) => path.includes(':registrationId'))) {
    const { access } = operation
    for (const { role, person, at } of strangers.filter((each) => 'expect' in access && each.role in access.expect)) {
      const found = await knock(person, operation, at)
      // Whoever registers somebody names a member of their own.
      if (found !== 'unseen' && found !== 'NOT_ON_ROSTER') seen.push(`${operation.id} for ${role} at ${at}: ${found}`)
    }
  }
  expect(seen).toEqual([])
})
