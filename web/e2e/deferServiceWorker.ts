/** A service worker caches hundreds of files, which doubles the cost of opening a phone. Most devices of a story never go offline. */
import type { BrowserContext } from 'playwright-core'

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

/** Makes a device install its service worker only when it is asked for, or before the device first goes offline. */
export async function deferServiceWorker(device: BrowserContext): Promise<void> {
  await device.addInitScript(deferRegistration)
  const setOffline = device.setOffline.bind(device)
  device.setOffline = async (isOffline) => {
    for (const page of isOffline ? device.pages() : [])
      await page.evaluate(
        async () => void ('wantsServiceWorker' in globalThis && navigator.onLine && (await navigator.serviceWorker.ready)),
      )
    await setOffline(isOffline)
  }
}
