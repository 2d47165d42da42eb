/**
 * IndexedDB storage for offline transfer: the session's signing key, packages carried for others, and packages created here. It reveals no
 * user content: packages are encrypted, commands are stored only as IDs, and the key is non-extractable.
 */
import type { DBSchema, IDBPDatabase } from 'idb'
import type { z } from 'zod'
import type { getPackageKeys } from '#contract/portal/packages'
import { openIndexedDb } from '../openIndexedDb.ts'

export interface SessionSigningKey {
  sessionId: string
  publicKey: CryptoKey
  privateKey: CryptoKey
  /** Null until the key is registered with the server. */
  keyId: string | null
  /** The server's public keys, as last fetched. */
  platform: z.output<typeof getPackageKeys.returns> | null
}

export interface CarriedPackage {
  packageId: string
  sealed: string
  takenAt: string
  /** The server's response, or null if the package has not been delivered. */
  delivered: { receivedAt: string; acts: number; repeated: boolean; receipt: string } | null
  /** The server's error message, if it rejected the package. */
  refused: string | null
}

export interface CreatedPackage {
  packageId: string
  accountId: string
  madeAt: string
  actIds: string[]
  /** The encrypted package, kept so that it can be shown again. Null once the receipt arrives. */
  sealed: string | null
  /** When the server received the package, according to the receipt. Null until the receipt is scanned. */
  receivedAt: string | null
}

interface PackageSchema extends DBSchema {
  key: { key: string; value: SessionSigningKey }
  carried: { key: string; value: CarriedPackage }
  made: { key: string; value: CreatedPackage }
}

let opening: Promise<IDBPDatabase<PackageSchema>> | undefined

function open(): Promise<IDBPDatabase<PackageSchema>> {
  opening ??= openIndexedDb<PackageSchema>('yigongli-carry', 1, {
    upgrade(database) {
      database.createObjectStore('key', { keyPath: 'sessionId' })
      database.createObjectStore('carried', { keyPath: 'packageId' })
      database.createObjectStore('made', { keyPath: 'packageId' })
    },
    terminated: () => (opening = undefined),
  })
  return opening
}

export const findSigningKey = async (sessionId: string) => (await open()).get('key', sessionId)

/** Saves this session's key and deletes the keys of earlier sessions. */
export async function saveSigningKey(key: SessionSigningKey): Promise<void> {
  const transaction = (await open()).transaction('key', 'readwrite')
  await transaction.store.clear()
  await transaction.store.put(key)
  await transaction.done
}

/** Lists carried packages, newest first (their IDs sort by time). */
export const listCarriedPackages = async () => (await (await open()).getAll('carried')).toReversed()

/** Stores a package to carry, unless it is already stored. */
export async function addCarriedPackage(packageId: string, sealed: string): Promise<void> {
  const transaction = (await open()).transaction('carried', 'readwrite')
  if ((await transaction.store.get(packageId)) === undefined) {
    await transaction.store.put({ packageId, sealed, takenAt: new Date().toISOString(), delivered: null, refused: null })
  }
  await transaction.done
}

export const saveCarriedPackage = async (carried: CarriedPackage) => void (await (await open()).put('carried', carried))
export const deleteCarriedPackage = async (packageId: string) => (await open()).delete('carried', packageId)

export const listCreatedPackages = async (accountId: string) =>
  (await (await open()).getAll('made')).filter((created) => created.accountId === accountId).toReversed()
export const saveCreatedPackage = async (created: CreatedPackage) => void (await (await open()).put('made', created))
