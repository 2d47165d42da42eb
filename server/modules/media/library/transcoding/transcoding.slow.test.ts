/** Transcodes real files with FFmpeg, and plays the result through the API. */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import * as contract from '#contract/media/library'
import { getMediaFile, getPlayback } from '#contract/media/playback'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { randomUUID } from 'node:crypto'
import { runFfmpeg, testSignal, uploadAsset } from '../../../../test/drivers/media.ts'
import { expectNoLostUpdate } from '../../../../test/drivers/versions.ts'
import { runQueuedJobs } from '../../../../test/harness/passTime.ts'
import { hasFfmpeg } from './ffmpeg.ts'
import { transcode } from './ladder.ts'
import { probe } from './probe.ts'

describe.skipIf(!hasFfmpeg())('transcoding', { timeout: 240_000 }, () => {
  const county = '甲县委'
  let testApp: TestApp
  let editor: Person
  let origin: string

  beforeAll(async () => {
    testApp = await createTestApp()
    editor = await testApp.signIn('ORG_DEPARTMENT', county)
    origin = await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
    await runFfmpeg(testApp, `${testSignal(4)} -pix_fmt yuv420p -movflags +faststart -metadata location=+22.78+103.22/ plain.mp4`)
  })
  afterAll(() => testApp.close())

  const upload = async (args: string) => uploadAsset(testApp, editor, county, await runFfmpeg(testApp, args))
  const paramsOf = (assetId: string) => ({ organisationId: testApp.node(county).id, assetId })
  const reload = (id: string) => editor.call(contract.getAsset, { params: paramsOf(id) })
  const getText = async (assetId: string, name: string) => String(await editor.call(getMediaFile, { params: { assetId, name } }))

  /** Decodes an address with only the session cookie, as a media element would. @returns each stream's codec and size */
  async function play(url: string | null) {
    const args = ['-v', 'error', '-headers', `cookie: ${editor.headers['cookie']}\r\n`, '-count_frames', '-of', 'json', '-show_entries']
    const { stdout, stderr } = await promisify(execFile)('ffprobe', [
      ...args,
      'stream=codec_name,width,height,nb_read_frames',
      origin + url,
    ])
    const { streams } = JSON.parse(stdout) as { streams: { codec_name: string; width?: number; height?: number; nb_read_frames: string }[] }
    expect(stderr).toBe('')
    for (const stream of streams) expect(Number(stream.nb_read_frames)).toBeGreaterThan(14)
    return streams
      .map(({ codec_name, width, height }) => (width === undefined ? codec_name : `${codec_name} ${width}x${height}`))
      .toSorted()
  }

  test.each([
    ['a rotated phone video', '-i plain.mp4 -c copy -metadata:s:v rotate=90 a.mov', ['aac', 'h264 240x426']],
    [
      'HEVC with 10 bits',
      `${testSignal(4)} -c:v libx265 -x265-params log-level=none -preset ultrafast -pix_fmt yuv420p10le a.mp4`,
      ['aac', 'h264 426x240'],
    ],
    ['a variable frame rate', '-i plain.mp4 -vf select=lt(n\\,30)+not(mod(n\\,11)) -vsync vfr a.mkv', ['aac', 'h264 426x240']],
    ['odd dimensions and no sound', '-f lavfi -i testsrc=d=4:s=161x121 -pix_fmt yuv444p a.mp4', ['h264 320x240']],
    ['a browser recording without a length', '-i plain.mp4 -c:v libvpx -c:a libopus -live 1 a.webm', ['aac', 'h264 426x240']],
    ['WMV', '-i plain.mp4 -c:v wmv2 -c:a wmav2 a.wmv', ['aac', 'h264 426x240']],
    ['FLV', '-i plain.mp4 -c:v flv1 -c:a libmp3lame a.flv', ['aac', 'h264 426x240']],
    [
      'interlaced MPEG with wide pixels',
      '-i plain.mp4 -c:v mpeg2video -s 176x144 -aspect 16:9 -flags +ildct a.mpg',
      ['aac', 'h264 426x240'],
    ],
    ['MP3', '-i plain.mp4 -vn a.mp3', ['aac']],
    ['AC-3', '-i plain.mp4 -vn a.ac3', ['aac']],
  ])('%s plays afterwards', async (_name, args, streams) => {
    const { id, state, failure, durationSeconds } = await upload(args)
    expect([state, failure]).toEqual(['READY', null])
    expect(durationSeconds).toBeCloseTo(4, 0)
    expect(await play((await editor.call(getPlayback, { params: { assetId: id } })).hlsUrl)).toEqual(streams)
  })

  test('a 720p video gets three qualities, the sound alone, a poster and a small file without the location', async () => {
    const { id, qualities } = await upload('-i plain.mp4 -t 1 -s 1280x720 -preset ultrafast large.mp4')
    const { hlsUrl, audioOnlyUrl, download } = await editor.call(getPlayback, { params: { assetId: id } })
    expect(qualities).toEqual([240, 360, 720])
    expect(await play(hlsUrl)).toEqual(['aac', 'h264 1280x720', 'h264 426x240', 'h264 640x360'])
    expect(await play(audioOnlyUrl)).toEqual(['aac'])
    expect(await play(download.url)).toEqual(['aac', 'h264 640x360'])
    expect(await getText(id, 'poster.jpg')).toContain('JFIF')
    expect(await getText(id, 'download')).not.toMatch(/loci|\+103\.22/)
  })

  test.each([
    ['an MP4 without its index', '-i plain.mp4 -c copy a.mp4'],
    ['an MP4 with its index first', '-i plain.mp4 -c copy -movflags +faststart a.mp4'],
    ['Matroska', '-i plain.mp4 -c copy a.mkv'],
    ['FLV', '-i plain.mp4 -c copy a.flv'],
    ['AVI', '-i plain.mp4 a.avi'],
    ['WMV', '-i plain.mp4 a.wmv'],
  ])('a truncated file is refused with the reason: %s', async (_name, args) => {
    const file = await runFfmpeg(testApp, args)
    const { state, failure } = await uploadAsset(testApp, editor, county, file.subarray(0, file.length * 0.6))
    expect([state, failure?.zh]).toEqual(['FAILED', expect.stringContaining('文件不完整')])
  })

  test.each([
    ['an HLS playlist', '#EXTM3U\n#EXT-X-TARGETDURATION:4\n#EXTINF:4,\nFILE\n#EXT-X-ENDLIST\n', '播放列表'],
    ['a concat script', 'ffconcat version 1.0\nfile FILE\n', '播放列表'],
    [
      'a playlist behind an ID3 tag',
      'ID3\u0004\0\0\0\0\0\0#EXTM3U\n#EXT-X-TARGETDURATION:4\n#EXTINF:4,\nFILE\n#EXT-X-ENDLIST\n',
      '不是音视频',
    ],
    ['text', '会议记录'.repeat(500), '不是音视频'],
  ])('%s is refused, and the file that it names is not used', async (_name, text, reason) => {
    const file = Buffer.from(text.replace('FILE', join(testApp.dataDir, 'plain.mp4')))
    const { id, failure } = await uploadAsset(testApp, editor, county, file)
    expect(failure?.zh).toContain(reason)
    expect((await editor.refusal(getPlayback, { params: { assetId: id } })).code).toBe('WRONG_STATE')
  })

  test('a trim that is based on an old version is refused', async () => {
    const { id } = await upload(`${testSignal(4)} -pix_fmt yuv420p short-cut.mp4`)
    await expectNoLostUpdate({
      readVersion: async () => (await reload(id)).trimVersion,
      save: (which, version) =>
        editor.ask(contract.trimAsset, { params: paramsOf(id), body: { trim: { start: which + 0.3, end: 3.1 }, version } }),
    })
    await runQueuedJobs(testApp.app, 'library.transcode')
  })

  test('trimming moves the captions, can be undone, and a dubbed track must fit', async () => {
    const { id } = await upload(`${testSignal(12)} -pix_fmt yuv420p long.mp4`)
    const [params, lisu] = [paramsOf(id), { ...paramsOf(id), language: 'lis' }]
    const lateCaptions = { params: lisu, body: Buffer.from('1\n01:00:09,000 --> 01:00:10,000\n撤离') }
    expect((await editor.refusal(contract.putCaptions, lateCaptions)).detail).toContain('片尾之后')
    await editor.call(contract.putCaptions, { params: lisu, body: Buffer.from('1\n00:00:09,000 --> 00:00:10,000\n撤离') })
    const audioAssetId = (await upload('-i plain.mp4 -vn dub.wav')).id
    expect((await editor.refusal(contract.putAudioTrack, { params: lisu, body: { audioAssetId } })).detail).toContain(
      '配音长4秒，原片长12秒',
    )
    expect((await editor.refusal(contract.trimAsset, { params, body: { trim: { start: 8, end: 20 } } })).fields[0]?.path).toBe(
      'body.trim.end',
    )
    const trim = async (range: { start: number; end: number } | null) => {
      await editor.call(contract.trimAsset, { params, body: { trim: range } })
      await runQueuedJobs(testApp.app, 'library.transcode')
      return Math.round((await reload(id)).durationSeconds ?? 0)
    }
    for (const atSeconds of [1, 9])
      await editor.call(contract.putAssetComment, { params: { ...params, commentId: randomUUID() }, body: { atSeconds, text: '画面抖动' } })
    const listMarks = async () => (await editor.call(contract.listAssetComments, { params })).items.map(({ atSeconds }) => atSeconds)
    await trim({ start: 3, end: 12 })
    await trim(null)
    expect(await listMarks()).toEqual([1, 9])
    expect([await trim({ start: 0, end: 2 }), await trim(null), await trim({ start: 8, end: 12 })]).toEqual([2, 12, 4])
    expect(await getText(id, 'lis.vtt')).toContain('00:00:01.000 --> 00:00:02.000\n撤离')
    expect(await listMarks()).toEqual([0, 1])
    await editor.call(contract.putAudioTrack, { params: lisu, body: { audioAssetId } })
    const { hlsUrl, audioTracks } = await editor.call(getPlayback, { params: { assetId: id } })
    expect(audioTracks.map(({ label }) => label.zh)).toEqual(['傈僳语'])
    expect(await play(hlsUrl)).toEqual(['aac', 'aac', 'h264 426x240'])
    expect((await editor.refusal(contract.deleteAsset, { params: paramsOf(audioAssetId) })).code).toBe('WRONG_STATE')
    await editor.call(contract.updateAsset, { params: paramsOf(audioAssetId), body: { title: '配音', licenceEndsOn: '2020-01-01' } })
    expect((await editor.call(getPlayback, { params: { assetId: id } })).audioTracks, 'its licence has ended').toEqual([])
    expect((await editor.refusal(getMediaFile, { params: { assetId: id, name: 'audio-lis.mp4' } })).status).toBe(404)
  })

  test('progress is reported as a share of the playing time, and stays below 100 until the result is stored', async () => {
    const [percents, { signal }] = [[0], new AbortController()]
    const source = await probe(join(testApp.dataDir, 'plain.mp4'), signal)
    await transcode(source, null, { folder: testApp.dataDir, signal, onProgress: (percent) => percents.push(percent) })
    expect(Math.max(...percents)).toBeGreaterThan(90)
    expect(Math.max(...percents)).toBeLessThan(100)
  })

  test('a run can be cancelled and retried, and starts again after its worker is killed', async () => {
    const file = await runFfmpeg(testApp, '-f lavfi -i testsrc=d=120:s=64x36:r=1 -pix_fmt yuv420p slow.mp4')
    const { id } = await uploadAsset(testApp, editor, county, file, true)
    const script = `
      const { readConfig } = await import('#platform')
      const { openYigongli } = await import('./server/open.ts')
      await (await openYigongli(readConfig({ DATA_DIR: process.argv[1], KEY_FILE: process.argv[1] + '/keys.json', DEMO: '0', LOG_LEVEL: 'error' }), process.argv[2])).startWorker(false)`
    const worker = spawn(process.execPath, ['--input-type=module', '-e', script, testApp.dataDir, testApp.url], {
      stdio: 'inherit',
      detached: true,
    })
    const exit = once(worker, 'exit')
    const listWorkFolders = () => readdir(join(testApp.dataDir, 'transcoding'))
    const waitForState = (state: string) =>
      expect.poll(async () => (await reload(id)).state, { interval: 20, timeout: 120_000 }).toBe(state)
    try {
      await waitForState('TRANSCODING')
      expect((await editor.call(contract.cancelTranscoding, { params: paramsOf(id) })).state).toBe('CANCELLED')
      await editor.call(contract.retryTranscoding, { params: paramsOf(id) })
      await waitForState('TRANSCODING')
      await expect.poll(listWorkFolders, { interval: 5 }).toHaveLength(1)
    } finally {
      // The whole process group, as in a power cut.
      process.kill(-Number(worker.pid), 'SIGKILL')
      await exit
    }
    expect((await reload(id)).state).toBe('TRANSCODING')
    await runQueuedJobs(testApp.app, 'library.transcode')
    expect(await reload(id)).toMatchObject({ state: 'READY', durationSeconds: 120 })
    expect(await listWorkFolders()).toEqual([])
  })
})
