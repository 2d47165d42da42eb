/**
 * Stores an export as encrypted parts (AES-256-GCM). A part is written in one call, so a killed worker leaves no unfinished upload, and is
 * authenticated before any of it is sent.
 */
import { createCipheriv, createDecipheriv, createHash, randomBytes } from 'node:crypto'
import { buffer } from 'node:stream/consumers'
import { domainError, isMissingContent, type Services } from '#platform'

type Storage = Services['files']['storage']

/** One worker's try at an export. Each has its own storage keys, so a worker that was presumed dead cannot damage its successor's file. */
export interface Attempt {
  accountId: string
  id: string
  attempt: number
}

interface StoredExport {
  key: Buffer
  bytes: number
  sha256: Buffer
}

/** Stored files depend on this size. */
const partBytes = 1024 ** 2
const authTagLength = 16

const storageKey = ({ accountId, id, attempt }: Attempt, part: number): string => `exports/${accountId}_${id}_${attempt}_${part}`

/** Each attempt has a random key, so the part's number is a unique nonce. It also detects swapped parts. */
function nonceOf(part: number): Buffer {
  const nonce = Buffer.alloc(12)
  nonce.writeUInt32BE(part, 8)
  return nonce
}

async function* splitIntoParts(content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let chunks: Buffer[] = []
  let length = 0
  for await (const chunk of content) {
    chunks.push(chunk)
    for (length += chunk.length; length >= partBytes; length -= partBytes) {
      const joined = Buffer.concat(chunks)
      chunks = [joined.subarray(partBytes)]
      yield joined.subarray(0, partBytes)
    }
  }
  if (length > 0) yield Buffer.concat(chunks)
}

/** @param reserve records the number of parts before each is written, so that the database knows every storage key */
export async function writeParts(
  storage: Storage,
  attempt: Attempt,
  content: AsyncIterable<Buffer>,
  reserve: (parts: number) => Promise<void>,
): Promise<StoredExport> {
  const [key, hash] = [randomBytes(32), createHash('sha256')]
  let [part, bytes] = [0, 0]
  for await (const plain of splitIntoParts(content)) {
    await reserve(part + 1)
    const cipher = createCipheriv('aes-256-gcm', key, nonceOf(part))
    await storage.write(storageKey(attempt, part), [Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()])])
    hash.update(plain)
    bytes += plain.length
    part += 1
  }
  return { key, bytes, sha256: hash.digest() }
}

export const exportGoneError = () =>
  domainError('NOT_FOUND', '导出文件不存在或已过期，请重新导出。', 'This export does not exist or has expired. Export again.')

/**
 * Yields the bytes `first` to `last`, inclusive.
 * @throws DomainError NOT_FOUND if a part is missing, as after a restore, or was altered
 */
export async function* readParts(storage: Storage, attempt: Attempt, key: Buffer, first: number, last: number): AsyncGenerator<Buffer> {
  for (let part = Math.floor(first / partBytes); part * partBytes <= last; part += 1) {
    const stored = await buffer(storage.read(storageKey(attempt, part))).catch((error: unknown) => {
      throw isMissingContent(error) ? exportGoneError() : error
    })
    yield decryptPart(key, part, stored).subarray(Math.max(0, first - part * partBytes), last + 1 - part * partBytes)
  }
}

function decryptPart(key: Buffer, part: number, stored: Buffer): Buffer {
  try {
    const decipher = createDecipheriv('aes-256-gcm', key, nonceOf(part), { authTagLength }).setAuthTag(stored.subarray(-authTagLength))
    return Buffer.concat([decipher.update(stored.subarray(0, -authTagLength)), decipher.final()])
  } catch {
    throw domainError('NOT_FOUND', '导出文件已损坏，请重新导出。', 'The exported file is damaged. Export again.')
  }
}

/** Removes up to `parts` parts of this attempt and of all earlier ones. */
export async function removeParts(storage: Storage, latest: Attempt, parts: number): Promise<void> {
  for (let attempt = 1; attempt <= latest.attempt; attempt += 1)
    for (let part = 0; part < parts; part += 1) await storage.remove(storageKey({ ...latest, attempt }, part))
}
