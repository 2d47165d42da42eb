/**
 * Resumable downloads of study packs. Files are fetched one at a time and stored in chunks.
 *
 * - FETCHING: in progress; `received` grows.
 * - CUT: the connection was lost. Resumes when it is back, or on a tap.
 * - PAUSED: stopped by the user. Resumes on a tap.
 * - FAILED: rejected by the server, corrupt, or out of storage. `said` holds the error message.
 * - KEPT: complete, and the checksums match.
 */
import { getPack, getPartFile } from '#contract/party-life/study'
import { buildApiUrl, call, callerHeaders, Problem } from '../../../shared/client.ts'
import { translate } from '../../../shared/i18n.ts'
import { hasStorageSpace } from './network.ts'
import {
  saveChunk,
  countStoredBytes,
  deleteChunks,
  filesOf,
  loadPartFile,
  matchesChecksum,
  savePack,
  type Pack,
  type PackFile,
} from './store.ts'
import { sendHttpRequest } from '../../../shared/request.ts'

export interface Download {
  state: 'FETCHING' | 'CUT' | 'PAUSED' | 'FAILED' | 'KEPT'
  received: number
  total: number
  said: string
}

/** Store data after this many bytes, so that an interruption loses little. */
const chunkBytes = 128 * 1024

const listeners = new Set<() => void>()
const downloads = new Map<string, Download>()
const abortControllers = new Map<string, AbortController>()

export function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export const getDownload = (packId: string): Download | undefined => downloads.get(packId)

function updateDownload(packId: string, change: Partial<Download>): void {
  const before = downloads.get(packId) ?? { state: 'FETCHING', received: 0, total: 0, said: '' }
  downloads.set(packId, { ...before, ...change })
  for (const listener of listeners) listener()
}

/** Returns the downloaded and total bytes of a pack's files. */
async function getProgress(accountId: string, pack: Pack): Promise<Pick<Download, 'received' | 'total'>> {
  const files = filesOf(pack)
  const stored = await Promise.all(files.map((part) => countStoredBytes(accountId, pack.id, part)))
  return { received: stored.reduce((sum, bytes) => sum + bytes, 0), total: files.reduce((sum, { bytes }) => sum + bytes, 0) }
}

/** Returns a pack's download state. On first use, derives it from the stored chunks. */
export async function loadDownloadState(accountId: string, pack: Pack): Promise<Download> {
  const running = downloads.get(pack.id)
  if (running !== undefined) return running
  const { received, total } = await getProgress(accountId, pack)
  const found: Download = { state: received >= total ? 'KEPT' : 'PAUSED', received, total, said: '' }
  downloads.set(pack.id, found)
  return found
}

export function clearDownload(packId: string): void {
  abortControllers.get(packId)?.abort()
  downloads.delete(packId)
  for (const listener of listeners) listener()
}

export function pauseDownload(packId: string): void {
  abortControllers.get(packId)?.abort()
  updateDownload(packId, { state: 'PAUSED' })
}

/** Downloads the missing parts of a pack. Does nothing if its download is already running. */
export async function fetchPack(accountId: string, packId: string): Promise<void> {
  if (abortControllers.has(packId)) return
  const controller = new AbortController()
  abortControllers.set(packId, controller)
  updateDownload(packId, { state: 'FETCHING', said: '' })
  try {
    const pack = await call(getPack, { params: { packId } }, controller.signal)
    await savePack(accountId, pack, false)
    await fetchFiles(accountId, pack, controller.signal)
    updateDownload(packId, { state: 'KEPT' })
  } catch (error) {
    if (!controller.signal.aborted) updateDownload(packId, toFailureState(error))
  } finally {
    abortControllers.delete(packId)
  }
}

function toFailureState(error: unknown): Pick<Download, 'state' | 'said'> {
  if (error instanceof Problem && error.code !== 'OFFLINE') return { state: 'FAILED', said: error.message }
  if (error instanceof DOMException && error.name === 'QuotaExceededError')
    return { state: 'FAILED', said: translate('mobile.study.noRoom') }
  return { state: 'CUT', said: '' }
}

async function fetchFiles(accountId: string, pack: Pack, signal: AbortSignal): Promise<void> {
  const { total, ...stored } = await getProgress(accountId, pack)
  let { received } = stored
  updateDownload(pack.id, { received, total })
  if (!(await hasStorageSpace(total - received))) throw new DOMException('', 'QuotaExceededError')
  for (const part of filesOf(pack)) {
    const from = await countStoredBytes(accountId, pack.id, part)
    if (from < part.bytes) {
      await fetchFile(accountId, pack.id, part, from, signal, (bytes) => {
        received += bytes
        updateDownload(pack.id, { received })
      })
    }
    // The stream ended early without an error. Keep the chunks and resume later.
    if ((await countStoredBytes(accountId, pack.id, part)) < part.bytes) throw new Problem('OFFLINE', 0, '')
    const file = await loadPartFile(accountId, pack.id, part)
    if (file === undefined || !(await matchesChecksum(file, part.sha256))) {
      await deleteChunks(accountId, pack.id, part)
      throw new Problem('DAMAGED', 0, translate('mobile.study.damaged'))
    }
  }
}

async function fetchFile(
  accountId: string,
  packId: string,
  part: PackFile,
  from: number,
  signal: AbortSignal,
  onProgress: (bytes: number) => void,
): Promise<void> {
  const response = await sendHttpRequest(buildApiUrl(getPartFile, { params: { packId, partId: part.id } }), {
    headers: { ...callerHeaders(), ...(from === 0 ? {} : { range: `bytes=${from}-`, 'if-range': `"${part.sha256}"` }) },
    signal,
  })
  // Repeat the request through the API client, which throws a proper error message.
  if (!response.ok) await call(getPack, { params: { packId } }, signal)
  if (!response.ok || response.body === null) throw new Problem('OFFLINE', response.status, '')
  // A full response to a range request means that the file has changed, so discard the stored chunks.
  let offset = response.status === 206 ? from : 0
  if (offset === 0 && from > 0) {
    await deleteChunks(accountId, packId, part)
    onProgress(-from)
  }
  const write = async (pieces: Uint8Array<ArrayBuffer>[]) => {
    const bytes = new Blob(pieces)
    if (bytes.size === 0) return
    await saveChunk(accountId, packId, part, offset, bytes)
    offset += bytes.size
    onProgress(bytes.size)
  }
  const reader = response.body.getReader()
  let buffered: Uint8Array<ArrayBuffer>[] = []
  let size = 0
  try {
    for (;;) {
      const { done, value } = await reader.read()
      if (done) break
      buffered.push(value)
      size += value.length
      if (size < chunkBytes) continue
      await write(buffered)
      buffered = []
      size = 0
    }
  } finally {
    await write(buffered)
  }
}
