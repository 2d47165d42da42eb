/**
 * Answers of a case, each sealed with the key of that case (AES-256-GCM) and bound to its entry, so that none opens in the row of another. The key is sealed
 * by the platform: with the database alone nobody reads an answer, and without the key nobody ever does.
 */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import type { Services } from '#platform'
import type { Answers } from '#procedures'

type Keys = Pick<Services, 'secrets'>

const nonceBytes = 12
const tagBytes = 16

/** A key for a new case, and as it is kept. */
export function newKey({ secrets }: Keys): { key: Buffer; sealed: Buffer } {
  const key = randomBytes(32)
  return { key, sealed: secrets.seal(key.toString('base64')) }
}

/** @returns undefined when the case was erased */
export const openKey = ({ secrets }: Keys, sealed: Buffer | null): Buffer | undefined =>
  sealed === null ? undefined : Buffer.from(secrets.open(sealed), 'base64')

/** @param id of the row it stands in */
export function seal(key: Buffer, id: string, bytes: Buffer): Buffer {
  const nonce = randomBytes(nonceBytes)
  const cipher = createCipheriv('aes-256-gcm', key, nonce).setAAD(Buffer.from(id))
  const sealed = Buffer.concat([cipher.update(bytes), cipher.final()])
  return Buffer.concat([nonce, cipher.getAuthTag(), sealed])
}

/** @throws Error when it was altered or stands in another row */
export function unseal(key: Buffer, id: string, sealed: Buffer): Buffer {
  const decipher = createDecipheriv('aes-256-gcm', key, sealed.subarray(0, nonceBytes), { authTagLength: tagBytes })
  decipher.setAAD(Buffer.from(id)).setAuthTag(sealed.subarray(nonceBytes, nonceBytes + tagBytes))
  return Buffer.concat([decipher.update(sealed.subarray(nonceBytes + tagBytes)), decipher.final()])
}

/** @param entryId the entry they stand in */
export const sealAnswers = (key: Buffer, entryId: string, answers: Answers): Buffer | null =>
  Object.keys(answers).length === 0 ? null : seal(key, entryId, Buffer.from(JSON.stringify(answers)))

/** @throws Error when it was altered or stands in another row */
export const openAnswers = (key: Buffer | undefined, entryId: string, sealed: Buffer | null): Answers =>
  sealed === null || key === undefined ? {} : (JSON.parse(unseal(key, entryId, sealed).toString('utf8')) as Answers)
