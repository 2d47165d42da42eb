/** The uploads of this browser tab. They live outside React, so they continue while the user works on other pages. */
import { useSyncExternalStore } from 'react'
import type { DetailedError, Upload } from 'tus-js-client'
import { getAsset, listAssets, putAsset } from '#contract/media/library'
import { call, callerHeaders } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { onDraftsCleared } from '../../../shared/form/draft.ts'
import type { AssetDetail } from './assets.ts'

export interface UploadProgress {
  status: 'sending' | 'reconnecting' | 'paused' | 'failed' | 'sent'
  sentBytes: number
  /** The server's reason for refusing the file. */
  refusal?: string | undefined
  transfer: Upload
}

/** Small enough for the body limit of a reverse proxy. */
const chunkBytes = 8 * 1024 ** 2
/** About an hour of retries. The count starts again whenever bytes arrive. */
const retryDelays = [500, 1000, 3000, ...Array.from({ length: 720 }, () => 5000)]

/** By asset id. */
const uploads = new Map<string, UploadProgress>()
const listeners = new Set<() => void>()

function update(assetId: string, change: Partial<UploadProgress>): void {
  const current = uploads.get(assetId)
  if (current !== undefined) uploads.set(assetId, { ...current, ...change })
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Returns the progress of an asset's upload, or undefined if this tab does not have its file. */
export const useUpload = (assetId: string): UploadProgress | undefined => useSyncExternalStore(subscribe, () => uploads.get(assetId))

/** An unfinished upload with the same file name and size is continued. */
async function findOrRegisterAsset(organisationId: string, file: File): Promise<AssetDetail> {
  const { items } = await call(listAssets, { params: { organisationId }, query: { state: 'UPLOADING', limit: 50 } })
  const fileName = file.name.trim().slice(-200)
  const unfinished = items.find((asset) => asset.fileName === fileName && asset.bytes === file.size)
  const params = { organisationId, assetId: unfinished?.id ?? newId() }
  if (unfinished !== undefined) return call(getAsset, { params })
  const title = fileName.replace(/(?!^)\.\w+$/, '').slice(0, 80)
  return call(putAsset, { params, body: { title, fileName, bytes: file.size } })
}

/** Returns the message of a problem+json response. */
function findRefusal(error: Error | DetailedError): string | undefined {
  try {
    return (JSON.parse((error as DetailedError).originalResponse?.getBody() ?? '') as { title?: string }).title
  } catch {
    return undefined
  }
}

/**
 * Registers a file and starts sending it. Resolves before the transfer ends.
 * @throws Problem if the server refuses the file, for example because of its size
 */
export async function startUpload(organisationId: string, file: File): Promise<AssetDetail> {
  const [asset, tus] = await Promise.all([findOrRegisterAsset(organisationId, file), import('tus-js-client')])
  discardUpload(asset.id)
  const transfer = new tus.Upload(file, {
    uploadUrl: asset.uploadUrl,
    headers: callerHeaders(),
    chunkSize: chunkBytes,
    retryDelays,
    storeFingerprintForResuming: false,
    // The library's own rule gives up while the browser is offline.
    onShouldRetry({ originalResponse }) {
      const status = originalResponse?.getStatus() ?? 0
      // The response to a HEAD request has no body that could name the idle lock.
      const isLocked = status === 401 && originalResponse?.getBody().includes('NOT_SIGNED_IN') === false
      const isTemporary = isLocked || status < 400 || status >= 500 || [408, 409, 423, 429].includes(status)
      if (isTemporary) update(asset.id, { status: 'reconnecting' })
      return isTemporary
    },
    onProgress: (sentBytes) => update(asset.id, { status: 'sending', sentBytes }),
    onError: (error) => update(asset.id, { status: 'failed', refusal: findRefusal(error) }),
    onSuccess: () => update(asset.id, { status: 'sent', sentBytes: file.size }),
  })
  uploads.set(asset.id, { status: 'paused', sentBytes: asset.uploadedBytes, transfer })
  resumeUpload(asset.id)
  return asset
}

export function resumeUpload(assetId: string): void {
  uploads.get(assetId)?.transfer.start()
  update(assetId, { status: 'sending', refusal: undefined })
}

export function pauseUpload(assetId: string): void {
  void uploads.get(assetId)?.transfer.abort()
  update(assetId, { status: 'paused' })
}

/** Stops sending and releases the file. The server keeps the bytes that have arrived. */
export function discardUpload(assetId: string): void {
  pauseUpload(assetId)
  uploads.delete(assetId)
}

onDraftsCleared(() => {
  for (const assetId of uploads.keys()) discardUpload(assetId)
})

window.addEventListener('beforeunload', (event) => {
  if ([...uploads.values()].some(({ status }) => status === 'sending' || status === 'reconnecting')) event.preventDefault()
})
