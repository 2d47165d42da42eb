/**
 * The trust bundle for pass verification. The cached copy is available immediately, even offline, and is replaced when a newer one is
 * fetched. It contains only public data. The pages that use it are lazy-loaded.
 */
import { useEffect, useSyncExternalStore } from 'react'
import { openTrust, type Trust } from '#pass'
import { sendHttpRequest } from '../../request.ts'

const trustUrl = '/pass/trust'
const cacheName = 'pass trust'
/** An open page refreshes this often, so every online verifier learns of a lost phone within 15 minutes. */
const renewMilliseconds = 15 * 60_000

/** `NONE`: no bundle has ever been fetched. `INSECURE`: the page is not a secure context, so passes cannot be verified. */
export type TrustState = 'LOADING' | 'READY' | 'NONE' | 'INSECURE'

export interface TrustStatus {
  state: TrustState
  trust: Trust | null
  /** Whether a refresh is running. */
  renewing: boolean
  /** The time of the last successful refresh since the page opened, or null. */
  renewedAt: Date | null
}

let status: TrustStatus = { state: 'LOADING', trust: null, renewing: false, renewedAt: null }
const listeners = new Set<() => void>()

function setStatus(change: Partial<TrustStatus>): void {
  status = { ...status, ...change }
  for (const listener of listeners) listener()
}

/** Detects a stale bundle, which an intermediate cache may return. */
const isOlder = (one: Trust, other: Trust | null): boolean => (one.asOf?.getTime() ?? 0) < (other?.asOf?.getTime() ?? 0)

async function openCache(): Promise<Cache | undefined> {
  try {
    return await caches.open(cacheName)
  } catch {
    // Without storage, verification still works while the page is open.
    return undefined
  }
}

async function loadCachedTrust(): Promise<void> {
  const response = await (await openCache())?.match(trustUrl)
  if (response === undefined) return
  try {
    setStatus({ trust: await openTrust(new Uint8Array(await response.arrayBuffer())), state: 'READY' })
  } catch {
    await (await openCache())?.delete(trustUrl)
  }
}

/** Fetches the current bundle. It replaces the cached one only if it is valid and not older. */
export async function renewTrust(): Promise<void> {
  if (status.renewing || status.state === 'INSECURE') return
  setStatus({ renewing: true })
  try {
    const response = await sendHttpRequest(trustUrl, { cache: 'no-cache', headers: { accept: 'application/cbor' } })
    if (!response.ok) throw new Error(`${response.status}`)
    const responseCopy = response.clone()
    const trust = await openTrust(new Uint8Array(await response.arrayBuffer()))
    if (!isOlder(trust, status.trust)) {
      setStatus({ trust })
      await (await openCache())?.put(trustUrl, responseCopy).catch(() => {})
    }
    setStatus({ renewing: false, renewedAt: new Date(), state: 'READY' })
  } catch {
    // If offline or the response is invalid, keep the previous bundle.
    setStatus({ renewing: false, state: status.trust === null ? 'NONE' : 'READY' })
  }
}

let started = false

function start(): void {
  if (started) return
  started = true
  if ((globalThis.crypto as Crypto | undefined)?.subtle === undefined) return setStatus({ state: 'INSECURE' })
  void loadCachedTrust().then(renewTrust)
  window.addEventListener('online', () => void renewTrust())
  document.addEventListener('visibilitychange', () => {
    const age = Date.now() - (status.renewedAt?.getTime() ?? 0)
    if (document.visibilityState === 'visible' && age > renewMilliseconds) void renewTrust()
  })
  setInterval(() => void renewTrust(), renewMilliseconds)
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Returns the trust bundle. It loads on first use and refreshes automatically. */
export function useTrust(): TrustStatus {
  useEffect(start, [])
  return useSyncExternalStore(subscribe, () => status)
}
