/** Keeps a record's new photos on the phone until the outbox uploads them. */
import { getGatheringFile } from '#contract/party-life/meetings'
import { getFile } from '#contract/portal/files'
import { callForFile } from '../../../../shared/client.ts'
import { newId } from '../../../../shared/device.ts'
import { translate } from '../../../../shared/i18n.ts'
import { findOpenStore } from '../../../../shared/offline/accountStore.ts'
import { keepOrUploadFile } from '../../../../shared/offline/keepFile.ts'
import { drawScaled, encodeJpeg } from '../../../ui/photoCanvas.ts'
import type { Gathering } from './gathering.ts'
import '../../../../shared/party-life/meetings/photoTranslations.ts'

/** A draft's changes to the record's photos, as file IDs. Files that another user attaches meanwhile are not affected. */
export interface PhotoChanges {
  addedPhotos: string[]
  removedPhotos: string[]
}

/** Returns the record's file IDs after the changes. */
export const applyPhotoChanges = (files: Gathering['files'], { addedPhotos, removedPhotos }: PhotoChanges): string[] =>
  [...new Set([...files.map(({ fileId }) => fileId), ...addedPhotos])].filter((fileId) => !removedPhotos.includes(fileId))

/**
 * Shrinks a photo, drops its metadata and returns its file ID. Without local storage, uploads it at once.
 * @throws Problem if it cannot be stored, Error if the browser cannot decode it
 */
export async function storePhoto(file: File): Promise<string> {
  const canvas = document.createElement('canvas')
  await drawScaled(file, canvas)
  const blob = await encodeJpeg(canvas)
  const fileId = newId()
  await keepOrUploadFile(fileId, blob, translate('recordPhotos.fileName'))
  return fileId
}

/** Loads a photo from the phone, from the record, or from the user's uploads if no record has it yet. @throws Problem */
export async function loadPhoto({ organisationId, id: gatheringId }: Gathering, fileId: string): Promise<File> {
  const local = await findOpenStore()?.file(fileId)
  if (local !== undefined) return new File([local], fileId, { type: 'image/jpeg' })
  return callForFile(getGatheringFile, { params: { organisationId, gatheringId, fileId } }).catch(() =>
    callForFile(getFile, { params: { fileId } }),
  )
}
