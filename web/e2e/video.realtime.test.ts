/** The life cycle of one video room, in Chromium with fake devices. `npm run test:janus` runs the same tests against a real Janus. */
import { spawnSync } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { basename } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { setClock } from '#platform/clock'
import { resetClock } from '../../server/test/harness/testClock.ts'
import { type Coturn, hasCoturn, startCoturn } from './video/coturn.ts'
import { type VideoHarness, mediaStatsSince, readMediaStats, createVideoHarness } from './video/harness.ts'
import { Relay } from './video/relay.ts'

const room = 'room'
const relay = new Relay()
let harness: VideoHarness
let secondBrowser: Browser
/** `a` connects through a relay that can degrade the network. `c` has its own browser. `w` only watches. */
let [a, b, c, w] = [] as unknown as [Page, Page, Page, Page]

beforeAll(async () => {
  harness = await createVideoHarness()
  await harness.video.open(room)
  const first = await harness.device()
  secondBrowser = await harness.device()
  ;[a, b, c, w] = await Promise.all([
    harness.enter(first, room, 'a', { relay }),
    harness.enter(first, room, 'b'),
    harness.enter(secondBrowser, room, 'c'),
    harness.enter(first, room, 'w', { watches: true }),
  ])
})
afterAll(async () => {
  await harness.close()
  relay.close()
})

const participantKeys = (page: Page) =>
  page.evaluate(() =>
    window.bare.room
      .view()
      .people.map(({ key }) => key)
      .sort(),
  )
const stateOf = (page: Page) => page.evaluate(() => window.bare.room.view().state)

/** Waits until the page receives new video frames and audio packets from each of these participants. */
async function waitForMedia(page: Page, keys: string[]): Promise<void> {
  let before = await readMediaStats(page)
  const rising = async () => {
    const received = await Promise.all(keys.map((key) => mediaStatsSince(page, key, before)))
    // Counters restart on a new connection.
    if (received.some(({ frames, packets }) => frames < 0 || packets < 0)) before = await readMediaStats(page)
    return keys.filter((_, i) => (received[i]?.frames ?? 0) >= 5 && (received[i]?.packets ?? 0) >= 15)
  }
  await expect.poll(rising, { interval: 200 }).toEqual(keys)
}

test('every participant and the watcher receive audio and video from all publishers', async () => {
  await Promise.all([
    waitForMedia(a, ['b', 'c']),
    waitForMedia(b, ['a', 'c']),
    waitForMedia(c, ['a', 'b']),
    waitForMedia(w, ['a', 'b', 'c']),
  ])
  expect(await Promise.all([a, b, c, w].map(stateOf))).toEqual(['connected', 'connected', 'connected', 'connected'])
})

test('a raised hand and a chat message reach the others, and a document replaces the camera at either size', async () => {
  await w.evaluate(() => {
    window.bare.room.setSigns({ hand: true })
    window.bare.room.say('听得见')
  })
  await expect.poll(() => b.evaluate(() => window.bare.messages)).toEqual([{ from: 'w', data: '听得见' }])
  await expect.poll(() => b.evaluate(() => window.bare.room.view().people.find(({ key }) => key === 'w')?.signs)).toEqual({ hand: true })

  await c.evaluate(() => window.bare.draw('#00f'))
  const seen = async () => ({
    width: (await readMediaStats(w))['c']?.width,
    isBlue: await w.evaluate(() => (window.bare.colourOf('c')[2] ?? 0) > 200),
  })
  await expect.poll(seen).toEqual({ width: 800, isBlue: true })
  await w.evaluate(() => window.bare.room.enlarge(['a']))
  await expect.poll(seen).toEqual({ width: 240, isBlue: true })
  await c.evaluate(() => window.bare.room.setPicture(window.bare.camera('environment')))
  await expect.poll(seen).toMatchObject({ isBlue: false })
})

test('a lost participant is removed within five seconds, and a suspended browser rejoins automatically', async () => {
  /** Uses the page's clock, so that delays in the test process do not count. */
  const goneAt = (key: string) =>
    b.evaluateHandle((gone) => {
      const { room: here } = window.bare
      return {
        at: new Promise<number>((done) => here.subscribe(() => here.view().people.some((one) => one.key === gone) || done(Date.now()))),
      }
    }, key)
  const now = () => performance.timeOrigin + performance.now()

  const closing = await goneAt('w')
  await w.close()
  const closedAt = now()
  expect((await closing.evaluate(({ at }) => at)) - closedAt).toBeLessThanOrEqual(5000)

  const { processInfo } = await (await secondBrowser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo')
  await waitForMedia(b, ['c'])
  const freezing = await goneAt('c')
  try {
    for (const { id } of processInfo) process.kill(id, 'SIGSTOP')
    const frozenAt = now()
    expect((await freezing.evaluate(({ at }) => at)) - frozenAt).toBeLessThanOrEqual(5000)
  } finally {
    for (const { id } of processInfo) process.kill(id, 'SIGCONT')
  }
  expect(harness.events.findLast(({ person }) => person === 'c')).toMatchObject({ type: 'left', why: 'lost' })
  await waitForMedia(b, ['c'])

  await harness.video.throwOut(room, 'c')
  await expect.poll(() => c.evaluate(() => window.bare.room.view().ending)).toBe('thrownOut')
  await secondBrowser.close()
  await expect.poll(() => participantKeys(b)).toEqual(['a', 'b'])
})

test('after the media process is killed, the room recovers without duplicate participants', async () => {
  await harness.video.record(room, ['a'])
  const before = await readMediaStats(b)
  await expect.poll(async () => (await mediaStatsSince(b, 'a', before)).packets).toBeGreaterThan(150)
  const eventCount = harness.events.length
  await harness.killMedia()
  const since = (type: string) => new Set(harness.events.slice(eventCount).flatMap((event) => (event.type === type ? event.person : [])))
  await expect.poll(() => [since('left').size, since('joined').size, since('recorded').size]).toEqual([2, 2, 1])
  await Promise.all([waitForMedia(a, ['b']), waitForMedia(b, ['a'])])
  expect((await harness.video.list())[0]?.present.map(({ person }) => person).sort()).toEqual(['a', 'b'])
})

/**
 * Waits for this many audio packets.
 * @returns the share that was lost. Late packets are not counted, because they depend on machine load (bench/rooms.ts).
 */
async function measureAudioLoss(page: Page, key: string, packets: number): Promise<number> {
  const before = await readMediaStats(page)
  await expect.poll(async () => (await mediaStatsSince(page, key, before)).packets, { interval: 200 }).toBeGreaterThan(packets)
  const received = await mediaStatsSince(page, key, before)
  return received.lost / (received.packets + received.lost)
}

test('a 300 kbit/s uplink carries audio and video', async () => {
  relay.conditions = { up: 300_000, delay: 20 }
  await a.evaluate(() => window.bare.showSnow())
  await measureAudioLoss(b, 'a', 100)
  // The browser estimates the bandwidth and stays within it.
  const threeSeconds = async () => {
    const [before, { dropped }] = [await readMediaStats(b), relay.counts.up]
    const lost = await measureAudioLoss(b, 'a', 150)
    return {
      isHeard: lost < 0.02,
      isSeen: (await mediaStatsSince(b, 'a', before)).frames >= 10,
      fits: relay.counts.up.dropped - dropped < 3,
    }
  }
  await expect.poll(threeSeconds).toEqual({ isHeard: true, isSeen: true, fits: true })
  await a.evaluate(() => window.bare.room.setPicture(window.bare.camera()))
})

test('audio survives 20% packet loss in both directions', async () => {
  relay.conditions = { loss: 0.2, delay: 20 }
  const dropped = () => Math.min(relay.counts.up.dropped, relay.counts.down.dropped)
  const before = dropped()
  const lost = await Promise.all([measureAudioLoss(b, 'a', 250), measureAudioLoss(a, 'b', 250)])
  relay.conditions = {}
  expect(dropped() - before).toBeGreaterThan(30)
  // Janus requests a packet at most twice, which leaves about 3% loss.
  expect(Math.max(...lost)).toBeLessThan(0.1)
})

test('recordings play at full length after a crash and over a poor connection', async () => {
  await harness.video.close(room)
  await expect.poll(() => Promise.all([a, b].map(stateOf))).toEqual(['ended', 'ended'])
  const ofA = (type: string) => harness.events.filter((event) => event.type === type && 'person' in event && event.person === 'a').length
  // The page may see the room end before the server does.
  await expect.poll(() => ofA('joined') - ofA('left')).toBe(0)
  const stays = harness.events.flatMap((event) => (event.type === 'left' && event.person === 'a' ? event : []))
  const parts = () => harness.events.flatMap((event) => (event.type === 'recorded' ? event : []))
  await expect.poll(() => parts().some(({ startedAt }) => startedAt >= (stays.at(-1)?.joinedAt ?? Infinity))).toBe(true)
  expect(new Set(parts().map(({ person }) => person))).toEqual(new Set(['a']))
  expect(parts().length).toBeGreaterThanOrEqual(2)
  for (const { path, startedAt, seconds } of parts()) {
    const ran = ((stays.find(({ at }) => at >= startedAt)?.at.getTime() ?? NaN) - startedAt.getTime()) / 1000
    const played = await b.evaluate((name) => window.bare.play(name), basename(path))
    expect(Math.abs(played.seconds - ran)).toBeLessThan(2)
    expect(played.seconds).toBeCloseTo(seconds, 0)
    // On a busy machine, an extra disconnect can leave a part too short to contain a frame.
    if (seconds > 3) expect(Math.min(played.frames, played.soundBytes)).toBeGreaterThan(0)
    // Decode every frame if ffprobe is installed.
    const probed = spawnSync('ffprobe', ['-v', 'error', '-count_frames', '-show_streams', path], { encoding: 'utf8' })
    if (probed.error === undefined) expect([probed.status, probed.stderr]).toEqual([0, ''])
  }
})

/** With this flag Chromium sends no UDP. */
const withoutUdp = ['--force-webrtc-ip-handling-policy=disable_non_proxied_udp']
const hasNoMedia = (page: Page) => page.evaluate(() => window.bare.room.view().hasNoMedia)

test('where UDP is blocked from the start or later, both sides are told and the person is not present', async () => {
  const id = 'blocked'
  await harness.video.open(id)
  const [open, closed] = await Promise.all([harness.device(), harness.device(undefined, withoutUdp)])
  const [host, later, never, watcher] = await Promise.all([
    harness.enter(open, id, 'host'),
    harness.enter(open, id, 'later', { relay }),
    harness.enter(closed, id, 'never'),
    harness.enter(closed, id, 'watcher', { watches: true }),
  ])
  const present = async () =>
    (await harness.video.list())
      .flatMap((one) => (one.room === id ? one.present.map(({ person }) => person) : []))
      .filter((person) => person !== 'watcher')
      .sort()
  const reported = () =>
    host.evaluate(() =>
      window.bare.room
        .view()
        .withoutMedia.map(({ key }) => key)
        .sort(),
    )
  await waitForMedia(host, ['later'])
  expect(await present()).toEqual(['host', 'later'])
  expect(await participantKeys(host)).not.toContain('never')

  relay.conditions = { loss: 1 }
  await expect.poll(reported).toEqual(['later', 'never', 'watcher'])
  await expect.poll(present).toEqual(['host'])
  expect(await Promise.all([host, later, never, watcher].map(hasNoMedia))).toEqual([false, true, true, true])

  relay.conditions = {}
  await never.evaluate(() => window.bare.room.leave())
  await expect.poll(reported).toEqual(['watcher'])
  expect([await present(), await hasNoMedia(later)]).toEqual([['host', 'later'], false])
  expect(harness.events.filter(({ person }) => person === 'never')).toEqual([])
  await Promise.all([open.close(), closed.close()])
})

// Janus offers no loopback address, which is the only one that this relay may reach.
describe.skipIf(!hasCoturn || process.env['ENGINE'] === 'janus')('coturn with the shipped configuration (needs turnserver)', () => {
  let coturn: Coturn
  beforeAll(async () => void (coturn = await startCoturn()))
  afterAll(() => coturn.stop())

  test('carries audio and video both ways over TCP for a browser without UDP', async () => {
    // coturn checks the expiry of credentials by the real time.
    setClock(0)
    onTestFinished(resetClock)
    const relayed = await createVideoHarness({ relay: coturn.relay, address: '127.0.0.1' })
    onTestFinished(() => relayed.close())
    await relayed.video.open(room)
    const device = await relayed.device(undefined, withoutUdp)
    const [one, other] = await Promise.all([relayed.enter(device, room, 'one'), relayed.enter(device, room, 'other')])
    await Promise.all([waitForMedia(one, ['other']), waitForMedia(other, ['one'])])
    expect(await Promise.all([one, other].map(hasNoMedia))).toEqual([false, false])
  })

  test('refuses a client without valid credentials, and every peer but the media server', async () => {
    const [allowed, foreign] = [createSocket('udp4').bind(0, '127.0.0.1'), createSocket('udp4').bind(0, '127.0.0.2')]
    onTestFinished(() => [allowed, foreign].forEach((socket) => socket.close()))
    await Promise.all([allowed, foreign].map((socket) => once(socket, 'listening')))
    const outputs = await Promise.all([
      coturn.send(allowed.address(), undefined),
      coturn.send(allowed.address(), 'not the secret of the platform'),
      coturn.send(foreign.address(), coturn.relay.secret),
    ])
    const noAllocation = expect.stringContaining('Cannot complete Allocation')
    expect(outputs).toEqual([noAllocation, noAllocation, expect.stringContaining('error 403')])
  })
})
