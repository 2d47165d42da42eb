/**
 * A service worker that caches one page and its assets for offline use. The pass verification page, the counter's console, the
 * station terminal and the exhibition's kiosk each have a copy, and each handles only its own URLs. It never caches `/api`.
 */
import { isPlatformPage } from './platformPage.ts'
import { download, Precache } from './worker/precache.ts'
import { worker } from './worker/scope.ts'

const { page } = worker.precacheManifest
const precache = new Precache(worker.precacheManifest, `${page.slice(1)} `)
/** How long to wait for an unresponsive network before using the cache. */
const networkTimeoutMilliseconds = 4000

worker.addEventListener('install', (event) => event.waitUntil(precache.fill().then(() => worker.skipWaiting())))
worker.addEventListener('activate', (event) => event.waitUntil(precache.deleteOlder(0).then(() => worker.clients.claim())))

worker.addEventListener('fetch', (event) => {
  const { request } = event
  const { origin, pathname } = new URL(request.url)
  if (request.method !== 'GET' || origin !== worker.location.origin) return
  if (request.mode === 'navigate' && `${pathname}/`.startsWith(`${page}/`)) {
    event.respondWith(networkFirst(request))
    event.waitUntil(precache.check())
  } else if (pathname !== page && precache.has(pathname)) event.respondWith(precache.get(pathname))
})

/** Fetches the page from the network, so that a new build appears on the first visit. Falls back to the cache. */
async function networkFirst(request: Request): Promise<Response> {
  const pending = download(request)
  const slow = new Promise<undefined>((resolve) => void setTimeout(() => resolve(undefined), networkTimeoutMilliseconds))
  const response = await Promise.race([pending.catch(() => undefined), slow])
  return response !== undefined && isPlatformPage(response) ? response : ((await precache.find(page)) ?? pending)
}
