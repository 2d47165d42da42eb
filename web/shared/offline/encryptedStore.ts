/**
 * The offline store: one IndexedDB database per account. Values are encrypted with a non-extractable device key, and only IDs are plain
 * text. Sign-out deletes the database. Another user's session never opens it.
 *
 * Object stores: `shelf` (cached responses), `outbox` (pending commands), `told` (unread receipts), `words` (small values, drafts and
 * files), `pass` and `key`.
 */
import { type DBSchema, type IDBPDatabase, deleteDB } from 'idb'
import type { DraftStore } from './drafts.ts'
import {
  type CacheChanges,
  type CacheEntry,
  type CacheUpdate,
  isRetained,
  type SyncStore,
  type CommandNotice,
  type PendingCommand,
} from './syncProtocol.ts'
import { openIndexedDb } from '../openIndexedDb.ts'

interface Encrypted {
  iv: Uint8Array<ArrayBuffer>
  bytes: ArrayBuffer
}

interface StoreSchema extends DBSchema {
  key: { key: string; value: CryptoKey }
  words: { key: string; value: Encrypted }
  shelf: { key: [post: string, key: string]; value: Encrypted }
  outbox: { key: number; value: Encrypted & { id: string }; indexes: { id: string } }
  told: { key: string; value: Encrypted }
  pass: { key: string; value: Encrypted & { privateKey: CryptoKey } }
}

/** The key prefix of drafts in the `words` store. */
const draftPrefix = 'draft '

/** Starts the ID of a file that was downloaded rather than written here. Such files are deleted with the cached responses. */
export const cachedFilePrefix = 'cached '
const cachedFiles = () => IDBKeyRange.bound(`file ${cachedFilePrefix}`, `file ${cachedFilePrefix}\uffff`)

const utf8 = new TextDecoder()

const databaseName = (accountId: string) => `yigongli.${accountId}`

/** Creates the device key. If two tabs do so at once, both use the key that was stored first. */
async function newKey(database: IDBPDatabase<StoreSchema>): Promise<CryptoKey> {
  const generated = await crypto.subtle.generateKey({ name: 'AES-GCM', length: 256 }, false, ['encrypt', 'decrypt'])
  const transaction = database.transaction('key', 'readwrite')
  const before = await transaction.store.get('own')
  if (before === undefined) await transaction.store.put(generated, 'own')
  await transaction.done
  return before ?? generated
}

export class EncryptedStore implements SyncStore, DraftStore {
  readonly #database: IDBPDatabase<StoreSchema>
  readonly #key: CryptoKey

  private constructor(database: IDBPDatabase<StoreSchema>, key: CryptoKey) {
    this.#database = database
    this.#key = key
  }

  static async open(accountId: string): Promise<EncryptedStore> {
    const database = await openIndexedDb<StoreSchema>(databaseName(accountId), 2, {
      upgrade(upgrading, before) {
        if (before < 1) {
          upgrading.createObjectStore('key')
          upgrading.createObjectStore('words')
          upgrading.createObjectStore('shelf')
          upgrading.createObjectStore('outbox', { autoIncrement: true }).createIndex('id', 'id', { unique: true })
          upgrading.createObjectStore('told')
        }
        upgrading.createObjectStore('pass')
      },
      // Close immediately when another tab deletes or upgrades the database.
      blocking: (_now, _then, event) => (event.target as IDBDatabase).close(),
    })
    return new EncryptedStore(database, (await database.get('key', 'own')) ?? (await newKey(database)))
  }

  /** Opens the store, runs `work` and closes the store. */
  static async with<T>(accountId: string, work: (store: EncryptedStore) => Promise<T>): Promise<T> {
    const store = await EncryptedStore.open(accountId)
    try {
      return await work(store)
    } finally {
      store.close()
    }
  }

  /** Deletes an account's database. */
  static async forget(accountId: string): Promise<void> {
    await deleteDB(databaseName(accountId))
  }

  close(): void {
    this.#database.close()
  }

  async #encrypt(plaintext: BufferSource): Promise<Encrypted> {
    const iv = crypto.getRandomValues(new Uint8Array(12))
    return { iv, bytes: await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, this.#key, plaintext) }
  }

  #decrypt({ iv, bytes }: Encrypted): Promise<ArrayBuffer> {
    return crypto.subtle.decrypt({ name: 'AES-GCM', iv }, this.#key, bytes)
  }

  #seal(value: unknown): Promise<Encrypted> {
    return this.#encrypt(new TextEncoder().encode(JSON.stringify(value)))
  }

  async #open<T = unknown>(encrypted: Encrypted): Promise<T> {
    return JSON.parse(utf8.decode(await this.#decrypt(encrypted))) as T
  }

  async waiting(): Promise<PendingCommand[]> {
    const transaction = this.#database.transaction('outbox')
    const [keys, values] = await Promise.all([transaction.store.getAllKeys(), transaction.store.getAll()])
    return Promise.all(
      values.map(async (encrypted, n) => ({ ...(await this.#open<Omit<PendingCommand, 'seq'>>(encrypted)), seq: keys[n] ?? 0 })),
    )
  }

  async write(command: Omit<PendingCommand, 'seq'>): Promise<PendingCommand> {
    const encrypted = await this.#seal(command)
    const seq = await this.#database.add('outbox', { ...encrypted, id: command.id })
    return { ...command, seq }
  }

  async arrived(id: string, notice: CommandNotice | undefined, update: CacheUpdate | undefined): Promise<void> {
    const encrypted = notice === undefined ? undefined : await this.#seal(notice)
    const entry = update === undefined ? undefined : await this.#seal(update.entry)
    const transaction = this.#database.transaction(['outbox', 'told', 'shelf'], 'readwrite')
    const seq = await transaction.objectStore('outbox').index('id').getKey(id)
    if (seq !== undefined) {
      void transaction.objectStore('outbox').delete(seq)
      if (encrypted !== undefined) void transaction.objectStore('told').put(encrypted, id)
      if (update !== undefined && entry !== undefined) void transaction.objectStore('shelf').put(entry, [update.postId, update.key])
    }
    await transaction.done
  }

  /** Lists the receipts that the user has not read yet. */
  async told(): Promise<CommandNotice[]> {
    return Promise.all((await this.#database.getAll('told')).map((encrypted) => this.#open<CommandNotice>(encrypted)))
  }

  async read(id: string): Promise<void> {
    await this.#database.delete('told', id)
  }

  async cursor(postId: string): Promise<string | undefined> {
    return this.word(`cursor ${postId}`)
  }

  /** Reads a small value, such as a cursor, the last sync time or the clock offset. */
  async word(name: string): Promise<string | undefined> {
    const encrypted = await this.#database.get('words', name)
    return encrypted === undefined ? undefined : this.#open<string>(encrypted)
  }

  async keepWord(name: string, value: string): Promise<void> {
    await this.#database.put('words', await this.#seal(value), name)
  }

  /** Reads a file that has not been uploaded yet, or a cached one. */
  async file(fileId: string): Promise<Blob | undefined> {
    const encrypted = await this.#database.get('words', `file ${fileId}`)
    return encrypted && new Blob([await this.#decrypt(encrypted)])
  }

  async keepFile(fileId: string, file: Blob): Promise<void> {
    await this.#database.put('words', await this.#encrypt(await file.arrayBuffer()), `file ${fileId}`)
  }

  forgetFile(fileId: string): Promise<void> {
    return this.#database.delete('words', `file ${fileId}`)
  }

  /** Returns the bytes that each cached file takes, by file ID. */
  async cachedFileSizes(): Promise<Map<string, number>> {
    const { store } = this.#database.transaction('words')
    const [names, values] = await Promise.all([store.getAllKeys(cachedFiles()), store.getAll(cachedFiles())])
    return new Map(names.map((name, n) => [name.slice('file '.length), values[n]?.bytes.byteLength ?? 0]))
  }

  async drafts(): Promise<Map<string, unknown>> {
    const transaction = this.#database.transaction('words')
    const all = IDBKeyRange.bound(draftPrefix, `${draftPrefix}\uffff`)
    const [names, values] = await Promise.all([transaction.store.getAllKeys(all), transaction.store.getAll(all)])
    const decrypted = await Promise.all(values.map((encrypted) => this.#open(encrypted)))
    return new Map(names.map((name, n) => [name.slice(draftPrefix.length), decrypted[n]]))
  }

  async keepDraft(name: string, value: unknown): Promise<void> {
    if (value === null) await this.#database.delete('words', draftPrefix + name)
    else await this.#database.put('words', await this.#seal(value), draftPrefix + name)
  }

  /** Reads this phone's activity pass and the non-extractable key that it is bound to. */
  async pass(): Promise<{ privateKey: CryptoKey; kept: unknown } | undefined> {
    const found = await this.#database.get('pass', 'own')
    return found === undefined ? undefined : { privateKey: found.privateKey, kept: await this.#open(found) }
  }

  async keepPass(privateKey: CryptoKey, kept: unknown): Promise<void> {
    await this.#database.put('pass', { ...(await this.#seal(kept)), privateKey }, 'own')
  }

  async keep(postId: string, { put, held, cursor }: CacheChanges): Promise<void> {
    const encrypted = await Promise.all(put.map(async ({ key, entry }) => ({ key, value: await this.#seal(entry) })))
    const encryptedCursor = await this.#seal(cursor)
    const transaction = this.#database.transaction(['shelf', 'words'], 'readwrite')
    const shelf = transaction.objectStore('shelf')
    for (const { key, value } of encrypted) void shelf.put(value, [postId, key])
    if (held !== null) {
      for (const [post, key] of await shelf.getAllKeys(IDBKeyRange.bound([postId], [postId, []]))) {
        if (!isRetained(held, key)) void shelf.delete([post, key])
      }
    }
    void transaction.objectStore('words').put(encryptedCursor, `cursor ${postId}`)
    await transaction.done
  }

  /** Reads all cached responses, by post ID and key. */
  async shelf(): Promise<Map<string, Map<string, CacheEntry>>> {
    const transaction = this.#database.transaction('shelf')
    const [keys, values] = await Promise.all([transaction.store.getAllKeys(), transaction.store.getAll()])
    const entries = await Promise.all(values.map((encrypted) => this.#open<CacheEntry>(encrypted)))
    const kept = new Map<string, Map<string, CacheEntry>>()
    for (const [n, [postId, key]] of keys.entries()) {
      const entry = entries[n]
      const posts = kept.get(postId) ?? new Map<string, CacheEntry>()
      if (entry !== undefined) kept.set(postId, posts.set(key, entry))
    }
    return kept
  }

  /** Deletes the cached responses and cursors of all posts except these, and with the last post the cached files. The outbox stays. */
  async keepPosts(postIds: readonly string[]): Promise<void> {
    const transaction = this.#database.transaction(['shelf', 'words'], 'readwrite')
    if (postIds.length === 0) void transaction.objectStore('words').delete(cachedFiles())
    for (const key of await transaction.objectStore('shelf').getAllKeys())
      if (!postIds.includes(key[0])) void transaction.objectStore('shelf').delete(key)
    for (const name of await transaction.objectStore('words').getAllKeys()) {
      const [what, postId = ''] = name.split(' ')
      if (what === 'cursor' && !postIds.includes(postId)) void transaction.objectStore('words').delete(name)
    }
    await transaction.done
  }
}
