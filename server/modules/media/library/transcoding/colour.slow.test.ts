/** Transcodes tiny clips of one colour, and measures the colour in every output. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative, sep } from 'node:path'
import sharp from 'sharp'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { hasFfmpeg } from './ffmpeg.ts'
import { transcode } from './ladder.ts'
import { probe } from './probe.ts'

describe.skipIf(!hasFfmpeg())('transcoded pictures', { timeout: 120_000 }, () => {
  const { signal } = new AbortController()
  let folder: string
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'colour-'))
  })
  afterEach(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
  const run = (program: string, args: string) => execFileSync(program, ['-v', 'error', ...args.split(' ')], { cwd: folder })

  const red = [190, 50, 45]
  const signalOf = (size: string) => `-f lavfi -i color=0xbe322d:s=${size}:d=0.4:r=15,format=gbrp`
  const tagged = (primaries: string, transfer: string, matrix: string, range = 'tv', size = '64x36') =>
    `${signalOf(size)} -vf setparams=color_primaries=bt709:color_trc=bt709,zscale=p=${primaries}:t=${transfer}:m=${matrix}:r=${range}:npl=203,format=yuv420p10le -color_primaries ${primaries} -color_trc ${transfer} -colorspace ${matrix} -color_range ${range}`

  async function convert(args: string, name = 'source.mkv') {
    run('ffmpeg', `${args} ${name}`)
    const source = await probe(join(folder, name), signal)
    return { source, ...(await transcode(source, null, { folder, signal, onProgress() {} })) }
  }
  const readPoster = () => sharp(join(folder, 'poster.jpg')).raw().toBuffer()
  const distanceFromRed = (pixels: Buffer) => Math.max(...red.map((value, n) => Math.abs(value - pixels.readUInt8(n))))

  test.each([
    ['HLG', tagged('bt2020', 'arib-std-b67', 'bt2020nc', 'tv', '480x270'), 6],
    ['PQ', tagged('bt2020', 'smpte2084', 'bt2020nc'), 6],
    // FFmpeg's two filters assume slightly different gamma curves.
    ['BT.2020 without HDR', tagged('bt2020', 'bt709', 'bt2020nc'), 16],
    ['Display P3', tagged('smpte432', 'bt709', 'bt709'), 16],
    ['BT.709', tagged('bt709', 'bt709', 'bt709'), 6],
    ['full range', tagged('bt709', 'bt709', 'bt709', 'pc'), 6],
    ['untagged standard definition', `${signalOf('64x36')} -pix_fmt yuv420p`, 6],
    ['RGB', `${signalOf('64x36')} -c:v png`, 6],
  ])('red in %s stays red in the poster and in every rendition', async (_name, args, tolerance) => {
    const { renditions, source } = await convert(args)
    expect(distanceFromRed(await readPoster())).toBeLessThan(tolerance)
    for (const { name } of [...renditions, { name: 'download' }]) {
      expect(distanceFromRed(run('ffmpeg', `-i ${name}.mp4 -frames:v 1 -vf format=rgb24,crop=1:1 -f rawvideo -`))).toBeLessThan(tolerance)
      const tags = run('ffprobe', `-show_entries stream=color_range,color_space,color_transfer,color_primaries -of csv=p=0 ${name}.mp4`)
      expect(String(tags).trim()).toBe('tv,bt709,bt709,bt709')
    }
    expect(source.notices).toEqual([])
  })

  test('a file at a relative path is transcoded, as under the default DATA_DIR', async () => {
    run('ffmpeg', `${signalOf('64x36')} -pix_fmt yuv420p a.mkv`)
    const source = await probe(relative('.', join(folder, 'a.mkv')), signal)
    const workFolder = join(folder, ...process.cwd().split(sep), 'work')
    mkdirSync(workFolder, { recursive: true })
    expect((await transcode(source, null, { folder: workFolder, signal, onProgress() {} })).renditions).toHaveLength(1)
  })

  test('without zscale, HLG is approximated and the editor is told', async () => {
    const clip = tagged('bt2020', 'arib-std-b67', 'bt2020nc')
    run('ffmpeg', `${clip} hlg.mkv`)
    const withoutZscale = `#!/bin/sh\ncase "$*" in *zscale*) exit 1;; esac\nPATH="${process.env['PATH']}" exec ffmpeg "$@"\n`
    writeFileSync(join(folder, 'ffmpeg'), withoutZscale, { mode: 0o700 })
    vi.stubEnv('PATH', `${folder}:${process.env['PATH']}`)
    const { source } = await convert('-i hlg.mkv -c copy')
    expect(distanceFromRed(await readPoster())).toBeLessThan(40)
    expect(source.notices).toMatchObject([{ zh: expect.stringContaining('zscale') }])
  })

  test('the poster of a rotated HDR clip with wide pixels is upright and in proportion', async () => {
    run('ffmpeg', `${tagged('bt2020', 'arib-std-b67', 'bt2020nc', 'tv', '48x36')} -aspect 16:9 wide.mp4`)
    await convert('-i wide.mp4 -c copy -metadata:s:v rotate=90', 'source.mov')
    expect(await sharp(join(folder, 'poster.jpg')).metadata()).toMatchObject({ width: 240, height: 426 })
  })

  test('a second sound track and embedded subtitles are listed as unused', async () => {
    writeFileSync(join(folder, 'a.srt'), '1\n00:00:00,000 --> 00:00:00,300\n撤离\n')
    const { source } = await convert(`${signalOf('64x36')} -f lavfi -i sine=d=0.4 -i a.srt -map 0 -map 1 -map 1 -map 2`)
    expect(source.notices.map(({ zh }) => zh)).toEqual([expect.stringContaining('第2条音轨'), expect.stringContaining('第1条内嵌字幕')])
  })
})
