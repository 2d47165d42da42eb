/** Moves the notes of earlier releases. IndexedDB and the outbox are replaced. */
import { afterEach, expect, test, vi } from 'vitest'
import * as client from '../../../../shared/client.ts'
import { EncryptedStore } from '../../../../shared/offline/encryptedStore.ts'
import * as keepFile from '../../../../shared/offline/keepFile.ts'
import * as indexedDb from '../../../../shared/openIndexedDb.ts'
import { queueLegacyVoiceNotes } from './voiceNotes.ts'

afterEach(() => void vi.restoreAllMocks())

/** Gives each owner one plain note, whose ID is the owner's name. */
function createPhone(owners: string[]) {
  const noteOf = (owner: string) => ({ id: owner, owner, text: '界碑完好', voice: { fileId: `file of ${owner}`, blob: new Blob([owner]) } })
  const plain = new Map(owners.map((owner) => [owner, noteOf(owner)]))
  const [drafts, files] = [new Map<string, unknown>(), new Map<string, Blob>()]
  const database = { getAll: async () => [...plain.values()], delete: async (_: string, id: string) => plain.delete(id), close() {} }
  const store = {
    drafts: async () => new Map(drafts),
    keepDraft: async (id: string, note: unknown): Promise<unknown> => (note === null ? drafts.delete(id) : drafts.set(id, note)),
    file: async (id: string) => files.get(id),
    keepFile: async (id: string, file: Blob) => files.set(id, file),
    forgetFile: async (id: string) => files.delete(id),
    close() {},
  }
  vi.spyOn(indexedDb, 'openIndexedDb').mockResolvedValue(database as never)
  vi.spyOn(EncryptedStore, 'open').mockResolvedValue(store as never)
  const keepAudio = vi.spyOn(keepFile, 'keepOrUploadFile').mockResolvedValue()
  const call = vi.spyOn(client, 'call').mockResolvedValue({})
  return { plain, drafts, store, keepAudio, queued: () => call.mock.calls.map(([, { body }]) => body) }
}

test('another user’s plain note is encrypted, and is queued when its owner comes', async () => {
  const { plain, drafts, keepAudio, queued } = createPhone(['visitor', 'absent'])
  await queueLegacyVoiceNotes('visitor')
  expect([...plain.keys()]).toEqual([])
  expect(queued()).toMatchObject([{ fileId: 'file of visitor' }])
  await queueLegacyVoiceNotes('absent')
  expect(queued()).toMatchObject([{ fileId: 'file of visitor' }, { fileId: 'file of absent', text: '界碑完好' }])
  expect(await keepAudio.mock.lastCall?.[1].text()).toBe('absent')
  expect(drafts.size).toBe(0)
})

test('all notes are kept encrypted if the user’s own cannot be queued', async () => {
  const { plain, drafts, keepAudio } = createPhone(['visitor', 'absent'])
  keepAudio.mockRejectedValue(new Error('offline'))
  await expect(queueLegacyVoiceNotes('visitor')).rejects.toThrow('offline')
  expect([[...plain.keys()], [...drafts.keys()]]).toEqual([[], ['visitor', 'absent']])
})

test('if encrypting fails, another user’s note stays and the user’s own is queued', async () => {
  const { plain, store, queued } = createPhone(['absent', 'visitor'])
  store.keepDraft = () => Promise.reject(new Error('storage is full'))
  await queueLegacyVoiceNotes('visitor')
  expect([...plain.keys()]).toEqual(['absent'])
  expect(queued()).toMatchObject([{ fileId: 'file of visitor' }])
})
