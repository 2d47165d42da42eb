/** Content-addressed file storage. Anonymous uploads are encrypted, because any of them can become part of a complaint. */
import { createHash } from 'node:crypto'
import { posix } from 'node:path'
import type { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import type { Context } from '../db/context.ts'
import { assertNoTransaction } from '../db/transact.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { forEachItem } from '../events/jobItems.ts'
import { domainError, DomainError, validationError } from '../runtime/errors.ts'
import type { RunInTransaction } from '../operations/handle.ts'
import type { FileOnDisk } from '../operations/ranges.ts'
import type { Secrets } from '../runtime/secrets.ts'
import { encryptFile } from './encryption.ts'
import { encryptedFolder, fileSubfolders, plainFolder, storedFileKey } from './layout.ts'
import { sanitizeFile } from './sanitize.ts'
import { DiskStorage, type Storage } from './storage.ts'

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

const dayMilliseconds = 86_400_000

/** Which of these file names have a row in `platform.blob`? An encrypted copy replaces the one in `plainFolder`. */
async function findReferenced(ctx: Context, names: readonly string[], subfolder: string): Promise<Set<string>> {
  const hashes = names.filter((name) => /^[0-9a-f]{64}$/.test(name)).map((name) => Buffer.from(name, 'hex'))
  const rows = await ctx.query(sql<{ name: string }>`
    select encode(sha256, 'hex') as name from platform.blob
    where sha256 = any(${hashes}::bytea[]) ${subfolder === plainFolder ? sql`and key_sealed is null` : sql``}`)
  return new Set(rows.map(({ name }) => name))
}

/** Deletes a file older than a day. It is renamed before the age check, so a concurrent upload of the same bytes writes a new copy. */
async function removeIfOld(storage: Storage, key: string): Promise<boolean> {
  const renamed = `${key}.swept`
  if (!(await storage.move(key, renamed))) return false
  const isOld = Date.now() - ((await storage.stat(renamed))?.modifiedAt.getTime() ?? 0) > dayMilliseconds
  await (isOld ? storage.remove(renamed) : storage.move(renamed, key))
  return isOld
}

/** An upload that is validated and on disk, but not yet in the database. */
export interface PreparedFile {
  mediaType: string
  bytes: number
  sha256: string
  source: Buffer
  /** Present if the file was encrypted. */
  key?: Buffer
}

export class Files {
  /** Holds the content. A module may keep unfinished uploads there, under a prefix of its own. */
  readonly storage: Storage
  readonly #secrets: Secrets

  /** @param storage a storage, or the path of a folder on disk */
  constructor(storage: Storage | string, secrets: Secrets) {
    this.storage = typeof storage === 'string' ? new DiskStorage(storage) : storage
    this.#secrets = secrets
  }

  /**
   * Validates an upload and writes it to disk, outside any transaction.
   * @param accountId the future owner; only `anonymousOwner` makes a difference
   * @throws DomainError FILE_TYPE_REFUSED, FILE_NOT_READABLE
   */
  async prepare(upload: Buffer, accountId = systemOwner): Promise<PreparedFile> {
    const { mediaType, content } = await sanitizeFile(upload, accountId === anonymousOwner)
    if (accountId === anonymousOwner && !/^(image|audio)\//.test(mediaType)) throw anonymousFileTypeError()
    const sha256 = createHash('sha256').update(content).digest('hex')
    const prepared = { mediaType, bytes: content.length, sha256, source: createHash('sha256').update(upload).digest() }
    if (isAnonymousOwner(accountId)) return { ...prepared, key: await this.#storeEncrypted(sha256, content) }
    await this.#store(storedFileKey(sha256), content)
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
    await ctx.query(sql`
      insert into platform.file (id, account_id, sha256, source_sha256, name, media_type, bytes)
      values (${id}, ${accountId}, decode(${sha256}, 'hex'), ${source}, ${name}, ${mediaType}, ${bytes})`)
    return { id, name, mediaType, bytes, sha256 }
  }

  /** Streams a generated file of any type to disk, without holding it in memory. Call it outside any transaction. */
  async make(file: FileDescription, content: Readable): Promise<StoredFile> {
    assertNoTransaction('a file')
    const [key, hash] = [`making-${file.id}`, createHash('sha256')]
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
    await this.storage.write(key, count())
    const sha256 = hash.digest('hex')
    await this.adopt(key, sha256)
    return { ...file, bytes, sha256 }
  }

  /** Moves content that is already in the storage to its permanent place. Does nothing if it was moved before. */
  async adopt(key: string, sha256: string): Promise<void> {
    await this.storage.touch(key)
    await this.storage.move(key, storedFileKey(sha256))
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
    const stored = await this.storage.stat(storageKey)
    if (stored !== undefined && stored.bytes >= file.bytes)
      return { ...file, path: this.storage.locate(storageKey), read: (first, last) => this.storage.read(storageKey, first, last) }
    throw new DomainError('NOT_FOUND', {
      sentence: {
        zh: '服务器上的文件缺失或已损坏，请联系系统管理员从备份恢复。',
        en: 'The file is missing or damaged on the server. Ask the system administrator to restore it from a backup.',
      },
    })
  }

  async #locate(ctx: Context, condition: RawBuilder<unknown>): Promise<Omit<FileOnDisk, 'path'> & { storageKey: string }> {
    const { accountId, keySealed, ...rest } = await ctx.get(sql<
      Omit<FileOnDisk, 'path' | 'key'> & { accountId: string; keySealed: Buffer | null }
    >`
      select encode(sha256, 'hex') as sha256, bytes, media_type, account_id, (select key_sealed from platform.blob b where b.sha256 = f.sha256)
      from platform.file f where ${condition}`)
    if (!isAnonymousOwner(accountId)) return { storageKey: storedFileKey(rest.sha256), ...rest }
    if (keySealed === null) return { storageKey: storedFileKey(rest.sha256, plainFolder), ...rest }
    return { storageKey: storedFileKey(rest.sha256, encryptedFolder), key: Buffer.from(this.#secrets.open(keySealed), 'base64'), ...rest }
  }

  /**
   * Deletes unreferenced files older than a day, left by rejected uploads or crashed processes. Also encrypts the anonymous uploads of
   * earlier releases.
   * @returns the number of deleted files
   */
  async sweep(within: RunInTransaction): Promise<number> {
    let deleted = 0
    for (const subfolder of fileSubfolders)
      for (const part of await this.storage.list(subfolder)) {
        const prefix = posix.join(subfolder, part)
        if (part.startsWith('making-') && (await removeIfOld(this.storage, prefix))) deleted += 1
        if (!/^[0-9a-f]{2}$/.test(part)) continue
        const names = await this.storage.list(prefix)
        const referenced = await within((ctx) => findReferenced(ctx, names, subfolder))
        const unused = names.filter((name) => !referenced.has(name)).map((id) => ({ id }))
        await forEachItem(within, unused, async ({ id }) => {
          if (await removeIfOld(this.storage, posix.join(prefix, id))) deleted += 1
        })
        const unencrypted = subfolder === plainFolder ? [...referenced].map((id) => ({ id })) : []
        await forEachItem(within, unencrypted, ({ id }) => this.#encryptExisting(within, id))
      }
    return deleted
  }

  /** Encrypts a plain file. The plain copy stays for another day, because a running backup or download may still need it. */
  async #encryptExisting(within: RunInTransaction, sha256: string): Promise<void> {
    const plain = storedFileKey(sha256, plainFolder)
    const key = await this.#storeEncrypted(sha256, await buffer(this.storage.read(plain)))
    await this.storage.touch(plain)
    await within((ctx) => this.#saveKey(ctx, sha256, key))
  }

  /** Writes the encrypted copy of an anonymous upload. @returns its key */
  async #storeEncrypted(sha256: string, content: Buffer): Promise<Buffer> {
    const { key, encrypted } = encryptFile(content)
    await this.#store(storedFileKey(sha256, encryptedFolder), encrypted)
    return key
  }

  async #saveKey(ctx: Context, sha256: string, key: Buffer): Promise<void> {
    await ctx.query(sql`
      update platform.blob set key_sealed = ${this.#secrets.seal(key.toString('base64'))} where sha256 = decode(${sha256}, 'hex') and key_sealed is null`)
  }

  /** An existing file is only touched, so that `sweep` keeps it. */
  async #store(key: string, content: Buffer): Promise<void> {
    if (!(await this.storage.touch(key))) await this.storage.write(key, [content])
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
  await ctx.query(sql`
    delete from platform.blob b where b.sha256 = any(${deleted.map(({ sha256 }) => sha256)}::bytea[])
      and not exists (select from platform.file f where f.sha256 = b.sha256)`)
}
