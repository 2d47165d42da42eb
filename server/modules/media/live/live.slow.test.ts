/** Announcements and audience, and the signal from a browser or from FFmpeg as an RTMP encoder. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { connect } from 'node:net'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import * as api from '#contract/media/live'
import { getPlayback } from '#contract/media/playback'
import type { BodyIn } from '#contract/operation'
import { putFile } from '#contract/portal/files'
import { listNotifications } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import { hasFfmpeg } from '#modules/media/library'
import { setClock } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import sharp from 'sharp'
import { runJobToEnd, runQueuedJobs } from '../../../test/harness/passTime.ts'

let testApp: TestApp
let organiser: Person, superior: Person, member: Person, outsider: Person
const senders: ChildProcess[] = []

beforeAll(async () => {
  testApp = await createTestApp(undefined, { rtmp: { host: '127.0.0.1', port: 0 } })
  await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
  organiser = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  superior = await testApp.signIn('ORG_DEPARTMENT', '省委')
  member = await testApp.signIn('MEMBER', '甲村党支部', { memberId: randomUUID() })
  outsider = await testApp.signIn('MEMBER', '丙村党支部', { memberId: randomUUID() })
})
afterEach(() => senders.splice(0).forEach((sender) => sender.kill('SIGKILL')))
afterAll(() => testApp.close())

type Params = { organisationId: string; broadcastId: string }
type Input = BodyIn<typeof api.putBroadcast>

const inMinutes = (minutes: number) => new Date(Date.now() + minutes * 60_000).toISOString()
const newParams = (): Params => ({ organisationId: testApp.node('甲县委').id, broadcastId: randomUUID() })
const inputWith = (changes: Partial<Input>): Input => ({
  title: '专题党课',
  speaker: '陈老师',
  audience: 'MEMBERS',
  startsAt: inMinutes(0),
  endsAt: inMinutes(60),
  ...changes,
})

async function announce(changes: Partial<Input> = {}): Promise<Params> {
  const params = newParams()
  await organiser.call(api.putBroadcast, { params, body: inputWith(changes) })
  return params
}

const view = ({ broadcastId }: Params, person = organiser) => person.call(api.getBroadcast, { params: { broadcastId } })
const askPlaylist = ({ broadcastId }: Params, person = member) =>
  person.ask(api.getLivePlaylist, { params: { broadcastId, name: 'low.m3u8' } })
const playlistOf = async (params: Params, person = member) => String((await askPlaylist(params, person)).body)
const askSegment = ({ broadcastId }: Params, person: Person) =>
  person.ask(api.getLiveSegment, { params: { broadcastId, name: 'low-0.ts' } })

describe('an announcement', () => {
  test('reaches the members below, is replaced by its cancellation, and is hidden from others @main', async () => {
    const params = await announce({ title: '冬训第一课' })
    async function titlesOf(person: Person): Promise<string[]> {
      await runQueuedJobs(testApp.app, 'live.notifyMembers')
      return (await person.call(listNotifications)).items.map(({ title }) => title.zh)
    }
    const listedFor = async (person: Person) => (await person.call(api.listBroadcasts, { query: { q: '冬训' } })).items.length
    expect([await titlesOf(member), await titlesOf(outsider)]).toEqual([['直播预告：冬训第一课'], []])
    const clerk = await testApp.signIn('CASE_OFFICER', '甲镇党委')
    expect(await Promise.all([member, superior, outsider, clerk, testApp.stranger].map(listedFor))).toEqual([1, 1, 0, 0, 0])
    expect((await view(params, member)).control).toBeNull()

    expect((await organiser.call(api.endBroadcast, { params, body: {} })).state).toBe('CANCELLED')
    expect(await titlesOf(member)).toEqual(['直播已取消：冬训第一课'])
    expect(await listedFor(member)).toBe(0)
  })

  test('gives the organiser a task only from the planned day on', async () => {
    const today = await announce()
    const later = await announce({ startsAt: inMinutes(3000), endsAt: inMinutes(3060) })
    const keys = (await organiser.call(listMyTasks)).items.map(({ key }) => key)
    expect(keys).toContain(`live ${today.broadcastId}`)
    expect(keys).not.toContain(`live ${later.broadcastId}`)
  })

  test.each([
    ['body.endsAt', () => ({ endsAt: inMinutes(-1) })],
    ['body.endsAt', () => ({ endsAt: inMinutes(400) })],
    ['body.endsAt', () => ({ startsAt: inMinutes(-90), endsAt: inMinutes(-30) })],
    ['body.standbyFileId', () => ({ standbyFileId: randomUUID() })],
  ])('is refused with a wrong %s', async (path, changes) => {
    expect((await organiser.refusal(api.putBroadcast, { params: newParams(), body: inputWith(changes()) })).fields).toMatchObject([
      { path },
    ])
  })

  test('shows its stand-by picture only to the audience', async () => {
    const fileId = randomUUID()
    const body = await sharp({ create: { width: 32, height: 18, channels: 3, background: 'red' } })
      .png()
      .toBuffer()
    await organiser.call(putFile, { params: { fileId }, query: { name: '垫片.png' }, body })
    const params = { broadcastId: (await announce({ standbyFileId: fileId })).broadcastId, fileId }
    expect((await member.ask(api.getStandbyPicture, { params })).status).toBe(200)
    expect((await outsider.ask(api.getStandbyPicture, { params })).status).toBe(404)
  })
})

const testPattern = (size: string, seconds: number) => `-f lavfi -i testsrc=s=${size}:r=15:d=${seconds} -f lavfi -i sine=d=${seconds}`
const makeWebm = (size: string, seconds: number, options = ''): Buffer =>
  execFileSync('ffmpeg', `-v error ${testPattern(size, seconds)} -c:v libvpx -deadline realtime ${options} -f webm -`.split(/ +/))

const sendChunk = (params: Params, sourceId: string, sequence: number, body: Buffer, person = organiser) =>
  person.ask(api.putLiveChunk, { params: { ...params, sourceId }, query: { sequence }, body })

/** Sends five seconds and waits for the first segment. */
async function goLive(params: Params, sourceId = randomUUID()): Promise<void> {
  await sendChunk(params, sourceId, 0, makeWebm('160x90', 5))
  await expect.poll(async () => (await view(params)).hlsUrl).not.toBeNull()
}

describe.skipIf(!hasFfmpeg())('a signal from a browser', () => {
  test('survives repeated chunks and a reconnection, and all parts become one replay for the same audience', async () => {
    const [params, sourceId, webm] = [await announce(), randomUUID(), makeWebm('161x121', 4)]
    await sendChunk(params, sourceId, 0, webm.subarray(0, 9000))
    expect((await sendChunk(params, sourceId, 2, webm)).body).toMatchObject({ code: 'SOURCE_CLOSED' })
    for (let n = 0; n < 2; n += 1) expect((await sendChunk(params, sourceId, 1, webm.subarray(9000))).status).toBe(200)
    expect((await sendChunk(params, randomUUID(), 0, webm)).body).toMatchObject({ code: 'WRONG_STATE' })
    await sendChunk(params, sourceId, 0, makeWebm('320x180', 2))
    expect(await organiser.call(api.endBroadcast, { params, body: {} })).toMatchObject({ state: 'ENDED', hlsUrl: null, hasReplay: true })

    expect(await playlistOf(params)).toMatch(/low-1\.ts\?device=.*\n#EXT-X-DISCONTINUITY\n.*\n.*low-2\.ts[^]*#EXT-X-ENDLIST/)
    const segment = (await askSegment(params, member)).body as Buffer
    expect(String(spawnSync('ffmpeg', '-v error -i - -f null -'.split(' '), { input: segment }).stderr)).toBe('')
    for (const person of [outsider, testApp.stranger])
      expect([(await askPlaylist(params, person)).status, (await askSegment(params, person)).status]).toEqual([404, 404])

    await runQueuedJobs(testApp.app, 'live.importRecording')
    await runQueuedJobs(testApp.app, 'library.transcode')
    const replay = { params: { assetId: (await view(params, member)).replayAssetId ?? '' } }
    expect((await member.call(getPlayback, replay)).durationSeconds).toBeCloseTo(6.2, 0)
    expect((await outsider.ask(getPlayback, replay)).status).toBe(404)
    await organiser.call(api.putReplay, { params, body: { isShown: false } })
    expect((await member.ask(getPlayback, replay)).status).toBe(404)
    await organiser.call(api.putReplay, { params, body: { isShown: true } })
    expect((await member.ask(getPlayback, replay)).status).toBe(200)
  })

  test('is cut off by a superior at once, without a replay', async () => {
    const params = await announce({ audience: 'PUBLIC' })
    await goLive(params)
    expect((await askSegment(params, testApp.stranger)).status).toBe(200)
    await superior.call(api.cutOffBroadcast, { params, body: { reason: '内容有误' } })
    expect((await askSegment(params, testApp.stranger)).status).toBe(404)
    await runQueuedJobs(testApp.app, 'live.importRecording')
    expect(await view(params)).toMatchObject({ state: 'CUT_OFF', hlsUrl: null, replayAssetId: null, control: { cutOffReason: '内容有误' } })
    expect((await organiser.refusal(api.putReplay, { params, body: { isShown: true } })).code).toBe('WRONG_STATE')
    expect((await sendChunk(params, randomUUID(), 0, makeWebm('160x90', 1))).body).toMatchObject({ code: 'WRONG_STATE' })
  })

  test('is refused if it is too early or not WebM, and reported if it has no sound', async () => {
    const [params, silent] = [await announce(), makeWebm('160x90', 3, '-an')]
    const early = await announce({ startsAt: inMinutes(120), endsAt: inMinutes(180) })
    expect((await sendChunk(early, randomUUID(), 0, silent)).body).toMatchObject({ code: 'WRONG_STATE' })
    expect((await sendChunk(params, randomUUID(), 0, Buffer.from('#EXTM3U\n'))).body).toMatchObject({ code: 'INVALID' })
    await sendChunk(params, randomUUID(), 0, silent)
    await expect.poll(() => view(params)).toMatchObject({ state: 'SCHEDULED', control: { hasSourceFailed: true } })
  })

  test('continues in a new process after a restart, with the earlier segments', async () => {
    const [params, sourceId] = [await announce(), randomUUID()]
    const first = await testApp.openBeside(testApp.dataDir)
    await first.http.listen({ port: 0, host: '127.0.0.1' })
    await sendChunk(params, sourceId, 0, makeWebm('160x90', 5), organiser.on(first.http))
    await expect.poll(() => playlistOf(params)).toContain('low-1.ts')
    await first.close()
    expect((await sendChunk(params, sourceId, 1, Buffer.alloc(1))).body).toMatchObject({ code: 'SOURCE_CLOSED' })
    await sendChunk(params, sourceId, 0, makeWebm('160x90', 2))
    await organiser.call(api.endBroadcast, { params, body: {} })
    expect(await playlistOf(params)).toMatch(/low-0\.ts[^]*DISCONTINUITY\n.*\n.*low-2\.ts/)
  })

  test('is refused while four other broadcasts are being sent', async () => {
    const [all, header] = [await Promise.all([1, 2, 3, 4, 5].map(() => announce())), makeWebm('160x90', 1).subarray(0, 100)]
    const statuses: unknown[] = []
    for (const params of all) statuses.push((await sendChunk(params, randomUUID(), 0, header)).status)
    expect(statuses).toEqual([200, 200, 200, 200, 409])
    await Promise.all(all.map((params) => organiser.call(api.endBroadcast, { params, body: {} })))
  })
})

describe.skipIf(!hasFfmpeg())('the RTMP listener', () => {
  const renewKey = (params: Params) => organiser.call(api.renewStreamKey, { params, body: {} })
  const portOf = (serverUrl: string) => Number(new URL(serverUrl).port)

  /** Publishes with FFmpeg. @returns its messages, once it has ended */
  async function publish({ serverUrl, streamKey }: { serverUrl: string; streamKey: string }, seconds: number, pace = ''): Promise<string> {
    const output = `-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac -f flv rtmp://127.0.0.1:${portOf(serverUrl)}/live/${streamKey}`
    const sender = spawn('ffmpeg', `-v error ${pace} ${testPattern('160x90', seconds)} ${output}`.split(/ +/))
    senders.push(sender)
    return (await sender.stderr.toArray()).join('')
  }

  test('accepts the current key, continues after a reconnection, and disconnects a replaced key', async () => {
    const params = await announce()
    const key = await renewKey(params)
    expect(await publish({ ...key, streamKey: 'wrong' }, 2)).toContain('Wrong stream key')
    expect((await view(params)).state).toBe('SCHEDULED')

    expect(await publish(key, 4)).toBe('')
    await expect.poll(() => playlistOf(params)).toContain('low-1.ts')
    const reconnected = publish(key, 600, '-re')
    await expect.poll(() => playlistOf(params)).toContain('#EXT-X-DISCONTINUITY\n')

    await renewKey(params)
    expect(await reconnected).not.toBe('')
    expect(await publish(key, 2)).toContain('Wrong stream key')
  })

  test.each([
    ['an endless stream of other bytes', Buffer.alloc(40_000, 'GET / HTTP/1.1\r\n')],
    ['a huge message before the key', Buffer.concat([Buffer.alloc(3073, 3), Buffer.from('03000000ffffff140000000000', 'hex')])],
    ['a malformed command', Buffer.concat([Buffer.alloc(3073, 3), Buffer.from('0300000000000514000000000affffffff', 'hex')])],
  ])('closes a connection that sends %s', async (_name, bytes) => {
    const socket = connect(portOf((await renewKey(await announce())).serverUrl), '127.0.0.1').resume()
    const startedAt = performance.now()
    socket.write(bytes)
    // A reset also counts as closed.
    await once(socket, 'close').catch(() => {})
    expect(performance.now() - startedAt).toBeLessThan(9000)
  })
})

test.skipIf(!hasFfmpeg())('a forgotten broadcast shows the stand-by picture, ends by itself, and its segments are deleted', async () => {
  const [params, unstarted] = [await announce(), await announce()]
  await goLive(params)
  await expect.poll(() => playlistOf(params)).toContain('low-1.ts')
  setClock(inMinutes(1))
  expect(await view(params)).toMatchObject({ state: 'LIVE', hlsUrl: null })
  setClock(inMinutes(31))
  await runJobToEnd(testApp.app, 'live.cleanUp')
  expect([(await view(params)).state, (await view(unstarted)).state]).toEqual(['ENDED', 'SCHEDULED'])
  await runQueuedJobs(testApp.app, 'live.importRecording')
  setClock(inMinutes(180))
  await runJobToEnd(testApp.app, 'live.cleanUp')
  expect((await view(unstarted)).state).toBe('CANCELLED')
  expect(await testApp.app.services.files.disk.list('live')).toEqual([])
})
