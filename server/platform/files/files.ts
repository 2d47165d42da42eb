/** Content-addressed file storage. Anonymous uploads are encrypted, because any of them can become part of a complaint. */
import { createHash } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import type { Context } from '../db/context.ts'
import { assertNoTransaction, transact } from '../db/transact.ts'
import { type Pool, type RawBuilder, sql } from '../db/database.ts'
import { forEachItem } from '../events/jobItems.ts'
import { domainError, DomainError, validationError } from '../runtime/errors.ts'
import type { RunInTransaction } from '../operations/handle.ts'
import { type FileOnDisk, readStoredFile } from '../operations/ranges.ts'
import type { Secrets } from '../runtime/secrets.ts'
import { withDiskFallback } from './bucket.ts'
import { registerOrphansOnce } from './diskScan.ts'
import { DiskStorage } from './diskStorage.ts'
import { encryptFile } from './encryption.ts'
import { encryptedFolder, fileSubfolders, plainFolder, storedFileKey } from './layout.ts'
import { findOfficeDownloadName } from './officeFormats.ts'
import { discardKeys, removeDueKey, reserveKey, takeDueKeys } from './pendingKeys.ts'
import type { S3Storage } from './s3Storage.ts'
import { sanitizeFile } from './sanitize.ts'
import { type Content, isStorageUnavailable, missingContentError, type Storage } from './storage.ts'

/** Owner of anonymous uploads. They have their own folder and quota, so they cannot use up other users' space. */
export const anonymousOwner = 'ffffffff-ffff-4fff-bfff-ffffffffffff'
/** Owner of an anonymous upload once a record claims it. The file stays in the same folder but leaves the anonymous quota. */
export const claimedFileOwner = 'ffffffff-ffff-4fff-bfff-fffffffffffe'
const isAnonymousOwner = (accountId: string): boolean => [anonymousOwner, claimedFileOwner].includes(accountId)
/** Quota in bytes for one account, or for all anonymous uploads together. */
const quotaOf = (accountId: string): number => (accountId === anonymousOwner ? 20 : 2) * 1024 ** 3
/** Owner of files that the app generates. */
const systemOwner = '00000000-0000-0000-0000-000000000000'

export interface StoredFile {
  id: string
  name: string
  mediaType: string
  bytes: number
  sha256: string
}

/** A file that the app is about to generate. */
export type FileDescription = Pick<StoredFile, 'id' | 'name' | 'mediaType'>

/** Anonymous users cannot upload PDF, which keeps its author metadata, or video, which cannot be redacted. */
const anonymousFileTypeError = () =>
  new DomainError('FILE_TYPE_REFUSED', {
    status: 415,
    sentence: { zh: '仅支持上传照片和录音。', en: 'Only photos and voice recordings can be uploaded.' },
  })

/** An upload that is validated and stored, but not yet in the database. */
export interface PreparedFile {
  mediaType: string
  bytes: number
  sha256: string
  source: Buffer
  /** Present if the file was encrypted. */
  key?: Buffer
}

export class Files {
  /** Holds the content. A module may keep other content there, under a prefix of its own. */
  readonly storage: Storage
  /** The local folder. With a bucket, it holds only temporary files and those that are not moved yet. */
  readonly disk: DiskStorage
  /** Undefined if files are stored on disk. */
  readonly bucket: S3Storage | undefined
  readonly #secrets: Secrets
  readonly #within: RunInTransaction

  /** @param pool for reserving keys, which commits before the caller's transaction */
  constructor(folder: string, secrets: Secrets, pool: Pool, bucket?: S3Storage) {
    this.disk = new DiskStorage(folder)
    this.bucket = bucket
    this.storage = bucket === undefined ? this.disk : withDiskFallback(bucket, this.disk)
    this.#secrets = secrets
    this.#within = (work) => transact(pool, work)
  }

  /**
   * Validates an upload and stores it, outside any transaction.
   * @param accountId the future owner; only `anonymousOwner` makes a difference
   * @param options `allowsOffice` also accepts Word and Excel files, which are stored unchanged
   * @throws DomainError FILE_TYPE_REFUSED, FILE_NOT_READABLE, BUSY
   */
  async prepare(upload: Buffer, accountId = systemOwner, options: { allowsOffice?: boolean } = {}): Promise<PreparedFile> {
    const { mediaType, content } = await sanitizeFile(upload, accountId === anonymousOwner, options.allowsOffice)
    if (accountId === anonymousOwner && !/^(image|audio)\//.test(mediaType)) throw anonymousFileTypeError()
    const sha256 = createHash('sha256').update(content).digest('hex')
    const prepared = { mediaType, bytes: content.length, sha256, source: createHash('sha256').update(upload).digest() }
    if (isAnonymousOwner(accountId)) return { ...prepared, key: await this.#storeEncrypted(sha256, content) }
    await this.#storeBuffer(storedFileKey(sha256), content)
    return prepared
  }

  /**
   * Checks the quota, and that the id is free or belongs to this same file. Called before and after the slow processing.
   * @returns the file if it already exists
   * @throws DomainError QUOTA_FULL, ID_TAKEN
   */
  async find(
    ctx: Context,
    id: string,
    upload: { source: Buffer; bytes: number },
    accountId = ctx.account.id,
  ): Promise<StoredFile | undefined> {
    const before = await ctx.find(sql<StoredFile & { accountId: string; source: Buffer }>`
      select id, name, media_type, bytes, encode(sha256, 'hex') as sha256, account_id, source_sha256 as source
      from platform.file where id = ${id}`)
    if (before !== undefined) {
      if (before.accountId !== accountId || !before.source.equals(upload.source)) throw new DomainError('ID_TAKEN')
      return { id, name: before.name, mediaType: before.mediaType, bytes: before.bytes, sha256: before.sha256 }
    }
    const { used } = await ctx.get(
      sql<{
        used: number
      }>`select coalesce(sum(bytes), 0)::bigint as used from platform.file where account_id = ${accountId} and not of_office`,
    )
    if (used + upload.bytes <= quotaOf(accountId)) return undefined
    throw domainError('QUOTA_FULL', '您的文件空间已满，请清理后重试。', 'Your file storage is full. Delete unused files and try again.')
  }

  /**
   * Records a prepared file; idempotent for the same id and bytes.
   * @param accountId the owner; default: the caller (the demo passes others)
   * @throws DomainError QUOTA_FULL, ID_TAKEN
   */
  async put(ctx: Context, id: string, name: string, prepared: PreparedFile, accountId = ctx.account.id): Promise<StoredFile> {
    const before = await this.find(ctx, id, prepared, accountId)
    if (before !== undefined) return before
    const { mediaType, bytes, sha256, source, key } = prepared
    await ctx.query(sql`
      insert into platform.blob (sha256, bytes, media_type) values (decode(${sha256}, 'hex'), ${bytes}, ${mediaType}) on conflict do nothing`)
    if (key !== undefined) await this.#saveKey(ctx, sha256, key)
    const fileName = findOfficeDownloadName(name, mediaType) ?? name
    await ctx.query(sql`
      insert into platform.file (id, account_id, sha256, source_sha256, name, media_type, bytes)
      values (${id}, ${accountId}, decode(${sha256}, 'hex'), ${source}, ${fileName}, ${mediaType}, ${bytes})`)
    return { id, name: fileName, mediaType, bytes, sha256 }
  }

  /** Stores a generated file of any type, without holding it in memory. Call it outside any transaction. @throws DomainError BUSY */
  async make(file: FileDescription, content: Readable): Promise<StoredFile> {
    assertNoTransaction('a file')
    const hash = createHash('sha256')
    let bytes = 0
    // The stream can fail before it is read. Reading then reports the error.
    content.on('error', () => {})
    async function* count(): AsyncGenerator<Buffer> {
      for await (const part of content as AsyncIterable<Buffer | string>) {
        const chunk = typeof part === 'string' ? Buffer.from(part) : part
        hash.update(chunk)
        bytes += chunk.length
        yield chunk
      }
    }
    // The key is the checksum, which is known only at the end.
    return this.disk.withTemporaryFile(count(), async (path) => {
      const sha256 = hash.digest('hex')
      const key = storedFileKey(sha256)
      await this.#reserve(key)
      // Written even if it exists, so that generating a file again repairs a damaged one.
      await this.storage.writeFile(key, path)
      return { ...file, bytes, sha256 }
    })
  }

  /**
   * Writes a module's own content. The sweep deletes it after a day, unless a transaction calls `keepKeys`.
   * @param key must never have been used before
   * @throws DomainError BUSY
   */
  async writeReserved(key: string, content: Content): Promise<void> {
    await this.#reserve(key)
    await this.storage.write(key, content)
  }

  /** Frees the space of a module's own keys at once, after `discardKeys` has committed. If the store is down, the sweep does it. */
  async removeDiscarded(keys: readonly string[]): Promise<void> {
    try {
      for (const key of keys) await removeDueKey(this.#within, this.storage, key)
    } catch (error) {
      if (!isStorageUnavailable(error)) throw error
    }
  }

  /** Returns a path from which a program such as FFmpeg can read an unencrypted file. From a bucket, it is downloaded into `folder`. */
  async toLocalPath(file: FileOnDisk, folder: string, signal: AbortSignal): Promise<string> {
    if (this.bucket === undefined) return file.path
    const path = join(folder, file.sha256)
    await writeFile(path, readStoredFile(file), { mode: 0o600, signal })
    return path
  }

  /** Records a generated file, replacing any with the same id. It counts against no user's quota. */
  async keepMade(ctx: Context, { id, name, mediaType, bytes, sha256 }: StoredFile): Promise<void> {
    await ctx.query(sql`
      insert into platform.blob (sha256, bytes, media_type) values (decode(${sha256}, 'hex'), ${bytes}, ${mediaType}) on conflict do nothing`)
    await ctx.query(sql`
      insert into platform.file (id, account_id, sha256, source_sha256, name, media_type, bytes)
      values (${id}, ${systemOwner}, decode(${sha256}, 'hex'), decode(${sha256}, 'hex'), ${name}, ${mediaType}, ${bytes})
      on conflict (id) do update set sha256 = excluded.sha256, source_sha256 = excluded.source_sha256, name = excluded.name, bytes = excluded.bytes`)
  }

  /** Gets one of the caller's own files. @throws DomainError NOT_FOUND */
  open(ctx: Context, id: string): Promise<FileOnDisk> {
    return this.#find(ctx, sql`id = ${id} and account_id = ${ctx.account.id}`)
  }

  /** Gets a record's attachment, regardless of its owner. Check access to the record first. @throws DomainError NOT_FOUND */
  openHeld(ctx: Context, id: string): Promise<FileOnDisk> {
    return this.#find(ctx, sql`id = ${id}`)
  }

  /** @throws DomainError NOT_FOUND, also when the file is missing or cut short on disk */
  async #find(ctx: Context, condition: RawBuilder<unknown>): Promise<FileOnDisk> {
    const { storageKey, ...file } = await this.#locate(ctx, condition)
    // A bucket is not asked while the transaction is open. Reading reports a missing object.
    if (this.bucket === undefined && ((await this.disk.stat(storageKey))?.bytes ?? -1) < file.bytes) throw missingContentError()
    return { ...file, path: this.disk.locate(storageKey), read: (first, last) => this.#read(storageKey, first, last) }
  }

  /** A short object in a bucket must fail, or a client would wait for the rest of the promised length. */
  #read(key: string, first = 0, last?: number): Readable {
    const { storage } = this
    if (this.bucket === undefined || last === undefined) return storage.read(key, first, last)
    async function* readAll(expected: number): AsyncGenerator<Buffer> {
      for await (const chunk of storage.read(key, first, last) as AsyncIterable<Buffer>) {
        expected -= chunk.length
        yield chunk
      }
      if (expected > 0) throw missingContentError()
    }
    return Readable.from(readAll(last + 1 - first), { objectMode: false })
  }

  async #locate(ctx: Context, condition: RawBuilder<unknown>): Promise<Omit<FileOnDisk, 'path'> & { storageKey: string }> {
    const { accountId, keySealed, name, ...row } = await ctx.get(sql<
      Omit<FileOnDisk, 'path' | 'key'> & { accountId: string; name: string; keySealed: Buffer | null }
    >`
      select encode(sha256, 'hex') as sha256, name, bytes, media_type, account_id, (select key_sealed from platform.blob b where b.sha256 = f.sha256)
      from platform.file f where ${condition}`)
    const rest = { ...row, downloadName: findOfficeDownloadName(name, row.mediaType) }
    if (!isAnonymousOwner(accountId)) return { storageKey: storedFileKey(rest.sha256), ...rest }
    if (keySealed === null) return { storageKey: storedFileKey(rest.sha256, plainFolder), ...rest }
    return { storageKey: storedFileKey(rest.sha256, encryptedFolder), key: Buffer.from(this.#secrets.open(keySealed), 'base64'), ...rest }
  }

  /**
   * Deletes the content of deleted files, and what rejected uploads or crashed processes left more than a day ago. Also encrypts the
   * anonymous uploads of earlier releases.
   * @returns the number of deleted files
   */
  async sweep(within: RunInTransaction): Promise<number> {
    await registerOrphansOnce(within, this.disk)
    let deleted = 0
    for (let after: string | undefined = ''; after !== undefined;) {
      const cursor: string = after
      const { unused, next } = await within((ctx) => takeDueKeys(ctx, cursor))
      const items = unused.map((id) => ({ id }))
      await forEachItem(within, items, async ({ id }) => {
        if (await removeDueKey(within, this.storage, id)) deleted += 1
      })
      after = next
    }
    const unencrypted = await within((ctx) =>
      ctx.query(sql<{ id: string }>`
        select distinct encode(sha256, 'hex') as id from platform.file f join platform.blob b using (sha256)
        where f.account_id in (${anonymousOwner}, ${claimedFileOwner}) and b.key_sealed is null`),
    )
    await forEachItem(within, unencrypted, ({ id }) => this.#encryptExisting(within, id))
    return deleted
  }

  /** Encrypts a plain file. The plain copy stays for another day, because a running backup or download may still need it. */
  async #encryptExisting(within: RunInTransaction, sha256: string): Promise<void> {
    const plain = storedFileKey(sha256, plainFolder)
    if ((await this.storage.stat(plain)) === undefined) return
    const key = await this.#storeEncrypted(sha256, await buffer(this.storage.read(plain)))
    await within((ctx) => this.#saveKey(ctx, sha256, key))
  }

  /** Writes the encrypted copy of an anonymous upload. @returns its key */
  async #storeEncrypted(sha256: string, content: Buffer): Promise<Buffer> {
    const { key, encrypted } = encryptFile(content)
    await this.#storeBuffer(storedFileKey(sha256, encryptedFolder), encrypted)
    return key
  }

  /** Records the key of an encrypted copy. The plain copy that an earlier release may have stored is then due in a day. */
  async #saveKey(ctx: Context, sha256: string, key: Buffer): Promise<void> {
    await ctx.query(sql`
      with saved as (
        update platform.blob set key_sealed = ${this.#secrets.seal(key.toString('base64'))}
        where sha256 = decode(${sha256}, 'hex') and key_sealed is null returning sha256)
      insert into platform.pending_key (key, due_at)
      select ${storedFileKey(sha256, plainFolder)}, platform.now() + interval '1 day' from saved
      where exists (select from platform.file f where f.sha256 = saved.sha256)
      on conflict (key) do update set due_at = excluded.due_at`)
  }

  #reserve(key: string): Promise<void> {
    return this.#within((ctx) => reserveKey(ctx, key))
  }

  /** Existing content is only reserved, so that `sweep` keeps it. A copy that is still on one machine's disk does not count for a bucket. */
  async #storeBuffer(key: string, content: Buffer): Promise<void> {
    await this.#reserve(key)
    if ((await (this.bucket ?? this.disk).stat(key))?.bytes !== content.length) await this.storage.write(key, [content])
  }
}

/**
 * Checks that each file belongs to the caller or is already attached to the record.
 * @throws DomainError INVALID naming the first other file, in `body.fileIds`
 */
export async function assertOwnsFiles(ctx: Context, fileIds: readonly string[], attachedIds: readonly string[]): Promise<void> {
  const added = fileIds.filter((id) => !attachedIds.includes(id))
  if (added.length === 0) return
  const own = await ctx.query(sql<{ id: string }>`
    select id from platform.file where id = any(${added}::uuid[]) and account_id = ${ctx.account.id}`)
  const missing = fileIds.findIndex((id) => added.includes(id) && !own.some((file) => file.id === id))
  if (missing < 0) return
  throw validationError('INVALID', `body.fileIds.${missing}`, '文件不存在，请重新上传。', 'File not found. Upload it again.')
}

/** Excludes files attached to an official record from the uploader's quota, because a clerk scans documents all day. */
export const exemptFromQuota = (ctx: Context, ids: readonly string[]): Promise<unknown> =>
  ctx.query(sql`update platform.file set of_office = true where id = any(${ids}::uuid[]) and account_id = ${ctx.account.id}`)

/** Claims anonymous uploads for a record, so that no other record can. @returns the files that were claimed */
export const claimAnonymousFiles = async (ctx: Context, ids: readonly string[]): Promise<FileDescription[]> =>
  ids.length === 0
    ? []
    : ctx.query(sql<FileDescription>`
    update platform.file set account_id = ${claimedFileOwner}, source_sha256 = sha256 where id = any(${ids}::uuid[]) and account_id = ${anonymousOwner}
    returning id, name, media_type`)

/** Deletes file rows; the nightly sweep removes content that no other file shares. @param condition SQL condition on `platform.file` */
export async function deleteFiles(ctx: Context, condition: RawBuilder<unknown>): Promise<void> {
  const deleted = await ctx.query(sql<{ sha256: Buffer }>`delete from platform.file where ${condition} returning sha256`)
  const unused = await ctx.query(sql<{ sha256: string }>`
    delete from platform.blob b where b.sha256 = any(${deleted.map(({ sha256 }) => sha256)}::bytea[])
      and not exists (select from platform.file f where f.sha256 = b.sha256) returning encode(sha256, 'hex') as sha256`)
  await discardKeys(
    ctx,
    unused.flatMap(({ sha256 }) => fileSubfolders.map((subfolder) => storedFileKey(sha256, subfolder))),
  )
}
