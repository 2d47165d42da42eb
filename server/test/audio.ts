/** Generates audio files for upload tests. */

import {
  BufferTarget,
  EncodedAudioPacketSource,
  EncodedPacket,
  MkvOutputFormat,
  MovOutputFormat,
  Mp4OutputFormat,
  OggOutputFormat,
  Output,
} from 'mediabunny'

const containers = {
  mp4: () => new Mp4OutputFormat(),
  mov: () => new MovOutputFormat(),
  webm: () => new MkvOutputFormat(),
  ogg: () => new OggOutputFormat(),
}

/** Creates one second of audio in a container format that phones use, with `secret` in its metadata fields. */
export async function createTaggedAudio(container: keyof typeof containers, secret: string): Promise<Buffer> {
  const target = new BufferTarget()
  const output = new Output({ format: containers[container](), target })
  const sound = new EncodedAudioPacketSource('opus')
  output.addAudioTrack(sound, { name: secret })
  const raw: Record<string, string> =
    container === 'mp4' ? { '©xyz': secret } : { 'com.apple.quicktime.location.ISO6709': secret, LOCATION: secret }
  output.setMetadataTags({ title: secret, artist: secret, comment: secret, raw })
  await output.start()
  const description = Buffer.from('OpusHead\x01\x01\0\0\x80\xbb\0\0\0\0\0', 'latin1')
  const decoderConfig = { codec: 'opus', numberOfChannels: 1, sampleRate: 48_000, description }
  for (let n = 0; n < 50; n += 1) await sound.add(new EncodedPacket(new Uint8Array(60).fill(n), 'key', n / 50, 1 / 50), { decoderConfig })
  await output.finalize()
  return Buffer.from(target.buffer ?? new ArrayBuffer(0))
}

/** Creates a WAV tone that every browser plays: 8-bit, 8,000 samples per second. */
export function createWavTone(samples: number): Buffer {
  const head = Buffer.from('RIFF\0\0\0\0WAVEfmt \0\0\0\0\x01\0\x01\0\0\0\0\0\0\0\0\0\x01\0\x08\0data\0\0\0\0', 'latin1')
  for (const [offset, value] of [
    [4, 36 + samples],
    [16, 16],
    [24, 8000],
    [28, 8000],
    [40, samples],
  ] as const)
    head.writeUInt32LE(value, offset)
  return Buffer.concat([head, Buffer.from(Array.from({ length: samples }, (_, n) => 128 + Math.round(40 * Math.sin(n / 4))))])
}

/** Creates two seconds of silent MP3, with `secret` in the ID3 tags at its start and end. */
export function createTaggedMp3(secret: string): Buffer {
  const size = secret.length + 11
  const head = Buffer.from(
    `ID3\x03\0\0\0\0\0${String.fromCharCode(size)}TXXX\0\0\0${String.fromCharCode(size - 10)}\0\0\0${secret}`,
    'latin1',
  )
  const frame = Buffer.alloc(417)
  frame.set([0xff, 0xfb, 0x90])
  return Buffer.concat([head, ...Array.from({ length: 80 }, () => frame), Buffer.from(`TAG${secret}`.padEnd(128, '\0'), 'latin1')])
}
