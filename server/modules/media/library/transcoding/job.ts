/** The transcoding job. It keeps no state of its own, so after a crash the queue simply runs it again. */
import { randomUUID } from 'node:crypto'
import { createReadStream, existsSync } from 'node:fs'
import { mkdir, readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  type Context,
  DomainError,
  insert,
  isMissingContent,
  isStorageUnavailable,
  type Job,
  missingContentError,
  readStoredFile,
  type RunInTransaction,
  type Services,
  sql,
  type StoredFile,
  update,
} from '#platform'
import type { AssetRecord } from '../access.ts'
import { deleteOutputs } from '../assets.ts'
import { deleteUploadParts, readUploadParts } from '../uploadParts.ts'
import { refusal } from './failures.ts'
import { hasFfmpeg } from './ffmpeg.ts'
import { type RenditionOutput, transcode } from './ladder.ts'
import { assertPlausibleHead, probe, probePlayable } from './probe.ts'

/** A file that brings its worker down must not do so for ever. */
const maxStarts = 5
const pollMilliseconds = 1000

interface Result {
  columns: Pick<AssetRecord, 'kind' | 'durationSeconds' | 'originalSeconds' | 'downloadFileId' | 'posterFileId' | 'notices'>
  files: StoredFile[]
  renditions: (RenditionOutput & { fileId: string })[]
}

const shutdowns = new WeakMap<Services, AbortController>()

/** Implements `Module.whileOpen`: closing the app ends a running FFmpeg, and the job stays queued. */
export async function stopTranscodingOnClose(services: Services): Promise<() => void> {
  const shutdown = new AbortController()
  shutdowns.set(services, shutdown)
  return () => shutdown.abort()
}

/** Joins the parts of a complete upload into a stored file. @returns the file's id */
async function storeOriginal(within: RunInTransaction, services: Services, asset: AssetRecord, signal: AbortSignal): Promise<string> {
  if (asset.originalFileId !== null) return asset.originalFileId
  const { files } = services
  const original = await files
    .make(
      { id: randomUUID(), name: asset.fileName, mediaType: 'application/octet-stream' },
      Readable.from(readUploadParts(within, services, asset.id), { signal }),
    )
    .catch((error: unknown) => Promise.reject(isMissingContent(error) ? missingContentError() : error))
  const { id, partKeys } = await within(async (ctx) => {
    // Another run may have been faster.
    const saved = await ctx.get(sql<{ id: string }>`
      update library.asset set original_file_id = coalesce(original_file_id, ${original.id}) where id = ${asset.id} returning original_file_id as id`)
    if (saved.id === original.id) await files.keepMade(ctx, original)
    return { ...saved, partKeys: await deleteUploadParts(ctx, [asset.id]) }
  })
  await files.removeDiscarded(partKeys)
  return id
}

/** Makes an empty folder outside the backed-up files, and removes what earlier runs of this asset left. */
async function createWorkFolder({ dataDir }: Services, assetId: string): Promise<string> {
  const parent = join(dataDir, 'transcoding')
  const folder = join(parent, `${assetId}-${randomUUID()}`)
  for (const name of await readdir(parent).catch(() => []))
    if (name.startsWith(assetId)) await rm(join(parent, name), { recursive: true, force: true, maxRetries: 3 })
  await mkdir(folder, { recursive: true, mode: 0o700 })
  return folder
}

/** @throws DomainError with the reason why the file is refused */
async function processAsset(
  within: RunInTransaction,
  services: Services,
  asset: AssetRecord,
  options: { folder: string; signal: AbortSignal; onProgress: (percent: number) => void },
): Promise<Result> {
  const { files } = services
  const originalId = await storeOriginal(within, services, asset, options.signal)
  const original = await within((ctx) => files.openHeld(ctx, originalId))
  assertPlausibleHead(await buffer(readStoredFile(original, 0, 65_535)), original.bytes)
  const path = await files.toLocalPath(original, options.folder, options.signal)
  const trim = asset.trimStart === null || asset.trimEnd === null ? null : { start: asset.trimStart, end: asset.trimEnd }
  if (!hasFfmpeg()) {
    if (trim !== null) throw refusal('needsFfmpeg')
    const { seconds, mediaType } = await probePlayable(path)
    const download = { id: randomUUID(), name: asset.fileName, mediaType, bytes: original.bytes, sha256: original.sha256 }
    const kind = mediaType.startsWith('video') ? 'VIDEO' : 'AUDIO'
    const columns = {
      kind,
      durationSeconds: seconds,
      originalSeconds: seconds,
      downloadFileId: download.id,
      posterFileId: null,
      notices: [],
    }
    return { columns, files: [download], renditions: [] }
  }
  const source = await probe(path, options.signal)
  const { renditions, seconds } = await transcode(source, trim, options)
  const stored: StoredFile[] = []
  const store = async (name: string, mediaType: string): Promise<string> => {
    const id = randomUUID()
    stored.push(await files.make({ id, name, mediaType }, createReadStream(join(options.folder, name))))
    return id
  }
  const isVideo = source.video !== undefined
  const columns = {
    kind: isVideo ? 'VIDEO' : 'AUDIO',
    durationSeconds: seconds,
    originalSeconds: trim === null ? seconds : asset.originalSeconds,
    downloadFileId: await store('download.mp4', isVideo ? 'video/mp4' : 'audio/mp4'),
    posterFileId: existsSync(join(options.folder, 'poster.jpg')) ? await store('poster.jpg', 'image/jpeg') : null,
    notices: source.notices,
  }
  const withFiles = await Promise.all(renditions.map(async (each) => ({ ...each, fileId: await store(`${each.name}.mp4`, 'video/mp4') })))
  return { columns, files: stored, renditions: withFiles }
}

async function saveResult(ctx: Context, { files }: Services, asset: AssetRecord, result: Result): Promise<void> {
  await deleteOutputs(ctx, asset)
  for (const file of result.files) await files.keepMade(ctx, file)
  for (const rendition of result.renditions) await ctx.query(insert('library.rendition', { assetId: asset.id, ...rendition }))
  await ctx.query(update('library.asset', { id: asset.id }, { ...result.columns, state: 'READY', percent: 100 }))
}

export const transcodeJob = (services: Services): Job => ({
  name: 'library.transcode',
  long: true,
  async steps(within, { id, run }) {
    const shutdown = shutdowns.get(services)?.signal ?? new AbortController().signal
    // The worker stops after the last requests have ended, and then queues the job again.
    if (shutdown.aborted) return sleep(pollMilliseconds, 'again' as const)
    // Cancelling, trimming or deleting the asset ends this run.
    const isCurrent = sql`id = ${id} and run = ${run} and state in ('QUEUED', 'TRANSCODING')`
    const asset = await within((ctx) =>
      ctx.find(
        sql<AssetRecord>`update library.asset set state = 'TRANSCODING', percent = 0, starts = starts + 1 where ${isCurrent} returning *`,
      ),
    )
    if (asset === undefined) return
    const outdated = new AbortController()
    let percent = 0
    const report = async () => {
      const row = await within((ctx) => ctx.find(sql`update library.asset set percent = ${percent} where ${isCurrent} returning id`))
      if (row === undefined) outdated.abort()
    }
    const folder = await createWorkFolder(services, asset.id)
    // A database outage need not waste the work done so far.
    const timer = setInterval(() => void report().catch(() => {}), pollMilliseconds)
    try {
      if (asset.starts > maxStarts) throw refusal('interrupted')
      const signal = AbortSignal.any([outdated.signal, shutdown])
      const result = await processAsset(within, services, asset, { folder, signal, onProgress: (value) => (percent = value) })
      await within(async (ctx) => {
        const current = await ctx.find(sql<AssetRecord>`select * from library.asset where ${isCurrent} for update`)
        if (current !== undefined) await saveResult(ctx, services, current, result)
      })
    } catch (error) {
      if (outdated.signal.aborted) return
      if (shutdown.aborted || isStorageUnavailable(error)) {
        // The file is not at fault, so this start does not count. The queue runs the job again.
        await within((ctx) => ctx.query(sql`update library.asset set state = 'QUEUED', starts = starts - 1 where ${isCurrent}`))
        if (shutdown.aborted) return 'again'
        throw error
      }
      const failure = (error as NodeJS.ErrnoException).code === 'ENOSPC' ? refusal('diskFull') : error
      if (!(failure instanceof DomainError)) throw error
      if (failure.cause !== undefined) services.log.warn({ assetId: asset.id, errors: failure.cause }, 'FFmpeg failed')
      await within((ctx) =>
        ctx.query(sql`update library.asset set state = 'FAILED', failure = ${JSON.stringify(failure.sentence)}::jsonb where ${isCurrent}`),
      )
    } finally {
      clearInterval(timer)
      await rm(folder, { recursive: true, force: true })
    }
  },
})
