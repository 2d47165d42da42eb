/**
 * The offline store: one IndexedDB database per account. Values are encrypted with a non-extractable device key, and only IDs are plain
 * text. Sign-out deletes the database. Another user's session never opens it.
 *
 * Object stores: `shelf` (cached responses), `outbox` (pending commands), `told` (unread receipts), `words` (small values, drafts and
 * files), `pass` and `key`.
 */
import { type DBSchema, type IDBPDatabase, openDB, deleteDB } from 'idb'
import type { DraftStore } from './drafts.ts'
import { type Changes, type Entry, type Fresh, keeps, type Store, type Told, type Waiting } from './exchange.ts'

interface Sealed {
  iv: Uint8Array<ArrayBuffer>
  bytes: ArrayBuffer
}

interface Places extends DBSchema {
  key: { key: string; value: CryptoKey }
  words: { key: string; value: Sealed }
  shelf: { key: [post: string, key: string]; value: Sealed }
  outbox: { key: number; value: Sealed & { id: string }; indexes: { id: string } }
  told: { key: string; value: Sealed }
  pass: { key: string; value: Sealed & { privateKey: CryptoKey } }
}

/** The key prefix of drafts in the `words` store. */
const draft = 'draft '

const nameOf = (accountId: string) => `yigongli.${accountId}`

/** Creates the device key. If two tabs do so at once, both use the key that was stored first. */
async function newKey(database: IDBPDatabase<Places>): Promise<CryptoKey> {
  const made = await crypto.subtle.generateKey({ name: 'AES-GCM', length: 256 }, false, ['encrypt', 'decrypt'])
  const change = database.transaction('key', 'readwrite')
  const before = await change.store.get('own')
  if (before === undefined) await change.store.put(made, 'own')
  await change.done
  return before ?? made
}

export class SealedStore implements Store, DraftStore {
  readonly #database: IDBPDatabase<Places>
  readonly #key: CryptoKey

  private constructor(database: IDBPDatabase<Places>, key: CryptoKey) {
    this.#database = database
    this.#key = key
  }

  static async open(accountId: string): Promise<SealedStore> {
    const database = await openDB<Places>(nameOf(accountId), 2, {
      upgrade(made, before) {
        if (before < 1) {
          made.createObjectStore('key')
          made.createObjectStore('words')
          made.createObjectStore('shelf')
          made.createObjectStore('outbox', { autoIncrement: true }).createIndex('id', 'id', { unique: true })
          made.createObjectStore('told')
        }
        made.createObjectStore('pass')
      },
      // Close immediately when another tab deletes or upgrades the database.
      blocking: (_now, _then, event) => (event.target as IDBDatabase).close(),
    })
    return new SealedStore(database, (await database.get('key', 'own')) ?? (await newKey(database)))
  }

  /** Opens the store, runs `work` and closes the store. */
  static async with<T>(accountId: string, work: (store: SealedStore) => Promise<T>): Promise<T> {
    const store = await SealedStore.open(accountId)
    try {
      return await work(store)
    } finally {
      store.close()
    }
  }

  /** Deletes an account's database. */
  static async forget(accountId: string): Promise<void> {
    await deleteDB(nameOf(accountId))
  }

  close(): void {
    this.#database.close()
  }

  async #encrypt(clear: BufferSource): Promise<Sealed> {
    const iv = crypto.getRandomValues(new Uint8Array(12))
    return { iv, bytes: await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, this.#key, clear) }
  }

  #decrypt({ iv, bytes }: Sealed): Promise<ArrayBuffer> {
    return crypto.subtle.decrypt({ name: 'AES-GCM', iv }, this.#key, bytes)
  }

  #seal(value: unknown): Promise<Sealed> {
    return this.#encrypt(new TextEncoder().encode(JSON.stringify(value)))
  }

  async #open<T = unknown>(sealed: Sealed): Promise<T> {
    return JSON.parse(new TextDecoder().decode(await this.#decrypt(sealed))) as T
  }

  async waiting(): Promise<Waiting[]> {
    const change = this.#database.transaction('outbox')
    const [keys, values] = await Promise.all([change.store.getAllKeys(), change.store.getAll()])
    return Promise.all(values.map(async (sealed, n) => ({ ...(await this.#open<Omit<Waiting, 'seq'>>(sealed)), seq: keys[n] ?? 0 })))
  }

  async write(act: Omit<Waiting, 'seq'>): Promise<Waiting> {
    const sealed = await this.#seal(act)
    const seq = await this.#database.add('outbox', { ...sealed, id: act.id })
    return { ...act, seq }
  }

  async arrived(id: string, told: Told | undefined, fresh: Fresh | undefined): Promise<void> {
    const sealed = told === undefined ? undefined : await this.#seal(told)
    const entry = fresh === undefined ? undefined : await this.#seal(fresh.entry)
    const change = this.#database.transaction(['outbox', 'told', 'shelf'], 'readwrite')
    const seq = await change.objectStore('outbox').index('id').getKey(id)
    if (seq !== undefined) {
      void change.objectStore('outbox').delete(seq)
      if (sealed !== undefined) void change.objectStore('told').put(sealed, id)
      if (fresh !== undefined && entry !== undefined) void change.objectStore('shelf').put(entry, [fresh.postId, fresh.key])
    }
    await change.done
  }

  /** Lists the receipts that the user has not read yet. */
  async told(): Promise<Told[]> {
    return Promise.all((await this.#database.getAll('told')).map((sealed) => this.#open<Told>(sealed)))
  }

  async read(id: string): Promise<void> {
    await this.#database.delete('told', id)
  }

  async cursor(postId: string): Promise<string | undefined> {
    return this.word(`cursor ${postId}`)
  }

  /** Reads a small value, such as a cursor, the last sync time or the clock offset. */
  async word(name: string): Promise<string | undefined> {
    const sealed = await this.#database.get('words', name)
    return sealed === undefined ? undefined : this.#open<string>(sealed)
  }

  async keepWord(name: string, value: string): Promise<void> {
    await this.#database.put('words', await this.#seal(value), name)
  }

  /** Reads a file that has not been uploaded yet. */
  async file(fileId: string): Promise<Blob | undefined> {
    const sealed = await this.#database.get('words', `file ${fileId}`)
    return sealed && new Blob([await this.#decrypt(sealed)])
  }

  async keepFile(fileId: string, file: Blob): Promise<void> {
    await this.#database.put('words', await this.#encrypt(await file.arrayBuffer()), `file ${fileId}`)
  }

  forgetFile(fileId: string): Promise<void> {
    return this.#database.delete('words', `file ${fileId}`)
  }

  async drafts(): Promise<Map<string, unknown>> {
    const change = this.#database.transaction('words')
    const all = IDBKeyRange.bound(draft, `${draft}\uffff`)
    const [names, values] = await Promise.all([change.store.getAllKeys(all), change.store.getAll(all)])
    const opened = await Promise.all(values.map((sealed) => this.#open(sealed)))
    return new Map(names.map((name, n) => [name.slice(draft.length), opened[n]]))
  }

  async keepDraft(name: string, value: unknown): Promise<void> {
    if (value === null) await this.#database.delete('words', draft + name)
    else await this.#database.put('words', await this.#seal(value), draft + name)
  }

  /** Reads this phone's activity pass and the non-extractable key that it is bound to. */
  async pass(): Promise<{ privateKey: CryptoKey; kept: unknown } | undefined> {
    const found = await this.#database.get('pass', 'own')
    return found === undefined ? undefined : { privateKey: found.privateKey, kept: await this.#open(found) }
  }

  async keepPass(privateKey: CryptoKey, kept: unknown): Promise<void> {
    await this.#database.put('pass', { ...(await this.#seal(kept)), privateKey }, 'own')
  }

  async keep(postId: string, { put, held, cursor }: Changes): Promise<void> {
    const sealed = await Promise.all(put.map(async ({ key, entry }) => ({ key, value: await this.#seal(entry) })))
    const word = await this.#seal(cursor)
    const change = this.#database.transaction(['shelf', 'words'], 'readwrite')
    const shelf = change.objectStore('shelf')
    for (const { key, value } of sealed) void shelf.put(value, [postId, key])
    if (held !== null) {
      for (const [post, key] of await shelf.getAllKeys(IDBKeyRange.bound([postId], [postId, []]))) {
        if (!keeps(held, key)) void shelf.delete([post, key])
      }
    }
    void change.objectStore('words').put(word, `cursor ${postId}`)
    await change.done
  }

  /** Reads all cached responses, by post ID and key. */
  async shelf(): Promise<Map<string, Map<string, Entry>>> {
    const change = this.#database.transaction('shelf')
    const [keys, values] = await Promise.all([change.store.getAllKeys(), change.store.getAll()])
    const entries = await Promise.all(values.map((sealed) => this.#open<Entry>(sealed)))
    const kept = new Map<string, Map<string, Entry>>()
    for (const [n, [postId, key]] of keys.entries()) {
      const entry = entries[n]
      const posts = kept.get(postId) ?? new Map<string, Entry>()
      if (entry !== undefined) kept.set(postId, posts.set(key, entry))
    }
    return kept
  }

  /** Deletes the cached responses and cursors of all posts except these. The outbox is not affected. */
  async keepPosts(postIds: readonly string[]): Promise<void> {
    const change = this.#database.transaction(['shelf', 'words'], 'readwrite')
    for (const key of await change.objectStore('shelf').getAllKeys())
      if (!postIds.includes(key[0])) void change.objectStore('shelf').delete(key)
    for (const name of await change.objectStore('words').getAllKeys()) {
      const [what, postId = ''] = name.split(' ')
      if (what === 'cursor' && !postIds.includes(postId)) void change.objectStore('words').delete(name)
    }
    await change.done
  }
}
