/** Sends a short clip through the code that transcodes uploads and live broadcasts. */
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { hasFilter, probe, runProgram, transcode } from '#modules/media/library'
import { Encoder } from '#modules/media/live'
import { findProgram } from '#platform'
import { tryFeature } from './report.ts'

const { signal } = new AbortController()
const remedy = '请安装 FFmpeg 4.2 以上版本，须带 libx264。 / Install FFmpeg 4.2 or newer, built with libx264.'

/** Writes `clip.mkv`: three seconds of H.264 and AAC, so that the trial also needs their decoders, which some systems leave out. */
async function createClip(folder: string): Promise<void> {
  const args = '-f lavfi -i testsrc=d=3:s=160x90:r=15 -f lavfi -i sine=d=3 -c:v libx264 -pix_fmt yuv420p -c:a aac clip.mkv'
  const { isSuccess, errors } = await runProgram('ffmpeg', args.split(' '), { folder, signal, timeLimitSeconds: 120 })
  if (!isSuccess) throw new Error(errors.trim())
}

/** @throws Error with FFmpeg's messages if the clip gives no segment */
async function encodeLive(clip: string): Promise<void> {
  let segments = 0
  const encoder = new Encoder({ format: 'matroska', startSeconds: 0, onSegment: async () => void (segments += 1) })
  await encoder.write(await readFile(clip))
  encoder.finish()
  const failure = await encoder.ended
  if (segments === 0) throw new Error(failure?.trim() ?? 'FFmpeg wrote no segment')
}

export async function tryFfmpeg(): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-doctor-'))
  try {
    const clip = join(folder, 'clip.mkv')
    const canTranscode = await tryFeature(
      'FFmpeg：音视频转码 / transcoding',
      `上传的音视频无法转码，也无法直播。 / Uploads are not transcoded, and live broadcasts do not work.\n${remedy}`,
      async () => {
        const missing = ['ffmpeg', 'ffprobe'].find((name) => findProgram(name) === undefined)
        if (missing !== undefined) throw new Error(`PATH 中没有 ${missing} / ${missing} is not on PATH`)
        await createClip(folder)
        await transcode(await probe(clip, signal), null, { folder, signal, onProgress() {} })
      },
    )
    if (!canTranscode) return
    await tryFeature('FFmpeg：直播 / live broadcasts', `无法直播。 / Live broadcasts do not work.\n${remedy}`, () => encodeLive(clip))
    if (!(await hasFilter('zscale', signal)))
      console.log('  FFmpeg 缺少 zscale 滤镜，HDR 视频会偏灰 / FFmpeg lacks the zscale filter, so HDR videos look dull')
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}
