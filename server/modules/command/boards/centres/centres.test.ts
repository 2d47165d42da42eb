import { randomBytes, randomUUID } from 'node:crypto'
import { Readable } from 'node:stream'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { BoardCentre, CentreOf } from '#contract/command/boardCentres'
import { getBoard } from '#contract/command/boards'
import { pairWall, requestWallCode } from '#contract/command/walls'
import { getArticleFile } from '#contract/media/news'
import { putFile } from '#contract/portal/files'
import { publishReport } from '#contract/public-services/dispatch'
import { getPublicPhoto } from '#contract/public-services/reports'
import { seedArticle } from '#modules/media/news'
import { type RawBuilder, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { ask } from '../../../../test/drivers/analytics.ts'
import { insertTestAssessment } from '../../../../test/drivers/assessment.ts'
import { city, community, solidColourPhoto, submitTestReport, township, uploadReportFile } from '../../../../test/drivers/reporting.ts'
import { followWallStream } from '../../../../test/drivers/wallStream.ts'
import { type Desk, deskAt, seedOffices } from '../../../../test/fixtures/offices.ts'
import { enableSafeguards } from '../../../../test/fixtures/safeguards.ts'

let testApp: TestApp
let url: string
let province: Person, county: Person, sector: Person
let dispatcher: Desk, urban: Desk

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
  province = await testApp.signIn('ORG_DEPARTMENT', '省委')
  county = await testApp.signIn('ORG_DEPARTMENT', '市委')
  sector = await testApp.signIn('COMMITTEE_ADMIN', '公路局党委')
  dispatcher = await deskAt(testApp, '起晓燕', city, 'ANY')
  urban = await deskAt(testApp, '罗有才', city, 'URBAN')
  await testApp.addMembers('社区党支部', 21)
  // Thirteen members are in Kunming, six in Guangdong and two in Zhejiang.
  await run(sql`
    insert into floating.registration (county, id, member_id, name, organisation_id, path, reason, area_code, fixed, out_on, state, content_hash)
    select county, id, id, name, organisation_id, path, 'WORK', case when n <= 13 then '530112' when n <= 19 then '440106' else '330106' end,
      false, platform.today(), 'REGISTERED_OUT', ''
    from (select *, row_number() over () as n from members.member where organisation_id = ${testApp.node('社区党支部').id}) m`)
  url = await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
})
afterAll(() => testApp.close())

const run = (statement: RawBuilder<unknown>) => testApp.inside((ctx) => ctx.query(statement))

async function readCentre<Kind extends BoardCentre['kind']>(person: Person, board: Kind, area?: string): Promise<CentreOf<Kind>> {
  return (await person.call(getBoard, { query: { board, area, period: 'THIS_YEAR' } })).centre as CentreOf<Kind>
}

async function readWallCentre<Kind extends BoardCentre['kind']>(owner: Person, board: Kind): Promise<CentreOf<Kind>> {
  const secret = randomBytes(32).toString('hex')
  const { code } = await testApp.stranger.call(requestWallCode, { secret })
  await owner.call(pairWall, { body: { code: code ?? '', name: '大厅', board } })
  const stream = followWallStream(url, secret)
  onTestFinished(() => stream.close())
  await expect.poll(() => stream.board?.key).toBe(board)
  return stream.board?.centre as CentreOf<Kind>
}

async function storePhoto(): Promise<string> {
  const { files } = testApp.app.services
  const content = Readable.from([await solidColourPhoto('red').toBuffer()])
  const id = randomUUID()
  const file = await files.make({ id, name: '照片.jpg', mediaType: 'image/jpeg' }, content)
  await testApp.inside((ctx) => files.keepMade(ctx, file))
  return id
}

describe('party board', () => {
  async function readFlows(person: Person) {
    await ask(testApp.app, person, { subject: 'floating', metrics: ['floating'] })
    await expect.poll(async () => (await readCentre(person, 'party')).isPending).toBe(false)
    return (await readCentre(person, 'party')).flows
  }

  test('a small flow is merged with another, so that neither its destination nor its size shows', { timeout: 120_000 }, async () => {
    const flows = await readFlows(county)
    expect(flows).toMatchObject({
      total: { value: 21 },
      origins: [{ name: { zh: '东瓜镇' }, members: { value: 21 } }],
      destinations: [
        { name: { zh: '昆明市' }, members: { value: 13 } },
        { name: null, members: { value: 8 } },
      ],
    })
    expect((await readWallCentre(county, 'party')).flows).toEqual(flows)
    expect((await readFlows(sector))?.destinations).toEqual([])
  })

  test('flows are rounded under the sign-in policy', async () => {
    await enableSafeguards(testApp)
    const flows = await readFlows(province)
    expect(flows?.total.isRounded).toBe(true)
    expect(flows?.destinations[0]?.members.isRounded).toBe(true)
    expect(flows?.destinations.filter(({ members }) => (members.value ?? 0) % 5 !== 0)).toEqual([])
  })

  test('photos are the covers of the place’s reviewed, public news, and load without a session', async () => {
    const coverFileId = await storePhoto()
    for (const [title, publisher, audience, channelId, steps] of [
      ['公开活动', '镇党委', 'PUBLIC', 'VILLAGES', 4],
      ['党内活动', '镇党委', 'MEMBERS', 'VILLAGES', 4],
      ['待审活动', '镇党委', 'PUBLIC', 'VILLAGES', 2],
      ['通知', '镇党委', 'PUBLIC', 'NOTICE', 4],
      ['别处活动', '公路局党委', 'PUBLIC', 'NEWS', 4],
    ] as const)
      await testApp.inside((ctx) =>
        seedArticle(ctx, testApp.app.services, {
          id: randomUUID(),
          node: testApp.node(publisher),
          content: {
            title,
            audience,
            channelId,
            coverFileId,
            document: { type: 'doc', content: [{ type: 'paragraph', content: [{ type: 'text', text: title }] }] },
          },
          daysAgo: 1,
          people: ['甲', '乙', '丙', '丁'].slice(0, steps).map((name) => ({ name })),
        }),
      )
    const { photos } = await readCentre(county, 'party')
    expect(photos.map(({ title }) => title)).toEqual(['公开活动'])
    expect((await readWallCentre(province, 'party')).photos.map(({ title }) => title).toSorted()).toEqual(['公开活动', '别处活动'])
    for (const { articleId, fileId } of photos)
      expect((await testApp.stranger.ask(getArticleFile, { params: { articleId, fileId } })).status).toBe(200)
  })
})

describe('governance board', () => {
  const listFixes = async (area?: string) => (await readCentre(province, 'governance', area)).reports

  async function fixReport(areaCode: string, colour: string) {
    const photo = await solidColourPhoto(colour).toBuffer()
    const [before, after] = [await uploadReportFile(testApp.stranger, photo), randomUUID()]
    await urban.person.call(putFile, {
      params: { fileId: after },
      query: { name: '办理后.jpg' },
      body: await solidColourPhoto('white').toBuffer(),
    })
    const report = await submitTestReport(testApp.stranger, { areaCode, what: '王大山家门口有垃圾', fileIds: [before] })
    await dispatcher.take(report.id, 'dispatch', { category: 'E0102', ownership: 'PUBLIC' })
    await urban.take(report.id, 'fix', { note: '已清运', after: [{ fileId: after, name: '办理后.jpg', mediaType: 'image/jpeg' }] })
    const params = { organisationId: dispatcher.organisationId, caseId: report.id }
    const publish = (...photoIds: string[]) => dispatcher.person.call(publishReport, { params, body: { summary: '路边垃圾', photoIds } })
    return { ...report, before, after, publish }
  }

  test('a fix appears once both photos are published, and leaves when the reporter reopens it', async () => {
    const { id, before, after, publish, say } = await fixReport(community, 'grey')
    for (const photoIds of [[], [before], [after]]) {
      await publish(...photoIds)
      expect(await listFixes()).toEqual([])
    }
    await publish(after, before)
    for (const area of [undefined, city, township])
      expect(await listFixes(area)).toMatchObject([{ id, summary: '路边垃圾', beforePhotoId: before, afterPhotoId: after }])
    expect(await listFixes('532500000000')).toEqual([])
    const { reports } = await readWallCentre(dispatcher.person, 'governance')
    expect(reports).toEqual(await listFixes())
    expect(JSON.stringify(reports)).not.toContain('王大山')
    expect((await testApp.stranger.ask(getPublicPhoto, { params: { caseId: id, fileId: after } })).status).toBe(200)
    await say({ step: 'reopen', note: '还在' })
    expect(await listFixes()).toEqual([])
  })

  test('drilling down does not reveal a hidden village, and a withdrawn report leaves', async () => {
    const { before, after, publish, withdraw } = await fixReport('532301102210', 'green')
    await publish(before, after)
    for (const village of ['532301102210', '532301102203']) expect(await listFixes(village)).toMatchObject([{ areaName: '东瓜镇' }])
    await withdraw()
    expect(await listFixes()).toEqual([])
  })
})

test('the education board has the courses on offer in the place, and a wall only their topics', async () => {
  for (const [title, publisher] of [
    ['省级课程', '省委'],
    ['已撤回', '市委'],
    ['待审核', '市委'],
    ['别处课程', '公路局党委'],
  ] as const) {
    const node = testApp.node(publisher)
    await run(sql`
      insert into study.pack (county, id, organisation_id, path, title, summary, topic, parts, bytes, minutes, content_hash, is_published)
      values (${node.county}, ${randomUUID()}, ${node.id}, ${node.path}, ${title}, '', '党务', '[]', 0, 20, '', true)`)
  }
  await run(sql`update study.pack set withdrawn_at = platform.now() where title = '已撤回'`)
  await run(sql`update study.pack set is_published = false where title = '待审核'`)
  expect((await readCentre(county, 'education', township)).courses).toMatchObject([{ title: '省级课程', organisationName: '省委' }])
  expect(await readWallCentre(county, 'education')).toMatchObject({ courses: [], topics: [{ name: '党务', courseCount: 1 }] })
})

describe('assessment board', () => {
  const dayIn = (days: number) => addDays(dayOf(new Date()), days)

  /** @param days from today; null if the session is not announced */
  async function addSession(year: number, days: number | null, office = '公路局党委', unit = '公路局党支部'): Promise<string> {
    const { assessmentId, sessionId } = await testApp.inside((ctx) =>
      insertTestAssessment(ctx, testApp.node(office), testApp.node(unit), []),
    )
    await run(sql`update assessments.assessment set year = ${year} where id = ${assessmentId}`)
    await run(
      sql`update assessments.session set starts_at = ${days === null ? null : `${dayIn(days)}T07:00+08:00`} where id = ${sessionId}`,
    )
    return sessionId
  }

  test('it shows today’s sessions, or else the next, or else the latest', async () => {
    expect(await readCentre(province, 'assessment')).toMatchObject({ day: null, sessions: [] })
    for (const [days, office, unit] of [
      [-2, '镇党委', '社区党支部'],
      [3, '市委', '镇党委'],
      [0, '公路局党委', '公路局党支部'],
    ] as const) {
      const id = await addSession(2024, days, office, unit)
      expect(await readCentre(province, 'assessment')).toMatchObject({ day: dayIn(days), total: 1, sessions: [{ id }] })
    }
    expect((await readCentre(province, 'assessment')).others.map(({ organiserName }) => organiserName)).toEqual(['市委', '镇党委'])
  })

  test('only the organiser and its wall get the name of a unit, and other subtrees get nothing', async () => {
    expect((await readCentre(sector, 'assessment')).sessions).toMatchObject([{ unitName: '公路局党支部' }])
    expect((await readWallCentre(sector, 'assessment')).sessions).toMatchObject([{ unitName: '公路局党支部' }])
    expect((await readCentre(province, 'assessment')).sessions).toMatchObject([{ unitName: null }])
    expect(JSON.stringify(await readCentre(county, 'assessment'))).not.toContain('公路局')
  })

  test('a later year’s scheme does not hide today’s session, except from a client that sends no period', async () => {
    await addSession(2026, null)
    const { figures, centre } = await sector.call(getBoard, { query: { board: 'assessment', period: 'THIS_YEAR' } })
    expect([figures[0]?.period.en, centre]).toMatchObject(['2024', { day: dayIn(0) }])
    expect((await sector.call(getBoard, { query: { board: 'assessment' } })).figures[0]?.period.en).toBe('2026')
  })
})
