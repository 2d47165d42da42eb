import { createHash, randomBytes, randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { putCaptions } from '#contract/media/library'
import { cutOffBroadcast, putBroadcast } from '#contract/media/live'
import * as contract from '#contract/media/terminals'
import type { BodyIn, QueryIn } from '#contract/operation'
import { listMyTasks } from '#contract/portal/tasks'
import { carryOutChange } from '#modules/directory/organisations'
import { hasFfmpeg } from '#modules/media/library'
import { insert, onBehalfOf, setClock, sql, transact } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { runFfmpeg, testSignal, uploadAsset } from '../../../test/drivers/media.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let testApp: TestApp
let province: Person
/** The recording of every film. It counts as half an hour long. */
let assetId: string

beforeAll(async () => {
  setClock('2027-03-01T10:00:00+08:00')
  testApp = await createTestApp()
  province = await testApp.signIn('ORG_DEPARTMENT', '省委')
  const file = await (hasFfmpeg()
    ? runFfmpeg(testApp, `${testSignal(2)} a.mp4`)
    : readFile(new URL('../library/demo/films/flood.mp4', import.meta.url)))
  assetId = (await uploadAsset(testApp, province, '省委', file)).id
  const body = Buffer.from('1\n00:00:00,000 --> 00:00:01,000\n向高处转移\n')
  await province.call(putCaptions, { params: { ...at('省委'), assetId, language: 'zh' }, body })
  await testApp.inside((ctx) => ctx.query(sql`update library.asset set duration_seconds = 1800`))
})
afterAll(() => testApp.close())

const at = (name: string) => ({ organisationId: testApp.node(name).id })
const newSecret = () => randomBytes(32).toString('hex')
const codeOf = async (secret: string) => (await testApp.stranger.call(contract.requestPairingCode, { secret })).code ?? ''
const idle = { version: null, isReady: true, usedBytes: 0, freeBytes: null, fault: null, plays: [] }

/** Pairs a new terminal. */
async function pairAt(organisation: string, name = '活动室') {
  const secret = newSecret()
  const { id } = await province.call(contract.pairTerminal, { params: at(organisation), body: { code: await codeOf(secret), name } })
  const report = (status: Partial<BodyIn<typeof contract.reportStatus>> = {}) =>
    testApp.stranger.call(contract.reportStatus, { secret, body: { ...idle, ...status } })
  const lineup = async () => (await report()).lineup
  const row = async () => (await province.call(contract.listTerminals, { params: at('省委') })).items.find((each) => each.id === id)
  return { id, secret, params: { ...at(organisation), terminalId: id }, report, lineup, row }
}

/** Adds a film for the members at and below an organisation. The library's tests cover its way through the reviews. */
async function releaseFilm(title: string, organisation = '省委', endsOn = '2030-01-01'): Promise<string> {
  const [id, node] = [randomUUID(), testApp.node(organisation)]
  const release = { county: node.county, organisationId: node.id, audiencePath: node.path, releasedAt: new Date(), endsOn }
  const film = { id, assetId, title, kind: 'FILM', synopsis: '', source: '', durationSeconds: 1800, ...release }
  await testApp.inside((ctx) => ctx.query(insert('library.film', film)))
  return id
}

const slotInput = (organisation: string, weekday: number, time: string, filmId: string) => ({
  params: { ...at(organisation), slotId: randomUUID() },
  body: { weekday, time, filmId },
})
const repairTasksOf = async (person: Person) =>
  (await person.call(listMyTasks)).items.filter(({ kind }) => kind === 'terminals.repair').map(({ note }) => note.en)

test('a name that is based on an old version is refused', async () => {
  const { params, row } = await pairAt('甲村党支部')
  await expectNoLostUpdate({
    readVersion: async () => (await row())?.nameVersion,
    save: (which, version) => province.ask(contract.renameTerminal, { params, body: { name: `会议室${which}`, version } }),
  })
  await province.call(contract.unpairTerminal, { params })
})

test('row-level security shows a terminal only within the scope, and to itself', async () => {
  const { id, params } = await pairAt('甲村党支部')
  const countWith = (setting: string, value: string) =>
    transact(testApp.app.services.pool, async (ctx) => {
      await ctx.query(sql`select set_config(${setting}, ${value}, true)`)
      return (await ctx.query(sql`select from terminals.terminal where id = ${id}`)).length
    })
  const paths = [...['省委', '甲村党支部', '乙村党支部'].map((name) => testApp.node(name).path), '']
  expect(await Promise.all(paths.map((path) => countWith('app.scope', path)))).toEqual([1, 1, 0, 0])
  expect([await countWith('app.record', id), await countWith('app.record', randomUUID())]).toEqual([1, 0])
  await province.call(contract.unpairTerminal, { params })
})

test('a code pairs one terminal once; after unpairing its secret is refused @main', async () => {
  const secret = newSecret()
  const code = await codeOf(secret)
  expect(await codeOf(secret)).toBe(code)
  expect((await testApp.stranger.refusal(contract.reportStatus, { secret, body: idle })).code).toBe('NOT_PAIRED')
  expect((await testApp.stranger.refusal(contract.requestPairingCode, { secret: 'short' })).code).toBe('INVALID')
  const input = { params: at('甲村党支部'), body: { code, name: '活动室' } }
  const terminal = await province.call(contract.pairTerminal, input)
  expect(await province.call(contract.pairTerminal, input)).toEqual(terminal)
  expect((await province.refusal(contract.pairTerminal, { ...input, params: at('乙村党支部') })).fields[0]?.path).toBe('body.code')
  expect(await testApp.stranger.call(contract.requestPairingCode, { secret })).toEqual({ code: null })

  const params = { ...at('甲县委'), terminalId: terminal.id }
  const neighbour = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  expect((await neighbour.refusal(contract.unpairTerminal, { params: { ...params, ...at('乙村党支部') } })).status).toBe(404)
  await province.call(contract.renameTerminal, { params, body: { name: '会议室' } })
  const { lineup } = await testApp.stranger.call(contract.reportStatus, { secret, body: idle })
  expect(lineup).toMatchObject({ name: '会议室', organisationName: '甲村党支部' })
  await province.call(contract.unpairTerminal, { params })
  expect((await testApp.stranger.refusal(contract.reportStatus, { secret, body: idle })).code).toBe('NOT_PAIRED')
  expect((await province.call(contract.listTerminals, { params: at('省委') })).items).toEqual([])
})

test('a code expires after ten minutes, and ten wrong codes block an account for the hour', async () => {
  const officer = await testApp.signIn('RECORDER', '甲村党支部')
  const refusalOf = async (code: string) =>
    (await officer.refusal(contract.pairTerminal, { params: at('甲村党支部'), body: { code, name: '活动室' } })).code
  const secret = newSecret()
  const expired = await codeOf(secret)
  setClock('2027-03-01T10:12:00+08:00')
  for (let n = 0; n < 10; n += 1) expect(await refusalOf(expired)).toBe('INVALID')
  const renewed = await codeOf(secret)
  expect(renewed).not.toBe(expired)
  expect(await refusalOf(renewed)).toBe('TOO_MANY_ATTEMPTS')
})

test('no code is issued while 5,000 are open', async () => {
  await testApp.inside((ctx) =>
    ctx.query(sql`
      insert into terminals.pairing select gen_random_uuid(), (10000000 + n)::text, platform.now() + interval '5 minutes'
      from generate_series(1, 5000) n on conflict do nothing`),
  )
  expect((await testApp.stranger.refusal(contract.requestPairingCode, { secret: newSecret() })).code).toBe('BUSY')
  setClock('2027-03-01T10:20:00+08:00')
  expect(await codeOf(newSecret())).toMatch(/^\d{8}$/)
})

test('the nearest level wins a clash until its film expires, and a level cannot clash with itself', async () => {
  const [common, local] = [await releaseFilm('防汛'), await releaseFilm('茶园', '甲县委', '2027-03-01')]
  const [near, far] = [await pairAt('甲村党支部'), await pairAt('丙村党支部')]
  const sunday = slotInput('省委', 7, '23:45', common)
  await province.call(contract.putSlot, sunday)
  await province.call(contract.putSlot, sunday)
  await province.call(contract.putSlot, slotInput('甲镇党委', 1, '00:10', local))
  expect((await near.lineup())?.slots).toEqual([{ weekday: 1, time: '00:10', filmId: local }])
  expect(await far.lineup()).toMatchObject({ slots: [sunday.body], films: [{ id: common }] })
  const states = async () => (await province.call(contract.listSlots, { params: at('甲村党支部') })).items.map(({ state }) => state)
  expect(await states()).toEqual(['ACTIVE', 'OVERRIDDEN'])

  const fieldOf = async (input: ReturnType<typeof slotInput>) => (await province.refusal(contract.putSlot, input)).fields[0]?.path
  expect(await fieldOf(slotInput('省委', 7, '23:16', common))).toBe('body.time')
  expect(await fieldOf(slotInput('乙县委', 2, '19:30', local))).toBe('body.filmId')
  expect((await province.refusal(contract.putSlot, { ...sunday, params: { ...sunday.params, ...at('乙县委') } })).code).toBe('ID_TAKEN')
  await province.call(contract.deleteSlot, { params: { ...sunday.params, ...at('乙县委') } })

  setClock('2027-03-02T00:01:00+08:00')
  expect(await near.lineup()).toMatchObject({ slots: [sunday.body], films: [{ id: common }] })
  expect(await states()).toEqual(['UNAVAILABLE', 'ACTIVE'])
  await province.call(contract.deleteSlot, { params: sunday.params })
  expect((await far.lineup())?.slots).toEqual([])
  for (const { params } of [near, far]) await province.call(contract.unpairTerminal, { params })
})

test('a terminal downloads in ranges only the films of its own organisations, and its plays count once', async () => {
  const filmId = await releaseFilm('反诈', '甲县委')
  const [terminal, outsider] = [await pairAt('甲村党支部'), await pairAt('丙村党支部')]
  const film = (await terminal.lineup())?.films.find(({ id }) => id === filmId)
  const fetchRange = (range: string) =>
    testApp.app.http.inject({
      url: `/api/terminal/films/${filmId}/file`,
      headers: { 'x-secret': terminal.secret, range, 'if-range': `"${film?.sha256}"` },
    })
  const file = Buffer.concat([(await fetchRange('bytes=0-999')).rawPayload, (await fetchRange('bytes=1000-')).rawPayload])
  expect(createHash('sha256').update(file).digest('hex')).toBe(film?.sha256)
  const captions = await testApp.stranger.call(contract.listFilmCaptions, { params: { filmId }, secret: terminal.secret })
  expect(captions.items[0]?.vtt).toContain('向高处转移')
  await province.call(putCaptions, { params: { ...at('省委'), assetId, language: 'zh' }, body: Buffer.from('00:00.0 --> 00:01.0\n撤离') })
  expect((await terminal.lineup())?.films.find(({ id }) => id === filmId)).toMatchObject({
    sha256: film?.sha256,
    captionsVersion: expect.not.stringContaining(film?.captionsVersion ?? ''),
  })
  for (const operation of [contract.downloadFilm, contract.listFilmCaptions])
    expect((await testApp.stranger.refusal(operation, { params: { filmId }, secret: outsider.secret })).code).toBe('NOT_FOUND')

  const play = { id: randomUUID(), filmId, startedAt: '2010-01-01T00:00:00Z', seconds: 60 }
  await terminal.report({ plays: [play, { ...play, seconds: 600 }, { ...play, id: randomUUID(), filmId: randomUUID() }] })
  await terminal.report({ plays: [play, { ...play, id: randomUUID(), seconds: 120 }] })
  for (const { params } of [terminal, outsider]) await province.call(contract.unpairTerminal, { params })
  const totals = async (query: QueryIn<typeof contract.listPlayTotals>, organisation = '省委') =>
    (await province.call(contract.listPlayTotals, { params: at(organisation), query })).items
  expect(await totals({})).toMatchObject([{ name: '反诈', plays: 2, minutes: 12 }])
  expect(await totals({ by: 'TERMINAL' })).toMatchObject([{ organisationName: '甲村党支部', plays: 2, minutes: 12 }])
  expect([await totals({}, '乙县委'), await totals({ until: '2027-03-01' }), await totals({ q: '防汛' })]).toEqual([[], [], []])
  const backwards = { params: at('省委'), query: { from: '2027-03-02', until: '2027-03-01' } }
  expect((await province.refusal(contract.listPlayTotals, backwards)).fields[0]?.path).toBe('query.from')
})

test('a terminal is out of date until it has the current schedule and its films, and offline after 15 minutes', async () => {
  const terminal = await pairAt('乙村党支部')
  const stateAfter = async (version: string | undefined, isReady = true) => {
    await terminal.report({ version: version ?? null, isReady })
    return (await terminal.row())?.state
  }
  const version = (await terminal.lineup())?.version
  expect([await stateAfter(version, false), await stateAfter(version)]).toEqual(['OUTDATED', 'ONLINE'])
  expect((await terminal.report({ version })).lineup).toBeNull()
  await province.call(contract.putSlot, slotInput('甲县委', 3, '19:30', await releaseFilm('消防')))
  expect((await terminal.row())?.state).toBe('OUTDATED')
  expect([await stateAfter(version), await stateAfter((await terminal.lineup())?.version)]).toEqual(['OUTDATED', 'ONLINE'])
  setClock('2027-03-02T00:20:00+08:00')
  expect(await province.call(contract.countTerminals, { params: at('甲县委') })).toEqual({ FAILING: 0, OFFLINE: 1, OUTDATED: 0, ONLINE: 0 })
  await province.call(contract.unpairTerminal, { params: terminal.params })
})

test('a fault or a week of silence is a task for the branch and the nearest administrator, until a repair or a recovery', async () => {
  const terminal = await pairAt('甲村党支部')
  const [secretary, county] = [await testApp.signIn('BRANCH_SECRETARY', '甲村党支部'), await testApp.signIn('ORG_DEPARTMENT', '甲县委')]
  const fault = { kind: 'STORAGE_FULL', at: new Date().toISOString() } as const
  const full = [contract.terminalFaults.words.STORAGE_FULL.en]
  await terminal.report({ fault })
  expect(await Promise.all([secretary, county, province].map(repairTasksOf))).toEqual([full, full, []])
  const township = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  expect(await Promise.all([township, county].map(repairTasksOf))).toEqual([full, []])
  await terminal.report()
  expect(await repairTasksOf(secretary)).toEqual([])

  await terminal.report({ fault })
  await township.call(contract.recordRepair, { params: terminal.params, body: { note: '已清理存储' } })
  await terminal.report({ fault })
  expect(await terminal.row()).toMatchObject({ fault: null, repairNote: '已清理存储' })
  await terminal.report({ fault: { ...fault, at: new Date().toISOString() } })
  expect(await repairTasksOf(secretary)).toEqual(full)

  await terminal.report()
  setClock('2027-03-09T01:00:00+08:00')
  expect(await repairTasksOf(secretary)).toEqual([contract.terminalFaults.words.SILENT.en])
  await secretary.call(contract.recordRepair, { params: terminal.params, body: { note: '已接通电源' } })
  expect([await repairTasksOf(secretary), (await terminal.row())?.state]).toEqual([[], 'OFFLINE'])
})

test('the list is searched, filtered and paged within the organisation', async () => {
  const ids = [(await pairAt('丙村党支部', '一楼')).id, (await pairAt('丙村党支部', '二楼')).id, (await pairAt('乙镇党委', '大厅')).id]
  const list = (query: QueryIn<typeof contract.listTerminals>) => province.call(contract.listTerminals, { params: at('乙县委'), query })
  const first = await list({ limit: 2 })
  const second = await list({ limit: 2, cursor: first.next ?? '' })
  expect([...first.items, ...second.items].map(({ id }) => id).toSorted()).toEqual(ids.toSorted())
  const found = await Promise.all([list({ q: '丙村' }), list({ q: '大厅' }), list({ q: '%' }), list({ state: 'FAILING' })])
  expect(found.map(({ items }) => items.length)).toEqual([2, 1, 0, 0])
  expect((await province.refusal(contract.listTerminals, { params: at('省委'), query: { cursor: 'x' } })).code).toBe('INVALID')
})

test('a slot that is based on an old version is refused', async () => {
  const { params, body } = slotInput('乙村党支部', 7, '03:00', await releaseFilm('夜校'))
  await province.call(contract.putSlot, { params, body })
  onTestFinished(async () => void (await province.call(contract.deleteSlot, { params })))
  await expectNoLostUpdate({
    readVersion: async () =>
      (await province.call(contract.listSlots, { params: at('乙村党支部') })).items.find(({ id }) => id === params.slotId)?.version,
    save: (which, version) => province.ask(contract.putSlot, { params, body: { ...body, time: `04:0${which}`, version } }),
  })
})

test('a terminal gets the broadcasts of its own and higher levels, streams them with its ticket, and its plays count', async () => {
  const [terminal, outsider] = [await pairAt('甲村党支部'), await pairAt('丙村党支部')]
  const params = { ...at('甲县委'), broadcastId: randomUUID() }
  const { broadcastId } = params
  const [startsAt = '', endsAt = ''] = [5, 65].map((minutes) => new Date(Date.now() + minutes * 60_000).toISOString())
  await province.call(putBroadcast, { params, body: { title: '冬训', speaker: '陈老师', audience: 'MEMBERS', startsAt, endsAt } })
  const listFor = async ({ secret }: { secret: string }) => (await testApp.stranger.call(contract.listTerminalBroadcasts, { secret })).items
  expect([await listFor(terminal), await listFor(outsider)]).toMatchObject([[{ title: '冬训', isLive: false, hlsUrl: null }], []])

  await testApp.app.services.files.encrypted.write(`live/${broadcastId}-low-0.ts`, Buffer.from('picture'))
  await testApp.inside(async (ctx) => {
    await ctx.query(insert('live.segment', { broadcastId, sequence: 0, part: 0, startSeconds: 0, seconds: 2 }))
    await ctx.query(sql`update live.broadcast set state = 'LIVE', last_segment_at = platform.now() + interval '1 minute'`)
  })
  const ticket = (await listFor(terminal))[0]?.hlsUrl?.split('ticket=')[1] ?? ''
  const askSegment = (given: string) =>
    testApp.stranger.ask(contract.getTerminalSegment, { params: { broadcastId, name: 'low-0.ts' }, query: { ticket: given } })
  const playlist = await testApp.stranger.ask(contract.getTerminalPlaylist, {
    params: { broadcastId, name: 'low.m3u8' },
    query: { ticket },
  })
  expect(String(playlist.body)).toContain(`../segments/low-0.ts?ticket=${ticket}`)
  expect(String((await askSegment(ticket)).body)).toBe('picture')
  for (const wrong of ['', terminal.id, ticket.replace(terminal.id, outsider.id)]) expect((await askSegment(wrong)).status).toBe(404)

  await terminal.report({ plays: [{ id: randomUUID(), filmId: broadcastId, startedAt: new Date().toISOString(), seconds: 1800 }] })
  const totals = await province.call(contract.listPlayTotals, { params: at('甲县委'), query: { q: '冬训' } })
  expect(totals.items).toMatchObject([{ name: '冬训（直播）', plays: 1, minutes: 30 }])

  await province.call(cutOffBroadcast, { params, body: {} })
  expect([await listFor(terminal), (await askSegment(ticket)).status]).toEqual([[], 404])
  await province.call(contract.unpairTerminal, { params: terminal.params })
  expect((await askSegment(ticket)).status).toBe(403)
})

test('a terminal follows its organisation through a move, a merger and a dissolution', async () => {
  const terminal = await pairAt('乙村党支部')
  const filmId = await releaseFilm('医保')
  await province.call(contract.putSlot, slotInput('乙村党支部', 5, '19:30', filmId))
  async function change(organisation: string, what: Parameters<typeof carryOutChange>[3]['change']): Promise<void> {
    const post = { id: province.postId, role: 'ORG_DEPARTMENT', node: testApp.node('省委'), from: '', until: null } as const
    const document = { documentNo: '1号', decidedOn: '2027-03-01', effectiveOn: '2027-03-01', note: '', change: what }
    await testApp.inside((ctx) =>
      ctx.as(onBehalfOf({ id: province.accountId }, post), (part) =>
        carryOutChange(part, testApp.node(organisation), randomUUID(), document),
      ),
    )
    await testApp.catchUp()
  }
  await change('乙村党支部', { kind: 'MOVE', newParentId: testApp.node('乙镇党委').id })
  expect((await terminal.lineup())?.slots).toEqual([{ weekday: 5, time: '19:30', filmId }])
  expect((await province.call(contract.listTerminals, { params: at('乙县委') })).items.map(({ id }) => id)).toContain(terminal.id)
  await change('乙村党支部', { kind: 'MERGE', into: testApp.node('甲村党支部').id })
  expect(await terminal.lineup()).toMatchObject({ organisationName: '甲村党支部', slots: [{ weekday: 3 }] })
  await change('甲村党支部', { kind: 'DISSOLVE' })
  expect((await terminal.row())?.organisationName).toBe('甲镇党委')
})
