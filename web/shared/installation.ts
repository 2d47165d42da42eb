/** Public facts of the installation that pages need without a network and without a session: its region and its holiday schedules. */
import { useEffect, useSyncExternalStore } from 'react'
import { listHolidaySchedules } from '#contract/directory/holidays'
import type { Operation, ReturnsOf } from '#contract/operation'
import { getRegion } from '#contract/directory/provisions'
import { setEnteredSchedules } from '#rules'
import { buildApiUrl } from './client.ts'
import { saveLocal, loadLocal } from './device.ts'
import { sendHttpRequest } from './request.ts'

/**
 * Caches the last response of a public operation in localStorage.
 * @param onValue runs before subscribers are notified of a new value
 */
function createCachedResource<O extends Operation>(name: 'region' | 'holidays', operation: O, onValue?: (value: ReturnsOf<O>) => void) {
  const listeners = new Set<() => void>()
  let value: ReturnsOf<O> | undefined
  let json: string | null = null
  let loading: Promise<void> | undefined

  function set(next: string | null): void {
    if (next === null || next === json) return
    value = JSON.parse(next) as ReturnsOf<O>
    json = next
    saveLocal(name, next)
    onValue?.(value)
    for (const listener of listeners) listener()
  }

  async function load(): Promise<void> {
    try {
      if (json === null) set(loadLocal(name))
    } catch {
      saveLocal(name, null)
    }
    // Avoid `call`: it assigns a device ID, which makes the next start look for a session.
    const response = await sendHttpRequest(buildApiUrl(operation, {}))
    if (response.ok) set(await response.text())
  }

  /** Fetches the value again. Without a network the stored one stays. */
  const refresh = (): Promise<void> =>
    (loading ??= load()
      .catch(() => {})
      .finally(() => (loading = undefined)))

  function subscribe(listener: () => void): () => void {
    listeners.add(listener)
    return () => listeners.delete(listener)
  }

  return { get: () => value, refresh, subscribe }
}

const region = createCachedResource('region', getRegion)
const holidays = createCachedResource('holidays', listHolidaySchedules, ({ items }) => setEnteredSchedules(items))

export type Region = ReturnsOf<typeof getRegion>

/** Reads the stored facts at once and fetches new ones. Never rejects. */
export async function refreshInstallation(): Promise<void> {
  await Promise.all([region.refresh(), holidays.refresh()])
}

/** The region outside a component; undefined until this device has reached the platform once. */
export const findRegion = region.get

/** The province and the served area; undefined until this device has reached the platform once. */
export function useRegion(): Region | undefined {
  // The page may have started before set-up, or without a network.
  useEffect(() => void (region.get()?.served ?? region.refresh()), [])
  return useSyncExternalStore(region.subscribe, region.get)
}

/** Is the area in the installation's province? */
export const isInProvince = (areaCode: string): boolean => areaCode.slice(0, 2) === region.get()?.province.code

/**
 * Refreshes the holiday schedules that `#rules` uses.
 * @returns a value that changes with them, for use as a memo dependency
 */
export function useHolidaySchedules(): ReturnsOf<typeof listHolidaySchedules> | undefined {
  useEffect(() => void holidays.refresh(), [])
  return useSyncExternalStore(holidays.subscribe, holidays.get)
}
