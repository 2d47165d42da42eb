/**
 * The phone app's real client on a bad line, against the real server: single faults first, then seeded random days. Every write must arrive
 * once, with its true time, and the status must be true.
 */
import { randomBytes, randomUUID } from 'node:crypto'
import * as fc from 'fast-check'
import sharp from 'sharp'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { getArticleFile } from '#contract/media/news'
import * as meetings from '#contract/party-life/meetings'
import { putRecord } from '#contract/party-life/record'
import { putFile } from '#contract/portal/files'
import { me, signOut } from '#contract/portal/identity'
import { sql } from '#platform'
import { createTestApp, type Person, resetClock, type TestApp } from '#test-app'
import { type Fault, faults, Line } from './line.ts'
import { bundleClient, SimulatedPhone } from './phone.ts'
import { VirtualTime } from './virtualTime.ts'

const [second, minute, hour] = [1000, 60_000, 3_600_000]

let testApp: TestApp
let script: string
let hostId: string
/** Noise, which JPEG cannot compress: about 100 KB. */
let photo: Blob
let time: VirtualTime
let line: Line
let phone: SimulatedPhone
let recorder: Person

beforeAll(async () => {
  ;[testApp, script] = await Promise.all([createTestApp(), bundleClient()])
  ;[hostId = ''] = await testApp.addMembers('甲村党支部', 3)
  const noise = sharp(randomBytes(400 * 400 * 3), { raw: { width: 400, height: 400, channels: 3 } })
  photo = new Blob([new Uint8Array(await noise.jpeg().toBuffer())])
})
afterEach(() => phone.kill())
afterAll(() => testApp.close())

/** Signs a new recorder in on a new phone, and waits for its first sync. */
async function setUpPhone(clockError = 0): Promise<void> {
  phone?.kill()
  resetClock()
  time = new VirtualTime()
  recorder = await testApp.signIn('RECORDER', '甲村党支部')
  line = new Line(testApp.app.http, time, recorder.headers['cookie'] ?? '')
  phone = new SimulatedPhone(script, recorder, line, time)
  phone.clockError = clockError
  phone.start()
  expect(await time.pass(minute, () => status().asOf !== null)).toBe(true)
}

const status = () => phone.app.getSyncState()
const isEmpty = () => phone.store.outbox.length === 0
const failAll = (fault?: Fault) => void (line.faultOf = () => fault)
/** A page waits no longer than this for a queued command or a cached record. */
const onPage = <T>(action: Promise<T>) => time.waitFor(action, 5 * second)

interface Meeting {
  params: { organisationId: string; gatheringId: string }
  startedAt: number
  photoId?: string
}

/** Plans, announces and starts a meeting: three commands. */
async function startMeeting(): Promise<Meeting> {
  const { call } = phone.app
  const params = { organisationId: testApp.node('甲村党支部').id, gatheringId: randomUUID() }
  const segments = [{ id: randomUUID(), kind: 'THEME_DAY' as const }]
  const plannedStart = new Date(time.now).toISOString()
  await onPage(call(meetings.putGathering, { params, body: { title: '巡边', segments, mode: 'ONSITE', plannedStart, version: undefined } }))
  await onPage(call(meetings.notifyGathering, { params }))
  const startedAt = time.now
  await onPage(call(meetings.startGathering, { params, body: { at: phone.now } }))
  return { params, startedAt }
}

const openMeeting = ({ params }: Meeting) => onPage(phone.app.call(meetings.getGathering, { params }))

/** Writes the record, with a photo: one command. */
async function writeRecord(meeting: Meeting): Promise<void> {
  await time.pass(2 * minute)
  const { version } = await openMeeting(meeting)
  meeting.photoId = randomUUID()
  phone.store.files.set(meeting.photoId, photo)
  const [actualStart, actualEnd] = [new Date(meeting.startedAt).toISOString(), new Date(time.now - 30 * second).toISOString()]
  const body = { actualStart, actualEnd, hostId, agenda: [], minutes: '界碑完好。', fileIds: [meeting.photoId], version }
  await onPage(phone.app.call(putRecord, { params: meeting.params, body }))
}

/** Checks that the server has run each command once, and has each meeting's true start and its photo. */
async function expectStored(...all: Meeting[]): Promise<void> {
  expect(
    phone.store
      .told()
      .map(({ receipt }) => receipt.problem ?? receipt.outcome)
      .filter((each) => each !== 'MERGED'),
  ).toEqual([])
  const { count } = await testApp.inside((ctx) =>
    ctx.get(sql<{ count: number }>`select count(*)::int from sync.act where account_id = ${recorder.accountId}`),
  )
  expect(count).toBe(all.length * 3 + all.filter(({ photoId }) => photoId).length)
  for (const { params, startedAt, photoId } of all) {
    const { actualStart, files } = await recorder.call(meetings.getGathering, { params })
    expect(Math.abs(Date.parse(actualStart ?? '') - startedAt), 'error of the start, in milliseconds').toBeLessThan(3 * second)
    expect(files.map(({ fileId }) => fileId)).toEqual(photoId === undefined ? [] : [photoId])
  }
}

async function mendLine(): Promise<void> {
  failAll()
  line.bytesPerSecond = Infinity
  const before = phone.store.outbox.length
  expect(await time.pass(30 * second, () => before === 0 || phone.store.outbox.length < before), 'the outbox moves in 30 s').toBe(true)
  expect(await time.pass(minute, isEmpty), 'the outbox is empty').toBe(true)
}

/** Shows a picture that the browser cached six minutes ago. */
async function viewCachedPicture(): Promise<void> {
  const params = { articleId: randomUUID(), fileId: randomUUID() }
  const url = `/api${getArticleFile.path.replaceAll(/:(\w+)/g, (_all, name: 'fileId') => params[name])}`
  const date = new Date(time.now - 6 * minute).toUTCString()
  const headers = { date, 'cache-control': 'private, max-age=86400', 'cross-origin-resource-policy': 'same-origin' }
  line.cache.set(url, new Response('picture', { headers }))
  await onPage(phone.app.callForFile(getArticleFile, { params }))
}

describe('the time of an offline write', () => {
  test('is not set by a cached picture, which does not end the offline state either', async () => {
    await setUpPhone()
    failAll('refused')
    await expect(onPage(phone.app.call(signOut, {}))).rejects.toMatchObject({ code: 'OFFLINE' })
    await viewCachedPicture()
    expect(status()).toMatchObject({ offsetMs: 0, reached: false })
    const meeting = await startMeeting()
    await mendLine()
    await expectStored(meeting)
  })

  test('uses the last known offset after a restart without a network', async () => {
    await setUpPhone(-2 * hour)
    failAll('refused')
    phone.start()
    await time.pass(second)
    expect(Math.round((status().offsetMs ?? 0) / minute)).toBe(120)
  })

  test.each([
    ['is slow, and corrects itself when the network returns', -2 * hour, -2 * hour, 0],
    ['is fast, and corrects itself when the network returns', 2 * hour, 2 * hour, 0],
    ['is reset before the write', 0, -9000 * hour, -9000 * hour],
    ['is reset after the write', 0, 0, -9000 * hour],
    ['is put forward before the write', 0, 48 * hour, 48 * hour],
    ['is put forward after the write', 0, 0, 48 * hour],
  ])('is true if the clock %s', async (_what, online, atWrite, atReturn) => {
    await setUpPhone(online)
    failAll('refused')
    await time.pass(minute)
    phone.clockError = atWrite
    const meeting = await startMeeting()
    await time.pass(minute)
    phone.clockError = atReturn
    phone.start()
    await mendLine()
    await expectStored(meeting)
  })

  test.each([
    ['is corrected before the write', -40 * second, 0, 0],
    ['is set back after the write', 0, 0, -40 * second],
  ])('is true if the app stays open while the clock %s, by less than the outage lasts', async (_what, online, atWrite, atReturn) => {
    await setUpPhone(online)
    failAll('refused')
    await time.pass(minute)
    phone.clockError = atWrite
    const meeting = await startMeeting()
    await time.pass(minute)
    phone.clockError = atReturn
    await mendLine()
    await expectStored(meeting)
  })
})

describe('a photo', () => {
  test('that waits through a sync keeps its command’s true time, although the clock was put forward before a restart', async () => {
    await setUpPhone()
    const meeting = await startMeeting()
    await time.pass(minute)
    failAll('refused')
    phone.clockError = 3 * hour
    phone.start()
    await writeRecord(meeting)
    await time.pass(minute)
    phone.start()
    line.bytesPerSecond = photo.size / 10
    failAll()
    expect(await time.pass(2 * minute, isEmpty)).toBe(true)
    const { offset } = await testApp.inside((ctx) =>
      ctx.get(sql<{ offset: number }>`
        select offset_ms::float8 as offset from sync.act where account_id = ${recorder.accountId} and operation = ${putRecord.id}`),
    )
    expect(Math.round(offset / minute)).toBe(-180)
  })

  test('that the server refuses is named in its command’s error, with the reason', async () => {
    await setUpPhone()
    const meeting = await startMeeting()
    failAll('refused')
    await writeRecord(meeting)
    phone.store.files.set(meeting.photoId ?? '', new Blob(['II*\0 a TIFF']))
    await mendLine()
    expect(phone.store.told()[0]?.receipt.problem?.fields[0]?.message).toMatch(/^“.+”：.*TIFF/)
  })

  test('whose replies are lost leaves within 30 s of the line’s return', async () => {
    await setUpPhone()
    const meeting = await startMeeting()
    line.faultOf = (url) => (url.startsWith('/api/files/') ? 'lostReply' : undefined)
    await writeRecord(meeting)
    await time.pass(90 * second)
    await mendLine()
    await expectStored(meeting)
  })

  test('that stalls again and again does not hold up another record’s photo', async () => {
    await setUpPhone()
    const [first, next] = [await startMeeting(), await startMeeting()]
    line.faultOf = (url) => (url.startsWith(`/api/files/${first.photoId}?`) ? 'hang' : undefined)
    await writeRecord(first)
    await writeRecord(next)
    expect(await time.pass(5 * second, () => phone.store.outbox.length === 1)).toBe(true)
    expect(status().isRetrying).toBe(true)
    failAll()
    expect(await time.pass(10 * minute, isEmpty)).toBe(true)
    await expectStored(first, next)
  })

  test('that gets no reply holds up only its own record, and is retried', async () => {
    await setUpPhone()
    const first = await startMeeting()
    line.faultOf = (url) => (url.startsWith('/api/files/') ? 'hang' : undefined)
    await writeRecord(first)
    const next = await startMeeting()
    expect((await recorder.call(meetings.getGathering, { params: next.params })).state).toBe('IN_PROGRESS')
    await time.pass(15 * second)
    expect(status()).toMatchObject({ waiting: [{ operation: putRecord.id }], reached: true, isRetrying: true })
    await mendLine()
    await expectStored(first, next)
  })

  test('that takes 100 s to upload arrives', async () => {
    await setUpPhone()
    const meeting = await startMeeting()
    line.bytesPerSecond = photo.size / 100
    await writeRecord(meeting)
    expect(await time.pass(5 * minute, isEmpty)).toBe(true)
    await expectStored(meeting)
  })
})

test('a command that a gateway always blocks holds up only its own meeting, which still opens', async () => {
  await setUpPhone()
  let blocked: string | undefined
  line.faultOf = (url) => (url.includes('/acts/') && (blocked ??= url) === url ? 'forbiddenPage' : undefined)
  const [first, next] = [await startMeeting(), await startMeeting()]
  await time.pass(10 * second)
  expect(phone.store.outbox.map(({ params }) => params)).toEqual([first.params, first.params, first.params])
  expect(await openMeeting(first)).toMatchObject({ state: 'IN_PROGRESS' })
  await mendLine()
  await expectStored(first, next)
})

test.each([
  ['hang', 'shared.unconfirmed'],
  ['stalledBody', 'shared.unconfirmed'],
  ['htmlPage', 'shared.intercepted'],
  ['jsonPage', 'shared.intercepted'],
  ['forbiddenPage', 'shared.intercepted'],
] as const)('a write outside the outbox ends within 31 s if the line answers with %s, and can be repeated', async (fault, message) => {
  await setUpPhone()
  const input = { params: { fileId: randomUUID() }, query: { name: '界碑.jpg' }, body: photo }
  failAll(fault)
  await expect(time.waitFor(phone.app.call(putFile, input), 31 * second)).rejects.toMatchObject({ code: 'OFFLINE', message })
  expect(status()).toMatchObject({ reached: false, offsetMs: 0 })
  failAll()
  expect(await onPage(phone.app.call(putFile, input))).toMatchObject({ id: input.params.fileId })
})

test.each(faults)('after ten minutes of %s, a record with a photo leaves within 30 s of the line’s return', async (fault) => {
  await setUpPhone()
  const meeting = await startMeeting()
  failAll(fault)
  await writeRecord(meeting)
  await time.pass(10 * minute)
  expect(status()).toMatchObject({ waiting: [{ operation: putRecord.id }], reached: false, offsetMs: 0 })
  await mendLine()
  await expectStored(meeting)
})

test('the status returns to online by itself, with nothing to send', async () => {
  await setUpPhone()
  failAll('refused')
  await onPage(phone.app.call(me, {}))
  expect(status().reached).toBe(false)
  failAll()
  expect(await time.pass(31 * second, () => status().reached)).toBe(true)
})

const step = fc.oneof(
  { weight: 3, arbitrary: fc.record({ do: fc.constantFrom('start' as const, 'record' as const) }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('fail all' as const), fault: fc.constantFrom(...faults) }) },
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constant('fail some' as const),
      pattern: fc.array(fc.option(fc.constantFrom(...faults), { nil: undefined, freq: 2 }), { minLength: 3, maxLength: 7 }),
    }),
  },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('wait' as const), seconds: fc.nat(120) }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constantFrom('restart' as const, 'picture' as const, 'slow' as const) }) },
)
type Step = typeof step extends fc.Arbitrary<infer S> ? S : never

async function simulate(steps: Step[], clockError: number): Promise<void> {
  await setUpPhone(clockError)
  const all: Meeting[] = []
  for (const each of steps) {
    const unrecorded = all.find(({ photoId }) => photoId === undefined)
    if (each.do === 'record' && unrecorded !== undefined) await writeRecord(unrecorded)
    else if (each.do === 'start' || each.do === 'record') all.push(await startMeeting())
    else if (each.do === 'wait') await time.pass(each.seconds * second)
    else if (each.do === 'restart') phone.start()
    else if (each.do === 'picture') await viewCachedPicture()
    else if (each.do === 'slow') line.bytesPerSecond = 4000
    else if (each.do === 'fail some') {
      let count = 0
      line.faultOf = () => each.pattern[count++ % each.pattern.length]
    } else if (each.do === 'fail all') {
      failAll(each.fault)
      await time.pass(3 * minute)
      if (!isEmpty()) expect(!status().reached || status().isRetrying, 'the status admits that nothing is being sent').toBe(true)
    }
    await time.pass(second)
    expect(status().waiting.length, 'the status hides no command').toBeGreaterThanOrEqual(phone.store.outbox.length)
    for (const meeting of all) expect((await openMeeting(meeting)).id).toBe(meeting.params.gatheringId)
  }
  failAll()
  expect(await time.pass(10 * minute, isEmpty), 'the outbox is empty').toBe(true)
  await time.pass(minute)
  expect(status()).toMatchObject({ waiting: [], reached: true, isRetrying: false })
  await expectStored(...all)
}

const runCount = Number(process.env['HISTORIES'] ?? (process.env['SIMULATIONS'] === 'small' ? 12 : 60))
const seed = fc.readConfigureGlobal().seed ?? Math.trunc(Math.random() * 0x7fffffff)

test(`every write arrives once, in ${runCount} random runs (SEED=${seed})`, { timeout: 3_600_000 }, async () => {
  const steps = fc.array(step, { minLength: 6, maxLength: 14 })
  await fc.assert(fc.asyncProperty(steps, fc.constantFrom(0, -7 * minute, 50 * hour), simulate), {
    numRuns: runCount,
    seed,
    endOnFailure: true,
  })
})
