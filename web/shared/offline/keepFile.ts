/** Keeps a new file on the device until the outbox sends the command that names it. */
import { putFile } from '#contract/portal/files'
import { call, Problem } from '../client.ts'
import { translate } from '../i18n.ts'
import { findOpenStore } from './accountStore.ts'

/**
 * Without local storage, uploads the file at once.
 * @param allow `office` also accepts Word and Excel files
 * @throws Problem
 */
export async function keepOrUploadFile(fileId: string, file: Blob, name: string, allow?: 'office'): Promise<void> {
  const store = findOpenStore()
  if (store === undefined) await call(putFile, { params: { fileId }, query: { name, allow }, body: file })
  else await store.keepFile(fileId, file).catch(() => Promise.reject(new Problem('STORAGE_FULL', 0, translate('shared.storageFull'))))
}

/** Deletes a kept file that no queued command names. */
export const discardKeptFile = (fileId: string): void =>
  void findOpenStore()
    ?.forgetFile(fileId)
    .catch(() => {})
