/** Where the attachments of a case's forms go. The user's own case can wait in the outbox, and its files with it. */
import type { Attached } from '#procedures'
import { Problem } from '../../../shared/client.ts'
import { type AttachmentStore, uploadAttachment } from '../../../shared/core/cases/useFileUpload.ts'
import { newId } from '../../../shared/device.ts'
import { findOpenStore } from '../../../shared/offline/accountStore.ts'
import { discardKeptFile, keepOrUploadFile } from '../../../shared/offline/keepFile.ts'
import { getSyncState } from '../../../shared/offline/syncState.ts'
import { isRetryableProblem } from '../../../shared/offline/transport.ts'

/** Tries the upload first, so that the server can refuse a file while the user can still choose another. */
async function save(file: File): Promise<Attached> {
  if (findOpenStore() === undefined) return uploadAttachment(file)
  try {
    if (getSyncState().reached) return await uploadAttachment(file)
  } catch (error) {
    if (!(error instanceof Problem && isRetryableProblem(error))) throw error
  }
  const attached = { fileId: newId(), name: file.name.slice(-120), mediaType: file.type || 'application/octet-stream' }
  await keepOrUploadFile(attached.fileId, file, attached.name)
  return attached
}

export const ownCaseAttachments: AttachmentStore = { save, discard: discardKeptFile }
