/** What current phones and scanners produce. */
import { zipSync } from 'fflate'
import { BufferSource, BufferTarget, EncodedAudioPacketSource, EncodedPacket, Input, MovOutputFormat, MP4, Output } from 'mediabunny'
import sharp from 'sharp'
import { expect, test } from 'vitest'
import { assertUploadSize, sanitizeFile } from './sanitize.ts'

const picture = (width: number, height: number) => sharp({ create: { width, height, channels: 3, background: '#c33' } })
const refusal = (code: string, advice: string) => ({ code, sentence: { zh: expect.stringContaining(advice) } })
const listCodecs = async (file: Buffer) =>
  Promise.all((await new Input({ source: new BufferSource(file), formats: [MP4] }).getTracks()).map((track) => track.getCodec()))

test.each([
  ['a photo of 200 megapixels', () => picture(16_320, 12_240).jpeg({ optimiseCoding: false }), { width: 3200, height: 2400 }],
  ['an A3 scan at 600 dpi', () => picture(7016, 9921).png({ compressionLevel: 1 }), { width: 2263, height: 3200 }],
  ['a scrolling screenshot', () => picture(1080, 12_000).jpeg(), { width: 720, height: 8000 }],
])('%s is stored at a readable size', async (_what, create, size) => {
  const { content } = await sanitizeFile(await create().toBuffer(), false)
  expect(await sharp(content).metadata()).toMatchObject(size)
})

test('an anonymous scrolling screenshot keeps a readable width', async () => {
  const { content } = await sanitizeFile(await picture(720, 4800).jpeg().toBuffer(), true)
  expect(await sharp(content).metadata()).toMatchObject({ width: 720, height: 4800 })
})

test('a progressive JPEG has the lower limit, because it is decoded at full size', async () => {
  const jpeg = await picture(16, 16).jpeg({ progressive: true }).toBuffer()
  const frameHeader = jpeg.indexOf('ffc2', 0, 'hex')
  for (const offset of [5, 7]) jpeg.writeUInt16BE(10_000, frameHeader + offset)
  await expect(sanitizeFile(jpeg, false)).rejects.toMatchObject(refusal('FILE_NOT_READABLE', '8000 万像素'))
})

test.each([
  ['TIFF', Buffer.from('II*\0\x08\0\0\0'), '多页文件可另存为 PDF'],
  ['DNG', Buffer.from('MM\0*\0\0\0\x08'), 'RAW 照片请导出为 JPG'],
  ['BMP', Buffer.from('BM6\x10\0\0\0\0\0\x006\0'), 'BMP'],
  ['AMR', Buffer.from('#!AMR\n'), '转为 MP3'],
  ['OFD', Buffer.from(zipSync({ 'OFD.xml': new Uint8Array(1) })), '导出为 PDF'],
])('%s is refused with its remedy', async (_format, file, advice) => {
  await expect(sanitizeFile(file, false, true)).rejects.toMatchObject(refusal('FILE_TYPE_REFUSED', advice))
})

test.each([
  ['%PDF-1.7', '200 dpi'],
  ['\0\0\0\x18ftypmp42', '720p'],
])('a file over 20 MB that starts with %j is refused with its remedy', (head, advice) => {
  const file = Buffer.concat([Buffer.from(head)], 20 * 1024 ** 2 + 1)
  expect(() => assertUploadSize(file, 20)).toThrow(
    expect.objectContaining({ code: 'TOO_LARGE', sentence: expect.objectContaining({ zh: expect.stringContaining(advice) }) }),
  )
})

test('a recorder’s raw AAC becomes M4A', async () => {
  // An ADTS header for 44.1 kHz mono, and a silent frame.
  const frame = Buffer.from('fff15040017ffc01182007', 'hex')
  const { mediaType, content } = await sanitizeFile(Buffer.concat(Array.from({ length: 50 }, () => frame)), false)
  expect([mediaType, await listCodecs(content)]).toEqual(['audio/mp4', ['aac']])
})

test('an iPhone’s recording loses its spatial sound and keeps the stereo track', async () => {
  const target = new BufferTarget()
  const output = new Output({ format: new MovOutputFormat(), target })
  const tracks = [new EncodedAudioPacketSource('aac'), new EncodedAudioPacketSource('aac')]
  for (const track of tracks) output.addAudioTrack(track)
  await output.start()
  const decoderConfig = { codec: 'mp4a.40.2', numberOfChannels: 2, sampleRate: 44_100, description: Buffer.from('1210', 'hex') }
  for (const track of tracks) await track.add(new EncodedPacket(new Uint8Array(60), 'key', 0, 1), { decoderConfig })
  await output.finalize()
  const file = Buffer.from(target.buffer ?? new ArrayBuffer(0))
  // The second track's sample description gets Apple's codec, and loses that of AAC.
  const description = file.lastIndexOf('stsd')
  file.write('apac', file.indexOf('mp4a', description))
  file.write('free', file.indexOf('esds', description))
  expect(await listCodecs((await sanitizeFile(file, false)).content)).toEqual(['aac'])
})
