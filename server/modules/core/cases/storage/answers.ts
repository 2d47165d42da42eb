/**
 * Encrypts answers with a key per case (AES-256-GCM). Each ciphertext is bound to its entry id, so it cannot be decrypted in another row.
 * The platform encrypts the case key, so the database alone reveals no answers. Destroying the case key makes them unreadable for good.
 */
import { createCipheriv, createDecipheriv, createSecretKey, randomBytes } from 'node:crypto'
import type { Services } from '#platform'
import type { Answers } from '#procedures'

type Keys = Pick<Services, 'secrets'>

const nonceBytes = 12
const tagBytes = 16

/** Generates a case key, and its encrypted form for storage. */
export function createCaseKey({ secrets }: Keys): { key: Buffer; sealed: Buffer } {
  const key = randomBytes(32)
  return { key, sealed: secrets.seal(key.toString('base64')) }
}

/** Decrypts a case key. Returns undefined for an erased case. */
export const decryptCaseKey = ({ secrets }: Keys, encrypted: Buffer | null): Buffer | undefined =>
  encrypted === null ? undefined : Buffer.from(secrets.open(encrypted), 'base64')

/**
 * Node sets up a cipher several times faster from a key object than from a buffer, even counting the conversion.
 * @param id the id of the row that stores the result, used as authenticated data
 */
export function encryptForRow(key: Buffer, id: string, bytes: Buffer): Buffer {
  const nonce = randomBytes(nonceBytes)
  const cipher = createCipheriv('aes-256-gcm', createSecretKey(key), nonce).setAAD(Buffer.from(id))
  const encrypted = Buffer.concat([cipher.update(bytes), cipher.final()])
  return Buffer.concat([nonce, cipher.getAuthTag(), encrypted])
}

/** @throws Error if the ciphertext was altered or belongs to another row */
export function decryptForRow(key: Buffer, id: string, encrypted: Buffer): Buffer {
  const decipher = createDecipheriv('aes-256-gcm', createSecretKey(key), encrypted.subarray(0, nonceBytes), { authTagLength: tagBytes })
  decipher.setAAD(Buffer.from(id)).setAuthTag(encrypted.subarray(nonceBytes, nonceBytes + tagBytes))
  return Buffer.concat([decipher.update(encrypted.subarray(nonceBytes + tagBytes)), decipher.final()])
}

/** Encrypts the answers of one entry. Returns null if there are none. */
export const encryptAnswers = (key: Buffer, entryId: string, answers: Answers): Buffer | null =>
  Object.keys(answers).length === 0 ? null : encryptForRow(key, entryId, Buffer.from(JSON.stringify(answers)))

/** @throws Error if the ciphertext was altered or belongs to another row */
export const decryptAnswers = (key: Buffer | undefined, entryId: string, encrypted: Buffer | null): Answers =>
  encrypted === null || key === undefined ? {} : (JSON.parse(decryptForRow(key, entryId, encrypted).toString('utf8')) as Answers)
