/**
 * The activity pass on this device: a non-extractable P-256 key and the pass copy bound to it. Both are in the user's encrypted store and
 * are deleted on sign-out.
 */
import { useQuery, useQueryClient } from '@tanstack/react-query'
import type { z } from 'zod'
import { bindPass, type PassCopy as PassCopyShape } from '#contract/party-life/passes'
import { call, Problem } from '../../../../shared/client.ts'
import { newId } from '../../../../shared/device.ts'
import { getSyncState } from '../../../../shared/offline/syncState.ts'
import { isRetryableProblem } from '../../../../shared/offline/transport.ts'
import { EncryptedStore } from '../../../../shared/offline/encryptedStore.ts'
import { useSession } from '../../../../shared/session.tsx'

type PassCopy = z.output<typeof PassCopyShape>

interface StoredPass {
  /** Coordinates of the public key. */
  x: string
  y: string
  /** The ID of a requested copy whose response may have been lost. A retry uses the same ID. */
  asked: string | null
  copy: (PassCopy & { issuerName: string }) | null
}

export interface PassHolder {
  privateKey: CryptoKey
  kept: StoredPass
}

const queryKey = (accountId: string) => ['pass', accountId]

/** Loads the key and pass copy from this device. The data is null if there is no key. */
export function usePassCopy() {
  const { accountId } = useSession().me
  return useQuery({
    queryKey: queryKey(accountId),
    queryFn: () => EncryptedStore.with(accountId, async (store) => (await loadHolder(store)) ?? null),
    networkMode: 'always',
    staleTime: 0,
    retry: false,
  })
}

const loadHolder = async (store: EncryptedStore) => (await store.pass()) as PassHolder | undefined

async function newHolder(): Promise<PassHolder> {
  // Non-extractable: no code, including this page, can read the private key.
  const { privateKey, publicKey } = await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, false, ['sign', 'verify'])
  const { x = '', y = '' } = await crypto.subtle.exportKey('jwk', publicKey)
  return { privateKey, kept: { x, y, asked: null, copy: null } }
}

/**
 * Binds the pass to this device, which revokes the copy on the previous device.
 * @throws Problem
 */
async function bind(store: EncryptedStore, issuerName: string): Promise<void> {
  const { privateKey, kept } = (await loadHolder(store)) ?? (await newHolder())
  const copyId = kept.asked ?? newId()
  await store.keepPass(privateKey, { ...kept, asked: copyId })
  try {
    const copy = await call(bindPass, { params: { copyId }, body: { kty: 'EC', crv: 'P-256', x: kept.x, y: kept.y } })
    await store.keepPass(privateKey, { ...kept, asked: null, copy: { ...copy, issuerName } })
  } catch (error) {
    // After a rejection, the next attempt needs a new ID. After a network error the request may have arrived, so keep the ID.
    if (error instanceof Problem && !isRetryableProblem(error)) await store.keepPass(privateKey, { ...kept, asked: null })
    throw error
  }
}

/** Returns a function that binds the pass to this device and reloads it. */
export function useBindPass(): (issuerName: string) => Promise<void> {
  const { accountId } = useSession().me
  const queries = useQueryClient()
  return async (issuerName) => {
    await EncryptedStore.with(accountId, (store) => bind(store, issuerName))
    await queries.invalidateQueries({ queryKey: queryKey(accountId) })
  }
}

/** Returns the estimated server time. A holder proof is valid for only 30 seconds, so a wrong device clock would break it. */
export const platformNow = (): Date => new Date(Date.now() + (getSyncState().offsetMs ?? 0))
