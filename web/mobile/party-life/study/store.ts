/**
 * A separate IndexedDB database for downloaded study packs and private notes, keyed by account. Files are stored in chunks, so downloads
 * resume after a lost connection or a restart. The app never reports which packs are stored or opened.
 */
import type { DBSchema, IDBPDatabase } from 'idb'
import type { z } from 'zod'
import type { Pack as PackShape } from '#contract/party-life/study'
import { putLargeBlob, sizeOf, type StoredBlob, toFile } from '../../../shared/storedBlob.ts'
import { openIndexedDb } from '../../../shared/openIndexedDb.ts'

export type Pack = z.output<typeof PackShape>
/** A chapter's file, or one of its attachments. */
export type PackFile = Pick<Pack['parts'][number], 'id' | 'bytes' | 'sha256' | 'mediaType'>

export interface StoredNote {
  accountId: string
  packId: string
  text: string
  /** Of the course. Older notes lack it. */
  title?: string
}

/** Lists the files of a download. Of a converted document it takes the pages instead of the PDF. */
export const filesOf = ({ parts }: Pack): PackFile[] =>
  parts.flatMap((part): PackFile[] => (part.fileId === null || part.attachments.length > 0 ? part.attachments : [part]))

export interface StoredPack {
  accountId: string
  pack: Pack
  /** True if the download waits for Wi-Fi. */
  waits: boolean
}

interface Chunk {
  accountId: string
  packId: string
  partId: string
  /** Hash of the complete file. Chunks of another version are discarded. */
  sha256: string
  from: number
  bytes: StoredBlob
}

interface StudySchema extends DBSchema {
  pack: { key: [accountId: string, packId: string]; value: StoredPack & { packId: string } }
  piece: { key: [accountId: string, packId: string, partId: string, from: number]; value: Chunk }
  note: { key: [accountId: string, packId: string]; value: StoredNote }
}

let opened: Promise<IDBPDatabase<StudySchema>> | undefined

function openDatabase(): Promise<IDBPDatabase<StudySchema>> {
  opened ??= openIndexedDb<StudySchema>('yigongli-study', 1, {
    upgrade(db) {
      db.createObjectStore('pack', { keyPath: ['accountId', 'packId'] })
      db.createObjectStore('piece', { keyPath: ['accountId', 'packId', 'partId', 'from'] })
      db.createObjectStore('note', { keyPath: ['accountId', 'packId'] })
    },
  })
  return opened
}

const accountRange = (accountId: string) => IDBKeyRange.bound([accountId], [accountId, []])
const chunkRange = (accountId: string, ...of: string[]) => IDBKeyRange.bound([accountId, ...of], [accountId, ...of, []])

/** Downloads of an earlier release lack the newer fields of a chapter. */
const newerFields = { document: null, assetId: null, questions: [], attachments: [], captions: [] }

export async function listStoredPacks(accountId: string): Promise<StoredPack[]> {
  const rows = await (await openDatabase()).getAll('pack', accountRange(accountId))
  return rows.map((row) => ({ ...row, pack: { ...row.pack, parts: row.pack.parts.map((part) => ({ ...newerFields, ...part })) } }))
}

export async function savePack(accountId: string, pack: Pack, waits: boolean): Promise<void> {
  await (await openDatabase()).put('pack', { accountId, packId: pack.id, pack, waits })
}

/** Deletes a pack and its downloaded files, but keeps the user's note. */
export async function deleteStoredPack(accountId: string, packId: string): Promise<void> {
  const transaction = (await openDatabase()).transaction(['pack', 'piece'], 'readwrite')
  await transaction.objectStore('pack').delete([accountId, packId])
  await transaction.objectStore('piece').delete(chunkRange(accountId, packId))
  await transaction.done
}

/** Counts the contiguous stored bytes from the start of a part. Deletes chunks of another version. */
export async function countStoredBytes(accountId: string, packId: string, part: PackFile): Promise<number> {
  const chunks = await listChunks(accountId, packId, part)
  return chunks.reduce((sum, { bytes }) => sum + sizeOf(bytes), 0)
}

async function listChunks(accountId: string, packId: string, { id, sha256 }: PackFile): Promise<Chunk[]> {
  const db = await openDatabase()
  const all = await db.getAll('piece', chunkRange(accountId, packId, id))
  if (all.some((chunk) => chunk.sha256 !== sha256)) {
    await db.delete('piece', chunkRange(accountId, packId, id))
    return []
  }
  const contiguous: Chunk[] = []
  let next = 0
  for (const chunk of all.toSorted((a, b) => a.from - b.from)) {
    if (chunk.from !== next) break
    contiguous.push(chunk)
    next += sizeOf(chunk.bytes)
  }
  return contiguous
}

export async function saveChunk(accountId: string, packId: string, { id, sha256 }: PackFile, from: number, chunk: Blob): Promise<void> {
  const db = await openDatabase()
  await putLargeBlob(chunk, (bytes) => db.put('piece', { accountId, packId, partId: id, sha256, from, bytes }))
}

/** Assembles the file, or returns undefined if a chunk is missing. */
export async function loadPartFile(accountId: string, packId: string, part: PackFile): Promise<Blob | undefined> {
  const chunks = await listChunks(accountId, packId, part)
  const file = new Blob(
    chunks.map(({ bytes }) => toFile(bytes)),
    { type: part.mediaType },
  )
  return file.size === part.bytes ? file : undefined
}

/** Verifies the file's SHA-256. Returns true if the browser has no Web Crypto. */
export async function matchesChecksum(file: Blob, sha256: string): Promise<boolean> {
  if (!('subtle' in crypto)) return true
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', await file.arrayBuffer()))
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('') === sha256
}

export async function deleteChunks(accountId: string, packId: string, part: PackFile): Promise<void> {
  await (await openDatabase()).delete('piece', chunkRange(accountId, packId, part.id))
}

export const readNote = async (accountId: string, packId: string): Promise<string> =>
  (await (await openDatabase()).get('note', [accountId, packId]))?.text ?? ''

export const listNotes = async (accountId: string): Promise<StoredNote[]> => (await openDatabase()).getAll('note', accountRange(accountId))

export async function writeNote(note: StoredNote): Promise<void> {
  const { accountId, packId, text } = note
  if (text.trim() === '') await (await openDatabase()).delete('note', [accountId, packId])
  else await (await openDatabase()).put('note', note)
}
