/**
 * The raw recording file ("tape"). Packets are appended twice a second in order of arrival, so the file is usable after a crash. An entry
 * is: kind (1 byte), milliseconds since the start (4), length (2), RTP packet. webm.ts converts the file to WebM.
 */
import { createReadStream, createWriteStream, type WriteStream } from 'node:fs'
import { payloadOf, readVp8 } from './rtp.ts'

/** A `time` entry has no packet. It shows that the recording was still running. */
const entryKinds = ['time', 'sound', 'large'] as const
const headerBytes = 7
/** The key frame interval. Players can seek only to key frames, and after packet loss the video freezes until the next one. */
const keyFrameMilliseconds = 5000

export interface TapeEntry {
  kind: (typeof entryKinds)[number]
  at: number
  packet: Buffer
}

export function encodeTapeEntry({ kind, at, packet }: TapeEntry): Buffer {
  const bytes = Buffer.allocUnsafe(headerBytes + packet.length)
  bytes.writeUInt8(entryKinds.indexOf(kind))
  bytes.writeUInt32BE(Math.round(at), 1)
  bytes.writeUInt16BE(packet.length, 5)
  packet.copy(bytes, headerBytes)
  return bytes
}

export class TapeWriter {
  readonly #file: WriteStream
  readonly #began = performance.now()
  readonly #timer: NodeJS.Timeout
  #waiting: Buffer[] = []
  #keyFrameAt = -Infinity
  #hasEnded = false

  constructor(path: string, askKeyFrame: () => void, onError: (error: Error) => void) {
    this.#file = createWriteStream(path, { mode: 0o600 }).on('error', onError)
    const tick = () => {
      if (performance.now() - this.#keyFrameAt > keyFrameMilliseconds) askKeyFrame()
      this.#write()
    }
    this.#timer = setInterval(tick, 500)
    tick()
  }

  take(kind: TapeEntry['kind'], packet: Buffer): void {
    if (this.#hasEnded) return
    const now = performance.now()
    if (kind === 'large' && readVp8(payloadOf(packet)).beginsKeyFrame) this.#keyFrameAt = now
    this.#waiting.push(encodeTapeEntry({ kind, at: now - this.#began, packet }))
  }

  #write(): void {
    this.take('time', Buffer.alloc(0))
    this.#file.write(Buffer.concat(this.#waiting))
    this.#waiting = []
  }

  end(): Promise<void> {
    clearInterval(this.#timer)
    this.#write()
    this.#hasEnded = true
    return new Promise((done) => this.#file.end(() => done()))
  }
}

/** Reads a tape's entries in batches, and skips a truncated last entry. */
export async function* readTape(path: string): AsyncGenerator<TapeEntry[]> {
  let rest = Buffer.alloc(0)
  for await (const chunk of createReadStream(path, { highWaterMark: 2 ** 20 }) as AsyncIterable<Buffer>) {
    const bytes = Buffer.concat([rest, chunk])
    const entries: TapeEntry[] = []
    let at = 0
    while (at + headerBytes <= bytes.length) {
      const end = at + headerBytes + bytes.readUInt16BE(at + 5)
      if (end > bytes.length) break
      entries.push({
        kind: entryKinds[bytes.readUInt8(at)] ?? 'time',
        at: bytes.readUInt32BE(at + 1),
        packet: bytes.subarray(at + headerBytes, end),
      })
      at = end
    }
    rest = bytes.subarray(at)
    yield entries
  }
}
