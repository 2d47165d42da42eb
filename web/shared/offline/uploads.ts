/** Uploads the files of queued commands beside the commands, so that a slow or stalled photo holds up only its own record. */
import type { EncryptedStore } from './encryptedStore.ts'
import { CommandFailedError, type PendingCommand, ServerUnavailableError } from './syncProtocol.ts'

const operationsWithFiles = [
  'cases.openCase',
  'cases.openMyCase',
  'cases.moveMyCase',
  'meetings.putRecord',
  'meetings.putContribution',
  'incidents.putFieldUpdate',
  'forms.putReply',
]

/** A file that failed on a working line gets ever longer timeouts, so its retries have their own queue. */
export const uploadQueues = ['upload', 'retry'] as const
export type UploadQueue = (typeof uploadQueues)[number]

/** By command ID, what this tab has done with its files. */
const outcomes = new Map<string, 'sent' | 'failed'>()

/** Can the command be sent, because it refers to no file that only this device has? */
export const hasNoFilesToSend = ({ id, operation, body }: PendingCommand): boolean =>
  outcomes.get(id) === 'sent' || !operationsWithFiles.includes(operation) || !/"fileId":"|"fileIds":\["/.test(JSON.stringify(body ?? null))

/** Does the command wait in this queue for the upload of its files? */
export const waitsIn = (queue: UploadQueue, command: PendingCommand): boolean =>
  !hasNoFilesToSend(command) && outcomes.has(command.id) === (queue === 'retry')

/**
 * Uploads the files of one command after another, because parallel uploads would time out on a slow line.
 * @param onUploaded called when a command can be sent
 * @returns false if a file must be tried again
 */
export async function uploadPendingFiles(store: EncryptedStore, queue: UploadQueue, onUploaded: () => void): Promise<boolean> {
  const failed = new Set<string>()
  for (;;) {
    const command = (await store.waiting()).find((each) => waitsIn(queue, each) && !failed.has(each.id))
    if (command === undefined) return failed.size === 0
    // Few commands have files, so this code is not part of the first visit.
    const files = await import('./files.ts').catch(() => undefined)
    if (files === undefined) return false
    try {
      await files.sendFiles(store, command)
      outcomes.set(command.id, 'sent')
      onUploaded()
    } catch (error) {
      if (!(error instanceof ServerUnavailableError)) throw error
      if (!(error instanceof CommandFailedError)) return false
      failed.add(command.id)
      outcomes.set(command.id, 'failed')
    }
  }
}
