import { once } from 'node:events'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { BufferSource, EncodedPacketSink, Input, WEBM } from 'mediabunny'
import { expect, onTestFinished, test } from 'vitest'
import { createFrameSource, streamProfiles } from '../../test/services/lightClient.ts'
import { encodeTapeEntry, type TapeEntry } from './recording.ts'

test('reorders late packets, and keeps timestamps correct after a one-minute gap', async () => {
  const [sound, large] = [createFrameSource(streamProfiles[0], 1), createFrameSource(streamProfiles[1], 2)]
  const entries: TapeEntry[] = []
  // The RTP timestamp wraps around in the third second.
  const clock = (at: number, ticks: number) => at - 2500 + 2 ** 32 / ticks
  for (let at = 0; at <= 70_000; at += 20) {
    if (at % 500 === 0) entries.push({ kind: 'time', at, packet: Buffer.alloc(0) })
    if (at >= 5000 && at < 65_000) continue
    entries.push(...sound(clock(at, 48)).map((packet) => ({ kind: 'sound' as const, at, packet })))
    if (at % 1000 !== 0) continue
    // Each frame's second packet arrives late, and for one frame it never arrives.
    const packets = large(clock(at, 90)).map((packet, i) => ({ kind: 'large' as const, at: at + (i === 1 ? 300 : 0), packet }))
    entries.push(...packets.filter((_, i) => at !== 3000 || i !== 1))
  }
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-tape-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const [tape, path] = [join(folder, 'tape'), join(folder, 'webm')]
  // Truncate the last entry, which leaves the last frame incomplete.
  await writeFile(tape, Buffer.concat(entries.toSorted((a, b) => a.at - b.at).map(encodeTapeEntry)).subarray(0, -5))
  await once(new Worker(new URL('webm.ts', import.meta.url), { workerData: { tape, path }, execArgv: [] }), 'message')

  const tracks = await new Input({ source: new BufferSource(await readFile(path)), formats: [WEBM] }).getTracks()
  const times: Record<string, number[]> = { audio: [], video: [] }
  for (const track of tracks)
    for await (const { timestamp, byteLength } of new EncodedPacketSink(track).packets())
      if (byteLength > 3) times[track.type]?.push(timestamp)
  expect(times['video']).toEqual([0, 1, 2, 4, 65, 66, 67, 68, 69])
  expect(times['audio']).toHaveLength(501)
  expect(times['audio']?.[250]).toBeCloseTo(65, 1)
})
