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
import { addressOf, call, callerNow, Problem } from '../../../shared/client.ts'
import { translate } from '../../../shared/i18n.ts'
import { hasRoom } from './network.ts'
import { addPiece, bytesHere, dropPieces, fileOf, isSound, keepPack, type Pack, type Part } from './store.ts'

export interface Download {
  state: 'FETCHING' | 'CUT' | 'PAUSED' | 'FAILED' | 'KEPT'
  received: number
  total: number
  said: string
}

/** Store data after this many bytes, so that an interruption loses little. */
const pieceBytes = 128 * 1024

const listeners = new Set<() => void>()
const downloads = new Map<string, Download>()
const stops = new Map<string, AbortController>()

export function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export const downloadOf = (packId: string): Download | undefined => downloads.get(packId)

function tell(packId: string, change: Partial<Download>): void {
  const before = downloads.get(packId) ?? { state: 'FETCHING', received: 0, total: 0, said: '' }
  downloads.set(packId, { ...before, ...change })
  for (const listener of listeners) listener()
}

const filesOf = (pack: Pack) => pack.parts.filter(({ fileId }) => fileId !== null)

/** Returns the downloaded and total bytes of a pack's files. */
async function bytesOf(accountId: string, pack: Pack): Promise<Pick<Download, 'received' | 'total'>> {
  const files = filesOf(pack)
  const here = await Promise.all(files.map((part) => bytesHere(accountId, pack.id, part)))
  return { received: here.reduce((sum, bytes) => sum + bytes, 0), total: files.reduce((sum, { bytes }) => sum + bytes, 0) }
}

/** Returns a pack's download state. On first use, derives it from the stored chunks. */
export async function lookAt(accountId: string, pack: Pack): Promise<Download> {
  const running = downloads.get(pack.id)
  if (running !== undefined) return running
  const { received, total } = await bytesOf(accountId, pack)
  const found: Download = { state: received >= total ? 'KEPT' : 'PAUSED', received, total, said: '' }
  downloads.set(pack.id, found)
  return found
}

export function forget(packId: string): void {
  stops.get(packId)?.abort()
  downloads.delete(packId)
  for (const listener of listeners) listener()
}

export function pause(packId: string): void {
  stops.get(packId)?.abort()
  tell(packId, { state: 'PAUSED' })
}

/** Downloads the missing parts of a pack. Does nothing if its download is already running. */
export async function fetchPack(accountId: string, packId: string): Promise<void> {
  if (stops.has(packId)) return
  const stop = new AbortController()
  stops.set(packId, stop)
  tell(packId, { state: 'FETCHING', said: '' })
  try {
    const pack = await call(getPack, { params: { packId } }, stop.signal)
    await keepPack(accountId, pack, false)
    await fetchFiles(accountId, pack, stop.signal)
    tell(packId, { state: 'KEPT' })
  } catch (error) {
    if (!stop.signal.aborted) tell(packId, refusal(error))
  } finally {
    stops.delete(packId)
  }
}

function refusal(error: unknown): Pick<Download, 'state' | 'said'> {
  if (error instanceof Problem && error.code !== 'OFFLINE') return { state: 'FAILED', said: error.message }
  if (error instanceof DOMException && error.name === 'QuotaExceededError')
    return { state: 'FAILED', said: translate('mobile.study.noRoom') }
  return { state: 'CUT', said: '' }
}

async function fetchFiles(accountId: string, pack: Pack, signal: AbortSignal): Promise<void> {
  const { total, ...here } = await bytesOf(accountId, pack)
  let { received } = here
  tell(pack.id, { received, total })
  if (!(await hasRoom(total - received))) throw new DOMException('', 'QuotaExceededError')
  for (const part of filesOf(pack)) {
    const from = await bytesHere(accountId, pack.id, part)
    if (from < part.bytes) {
      await fetchFile(accountId, pack.id, part, from, signal, (bytes) => {
        received += bytes
        tell(pack.id, { received })
      })
    }
    // The stream ended early without an error. Keep the chunks and resume later.
    if ((await bytesHere(accountId, pack.id, part)) < part.bytes) throw new Problem('OFFLINE', 0, '')
    const file = await fileOf(accountId, pack.id, part)
    if (file === undefined || !(await isSound(file, part.sha256))) {
      await dropPieces(accountId, pack.id, part)
      throw new Problem('DAMAGED', 0, translate('mobile.study.damaged'))
    }
  }
}

async function fetchFile(
  accountId: string,
  packId: string,
  part: Part,
  from: number,
  signal: AbortSignal,
  arrived: (bytes: number) => void,
): Promise<void> {
  const answer = await fetch(addressOf(getPartFile, { params: { packId, partId: part.id } }), {
    headers: { ...callerNow(), ...(from === 0 ? {} : { range: `bytes=${from}-`, 'if-range': `"${part.sha256}"` }) },
    signal,
  })
  // Repeat the request through the API client, which throws a proper error message.
  if (!answer.ok) await call(getPack, { params: { packId } }, signal)
  if (!answer.ok || answer.body === null) throw new Problem('OFFLINE', answer.status, '')
  // A full response to a range request means that the file has changed, so discard the stored chunks.
  let at = answer.status === 206 ? from : 0
  if (at === 0 && from > 0) {
    await dropPieces(accountId, packId, part)
    arrived(-from)
  }
  const write = async (pieces: Uint8Array<ArrayBuffer>[]) => {
    const bytes = new Blob(pieces)
    if (bytes.size === 0) return
    await addPiece(accountId, packId, part, at, bytes)
    at += bytes.size
    arrived(bytes.size)
  }
  const reader = answer.body.getReader()
  let waiting: Uint8Array<ArrayBuffer>[] = []
  let size = 0
  try {
    for (;;) {
      const { done, value } = await reader.read()
      if (done) break
      waiting.push(value)
      size += value.length
      if (size < pieceBytes) continue
      await write(waiting)
      waiting = []
      size = 0
    }
  } finally {
    await write(waiting)
  }
}
