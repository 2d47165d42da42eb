/** Tests recurring gatherings, market days and kits, and that an accepted schedule covers the branch's duties for the quarter. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { putGroup } from '#contract/directory/groups'
import { putMember } from '#contract/directory/members'
import { listDuties } from '#contract/party-life/duties'
import { putFile } from '#contract/portal/files'
import { listGatherings, putGathering } from '#contract/party-life/meetings'
import type { BodyIn } from '#contract/operation'
import { getKitFile, getPlanBasis, listKits, putKit, putMarketDays, putSeries, withdrawKit } from '#contract/party-life/plans'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { addDays, addMonths, arrangeGatherings, calendarOf, dayOf, habitsOf, type KnownGathering } from '#rules'
import { memberBody } from '../../../test/drivers/membership.ts'
import { createWavTone } from '../../../test/fixtures/audio.ts'

let testApp: TestApp
let secretary: Person
let admin: Person
const branch = () => testApp.node('甲村党支部')
const town = () => testApp.node('甲镇党委')
const branchParams = () => ({ organisationId: branch().id })

const today = dayOf(new Date())
const month = today.slice(0, 7)

const fixedDay: BodyIn<typeof putSeries> = {
  title: '固定党日',
  kinds: ['THEME_DAY'],
  months: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12],
  on: { by: 'DATE', day: 5 },
  start: '19:30',
  minutes: 90,
  mode: 'ONSITE',
  place: '活动室',
  from: '2026-01-01',
}

beforeAll(async () => {
  testApp = await createTestApp()
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch(), { name: '李书记' })
  admin = await testApp.signIn('COMMITTEE_ADMIN', town())
  await testApp.addMembers(branch(), 11)
  await testApp.catchUp()
})

afterAll(() => testApp.close())

describe('a recurring gathering', () => {
  const seriesId = randomUUID()
  const put = (body: BodyIn<typeof putSeries>) => ({ params: { ...branchParams(), seriesId }, body })

  test('is created idempotently and can be updated only with the latest version', async () => {
    const first = await secretary.call(putSeries, put(fixedDay))
    expect(await secretary.call(putSeries, put(fixedDay))).toEqual(first)
    expect(await secretary.refusal(putSeries, put({ ...fixedDay, minutes: 60 }))).toMatchObject({ code: 'ID_TAKEN' })
    const changed = await secretary.call(putSeries, put({ ...fixedDay, minutes: 60, version: first.version }))
    expect(changed).toMatchObject({ id: seriesId, minutes: 60, version: 2, until: null })
    expect(await secretary.refusal(putSeries, put({ ...fixedDay, minutes: 45, version: 1 }))).toMatchObject({ code: 'STALE_VERSION' })
    expect((await secretary.call(getPlanBasis, { params: branchParams() })).series).toEqual([changed])
  })

  test.each([
    [{ kinds: ['THEME_DAY', 'COMMITTEE_MEETING'] as const }, 'body.kinds', '请分别设置'],
    [{ kinds: ['GROUP_MEETING'] as const }, 'body.groupId', '请选择党小组'],
    [{ kinds: ['GROUP_MEETING'] as const, groupId: randomUUID() }, 'body.groupId', '党小组不属于本支部'],
    [{ until: '2025-12-31' }, 'body.until', '不能早于'],
    [{ months: [3, 3] }, 'body.months', '不能重复'],
    [{ on: { by: 'DATE' as const, day: 32 } }, 'body.on.day', ''],
    [{ start: '25:00' }, 'body.start', '19:30'],
  ])('is rejected with the path of the invalid field: %j', async (wrong, path, message) => {
    const body = { ...fixedDay, ...wrong } as BodyIn<typeof putSeries>
    const { status, fields } = await secretary.refusal(putSeries, { params: { ...branchParams(), seriesId: randomUUID() }, body })
    expect(status).toBe(400)
    expect(fields.find((field) => field.path === path)?.message).toContain(message)
  })
})

test('setting market days is idempotent and rejects a stale version', async () => {
  const days = { market: { by: 'LUNAR_TEN' as const, ends: [3, 8] }, marketWish: 'AVOID' as const }
  expect(await secretary.call(putMarketDays, { params: branchParams(), body: { ...days, version: 0 } })).toEqual({ ...days, version: 1 })
  expect(await secretary.call(putMarketDays, { params: branchParams(), body: { ...days, version: 0 } })).toEqual({ ...days, version: 1 })
  const other = { market: null, marketWish: 'NONE' as const }
  expect(await secretary.refusal(putMarketDays, { params: branchParams(), body: { ...other, version: 0 } })).toMatchObject({
    code: 'STALE_VERSION',
  })
  expect(await secretary.call(putMarketDays, { params: branchParams(), body: { ...other, version: 1 } })).toEqual({ ...other, version: 2 })
})

describe('a kit from the town', () => {
  const [kitId, kitFileId] = [randomUUID(), randomUUID()]
  const params = () => ({ organisationId: town().id, kitId })
  const kit = { month, title: '守边护林', agenda: [{ id: randomUUID(), title: '诵读公约' }], reading: '走一遍边境。', task: '认领一段路。' }

  test('is available with its files only to branches below the town', async () => {
    const sound = createWavTone(800)
    await admin.call(putFile, { params: { fileId: kitFileId }, query: { name: '领读.wav' }, body: sound })
    const published = await admin.call(putKit, { params: params(), body: { ...kit, fileIds: [kitFileId] } })
    expect(await admin.call(putKit, { params: params(), body: { ...kit, fileIds: [kitFileId] } })).toEqual(published)
    const { kits } = await secretary.call(getPlanBasis, { params: branchParams() })
    expect(kits).toMatchObject([{ id: kitId, organisationName: '甲镇党委', files: [{ fileId: kitFileId, mediaType: 'audio/wav' }] }])
    expect(
      (await secretary.call(getPlanBasis, { params: branchParams(), query: { from: addMonths(`${month}-01`, 1).slice(0, 7) } })).kits,
    ).toEqual([])
    expect((await secretary.ask(getKitFile, { params: { ...branchParams(), kitId, kitFileId } })).body).toEqual(sound)
    const far = testApp.node('丙村党支部')
    const stranger = await testApp.signIn('BRANCH_SECRETARY', far)
    expect((await stranger.call(getPlanBasis, { params: { organisationId: far.id } })).kits).toEqual([])
    expect(await stranger.refusal(getKitFile, { params: { organisationId: far.id, kitId, kitFileId } })).toMatchObject({ status: 404 })
  })

  test("can contain only the publisher's own files", async () => {
    const body = { ...kit, fileIds: [randomUUID()] }
    const { fields } = await admin.refusal(putKit, { params: { ...params(), kitId: randomUUID() }, body })
    expect(fields).toMatchObject([{ path: 'body.fileIds.0' }])
  })

  test("once withdrawn, is not offered and cannot be edited, but stays in the publisher's list", async () => {
    const version = 1
    const withdrawn = await admin.call(withdrawKit, { params: params(), body: { version } })
    expect(await admin.call(withdrawKit, { params: params(), body: { version } })).toEqual(withdrawn)
    expect((await secretary.call(getPlanBasis, { params: branchParams() })).kits).toEqual([])
    expect(await secretary.refusal(getKitFile, { params: { ...branchParams(), kitId, kitFileId } })).toMatchObject({ status: 404 })
    expect((await admin.call(listKits, { params: { organisationId: town().id } })).items).toMatchObject([{ id: kitId }])
    expect(await admin.refusal(putKit, { params: params(), body: { ...kit, title: '另一个', version: 2 } })).toMatchObject({
      code: 'WRONG_STATE',
    })
  })
})

describe('a proposed schedule', () => {
  const gatheringsKnown = async (): Promise<KnownGathering[]> => {
    const { items } = await secretary.call(listGatherings, { params: branchParams(), query: { limit: 200 } })
    return items.map(({ segments, ...row }) => ({ ...row, plannedEnd: null, groupId: null, kinds: segments.map(({ kind }) => kind) }))
  }

  async function propose() {
    const [basis, duties] = await Promise.all([
      secretary.call(getPlanBasis, { params: branchParams() }),
      secretary.call(listDuties, { params: branchParams(), query: { from: today, limit: 200 } }),
    ])
    const until = duties.items.reduce((last, { period, periodEnd }) => (period.includes('Q') && periodEnd > last ? periodEnd : last), '')
    const calendar = calendarOf(`${month}-01`, until, basis)
    const gatherings = await gatheringsKnown()
    const habits = habitsOf(basis.series, gatherings, calendar)
    return arrangeGatherings({
      today,
      county: basis.county,
      until,
      duties: duties.items,
      gatherings,
      groups: basis.groups,
      calendar,
      habits,
      marketWish: 'NONE',
      wishes: [],
    })
  }

  test('is created once when accepted twice, and leaves no duty unplanned @main', async () => {
    const proposed = await propose()
    expect(proposed.served).toBeGreaterThan(1)
    expect(proposed.gatherings.length).toBeLessThan(proposed.served)
    const bodies = proposed.gatherings.map(({ title, kinds, day, start, mode, place: where, groupId, agenda }) => ({
      params: { ...branchParams(), gatheringId: randomUUID() },
      body: {
        title: title.zh,
        segments: kinds.map((kind) => ({ id: randomUUID(), kind })),
        mode,
        place: where,
        groupId,
        plannedStart: `${day}T${start}:00+08:00`,
        agenda: agenda.map(({ zh }) => ({ id: randomUUID(), title: zh })),
      },
    }))
    for (const each of [...bodies, ...bodies]) await secretary.call(putGathering, each)
    expect(await gatheringsKnown()).toHaveLength(bodies.length)
    expect(await propose()).toEqual({ gatherings: [], additions: [], unmet: [], served: 0 })
  })
})

test('the series of a group ends when the group is dissolved, and it gets no new series, meeting or member', async () => {
  const [groupId, seriesId] = [randomUUID(), randomUUID()]
  const [params, body] = [
    { ...branchParams(), groupId },
    { name: '第一党小组', memberIds: [] },
  ]
  const { items } = await secretary.call(putGroup, { params, body })
  await secretary.call(putSeries, { params: { ...branchParams(), seriesId }, body: { ...fixedDay, kinds: ['GROUP_MEETING'], groupId } })
  await secretary.call(putGroup, { params, body: { ...body, ended: true, version: items[0]?.version } })
  await testApp.catchUp()
  const { series } = await secretary.call(getPlanBasis, { params: branchParams() })
  expect(series.find(({ id }) => id === seriesId)?.until).toBe(addDays(today, -1))

  const meeting = { title: '党小组会', mode: 'ONSITE' as const, groupId, plannedStart: new Date().toISOString() }
  const refusals = [
    await secretary.refusal(putSeries, {
      params: { ...branchParams(), seriesId: randomUUID() },
      body: { ...fixedDay, kinds: ['GROUP_MEETING'], groupId },
    }),
    await secretary.refusal(putGathering, {
      params: { ...branchParams(), gatheringId: randomUUID() },
      body: { ...meeting, segments: [{ id: randomUUID(), kind: 'GROUP_MEETING' }] },
    }),
    await secretary.refusal(putMember, { params: { ...branchParams(), memberId: randomUUID() }, body: memberBody({ groupId }) }),
  ]
  for (const { fields } of refusals) expect(fields).toMatchObject([{ message: expect.stringContaining('已撤销') }])
})
