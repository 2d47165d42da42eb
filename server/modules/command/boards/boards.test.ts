import { randomBytes, randomUUID } from 'node:crypto'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { type Board, type BoardKey, boardKeys, getBoard, listBoardAlarms } from '#contract/command/boards'
import { listIncidents, putIncident } from '#contract/command/incidents'
import { getLayers } from '#contract/command/layers'
import { listWarnings, putWarningRule } from '#contract/command/warnings'
import * as walls from '#contract/command/walls'
import { pinAnalysis, putAnalysis } from '#contract/data/analytics'
import { putEntry } from '#contract/directory/registers'
import { requestPairingCode } from '#contract/media/terminals'
import type { BodyIn, QueryIn } from '#contract/operation'
import { agencyId } from '#modules/directory/agencies'
import { insert, setClock, sql } from '#platform'
import { dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { type AdmissionActors, applyForAdmission } from '../../../test/drivers/admission.ts'
import { refreshFacts } from '../../../test/drivers/analytics.ts'
import { insertTestAssessment } from '../../../test/drivers/assessment.ts'
import { holdThemeDay } from '../../../test/drivers/gathering.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'
import { deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { city, community, submitTestReport, township } from '../../../test/drivers/reporting.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { followWallStream, type WallStream } from '../../../test/drivers/wallStream.ts'
import { hasPendingParts } from './board.ts'

const [provinceCode, prefecture] = ['530000000000', '532300000000']
let testApp: TestApp
let url: string
let people: Record<'province' | 'county' | 'sector' | 'duty' | 'dispatcher' | 'department', Person>
const streams: WallStream[] = []

beforeAll(async () => {
  testApp = await createTestApp([
    { name: '省委', kind: 'LOCAL_COMMITTEE', above: null, county: '530000' },
    { name: '州委', kind: 'LOCAL_COMMITTEE', above: '省委', county: '532300' },
    { name: '市委', kind: 'LOCAL_COMMITTEE', above: '州委', county: '532301' },
    { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '市委', county: '532301', areaCode: township },
    { name: '社区党支部', kind: 'BRANCH', above: '镇党委', county: '532301', areaCode: community },
    { name: '公路局党委', kind: 'GRASSROOTS_COMMITTEE', above: '省委', county: '530000' },
    { name: '公路局党支部', kind: 'BRANCH', above: '公路局党委', county: '530000' },
  ])
  await seedOffices(testApp)
  const office = async (name: string, matter: string) => (await deskAt(testApp, name, city, matter)).person
  people = {
    province: await testApp.signIn('ORG_DEPARTMENT', '省委'),
    county: await testApp.signIn('ORG_DEPARTMENT', '市委'),
    sector: await testApp.signIn('COMMITTEE_ADMIN', '公路局党委'),
    duty: await office('杨晓东', 'EMERGENCY'),
    dispatcher: await office('起晓燕', 'ANY'),
    department: await office('罗有才', 'URBAN'),
  }
  await testApp.addMembers('社区党支部', 6)
  await testApp.addMembers('公路局党支部', 2)
  await submitTestReport(testApp.stranger)
  await testApp.catchUp()
  url = await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
})
afterEach(() => streams.splice(0).forEach((stream) => stream.close()))
afterAll(() => testApp.close())

const read = (person: Person, query: QueryIn<typeof getBoard> = {}) => person.call(getBoard, { query })
const figureOf = (board: Board | undefined, key: string) => board?.figures.find(({ metric }) => metric.key === key)
const keysOf = ({ boards }: Board) => boards.map(({ key }) => key)

async function report(body: Partial<BodyIn<typeof putIncident>>): Promise<string> {
  return (
    await people.duty.call(putIncident, { params: { incidentId: randomUUID() }, body: { title: '塌方', areaCode: community, ...body } })
  ).id
}

describe('boards', () => {
  test('a local committee has seven boards, each with defined figures and four charts, at every level @main', async () => {
    const first = await read(people.province)
    expect([first.title.zh, keysOf(first)]).toEqual(['全省总览', boardKeys.slice(0, 7)])
    expect(first.figures.map(({ metric }) => metric.label.zh)).toEqual([
      '党员',
      '党组织',
      '三会一课',
      '主题党日',
      '服务站点',
      '服务事项',
      '累计办结',
      '节约办事成本',
    ])
    for (const area of [provinceCode, community])
      for (const board of keysOf(first)) {
        const { figures, charts } = await read(people.province, { board, area })
        expect([figures.length >= 6, charts.length, figures.filter(({ metric }) => metric.definition.zh === '')], board).toEqual([
          true,
          4,
          [],
        ])
      }
  })

  test('a figure splits into the areas below, in the order of their codes, down to a village', async () => {
    const top = await read(people.province)
    const codes = top.regions.map(({ areaCode }) => areaCode ?? '')
    expect(codes).toEqual(codes.toSorted())
    expect(figureOf(top, 'members')).toMatchObject({ value: 8, href: expect.stringContaining('/members') })
    expect(figureOf(top, 'members')?.byRegion[codes.indexOf(prefecture)]).toEqual({ value: 6 })
    expect(figureOf(top, 'organisations')?.value).toBe(7)
    const stations = figureOf(top, 'stations')
    expect(stations?.byRegion.reduce((sum, { value }) => sum + (value ?? 0), 0)).toBe(stations?.value)
    const village = await read(people.province, { area: community })
    expect(village).toMatchObject({ title: { zh: '社区总览' }, organisationId: testApp.node('社区党支部').id, trail: { length: 5 } })
    expect([figureOf(village, 'members')?.value, figureOf(village, 'stations')?.value]).toEqual([6, 1])
  })

  test('an area outside the jurisdiction is not found', async () => {
    for (const operation of [getBoard, listBoardAlarms])
      for (const person of [people.county, people.duty, people.sector])
        expect((await person.refusal(operation, { query: { area: prefecture } })).status).toBe(404)
  })

  test('government offices get the boards of their area without party data', async () => {
    for (const person of [people.duty, people.dispatcher]) {
      const overview = await read(person)
      expect(keysOf(overview)).toEqual(['overview', 'command', 'governance', 'services'])
      const all = JSON.stringify(await Promise.all(keysOf(overview).map((board) => read(person, { board }))))
      expect(all).not.toMatch(/党/)
      expect(all).not.toContain(testApp.node('镇党委').id)
      expect((await person.refusal(getBoard, { query: { board: 'party' } })).code).toBe('KIND_NOT_APPLICABLE')
    }
    expect((await people.department.refusal(getBoard)).code).toBe('KIND_NOT_APPLICABLE')
  })

  test('a sector committee gets the party boards of its subtree', async () => {
    const board = await read(people.sector)
    expect([keysOf(board), board.regions.map(({ name }) => name)]).toEqual([['party', 'education', 'assessment'], ['公路局党支部']])
    expect(figureOf(board, 'members')).toMatchObject({ value: 2, byRegion: [{ value: 2 }] })
  })

  test('the assessment board counts the units of the subtree only', async () => {
    await testApp.inside((ctx) => insertTestAssessment(ctx, testApp.node('公路局党委'), testApp.node('公路局党支部'), []))
    const assessed = async (person: Person) => figureOf(await read(person, { board: 'assessment' }), 'assessed')
    const [own, other] = [await assessed(people.sector), await assessed(people.county)]
    expect([own?.value, own?.isEmpty, other?.value, other?.isEmpty]).toEqual([1, undefined, 0, true])
  })

  test('the assessment board links to the console only if that lists the counted units', async () => {
    const assessed = async (person: Person) => figureOf(await read(person, { board: 'assessment' }), 'assessed')
    expect(await assessed(people.sector)).toMatchObject({ value: 1, href: '/console/scores' })
    expect(await assessed(people.province)).toMatchObject({ value: 1, href: null })
    await testApp.inside((ctx) => insertTestAssessment(ctx, testApp.node('省委'), testApp.node('公路局党委'), []))
    expect((await assessed(people.province))?.recordsNote?.zh).toContain('2个单位中有1个由本级考核')
  })

  test('progress is by panel for one organiser, and by level for several', async () => {
    const progress = async (person: Person) => (await read(person, { board: 'assessment' })).charts[3]?.answer
    expect((await progress(people.sector))?.dimensions[0]?.key).toBe('panel')
    expect((await progress(people.province))?.rows.map(({ keys, figures }) => [keys[0], figures[0]?.value])).toEqual([
      ['PROVINCE', 1],
      ['OTHER', 1],
    ])
  })

  test('the share of reports closed is hidden wherever the number of open reports is', async () => {
    const closed = async (area: string) => figureOf(await read(people.county, { board: 'governance', area }), 'closedRate')
    expect(await closed(township)).toMatchObject({ value: null, isHidden: true })
    const inCity = await closed(city)
    expect(inCity?.isHidden).toBeUndefined()
    expect(inCity?.byRegion).toContainEqual({ value: null, isHidden: true })
  })

  test('a small report count is hidden below the county, and only the county’s centre gets the list', async () => {
    const received = async (person: Person, area: string) => figureOf(await read(person, { board: 'governance', area }), 'receivedReports')
    expect(await received(people.dispatcher, city)).toMatchObject({ value: 1, href: expect.stringContaining('/console/reports') })
    expect(await received(people.duty, city)).toMatchObject({ value: 1, href: null })
    expect(await received(people.county, community)).toMatchObject({ value: null, isHidden: true })
    const [trend] = (await read(people.county, { board: 'governance', area: township })).charts
    expect(trend?.answer?.rows.at(-1)?.figures).toEqual([{ value: null, isHidden: true }])
  })

  test(
    'a board opens before the analytics facts are built, and fills in afterwards with small groups hidden',
    { timeout: 240_000 },
    async () => {
      const ages = async () => (await read(people.sector)).charts[2]
      expect(await ages()).toMatchObject({ isPending: true, answer: null })
      await refreshFacts(testApp.app)
      await expect.poll(async () => (await ages())?.answer?.rows.at(-1)?.figures).toEqual([{ value: null, isHidden: true }])
    },
  )

  test('a township’s board looks the same with one report as with none', { timeout: 240_000 }, async () => {
    await refreshFacts(testApp.app)
    const reportsIn = async (area: string) => {
      const readYear = () => read(people.county, { board: 'governance', area, period: 'THIS_YEAR' })
      await expect.poll(async () => hasPendingParts(await readYear())).toBe(false)
      const { figures, charts } = await readYear()
      return {
        figures: figures.map(({ metric, value, isHidden, isEmpty }) => ({ key: metric.key, value, isHidden, isEmpty })),
        charts: charts.map(({ answer }) => [answer?.rows.slice(-2), answer?.dimensions, answer?.isEmpty, answer?.isPeriodEmpty]),
      }
    }
    const { regions } = await read(people.county, { board: 'governance', area: city })
    const withoutReports = await reportsIn(regions.find(({ areaCode }) => areaCode !== township)?.areaCode ?? '')
    expect(withoutReports.figures).toContainEqual({ key: 'solvedRate', value: null, isHidden: true })
    expect(withoutReports).toEqual(await reportsIn(township))
  })

  test('a kind of meeting has no data in a period without meetings, and is 0 once another kind is held', async () => {
    const required = async () => figureOf(await read(people.sector), 'requiredMeetings')
    expect((await required())?.isEmpty).toBe(true)
    const branch = '公路局党支部'
    await holdThemeDay(await testApp.signIn('RECORDER', branch), await testApp.signIn('BRANCH_SECRETARY', branch), testApp.node(branch))
    await testApp.catchUp()
    const figure = await required()
    expect([figure?.value, figure?.isEmpty]).toEqual([0, undefined])
  })

  test('a region without records is empty on its parent’s board exactly when it is on its own', { timeout: 240_000 }, async () => {
    // An application is a record of the subject, so the board's figure of admissions is 0.
    const [branch, secretary] = [testApp.node('社区党支部'), await testApp.signIn('BRANCH_SECRETARY', '社区党支部')]
    await applyForAdmission({ branch, secretary } as AdmissionActors, '普小花', dayOf(new Date()))
    await refreshFacts(testApp.app)
    const readSettled = async (query: { board: BoardKey; area?: string }) => {
      const readMonth = () => read(people.province, { ...query, period: 'THIS_MONTH' })
      if (hasPendingParts(await readMonth())) await refreshFacts(testApp.app)
      await expect.poll(async () => hasPendingParts(await readMonth())).toBe(false)
      return readMonth()
    }
    const states = new Set<true | undefined>()
    for (const board of ['party', 'command', 'governance', 'services', 'education'] as const) {
      const parent = await readSettled({ board, area: prefecture })
      for (const [n, { areaCode }] of parent.regions.entries()) {
        if (areaCode === null) continue
        const own = await readSettled({ board, area: areaCode })
        for (const { metric, byRegion } of parent.figures.filter((figure) => figure.byRegion[n]?.value === 0)) {
          expect(byRegion[n]?.isEmpty, `${metric.key} in ${areaCode}`).toBe(figureOf(own, metric.key)?.isEmpty)
          states.add(byRegion[n]?.isEmpty)
        }
      }
    }
    expect(states).toEqual(new Set([true, undefined]))
  })

  test('pinned charts form an eighth board', async () => {
    const params = { analysisId: randomUUID() }
    await people.county.call(putAnalysis, {
      params,
      body: { title: '党员数', audience: 'SUBORDINATES', question: { subject: 'members', metrics: ['members'] } },
    })
    await people.county.call(pinAnalysis, { params, body: { target: 'SCREEN', isPinned: true } })
    expect(keysOf(await read(people.county)).at(-1)).toBe('analyses')
    await expect
      .poll(async () => (await read(people.county, { board: 'analyses' })).charts[0]?.answer?.rows[0]?.figures)
      .toEqual([{ value: 6 }])
  })

  test('alarms are the grave or overdue incidents, and a drill comes last, marked and not counted', async () => {
    const [routine, general, drill] = [
      await report({ level: 'ROUTINE' }),
      await report({ level: 'IV' }),
      await report({ level: 'II', isDrill: true }),
    ]
    const alarms = async () => (await people.province.call(listBoardAlarms)).items.map(({ id, isDrill }) => [id, isDrill])
    expect(await alarms()).toEqual([
      [general, false],
      [drill, true],
    ])
    expect(figureOf(await read(people.duty, { board: 'command' }), 'openIncidents')?.value).toBe(2)
    await testApp.inside((ctx) => ctx.query(sql`update incidents.incident set due_at = '2020-01-01' where id = ${routine}`))
    expect((await alarms()).at(1)).toEqual([routine, false])
  })
})

describe('walls', () => {
  const newSecret = () => randomBytes(32).toString('hex')
  const codeOf = async (secret: string) => (await testApp.stranger.call(walls.requestWallCode, { secret })).code ?? ''

  function follow(secret: string, at = url): WallStream {
    const stream = followWallStream(at, secret)
    streams.push(stream)
    return stream
  }

  async function pairWall(person: Person, board: BodyIn<typeof walls.pairWall>['board'] = null) {
    const secret = newSecret()
    const code = await codeOf(secret)
    const { id } = await person.call(walls.pairWall, { body: { code, name: '大厅', board } })
    const params = { wallId: id }
    return {
      secret,
      code,
      params,
      stream: follow(secret),
      steer: (body: BodyIn<typeof walls.steerWall>) => person.call(walls.steerWall, { params, body }),
    }
  }

  test('settings that are based on an old version are refused', async () => {
    const { params } = await pairWall(people.duty)
    await expectNoLostUpdate({
      readVersion: async () => (await people.duty.call(walls.listWalls)).items.find(({ id }) => id === params.wallId)?.version,
      save: (which, version) => people.duty.ask(walls.steerWall, { params, body: { name: `大厅${which}`, version } }),
    })
    await people.duty.call(walls.unpairWall, { params })
  })

  test('a code pairs one wall with one unit, and a television’s code pairs none', async () => {
    const { secret, code, params } = await pairWall(people.duty)
    expect(await codeOf(secret)).toBe('')
    expect((await people.duty.call(walls.pairWall, { body: { code, name: '重复' } })).id).toBe(params.wallId)
    const television = (await testApp.stranger.call(requestPairingCode, { secret: newSecret() })).code ?? ''
    for (const each of [code, television])
      expect((await people.county.refusal(walls.pairWall, { body: { code: each, name: '别人的' } })).fields[0]?.path).toBe('body.code')
    expect((await people.county.call(walls.listWalls)).items).toEqual([])
    expect((await people.county.refusal(walls.steerWall, { params, body: { name: '别人的' } })).status).toBe(404)
    await people.county.call(walls.unpairWall, { params })
    expect((await people.duty.call(walls.listWalls)).items).toMatchObject([{ name: '大厅', isOnline: true, placeName: '楚雄市' }])
  })

  test('a wall follows its steering, which must stay within the unit’s boards and area', async () => {
    const { params, stream, steer } = await pairWall(people.duty)
    await expect.poll(() => stream.board?.key).toBe('overview')
    const focusId = randomUUID()
    await steer({ board: 'services', areaCode: township, focusId })
    expect(await steer({ name: '值班室' })).toMatchObject({ name: '值班室', board: 'services', areaCode: township })
    await expect
      .poll(() => [stream.board?.key, stream.board?.trail.at(-1)?.code, stream.status])
      .toMatchObject(['services', township, { name: '值班室', focusId }])
    for (const body of [
      { board: 'party' as const },
      { playlist: ['education' as const] },
      { areaCode: prefecture },
      { areaCode: '532301999000' },
      { seconds: 1 },
    ])
      expect((await people.duty.refusal(walls.steerWall, { params, body })).fields[0]?.path).toBe(`body.${Object.keys(body)[0]}`)
  })

  test('a wall rotates through its playlist by the clock', async () => {
    const { stream, steer } = await pairWall(people.county)
    await steer({ playlist: ['services', 'party'], seconds: 60 })
    for (const key of ['party', 'services', 'party']) {
      await expect.poll(() => stream.board?.key).toBe(key)
      setClock(new Date(Date.now() + 60_000))
    }
  })

  test('commits reach a wall that another process serves, and nothing that it gets is personal or typed about an incident', async () => {
    const { secret, steer } = await pairWall(people.county, 'overview')
    const other = await testApp.openBeside(testApp.dataDir)
    const stream = follow(secret, await other.http.listen({ port: 0, host: '127.0.0.1' }))
    try {
      await expect.poll(() => figureOf(stream.board, 'members')?.value).toBe(6)
      const typed = { title: '王大山家被淹', description: '王大山被困', address: '王大山家', contact: '王大山 13800001234' }
      const id = await report({ level: 'I', ...typed })
      // Sooner than a topic expires, so the commit itself must have been noticed.
      await expect.poll(() => stream.alarms?.items[0]?.id, { timeout: 8000 }).toBe(id)
      await testApp.addMembers('社区党支部', 1)
      await testApp.catchUp()
      await expect.poll(() => figureOf(stream.board, 'members')?.value, { timeout: 8000 }).toBe(7)
      const mode = { id: randomUUID(), areaCode: prefecture, reason: '王大山失联', requestedBy: '王大山', approvedBy: '王大山' }
      await testApp.inside((ctx) =>
        ctx.query(insert('jurisdictions.emergency', { ...mode, startedAt: ctx.now, expiresAt: new Date(Date.now() + 3_600_000) })),
      )
      for (const board of boardKeys) {
        await steer({ board, focusId: id, areaCode: township })
        await expect.poll(() => stream.board?.key).toBe(board)
      }
      await expect.poll(() => stream.alarms?.emergency?.areaName).toBe('楚雄州')
      const names = await testApp.inside((ctx) =>
        ctx.query(sql<{ name: string }>`select name from platform.account union select name from members.member`),
      )
      expect(names.length).toBeGreaterThan(4)
      for (const text of ['王大山', '13800001234', '塌方', '垃圾没人收', '"href":"', ...names.map(({ name }) => name)])
        expect(stream.text).not.toContain(text)
    } finally {
      stream.close()
      await other.close()
    }
  })

  test('an unpaired wall stops and gets a new code, and an unknown secret gets nothing', async () => {
    const { secret, code, params, stream } = await pairWall(people.sector)
    await expect.poll(() => stream.board?.key).toBe('party')
    await people.sector.call(walls.unpairWall, { params })
    await stream.ended
    expect(stream.text).toMatch(/"unpaired"\}\s*$/)
    expect((await people.sector.refusal(walls.pairWall, { body: { code, name: '旧码' } })).fields[0]?.path).toBe('body.code')
    expect(await codeOf(secret)).toMatch(/^\d{8}$/)
    for (const unknown of [follow(secret), follow('x')]) {
      await unknown.ended
      expect(unknown.text.match(/^data: .*/gm)).toEqual(['data: {"type":"unpaired"}'])
    }
  })
})

describe('links', () => {
  async function readLink(board: Board['key'], key: string, area: string) {
    const figure = figureOf(await read(people.duty, { board, area }), key)
    return { value: figure?.value, query: Object.fromEntries(new URLSearchParams(figure?.href?.split('?')[1])) }
  }

  test('savings open for the shown area and all time', async () => {
    expect((await readLink('services', 'saved', township)).query).toEqual({ view: 'savings', at: agencyId(township), fromMonth: '2000-01' })
  })

  test('stations open a map with only the counted stations', async () => {
    const { value, query } = await readLink('services', 'stations', township)
    const { layers } = await people.duty.call(getLayers, { query: { area: query['area'] } })
    const pins = layers.flatMap((each) => (query['hide']?.includes(each.layer) ? [] : each.pins))
    expect(pins.reduce((sum, [, count]) => sum + count, 0)).toBe(value)
  })

  test.each(['minutesToAcknowledge', 'minutesToClose'])('%s does not list an incident that has no such time yet', async (key) => {
    const id = await report({ level: 'ROUTINE' })
    const { items } = await people.duty.call(listIncidents, { query: (await readLink('command', key, city)).query })
    expect(items.map((each) => each.id)).not.toContain(id)
  })

  test('warnings open those of the shown area', async () => {
    const { person, organisationId } = await deskAt(testApp, '罗小琴', township)
    await person.call(putEntry, {
      params: { organisationId, register: 'stock', entryId: randomUUID() },
      body: { answers: { name: '沙袋', amount: 1, least: 100, unit: '条' } },
    })
    await people.duty.call(putWarningRule, {
      params: { warningRuleId: randomUUID() },
      body: {
        name: '物资不足',
        indicator: 'STOCK_LOW',
        scope: 'CHILDREN',
        threshold: 1,
        level: 'IV',
        unitId: agencyId(city, 'EMERGENCY'),
        isEnabled: true,
      },
    })
    await runJobToEnd(testApp.app, 'warnings.evaluate')
    for (const [area, count] of [
      [township, 1],
      ['532301101000', 0],
    ] as const) {
      const { value, query } = await readLink('command', 'warnings', area)
      expect([value, (await people.duty.call(listWarnings, { query })).items.length]).toEqual([count, count])
    }
  })
})
