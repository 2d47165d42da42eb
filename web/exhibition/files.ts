/** A kiosk's copy of its hall. It uses IndexedDB, which browsers also offer over plain HTTP. */
import type { DBSchema, IDBPDatabase } from 'idb'
import { getHall, getHallFile, type Hall } from '#contract/education/exhibition'
import { call, callForFile, Problem } from '../shared/client.ts'
import { putLargeBlob, type StoredBlob, toFile } from '../shared/storedBlob.ts'
import { openIndexedDb } from '../shared/openIndexedDb.ts'

/** Returns the address of a hall's picture or recording. A kiosk ignores `size`. */
export type FileUrlOf = (fileId: string, size?: 'small' | 'medium') => string

interface Schema extends DBSchema {
  halls: { key: string; value: Hall }
  /** By SHA-256. */
  files: { key: string; value: StoredBlob }
}

let opened: Promise<IDBPDatabase<Schema>> | undefined

const openDatabase = (): Promise<IDBPDatabase<Schema>> =>
  (opened ??= openIndexedDb<Schema>('yigongli.exhibition', 1, {
    upgrade(db) {
      db.createObjectStore('halls', { keyPath: 'id' })
      db.createObjectStore('files')
    },
  }))

/** By hash. Each file keeps one address, so that a film plays on while the hall is updated. */
const urls = new Map<string, string>()

export interface StoredHall {
  hall: Hall
  urlOf: FileUrlOf
}

/** @returns undefined unless the hall has been stored with all its files */
export async function loadHall(hallId: string): Promise<StoredHall | undefined> {
  const db = await openDatabase()
  const hall = await db.get('halls', hallId)
  if (hall === undefined) return undefined
  for (const { sha256 } of hall.files) {
    const stored = urls.has(sha256) ? undefined : await db.get('files', sha256)
    if (stored !== undefined) urls.set(sha256, URL.createObjectURL(toFile(stored)))
  }
  return { hall, urlOf: (fileId) => urls.get(hall.files.find(({ id }) => id === fileId)?.sha256 ?? '') ?? '' }
}

/**
 * Fetches the hall and the files that it lacks. The earlier content stays until the new one is complete. A closed hall is deleted.
 * @param onProgress receives the share of the bytes that are stored, 0 to 1
 * @throws Problem; QuotaExceededError when the disk is full
 */
export async function updateHall(hallId: string, onProgress: (share: number) => void): Promise<void> {
  const db = await openDatabase()
  try {
    const hall = await call(getHall, { params: { hallId }, query: {} })
    const total = hall.files.reduce((sum, { bytes }) => sum + bytes, 0)
    let done = 0
    for (const { id: fileId, sha256, bytes } of hall.files) {
      if ((await db.count('files', sha256)) === 0) {
        const file = await callForFile(getHallFile, { params: { hallId, fileId }, query: {} })
        await putLargeBlob(file, (stored) => db.put('files', stored, sha256))
      }
      done += bytes
      onProgress(done / total)
    }
    await db.put('halls', hall)
  } catch (error) {
    if (!(error instanceof Problem && error.code === 'NOT_FOUND')) throw error
    await db.delete('halls', hallId)
  }
  const needed = new Set((await db.getAll('halls')).flatMap(({ files }) => files.map(({ sha256 }) => sha256)))
  for (const hash of await db.getAllKeys('files')) {
    if (needed.has(hash)) continue
    await db.delete('files', hash)
    URL.revokeObjectURL(urls.get(hash) ?? '')
    urls.delete(hash)
  }
}
