/**
 * Builds parcels for the station node: commands and scans that only the server can decrypt. Each command has a note that only the office's
 * clerks can decrypt.
 */
import { CompactEncrypt, compactDecrypt, type JWK } from 'jose'
import type { putParcel } from '#contract/node'
import type { BodyOf } from '#contract/operation'
import { type Answers, filesIn } from '#procedures'
import { newId } from '../../../../shared/device.ts'
import type { Waiting } from '../../../../shared/offline/exchange.ts'
import { type DeviceKey, seal, sealFile } from '../../../../shared/package/seal.ts'

export interface Note {
  caseId: string
  /** The clerk's name. `at` is the time on the clerk's computer. */
  by: string
  at: string
  /** Set only for public services. Other cases may be confidential even from colleagues. */
  code?: string
  name?: string
}

export interface Keys {
  accountId: string
  device: DeviceKey
  platform: JWK & { kid: string }
  /** The key that the office's counters share, in base64. */
  counter: string
}

const bytesOf = (key: string) => Uint8Array.from(atob(key), (character) => character.charCodeAt(0))

/** @returns undefined if the note was encrypted with another key */
export async function readNote(sealed: string, key: string): Promise<Note | undefined> {
  try {
    return JSON.parse(new TextDecoder().decode((await compactDecrypt(sealed, bytesOf(key))).plaintext)) as Note
  } catch {
    return undefined
  }
}

/** Yields parcels for a command's locally stored scans, then for the command. Encrypts one at a time, because scans are large. */
export async function* parcelsOf(
  act: Waiting,
  note: Note,
  { accountId, device, platform, counter }: Keys,
  fileOf: (fileId: string) => Promise<Blob | undefined>,
): AsyncGenerator<[parcelId: string, body: BodyOf<typeof putParcel>]> {
  for (const { fileId, name } of filesIn((act.body as { answers?: Answers } | undefined)?.answers ?? {})) {
    const file = await fileOf(fileId)
    if (file !== undefined)
      yield [fileId, { packageId: null, sealed: await sealFile({ fileId, name }, file, device, platform), note: null }]
  }
  const packageId = newId()
  const sealed = await seal({ packageId, accountId, madeAt: new Date().toISOString(), acts: [act] }, device, platform)
  const written = new CompactEncrypt(new TextEncoder().encode(JSON.stringify(note))).setProtectedHeader({ alg: 'dir', enc: 'A256GCM' })
  yield [act.id, { packageId, sealed, note: await written.encrypt(bytesOf(counter)) }]
}
