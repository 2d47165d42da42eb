/**
 * A service worker that caches one page and its assets for offline use. It is built twice, for the pass verification page and for the
 * counter's console, and each copy handles only its own URLs. It never caches `/api`.
 */

/** The URLs to cache, with the page's own first. Injected by the build. */
declare const SHELL: readonly string[]

interface Lifecycle extends Event {
  waitUntil(work: Promise<unknown>): void
}
interface Asking extends Event {
  request: Request
  respondWith(answer: Promise<Response>): void
}
interface Worker {
  addEventListener(type: 'install' | 'activate', listener: (event: Lifecycle) => void): void
  addEventListener(type: 'fetch', listener: (event: Asking) => void): void
  skipWaiting(): Promise<void>
  clients: { claim(): Promise<void> }
  location: Location
}
const worker = globalThis as unknown as Worker

const [page = ''] = SHELL
const prefix = `${page.slice(1)} `
/** How long to wait for an unresponsive network before using the cache. */
const patienceMilliseconds = 4000
/** The cache name. The asset hashes make it unique per build. */
const shell = prefix + SHELL.filter((address) => address.includes('/assets/')).join(' ')
const kept = new Set(SHELL)

worker.addEventListener('install', (event) => {
  event.waitUntil(
    caches
      .open(shell)
      .then((store) => store.addAll([...SHELL]))
      .then(() => worker.skipWaiting()),
  )
})

worker.addEventListener('activate', (event) => {
  event.waitUntil(forgetOthers().then(() => worker.clients.claim()))
})

worker.addEventListener('fetch', (event) => {
  const { request } = event
  const { origin, pathname } = new URL(request.url)
  if (request.method !== 'GET' || origin !== worker.location.origin) return
  if (request.mode === 'navigate' && `${pathname}/`.startsWith(`${page}/`)) event.respondWith(newest(request))
  else if (kept.has(pathname)) event.respondWith(stored(pathname, request))
})

/** Fetches the page from the network, so that a new build appears on the first visit. Falls back to the cache. */
async function newest(request: Request): Promise<Response> {
  const asked = fetch(request)
  const slow = new Promise<undefined>((resolve) => void setTimeout(() => resolve(undefined), patienceMilliseconds))
  const answer = await Promise.race([asked.catch(() => undefined), slow])
  return answer?.ok === true ? answer : ((await (await caches.open(shell)).match(page)) ?? asked)
}

async function stored(address: string, request: Request): Promise<Response> {
  return (await (await caches.open(shell)).match(address)) ?? fetch(request)
}

async function forgetOthers(): Promise<void> {
  const old = (await caches.keys()).filter((each) => each.startsWith(prefix) && each !== shell)
  await Promise.all(old.map((each) => caches.delete(each)))
}
