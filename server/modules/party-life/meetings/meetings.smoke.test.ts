/** Tests a gathering from plan to archive, including error cases, in a branch of eleven members with a secretary and a recorder. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import { putAttendance } from '#contract/party-life/attendance'
import {
  cancelGathering,
  getGathering,
  listGatherings,
  listMyGatherings,
  notifyGathering,
  postponeGathering,
  putGathering,
  startGathering,
} from '#contract/party-life/meetings'
import { amendGathering, archiveGathering, confirmGathering, putRecord } from '#contract/party-life/record'
import { listNotifications } from '#contract/portal/notifications'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { setSeats } from '#modules/directory/organisations'
import { type RawBuilder, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { createTestGroup } from '../../../test/fixtures/group.ts'
import { withApproval } from '../../../test/drivers/approvals.ts'

let testApp: TestApp
let secretary: Person
let recorder: Person
let member: Person
let ids: string[]

beforeAll(async () => {
  testApp = await createTestApp()
  ids = await testApp.addMembers('甲村党支部', 11)
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '李阿普', memberId: memberIdAt(0) })
  recorder = await testApp.signIn('RECORDER', '甲村党支部', { name: '白云芬', memberId: memberIdAt(1) })
  member = await testApp.signIn('MEMBER', '甲村党支部', { name: '盘文亮', memberId: memberIdAt(3) })
})
afterAll(() => testApp.close())

const memberIdAt = (n: number): string => ids[n] ?? ''
const paramsFor = (gatheringId: string, branch = '甲村党支部') => ({ organisationId: testApp.node(branch).id, gatheringId })
const daysFromNow = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString()
type Plan = BodyIn<typeof putGathering>
type Kind = Plan['segments'][number]['kind']
type Record = BodyIn<typeof putRecord>
type Gathering = ReturnsOf<typeof getGathering>

const planFor = (kinds: readonly Kind[], more: Partial<Plan> = {}): Plan => ({
  title: '支部党员大会：讨论饮水管更换',
  segments: kinds.map((kind) => ({ id: randomUUID(), kind })),
  mode: 'HYBRID',
  place: '村活动室',
  plannedStart: daysFromNow(1),
  ...more,
})

async function createPlannedGathering(kinds: readonly Kind[] = ['GENERAL_MEETING'], more: Partial<Plan> = {}): Promise<string> {
  const gatheringId = randomUUID()
  await recorder.call(putGathering, { params: paramsFor(gatheringId), body: planFor(kinds, more) })
  return gatheringId
}

/** Plans and starts a gathering with `present` of the eleven members attending. */
async function createStartedGathering(present: number, kinds?: readonly Kind[], began = daysFromNow(-0.1)): Promise<string> {
  const gatheringId = await createPlannedGathering(kinds)
  await recorder.call(startGathering, { params: paramsFor(gatheringId), body: { at: began } })
  await callRoll(gatheringId, present)
  return gatheringId
}

const callRoll = (gatheringId: string, present: number, online = 0) =>
  recorder.call(putAttendance, {
    params: paramsFor(gatheringId),
    body: {
      rows: ids.map((memberId, n) => ({
        memberId,
        state: n < online ? ('PRESENT_ONLINE' as const) : n < present ? ('PRESENT_ONSITE' as const) : ('LEAVE' as const),
        leaveReason: n < present ? null : ('BORDER_PATROL' as const),
        deviceAt: daysFromNow(0),
      })),
    },
  })

const fetchGathering = (gatheringId: string, by: Person = recorder): Promise<Gathering> =>
  by.call(getGathering, { params: paramsFor(gatheringId) })
const recordFor = (gathering: Gathering, more: Partial<Record> = {}): Record => ({
  actualStart: gathering.actualStart ?? daysFromNow(-0.1),
  actualEnd: new Date(Date.parse(gathering.actualStart ?? daysFromNow(-0.1)) + 3_600_000).toISOString(),
  hostId: memberIdAt(0),
  agenda: [{ id: randomUUID(), title: '方案', note: '全长 2.3 公里' }],
  speeches: [{ memberId: memberIdAt(1), gist: '先换上寨' }],
  minutes: '讨论并通过方案。',
  version: gathering.version,
  ...more,
})
const writeRecord = async (gatheringId: string, more: Partial<Record> = {}) =>
  recorder.call(putRecord, { params: paramsFor(gatheringId), body: recordFor(await fetchGathering(gatheringId), more) })
const confirm = async (gatheringId: string, by: Person = secretary) =>
  by.call(confirmGathering, { params: paramsFor(gatheringId), body: { version: (await fetchGathering(gatheringId)).version } })
const eventsOf = async (gatheringId: string) => {
  const rows = await testApp.inside((ctx) =>
    ctx.query(sql<{ type: string }>`select type from platform.event where subject_id = ${gatheringId} order by position`),
  )
  return rows.map((row) => row.type.replace('meetings.gathering.', ''))
}
const vote = (more: Partial<NonNullable<Record['resolutions']>[number]> = {}) => ({
  itemId: randomUUID(),
  title: '通过方案',
  ballot: 'HANDS' as const,
  agree: 6,
  against: 0,
  abstain: 0,
  ...more,
})

describe('the lifecycle of a gathering', () => {
  test('a gathering is planned, announced, started, recorded, confirmed by a second person, archived and amended @main', async () => {
    const gatheringId = await createPlannedGathering(['GENERAL_MEETING', 'THEME_DAY'])
    expect(await fetchGathering(gatheringId)).toMatchObject({ state: 'PLANNED', roster: [] })

    const notified = await recorder.call(notifyGathering, { params: paramsFor(gatheringId) })
    expect(notified.state).toBe('NOTIFIED')
    expect(notified.roster).toHaveLength(11)
    const { items: inbox } = await member.call(listNotifications)
    expect(inbox.filter((notice) => notice.href.includes(gatheringId))).toMatchObject([
      { title: { zh: expect.stringContaining('会议通知') } },
    ])

    await recorder.call(startGathering, { params: paramsFor(gatheringId), body: { at: daysFromNow(0) } })
    expect(await callRoll(gatheringId, 7)).toMatchObject({
      state: 'IN_PROGRESS',
      expected: 11,
      present: 7,
      verdicts: [{ valid: true, need: 6 }, { valid: true }],
    })

    const recorded = await writeRecord(gatheringId)
    expect(recorded).toMatchObject({ state: 'DRAFT_MINUTES', recorderName: '白云芬', may: expect.not.arrayContaining(['confirm']) })
    expect(await fetchGathering(gatheringId, secretary)).toMatchObject({ may: expect.arrayContaining(['confirm']) })

    const confirmed = await confirm(gatheringId)
    expect(confirmed).toMatchObject({ state: 'CONFIRMED', confirmedByName: '李阿普', expected: 11, present: 7, lateEntry: false })
    expect(confirmed.digest).toMatch(/^[0-9a-f]{64}$/)
    expect(confirmed.verdicts[0]).toMatchObject({
      kind: 'GENERAL_MEETING',
      valid: true,
      eligible: 11,
      present: 7,
      need: 6,
      ruleId: 'MEET-GENERAL-Q',
    })
    expect(await secretary.call(archiveGathering, { params: paramsFor(gatheringId) })).toMatchObject({ state: 'ARCHIVED' })

    const params = { ...paramsFor(gatheringId), amendmentId: randomUUID() }
    const body = { field: 'minutes' as const, new: '讨论并通过方案，先换上寨。', reason: '漏记次序' }
    // Like the confirmation, an amendment takes two people.
    const alone = await secretary.refusal(amendGathering, { params, body })
    expect(alone).toMatchObject({ code: 'AGREEMENT_NEEDED' })
    expect(alone.detail).toContain('“讨论并通过方案。”改为“讨论并通过方案，先换上寨。”。理由：漏记次序')
    expect(await fetchGathering(gatheringId, secretary)).toMatchObject({ minutes: '讨论并通过方案。', amendments: [] })
    const amended = await withApproval(recorder, () => secretary.call(amendGathering, { params, body }))
    expect(amended).toMatchObject({
      minutes: body.new,
      amendments: [{ field: 'minutes', old: '讨论并通过方案。', new: body.new, byName: '李阿普' }],
    })
    expect(amended.digest).toBe(confirmed.digest)
    expect((await secretary.call(amendGathering, { params, body })).amendments).toHaveLength(1)
    expect(await secretary.refusal(amendGathering, { params, body: { ...body, new: '别的' } })).toMatchObject({ code: 'ID_TAKEN' })
    for (const wrong of [
      { field: 'title' as const, new: '' },
      { field: 'title' as const, new: '长'.repeat(121) },
      { field: 'place' as const, new: '长'.repeat(121) },
    ]) {
      const refused = await secretary.refusal(amendGathering, {
        params: { ...params, amendmentId: randomUUID() },
        body: { ...wrong, reason: '改' },
      })
      expect(refused).toMatchObject({ status: 400, fields: [{ path: 'body.new' }] })
    }
    expect(await eventsOf(gatheringId)).toEqual([
      'planned',
      'notified',
      'started',
      'rollCalled',
      'recorded',
      'confirmed',
      'archived',
      'amended',
    ])

    const mine = await member.call(listMyGatherings)
    expect(mine.items.find((item) => item.id === gatheringId)).toMatchObject({ my: { state: 'PRESENT_ONSITE', expected: true } })
    expect(mine).toMatchObject({ present: 1, expected: 1 })
  })

  test('attendance, times, agenda notes and votes can be amended, and verdicts are recalculated', async () => {
    const gatheringId = await createStartedGathering(5)
    const written = await writeRecord(gatheringId, { resolutions: [vote({ agree: 5, against: 0, abstain: 0 })] })
    expect((await confirm(gatheringId)).verdicts[0]).toMatchObject({ valid: false, present: 5 })
    const absent = written.roster.find(({ state }) => state !== 'PRESENT_ONSITE')
    const [item, decided] = [written.agenda[0], written.resolutions[0]]
    const correct = async (body: Omit<BodyIn<typeof amendGathering>, 'reason'>) => {
      const params = { ...paramsFor(gatheringId), amendmentId: randomUUID() }
      return withApproval(recorder, () => secretary.call(amendGathering, { params, body: { ...body, reason: '记错了' } }))
    }
    const there = await correct({ field: 'attendance', of: absent?.memberId ?? '', new: 'PRESENT_ONSITE' })
    expect(there).toMatchObject({ present: 6, verdicts: [{ valid: true, present: 6 }] })
    expect(there.amendments[0]?.words).toMatchObject({ what: { zh: `${absent?.name}的到会情况` }, new: { zh: '到会' } })
    const end = new Date(Date.parse(written.actualEnd ?? '') - 60_000).toISOString()
    expect(await correct({ field: 'actualEnd', new: end })).toMatchObject({ actualEnd: end })
    // A gathering may end after midnight.
    const midnight = `${addDays(dayOf(new Date(written.actualStart ?? '')), 1)}T00:00:00+08:00`
    expect(await correct({ field: 'actualEnd', new: midnight })).toMatchObject({ actualEnd: new Date(midnight).toISOString() })
    expect(await correct({ field: 'agenda', of: item?.id ?? '', new: '先换上寨' })).toMatchObject({ agenda: [{ note: '先换上寨' }] })
    const voted = await correct({ field: 'votes', of: decided?.itemId ?? '', new: '6 0 0' })
    expect(voted).toMatchObject({ altered: false, resolutions: [{ agree: 6, against: 0, abstain: 0 }] })
    const refused = async (body: object) =>
      (
        await secretary.refusal(amendGathering, {
          params: { ...paramsFor(gatheringId), amendmentId: randomUUID() },
          body: { reason: '改', ...body } as BodyIn<typeof amendGathering>,
        })
      ).fields.map(({ path }) => path)
    expect(await refused({ field: 'votes', of: decided?.itemId, new: '7 0 0' })).toEqual(['body.new'])
    expect(await refused({ field: 'attendance', of: randomUUID(), new: 'ABSENT' })).toEqual(['body.of'])
    expect(await refused({ field: 'actualEnd', new: '2020-01-01T00:00:00.000Z' })).toEqual(['body.new'])
    expect(await refused({ field: 'title', of: memberIdAt(0), new: '支部党员大会' })).toEqual(['body.of'])
  })

  test('a confirmed record changed directly in the database is flagged as altered, before and after an amendment', async () => {
    const gatheringId = await createStartedGathering(7)
    const written = await writeRecord(gatheringId)
    const { digest } = await confirm(gatheringId)
    const inDatabase = (change: RawBuilder<unknown>) => testApp.inside((ctx) => ctx.query(change))
    const minutesAre = (text: string) => inDatabase(sql`update meetings.gathering set minutes = ${text} where id = ${gatheringId}`)
    const isAltered = async () => {
      const seen = await Promise.all(
        [recorder, member, await testApp.signIn('ORG_DEPARTMENT', '甲县委')].map((by) => fetchGathering(gatheringId, by)),
      )
      return [...new Set(seen.map(({ altered }) => altered))]
    }
    expect(await isAltered()).toEqual([false])
    await minutesAre('会议没有召开。')
    expect(await isAltered()).toEqual([true])
    const archive = () => secretary.call(archiveGathering, { params: paramsFor(gatheringId) })
    const params = { ...paramsFor(gatheringId), amendmentId: randomUUID() }
    const correct = () => secretary.call(amendGathering, { params, body: { field: 'title', new: '支部党员大会', reason: '写短' } })
    await expect(archive()).rejects.toThrow('WRONG_STATE')
    await expect(correct()).rejects.toThrow('WRONG_STATE')

    await minutesAre(written.minutes)
    expect(await withApproval(recorder, correct)).toMatchObject({ title: '支部党员大会', altered: false, digest })
    expect(await isAltered()).toEqual([false])
    await archive()
    await inDatabase(sql`update meetings.amendment set reason = '' where gathering_id = ${gatheringId}`)
    expect(await isAltered()).toEqual([true])
    await inDatabase(sql`update meetings.amendment set reason = '写短' where gathering_id = ${gatheringId}`)
    expect(await isAltered()).toEqual([false])
    await inDatabase(sql`update meetings.attendance set state = 'PRESENT_ONSITE' where gathering_id = ${gatheringId}`)
    expect(await isAltered()).toEqual([true])
  })

  test('the author of a record cannot confirm it, even as secretary', async () => {
    const gatheringId = await createStartedGathering(11)
    const both = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '一人两岗' })
    const written = await both.call(putRecord, { params: paramsFor(gatheringId), body: recordFor(await fetchGathering(gatheringId)) })
    expect(written.may).not.toContain('confirm')
    const body = { version: written.version }
    expect(await both.refusal(confirmGathering, { params: paramsFor(gatheringId), body })).toMatchObject({
      status: 409,
      code: 'SAME_PERSON',
    })
    expect(await recorder.refusal(confirmGathering, { params: paramsFor(gatheringId), body })).toMatchObject({ code: 'SAME_PERSON' })
    expect(await member.refusal(confirmGathering, { params: paramsFor(gatheringId), body })).toMatchObject({ status: 403 })
    expect(await fetchGathering(gatheringId)).toMatchObject({ state: 'DRAFT_MINUTES', digest: null })
  })

  test('each step is idempotent under retries and concurrent requests', async () => {
    const gatheringId = randomUUID()
    const body = planFor(['THEME_DAY'])
    const plan = () => recorder.call(putGathering, { params: paramsFor(gatheringId), body })
    await Promise.all([plan(), plan()])
    await plan()
    const notify = () => recorder.call(notifyGathering, { params: paramsFor(gatheringId) })
    await Promise.all([notify(), notify()])
    const began = daysFromNow(-0.05)
    const start = () => recorder.call(startGathering, { params: paramsFor(gatheringId), body: { at: began } })
    await Promise.all([start(), start()])
    await callRoll(gatheringId, 9)
    const record = recordFor(await fetchGathering(gatheringId))
    const send = () => recorder.call(putRecord, { params: paramsFor(gatheringId), body: record })
    const [one, two] = await Promise.all([send(), send()])
    expect(one.version).toBe(two.version)
    const confirmation = { version: one.version }
    const agree = () => secretary.call(confirmGathering, { params: paramsFor(gatheringId), body: confirmation })
    await Promise.all([agree(), agree()])
    expect((await send()).state).toBe('CONFIRMED')
    const file = () => secretary.call(archiveGathering, { params: paramsFor(gatheringId) })
    await Promise.all([file(), file()])
    expect(await eventsOf(gatheringId)).toEqual(['planned', 'notified', 'started', 'rollCalled', 'recorded', 'confirmed', 'archived'])
  })

  test('planning, recording and confirming reject a stale version', async () => {
    const gatheringId = await createPlannedGathering()
    const again = planFor(['GENERAL_MEETING'], { title: '改题' })
    expect(await recorder.refusal(putGathering, { params: paramsFor(gatheringId), body: again })).toMatchObject({ code: 'ID_TAKEN' })
    await recorder.call(putGathering, { params: paramsFor(gatheringId), body: { ...again, version: 1 } })
    expect(
      await recorder.refusal(putGathering, { params: paramsFor(gatheringId), body: { ...again, title: '再改', version: 1 } }),
    ).toMatchObject({
      code: 'STALE_VERSION',
    })
    await recorder.call(startGathering, { params: paramsFor(gatheringId), body: { at: daysFromNow(-0.1) } })
    await callRoll(gatheringId, 8)
    const seen = await fetchGathering(gatheringId)
    const first = await recorder.call(putRecord, { params: paramsFor(gatheringId), body: recordFor(seen) })
    const stale = recordFor(seen, { minutes: '另一份' })
    expect(await recorder.refusal(putRecord, { params: paramsFor(gatheringId), body: stale })).toMatchObject({ code: 'STALE_VERSION' })
    await callRoll(gatheringId, 7)
    const refused = await secretary.refusal(confirmGathering, { params: paramsFor(gatheringId), body: { version: first.version } })
    expect(refused).toMatchObject({ code: 'STALE_VERSION' })
  })
})

describe('quorum', () => {
  test.each([
    [5, false, '尚缺1人'],
    [6, true, '达到法定人数'],
  ])('with %i of 11 at a general meeting, valid is %s and the verdict explains why', async (present, valid, words) => {
    const gatheringId = await createStartedGathering(present)
    await writeRecord(gatheringId)
    const { state, verdicts, present: counted } = await confirm(gatheringId)
    expect({ state, counted }).toEqual({ state: 'CONFIRMED', counted: present })
    expect(verdicts).toMatchObject([{ valid, eligible: 11, present, need: 6 }])
    expect(verdicts[0]?.sentence.zh).toContain(words)
    expect(verdicts[0]?.sentence.zh).toContain('第十一条')
    const kinds = await testApp.inside((ctx) =>
      ctx.get(
        sql<{
          kinds: string[]
        }>`select data->'kinds' as kinds from platform.event where subject_id = ${gatheringId} and type like '%.confirmed'`,
      ),
    )
    expect(kinds).toEqual({ kinds: valid ? ['GENERAL_MEETING'] : [] })
  })

  test('a committee meeting requires a committee and counts only its members', async () => {
    const body = planFor(['COMMITTEE_MEETING'])
    const refused = await recorder.refusal(putGathering, { params: paramsFor(randomUUID()), body })
    expect(refused).toMatchObject({ code: 'KIND_NOT_APPLICABLE', fields: [{ path: 'body.segments' }] })
    await testApp.inside(async (ctx) => {
      const organisationId = testApp.node('甲村党支部').id
      await ctx.query(
        sql`insert into organisations.term (organisation_id, seq, start_on, nominal_end_on) values (${organisationId}, 1, '2024-01-01', '2029-01-01')`,
      )
      const roles = ['书记', '组织委员', '宣传委员'] as const
      const seats = roles.map((role, n) => ({
        role,
        memberId: memberIdAt(n),
        name: '某',
        from: '2024-01-01',
        until: null,
        source: 'ELECTED' as const,
      }))
      await setSeats(ctx, [{ organisationId, seats }])
    })
    const gatheringId = randomUUID()
    await recorder.call(putGathering, { params: paramsFor(gatheringId), body })
    const started = await recorder.call(startGathering, { params: paramsFor(gatheringId), body: { at: daysFromNow(-0.1) } })
    expect(started.roster.map((row) => row.memberId).toSorted()).toEqual(ids.slice(0, 3).toSorted())
    expect(started.verdicts).toMatchObject([{ valid: false, eligible: 3, present: 0, need: 2, ruleId: 'MEET-COMMITTEE-Q' }])
    const stranger = { memberId: memberIdAt(7), state: 'PRESENT_ONSITE' as const, deviceAt: daysFromNow(0) }
    expect(await recorder.refusal(putAttendance, { params: paramsFor(gatheringId), body: { rows: [stranger] } })).toMatchObject({
      code: 'NOT_ON_ROSTER',
      fields: [{ path: 'body.rows.0.memberId' }],
    })
    // Ordinary members cannot read committee meetings.
    const query = { reach: 'own' as const }
    const listed = async (by: Person) => {
      const { items } = await by.call(listGatherings, { params: { organisationId: testApp.node('甲村党支部').id }, query })
      return items.some((row) => row.id === gatheringId)
    }
    const seated = await testApp.signIn('MEMBER', '甲村党支部', { memberId: memberIdAt(2) })
    expect([await listed(recorder), await listed(seated), await listed(member)]).toEqual([true, true, false])
    expect(await fetchGathering(gatheringId, seated)).toMatchObject({ expected: 3 })
    expect(await member.refusal(getGathering, { params: paramsFor(gatheringId) })).toMatchObject({ code: 'NOT_FOUND' })
  })

  test('probationary members are expected but do not count as voters', async () => {
    await testApp.inside((ctx) =>
      ctx.query(sql`update members.member set stage = 'PROBATIONARY', full_member_on = null where id = ${memberIdAt(10)}`),
    )
    try {
      const gatheringId = await createStartedGathering(5)
      expect(await fetchGathering(gatheringId)).toMatchObject({
        expected: 11,
        present: 5,
        verdicts: [{ eligible: 10, present: 5, need: 5, valid: true }],
      })
    } finally {
      await testApp.inside((ctx) =>
        ctx.query(sql`update members.member set stage = 'FULL', full_member_on = joined_on where id = ${memberIdAt(10)}`),
      )
    }
  })
})

describe('resolutions', () => {
  test('need more than half of all expected voters, not only of those present', async () => {
    const gatheringId = await createStartedGathering(8)
    const { resolutions } = await writeRecord(gatheringId, {
      resolutions: [vote({ agree: 5, against: 3 }), vote({ agree: 6, against: 2 })],
    })
    expect(resolutions).toMatchObject([{ passed: false, eligible: 11, present: 8 }, { passed: true }])
    expect(resolutions[0]?.sentence.zh).toContain('尚缺1票')
  })

  test('an admission counts written opinions of absent members, and an election counts only members on site', async () => {
    const gatheringId = await createStartedGathering(9)
    await callRoll(gatheringId, 9, 2)
    const { resolutions } = await writeRecord(gatheringId, {
      resolutions: [
        vote({ kind: 'ADMISSION', agree: 5, against: 4, writtenOpinions: 1 }),
        vote({ kind: 'ELECTION', ballot: 'SECRET_PAPER', agree: 7 }),
      ],
    })
    expect(resolutions).toMatchObject([
      { kind: 'ADMISSION', passed: true, present: 9 },
      { kind: 'ELECTION', passed: false, present: 7, ruleId: 'ELEC-QUORUM' },
    ])
    expect(resolutions[1]?.sentence.zh).toContain('尚缺2人')
  })

  test.each([
    [{ agree: 7, against: 1, abstain: 1 }, 'body.resolutions.0.agree'],
    [{ agree: 6, writtenOpinions: 1 }, 'body.resolutions.0.writtenOpinions'],
    [{ kind: 'ADMISSION' as const, agree: 6, writtenOpinions: 4 }, 'body.resolutions.0.writtenOpinions'],
  ])('inconsistent vote counts are rejected: %j', async (more, path) => {
    const gatheringId = await createStartedGathering(8)
    const refused = await recorder.refusal(putRecord, {
      params: paramsFor(gatheringId),
      body: recordFor(await fetchGathering(gatheringId), { resolutions: [vote(more)] }),
    })
    expect(refused).toMatchObject({ status: 400, code: 'VOTES_DO_NOT_ADD_UP', fields: [{ path }] })
  })

  test('are re-evaluated when attendance changes after the record is written', async () => {
    const gatheringId = await createStartedGathering(8)
    await writeRecord(gatheringId, { resolutions: [vote({ agree: 6, against: 0 })] })
    await callRoll(gatheringId, 6)
    expect(await fetchGathering(gatheringId)).toMatchObject({ resolutions: [{ passed: true, present: 6 }] })
    const rows = [{ memberId: memberIdAt(5), state: 'ABSENT' as const, deviceAt: daysFromNow(0) }]
    expect(await recorder.refusal(putAttendance, { params: paramsFor(gatheringId), body: { rows } })).toMatchObject({
      code: 'VOTES_DO_NOT_ADD_UP',
    })
    expect(await fetchGathering(gatheringId)).toMatchObject({ present: 6 })
  })
})

describe('late entry, postponement and cancellation', () => {
  test('a late record needs a reason and stays marked as late', async () => {
    const gatheringId = await createStartedGathering(9, ['THEME_DAY'], daysFromNow(-20))
    const refused = await recorder.refusal(putRecord, {
      params: paramsFor(gatheringId),
      body: recordFor(await fetchGathering(gatheringId)),
    })
    expect(refused).toMatchObject({ code: 'LATE_REASON_NEEDED', fields: [{ path: 'body.lateReason' }] })
    await writeRecord(gatheringId, { lateReason: '连续暴雨断网' })
    expect(await confirm(gatheringId)).toMatchObject({ lateEntry: true, lateReason: '连续暴雨断网' })
  })

  test('a record written on time discards the late reason and is not marked', async () => {
    const gatheringId = await createStartedGathering(9, ['THEME_DAY'])
    expect(await writeRecord(gatheringId, { lateReason: '多余' })).toMatchObject({ lateEntry: false, lateReason: '' })
  })

  test('postponing an announced gathering sends one new notice', async () => {
    const gatheringId = await createPlannedGathering(['THEME_DAY'])
    await recorder.call(notifyGathering, { params: paramsFor(gatheringId) })
    const body = { reason: '暴雨', plannedStart: daysFromNow(3) }
    expect(await recorder.call(postponeGathering, { params: paramsFor(gatheringId), body })).toMatchObject({ state: 'POSTPONED' })
    await recorder.call(postponeGathering, { params: paramsFor(gatheringId), body })
    await recorder.call(notifyGathering, { params: paramsFor(gatheringId) })
    const county = await testApp.signIn('ORG_DEPARTMENT', '甲县委', {})
    const [before, after] = [daysFromNow(1), body.plannedStart].map((moment) => dayOf(new Date(moment)))
    const thatDay = (from: string) =>
      county.call(listGatherings, {
        params: { organisationId: testApp.node('甲县委').id },
        query: { kind: 'THEME_DAY', from, until: from },
      })
    expect((await thatDay(after ?? '')).items.map((item) => item.id)).toContain(gatheringId)
    expect((await thatDay(before ?? '')).items.map((item) => item.id)).not.toContain(gatheringId)
    const titles = (await member.call(listNotifications)).items
      .filter((item) => item.href.includes(gatheringId))
      .map((item) => item.title.zh.slice(0, 4))
    expect(titles.toSorted()).toEqual(['改期通知'])
    const wrong = { ...body, plannedEnd: daysFromNow(2) }
    expect(await recorder.refusal(postponeGathering, { params: paramsFor(gatheringId), body: wrong })).toMatchObject({
      fields: [{ path: 'body.plannedEnd' }],
    })
  })

  test('cancelling notifies the members and blocks further steps', async () => {
    const gatheringId = await createPlannedGathering(['THEME_DAY'])
    await recorder.call(notifyGathering, { params: paramsFor(gatheringId) })
    expect(await recorder.call(cancelGathering, { params: paramsFor(gatheringId), body: { reason: '塌方' } })).toMatchObject({
      state: 'CANCELLED',
      cancelReason: '塌方',
    })
    const refused = await recorder.refusal(startGathering, { params: paramsFor(gatheringId), body: { at: daysFromNow(0) } })
    expect(refused).toMatchObject({ status: 409, code: 'WRONG_STATE' })
    expect(refused.detail).toContain('已取消')
    const notified = (await member.call(listNotifications)).items.filter((item) => item.href.includes(gatheringId))
    expect(notified.map((item) => item.title.zh.slice(0, 4))).toContain('活动取消')
  })
})

describe('validation and access', () => {
  test.each([
    [{ segments: [] }, 400, 'body.segments'],
    [
      {
        segments: [
          { id: randomUUID(), kind: 'THEME_DAY' as const },
          { id: randomUUID(), kind: 'THEME_DAY' as const },
        ],
      },
      400,
      'body.segments',
    ],
    [{ plannedEnd: daysFromNow(-1) }, 400, 'body.plannedEnd'],
    [{ title: '' }, 400, 'body.title'],
    [{ groupId: randomUUID() }, 400, 'body.groupId'],
  ])('a plan with %j is rejected with the field path', async (more, status, path) => {
    const gatheringId = randomUUID()
    const refused = await recorder.refusal(putGathering, { params: paramsFor(gatheringId), body: planFor(['THEME_DAY'], more) })
    expect(refused).toMatchObject({ status, fields: [{ path }] })
    expect(await recorder.refusal(getGathering, { params: paramsFor(gatheringId) })).toMatchObject({ status: 404 })
  })

  test('a committee meeting cannot be combined with a theme day, and a segment id cannot be reused', async () => {
    const both = planFor(['COMMITTEE_MEETING', 'THEME_DAY'])
    expect(await recorder.refusal(putGathering, { params: paramsFor(randomUUID()), body: both })).toMatchObject({
      code: 'KIND_NOT_APPLICABLE',
    })
    const first = planFor(['THEME_DAY'])
    await recorder.call(putGathering, { params: paramsFor(randomUUID()), body: first })
    const second = { ...planFor(['THEME_DAY']), segments: first.segments }
    expect(await recorder.refusal(putGathering, { params: paramsFor(randomUUID()), body: second })).toMatchObject({ code: 'ID_TAKEN' })
  })

  test('a group meeting requires a group of the branch and expects only its members', async () => {
    const { id: groupId } = await createTestGroup(testApp, testApp.node('甲村党支部'), '甲村第一党小组', ids.slice(4, 7))
    expect(await recorder.refusal(putGathering, { params: paramsFor(randomUUID()), body: planFor(['GROUP_MEETING']) })).toMatchObject({
      fields: [{ path: 'body.groupId' }],
    })
    const gatheringId = await createPlannedGathering(['GROUP_MEETING'], { groupId })
    const { roster } = await recorder.call(notifyGathering, { params: paramsFor(gatheringId) })
    expect(roster.map((row) => row.memberId).toSorted()).toEqual(ids.slice(4, 7).toSorted())
  })

  test.each([
    [{ actualEnd: daysFromNow(-1) }, 'body.actualEnd'],
    [{ actualEnd: daysFromNow(3) }, 'body.actualEnd'],
    [{ actualStart: daysFromNow(1), actualEnd: daysFromNow(1.1) }, 'body.actualStart'],
    [{ hostId: randomUUID() }, 'body.hostId'],
    [{ speeches: [{ memberId: randomUUID(), gist: '外人' }] }, 'body.speeches.0.memberId'],
    [{ fileIds: [randomUUID()] }, 'body.fileIds.0'],
  ])('a record with %j is rejected with the field path', async (more, path) => {
    const gatheringId = await createStartedGathering(9)
    const refused = await recorder.refusal(putRecord, {
      params: paramsFor(gatheringId),
      body: recordFor(await fetchGathering(gatheringId), more),
    })
    expect(refused).toMatchObject({ status: 400, fields: [{ path }] })
    expect(await fetchGathering(gatheringId)).toMatchObject({ state: 'IN_PROGRESS' })
  })

  test('an empty record cannot be confirmed', async () => {
    const gatheringId = await createStartedGathering(9)
    await writeRecord(gatheringId, { minutes: ' ', agenda: [] })
    const { version } = await fetchGathering(gatheringId)
    expect(await secretary.refusal(confirmGathering, { params: paramsFor(gatheringId), body: { version } })).toMatchObject({
      code: 'RECORD_INCOMPLETE',
    })
  })

  test('another branch cannot read, list or overwrite a gathering', async () => {
    const gatheringId = await createPlannedGathering()
    const other = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
    expect(await other.refusal(getGathering, { params: paramsFor(gatheringId) })).toMatchObject({ status: 404 })
    expect(await other.refusal(getGathering, { params: paramsFor(gatheringId, '乙村党支部') })).toMatchObject({ status: 404 })
    const body = planFor(['THEME_DAY'])
    expect(await other.refusal(putGathering, { params: paramsFor(gatheringId, '乙村党支部'), body })).toMatchObject({ code: 'ID_TAKEN' })
    const { items } = await other.call(listGatherings, { params: { organisationId: testApp.node('乙村党支部').id } })
    expect(items).toEqual([])
  })

  test('paging returns each gathering exactly once', async () => {
    const { organisationId } = paramsFor('')
    const all = (await recorder.call(listGatherings, { params: { organisationId }, query: { limit: 200 } })).items.map((item) => item.id)
    const paged: string[] = []
    let cursor: string | undefined
    do {
      const page = await recorder.call(listGatherings, { params: { organisationId }, query: { limit: 7, cursor } })
      paged.push(...page.items.map((item) => item.id))
      cursor = page.next ?? undefined
    } while (cursor !== undefined)
    expect(paged).toEqual(all)
    expect(new Set(paged).size).toBe(all.length)
    const only = await recorder.call(listGatherings, { params: { organisationId }, query: { kind: 'GROUP_MEETING' } })
    expect(only.items).toHaveLength(1)
    expect(await recorder.refusal(listGatherings, { params: { organisationId }, query: { cursor: 'x~y' } })).toMatchObject({ status: 400 })
  })
})

test('the response lists the steps that each role may take in each state', async () => {
  const gatheringId = await createPlannedGathering()
  const steps = () =>
    Promise.all([recorder, secretary, member].map(async (person) => (await fetchGathering(gatheringId, person)).may.join(' ')))
  expect(await steps()).toEqual(['plan notify start cancel postpone', 'plan notify start cancel postpone', ''])
  await recorder.call(notifyGathering, { params: paramsFor(gatheringId) })
  expect(await steps()).toEqual(['plan start cancel postpone', 'plan start cancel postpone', 'leave answer contribute'])
  await recorder.call(startGathering, { params: paramsFor(gatheringId), body: { at: daysFromNow(-0.1) } })
  expect(await steps()).toEqual(['takeBack callRoll record', 'takeBack callRoll record', 'leave signIn contribute'])
  await callRoll(gatheringId, 7)
  await writeRecord(gatheringId)
  expect(await steps()).toEqual(['callRoll record check', 'callRoll record check confirm giveBack void', 'contribute check'])
  await confirm(gatheringId)
  expect(await steps()).toEqual(['', 'archive amend void', 'contribute'])
  await secretary.call(archiveGathering, { params: paramsFor(gatheringId) })
  expect(await steps()).toEqual(['', 'amend void', ''])
})
