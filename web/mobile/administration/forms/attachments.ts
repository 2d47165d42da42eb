/** Keeps a reply's attachments on the phone. The outbox uploads them just before the reply. */
import { getReplyFile } from '#contract/administration/forms'
import { getFile } from '#contract/portal/files'
import type { Attached } from '#procedures'
import { documentExtensions } from '../../../shared/administration/forms/forms.ts'
import { callForFile, Problem } from '../../../shared/client.ts'
import type { AttachmentStore } from '../../../shared/core/cases/useFileUpload.ts'
import { newId } from '../../../shared/device.ts'
import { translate } from '../../../shared/i18n.ts'
import { findOpenStore } from '../../../shared/offline/accountStore.ts'
import { discardKeptFile, keepOrUploadFile } from '../../../shared/offline/keepFile.ts'
import { drawScaled, encodeJpeg } from '../../ui/photoCanvas.ts'

/** The limits of `putFile`, checked here while the user can still choose another file. */
const limits = { megabytes: 20, nameLength: 120 }

async function prepare(file: File): Promise<File> {
  const name = file.name.slice(-limits.nameLength)
  const unsupported = new Problem('FILE_TYPE_REFUSED', 0, translate('officeForms.unsupportedFile', { name }))
  if (file.type.startsWith('image/')) {
    const canvas = document.createElement('canvas')
    const blob = await drawScaled(file, canvas)
      .then(() => encodeJpeg(canvas))
      .catch(() => Promise.reject(unsupported))
    return new File([blob], `${name.replace(/\.\w+$/, '')}.jpg`.slice(-limits.nameLength), { type: blob.type })
  }
  if (file.size === 0 || !documentExtensions.split(',').some((extension) => name.toLowerCase().endsWith(extension))) throw unsupported
  if (file.size > limits.megabytes * 1024 * 1024)
    throw new Problem('TOO_LARGE', 0, translate('officeForms.fileTooLarge', { name, size: limits.megabytes }))
  return new File([file], name, { type: file.type || 'application/octet-stream' })
}

async function save(chosen: File): Promise<Attached> {
  const file = await prepare(chosen)
  const fileId = newId()
  await keepOrUploadFile(fileId, file, file.name, 'office')
  return { fileId, name: file.name, mediaType: file.type }
}

export const createAttachmentStore = (replyId: string): AttachmentStore => ({
  accept: `image/*,${documentExtensions}`,
  save,
  discard: discardKeptFile,
  async load(fileId) {
    const stored = await findOpenStore()?.file(fileId)
    if (stored !== undefined) return new File([stored], fileId)
    // A colleague may have attached it.
    return callForFile(getFile, { params: { fileId } }).catch(() => callForFile(getReplyFile, { params: { replyId, fileId } }))
  },
})
