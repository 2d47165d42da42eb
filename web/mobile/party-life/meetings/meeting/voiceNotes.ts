/** Gives voice notes to the outbox, which uploads the audio before the contribution. */
import type { DBSchema } from 'idb'
import { putContribution } from '#contract/party-life/attendance'
import { call } from '../../../../shared/client.ts'
import { EncryptedStore } from '../../../../shared/offline/encryptedStore.ts'
import { keepOrUploadFile } from '../../../../shared/offline/keepFile.ts'
import { getSyncState } from '../../../../shared/offline/syncState.ts'
import { openIndexedDb } from '../../../../shared/openIndexedDb.ts'

/** A note as earlier releases queued it, apart from the outbox. */
interface LegacyNote {
  id: string
  owner: string
  organisationId: string
  gatheringId: string
  text: string
  deviceAt: string
}

type PlainNote = LegacyNote & { voice: { fileId: string; blob: Blob } }

interface LegacySchema extends DBSchema {
  note: { key: string; value: PlainNote }
}

const encryptedStoreName = 'voice-notes'

/** @throws Problem */
export const storeVoice = (fileId: string, audio: Blob): Promise<void> => keepOrUploadFile(fileId, audio, `${fileId}.webm`)

async function queue({ id, organisationId, gatheringId, text, deviceAt }: LegacyNote, fileId: string, audio: Blob): Promise<void> {
  await storeVoice(fileId, audio)
  const params = { organisationId, gatheringId, contributionId: id }
  await call(putContribution, { params, body: { text, fileId, deviceAt } }).catch((error: unknown) => {
    // The outbox keeps a rejected note, which the user can send again or discard there.
    if (!getSyncState().told.some(({ act }) => act.params['contributionId'] === id)) throw error
  })
}

/** Copies a note to the encrypted store. @returns false if that fails, as on a full phone */
const encrypt = ({ voice: { fileId, blob }, ...note }: PlainNote): Promise<boolean> =>
  EncryptedStore.with(encryptedStoreName, async (store) => {
    await store.keepFile(note.id, blob)
    await store.keepDraft(note.id, { ...note, fileId, type: blob.type })
    return true
  }).catch(() => false)

/**
 * Moves a user's notes from the two stores of earlier releases, a plain and an encrypted one, to the outbox. Other users' notes wait in
 * the encrypted one.
 * @throws if one cannot be moved; it then stays
 */
export async function queueLegacyVoiceNotes(owner: string): Promise<void> {
  const database = await openIndexedDb<LegacySchema>('yigongli.way', 1, {
    upgrade: (upgrading) => void upgrading.createObjectStore('note', { keyPath: 'id' }),
  })
  try {
    for (const note of await database.getAll('note')) {
      if (!(await encrypt(note))) {
        if (note.owner !== owner) continue
        await queue(note, note.voice.fileId, note.voice.blob)
      }
      await database.delete('note', note.id)
    }
  } finally {
    database.close()
  }
  await EncryptedStore.with(encryptedStoreName, async (store) => {
    for (const note of (await store.drafts()).values() as Iterable<LegacyNote & { fileId: string }>) {
      const audio = note.owner === owner ? await store.file(note.id) : undefined
      if (audio === undefined) continue
      await queue(note, note.fileId, audio)
      await store.keepDraft(note.id, null)
      await store.forgetFile(note.id)
    }
  })
}
