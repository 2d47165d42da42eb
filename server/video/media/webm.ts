/** A worker thread that converts a tape to WebM without re-encoding. It reorders packets and fills audio gaps with silence. */
import { parentPort, workerData } from 'node:worker_threads'
import { EncodedAudioPacketSource, EncodedPacket, EncodedVideoPacketSource, FilePathTarget, Output, WebMOutputFormat } from 'mediabunny'
import { payloadOf, readVp8, unwrapSequence } from './rtp.ts'
import { readTape } from './recording.ts'

export interface WebmResult {
  seconds: number
  hasPicture: boolean
}

interface TimedPacket {
  index: number
  /** Milliseconds into the recording. */
  at: number
  isLast: boolean
  payload: Buffer
}

/** How long to wait for a retransmitted packet. */
const reorderWindowMs = 1500
/** 20 ms of silence in Opus. */
const silence = Buffer.from([0xf8, 0xff, 0xfe])
/** Source: RFC 7845, 5.1: version 1, two channels, nothing to skip, 48 kHz. */
const opusHead = Buffer.concat([Buffer.from('OpusHead'), Buffer.from([1, 2, 0, 0, 0x80, 0xbb, 0, 0, 0, 0, 0])])

/** Reorders one stream's packets and times them by the sender's clock, anchored at the packet with the least delay. */
class ReorderBuffer {
  readonly #ticks: number
  #waiting: (TimedPacket & { cameAt: number })[] = []
  #newest: { index: number; time: number; at: number } | undefined
  #given = -Infinity

  /** @param ticks RTP clock ticks per millisecond */
  constructor(ticks: number) {
    this.#ticks = ticks
  }

  add(packet: Buffer, cameAt: number): void {
    if (packet.length < 12) return
    const [sequence, time] = [packet.readUInt16BE(2), packet.readUInt32BE(4)]
    const newest = this.#newest ?? { index: sequence - 1, time, at: cameAt }
    const index = unwrapSequence(sequence, newest.index)
    const payload = payloadOf(packet)
    let at = Math.min(cameAt, newest.at + ((time - newest.time) | 0) / this.#ticks)
    // The sender's clock stopped or the stream paused, so use the arrival time.
    if (index > newest.index && cameAt - at > 2 * reorderWindowMs) at = cameAt
    if (index > newest.index) this.#newest = payload.length === 0 ? { ...newest, index } : { index, time, at }
    const position = this.#waiting.findLastIndex((before) => before.index <= index)
    if (index > this.#given && this.#waiting[position]?.index !== index)
      this.#waiting.splice(position + 1, 0, { index, at, cameAt, isLast: packet.readUInt8(1) >= 0x80, payload })
  }

  /** Removes and returns the packets that arrived before this time. */
  give(before: number): TimedPacket[] {
    const ready = this.#waiting.splice(0, this.#waiting.findLastIndex(({ cameAt }) => cameAt < before) + 1)
    this.#given = ready.at(-1)?.index ?? this.#given
    return ready
  }
}

/** Returns an Opus packet's duration in milliseconds. Source: RFC 6716, 3.1. */
function opusDurationMs(opus: Buffer): number {
  const [first = 0, second = 0] = opus
  const config = first >> 3
  const frame = (config < 12 ? [10, 20, 40, 60] : config < 16 ? [10, 20, 10, 20] : [2.5, 5, 10, 20])[config % 4] ?? 20
  return frame * ([1, 2, 2, second & 63][first & 3] ?? 1)
}

/** Writes audio and fills gaps with silence, because players would skip them. */
class AudioWriter {
  readonly source = new EncodedAudioPacketSource('opus')
  at = 0

  async add({ at, payload }: TimedPacket): Promise<void> {
    if (payload.length === 0 || at < this.at - 200) return
    await this.fill(at - 40)
    await this.#write(payload)
  }

  async fill(until: number): Promise<void> {
    while (this.at < until) await this.#write(silence)
  }

  #write(opus: Buffer): Promise<void> {
    const packet = new EncodedPacket(opus, 'key', this.at / 1000, opusDurationMs(opus) / 1000)
    this.at += opusDurationMs(opus)
    return this.source.add(packet, { decoderConfig: { codec: 'opus', numberOfChannels: 2, sampleRate: 48_000, description: opusHead } })
  }
}

/** Assembles packets into frames. After a lost packet, it drops frames until the next key frame. */
class FrameAssembler {
  #parts: Buffer[] = []
  #next: number | undefined
  #isWhole = false

  add({ index, isLast, payload }: TimedPacket): Buffer | undefined {
    if (index !== this.#next) this.#isWhole = false
    this.#next = index + 1
    if (payload.length === 0) return undefined
    const { begins, beginsKeyFrame, header } = readVp8(payload)
    if (begins || !this.#isWhole) this.#parts = []
    this.#isWhole ||= beginsKeyFrame
    if (!this.#isWhole || this.#parts.length > 2000) return undefined
    this.#parts.push(payload.subarray(header))
    return isLast ? Buffer.concat(this.#parts.splice(0)) : undefined
  }
}

/** Source: RFC 6386, 9.1. */
const keyFrameSize = (frame: Buffer) =>
  frame.length >= 10 && (frame.readUInt8(0) & 1) === 0 && frame.readUIntBE(3, 3) === 0x9d012a
    ? { codedWidth: frame.readUInt16LE(6) & 0x3fff || 1, codedHeight: frame.readUInt16LE(8) & 0x3fff || 1 }
    : undefined

/** Reads a tape as batches of audio packets and video frames. */
async function* readMedia(
  tape: string,
): AsyncGenerator<{ until: number; sounds: TimedPacket[]; pictures: { at: number; frame: Buffer }[] }> {
  const buffers = { sound: new ReorderBuffer(48), large: new ReorderBuffer(90) }
  const frames = new FrameAssembler()
  const drain = (before: number, until: number) => ({
    until,
    sounds: buffers.sound.give(before),
    pictures: buffers.large.give(before).flatMap((timed) => {
      const frame = frames.add(timed)
      return frame === undefined ? [] : { at: timed.at, frame }
    }),
  })
  let end = 0
  for await (const entries of readTape(tape))
    for (const { kind, at, packet } of entries) {
      end = Math.max(end, at)
      if (kind === 'time') yield drain(at - reorderWindowMs, at - 3 * reorderWindowMs)
      else buffers[kind].add(packet, at)
    }
  yield drain(Infinity, end)
}

async function firstSizeOf(tape: string): Promise<ReturnType<typeof keyFrameSize>> {
  for await (const { pictures } of readMedia(tape))
    for (const { frame } of pictures) if (keyFrameSize(frame) !== undefined) return keyFrameSize(frame)
  return undefined
}

async function writeWebm(tape: string, path: string): Promise<WebmResult> {
  const size = await firstSizeOf(tape)
  const output = new Output({ format: new WebMOutputFormat(), target: new FilePathTarget(path) })
  const [sound, picture] = [new AudioWriter(), new EncodedVideoPacketSource('vp8')]
  output.addAudioTrack(sound.source)
  if (size !== undefined) output.addVideoTrack(picture)
  await output.start()
  let shownAt = -1
  for await (const { until, sounds, pictures } of readMedia(tape)) {
    for (const timed of sounds) await sound.add(timed)
    await sound.fill(Math.max(until, 1))
    for (const { at, frame } of pictures) {
      const isKey = keyFrameSize(frame) !== undefined
      if (shownAt < 0 && !isKey) continue
      // Show the first frame from time 0. Otherwise players wait for it.
      shownAt = shownAt < 0 ? 0 : Math.max(shownAt + 1, Math.round(at))
      await picture.add(new EncodedPacket(frame, isKey ? 'key' : 'delta', shownAt / 1000, 0), { decoderConfig: { codec: 'vp8', ...size } })
    }
  }
  await output.finalize()
  return { seconds: sound.at / 1000, hasPicture: size !== undefined }
}

const { tape, path } = workerData as { tape: string; path: string }
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
parentPort?.postMessage(await writeWebm(tape, path))
