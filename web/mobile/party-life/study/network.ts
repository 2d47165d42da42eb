/** The parts of the Network Information API that this file uses. Not every browser has it. */

interface Connection extends EventTarget {
  type?: string
  saveData?: boolean
}

const connection = (): Connection | undefined => (navigator as { connection?: Connection }).connection

/** Returns true on Wi-Fi or Ethernet, false on mobile data or in data-saver mode, and undefined if unknown. */
export function isUnmetered(): boolean | undefined {
  const found = connection()
  if (found?.saveData === true) return false
  if (found?.type === undefined || found.type === 'unknown' || found.type === 'other') return undefined
  return found.type === 'wifi' || found.type === 'ethernet'
}

/**
 * Calls `listener` when the connection changes or returns.
 * @returns an unsubscribe function
 */
export function onNetworkChange(listener: () => void): () => void {
  const found = connection()
  found?.addEventListener('change', listener)
  window.addEventListener('online', listener)
  return () => {
    found?.removeEventListener('change', listener)
    window.removeEventListener('online', listener)
  }
}

/** Returns true if the storage quota allows this many more bytes, or if the quota is unknown. */
export async function hasStorageSpace(bytes: number): Promise<boolean> {
  const { quota, usage = 0 } = (await navigator.storage?.estimate?.()) ?? {}
  return quota === undefined || quota - usage > bytes
}
