/** Unsaved drafts in the account's encrypted store on this computer. A backup is deleted as soon as the server has its content. */
import { EncryptedStore } from '../../../../shared/offline/encryptedStore.ts'
import type { Backup } from './draftSession.ts'

interface StoredBackup extends Omit<Backup, 'files'> {
  articleId: string
  organisationId: string
  files: { id: string; name: string }[]
}

const prefix = 'article.'

/** Reads and writes run in sequence, so that the latest write wins. */
let queue: Promise<unknown> = Promise.resolve()

/** Resolves to undefined without a store, as in private mode. The editor then still warns before the tab closes. */
function withStore<T>(accountId: string, work: (store: EncryptedStore) => Promise<T>): Promise<T | undefined> {
  const result = queue.then(() => EncryptedStore.with(accountId, work)).catch((): undefined => undefined)
  queue = result
  return result
}

export async function listBackups(accountId: string): Promise<StoredBackup[]> {
  const drafts = await withStore(accountId, (store) => store.drafts())
  return [...(drafts ?? [])].filter(([name]) => name.startsWith(prefix)).map(([, backup]) => backup as StoredBackup)
}

export async function findBackup(accountId: string, articleId: string): Promise<Backup | undefined> {
  const stored = (await listBackups(accountId)).find((backup) => backup.articleId === articleId)
  if (stored === undefined) return undefined
  return withStore(accountId, async (store) => ({
    ...stored,
    files: await Promise.all(stored.files.map(async (file) => ({ ...file, blob: (await store.file(file.id)) ?? new Blob() }))),
  }))
}

/**
 * Returns a function that replaces the backup of one draft, or deletes it when given null.
 * @param restored the backup that the store has now
 */
export function createBackupWriter(
  { accountId, ...place }: { accountId: string; organisationId: string; articleId: string },
  restored: Backup | undefined,
): (backup: Backup | null) => void {
  let storedIds = restored?.files.map(({ id }) => id) ?? []
  let latest = restored ?? null
  return (backup) => {
    // An editor without changes must not delete the backup of another tab.
    if (backup === latest) return
    latest = backup
    void withStore(accountId, async (store) => {
      if (backup !== latest) return
      const files = backup?.files ?? []
      for (const { id, blob } of files) if (!storedIds.includes(id)) await store.keepFile(id, blob)
      const stored: StoredBackup | null = backup && { ...backup, ...place, files: files.map(({ id, name }) => ({ id, name })) }
      await store.keepDraft(prefix + place.articleId, stored)
      for (const id of storedIds) if (!files.some((file) => file.id === id)) await store.forgetFile(id)
      storedIds = files.map(({ id }) => id)
    })
  }
}
