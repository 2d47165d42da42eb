/**
 * Builds parcels for the station node: commands and scans that only the server can decrypt. Each command has a note that only the office's
 * clerks can decrypt.
 */
import { CompactEncrypt, compactDecrypt, type JWK } from 'jose'
import type { putParcel } from '#contract/node'
import type { BodyOf } from '#contract/operation'
import { type Answers, getAttachedFiles } from '#procedures'
import { newId } from '../../../../shared/device.ts'
import type { PendingCommand } from '../../../../shared/offline/syncProtocol.ts'
import { type DeviceKey, encryptPackage, encryptPackageFile } from '../../../../shared/package/encryption.ts'

export interface ParcelNote {
  caseId: string
  /** The clerk's name. `at` is the time on the clerk's computer. */
  by: string
  at: string
  /** Set only for public services. Other cases may be confidential even from colleagues. */
  code?: string
  name?: string
}

export interface ParcelKeys {
  accountId: string
  device: DeviceKey
  platform: JWK & { kid: string }
  /** The key that the office's counters share, in base64. */
  counter: string
}

const bytesOf = (key: string) => Uint8Array.from(atob(key), (character) => character.charCodeAt(0))

/** @returns undefined if the note was encrypted with another key */
export async function readNote(sealed: string, key: string): Promise<ParcelNote | undefined> {
  try {
    return JSON.parse(new TextDecoder().decode((await compactDecrypt(sealed, bytesOf(key))).plaintext)) as ParcelNote
  } catch {
    return undefined
  }
}

/** Yields parcels for a command's locally stored scans, then for the command. Encrypts one at a time, because scans are large. */
export async function* parcelsOf(
  command: PendingCommand,
  note: ParcelNote,
  { accountId, device, platform, counter }: ParcelKeys,
  fileOf: (fileId: string) => Promise<Blob | undefined>,
): AsyncGenerator<[parcelId: string, body: BodyOf<typeof putParcel>]> {
  for (const { fileId, name } of getAttachedFiles((command.body as { answers?: Answers } | undefined)?.answers ?? {})) {
    const file = await fileOf(fileId)
    if (file !== undefined)
      yield [fileId, { packageId: null, sealed: await encryptPackageFile({ fileId, name }, file, device, platform), note: null }]
  }
  const packageId = newId()
  const sealed = await encryptPackage({ packageId, accountId, madeAt: new Date().toISOString(), acts: [command] }, device, platform)
  const written = new CompactEncrypt(new TextEncoder().encode(JSON.stringify(note))).setProtectedHeader({ alg: 'dir', enc: 'A256GCM' })
  yield [command.id, { packageId, sealed, note: await written.encrypt(bytesOf(counter)) }]
}
