/**
 * `npm run bench -- rooms`: measures video rooms' CPU cost, latency and quality on a bad network. Prints Markdown in about three minutes.
 * `-- load`, `-- lines` or `-- hour` runs one part. `ENGINE=janus` uses Janus.
 */
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { appendFile, mkdtemp, rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { entryOfTape } from '#video'
import { createFrameSource, joinAsLightClient, type LightClient, streamProfiles } from '../server/test/services/lightClient.ts'
import { type VideoHarness, mediaStatsSince, readMediaStats, createVideoHarness } from '../web/e2e/video/harness.ts'
import { type NetworkConditions, Relay } from '../web/e2e/video/relay.ts'
import { cpuTimeOf } from './cpuTime.ts'
import { loadAverage, describeMachine, formatMs, formatNumber, formatTable } from './table.ts'

/** Packets per second of one stream: audio and 360p video. */
const packetsPerStream = 110
const loadSeconds = 4
const networkSeconds = 8

const percentile = (values: readonly number[], share: number) =>
  values.toSorted((a, b) => a - b)[Math.floor(share * (values.length - 1))] ?? NaN
const percent = (share: number) => `${(100 * share).toFixed(1)} %`
const sum = (values: readonly number[]) => values.reduce((all, one) => all + one, 0)

interface RoomScenario {
  rooms: number
  people: number
  /** How many participants speak continuously. Default: all. */
  speaking?: number
  watching?: number
}

async function measureScenario(
  bare: VideoHarness,
  label: string,
  { rooms, people, speaking = people, watching = 0 }: RoomScenario,
): Promise<string[]> {
  const ids = Array.from({ length: rooms }, () => randomUUID())
  const clients: LightClient[] = []
  for (const room of ids) {
    await bare.video.open(room)
    const enter = (n: number) =>
      joinAsLightClient(bare.url, bare.video.grant({ room, person: `p${n}`, name: '', mayPublish: n < people }), n >= speaking)
    // Clients that cannot join an overloaded machine show up as missing pairs.
    const tried = await Promise.allSettled(Array.from({ length: people + watching }, (_, n) => enter(n)))
    clients.push(...tried.flatMap((one) => (one.status === 'fulfilled' ? one.value : [])))
  }
  const pairs = rooms * people * (people - 1 + watching)
  const flowing = () => sum(clients.map(({ received }) => [...received.values()].filter(({ picture }) => picture > 0).length))
  for (let waited = 0; flowing() < pairs && waited < 80; waited++) await pause(100)
  await pause(1000)
  const pid = bare.janus?.pid() ?? bare.video.pid ?? 0
  const read = () => ({
    at: performance.now(),
    processor: cpuTimeOf(pid),
    packets: sum(clients.flatMap(({ received }) => [...received.values()].map(({ sound, picture }) => sound + picture))),
  })
  const before = read()
  await pause(1000 * loadSeconds)
  const after = read()
  const [packets, processor, time] = [after.packets - before.packets, after.processor - before.processor, after.at - before.at]
  const delays = clients.flatMap((client) => client.delays.filter(Number.isFinite))
  const kilobytes = Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1])
  const row = [
    label,
    `${flowing()} of ${pairs}`,
    formatNumber((1000 * packets) / time),
    (processor / time).toFixed(2),
    `${((1000 * processor) / packets).toFixed(1)} µs`,
    formatNumber((1000 * packets) / processor / packetsPerStream),
    `${formatMs(percentile(delays, 0.5))}, ${formatMs(percentile(delays, 0.99))}`,
    `${formatNumber(kilobytes / 1024)} MB`,
    loadAverage(),
  ]
  await Promise.all(ids.map((room) => bare.video.close(room)))
  await Promise.all(clients.map(({ ended }) => ended))
  return row
}

async function measureLoad(bare: VideoHarness): Promise<void> {
  const rows = [
    await measureScenario(bare, 'a room of 5', { rooms: 1, people: 5 }),
    await measureScenario(bare, 'a room of 12, all speaking', { rooms: 1, people: 12 }),
    await measureScenario(bare, 'a room of 30, 3 speaking', { rooms: 1, people: 30, speaking: 3 }),
    await measureScenario(bare, 'a room of 4, 60 watching', { rooms: 1, people: 4, watching: 60 }),
    await measureScenario(bare, '6 rooms of 5', { rooms: 6, people: 5 }),
    await measureScenario(bare, '16 rooms of 5', { rooms: 16, people: 5 }),
    await measureScenario(bare, '24 rooms of 5', { rooms: 24, people: 5 }),
    await measureScenario(bare, '3 rooms of 30, 3 speaking in each', { rooms: 3, people: 30, speaking: 3 }),
    await measureScenario(bare, 'a room of 4, 150 watching', { rooms: 1, people: 4, watching: 150 }),
  ]
  const head = ['who', 'pairs', 'packets a second', 'cores', 'a packet', 'streams a core', 'delay p50, p99', 'memory', 'load average']
  console.log(`\n${formatTable(head, rows)}`)
}

/** Participant `a` has the bad connection, and `b` a good one. */
async function measureBadNetwork(bare: VideoHarness): Promise<void> {
  const [room, relay] = [randomUUID(), new Relay()]
  await bare.video.open(room)
  await bare.video.record(room, ['a'])
  const device = await bare.device()
  const [a, b] = await Promise.all([bare.enter(device, room, 'a', { relay }), bare.enter(device, room, 'b')])
  while (((await readMediaStats(b))['a']?.frames ?? 0) < 30) await pause(200)
  const rows: string[][] = []

  async function measureWith(label: string, conditions: NetworkConditions, settlingSeconds: number): Promise<void> {
    relay.conditions = { delay: 20, ...conditions }
    await pause(1000 * settlingSeconds)
    const [ofB, ofA] = await Promise.all([readMediaStats(b), readMediaStats(a)])
    await pause(1000 * networkSeconds)
    const received = await Promise.all([mediaStatsSince(b, 'a', ofB), mediaStatsSince(a, 'b', ofA)])
    const cells = received.flatMap(({ concealed, samples, frames, width }) => [
      percent(concealed / samples),
      frames <= 0 ? 'none' : `${formatNumber(frames / networkSeconds)} fps, ${width} wide`,
    ])
    rows.push([label, ...cells, await a.evaluate(() => window.bare.room.view().line), loadAverage()])
  }

  await Promise.all([a, b].map((page) => page.evaluate(() => window.bare.showSnow())))
  await measureWith('good', {}, 1)
  await measureWith('300 kbit/s up', { up: 300_000 }, 4)
  await measureWith('5 % loss', { loss: 0.05 }, 2)
  await measureWith('20 % loss', { loss: 0.2 }, 2)
  await measureWith('90 kbit/s both ways', { up: 90_000, down: 90_000 }, 10)
  console.log(
    `\n${formatTable(['line', 'up: concealed audio', 'up: picture', 'down: concealed audio', 'down: picture', 'displayed status', 'load average'], rows)}`,
  )

  const endedAt = performance.now()
  const eventCount = bare.events.length
  await bare.video.close(room)
  const part = () => bare.events.slice(eventCount).find((event) => event.type === 'recorded')
  while (part() === undefined) await pause(10)
  const ready = performance.now() - endedAt
  const { seconds } = await b.evaluate((name) => window.bare.play(name), basename(part()?.path ?? ''))
  console.log(`\nFrom “end” to a recording of ${formatNumber(seconds)} s that plays: ${formatMs(ready)}.`)
  await Promise.all([a.close(), b.close()])
  relay.close()

  await bare.video.open(room)
  const [publisher, viewer] = await Promise.all([bare.enter(device, room, 'c'), bare.enter(device, room, 'd', { watches: true })])
  await publisher.evaluate(() => window.bare.showClock())
  while (((await readMediaStats(viewer))['c']?.frames ?? 0) < 30) await pause(200)
  const delays = await viewer.evaluate(() => window.bare.delaysOf('c', 60))
  console.log(
    `Camera-to-screen latency without network delay: p50 ${formatMs(percentile(delays, 0.5))}, p95 ${formatMs(percentile(delays, 0.95))}.`,
  )
  await device.close()
}

async function measureHourRecording(): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-hour-'))
  const [tape, path] = [join(folder, 'tape'), join(folder, 'webm')]
  const [sound, large] = [createFrameSource(streamProfiles[0], 1), createFrameSource(streamProfiles[1], 2)]
  for (let minute = 0; minute < 60; minute++) {
    const entries: Buffer[] = []
    for (let at = minute * 60_000; at < (minute + 1) * 60_000; at += 20) {
      entries.push(...sound(at).map((packet) => entryOfTape({ kind: 'sound', at, packet })))
      if (at % 200 < 60) entries.push(...large(at).map((packet) => entryOfTape({ kind: 'large', at, packet })))
      if (at % 500 === 0) entries.push(entryOfTape({ kind: 'time', at, packet: Buffer.alloc(0) }))
    }
    await appendFile(tape, Buffer.concat(entries))
  }
  const began = performance.now()
  await once(new Worker(new URL('../server/video/media/webm.ts', import.meta.url), { workerData: { tape, path } }), 'message')
  const seconds = ((performance.now() - began) / 1000).toFixed(1)
  console.log(`\nAn hour of one person, ${formatNumber((await stat(path)).size / 1e6)} MB, is written in ${seconds} s.`)
  await rm(folder, { recursive: true })
}

const isSelected = (part: string) => (process.argv[2] ?? part) === part
console.log(`${describeMachine()}; ${process.env['ENGINE'] ?? 'built-in'} engine`)
const bare = await createVideoHarness()
try {
  if (isSelected('lines')) await measureBadNetwork(bare)
  if (isSelected('load')) await measureLoad(bare)
  if (isSelected('hour')) await measureHourRecording()
} finally {
  await bare.close()
}
// The light clients' threads would keep the process alive.
process.exit()
