/**
 * Property test over random sequences of actions and retries. A member never has two valid passes, the host always matches the state, no
 * participation is lost or counted twice, and pass verification agrees with the stored pass state.
 *
 * It fails if copies of a replaced or revoked pass stay valid, or if a late entry check is not recorded or does not override an absence.
 */
import { randomUUID } from 'node:crypto'
import fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getRegistration, putRegistration, takeIn, takeStep } from '#contract/party-life/floating'
import { putDoorCheck } from '#contract/party-life/passes'
import { listParticipations } from '#contract/party-life/participations'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { verify } from '#pass'
import { sql } from '#platform'
import {
  begun,
  bound,
  confirmed,
  deciding,
  departure,
  openStory,
  type Phone,
  shown,
  type Story,
  today,
  trustOf,
} from '../../../test/floating.ts'

let testApp: TestApp
let story: Story
beforeAll(async () => {
  testApp = await createTestApp()
  story = await openStory(testApp)
})
afterAll(() => testApp.close())

const actions = [
  'REGISTER',
  'ISSUE',
  'BIND',
  'SUSPEND',
  'RESUME',
  'REVOKE',
  'REPORT_IN',
  'ASSIGN',
  'MOVE_HOME',
  'MOVE_HOST',
  'RETURN',
  'GATHER',
  'PRESENT',
  'PRESENT_AGAIN',
  'PRESENT_LATE',
  'CONFIRM',
  'CATCH_UP',
] as const
type Action = (typeof actions)[number]

/** A simple model of the actions taken so far. */
class World {
  registrationId: string | undefined
  phones: Phone[] = []
  gatheringId: string | undefined
  /** Id of the most recently confirmed gathering. */
  heldLast: string | undefined
  /** Gatherings at which the host let the member in. */
  attended = new Set<string>()
  lastCheck: { gatheringId: string; checkId: string; body: { presented: string; deviceAt: string; admitted: true } } | undefined
  readonly member: Person
  readonly memberId: string

  constructor(member: Person, memberId: string) {
    this.member = member
    this.memberId = memberId
  }

  get phone(): Phone | undefined {
    return this.phones.at(-1)
  }
}

/** Returns whether a request succeeded. A rejection is allowed, but a server error fails the test. */
async function attempt(work: Promise<{ status: number; body: unknown }>): Promise<boolean> {
  const { status, body } = await work
  if (status >= 500) throw new Error(JSON.stringify(body))
  return status < 300
}

async function act(world: World, action: Action): Promise<void> {
  const { secretary, committee, hostCommittee, hostRecorder, home, host, branch } = story
  const registrationId = world.registrationId ?? randomUUID()
  const step = (who: Person, organisationId: string, body: object) =>
    attempt(
      who.ask(takeStep, {
        params: { organisationId, registrationId, stepId: randomUUID() },
        body: { on: today, note: '', ...body } as never,
      }),
    )
  const destination = { areaCode: '530302', place: '另一处', unit: '', fixed: false }
  switch (action) {
    case 'REGISTER': {
      const fresh = randomUUID()
      const done = await attempt(
        secretary.ask(putRegistration, { params: { organisationId: home, registrationId: fresh }, body: departure(world.memberId) }),
      )
      if (done) world.registrationId = fresh
      return
    }
    case 'ISSUE': {
      const issue = deciding(testApp, registrationId, 'ISSUE')
      await attempt(committee.ask(takeStep, issue))
      // Retry, as if the response had been lost.
      await attempt(committee.ask(takeStep, issue))
      return
    }
    case 'BIND':
      await bound(world.member).then(
        (phone) => void world.phones.push(phone),
        (error: Error) => {
          if (error.message.includes('500')) throw error
        },
      )
      return
    case 'SUSPEND':
    case 'RESUME':
    case 'REVOKE':
      await attempt(committee.ask(takeStep, deciding(testApp, registrationId, action)))
      return
    case 'REPORT_IN':
      if (world.phone === undefined) return
      await attempt(
        hostCommittee.ask(takeIn, {
          params: { organisationId: host, stepId: randomUUID() },
          body: { presented: await shown(world.phone), on: today },
        }),
      )
      return
    case 'ASSIGN':
      await step(hostCommittee, host, { action: 'ASSIGN', branchId: branch })
      return
    case 'MOVE_HOME':
      await step(secretary, home, { action: 'MOVE', destination })
      return
    case 'MOVE_HOST':
      await step(hostCommittee, host, { action: 'MOVE', destination })
      return
    case 'RETURN':
      await step(secretary, home, { action: 'RETURN' })
      return
    case 'GATHER':
      world.gatheringId ??= await begun(story)
      return
    case 'PRESENT': {
      if (world.phone === undefined) return
      world.gatheringId ??= await begun(story)
      const body = { presented: await shown(world.phone), deviceAt: new Date().toISOString(), admitted: true as const }
      world.lastCheck = { gatheringId: world.gatheringId, checkId: randomUUID(), body }
      await send(world, hostRecorder, branch)
      return
    }
    case 'PRESENT_AGAIN':
      if (world.lastCheck !== undefined) await send(world, hostRecorder, branch)
      return
    case 'CONFIRM':
      if (world.gatheringId === undefined) return
      await confirmed(story, world.gatheringId)
      world.heldLast = world.gatheringId
      world.gatheringId = undefined
      return
    case 'PRESENT_LATE': {
      // The phone used at the door comes back online after the record is confirmed.
      if (world.phone === undefined || world.heldLast === undefined) return
      const body = { presented: await shown(world.phone), deviceAt: new Date().toISOString(), admitted: true as const }
      world.lastCheck = { gatheringId: world.heldLast, checkId: randomUUID(), body }
      await send(world, hostRecorder, branch)
      return
    }
    case 'CATCH_UP':
      await testApp.catchUp()
  }
}

async function send(world: World, who: Person, organisationId: string): Promise<void> {
  const { lastCheck } = world
  if (lastCheck === undefined) return
  const { gatheringId, checkId, body } = lastCheck
  if (await attempt(who.ask(putDoorCheck, { params: { organisationId, gatheringId, checkId }, body }))) world.attended.add(gatheringId)
}

/** Asserts the invariants that must hold after every action. */
async function judge(world: World): Promise<void> {
  const { good, open } = await testApp.inside((ctx) =>
    ctx.get(sql<{ good: number; open: number }>`
      select (select count(*)::int from floating.pass where member_id = ${world.memberId} and state in ('ACTIVE', 'SUSPENDED')) as good,
        (select count(*)::int from floating.registration where member_id = ${world.memberId} and state not in ('RETURNED', 'CLOSED')) as open`),
  )
  expect(good).toBeLessThanOrEqual(1)
  expect(open).toBeLessThanOrEqual(1)
  if (world.registrationId === undefined) return
  const registration = await story.secretary.call(getRegistration, {
    params: { organisationId: story.home, registrationId: world.registrationId },
  })
  // A registration has a host exactly when it is in a hosted state.
  const hosted = ['REPORTED_IN', 'ASSIGNED', 'PARTICIPATING'].includes(registration.state)
  expect(registration.hostId !== null).toBe(hosted)
  if (registration.state === 'ASSIGNED' || registration.state === 'PARTICIPATING') expect(registration.branchId).not.toBeNull()
  // An offline verifier agrees with the stored pass state.
  const trust = await trustOf(testApp)
  const outcomes = []
  for (const phone of world.phones) outcomes.push((await verify(await shown(phone), trust, new Date())).outcome)
  expect(outcomes.filter((outcome) => outcome === 'VALID').length).toBeLessThanOrEqual(1)
  const state = registration.pass?.state
  if (state !== 'ACTIVE') expect(outcomes).not.toContain('VALID')
  if (outcomes.includes('SUSPENDED')) expect(state).toBe('SUSPENDED')
}

/** Asserts that, after all events are processed, the member is present exactly once at each gathering that admitted them. */
async function judgeParticipations(world: World): Promise<void> {
  if (world.gatheringId !== undefined) await confirmed(story, world.gatheringId)
  await testApp.catchUp()
  const { items } = await story.secretary.call(listParticipations, {
    params: { organisationId: story.home },
    query: { memberId: world.memberId },
  })
  const present = items.filter(({ attendance }) => attendance === 'PRESENT').map(({ gatheringId }) => gatheringId ?? '')
  expect(present.toSorted()).toEqual([...world.attended].toSorted())
  expect(new Set(items.map(({ gatheringId }) => gatheringId)).size).toBe(items.length)
}

const weighted = fc.constantFrom<Action>(...actions)
/** Generates the given sequence with random actions in between, so that enough runs reach the later states. */
const along = (...way: Action[]) =>
  fc
    .tuple(...way.map((action) => fc.tuple(fc.constant(action), fc.array(weighted, { maxLength: 1 }))))
    .map((parts) => parts.flatMap(([action, others]) => [action, ...others]))
const start: Action[] = ['REGISTER', 'ISSUE', 'BIND', 'REPORT_IN', 'ASSIGN']
const histories = fc.oneof(
  along(...start, 'PRESENT', 'CONFIRM', 'PRESENT_AGAIN'),
  along(...start, 'GATHER', 'CONFIRM', 'PRESENT_LATE'),
  fc.array(weighted, { maxLength: 14 }),
)

test('random action sequences never produce two passes, an inconsistent host, or lost or duplicate participation', async () => {
  await fc.assert(
    fc.asyncProperty(histories, async (history) => {
      const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
      const world = new World(await testApp.signIn('MEMBER', '甲村党支部', { memberId }), memberId)
      for (const action of history) {
        await act(world, action)
        await judge(world)
      }
      await judgeParticipations(world)
    }),
    { numRuns: 20, endOnFailure: true },
  )
}, 240_000)

test('when two hosts scan the same pass concurrently, only one succeeds', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const world = new World(await testApp.signIn('MEMBER', '甲村党支部', { memberId }), memberId)
  for (const action of ['REGISTER', 'ISSUE', 'BIND'] as const) await act(world, action)
  const { phone } = world
  if (phone === undefined) throw new Error('no phone')
  const other = await testApp.signIn('BRANCH_SECRETARY', '丙村党支部')
  const presented = await shown(phone)
  const asked = (who: Person, organisationId: string) =>
    who.ask(takeIn, { params: { organisationId, stepId: randomUUID() }, body: { presented, on: today } })
  const answers = await Promise.all([asked(story.hostCommittee, story.host), asked(other, story.branch)])
  expect(answers.filter(({ status }) => status < 300)).toHaveLength(1)
  expect(answers.filter(({ status }) => status >= 500)).toEqual([])
  await judge(world)
})
