/** Opens the S3 bucket, and combines it with the files that are still on disk. */
import { Readable } from 'node:stream'
import type { S3Settings } from '../runtime/config.ts'
import type { DiskStorage } from './diskStorage.ts'
import type { S3Storage } from './s3Storage.ts'
import { isMissingContent, type Storage } from './storage.ts'

/** Loads the AWS SDK, which an installation on disk never needs. It sends no request. */
export async function openBucket(settings: S3Settings): Promise<S3Storage> {
  const { S3Storage } = await import('./s3Storage.ts')
  return new S3Storage(settings)
}

/**
 * Writes to the bucket, and also reads what `npm run files:move` has not moved yet. The disk is tried first: the move writes to the bucket
 * before it deletes from the disk, so this order never misses a file.
 */
export function withDiskFallback(bucket: Storage, disk: DiskStorage): Storage {
  async function* read(key: string, first?: number, last?: number): AsyncGenerator<Buffer> {
    try {
      yield* disk.read(key, first, last)
    } catch (error) {
      if (!isMissingContent(error)) throw error
      yield* bucket.read(key, first, last)
    }
  }
  return {
    write: (key, content) => bucket.write(key, content),
    writeFile: (key, path) => bucket.writeFile(key, path),
    read: (key, first, last) => Readable.from(read(key, first, last), { objectMode: false }),
    stat: async (key) => (await disk.stat(key)) ?? bucket.stat(key),
    remove: (key) => disk.remove(key).then(() => bucket.remove(key)),
    freeBytes: () => bucket.freeBytes(),
  }
}
