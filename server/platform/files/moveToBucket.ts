/** Copies the files on disk to the bucket. It keeps no state: what is already in the bucket is skipped, so it can be repeated. */
import { createHash } from 'node:crypto'
import type { Readable } from 'node:stream'
import { sql } from '../db/database.ts'
import type { RunInTransaction } from '../operations/handle.ts'
import { canDecrypt } from './chunkedEncryption.ts'
import { listChecksumFolders } from './diskScan.ts'
import type { Files } from './files.ts'
import { anonymousOwner, claimedFileOwner } from './owners.ts'
import { chunkedFolder, chunkedKeySql, encryptedFolder, parseFileKey, plainFolder, recoveryFolder, storedFileKey } from './layout.ts'
import { discardKeys, listReferencedKeys, reserveKey } from './pendingKeys.ts'
import { isMissingContent, type Storage } from './storage.ts'

export interface MoveResult {
  copied: number
  copiedBytes: number
  /** Files that were already in the bucket. */
  skipped: number
  /** Keys whose content on disk does not match its checksum. They are neither copied nor deleted. */
  damaged: string[]
  /** Keys that a file row needs and that are not in the bucket after the move, other than the damaged ones. */
  missing: string[]
}

interface MoveOptions {
  /** Deletes each file from disk once the bucket's copy has been read back and compared. */
  deletesFromDisk: boolean
  progress: (step: 'copy' | 'check', done: number, total: number) => void
}

const parallelFiles = 8

async function checksumOf(content: Readable): Promise<string> {
  const hash = createHash('sha256')
  for await (const chunk of content) hash.update(chunk as Buffer)
  return hash.digest('hex')
}

/** Checks a file on disk: a plain one against its name, an encrypted one by decrypting it. @param checksum of the stored bytes */
async function isDamaged(within: RunInTransaction, { disk, encrypted }: Files, key: string, checksum: string): Promise<boolean> {
  const file = parseFileKey(key)
  if (file === undefined) return false
  if (['', plainFolder].includes(file.subfolder)) return file.sha256 !== checksum
  const fileKey = await encrypted.findKey(within, key)
  return fileKey !== undefined && !(await canDecrypt(fileKey, (first, last) => disk.read(key, first, last)))
}

/** Runs `work` for several items at a time. After a failure it starts no more, and waits for those that run. */
async function forEachInParallel<T>(items: T[], work: (item: T) => Promise<void>): Promise<void> {
  const queue = items.toReversed()
  const errors: unknown[] = []
  const runWorker = async () => {
    while (queue.length > 0 && errors.length === 0) await work(queue.pop() as T).catch((error: unknown) => errors.push(error))
  }
  await Promise.all(Array.from({ length: parallelFiles }, runWorker))
  if (errors.length > 0) throw errors[0]
}

/**
 * Moves everything in the files folder, while the platform may be running with the same bucket.
 * @throws DomainError BUSY if the store fails; Error if it returns other bytes than it was given
 */
export async function moveToBucket(within: RunInTransaction, files: Files, options: MoveOptions): Promise<MoveResult> {
  const { disk, bucket } = files
  if (bucket === undefined) throw new Error('no bucket is configured')
  const result: MoveResult = { copied: 0, copiedBytes: 0, skipped: 0, damaged: [], missing: [] }

  async function moveFile(key: string, target: Storage): Promise<void> {
    const bytes = (await disk.stat(key))?.bytes
    if (bytes === undefined) return
    const isPresent = (await target.stat(key))?.bytes === bytes
    if (isPresent && !options.deletesFromDisk) return void (result.skipped += 1)
    const file = parseFileKey(key)
    const checksum = await checksumOf(disk.read(key))
    if (await isDamaged(within, files, key, checksum)) return void result.damaged.push(key)
    if (isPresent && (await checksumOf(target.read(key))) === checksum) result.skipped += 1
    else {
      // The file may be deleted meanwhile. The sweep then removes the copy.
      if (file !== undefined) await within((ctx) => reserveKey(ctx, key))
      await target.writeFile(key, disk.locate(key))
      if ((await checksumOf(target.read(key))) !== checksum) {
        await target.remove(key)
        throw new Error(`${key} 写入后校验不符，请检查对象存储 / differs after it was written; check the object store`)
      }
      if (file === undefined && (await disk.stat(key)) === undefined) await within((ctx) => discardKeys(ctx, [key]))
      result.copied += 1
      result.copiedBytes += bytes
    }
    if (options.deletesFromDisk) await disk.remove(key)
  }

  const folders = [...moduleFolders, ...(await listChecksumFolders(disk))]
  for (const [index, folder] of folders.entries()) {
    let keys = (await disk.list(folder)).map((name) => `${folder}/${name}`)
    if (!moduleFolders.includes(folder)) keys = [...(await within((ctx) => listReferencedKeys(ctx, keys)))]
    await forEachInParallel(keys, (key) =>
      moveFile(key, bucket).catch(async (error: unknown) => {
        // The platform has deleted the file meanwhile.
        if (!isMissingContent(error) || (await disk.stat(key)) !== undefined) throw error
      }),
    )
    options.progress('copy', index + 1, folders.length)
  }
  result.missing = (await listMissingKeys(within, bucket, options.progress)).filter((key) => !result.damaged.includes(key))
  return result
}

/** Where modules keep their own content: unfinished uploads and live segments. */
const moduleFolders = ['uploads', 'upload-parts', 'live']

/** Looks up the content of every file row in the bucket, in 256 steps by the first byte of its checksum. */
async function listMissingKeys(within: RunInTransaction, bucket: Storage, progress: MoveOptions['progress']): Promise<string[]> {
  const missing: string[] = []
  for (let byte = 0; byte < 256; byte += 1) {
    const [first, last] = [0, 255].map((fill) => Buffer.alloc(32, fill).fill(byte, 0, 1))
    const rows = await within((ctx) =>
      ctx.query(sql<{ sha256: string; subfolder: string }>`
        select distinct encode(sha256, 'hex') as sha256, case when b.convert_after is null or k.storage_key is not null then ${chunkedFolder}
          when f.account_id not in (${anonymousOwner}, ${claimedFileOwner}) then ''
          when b.key_sealed is null then ${plainFolder} else ${encryptedFolder} end as subfolder
        from platform.file f join platform.blob b using (sha256)
          left join platform.file_key k on k.storage_key = ${sql.raw(chunkedKeySql("encode(sha256, 'hex')"))}
        where sha256 between ${first} and ${last}`),
    )
    await forEachInParallel(rows, async ({ sha256, subfolder }) => {
      const isIn = async (folder: string) => (await bucket.stat(storedFileKey(sha256, folder))) !== undefined
      if (await isIn(subfolder)) return
      const isConverted = (await isIn(chunkedFolder)) && (await isIn(recoveryFolder))
      if (!isConverted) missing.push(storedFileKey(sha256, subfolder))
    })
    progress('check', byte + 1, 256)
  }
  return missing
}
