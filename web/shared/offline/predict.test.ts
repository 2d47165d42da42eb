/**
 * A predicted gathering must satisfy the contract's schema, so that pages can render it like a server response.
 *
 * Regression: an offline vote had no `sentence`, which broke the meeting page until reconnection.
 */
import { describe, expect, test } from 'vitest'
import { operations } from '#contract'
import { Gathering } from '#contract/party-life/meetings'
import { documents } from '#contract/portal/sync'
import type { PendingCommand } from './syncProtocol.ts'
import { loadVoteRules, isCommandForGathering, predictGathering, type GatheringDetail } from './predict.ts'

const id = (n: number) => `01990000-0000-7000-8000-00000000000${n}`
const [organisationId, gatheringId, itemId, contributionId] = [id(1), id(2), id(3), id(4)]
const members = [id(5), id(6), id(7)] as const
const [memberId] = members
const at = '2026-03-20T11:30:00Z'
const people = members.map((member) => ({ memberId: member, name: member, hasVote: true, probationary: false }))
const context = {
  people,
  county: '532530',
  organisationName: '隔界村党支部',
  aboveBranches: false,
  me: { memberId, name: '盘文亮' },
  post: { role: 'RECORDER' as const, isAtHome: true },
}
const segments = [{ id: id(8), kind: 'GENERAL_MEETING' }]
const plan = { title: '党员大会', segments, mode: 'HYBRID', plannedStart: at, agenda: [{ id: itemId, title: '修水渠' }] }
const vote = { itemId, title: '先修上段', ballot: 'HANDS', agree: 2, against: 0, abstain: 0 }
const record = { actualStart: at, actualEnd: '2026-03-20T12:30:00Z', hostId: memberId, agenda: plan.agenda, minutes: '', version: 1 }

/** One request body per gathering command, without the fields that have contract defaults. */
const bodies: Record<string, unknown> = {
  'meetings.putGathering': plan,
  'meetings.notifyGathering': undefined,
  'meetings.startGathering': { at },
  'meetings.putAttendance': { rows: members.map((member) => ({ memberId: member, state: 'PRESENT_ONSITE', deviceAt: at })) },
  'meetings.signInToGathering': { how: 'ONLINE', deviceAt: at },
  'meetings.askLeave': { reason: 'BORDER_PATROL' },
  'meetings.answerNotice': { coming: true },
  'meetings.putContribution': { text: '界桩那边正常', deviceAt: at },
  'meetings.decideContribution': { counts: true },
  'meetings.putRecord': { ...record, speeches: [{ memberId, gist: '同意' }], resolutions: [vote], sign: true },
  'meetings.signRecord': { version: 1 },
  'meetings.takeBackStart': undefined,
  'floating.putDoorCheck': { presented: 'x', deviceAt: at, admitted: true, note: '' },
}

const commandFor = (operation: string): PendingCommand => ({
  id: id(9),
  operation,
  params: { organisationId, gatheringId, memberId, contributionId },
  body: bodies[operation],
  postId: null,
  seq: 1,
  deviceAt: at,
  offsetMs: null,
})
/** Applies commands in order, using each result as the next command's merge base. */
const applyCommands = (known: GatheringDetail | undefined, ...acts: string[]) =>
  acts.reduce<GatheringDetail | undefined>((gathering, kind) => {
    const base = gathering === undefined ? undefined : documents[kind]?.content(gathering)
    return predictGathering(gathering, [{ ...commandFor(kind), base }], context)
  }, known)

const started = applyCommands(undefined, 'meetings.putGathering', 'meetings.startGathering')

describe('a gathering with pending commands', () => {
  const kinds = operations.filter((o) => o.offline === true && (o.path.includes(':gatheringId') || o.id in bodies)).map((o) => o.id)

  test.each(kinds)('matches the schema after %s', (kind) => {
    expect(Object.keys(bodies)).toContain(kind)
    expect(isCommandForGathering(commandFor(kind), gatheringId)).toBe(true)
    for (const known of [undefined, started, applyCommands(started, 'meetings.putAttendance', 'meetings.putRecord')]) {
      const gathering = applyCommands(known, ...(known === undefined ? ['meetings.putGathering'] : []), kind)
      expect(Gathering.safeParse(gathering).error?.issues).toBeUndefined()
    }
  })

  test('lists the same next steps as the server, and never lets the author confirm the record', () => {
    expect(started?.may).toEqual(['takeBack', 'callRoll', 'record'])
    expect(applyCommands(started, 'meetings.putAttendance', 'meetings.putRecord')?.may).toEqual(['callRoll', 'record', 'check'])
  })

  // Regression: without a county, the phone checked late entry against the general rule instead of the county's.
  test("has its branch's county before it reaches the server", () => {
    expect(started?.county).toBe('532530')
  })

  test('evaluates a vote as the server does, and again after the roll call changes', async () => {
    await loadVoteRules()
    const voted = applyCommands(started, 'meetings.putAttendance', 'meetings.putRecord')
    expect(voted?.resolutions[0]).toMatchObject({ eligible: 3, present: 3, passed: true })
    const absent = { rows: [{ memberId, state: 'ABSENT', deviceAt: at }] }
    const seen = [{ memberId, state: 'PRESENT_ONSITE' }]
    const fewer = predictGathering(voted, [{ ...commandFor('meetings.putAttendance'), body: absent, base: seen }], context)
    expect(fewer?.resolutions[0]).toMatchObject({ present: 2 })
    // Regression check: the verdict must stay visible after an offline roll-call change.
    expect(fewer?.verdicts[0]).toMatchObject({ valid: true, eligible: 3, present: 2, reads: 'VALID' })
  })
})
