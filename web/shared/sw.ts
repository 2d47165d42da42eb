/**
 * A service worker that caches one page and its assets for offline use. The pass verification page, the counter's console, the
 * station terminal and the exhibition's kiosk each have a copy, and each handles only its own URLs. It never caches `/api`.
 */

/** The URLs to cache, with the page's own first. Injected by the build. */
declare const SHELL: readonly string[]

interface LifecycleEvent extends Event {
  waitUntil(work: Promise<unknown>): void
}
interface WorkerFetchEvent extends Event {
  request: Request
  respondWith(response: Promise<Response>): void
}
interface Worker {
  addEventListener(type: 'install' | 'activate', listener: (event: LifecycleEvent) => void): void
  addEventListener(type: 'fetch', listener: (event: WorkerFetchEvent) => void): void
  skipWaiting(): Promise<void>
  clients: { claim(): Promise<void> }
  location: Location
}
const worker = globalThis as unknown as Worker

const [page = ''] = SHELL
const prefix = `${page.slice(1)} `
/** How long to wait for an unresponsive network before using the cache. */
const networkTimeoutMilliseconds = 4000
/** The cache name. The asset hashes make it unique per build. */
const cacheName = prefix + SHELL.filter((address) => address.includes('/assets/')).join(' ')
const cachedPaths = new Set(SHELL)

worker.addEventListener('install', (event) => {
  event.waitUntil(
    caches
      .open(cacheName)
      .then((store) => store.addAll([...SHELL]))
      .then(() => worker.skipWaiting()),
  )
})

worker.addEventListener('activate', (event) => {
  event.waitUntil(deleteOldCaches().then(() => worker.clients.claim()))
})

worker.addEventListener('fetch', (event) => {
  const { request } = event
  const { origin, pathname } = new URL(request.url)
  if (request.method !== 'GET' || origin !== worker.location.origin) return
  if (request.mode === 'navigate' && `${pathname}/`.startsWith(`${page}/`)) event.respondWith(networkFirst(request))
  else if (cachedPaths.has(pathname)) event.respondWith(cacheFirst(pathname, request))
})

/** Fetches the page from the network, so that a new build appears on the first visit. Falls back to the cache. */
async function networkFirst(request: Request): Promise<Response> {
  const pending = fetch(request)
  const slow = new Promise<undefined>((resolve) => void setTimeout(() => resolve(undefined), networkTimeoutMilliseconds))
  const response = await Promise.race([pending.catch(() => undefined), slow])
  return response?.ok === true ? response : ((await (await caches.open(cacheName)).match(page)) ?? pending)
}

async function cacheFirst(address: string, request: Request): Promise<Response> {
  return (await (await caches.open(cacheName)).match(address)) ?? fetch(request)
}

async function deleteOldCaches(): Promise<void> {
  const old = (await caches.keys()).filter((each) => each.startsWith(prefix) && each !== cacheName)
  await Promise.all(old.map((each) => caches.delete(each)))
}
