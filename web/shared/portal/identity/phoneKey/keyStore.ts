/** The browser's one phone key. Scripts can sign with it but cannot export it. It outlasts a sign-out. */
import type { DBSchema, IDBPDatabase } from 'idb'
import { isKiosk, newId, saveLocal } from '../../../device.ts'
import { openIndexedDb } from '../../../openIndexedDb.ts'

export interface StoredKey {
  keyId: string
  privateKey: CryptoKey
}

interface Schema extends DBSchema {
  keys: { key: 'current'; value: StoredKey }
}

async function withStore<T>(work: (store: IDBPDatabase<Schema>) => Promise<T>): Promise<T> {
  const store = await openIndexedDb<Schema>('yigongli-phone-key', 1, { upgrade: (created) => void created.createObjectStore('keys') })
  return work(store).finally(() => store.close())
}

const toBase64 = (bytes: ArrayBuffer): string => btoa(String.fromCodePoint(...new Uint8Array(bytes)))

/** Only the phone app on a phone or tablet binds a key, because desks and kiosks are shared. Browsers offer no cryptography on plain HTTP. */
export const canBindHere = (): boolean =>
  'subtle' in crypto &&
  'indexedDB' in window &&
  !isKiosk &&
  matchMedia('(any-pointer: coarse), (max-width: 799px)').matches &&
  !/^\/(?:console|screen)\b/.test(location.pathname)

/** @throws Error if the storage cannot be read, as on an iPhone that returns from the background */
export const findKey = (): Promise<StoredKey | undefined> => withStore((store) => store.get('keys', 'current'))

/** @returns the signature in Base64 */
export const sign = async ({ privateKey }: StoredKey, challenge: string): Promise<string> =>
  toBase64(await crypto.subtle.sign({ name: 'ECDSA', hash: 'SHA-256' }, privateKey, new TextEncoder().encode(challenge)))

/** Stores a new key in place of any other. @throws Error if the browser cannot store it, or cannot use it afterwards */
export async function createKey(): Promise<{ keyId: string; publicKey: string }> {
  const { privateKey, publicKey } = await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, false, ['sign'])
  const keyId = newId()
  await withStore((store) => store.put('keys', { keyId, privateKey }, 'current'))
  const stored = await findKey()
  if (stored?.keyId !== keyId) throw new Error('the browser did not keep the key')
  await sign(stored, keyId)
  saveLocal('phoneKey', 'yes')
  return { keyId, publicKey: toBase64(await crypto.subtle.exportKey('spki', publicKey)) }
}

/** Forgets a key that the server does not know. */
export async function deleteKey(): Promise<void> {
  saveLocal('phoneKey', null)
  await withStore((store) => store.delete('keys', 'current')).catch(() => {})
}
