/** Uploads the files of queued commands beside the commands, so that a slow or stalled photo holds up only its own record. */
import type { EncryptedStore } from './encryptedStore.ts'
import { CommandFailedError, type PendingCommand, ServerUnavailableError } from './syncProtocol.ts'

const operationsWithFiles = ['cases.openCase', 'meetings.putRecord', 'incidents.putFieldUpdate', 'forms.putReply']

/** IDs of the commands whose files this tab has sent. */
const uploaded = new Set<string>()

/** Can the command be sent, because it refers to no file that only this device has? */
export const hasNoFilesToSend = ({ id, operation, body }: PendingCommand): boolean =>
  uploaded.has(id) || !operationsWithFiles.includes(operation) || !/"fileId":|"fileIds":\["/.test(JSON.stringify(body ?? null))

/**
 * Uploads the files of one command after another, because parallel uploads would time out on a slow line.
 * @param onUploaded called when a command can be sent
 * @returns false if a file must be tried again
 */
export async function uploadPendingFiles(store: EncryptedStore, onUploaded: () => void): Promise<boolean> {
  const failed = new Set<string>()
  for (;;) {
    const command = (await store.waiting()).find((each) => !hasNoFilesToSend(each) && !failed.has(each.id))
    if (command === undefined) return failed.size === 0
    // Few commands have files, so this code is not part of the first visit.
    const files = await import('./files.ts').catch(() => undefined)
    if (files === undefined) return false
    try {
      await files.sendFiles(store, command)
      uploaded.add(command.id)
      onUploaded()
    } catch (error) {
      if (!(error instanceof ServerUnavailableError)) throw error
      if (!(error instanceof CommandFailedError)) return false
      failed.add(command.id)
    }
  }
}
