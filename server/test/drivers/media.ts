/** Makes small recordings with FFmpeg, and uploads them to the media library. */
import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { getAsset, putAsset } from '#contract/media/library'
import type { ReturnsOf } from '#contract/operation'
import type { Person, TestApp } from '#test-app'
import { runQueuedJobs } from '../harness/passTime.ts'

/** Runs FFmpeg in the test's folder. @param args separated by spaces; the last one names the output */
export async function runFfmpeg({ dataDir }: TestApp, args: string): Promise<Buffer> {
  const parts = args.split(' ')
  await promisify(execFile)('ffmpeg', ['-v', 'error', '-y', ...parts], { cwd: dataDir })
  return readFile(join(dataDir, parts.at(-1) ?? ''))
}

/** FFmpeg's inputs for a test picture with a tone. */
export const testSignal = (seconds: number, size = '160x90'): string =>
  `-f lavfi -i testsrc=d=${seconds}:s=${size}:r=25 -f lavfi -i sine=d=${seconds}`

/** Sends bytes of an upload as a tus client does. */
export const patchUpload = ({ app }: TestApp, person: Person, url: string, offset: number | string, payload: Buffer) =>
  app.http.inject({
    method: 'PATCH',
    url,
    payload,
    headers: {
      ...person.headers,
      'tus-resumable': '1.0.0',
      'content-type': 'application/offset+octet-stream',
      'upload-offset': `${offset}`,
    },
  })

/** Uploads a file for the organisation named `at`, and runs its transcoding unless `isQueuedOnly`. */
export async function uploadAsset(
  testApp: TestApp,
  person: Person,
  at: string,
  file: Buffer,
  isQueuedOnly = false,
): Promise<ReturnsOf<typeof getAsset>> {
  const params = { organisationId: testApp.node(at).id, assetId: randomUUID() }
  const { uploadUrl } = await person.call(putAsset, { params, body: { title: '防汛知识', fileName: '防汛.mp4', bytes: file.length } })
  const { statusCode, body } = await patchUpload(testApp, person, uploadUrl, 0, file)
  if (statusCode !== 204) throw new Error(`the upload was refused: ${body}`)
  if (!isQueuedOnly) await runQueuedJobs(testApp.app, 'library.transcode')
  return person.call(getAsset, { params })
}
