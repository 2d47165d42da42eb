/** Offline commands run exactly once and merge with concurrent changes, and the offline snapshot sends only what changed. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import * as meetings from '#contract/party-life/meetings'
import * as recording from '#contract/party-life/record'
import * as attendance from '#contract/party-life/attendance'
import type { BodyIn, Operation } from '#contract/operation'
import { getPlanBasis, putKit, withdrawKit } from '#contract/party-life/plans'
import { documents, getShelf, keyOf, listConflicts, putAct, settleConflict, shortKey } from '#contract/portal/sync'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { sql, transact } from '#platform'
import { dayOf } from '#rules'
import { createTestGroup } from '../../../test/fixtures/group.ts'
import { beginThemeDay } from '../../../test/drivers/gathering.ts'

let testApp: TestApp
let recorder: Person
let secretary: Person
let member: Person
let members: string[]

beforeAll(async () => {
  testApp = await createTestApp()
  members = await testApp.addMembers('甲村党支部', 4)
  recorder = await testApp.signIn('RECORDER', '甲村党支部', { name: '罗记录' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '李书记' })
  member = await testApp.signIn('MEMBER', '甲村党支部', { name: '普阿诺', memberId: members[0] ?? '' })
})

afterAll(() => testApp.close())

type Params = {
  organisationId: string
  gatheringId: string
}
let params: Params
let roster: string[]

beforeEach(async () => {
  const begun = await beginThemeDay(recorder, testApp.node('甲村党支部'))
  params = begun.params
  roster = begun.gathering.roster.map(({ memberId }) => memberId)
})

let seq = 0
/** Builds a command as a phone queues it. */
const buildCommand = (
  person: Person,
  operation: Operation,
  fields: Partial<BodyIn<typeof putAct>>,
  more: Partial<BodyIn<typeof putAct>> = {},
) => {
  seq += 1
  const written: BodyIn<typeof putAct> = {
    operation: operation.id,
    params: { ...params },
    postId: person.postId,
    seq,
    deviceAt: new Date().toISOString(),
    offsetMs: 0,
  }
  return { params: { actId: randomUUID() }, body: { ...written, ...fields, ...more } }
}
const mark = (memberId: string, state: string, deviceAt = new Date().toISOString()) => ({ rows: [{ memberId, state, deviceAt }] })
const stateOf = async (memberId: string) =>
  (await recorder.call(meetings.getGathering, { params })).roster.find((row) => row.memberId === memberId)?.state
const countEvents = (type: string) =>
  testApp.inside(async (ctx) => (await ctx.get(sql<{ n: number }>`select count(*)::int as n from platform.event where type = ${type}`)).n)

describe('an offline command', () => {
  test('returns the same receipt and changes nothing when repeated @main', async () => {
    const sent = buildCommand(recorder, attendance.putAttendance, { body: mark(roster[1] ?? '', 'PRESENT_ONSITE') })
    const first = await recorder.call(putAct, sent)
    expect(first).toMatchObject({ outcome: 'DONE', repeated: false, answer: { present: 1 } })
    const called = await countEvents('meetings.gathering.rollCalled')
    const again = await recorder.call(putAct, sent)
    expect(again).toEqual({ ...first, repeated: true, answer: null })
    expect(await countEvents('meetings.gathering.rollCalled')).toBe(called)
  })

  test('runs once when sent many times concurrently', async () => {
    const called = await countEvents('meetings.gathering.rollCalled')
    const sent = buildCommand(recorder, attendance.putAttendance, { body: mark(roster[1] ?? '', 'PRESENT_ONSITE') })
    const receipts = await Promise.all(Array.from({ length: 6 }, () => recorder.call(putAct, sent)))
    expect(receipts.filter((receipt) => !receipt.repeated)).toHaveLength(1)
    expect(new Set(receipts.map((receipt) => receipt.receivedAt)).size).toBe(1)
    expect(await countEvents('meetings.gathering.rollCalled')).toBe(called + 1)
  })

  test('runs on retry if its first transaction failed before commit', async () => {
    const sent = buildCommand(recorder, attendance.putAttendance, { body: mark(roster[1] ?? '', 'PRESENT_ONSITE') })
    await expect(
      transact(testApp.app.jobsPool, async (ctx) => {
        await ctx.query(sql`insert into sync.act (account_id, id, operation, content_hash, seq, device_at, received_at, outcome)
          values (${recorder.accountId}, ${sent.params.actId}, 'x', '', 0, platform.now(), platform.now(), 'DONE')`)
        await ctx.query(sql`select pg_terminate_backend(pg_backend_pid())`)
      }),
    ).rejects.toThrow(/terminat/i)
    expect(await recorder.call(putAct, sent)).toMatchObject({ outcome: 'DONE', repeated: false })
    expect(await stateOf(roster[1] ?? '')).toBe('PRESENT_ONSITE')
  })

  test('fails with ID_TAKEN if its id was used for different content', async () => {
    const sent = buildCommand(recorder, attendance.putAttendance, { body: mark(roster[1] ?? '', 'ABSENT') })
    await recorder.call(putAct, sent)
    const other = { ...sent, body: { ...sent.body, body: mark(roster[2] ?? '', 'ABSENT') } }
    expect(await recorder.refusal(putAct, other)).toMatchObject({ code: 'ID_TAKEN' })
  })

  test('gets a REFUSED receipt with the reason when rejected, also on retry', async () => {
    const sent = buildCommand(recorder, attendance.putAttendance, { body: mark(randomUUID(), 'ABSENT') })
    const receipt = await recorder.call(putAct, sent)
    expect(receipt).toMatchObject({ outcome: 'REFUSED', problem: { code: 'NOT_ON_ROSTER', fields: [{ path: 'body.rows.0.memberId' }] } })
    expect(await recorder.call(putAct, sent)).toMatchObject({ outcome: 'REFUSED', repeated: true, problem: receipt.problem })
  })

  test("runs with the permissions of its author's post, and only for offline operations", async () => {
    const foreign = await testApp.signIn('RECORDER', '丙村党支部')
    const body = { body: mark(roster[1] ?? '', 'ABSENT') }
    expect(await foreign.call(putAct, buildCommand(foreign, attendance.putAttendance, body))).toMatchObject({
      problem: { code: 'NOT_FOUND' },
    })
    expect(await member.call(putAct, buildCommand(member, attendance.putAttendance, body))).toMatchObject({
      problem: { code: 'NOT_ALLOWED' },
    })
    const lost = buildCommand(recorder, attendance.putAttendance, body, { postId: foreign.postId })
    expect(await recorder.call(putAct, lost)).toMatchObject({ outcome: 'REFUSED', problem: { code: 'NOT_ALLOWED' } })
    const online = buildCommand(secretary, recording.confirmGathering, { body: { version: 3 } })
    expect(await secretary.call(putAct, online)).toMatchObject({ problem: { code: 'INVALID', fields: [{ path: 'body.operation' }] } })
  })
})

describe('a device clock that is wrong', () => {
  const twoDays = 2 * 86_400_000
  const wrong = () => new Date(Date.now() + twoDays).toISOString()

  test('is corrected by the estimated offset', async () => {
    const sent = buildCommand(
      recorder,
      attendance.putAttendance,
      { body: mark(roster[1] ?? '', 'ABSENT', wrong()) },
      { deviceAt: wrong(), offsetMs: -twoDays },
    )
    expect(await recorder.call(putAct, sent)).toMatchObject({ outcome: 'DONE', deviceAt: sent.body.deviceAt })
    const row = (await recorder.call(meetings.getGathering, { params })).roster.find((r) => r.memberId === roster[1])
    expect(Math.abs(Date.parse(row?.deviceAt ?? '') - Date.now())).toBeLessThan(3_600_000)
  })

  test('cannot date a command later than its arrival', async () => {
    const planned = { organisationId: params.organisationId, gatheringId: randomUUID() }
    const body = {
      title: '党课',
      segments: [{ id: randomUUID(), kind: 'PARTY_LECTURE' as const }],
      mode: 'ONSITE' as const,
      plannedStart: wrong(),
    }
    await recorder.call(meetings.putGathering, { params: planned, body })
    const sent = buildCommand(
      recorder,
      meetings.startGathering,
      { params: planned, body: { at: wrong() } },
      { deviceAt: wrong(), offsetMs: null },
    )
    expect(await recorder.call(putAct, sent)).toMatchObject({ outcome: 'DONE', answer: { state: 'IN_PROGRESS' } })
  })

  // Otherwise the recorder would have to choose between 20:05 and 20:05.
  test('causes no conflict when start times differ by seconds', async () => {
    const whole = await recorder.call(meetings.getGathering, { params })
    const after = (seconds: number) => new Date(Date.parse(whole.actualStart ?? '') + seconds * 1000).toISOString()
    const seen = documents[recording.putRecord.id]?.content(whole)
    const base = { ...seen, actualStart: after(3) }
    const body = { ...seen, actualStart: after(-20), actualEnd: after(30), hostId: roster[0], minutes: '巡边排班' }
    expect(await recorder.call(putAct, buildCommand(recorder, recording.putRecord, { body, base }))).toMatchObject({ outcome: 'DONE' })
  })
})

test('offline minutes that conflict are not signed by their author, and leave the stored signature', async () => {
  const read = () => secretary.call(meetings.getGathering, { params })
  const before = await read()
  const base = documents[recording.putRecord.id]?.content(before)
  const record = {
    ...base,
    actualEnd: new Date(Date.parse(before.actualStart ?? '') + 30_000).toISOString(),
    hostId: roster[0],
    sign: true,
  }
  await secretary.call(recording.putRecord, {
    params,
    body: { ...record, minutes: '书记的记录', version: before.version } as never,
  })
  const signed = await read()
  const sent = buildCommand(recorder, recording.putRecord, { body: { ...record, minutes: '记录员的记录' }, base })
  expect(await recorder.call(putAct, sent)).toMatchObject({ outcome: 'CONFLICT' })
  expect(await read()).toEqual(signed)
})

describe('two edits of a plan', () => {
  const plan = async () => {
    const where = { organisationId: params.organisationId, gatheringId: randomUUID() }
    const whole = await recorder.call(meetings.putGathering, {
      params: where,
      body: {
        title: '主题党日',
        segments: [{ id: randomUUID(), kind: 'THEME_DAY' }],
        mode: 'ONSITE',
        place: '村委会',
        plannedStart: new Date(Date.now() + 86_400_000).toISOString(),
      },
    })
    const base = documents[meetings.putGathering.id]?.content(whole) ?? {}
    await secretary.call(meetings.putGathering, { params: where, body: { ...base, place: '界河边', version: whole.version } as never })
    return { where, base }
  }

  test('are merged when they change different fields', async () => {
    const { where, base } = await plan()
    const sent = buildCommand(recorder, meetings.putGathering, { params: where, body: { ...base, title: '护边主题党日' }, base })
    const receipt = await recorder.call(putAct, sent)
    expect(receipt).toMatchObject({ outcome: 'MERGED', answer: { title: '护边主题党日', place: '界河边' } })
    expect(receipt.said?.zh).toContain('地点')
  })

  test('keep the stored value and create a conflict when they change the same field', async () => {
    const { where, base } = await plan()
    const sent = buildCommand(recorder, meetings.putGathering, { params: where, body: { ...base, title: '护边', place: '学习室' }, base })
    expect(await recorder.call(putAct, sent)).toMatchObject({ outcome: 'CONFLICT', answer: { title: '护边', place: '界河边' } })
    const at = { organisationId: params.organisationId }
    const open = (await secretary.call(listConflicts, { params: at })).items.filter((c) => c.recordId === where.gatheringId)
    expect(open).toMatchObject([{ field: 'place', mine: '学习室', theirs: '界河边', byName: '罗记录', recordTitle: '护边' }])
    const one = { ...at, conflictId: open[0]?.id ?? '' }
    await secretary.call(settleConflict, { params: one, body: { keep: 'MINE' } })
    await secretary.call(settleConflict, { params: one, body: { keep: 'MINE' } })
    expect(await secretary.call(meetings.getGathering, { params: where })).toMatchObject({ title: '护边', place: '学习室' })
    expect(await secretary.refusal(settleConflict, { params: one, body: { keep: 'THEIRS' } })).toMatchObject({ code: 'WRONG_STATE' })
    expect((await secretary.call(listConflicts, { params: at })).items.filter((c) => c.id === one.conflictId)).toEqual([])
  })

  test('of the agenda conflict only in the item that both changed, and the choice sees and keeps later changes', async () => {
    const { where, base: first } = await plan()
    const ids = [randomUUID(), randomUUID(), randomUUID()]
    const agendaOf = (...titles: string[]) => titles.map((title, n) => ({ id: ids[n], title, note: '' }))
    async function store(...titles: string[]) {
      const { version } = await secretary.call(meetings.getGathering, { params: where })
      await secretary.call(meetings.putGathering, { params: where, body: { ...first, agenda: agendaOf(...titles), version } as never })
    }
    await store('甲', '乙二', '丙二')
    const base = { ...first, agenda: agendaOf('甲', '乙', '丙') }
    const sent = buildCommand(recorder, meetings.putGathering, {
      params: where,
      body: { ...base, agenda: agendaOf('甲一', '乙一', '丙') },
      base,
    })
    expect(await recorder.call(putAct, sent)).toMatchObject({ outcome: 'CONFLICT', answer: { agenda: agendaOf('甲一', '乙二', '丙二') } })
    const at = { organisationId: params.organisationId }
    const findOpen = async () => (await secretary.call(listConflicts, { params: at })).items.find((c) => c.recordId === where.gatheringId)
    const keepMine = (open: { id: string; version?: number | undefined } | undefined) => ({
      params: { ...at, conflictId: open?.id ?? '' },
      body: { keep: 'MINE' as const, version: open?.version },
    })
    const stale = await findOpen()
    await store('甲一', '乙三', '丙三')
    expect(await secretary.refusal(settleConflict, keepMine(stale))).toMatchObject({ code: 'STALE_VERSION' })
    const open = await findOpen()
    expect(open).toMatchObject({ theirs: agendaOf('甲一', '乙三', '丙三') })
    await secretary.call(settleConflict, keepMine(open))
    expect(await secretary.call(meetings.getGathering, { params: where })).toMatchObject({ agenda: agendaOf('甲一', '乙一', '丙三') })
  })
})

describe('commands in one batch', () => {
  test('each get their own result: done, repeated, rejected or ID_TAKEN', async () => {
    const { token } = await recorder.call(attendance.getSignInCode, { params })
    const signIn = (person: Person, memberId: string, code = token) =>
      buildCommand(person, attendance.signInToGathering, {
        params: { ...params, memberId },
        body: { how: 'CODE', token: code, deviceAt: new Date().toISOString() },
      })
    const others = await Promise.all(members.slice(1).map((memberId) => testApp.signIn('MEMBER', '甲村党支部', { memberId })))
    const [second, third, fourth] = others as [Person, Person, Person]
    const [own = '', theirs = '', wrong = '', stranger = ''] = members
    const before = signIn(member, own)
    const receipt = await member.call(putAct, before)
    const signedIn = await countEvents('meetings.attendance.signedIn')
    const good = signIn(second, theirs)
    const outcomes = await Promise.all([
      member.call(putAct, before),
      second.call(putAct, good),
      second.call(putAct, good),
      third.call(putAct, signIn(third, wrong, 'no such code at all')),
      fourth.call(putAct, signIn(fourth, own)),
      member.ask(putAct, { ...signIn(member, own), params: before.params }),
      recorder.call(putAct, buildCommand(recorder, attendance.putAttendance, { body: mark(stranger, 'ABSENT') })),
    ])
    expect(outcomes[0]).toEqual({ ...receipt, repeated: true, answer: null })
    expect(outcomes[1].repeated).not.toBe(outcomes[2].repeated)
    expect(outcomes[3]).toMatchObject({ outcome: 'REFUSED', problem: { code: 'CODE_EXPIRED' } })
    expect(outcomes[4]).toMatchObject({ outcome: 'REFUSED' })
    expect(outcomes[5]).toMatchObject({ status: 409, body: { code: 'ID_TAKEN' } })
    expect(outcomes[6]).toMatchObject({ outcome: 'DONE' })
    expect(await countEvents('meetings.attendance.signedIn')).toBe(signedIn + 1)
    expect(await Promise.all([theirs, wrong, stranger].map(stateOf))).toEqual(['PRESENT_ONSITE', 'EXPECTED', 'ABSENT'])
  })
})

describe('merging attendance', () => {
  test("a member's sign-in wins over an offline absence mark, unless the recorder had seen it", async () => {
    const [self = ''] = members
    const { token } = await recorder.call(attendance.getSignInCode, { params })
    await member.call(attendance.signInToGathering, {
      params: { ...params, memberId: self },
      body: { how: 'CODE', token, deviceAt: new Date().toISOString() },
    })
    const base = [{ memberId: self, state: 'EXPECTED' }]
    const receipt = await recorder.call(putAct, buildCommand(recorder, attendance.putAttendance, { body: mark(self, 'ABSENT'), base }))
    expect(receipt).toMatchObject({ outcome: 'MERGED' })
    expect(await stateOf(self)).toBe('PRESENT_ONSITE')
    const seen = [{ memberId: self, state: 'PRESENT_ONSITE' }]
    await recorder.call(putAct, buildCommand(recorder, attendance.putAttendance, { body: mark(self, 'ABSENT'), base: seen }))
    expect(await stateOf(self)).toBe('ABSENT')
  })

  test('on-site attendance wins over a later online mark, and counts once', async () => {
    const id = roster[2] ?? ''
    const base = [{ memberId: id, state: 'EXPECTED' }]
    await secretary.call(putAct, buildCommand(secretary, attendance.putAttendance, { body: mark(id, 'PRESENT_ONSITE'), base }))
    await recorder.call(putAct, buildCommand(recorder, attendance.putAttendance, { body: mark(id, 'PRESENT_ONLINE'), base }))
    expect(await stateOf(id)).toBe('PRESENT_ONSITE')
    expect((await recorder.call(meetings.getGathering, { params })).present).toBe(1)
  })

  // Tapping cycles through the states, so one tap's base matches the other user's mark by chance.
  test("repeated offline taps do not override another user's mark, and report MERGED", async () => {
    const id = roster[3] ?? ''
    const early = new Date(Date.now() - 60_000).toISOString()
    const taps = (['EXPECTED', 'PRESENT_ONSITE', 'PRESENT_ONLINE', 'LEAVE', 'ABSENT'] as const).map((state) => ({ memberId: id, state }))
    await secretary.call(
      putAct,
      buildCommand(secretary, attendance.putAttendance, { body: mark(id, 'PRESENT_ONSITE'), base: taps.slice(0, 1) }),
    )
    const outcomes: string[] = []
    for (const [n, { state }] of taps.slice(1).entries()) {
      const tap = buildCommand(recorder, attendance.putAttendance, { body: mark(id, state), base: taps.slice(n, n + 1) })
      outcomes.push((await recorder.call(putAct, { ...tap, body: { ...tap.body, deviceAt: early } })).outcome)
    }
    expect(outcomes).toEqual(['DONE', 'MERGED', 'MERGED', 'MERGED'])
    expect(await stateOf(id)).toBe('PRESENT_ONSITE')
  })

  test('a sign-in delivered after its code expired becomes a conflict that the recorder can accept', async () => {
    const [self = ''] = members
    const where = { ...params, memberId: self }
    const deviceAt = new Date(Date.now() - 600_000).toISOString()
    const signIn = { params: where, body: { how: 'CODE', token: 'seen-without-a-network', deviceAt } }
    // An online user with an expired code gets the error directly, and no conflict is created.
    expect(await member.call(putAct, buildCommand(member, attendance.signInToGathering, signIn))).toMatchObject({
      outcome: 'REFUSED',
      problem: { code: 'CODE_EXPIRED' },
    })
    const late = { deviceAt }
    expect(await member.call(putAct, buildCommand(member, attendance.signInToGathering, signIn, late))).toMatchObject({
      outcome: 'CONFLICT',
    })
    expect(await stateOf(self)).toBe('EXPECTED')
    // Repeating the sign-in updates the one conflict.
    const again = () => member.call(putAct, buildCommand(member, attendance.signInToGathering, signIn, late))
    expect([(await again()).outcome, (await again()).outcome]).toEqual(['CONFLICT', 'CONFLICT'])
    const at = { organisationId: params.organisationId }
    const [open, ...more] = (await recorder.call(listConflicts, { params: at })).items.filter((c) => c.recordId === params.gatheringId)
    expect(more).toEqual([])
    expect(open).toMatchObject({ field: 'attendance', mine: { memberId: self, state: 'PRESENT_ONSITE' } })
    await recorder.call(settleConflict, { params: { ...at, conflictId: open?.id ?? '' }, body: { keep: 'MINE' } })
    expect(await stateOf(self)).toBe('PRESENT_ONSITE')
    expect(await member.call(putAct, buildCommand(member, attendance.signInToGathering, signIn, late))).toMatchObject({ outcome: 'DONE' })
  })
})

describe('the offline snapshot', () => {
  const keysOf = (page: { entries: { operation: string; params: Record<string, string> }[] }) => page.entries.map(keyOf)
  const gatheringKey = (where: Params) => keyOf({ operation: meetings.getGathering.id, params: where })

  /** Downloads all pages, as a phone does. */
  async function pull(person: Person, since?: string) {
    const entries = []
    let page = await person.call(getShelf, { query: since === undefined ? {} : { since } })
    const { held } = page
    entries.push(...page.entries)
    while (page.more) {
      page = await person.call(getShelf, { query: { since: page.cursor } })
      entries.push(...page.entries)
    }
    return { entries, held, cursor: page.cursor }
  }

  test('sends all visible data first, and then only changes', async () => {
    await testApp.catchUp()
    const first = await pull(recorder)
    expect(keysOf(first)).toEqual(expect.arrayContaining([gatheringKey(params), 'identity.me']))
    const unchanged = await pull(recorder, first.cursor)
    expect([unchanged.entries, unchanged.held]).toEqual([[], null])
    await recorder.call(attendance.putAttendance, { params, body: mark(roster[1] ?? '', 'ABSENT') as never })
    await testApp.catchUp()
    const next = await pull(recorder, first.cursor)
    expect(keysOf(next)).toEqual([gatheringKey(params)])
    expect(next.entries[0]?.answer).toMatchObject({ id: params.gatheringId, state: 'IN_PROGRESS' })
    // After an interrupted download, the same cursor returns the same entries.
    expect(keysOf(await pull(recorder, first.cursor))).toEqual(keysOf(next))
  })

  test('is paged, resumes from the last cursor, and includes changes made while paging', async () => {
    const body = { segments: [{ id: '', kind: 'PARTY_LECTURE' as const }], mode: 'ONSITE' as const, plannedStart: new Date().toISOString() }
    for (let n = 0; n < 30; n += 1) {
      await recorder.call(meetings.putGathering, {
        params: { ...params, gatheringId: randomUUID() },
        body: { ...body, title: `党课 ${n}`, segments: [{ id: randomUUID(), kind: 'PARTY_LECTURE' }] },
      })
    }
    await testApp.catchUp()
    const whole = await pull(recorder)
    const gatherings = keysOf(whole).filter((key) => key.startsWith(meetings.getGathering.id))
    expect(gatherings.length).toBeGreaterThan(30)
    expect(new Set(gatherings).size).toBe(gatherings.length)
    expect((await pull(recorder, whole.cursor)).entries).toEqual([])
    // Stop after the first page, change a gathering on it, then resume.
    const first = await recorder.call(getShelf)
    const planned = first.entries.find(({ answer }) => (answer as { state?: string } | null)?.state === 'PLANNED')
    const sent = planned?.params as Params
    await recorder.call(meetings.cancelGathering, { params: sent, body: { reason: '下大雨' } })
    await testApp.catchUp()
    const rest = await pull(recorder, first.cursor)
    expect(rest.entries.find((entry) => keyOf(entry) === gatheringKey(sent))?.answer).toMatchObject({ state: 'CANCELLED' })
  })

  test("gives a group leader only the group's meetings and their changes", async () => {
    const group = await createTestGroup(testApp, testApp.node('甲村党支部'), '甲村第一党小组')
    const leader = await testApp.signIn('GROUP_LEADER', group, { name: '普阿诺', memberId: members[0] ?? '' })
    const own = { organisationId: group.id, gatheringId: randomUUID() }
    const segments = [{ id: randomUUID(), kind: 'GROUP_MEETING' as const }]
    const body = { title: '党小组会', segments, mode: 'ONSITE' as const, plannedStart: new Date().toISOString(), groupId: group.id }
    await leader.call(meetings.putGathering, { params: own, body })
    await testApp.catchUp()
    const first = await pull(leader)
    expect(keysOf(first)).toContain(gatheringKey(own))
    expect(keysOf(first)).not.toContain(gatheringKey(params))
    await recorder.call(meetings.cancelGathering, {
      params: { ...own, organisationId: testApp.node('甲村党支部').id },
      body: { reason: '下大雨' },
    })
    await testApp.catchUp()
    const next = await pull(leader, first.cursor)
    expect(next.entries.find((entry) => keyOf(entry) === gatheringKey(own))?.answer).toMatchObject({ state: 'CANCELLED' })
  })

  test("includes a superior's theme-day kit until it is withdrawn", async () => {
    const town = testApp.node('甲镇党委')
    const publisher = await testApp.signIn('COMMITTEE_ADMIN', town)
    const kit = { organisationId: town.id, kitId: randomUUID() }
    const agenda = [{ id: randomUUID(), title: '诵读公约' }]
    const month = dayOf(new Date()).slice(0, 7)
    const before = await pull(member)
    await publisher.call(putKit, {
      params: kit,
      body: { month, title: '守边护林', agenda, reading: '走一遍边境。', task: '', fileIds: [] },
    })
    const next = await pull(member, before.cursor)
    const organisationId = params.organisationId
    expect(keysOf(next)).toEqual([keyOf({ operation: getPlanBasis.id, params: { organisationId } })])
    expect(next.entries[0]?.answer).toMatchObject({ kits: [{ id: kit.kitId, title: '守边护林', agenda, reading: '走一遍边境。' }] })
    await publisher.call(withdrawKit, { params: kit, body: { version: 1 } })
    expect((await pull(member, next.cursor)).entries[0]?.answer).toMatchObject({ kits: [] })
  })

  test("ignores another post's cursor and includes none of that post's data", async () => {
    const foreign = await testApp.signIn('RECORDER', '丙村党支部')
    const { cursor } = await pull(recorder)
    const page = await pull(foreign, cursor)
    expect(keysOf(page)).not.toContain(gatheringKey(params))
    expect(page.held).not.toContain(shortKey(gatheringKey(params)))
    const asMember = await pull(member)
    expect(keysOf(asMember)).toContain(gatheringKey(params))
    expect(keysOf(asMember).some((key) => key.startsWith('members.listMembers'))).toBe(false)
  })
})
