/**
 * The online part of offline transfer. Registers a signing key for this session and caches the server's keys, so that packages can later be
 * created offline. Also uploads packages carried for other users.
 */
import { getPackageKeys, putDeviceKey, putPackage } from '#contract/portal/packages'
import { call, Problem } from '../client.ts'
import { passes } from '../offline/transport.ts'
import { type Carried, findKey, keepCarried, keepKey, listCarried, type OwnKey } from './store.ts'

async function ownKey(sessionId: string): Promise<OwnKey> {
  const kept = await findKey(sessionId)
  if (kept !== undefined) return kept
  // Non-extractable: no code, including this page, can read the private key.
  const pair = await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, false, ['sign', 'verify'])
  const key: OwnKey = { sessionId, ...pair, keyId: null, platform: null }
  await keepKey(key)
  return key
}

/**
 * Registers the session's signing key and caches the server's keys.
 * @throws Problem if offline. Completed steps are kept.
 */
export async function prepareKey(sessionId: string): Promise<void> {
  const key = await ownKey(sessionId)
  if (key.keyId === null) {
    const { x = '', y = '' } = await crypto.subtle.exportKey('jwk', key.publicKey)
    const { keyId } = await call(putDeviceKey, { body: { kty: 'EC', crv: 'P-256', x, y } })
    Object.assign(key, { keyId })
    await keepKey(key)
  }
  await keepKey({ ...key, platform: await call(getPackageKeys, {}) })
}

/**
 * Uploads one package and stores the result.
 * @throws Problem if the server is unreachable or busy. The package then stays pending.
 */
export async function deliver(carried: Carried): Promise<Carried> {
  const { packageId, sealed } = carried
  try {
    const { receivedAt, acts, repeated, receipt } = await call(putPackage, { params: { packageId }, body: { sealed } })
    const delivered = { ...carried, delivered: { receivedAt, acts, repeated, receipt }, refused: null }
    await keepCarried(delivered)
    return delivered
  } catch (error) {
    if (!(error instanceof Problem) || passes(error)) throw error
    const refused = { ...carried, refused: error.fields[0]?.message ?? error.message }
    await keepCarried(refused)
    return refused
  }
}

/**
 * Uploads all pending packages. Rejected ones are skipped until the user retries them.
 * @throws Problem on the first retryable error
 */
export async function deliverAll(): Promise<void> {
  for (const carried of await listCarried()) if (carried.delivered === null && carried.refused === null) await deliver(carried)
}
