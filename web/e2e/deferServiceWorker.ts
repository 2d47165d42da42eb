/** A service worker caches hundreds of files, which doubles the cost of opening a phone. Most devices of a story never go offline. */
import type { BrowserContext } from 'playwright-core'
import { vi } from 'vitest'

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

/** Runs in the browser. @returns false while a signed-in user's data has not been stored yet */
async function hasOfflineData(): Promise<boolean> {
  const account = localStorage.getItem('yigongli.account')
  if (account === null || !navigator.onLine || !document.documentElement.classList.contains('mobile')) return true
  // Opening a missing database would create it.
  if (!(await indexedDB.databases()).some(({ name }) => name === `yigongli.${account}`)) return false
  const done = <Result>(request: IDBRequest<Result>): Promise<Result> =>
    new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)))
  // A finished sync stores its time.
  const database = await done(indexedDB.open(`yigongli.${account}`))
  return (await done(database.transaction('words').objectStore('words').count('asOf')).finally(() => database.close())) > 0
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
      await vi.waitUntil(() => page.evaluate(hasOfflineData), { timeout: 90_000, interval: 100 })
    }
    await setOffline(isOffline)
  }
}
