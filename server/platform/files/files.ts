/** Content-addressed file storage. Every file is encrypted, because the same content can be public in one record and private in another. */
import { createHash } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import type { Context } from '../db/context.ts'
import { assertNoTransaction, transact } from '../db/transact.ts'
import { type Pool, type RawBuilder, sql } from '../db/database.ts'
import { forEachItem } from '../events/jobItems.ts'
import { domainError, DomainError, validationError } from '../runtime/errors.ts'
import type { RunInTransaction } from '../operations/handle.ts'
import { type FileOnDisk, readStoredFile } from '../operations/ranges.ts'
import type { Secrets } from '../runtime/secrets.ts'
import { withDiskFallback } from './bucket.ts'
import { type BlobKeys, type Copy, listCopies, readCopies } from './copies.ts'
import { registerOrphansOnce } from './diskScan.ts'
import { DiskStorage } from './diskStorage.ts'
import { EncryptedStorage } from './encryptedStorage.ts'
import { chunkedFolder, chunkedKeySql, storedFileKey } from './layout.ts'
import { findOfficeDownloadName } from './officeFormats.ts'
import { removeDueKey, reserveKey, takeDueKeys } from './pendingKeys.ts'
import type { S3Storage } from './s3Storage.ts'
import { sanitizeFile } from './sanitize.ts'
import { type Content, isStorageUnavailable, missingContentError, type Storage } from './storage.ts'
import { anonymousOwner, claimedFileOwner, systemOwner } from './owners.ts'
import { sweepAfterSql } from './holds.ts'

/** Quota in bytes for one account, or for all anonymous uploads together. */
const quotaOf = (accountId: string): number => (accountId === anonymousOwner ? 20 : 2) * 1024 ** 3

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
}

/** Content that reached the storage without encryption is left to the conversion job. */
const putBlob = (ctx: Context, { sha256, bytes, mediaType }: Omit<PreparedFile, 'source'>): Promise<unknown> =>
  ctx.query(sql`
    insert into platform.blob (sha256, bytes, media_type, convert_after)
    values (decode(${sha256}, 'hex'), ${bytes}, ${mediaType},
      case when not exists (select from platform.file_key where storage_key = ${storedFileKey(sha256, chunkedFolder)}) then platform.now() end)
    on conflict do nothing`)

export class Files {
  /** Holds the stored bytes, and encrypts nothing itself. */
  readonly storage: Storage
  /** The local folder. With a bucket, it holds only temporary files and those that are not moved yet. */
  readonly disk: DiskStorage
  /** Undefined if files are stored on disk. */
  readonly bucket: S3Storage | undefined
  /** A module keeps user content that is not a file here, under a prefix of its own. */
  readonly encrypted: EncryptedStorage
  readonly #within: RunInTransaction

  /** @param pool for reserving keys, which commits before the caller's transaction */
  constructor(folder: string, secrets: Secrets, pool: Pool, bucket?: S3Storage) {
    this.disk = new DiskStorage(folder)
    this.bucket = bucket
    this.storage = bucket === undefined ? this.disk : withDiskFallback(bucket, this.disk)
    this.#within = (work) => transact(pool, work)
    this.encrypted = new EncryptedStorage(this, secrets, this.#within)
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
    await this.encrypted.storeBuffer(sha256, content)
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
    throw domainError(
      'QUOTA_FULL',
      '您的文件空间已满，请在“未使用的文件”中清理后重试。',
      'Your file storage is full. Delete some under Unused uploads, and try again.',
    )
  }

  /**
   * Records a prepared file; idempotent for the same id and bytes. An account's upload is deleted later, unless a record holds it.
   * @param accountId the owner; default: the caller (the demo passes others)
   * @throws DomainError QUOTA_FULL, ID_TAKEN
   */
  async put(ctx: Context, id: string, name: string, prepared: PreparedFile, accountId = ctx.account.id): Promise<StoredFile> {
    const before = await this.find(ctx, id, prepared, accountId)
    if (before !== undefined) return before
    const { mediaType, bytes, sha256, source } = prepared
    await putBlob(ctx, { sha256, bytes, mediaType })
    const fileName = findOfficeDownloadName(name, mediaType) ?? name
    await ctx.query(sql`
      insert into platform.file (id, account_id, sha256, source_sha256, name, media_type, bytes, sweep_after)
      values (${id}, ${accountId}, decode(${sha256}, 'hex'), ${source}, ${fileName}, ${mediaType}, ${bytes},
        ${accountId === anonymousOwner || accountId === systemOwner ? null : sweepAfterSql})`)
    return { id, name: fileName, mediaType, bytes, sha256 }
  }

  /** Stores a generated file of any type, without holding it in memory. Call it outside any transaction. @throws DomainError BUSY */
  async make(file: FileDescription, content: Readable): Promise<StoredFile> {
    assertNoTransaction('a file')
    // The stream can fail before it is read. Reading then reports the error.
    content.on('error', () => {})
    const { bytes, sha256 } = await this.encrypted.storeStream(content)
    return { ...file, bytes, sha256 }
  }

  /**
   * Writes a module's own content without encryption. The sweep deletes it after a day, unless a transaction calls `keepKeys`.
   * @param key must never have been used before
   * @throws DomainError BUSY
   */
  async writeReserved(key: string, content: Content): Promise<void> {
    await this.#within((ctx) => reserveKey(ctx, key))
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

  /** Decrypts a file into `folder` for a program such as FFmpeg. The caller deletes the folder. @returns the path */
  async toLocalPath(file: FileOnDisk, folder: string, signal: AbortSignal): Promise<string> {
    const path = join(folder, file.sha256)
    await writeFile(path, readStoredFile(file), { mode: 0o600, signal })
    return path
  }

  /** Records a generated file, replacing any with the same id. It counts against no user's quota. */
  async keepMade(ctx: Context, { id, name, mediaType, bytes, sha256 }: StoredFile): Promise<void> {
    await putBlob(ctx, { sha256, bytes, mediaType })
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
    const { name, mediaType, ...blob } = await ctx.get(sql<BlobKeys & { name: string; mediaType: string }>`
      select hex as sha256, name, bytes, media_type,
        (select key_sealed from platform.blob b where b.sha256 = f.sha256) as legacy_key_sealed,
        (select key_sealed from platform.file_key where storage_key = ${sql.raw(chunkedKeySql('hex'))})
      from (select *, encode(sha256, 'hex') as hex from platform.file where ${condition}) f`)
    const copies = listCopies(this, blob)
    // Without a key, the file is still waiting for its conversion.
    const reportDamage = (): void => void (blob.keySealed !== null && this.#queueRepair(blob.sha256))
    return {
      sha256: blob.sha256,
      bytes: blob.bytes,
      mediaType,
      downloadName: findOfficeDownloadName(name, mediaType),
      path: await this.#locate(copies, reportDamage),
      read: (first, last) => Readable.from(readCopies(copies, reportDamage, first, last), { objectMode: false }),
    }
  }

  /** A bucket is not asked while the transaction is open. Reading reports a missing object. */
  async #locate(copies: readonly Copy[], reportDamage: () => void): Promise<string> {
    for (const { storageKey, minBytes } of copies)
      if (this.bucket !== undefined || ((await this.disk.stat(storageKey))?.bytes ?? -1) >= minBytes) return this.disk.locate(storageKey)
    reportDamage()
    throw missingContentError()
  }

  /** The conversion job repairs the file from an older copy, or reports it on the status page. If this write fails, the next read repeats it. */
  async #queueRepair(sha256: string): Promise<void> {
    await this.#within((ctx) =>
      ctx.query(
        sql`update platform.blob set convert_after = platform.now() where sha256 = decode(${sha256}, 'hex') and convert_after is null`,
      ),
    ).catch(() => {})
  }

  /** Counts the installation's distinct contents. `plain` are those that the conversion has not finished, and those found damaged. */
  countByEncryption(ctx: Context): Promise<{ encrypted: number; plain: number }> {
    return ctx.get(sql<{ encrypted: number; plain: number }>`
      select count(*) - count(convert_after) as encrypted, count(convert_after) as plain from platform.blob`)
  }

  /**
   * Deletes the content of deleted files, and what rejected uploads or crashed processes left more than a day ago.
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
    return deleted
  }
}

/**
 * Checks that each file belongs to the caller or is already attached to the record. It also takes them off the sweep, for outside modules
 * that write no holds.
 * @throws DomainError INVALID naming the first other file, in `body.fileIds`
 */
export async function assertOwnsFiles(ctx: Context, fileIds: readonly string[], attachedIds: readonly string[]): Promise<void> {
  const added = fileIds.filter((id) => !attachedIds.includes(id))
  if (added.length === 0) return
  const own = await ctx.query(sql<{ id: string }>`
    update platform.file set sweep_after = null where id = any(${added}::uuid[]) and account_id = ${ctx.account.id} returning id`)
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
