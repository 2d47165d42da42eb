/**
 * Parses the generated files as other programs would: PDF text through its ToUnicode tables, workbooks with hucre, calendars line by
 * line, and zips with every checksum.
 */
import { createHash, randomBytes, randomUUID } from 'node:crypto'
import { rename } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { putFile } from '#contract/portal/files'
import * as meetings from '#contract/party-life/meetings'
import * as recording from '#contract/party-life/record'
import * as attendance from '#contract/party-life/attendance'
import { listMembers } from '#contract/directory/members'
import { type Operation, placeOf } from '#contract/operation'
import { getOrganisation } from '#contract/directory/organisations'
import * as contract from '#contract/portal/papers'
import { particularFields, particulars, putParticulars } from '#contract/directory/particulars'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { runJobBatch, type Node, sql } from '#platform'
import { getSheet, listFormulas, loadWorkbook, readRows } from '../../../test/readers/workbook.ts'
import { breakLines } from './lineBreaking.ts'
import { earlierToday } from '../../../test/drivers/gathering.ts'
import { createTestGroup } from '../../../test/fixtures/group.ts'
import { readPdf } from '../../../test/readers/pdf.ts'
import { readZip } from '../../../test/readers/zip.ts'

let testApp: TestApp
let branch: Node
let recorder: Person
let secretary: Person
let member: Person
let memberIds: string[]
let confirmedMeeting: { organisationId: string; gatheringId: string }
let plannedMeeting: { organisationId: string; gatheringId: string }
const attached = Buffer.from('%PDF-1.4\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF')
/** Looks like an Excel formula. */
const title = '=HYPERLINK("x")巡边护河大会'
const year = new Date(Date.now() + 8 * 3_600_000).getUTCFullYear()
const startedAt = earlierToday()

beforeAll(async () => {
  testApp = await createTestApp()
  branch = testApp.node('甲村党支部')
  memberIds = await testApp.addMembers(branch, 5)
  recorder = await testApp.signIn('RECORDER', branch, { name: '罗记录' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '李书记' })
  member = await testApp.signIn('MEMBER', branch, { memberId: memberIds[1] ?? '' })
  confirmedMeeting = await holdGeneralMeeting()
  plannedMeeting = await planThemeDay()
})

afterAll(() => testApp.close())

async function planThemeDay(called = '主题党日；护林, 巡山') {
  const params = { organisationId: branch.id, gatheringId: randomUUID() }
  // Keep the date in this year, even in late December.
  const plannedStart = new Date(Math.min(Date.now() + 5 * 86_400_000, Date.parse(`${year}-12-31T23:59:00+08:00`))).toISOString()
  await recorder.call(meetings.putGathering, {
    params,
    body: {
      title: called,
      segments: [{ id: randomUUID(), kind: 'THEME_DAY' }],
      mode: 'ONSITE',
      place: '活动室',
      plannedStart,
    },
  })
  await recorder.call(meetings.notifyGathering, { params })
  return params
}

async function holdGeneralMeeting() {
  const params = { organisationId: branch.id, gatheringId: randomUUID() }
  const items = [randomUUID(), randomUUID()] as const
  await recorder.call(meetings.putGathering, {
    params,
    body: {
      title,
      segments: [{ id: randomUUID(), kind: 'GENERAL_MEETING' }],
      mode: 'ONSITE',
      place: '村委会党员活动室',
      plannedStart: startedAt,
    },
  })
  await recorder.call(meetings.notifyGathering, { params })
  await recorder.call(meetings.startGathering, { params, body: { at: startedAt } })
  const { version } = await recorder.call(attendance.putAttendance, {
    params,
    body: {
      rows: memberIds.map((memberId, n) => ({
        memberId,
        state: n === 4 ? ('LEAVE' as const) : ('PRESENT_ONSITE' as const),
        leaveReason: n === 4 ? ('BORDER_PATROL' as const) : null,
        deviceAt: startedAt,
      })),
    },
  })
  const fileId = randomUUID()
  await recorder.call(putFile, { params: { fileId }, query: { name: '巡边排班表.pdf' }, body: attached })
  const recorded = await recorder.call(recording.putRecord, {
    params,
    body: {
      actualStart: startedAt,
      actualEnd: new Date().toISOString(),
      hostId: memberIds[0] ?? '',
      agenda: [
        { id: items[0], title: '学习《支部工作条例》', note: '逐条学习，重点讲第十一条。' },
        { id: items[1], title: '表决冬季巡边排班' },
      ],
      speeches: [{ memberId: memberIds[1] ?? '', gist: '界碑在，家就在。看到生面孔先问清楚。' }],
      minutes: '讨论明确：发现异常10分钟内报告。\n\uF06C\t清扫村道\n\uF0FC\t检查界桩\n☑已通知\n\uF082\t修水渠',
      resolutions: [{ itemId: items[1], title: '通过冬季巡边排班', ballot: 'HANDS', agree: 4, against: 0, abstain: 0 }],
      fileIds: [fileId],
      version,
    },
  })
  // A name that is corrected while the minutes are a draft must reach the documents.
  await testApp.inside(async (ctx) => {
    const row = await ctx.get(sql<Record<'county' | 'nodeId' | 'path' | 'subjectId', string>>`
      update members.member set name = '刁玉香' where id = ${memberIds[1]} returning county, organisation_id as node_id, path, id as subject_id`)
    ctx.emit({ type: 'members.member.changed', ...row })
  })
  await testApp.catchUp()
  await secretary.call(recording.confirmGathering, { params, body: { version: recorded.version } })
  return params
}

/** Downloads a file and returns its content and response headers. */
async function download(person: Person, operation: Operation, params: Record<string, string>, query: Record<string, string> = {}) {
  const path = placeOf(operation).replaceAll(/:([A-Za-z]+)/g, (_all, name: string) => params[name] ?? '')
  const response = await testApp.app.http.inject({ method: 'GET', url: path, query, headers: person.headers })
  const disposition = response.headers['content-disposition'] ?? ''
  return {
    status: response.statusCode,
    mediaType: String(response.headers['content-type']),
    name: decodeURIComponent(/filename\*=UTF-8''(.*)$/.exec(disposition)?.[1] ?? ''),
    disposition,
    content: response.rawPayload,
  }
}

describe('PDFs', () => {
  const paper = (person: Person, params: Record<string, string>, kind: string) => download(person, contract.getPaper, params, { kind })

  test('minutes contain the place, attendance, leave reasons, agenda, votes and digest @main', async () => {
    const { content, mediaType, name } = await paper(recorder, confirmedMeeting, 'MINUTES')
    expect(mediaType).toBe('application/pdf')
    expect(name).toMatch(/^甲村党支部_\d{4}-\d\d-\d\d_=HYPERLINK\( x \)巡边护河大会_会议记录\.pdf$/)
    const { text, pages } = readPdf(content)
    const { digest, roster, verdicts } = await recorder.call(meetings.getGathering, { params: confirmedMeeting })
    const names = new Map(roster.map((row) => [row.memberId, row.name]))
    for (const expectedText of [
      '甲村党支部',
      '支部党员大会记录',
      '村委会党员活动室',
      '5人（有表决权5人）',
      `${names.get(memberIds[4] ?? '')}（请假：巡边）`,
      '一、学习《支部工作条例》',
      '逐条学习，重点讲第十一条。',
      '应到会有表决权党员5人，实到4人；赞成4票，反对0票，弃权0票。表决通过。',
      `${names.get(memberIds[1] ?? '')}：界碑在，家就在。看到生面孔先问清楚。`,
      '发现异常10分钟内报告',
      '●清扫村道',
      '②修水渠',
      '✓检查界桩',
      '✓已通知',
      '刁玉香：',
      '经李书记确认',
      '1. 巡边排班表.pdf'.replaceAll(' ', ''),
      '— 1 —'.replaceAll(' ', ''),
    ]) {
      expect(text, expectedText).toContain(expectedText)
    }
    expect(text).toContain(digest ?? 'no digest')
    expect(text).toContain((verdicts[0]?.sentence.zh ?? 'no verdict').replaceAll(' ', ''))
    expect(pages).toBeGreaterThan(0)
  })

  test('minutes altered in the database after confirmation show a warning instead of the digest', async () => {
    const setMinutes = (change: string) =>
      testApp.inside((ctx) =>
        ctx.query(sql`update meetings.gathering set minutes = ${sql.raw(change)} where id = ${confirmedMeeting.gatheringId}`),
      )
    await setMinutes(`minutes || '。'`)
    const { text } = readPdf((await paper(recorder, confirmedMeeting, 'MINUTES')).content)
    await setMinutes('left(minutes, -1)')
    expect(text).toContain('本件确认后在数据库中被篡改')
    expect(text).not.toContain('记录校验码')
  })

  test("a member's copy of the minutes omits leave reasons", async () => {
    const { text } = readPdf((await paper(member, confirmedMeeting, 'MINUTES')).content)
    expect(text).toContain('（请假）')
    expect(text).not.toContain('巡边）')
  })

  test('the same record gives a byte-identical file', async () => {
    const [one, two] = [await paper(recorder, confirmedMeeting, 'MINUTES'), await paper(recorder, confirmedMeeting, 'MINUTES')]
    expect(one.content.equals(two.content)).toBe(true)
  })

  test('renders the notice, sign-in sheet and resolutions, and rejects empty or out-of-scope documents', async () => {
    expect(readPdf((await paper(member, plannedMeeting, 'NOTICE')).content).text).toMatch(
      /关于开展主题党日的通知.*全体党员：.*护林.*活动室/s,
    )
    const sheet = readPdf((await paper(recorder, plannedMeeting, 'SIGN_IN_SHEET')).content).text
    for (const { name } of (await recorder.call(meetings.getGathering, { params: plannedMeeting })).roster) expect(sheet).toContain(name)
    expect(readPdf((await paper(recorder, confirmedMeeting, 'RESOLUTIONS')).content).text).toMatch(
      /决议（摘录）.*通过冬季巡边排班.*依据：/s,
    )
    const refused = { params: plannedMeeting, query: { kind: 'MINUTES' as const } }
    expect(await recorder.refusal(contract.getPaper, refused)).toMatchObject({ status: 409, code: 'NOTHING_ON_RECORD' })
    const neighbour = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
    expect(await neighbour.refusal(contract.getPaper, { params: confirmedMeeting })).toMatchObject({ status: 404 })
  })

  test('no line begins with a closing mark or ends with an opening one, and a number keeps its unit', () => {
    const text = '会议（2026年11月5日）决定：“每天两人一组”，李阿普、罗家旺带班；有10人参加《条例》学习。'
    for (let width = 6; width < 30; width += 1) {
      const lines = breakLines([{ text }], width, () => 1).map((line) => line.pieces.map((piece) => piece.text).join(''))
      expect(lines.join('')).toBe(text)
      for (const [n, line] of lines.entries()) {
        if (n > 0) expect(line, `${width}`).not.toMatch(/^[，。、；：）》”]/)
        if (n < lines.length - 1) expect(line, `${width}`).not.toMatch(/[（《“]$|\d$/)
      }
    }
  })
})

describe('Excel ledgers', () => {
  test('have typed dates and numbers, a frozen header with filters, and no formulas', async () => {
    const { content, name } = await download(recorder, contract.getGatheringLedger, { organisationId: branch.id }, { year: String(year) })
    expect(name).toBe(`甲村党支部_${year}年度会议活动台账.xlsx`)
    const sheet = getSheet(await loadWorkbook(content), '会议活动台账')
    const [heads = []] = sheet.rows
    const row = sheet.rows.findIndex((values) => values[heads.indexOf('名称')] === title)
    const cell = (head: string) => sheet.cells?.get(`${row},${heads.indexOf(head)}`)
    expect(cell('日期')?.value).toBeInstanceOf(Date)
    expect(cell('实到')?.value).toBe(4)
    expect(cell('应到')?.value).toBe(5)
    expect(cell('名称')).toMatchObject({ type: 'string', style: { numFmt: '@' } })
    expect(sheet.freezePane).toMatchObject({ rows: 1 })
    expect(sheet.autoFilter).toBeTruthy()
    expect(listFormulas(sheet)).toEqual([])
    const duties = await download(recorder, contract.getDutyLedger, { organisationId: branch.id })
    await loadWorkbook(duties.content)
    expect(duties.name).toContain('应办事项台账')
  })

  test("a committee's summary has one row per branch", async () => {
    await testApp.catchUp()
    const town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
    const organisationId = testApp.node('甲镇党委').id
    const { content } = await download(town, contract.getDutyLedger, { organisationId }, { reach: 'below' })
    const [heads = [], ...rows] = await readRows(content, '年度汇总表')
    expect(new Set(rows.map(([, name]) => name))).toEqual(new Set(['甲村党支部', '乙村党支部']))
    const own = rows.find(([, name]) => name === branch.name)
    expect(own?.[heads.indexOf('支部党员大会已完成')]).toBe(1)
  })
})

test('the roster, the sign-in sheet and the member list have the same order', async () => {
  const { items } = await secretary.call(listMembers, { params: { organisationId: branch.id } })
  const { roster } = await recorder.call(meetings.getGathering, { params: plannedMeeting })
  expect(roster.map(({ name }) => name)).toEqual(items.map(({ name }) => name))
  const { text } = readPdf((await download(recorder, contract.getPaper, plannedMeeting, { kind: 'SIGN_IN_SHEET' })).content)
  const places = items.map(({ name }) => text.indexOf(name))
  expect(places).toEqual(places.toSorted((a, b) => a - b))
})

describe('calendar feeds', () => {
  const token = () => randomBytes(32).toString('base64url')
  const read = (secret: string) => download(testApp.stranger, contract.readFeed, { token: secret })

  test('a personal feed has time, place and title but no names, is created once, and returns 404 when revoked', async () => {
    const [feedId, secret] = [randomUUID(), token()]
    const body = { token: secret, label: '我的手机' }
    const feed = await member.call(contract.putFeed, { params: { feedId }, body })
    expect(feed.url).toMatch(new RegExp(`/feeds/${secret}\\.ics$`))
    expect(await member.call(contract.putFeed, { params: { feedId }, body })).toEqual(feed)
    expect(JSON.stringify(await member.call(contract.listFeeds))).not.toContain(secret)
    const { status, mediaType, content } = await read(secret)
    expect([status, mediaType]).toEqual([200, 'text/calendar; charset=utf-8'])
    const events = readCalendar(content.toString())
    const day = events.find((event) => event['SUMMARY'] === '主题党日；护林\\, 巡山')
    expect(day).toMatchObject({ LOCATION: '活动室', STATUS: 'CONFIRMED' })
    expect(day?.['DTSTART']).toMatch(/^\d{8}T\d{6}Z$/)
    const { roster } = await recorder.call(meetings.getGathering, { params: plannedMeeting })
    for (const { name } of roster) expect(content.toString()).not.toContain(name)
    expect(content.toString()).not.toMatch(/ATTENDEE|ORGANIZER|DESCRIPTION|巡边排班/)
    // The response does not wait for `readOn` to be saved.
    await expect
      .poll(async () => (await member.call(contract.listFeeds)).items)
      .toMatchObject([{ id: feedId, label: '我的手机', readOn: expect.any(String) as string }])

    expect(await secretary.refusal(contract.revokeFeed, { params: { feedId } })).toMatchObject({ status: 404 })
    await member.call(contract.revokeFeed, { params: { feedId } })
    expect(await read(secret)).toMatchObject({ status: 404 })
  })

  test('only a keyed hash of the token is stored', async () => {
    const [feedId, secret] = [randomUUID(), token()]
    await member.call(contract.putFeed, { params: { feedId }, body: { token: secret, label: '平板' } })
    const [row] = await testApp.inside((ctx) =>
      ctx.query(sql<{ all: string }>`select f::text as all from papers.feed f where id = ${feedId}`),
    )
    expect(row?.all).toContain('平板')
    expect(row?.all).not.toContain(secret)
    expect(row?.all).not.toContain(Buffer.from(secret).toString('hex'))
    expect(row?.all).not.toContain(createHash('sha256').update(secret).digest('hex'))
  })

  test('a branch feed needs read access, and stops when the post ends', async () => {
    const guest = await testApp.signIn('RECORDER', branch, { name: '王帮办' })
    const [feedId, secret] = [randomUUID(), token()]
    await guest.call(contract.putFeed, { params: { feedId }, body: { token: secret, organisationId: branch.id, label: '办公电脑' } })
    expect(readCalendar((await read(secret)).content.toString()).length).toBeGreaterThan(1)
    const elsewhere = { token: token(), organisationId: testApp.node('乙村党支部').id, label: '别处' }
    expect(await guest.refusal(contract.putFeed, { params: { feedId: randomUUID() }, body: elsewhere })).toMatchObject({ status: 404 })
    await testApp.inside((ctx) => ctx.query(sql`update platform.post set until_day = platform.today() - 1 where id = ${guest.postId}`))
    expect(await read(secret)).toMatchObject({ status: 404 })
  })

  // Calendar apps keep the old time unless SEQUENCE increases.
  test('an event has its planned duration, and a higher SEQUENCE after each change or cancellation', async () => {
    const secret = token()
    await secretary.call(contract.putFeed, {
      params: { feedId: randomUUID() },
      body: { token: secret, organisationId: branch.id, label: '办公电脑' },
    })
    const params = { organisationId: branch.id, gatheringId: randomUUID() }
    const hoursFromNow = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString()
    const seen = async () => {
      const event = readCalendar((await read(secret)).content.toString()).find(({ UID }) => UID === `${params.gatheringId}@yigongli`)
      const moment = (name: string) => Date.parse((event?.[name] ?? '').replace(/(....)(..)(..)T(..)(..)(..)Z/, '$1-$2-$3T$4:$5:$6Z'))
      expect(event?.['LAST-MODIFIED']).toBe(event?.['DTSTAMP'])
      expect(moment('DTSTAMP')).toBeLessThanOrEqual(Date.now())
      return {
        number: Number(event?.['SEQUENCE']),
        minutes: (moment('DTEND') - moment('DTSTART')) / 60_000,
        status: event?.['STATUS'],
        title: event?.['SUMMARY'],
      }
    }
    const body = { title: '支委会', segments: [{ id: randomUUID(), kind: 'THEME_DAY' as const }], mode: 'ONSITE' as const, place: '活动室' }
    const plannedStart = hoursFromNow(200)
    await recorder.call(meetings.putGathering, { params, body: { ...body, plannedStart, plannedEnd: hoursFromNow(203) } })
    expect(await seen()).toMatchObject({ number: 0, minutes: 180 })
    const { version } = await recorder.call(meetings.getGathering, { params })
    await recorder.call(meetings.putGathering, { params, body: { ...body, place: '村小学', plannedStart, version } })
    expect(await seen()).toMatchObject({ number: 1, minutes: 60 })
    await recorder.call(meetings.notifyGathering, { params })
    const later = { plannedStart: hoursFromNow(220), plannedEnd: hoursFromNow(222), reason: '大雨' }
    await recorder.call(meetings.postponeGathering, { params, body: later })
    expect(await seen()).toMatchObject({ number: 2, minutes: 120, status: 'CONFIRMED', title: '支委会' })
    await secretary.call(meetings.cancelGathering, { params, body: { reason: '封路' } })
    expect(await seen()).toMatchObject({ number: 3, status: 'CANCELLED', title: '已取消：支委会' })
  })

  // The organisation filter must apply before the row limit.
  test("a committee's feed has its own gatherings even when its branches have over 200", async () => {
    const town = testApp.node('甲镇党委')
    const own = randomUUID()
    const plan = ({ county, id, path }: Node, count: number, first = randomUUID()) =>
      testApp.inside((ctx) =>
        ctx.query(sql`
          insert into meetings.gathering (county, id, organisation_id, path, title, state, mode, planned_start, content_hash)
          select ${county}, case n when 1 then ${first}::uuid else gen_random_uuid() end, ${id}, ${path}, '座谈', 'PLANNED', 'ONSITE',
            platform.now() + (${count} + n) * interval '1 hour', '' from generate_series(1, ${count}::int) n`),
      )
    await plan(town, 1, own)
    await plan(testApp.node('乙村党支部'), 205)
    const leader = await testApp.signIn('ORG_DEPARTMENT', town)
    const secret = token()
    const body = { token: secret, organisationId: town.id, label: '镇上' }
    await leader.call(contract.putFeed, { params: { feedId: randomUUID() }, body })
    expect(readCalendar((await read(secret)).content.toString())).toMatchObject([{ UID: `${own}@yigongli` }])
    const asked = (reach: 'own' | 'below') =>
      leader.call(meetings.listGatherings, { params: { organisationId: town.id }, query: { reach, limit: 200 } })
    expect((await asked('own')).items.map(({ id }) => id)).toEqual([own])
    expect((await asked('below')).items).toHaveLength(200)
  })
})

describe('a yearbook', () => {
  const requestYearbook = async (form: 'PDF' | 'ZIP') => {
    const params = { organisationId: branch.id, yearbookId: randomUUID() }
    const asked = await recorder.call(contract.putYearbook, { params, body: { year, form } })
    expect(await recorder.call(contract.putYearbook, { params, body: { year, form } })).toEqual(asked)
    expect(await recorder.refusal(contract.getYearbookFile, { params })).toMatchObject({ status: 409, code: 'NOT_READY' })
    return params
  }
  const waitUntilFinished = async ({ yearbookId }: { yearbookId: string }) => {
    for (;;) {
      const { items } = await recorder.call(contract.listYearbooks, { params: { organisationId: branch.id } })
      const found = items.find(({ id }) => id === yearbookId)
      if (found === undefined || found.state === 'READY' || found.state === 'FAILED') return found
      await pause(50)
    }
  }

  test("shows all of the branch's particulars on its cover", async () => {
    const params = { organisationId: branch.id }
    const { version } = await secretary.call(getOrganisation, { params })
    const known = Object.fromEntries(
      particulars.map((name, n) => [name, particularFields[name].type === 'phone' ? `0873-${n}` : `某某${n}号`]),
    )
    await secretary.call(putParticulars, { params, body: { ...known, version } })
    const pdf = await requestYearbook('PDF')
    await testApp.app.startWorker()
    expect(await waitUntilFinished(pdf)).toMatchObject({ state: 'READY' })
    const [cover = ''] = readPdf((await download(recorder, contract.getYearbookFile, pdf)).content).text.split(/目　*录/)
    for (const name of particulars) expect(cover).toContain(`${particulars.words[name].zh}：${known[name]}`)
  })

  test('is built by a job, as a PDF with contents or as a zip with valid checksums', async () => {
    const [pdf, zip, dropped] = [await requestYearbook('PDF'), await requestYearbook('ZIP'), await requestYearbook('PDF')]
    await recorder.call(contract.dropYearbook, { params: dropped })
    await testApp.app.startWorker()
    expect(await waitUntilFinished(pdf)).toMatchObject({ state: 'READY', done: 1, total: 1, failure: null })
    const book = await download(recorder, contract.getYearbookFile, pdf)
    expect(book).toMatchObject({ mediaType: 'application/pdf', name: `甲村党支部_${year}年度组织生活档案.pdf` })
    const { text } = readPdf(book.content)
    expect(text).toMatch(/目　*录.*应办事项一览.*1.*巡边护河大会\d.*支部党员大会记录/s)

    const done = await waitUntilFinished(zip)
    expect(done).toMatchObject({ state: 'READY', done: 1, total: 1 })
    const bundle = await download(recorder, contract.getYearbookFile, zip)
    expect(createHash('sha256').update(bundle.content).digest('hex')).toBe(done?.sha256)
    const files = readZip(bundle.content)
    const sums = (files.get('SHA256SUMS.txt') ?? Buffer.alloc(0)).toString().trimEnd().split('\n')
    expect(sums.length).toBe(files.size - 1)
    for (const line of sums) {
      const [, hash = '', path = ''] = /^([0-9a-f]{64}) {2}(.+)$/.exec(line) ?? []
      expect(
        createHash('sha256')
          .update(files.get(path) ?? '')
          .digest('hex'),
        path,
      ).toBe(hash)
    }
    const paths = [...files.keys()]
    expect(files.get(paths.find((path) => path.includes('/附件/')) ?? '')?.equals(attached)).toBe(true)
    const record = JSON.parse((files.get(paths.find((path) => path.endsWith('/记录.json')) ?? '') ?? '').toString()) as { title: string }
    expect(record.title).toBe(title)
    const index = (files.get('index.html') ?? '').toString()
    expect(index).not.toMatch(/<script|https?:\/\//i)
    const links = [...index.matchAll(/href="([^"]+)"/g)].map((match) => decodeURIComponent(match[1] ?? ''))
    expect(links.length).toBeGreaterThan(6)
    for (const path of links) expect(files.has(path), path).toBe(true)
    expect(index).toContain('主题党日；护林, 巡山')

    expect((await waitUntilFinished(dropped))?.state).toBeUndefined()
    expect((await download(secretary, contract.getYearbookFile, zip)).status).toBe(200)
    const neighbour = await testApp.signIn('RECORDER', '乙村党支部')
    expect(await neighbour.refusal(contract.getYearbookFile, { params: zip })).toMatchObject({ status: 404 })
    const under = { organisationId: testApp.node('乙村党支部').id, yearbookId: zip.yearbookId }
    expect(await neighbour.refusal(contract.getYearbookFile, { params: under })).toMatchObject({ status: 404 })
  })

  // The route and the job must apply the same permission rule.
  test('can be built for a committee by its administrator', async () => {
    const clerk = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
    const params = { organisationId: testApp.node('甲镇党委').id, yearbookId: randomUUID() }
    await clerk.call(contract.putYearbook, { params, body: { year, form: 'PDF' } })
    const stateOf = async () => {
      const { items } = await clerk.call(contract.listYearbooks, { params })
      return items.find(({ id }) => id === params.yearbookId)?.state
    }
    await expect.poll(stateOf, { timeout: 10_000 }).toMatch(/READY|FAILED/)
    expect(await stateOf()).toBe('READY')
  })

  const zipOf = async () => {
    const params = { organisationId: branch.id, yearbookId: randomUUID() }
    await recorder.call(contract.putYearbook, { params, body: { year, form: 'ZIP' } })
    return { params, bound: await waitUntilFinished(params) }
  }

  // Truncation must not split a surrogate pair such as 𠮷.
  test('truncates file names at character boundaries, within 255 bytes', async () => {
    const long = `${'巡'.repeat(45)}${'𠮷👨‍👩‍👧'.repeat(12)}`
    await testApp.inside((ctx) => ctx.query(sql`update meetings.gathering set title = ${long} where id = ${confirmedMeeting.gatheringId}`))
    const { params, bound } = await zipOf()
    expect(bound).toMatchObject({ state: 'READY' })
    const names = [...readZip((await download(recorder, contract.getYearbookFile, params)).content).keys()].flatMap((path) =>
      path.split('/'),
    )
    expect(names.filter((name) => name.includes('\uFFFD') || name.endsWith('\u200D') || Buffer.byteLength(name) > 255)).toEqual([])
    expect(names.some((name) => name.includes('巡𠮷'))).toBe(true)
  })

  test('is marked FAILED when an attachment is unreadable, without crashing the app', async () => {
    const { files } = await recorder.call(meetings.getGathering, { params: confirmedMeeting })
    const { path } = await testApp.inside((ctx) => testApp.app.services.files.openHeld(ctx, files[0]?.fileId ?? ''))
    await rename(path, `${path}.away`)
    const { bound } = await zipOf()
    await rename(`${path}.away`, path)
    expect(bound).toMatchObject({ state: 'FAILED', failure: { zh: expect.stringContaining('从备份恢复') as string } })
  })

  test('fails with a message when the requester no longer holds the post', async () => {
    const guest = await testApp.signIn('RECORDER', branch)
    const params = { organisationId: branch.id, yearbookId: randomUUID() }
    await testApp.inside(async (ctx) => {
      await ctx.query(sql`
        insert into papers.yearbook (county, id, organisation_id, account_id, post_id, year, form, origin)
        values (${branch.county}, ${params.yearbookId}, ${branch.id}, ${guest.accountId}, ${randomUUID()}, ${year}, 'PDF', 'http://localhost')`)
    })
    const job = testApp.app.jobs.find(({ name }) => name === 'papers.bindYearbook')
    if (job === undefined) throw new Error('no such job')
    await runJobBatch(testApp.app.jobsPool, job, { county: branch.county, yearbookId: params.yearbookId })
    const { items } = await guest.call(contract.listYearbooks, { params: { organisationId: branch.id } })
    const failed = items.find(({ id }) => id === params.yearbookId)
    expect(failed).toMatchObject({ state: 'FAILED', bytes: null })
    expect(failed?.failure?.zh).toBeTruthy()
  })
})

/** Events as names and values, lines unfolded (RFC 5545, 3.1). */
function readCalendar(text: string): Record<string, string>[] {
  expect(text).toMatch(/^BEGIN:VCALENDAR\r\nVERSION:2\.0\r\n[\s\S]*END:VCALENDAR\s*$/)
  for (const line of text.split('\r\n')) expect(Buffer.byteLength(line), line).toBeLessThanOrEqual(75)
  const lines = text.replaceAll('\r\n ', '').split('\r\n')
  const events: Record<string, string>[] = []
  for (const line of lines) {
    const at = line.indexOf(':')
    if (line === 'BEGIN:VEVENT') events.push({})
    else if (at > 0 && events.length > 0)
      Object.assign(events.at(-1) ?? {}, { [line.slice(0, at).split(';')[0] ?? '']: line.slice(at + 1) })
  }
  return events
}

test('namesakes are distinguished in the roster and the PDF, without showing birth years to members', async () => {
  const [one, other] = memberIds.slice(3)
  await testApp.inside((ctx) =>
    ctx.query(sql`
      update members.member set name = '王伟', born_on = case id when ${one}::uuid then '1970-01-01'::date else '1988-01-01' end
      where id = any(${[one, other]}::uuid[])`),
  )
  const params = await planThemeDay()
  const seen = async (by: Person) =>
    new Map((await by.call(meetings.getGathering, { params })).roster.map(({ memberId, apart }) => [memberId, apart?.zh]))
  const qualifiers = await seen(secretary)
  expect([qualifiers.get(one ?? ''), qualifiers.get(other ?? ''), qualifiers.get(memberIds[0] ?? '')]).toEqual([
    '1970年生',
    '1988年生',
    undefined,
  ])
  expect([...(await seen(member)).values()].every((words) => words === undefined)).toBe(true)
  expect(readPdf((await download(recorder, contract.getPaper, params, { kind: 'SIGN_IN_SHEET' })).content).text).toContain(
    '王伟（1988年生）',
  )
  await createTestGroup(testApp, testApp.node('甲村党支部'), '甲村第一党小组', [one ?? ''])
  expect((await seen(member)).get(one ?? '')).toBe('甲村第一党小组')
})

test('PDFs render rare CJK characters in names', async () => {
  await testApp.inside((ctx) => ctx.query(sql`update members.member set name = '李𬎆𬀪' where id = ${memberIds[0]}`))
  const params = await planThemeDay('𠮷野村的主题党日')
  const { text } = readPdf((await download(recorder, contract.getPaper, params, { kind: 'SIGN_IN_SHEET' })).content)
  expect(text).toContain('𠮷野村的主题党日')
  expect(text).toContain('李𬎆𬀪')
  expect(text).not.toContain('□')
})

// On the main thread, 50,000 characters would block all requests for about seven seconds.
test('rendering long minutes does not block other requests', async () => {
  const long = Array.from({ length: 50_000 }, (_, n) => String.fromCodePoint(0x4e00 + (n % 6000))).join('')
  await testApp.inside((ctx) => ctx.query(sql`update meetings.gathering set minutes = ${long} where id = ${confirmedMeeting.gatheringId}`))
  let isWritten = false
  const paper = member.ask(contract.getPaper, { params: confirmedMeeting, query: { kind: 'MINUTES' } }).finally(() => {
    isWritten = true
  })
  let answered = 0
  while (!isWritten) {
    await testApp.app.http.inject('/health')
    answered += 1
    await pause(5)
  }
  expect((await paper).status).toBe(200)
  expect(answered, 'the server responds while generating the document').toBeGreaterThan(50)
})
