/** Tests the directory and the calling of units through the API. */
import { randomUUID } from 'node:crypto'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { addConferenceUnits, listConferences, listDirectoryUnits, putConference } from '#contract/command/conferences'
import * as rooms from '#contract/core/rooms'
import { putEntry } from '#contract/directory/registers'
import { listMyTasks } from '#contract/portal/tasks'
import { agencyId } from '#modules/directory/agencies'
import { sql } from '#platform'
import { dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { joinTestRoom } from '../../../test/drivers/rooms.ts'
import { smallTree } from '../../../test/harness/tree.ts'

const [county, township, village] = ['532530000000', '532530102000', '532530102201']
const [centreId, stationId] = [agencyId(township), agencyId(village)]
let testApp: TestApp
let officer: Person
let onDuty: Person
let offDuty: Person
let stationClerk: Person

const signInAt = async (name: string, area: string, matter?: string) => (await deskAt(testApp, name, area, matter)).person

beforeAll(async () => {
  testApp = await createTestApp([
    ...smallTree,
    { name: '公路局党委', kind: 'GRASSROOTS_COMMITTEE', above: '省委', county: '530000' },
    { name: '道班党支部', kind: 'BRANCH', above: '公路局党委', county: '532530' },
  ])
  await seedOffices(testApp)
  officer = await signInAt('杨晓东', county, 'EMERGENCY')
  onDuty = await signInAt('李建明', township)
  offDuty = await signInAt('罗小琴', township)
  stationClerk = await signInAt('盘秀英', village)
  const answers = { name: '全天', who: '李建明', leader: '赵国华', phone: '0873-5221234', day: dayOf(new Date()), hours: '00:00-00:00' }
  await onDuty.call(putEntry, { params: { organisationId: centreId, register: 'shifts', entryId: randomUUID() }, body: { answers } })
})
afterAll(() => testApp.close())

const stopRinging = () => testApp.inside((ctx) => ctx.query(sql`update rooms.ring set state = 'MISSED' where state = 'RINGING'`))
afterEach(async () => {
  await stopRinging()
  await testApp.inside((ctx) => ctx.query(sql`delete from platform.attempt where kind = 'call'`))
})

const list = async (person: Person, query = {}) => (await person.call(listDirectoryUnits, { query })).items
const names = async (person: Person, query = {}) => (await list(person, query)).map(({ name }) => name)
const request = (unitIds: string[]) => ({ params: { conferenceId: randomUUID() }, body: { unitIds } })
const isRinging = async (person: Person) => (await person.call(listMyTasks)).items.some(({ kind }) => kind === 'rooms.answer')

async function startCall(caller: Person, unitIds: string[]) {
  const { roomId } = await caller.call(putConference, request(unitIds))
  const host = await joinTestRoom(caller, roomId)
  return { roomId, host, states: async () => (await host.sees()).sides.map(({ state }) => state) }
}

describe('the directory', () => {
  test('gives an emergency office its county level by level, with who is on duty', async () => {
    expect(await list(officer)).toMatchObject([{ id: agencyId(county), hasChildren: true, canCall: false }])
    const below = await list(officer, { parentId: agencyId(county) })
    expect(below.find(({ id }) => id === centreId)).toMatchObject({
      phone: '0873-5221234',
      onDuty: { officerName: '李建明', leaderName: '赵国华' },
      canCall: true,
    })
    expect(below.find(({ name }) => name.endsWith('应急管理局'))).toMatchObject({ canCall: false })
    expect(await list(officer, { q: '金水河村' })).toMatchObject([{ id: stationId, superiorName: '金水河镇便民服务中心', onDuty: null }])
    expect(await officer.call(listDirectoryUnits, { query: { q: '便民' } })).toMatchObject({ isTruncated: true })
  })

  test('gives a government office no party organisations and nothing outside its area', async () => {
    const queries = [{ q: '昭阳' }, { q: '党支部' }, { parentId: agencyId('530602000000') }, { parentId: testApp.node('甲县委').id }]
    for (const query of queries) expect(await list(officer, query)).toEqual([])
  })

  test('gives a local party committee both trees, and a sector committee only its own', async () => {
    const committee = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
    expect((await list(committee)).map(({ id }) => id)).toEqual([testApp.node('甲县委').id, agencyId(county)])
    expect(await names(committee, { q: '村党支部' })).toHaveLength(2)
    const highways = await testApp.signIn('COMMITTEE_ADMIN', '公路局党委')
    expect(await names(highways)).toEqual(['公路局党委'])
    expect(await names(highways, { parentId: testApp.node('公路局党委').id })).toEqual(['道班党支部'])
    expect(await names(highways, { q: '便民' })).toEqual([])
  })
})

describe('a group call', () => {
  test('rings the person on duty or else the staff, and all staff when it rings again @main', async () => {
    const { roomId, host, states } = await startCall(officer, [centreId, stationId])
    expect(await Promise.all([onDuty, offDuty, stationClerk].map(isRinging))).toEqual([true, false, true])
    expect(await offDuty.refusal(rooms.enterRoom, { params: { roomId }, body: {} })).toMatchObject({ status: 404 })
    await onDuty.call(rooms.declineRing, { params: { roomId } })
    expect(await states()).toEqual(['DECLINED', 'RINGING'])
    await host.do(rooms.ringAgain, { params: { unitId: centreId } })
    expect(await isRinging(offDuty)).toBe(true)
    await joinTestRoom(offDuty, roomId)
    expect(await Promise.all([onDuty, stationClerk].map(isRinging))).toEqual([false, true])
  })

  test('rings once when the request is repeated, and takes more units later', async () => {
    const input = request([centreId])
    const { roomId } = await officer.call(putConference, input)
    await onDuty.call(rooms.declineRing, { params: { roomId } })
    expect(await officer.call(putConference, input)).toEqual({ roomId })
    expect(await isRinging(onDuty)).toBe(false)
    const more = { params: { roomId }, body: { unitIds: [stationId] } }
    expect(await onDuty.refusal(addConferenceUnits, more)).toMatchObject({ status: 404 })
    await officer.call(addConferenceUnits, more)
    expect(await isRinging(stationClerk)).toBe(true)
  })

  test.each(['532500000000', '530000000000'])('from the emergency office of %s reaches a village', async (area) => {
    const superior = await signInAt('值班员', area, 'EMERGENCY')
    expect((await list(superior, { q: '金水河村' })).map(({ id }) => id)).toContain(stationId)
    expect(await (await startCall(superior, [agencyId(county, 'EMERGENCY'), stationId])).states()).toEqual(['RINGING', 'RINGING'])
  })

  test('refuses a unit outside the county, an unknown unit, and a call that nobody can answer', async () => {
    const codes = []
    for (const id of [agencyId('530602000000'), randomUUID(), agencyId(county, 'WATER')])
      codes.push((await officer.refusal(putConference, request([id]))).code)
    expect(codes).toEqual(['OUT_OF_REACH', 'NOT_FOUND', 'NOBODY_ANSWERS'])
  })

  test('to sixteen units counts as one call, and a unit rung too often does not hold up the others', async () => {
    const stations = await testApp.inside((ctx) =>
      ctx.query(sql<{ id: string; areaCode: string }>`
        select id, area_code from agencies.agency where county = '532530' and kind = 'STATION' and id <> ${stationId} order by path limit 30`),
    )
    for (const { areaCode } of stations.slice(0, 16)) await signInAt('代办员', areaCode)
    const ids = stations.map(({ id }) => id)
    for (let n = 0; n < 5; n++) await officer.call(putConference, request(ids.slice(0, 16)))
    expect(await officer.refusal(putConference, request(ids.slice(0, 1)))).toMatchObject({ code: 'TOO_MANY_ATTEMPTS' })
    const { roomId, states } = await startCall(officer, [...ids.slice(0, 1), stationId])
    expect(await states()).toEqual(['UNREACHABLE', 'RINGING'])
    const tooMany = await officer.refusal(addConferenceUnits, { params: { roomId }, body: { unitIds: ids.slice(1) } })
    expect(tooMany.fields).toMatchObject([{ path: 'body.unitIds' }])
  })

  test('tells apart two units of the same name', async () => {
    const other = await signInAt('办事员', county, 'FINANCE')
    const otherId = agencyId(county, 'FINANCE')
    await testApp.inside((ctx) => ctx.query(sql`update agencies.agency set name = '金水河村便民服务站' where id = ${otherId}`))
    const { roomId, host } = await startCall(officer, [stationId, otherId])
    await joinTestRoom(stationClerk, roomId)
    expect(await isRinging(other)).toBe(true)
    expect(new Set((await host.sees()).sides.map(({ name }) => name)).size).toBe(2)
  })

  test('can be taken over by a colleague, and is no longer listed once it has ended', async () => {
    const { roomId } = await startCall(officer, [stationId])
    const colleague = await signInAt('接班员', county, 'EMERGENCY')
    const listed = async (person: Person) => (await person.call(listConferences)).items.some((item) => item.roomId === roomId)
    expect([await listed(colleague), await listed(onDuty)]).toEqual([true, false])
    await (await joinTestRoom(colleague, roomId)).do(rooms.endRoom)
    expect([await listed(colleague), await isRinging(stationClerk)]).toEqual([false, false])
  })
})

test('a roll-call shows which units answered, and the host marks one that answered by phone', async () => {
  const { roomId, host } = await startCall(officer, [centreId, stationId, agencyId(county, 'WATER')])
  const clerk = await joinTestRoom(stationClerk, roomId)
  const present = (sideId: string) => ({ params: { sideId }, body: { mark: 'PRESENT' } })
  const marks = async () => (await host.sees()).sides.map(({ mark }) => mark)
  expect(await clerk.refusal(rooms.putRollCallMark, present(stationId))).toMatchObject({ code: 'WRONG_STATE' })
  await host.do(rooms.putRoomRollCall, { body: { isOpen: true } })
  expect(await clerk.refusal(rooms.putRollCallMark, present(centreId))).toMatchObject({ code: 'NOT_HOST' })
  await Promise.all([
    clerk.do(rooms.putRollCallMark, present(stationId)),
    host.do(rooms.putRollCallMark, present(agencyId(county, 'WATER'))),
  ])
  expect(await marks()).toEqual([null, 'PRESENT', 'PRESENT'])
  await host.do(rooms.putRoomRollCall, { body: { isOpen: false } })
  expect((await clerk.sees()).messages.at(-1)?.text.zh).toBe('点名结束：应到3，实到2。未到：金水河镇便民服务中心。')
  await host.do(rooms.putRoomRollCall, { body: { isOpen: true } })
  expect(await marks()).toEqual([null, null, null])
})
