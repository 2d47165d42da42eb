/** Fetches a film in parts, so that a download continues after a lost connection or a power cut. */
import { downloadFilm, listFilmCaptions } from '#contract/media/terminals'
import { buildApiUrl, call, Problem } from '../shared/client.ts'
import { sendHttpRequest } from '../shared/request.ts'
import { type Database, deleteFile, type Film, partsOf, putPart, readFile } from './storage.ts'

export const partBytes = 2 * 1024 * 1024
/** The browser can only hash a file that is in memory. */
const maxHashedBytes = 128 * 1024 * 1024

/** Whether the error only means that the server cannot be reached now. */
export const isUnreachable = (error: unknown): boolean =>
  error instanceof Problem && (error.code === 'OFFLINE' || [429, 503].includes(error.status))

async function fetchPart(secret: string, film: Film, first: number): Promise<Blob> {
  const last = Math.min(first + partBytes, film.bytes) - 1
  const unreachable = (): never => {
    throw new Problem('OFFLINE', 0, '')
  }
  const response = await sendHttpRequest(buildApiUrl(downloadFilm, { params: { filmId: film.id } }), {
    headers: { 'x-secret': secret, range: `bytes=${first}-${last}`, 'if-range': `"${film.sha256}"` },
    credentials: 'omit',
    cache: 'no-store',
  }).catch(unreachable)
  if (response.status !== 206) {
    await response.body?.cancel()
    // 502 and 504 come from a proxy whose server is down.
    throw new Problem([502, 504].includes(response.status) ? 'OFFLINE' : 'DOWNLOAD', response.status, '')
  }
  return new Blob([await response.arrayBuffer().catch(unreachable)])
}

/** Compares the size, and the hash where the browser can compute it: over HTTPS, for files up to 128 MB. */
async function isIntact(file: Blob, { bytes, sha256 }: Film): Promise<boolean> {
  if (file.size !== bytes) return false
  if (!globalThis.isSecureContext || bytes > maxHashedBytes) return true
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', await file.arrayBuffer()))
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('') === sha256
}

/**
 * Stores the next part of a film. After the last, it checks the file and adds the film with its captions to `films`.
 * @returns the share that is stored, 0 to 1
 * @throws Problem; QuotaExceededError when the disk is full
 */
export async function downloadNextPart(db: Database, secret: string, film: Film): Promise<number> {
  const index = await db.count('parts', partsOf(film))
  if (index * partBytes < film.bytes) await putPart(db, film, index, await fetchPart(secret, film, index * partBytes))
  const share = ((index + 1) * partBytes) / film.bytes
  if (share < 1) return share
  if (!(await isIntact(await readFile(db, film), film))) {
    await deleteFile(db, film)
    throw new Problem('DOWNLOAD', 0, '')
  }
  await storeCaptions(db, secret, film)
  return 1
}

async function storeCaptions(db: Database, secret: string, { id, sha256, captionsVersion }: Film): Promise<void> {
  const { items: captions } = await call(listFilmCaptions, { params: { filmId: id }, secret })
  // A playback fault may have deleted the file meanwhile.
  if ((await db.count('parts', partsOf({ id, sha256 }))) > 0) await db.put('films', { id, sha256, captions, captionsVersion })
}

/** Fetches the captions that have changed since their film was stored. @throws Problem; QuotaExceededError */
export async function refreshCaptions(db: Database, secret: string, films: readonly Film[]): Promise<void> {
  for (const film of films) {
    const stored = await db.get('films', film.id)
    if (stored !== undefined && stored.captionsVersion !== film.captionsVersion) await storeCaptions(db, secret, film)
  }
}
