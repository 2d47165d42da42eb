/**
 * Where the Parquet files are. DuckDB always reads and writes a local folder. With a bucket, that folder is a bounded cache, which never
 * goes stale because a file's content never changes.
 */
import { randomUUID } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { mkdir, readdir, rename, rm, stat, utimes, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { type Context, discardKeys, isMissingContent, type Services } from '#platform'

export interface FactLocation {
  dataDir: string
  files: Pick<Services['files'], 'bucket'>
}
type Bucket = NonNullable<FactLocation['files']['bucket']>

const cacheLimitBytes = 2 * 1024 ** 3
/** A file that was used this recently may belong to a running query or refresh, so it stays even above the limit. */
const inUseMilliseconds = 600_000
/** Mostly files that a refresh on another machine has replaced. */
const unusedMilliseconds = 86_400_000
const parallelDownloads = 8

export const factsFolder = (dataDir: string): string => join(dataDir, 'analytics')

/** The keys in the bucket of these file names; none without a bucket. */
export const factKeys = ({ files }: FactLocation, names: readonly (string | null)[]): string[] =>
  files.bucket === undefined ? [] : names.flatMap((name) => (name === null ? [] : `analytics/${name}`))

/** Lets the sweep delete these files from the bucket. Call it in the transaction that stops naming them. */
export const discardFactFiles = (ctx: Context, location: FactLocation, names: readonly (string | null)[]): Promise<void> =>
  discardKeys(ctx, factKeys(location, names))

/** Copies a new file to the bucket, if there is one. Its key must be kept when it becomes current. @throws DomainError BUSY */
export async function uploadFactFile(services: Services, name: string | null): Promise<void> {
  for (const key of factKeys(services, [name])) {
    const content = createReadStream(join(factsFolder(services.dataDir), basename(key)))
    await services.files.writeReserved(key, content).finally(() => content.destroy())
  }
}

const downloads = new Map<string, Promise<void>>()

async function download(bucket: Bucket, path: string): Promise<void> {
  const temporary = `${path}.${randomUUID()}`
  try {
    await writeFile(temporary, bucket.read(`analytics/${basename(path)}`), { mode: 0o600 })
    await rename(temporary, path)
  } catch (error) {
    await rm(temporary, { force: true })
    throw isMissingContent(error) ? new Error(`${basename(path)} is not in the bucket`) : error
  }
}

/** Makes sure that the cache has these files, if there is a bucket. @throws DomainError BUSY, or an Error that names a lost file */
export async function cacheFactFiles({ dataDir, files: { bucket } }: FactLocation, paths: readonly string[]): Promise<void> {
  if (bucket === undefined) return
  // The modification time records the last use.
  const touched = await Promise.allSettled(paths.map((path) => utimes(path, new Date(), new Date())))
  const absent = paths.filter((_, n) => touched[n]?.status === 'rejected')
  if (absent.length === 0) return
  await mkdir(factsFolder(dataDir), { recursive: true, mode: 0o700 })
  await trimCache(factsFolder(dataDir))
  const downloadOnce = (path: string): Promise<void> => {
    const running = downloads.get(path) ?? download(bucket, path).finally(() => downloads.delete(path))
    downloads.set(path, running)
    return running
  }
  for (let from = 0; from < absent.length; from += parallelDownloads)
    await Promise.all(absent.slice(from, from + parallelDownloads).map(downloadOnce))
}

/** Deletes the least recently used files above the limit, and those that were not used for a day. */
export async function trimCache(folder: string, limitBytes = cacheLimitBytes): Promise<void> {
  const paths = (await readdir(folder).catch(() => [])).map((name) => join(folder, name))
  const found = await Promise.allSettled(paths.map(async (path) => ({ path, stats: await stat(path) })))
  const entries = found.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []))
  let bytes = 0
  for (const { path, stats } of entries.toSorted((a, b) => b.stats.mtimeMs - a.stats.mtimeMs)) {
    bytes += stats.size
    if (Date.now() - stats.mtimeMs > (bytes > limitBytes ? inUseMilliseconds : unusedMilliseconds)) await rm(path, { force: true })
  }
}
