/** What a terminal keeps on its disk. It uses IndexedDB, which browsers also offer over plain HTTP. */
import type { DBSchema, IDBPDatabase } from 'idb'
import type { listFilmCaptions, reportStatus } from '#contract/media/terminals'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { putLargeBlob, type StoredBlob, toFile } from '../shared/storedBlob.ts'
import { openIndexedDb } from '../shared/openIndexedDb.ts'

export type Lineup = NonNullable<ReturnsOf<typeof reportStatus>['lineup']>
export type Film = Lineup['films'][number]
export type Play = BodyOf<typeof reportStatus>['plays'][number]
export type Fault = NonNullable<BodyOf<typeof reportStatus>['fault']>
export type Captions = ReturnsOf<typeof listFilmCaptions>['items']

export interface Settings {
  secret: string
  /** Null until the terminal is paired. */
  lineup: Lineup | null
  /** The server's time at the last contact, and how far it was ahead of this device; in milliseconds. */
  clock: { lastContact: number; ahead: number }
  /** Stays until a film plays again. */
  playbackFault: Fault | null
}

interface Schema extends DBSchema {
  settings: { key: 'settings'; value: Settings }
  /** The parts of each file, by film id, hash and position. */
  parts: { key: [filmId: string, sha256: string, index: number]; value: StoredBlob }
  /** The films that are complete and checked. */
  films: { key: string; value: { id: string; sha256: string; captions: Captions; captionsVersion?: string | undefined } }
  /** Plays that the server has not acknowledged. */
  plays: { key: string; value: Play }
}

export type Database = IDBPDatabase<Schema>

export const openDatabase = (): Promise<Database> =>
  openIndexedDb<Schema>('yigongli.tv', 1, {
    upgrade(db) {
      db.createObjectStore('settings')
      db.createObjectStore('parts')
      db.createObjectStore('films', { keyPath: 'id' })
      db.createObjectStore('plays', { keyPath: 'id' })
    },
  })

export const partsOf = ({ id, sha256 }: Pick<Film, 'id' | 'sha256'>): IDBKeyRange =>
  IDBKeyRange.bound([id, sha256, 0], [id, sha256, Infinity])

/** @throws QuotaExceededError when the disk is full */
export const putPart = (db: Database, { id, sha256 }: Film, index: number, part: Blob): Promise<void> =>
  putLargeBlob(part, (stored) => db.put('parts', stored, [id, sha256, index]))

/** Joins the stored parts. The browser reads Blobs from disk only when they are played. */
export const readFile = async (db: Database, film: Film): Promise<Blob> =>
  new Blob((await db.getAll('parts', partsOf(film))).map(toFile), { type: 'video/mp4' })

export async function deleteFile(db: Database, film: Pick<Film, 'id' | 'sha256'>): Promise<void> {
  await db.delete('films', film.id)
  await db.delete('parts', partsOf(film))
}

/** Lists the complete and the partial files. */
export async function listFiles(db: Database): Promise<Pick<Film, 'id' | 'sha256'>[]> {
  const keys = await db.getAllKeys('parts')
  return keys.filter(([, , index]) => index === 0).map(([id, sha256]) => ({ id, sha256 }))
}
