/** Queued voice notes, encrypted. They have a store of their own, because sign-out deletes the account's store and they must still be sent. */
import type { DBSchema, IDBPDatabase } from 'idb'
import { EncryptedStore } from '../../../../shared/offline/encryptedStore.ts'
import { openIndexedDb } from '../../../../shared/openIndexedDb.ts'

export interface VoiceNote {
  id: string
  owner: string
  organisationId: string
  gatheringId: string
  text: string
  voice: { fileId: string; blob: Blob }
  deviceAt: string
}

/** The audio is stored as a file under the note's ID. */
type StoredNote = Omit<VoiceNote, 'voice'> & { fileId: string; type: string }

/** Earlier releases queued notes without encryption. */
interface LegacySchema extends DBSchema {
  note: { key: string; value: VoiceNote }
}

const storeName = 'voice-notes'

async function withLegacyDatabase<T>(work: (database: IDBPDatabase<LegacySchema>) => Promise<T>): Promise<T> {
  const database = await openIndexedDb<LegacySchema>('yigongli.way', 1, {
    upgrade(upgrading) {
      upgrading.createObjectStore('note', { keyPath: 'id' })
    },
  })
  return work(database).finally(() => database.close())
}

/** Adds a note, or replaces the one with its ID. */
export const putVoiceNote = ({ voice: { fileId, blob }, ...note }: VoiceNote): Promise<void> =>
  EncryptedStore.with(storeName, async (store) => {
    await store.keepFile(note.id, blob)
    await store.keepDraft(note.id, { ...note, fileId, type: blob.type } satisfies StoredNote)
  })

/** Moves all users' plain notes to the encrypted store. @returns those that could not be moved, as on a full phone */
const encryptLegacyNotes = (): Promise<VoiceNote[]> =>
  withLegacyDatabase(async (database) => {
    const remaining: VoiceNote[] = []
    for (const note of await database.getAll('note'))
      await putVoiceNote(note).then(
        () => database.delete('note', note.id),
        () => remaining.push(note),
      )
    return remaining
  })

/** Lists a user's notes for a gathering. */
export async function listVoiceNotes(owner: string, gatheringId: string): Promise<VoiceNote[]> {
  const matches = (note: Omit<VoiceNote, 'voice'>): boolean => note.owner === owner && note.gatheringId === gatheringId
  const notes = (await encryptLegacyNotes()).filter(matches)
  await EncryptedStore.with(storeName, async (store) => {
    const stored = [...(await store.drafts()).values()] as StoredNote[]
    for (const { fileId, type, ...note } of stored.filter(matches)) {
      const audio = await store.file(note.id)
      if (audio !== undefined) notes.push({ ...note, voice: { fileId, blob: new Blob([audio], { type }) } })
    }
  })
  return notes
}

export async function deleteVoiceNote(id: string): Promise<void> {
  await withLegacyDatabase((database) => database.delete('note', id))
  await EncryptedStore.with(storeName, async (store) => {
    await store.forgetFile(id)
    await store.keepDraft(id, null)
  })
}
