/** Tests the registers of a branch and a county: manual entry, spreadsheet import with dry run and undo, and access by superiors. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/directory/registers'
import { getAgency } from '#contract/directory/agencies'
import { getRegisterBook } from '#contract/portal/papers'
import { agencies, agencyId } from '#modules/directory/agencies'
import { areas } from '#modules/directory/areas'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { parseSheetAnswers, type Cell, splitRowsIntoBatches, versionHeader } from '#procedures'
import { findRegister } from '#procedures/definitions'
import { addMissingStationEntries } from './stations.ts'

let testApp: TestApp
let secretary: Person
let county: Person

beforeAll(async () => {
  testApp = await createTestApp()
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '李阿普' })
  county = await testApp.signIn('ORG_DEPARTMENT', '甲县委', { name: '陈建国' })
})
afterAll(() => testApp.close())

const room = (name: string, seats = 40) => ({ name, address: '村委会一楼', seats })
const registerParams = (name: string, register = 'rooms') => ({ organisationId: testApp.node(name).id, register })
const entryNames = async (who: Person, name: string, query: object = {}) => {
  const { items, total } = await who.call(contract.listEntries, { params: registerParams(name), query })
  expect(total).toBe(items.length)
  return items.map(({ answers, organisationName }) => `${organisationName} ${String(answers['name'])}`)
}

test('an entry can be created, updated with history, and given an end day @main', async () => {
  const params = { ...registerParams('甲村党支部'), entryId: randomUUID() }
  const written = await secretary.call(contract.putEntry, { params, body: { answers: room('活动室') } })
  expect(written).toMatchObject({ organisationName: '甲村党支部', answers: { seats: 40 }, version: 0 })
  expect(await secretary.call(contract.putEntry, { params, body: { answers: room('活动室') } }), 'sent again').toEqual(written)
  const stale = { params, body: { answers: room('活动室', 50), version: 3 } }
  expect((await secretary.refusal(contract.putEntry, stale)).code).toBe('STALE_VERSION')
  await county.call(contract.putEntry, { params, body: { answers: room('活动室', 50), version: 0 } })
  const { changes } = await secretary.call(contract.getEntry, { params })
  expect(changes).toMatchObject([
    { version: 1, byName: '陈建国', answers: { seats: 50 } },
    { version: 0, byName: '李阿普', answers: { seats: 40 } },
  ])
  const duplicate = { params: { ...params, entryId: randomUUID() }, body: { answers: room('活动室') } }
  expect(await secretary.refusal(contract.putEntry, duplicate)).toMatchObject({ fields: [{ path: 'body.answers.name' }] })
  expect(await secretary.refusal(contract.putEntry, { ...duplicate, body: { answers: { ...room('大厅'), seats: '很多' } } })).toMatchObject(
    {
      fields: [{ path: 'body.answers.seats' }],
    },
  )

  await secretary.call(contract.putEntry, { params, body: { answers: room('活动室', 50), until: '2026-01-31', version: 1 } })
  expect(await entryNames(secretary, '甲村党支部')).toEqual([])
  expect(await entryNames(secretary, '甲村党支部', { ended: 'yes' })).toEqual(['甲村党支部 活动室'])
})

test('a sheet can be previewed, imported, searched by pinyin and undone, except for entries changed since', async () => {
  const row = (unit: string, name: string, seats: unknown = 20) => ({ unit, answers: { ...room(name), seats } })
  const rows = [
    row('乙村党支部', '会议室'),
    row('', '大礼堂', 300),
    row('丁村党支部', '会议室'),
    row('乙村党支部', '会议室'),
    row('', '广场', '很多'),
  ]
  const send = (trial: boolean, batchId: string) => ({
    params: { ...registerParams('甲县委'), batchId },
    body: { trial, asks: ['name', 'address', 'seats'], rows },
  })
  const batchId = randomUUID()
  const verdicts = ['added', 'added', 'wrong', 'wrong', 'wrong'].map((verdict) => ({ verdict }))
  expect((await county.call(contract.putEntries, send(true, batchId))).verdicts).toMatchObject(verdicts)
  expect(await entryNames(county, '甲县委', { q: 'dlt' }), 'a dry run saves nothing').toEqual([])
  expect((await county.call(contract.putEntries, send(false, batchId))).verdicts).toMatchObject(verdicts)
  expect((await county.call(contract.putEntries, send(false, batchId))).verdicts, 'sent again').toMatchObject(verdicts)
  expect((await county.call(contract.putEntries, send(false, randomUUID()))).verdicts[0]).toMatchObject({ verdict: 'same' })
  expect(await entryNames(county, '甲县委', { q: 'dlt' })).toEqual(['甲县委 大礼堂'])
  expect(await entryNames(county, '甲县委', { q: '乙村 会议' })).toEqual(['乙村党支部 会议室'])
  expect(await entryNames(secretary, '甲村党支部'), 'a branch sees only its own entries').toEqual([])

  expect(
    (await secretary.refusal(contract.undoEntries, { params: { ...registerParams('甲村党支部'), batchId } })).status,
    'a batch of another organisation',
  ).toBe(404)
  const [hall] = (await county.call(contract.listEntries, { params: registerParams('甲县委'), query: { q: '大礼堂' } })).items
  const changed = { params: { ...registerParams('甲县委'), entryId: hall?.id ?? '' }, body: { answers: room('大礼堂', 280), version: 0 } }
  await county.call(contract.putEntry, changed)
  const params = { ...registerParams('甲县委'), batchId }
  expect((await county.call(contract.listBatches, { params })).items).toMatchObject([{ id: batchId, byName: '陈建国', rows: 1 }])
  expect(await county.call(contract.undoEntries, { params })).toEqual({ undone: 1, kept: 1 })
  expect(await entryNames(county, '甲县委')).toEqual(['甲县委 大礼堂'])
  expect((await county.refusal(contract.undoEntries, { params: { ...params, batchId: randomUUID() } })).status).toBe(404)
})

test('exhibits can be read without signing in, but rooms cannot', async () => {
  const entryId = randomUUID()
  const params = { organisationId: testApp.node('甲县委').id, register: 'exhibits', entryId }
  const answers = { name: '马背上的文件袋', place: '序厅', text: '一趟三天。' }
  await county.call(contract.putEntry, { params, body: { answers } })
  const read = { params: { register: 'exhibits', entryId } }
  expect(await testApp.stranger.call(contract.getOpenEntry, read)).toMatchObject({ answers, organisationName: '甲县委' })
  const query = { of: params.organisationId }
  expect((await testApp.stranger.call(contract.listOpenEntries, { params: { register: 'exhibits' }, query })).total).toBe(1)
  expect((await testApp.stranger.refusal(contract.listOpenEntries, { params: { register: 'rooms' } })).status).toBe(404)
  await county.call(contract.putEntry, { params, body: { answers, until: '2026-01-01', version: 0 } })
  expect((await testApp.stranger.refusal(contract.getOpenEntry, read)).status, 'an ended entry is hidden').toBe(404)
})

test('undo removes an entry that the same batch wrote twice', async () => {
  const params = { ...registerParams('甲县委'), batchId: randomUUID() }
  for (const seats of [10, 12]) {
    const rows = [{ unit: '', answers: room('小礼堂', seats) }]
    await county.call(contract.putEntries, { params, body: { trial: false, asks: ['name', 'address', 'seats'], rows } })
  }
  expect(await county.call(contract.undoEntries, { params })).toEqual({ undone: 1, kept: 0 })
  expect(await entryNames(county, '甲县委', { q: '小礼堂' })).toEqual([])
})

test('a row with a stale version does not overwrite a newer entry, but a row without a version does', async () => {
  const { organisationId } = registerParams('甲县委')
  const entryId = randomUUID()
  const one = { organisationId, register: 'rooms', entryId }
  await county.call(contract.putEntry, { params: one, body: { answers: room('党员之家', 20) } })
  await county.call(contract.putEntry, { params: one, body: { answers: room('党员之家', 35), version: 0 } })
  const send = async (seats: number, version?: number) => {
    const row = { unit: '', answers: room('党员之家', seats), ...(version === undefined ? {} : { version }) }
    const params = { ...registerParams('甲县委'), batchId: randomUUID() }
    const { verdicts } = await county.call(contract.putEntries, {
      params,
      body: { trial: false, asks: ['name', 'address', 'seats'], rows: [row] },
    })
    const { answers } = await county.call(contract.getEntry, { params: one })
    return [verdicts[0]?.verdict, answers['seats'], verdicts[0]?.why?.zh]
  }
  expect(await send(20, 0)).toEqual(['newer', 35, '导出后数据已变更。座位：当前为“35”，表格中为“20”'])
  expect(await send(35, 0), 'the stale row matches the current value').toEqual(['same', 35, undefined])
  expect(await send(36, 1), 'no concurrent edit').toEqual(['changed', 36, undefined])
  expect(await send(20), 'a row without a version').toEqual(['changed', 20, undefined])
})

/** Parses and sends a sheet as a dry run, as the console does. Returns the outcome of each row. */
async function dryRun(register: string, sheet: Cell[][]): Promise<string[]> {
  const { rows, asks } = parseSheetAnswers(findRegister(register)?.fields ?? {}, sheet)
  const outcomes: string[] = []
  for (const part of splitRowsIntoBatches(rows, contract.mostRows)) {
    const body = { trial: true, asks, rows: part.map(({ line: _line, ...row }) => row) }
    const { verdicts } = await county.call(contract.putEntries, {
      params: { ...registerParams('甲县委', register), batchId: randomUUID() },
      body,
    })
    outcomes.push(...verdicts.map(({ verdict, why }) => why?.zh ?? verdict))
  }
  return outcomes
}

test('an invalid cell fails only its own row', async () => {
  const [noDay, noNumber] = [expect.stringMatching(/^用到哪天：/) as string, expect.stringMatching(/^座位：/) as string]
  const rows: [cells: Cell[], verdict: string][] = [
    [[20, '长期'], 'added'],
    [[20, '2027-02-30'], noDay],
    [[20, '年底'.repeat(9000)], noDay],
    [[20, 460], noDay],
    [[20, 49_000.5], 'added'],
    [[20, new Date('1899-12-30T08:30:00Z')], noDay],
    [[20, new Date(Number.NaN)], noDay],
    [[20, null, '村'.repeat(61)], expect.stringContaining('本单位及下级单位中未找到') as string],
    [[20, null, '甲村\0党支部\ud800'], 'added'],
    [[20, null, null, 1e20], 'added'],
    [['1e999'], noNumber],
    [[2.5], noNumber],
    [['２０', '２０３０年１月１日'], 'added'],
  ]
  const heads = ['名称', '地点', '座位', '用到哪天', '所属单位', versionHeader]
  const sheet = [['甲县活动场所一览表'], ['填报单位：', '甲县委'], heads, ...rows.map(([cells], n) => [`第${n}间`, '一楼', ...cells])]
  expect(await dryRun('rooms', sheet)).toEqual(rows.map(([, verdict]) => verdict))
  const long = Array.from({ length: 80 }, (_, n) => [`展品${n}`, '序厅', '长'.repeat(20_001)])
  const { name, place: where, text } = findRegister('exhibits')?.fields ?? {}
  const outcomes = await dryRun('exhibits', [[name, where, text].map((field) => field?.words.zh ?? ''), ...long])
  expect(outcomes, 'the rows exceed the size of one request').toHaveLength(80)
})

test('a phone field accepts only valid phone numbers', async () => {
  const shift = (phone: Cell, n: number) => [`${n}日夜班`, '李建明', '赵国华', phone]
  const phones = ['打村长', '---', '0873-5221234', '（0873） 5221234', 13_800_000_000, 110]
  const wrong = expect.stringContaining('数字或短横线') as string
  const outcomes = await dryRun('shifts', [['班次', '值班', '带班', '值班电话'], ...phones.map(shift)])
  expect(outcomes).toEqual([wrong, wrong, 'added', 'added', 'added', 'added'])
})

test("a station's details can be edited singly or by sheet, and residents see them", async () => {
  await testApp.inside(async (ctx) => {
    await areas.seed?.(ctx, testApp.app.services)
    await agencies.seed?.(ctx, testApp.app.services)
    await addMissingStationEntries(ctx)
  })
  const node = async (id: string) => {
    const found = await testApp.inside((ctx) => testApp.app.services.hierarchy.find(ctx, id))
    if (found === undefined) throw new Error('no such agency')
    return found
  }
  const [government, town] = [agencyId('532530000000'), agencyId('532530102000')]
  const [head, officer] = [
    await testApp.signIn('AGENCY_HEAD', await node(government)),
    await testApp.signIn('CASE_OFFICER', await node(town)),
  ]
  const params = { organisationId: town, register: 'stations', entryId: town }
  const { answers, version } = await officer.call(contract.getEntry, { params })
  expect(answers).toEqual({ name: '金水河镇便民服务中心' })
  const card = { ...answers, address: '金水河街1号', phone: '0873-5221234', hours: '赶集天照常' }
  const correction = { params, body: { answers: card, version } }
  expect((await officer.refusal(contract.putEntry, correction)).status, 'only the head may edit the entry').toBe(403)
  await head.call(contract.putEntry, correction)
  const read = (id: string) => testApp.stranger.call(getAgency, { params: { agencyId: id } })
  expect(await read(town)).toMatchObject(card)
  const rows = ['金水河镇便民服务中心', '火星站'].map((name) => ({ unit: '', answers: { name, phone: '0873-5229999' } }))
  const sheet = {
    params: { organisationId: government, register: 'stations', batchId: randomUUID() },
    body: { trial: false, asks: ['name', 'phone'], rows },
  }
  expect((await head.call(contract.putEntries, sheet)).verdicts).toMatchObject([{ verdict: 'changed' }, { verdict: 'wrong' }])
  expect(await read(town)).toMatchObject({ phone: '0873-5229999', hours: '赶集天照常' })
  await head.call(contract.undoEntries, { params: sheet.params })
  expect(await read(town)).toMatchObject(card)
  // An entry of another register must not turn into a station.
  const forged = randomUUID()
  await officer.call(contract.putEntry, {
    params: { organisationId: town, register: 'rooms', entryId: forged },
    body: { answers: room('大厅') },
  })
  const taken = { params: { ...params, entryId: forged }, body: { answers: { name: '县人民医院' }, version: 0 } }
  expect((await head.refusal(contract.putEntry, taken)).code).toBe('ID_TAKEN')
  const long = { params, body: { answers: { ...card, name: '站'.repeat(61) }, version: 9 } }
  expect(await head.refusal(contract.putEntry, long)).toMatchObject({ fields: [{ path: 'body.answers.name' }] })
  const another = { params: { ...params, entryId: randomUUID() }, body: { answers: card } }
  expect((await head.refusal(contract.putEntry, another)).status).toBe(404)
})

test("provincial and county party committees can read their area's stations but not change them", async () => {
  const province = await testApp.signIn('ORG_DEPARTMENT', '省委')
  const total = async (who: Person, name: string, q: string) =>
    (await who.call(contract.listEntries, { params: registerParams(name, 'stations'), query: { q, limit: 1 } })).total
  expect([await total(province, '省委', '便民服务站'), await total(province, '省委', '便民服务中心')]).toEqual([14_888, 1461])
  expect([await total(county, '甲县委', '金水河镇'), await total(county, '甲县委', '盘河镇')]).toEqual([1, 0])
  const one = (area: string) => ({ ...registerParams('甲县委', 'stations'), entryId: agencyId(area) })
  const { answers, version } = await county.call(contract.getEntry, { params: one('532530102000') })
  expect((await county.refusal(contract.getEntry, { params: one('530602104000') })).status, 'another county').toBe(404)
  expect((await county.refusal(contract.putEntry, { params: one('532530102000'), body: { answers, version } })).status).toBe(404)
  expect((await county.ask(getRegisterBook, { params: registerParams('甲县委', 'stations') })).status).toBe(200)
  expect((await secretary.refusal(contract.listEntries, { params: registerParams('甲村党支部', 'stations') })).status, 'a branch').toBe(404)
})

test('an unknown register returns 404', async () => {
  const officer = await testApp.signIn('RECORDER', '甲村党支部')
  expect((await officer.refusal(contract.listEntries, { params: registerParams('甲村党支部', 'nothing'), query: {} })).status).toBe(404)
  expect((await officer.call(contract.listRegisters)).items.map(({ code }) => code)).toContain('rooms')
})
