/**
 * The trust bundle for pass verification. The cached copy is available immediately, even offline, and is replaced when a newer one is
 * fetched. It contains only public data. The pages that use it are lazy-loaded.
 */
import { useEffect, useSyncExternalStore } from 'react'
import { openTrust, type Trust } from '#pass'

const address = '/pass/trust'
const storeName = 'pass trust'
/** An open page refreshes this often, so every online verifier learns of a lost phone within 15 minutes. */
const renewMilliseconds = 15 * 60_000

/** `NONE`: no bundle has ever been fetched. `INSECURE`: the page is not a secure context, so passes cannot be verified. */
export type TrustState = 'LOADING' | 'READY' | 'NONE' | 'INSECURE'

export interface KeptTrust {
  state: TrustState
  trust: Trust | null
  /** Whether a refresh is running. */
  renewing: boolean
  /** The time of the last successful refresh since the page opened, or null. */
  renewedAt: Date | null
}

let kept: KeptTrust = { state: 'LOADING', trust: null, renewing: false, renewedAt: null }
const listeners = new Set<() => void>()

function set(change: Partial<KeptTrust>): void {
  kept = { ...kept, ...change }
  for (const listener of listeners) listener()
}

/** Detects a stale bundle, which an intermediate cache may return. */
const isOlder = (one: Trust, other: Trust | null): boolean => (one.asOf?.getTime() ?? 0) < (other?.asOf?.getTime() ?? 0)

async function store(): Promise<Cache | undefined> {
  try {
    return await caches.open(storeName)
  } catch {
    // Without storage, verification still works while the page is open.
    return undefined
  }
}

async function readKept(): Promise<void> {
  const answer = await (await store())?.match(address)
  if (answer === undefined) return
  try {
    set({ trust: await openTrust(new Uint8Array(await answer.arrayBuffer())), state: 'READY' })
  } catch {
    await (await store())?.delete(address)
  }
}

/** Fetches the current bundle. It replaces the cached one only if it is valid and not older. */
export async function renewTrust(): Promise<void> {
  if (kept.renewing || kept.state === 'INSECURE') return
  set({ renewing: true })
  try {
    const answer = await fetch(address, { cache: 'no-cache', headers: { accept: 'application/cbor' } })
    if (!answer.ok) throw new Error(`${answer.status}`)
    const again = answer.clone()
    const trust = await openTrust(new Uint8Array(await answer.arrayBuffer()))
    if (!isOlder(trust, kept.trust)) {
      set({ trust })
      await (await store())?.put(address, again).catch(() => {})
    }
    set({ renewing: false, renewedAt: new Date(), state: 'READY' })
  } catch {
    // If offline or the response is invalid, keep the previous bundle.
    set({ renewing: false, state: kept.trust === null ? 'NONE' : 'READY' })
  }
}

let started = false

function start(): void {
  if (started) return
  started = true
  if ((globalThis.crypto as Crypto | undefined)?.subtle === undefined) return set({ state: 'INSECURE' })
  void readKept().then(renewTrust)
  window.addEventListener('online', () => void renewTrust())
  document.addEventListener('visibilitychange', () => {
    const age = Date.now() - (kept.renewedAt?.getTime() ?? 0)
    if (document.visibilityState === 'visible' && age > renewMilliseconds) void renewTrust()
  })
  setInterval(() => void renewTrust(), renewMilliseconds)
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Returns the trust bundle. It loads on first use and refreshes automatically. */
export function useTrust(): KeptTrust {
  useEffect(start, [])
  return useSyncExternalStore(subscribe, () => kept)
}
