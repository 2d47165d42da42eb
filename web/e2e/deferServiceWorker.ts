/** A service worker caches hundreds of files, which doubles the cost of opening a phone. Most devices of a story never go offline. */
import type { BrowserContext, Page } from 'playwright-core'
import { vi } from 'vitest'
import { readObjectStore } from './phone.ts'

const wrapped = new WeakSet<BrowserContext>()

/** Runs in the browser. Holds back the page's registration until the page or the test asks for the worker. */
function deferRegistration(): void {
  if (!('serviceWorker' in navigator)) return
  const container = navigator.serviceWorker
  const register = container.register.bind(container)
  let release: () => void
  const needed = new Promise<void>((resolve) => (release = resolve))
  container.register = (...args) => {
    Object.assign(globalThis, { wantsServiceWorker: true })
    return needed.then(() => register(...args))
  }
  for (const name of ['ready', 'controller', 'getRegistration'])
    Object.defineProperty(container, name, {
      get(): unknown {
        release()
        return Reflect.get(ServiceWorkerContainer.prototype, name, container)
      },
    })
}

/** @returns false while a signed-in user's data has not been stored yet */
async function hasOfflineData(page: Page): Promise<boolean> {
  const { needsData, hasDatabase } = await page.evaluate(async () => {
    const account = localStorage.getItem('yigongli.account')
    return {
      needsData: account !== null && navigator.onLine && document.documentElement.classList.contains('mobile'),
      hasDatabase: (await indexedDB.databases()).some(({ name }) => name === `yigongli.${account}`),
    }
  })
  // Reading a missing database would create it. A finished sync stores its time.
  return !needsData || (hasDatabase && (await readObjectStore(page, 'words')).some(({ key }) => key === '"asOf"'))
}

/**
 * Makes a device install its service worker only when it is asked for, or before the device first goes offline. A phone also finishes its
 * first download before it goes offline.
 */
export async function deferServiceWorker(device: BrowserContext): Promise<void> {
  await device.addInitScript(deferRegistration)
  const setOffline = device.setOffline.bind(device)
  // A reused device has the wrapper already.
  if (wrapped.has(device)) return
  wrapped.add(device)
  device.setOffline = async (isOffline) => {
    for (const page of isOffline ? device.pages() : []) {
      await page.evaluate(
        async () => void ('wantsServiceWorker' in globalThis && navigator.onLine && (await navigator.serviceWorker.ready)),
      )
      await vi.waitUntil(() => hasOfflineData(page), { timeout: 90_000, interval: 100 })
    }
    await setOffline(isOffline)
  }
}
