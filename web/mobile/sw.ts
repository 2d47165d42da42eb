/**
 * Service worker that lets the app open offline after the first visit.
 *
 * The app shell (the HTML page and all mobile scripts and styles) is cached on install. Each build has its own cache. The previous one is
 * kept until the next build, because an open page may still need its chunks. `/api` responses are never cached here, because they contain
 * personal data.
 */
import { download, Precache } from '../shared/worker/precache.ts'
import { worker } from '../shared/worker/scope.ts'
import { isMobileAppPath } from './addresses.ts'

const precache = new Precache(worker.precacheManifest, 'shell ')

worker.addEventListener('install', (event) => event.waitUntil(precache.fill().then(() => worker.skipWaiting())))
worker.addEventListener('activate', (event) => event.waitUntil(precache.deleteOlder(1).then(() => worker.clients.claim())))

worker.addEventListener('fetch', (event) => {
  const { request } = event
  const { origin, pathname } = new URL(request.url)
  if (request.method !== 'GET' || origin !== worker.location.origin || pathname.startsWith('/api')) return
  if (request.mode === 'navigate') {
    if (!isMobileAppPath(pathname)) return
    const response = precache.find('/').then((stored) => stored ?? download(request))
    event.respondWith(response)
    event.waitUntil(response.then(() => precache.check()))
  } else if (precache.has(pathname)) event.respondWith(precache.get(pathname))
  else if (pathname.startsWith('/assets/')) event.respondWith(findOtherAsset(request))
})

/** Serves a file of the previous build, or one that works only online. An earlier release may have stored a gateway's page as a script. */
async function findOtherAsset(request: Request): Promise<Response> {
  const stored = await caches.match(request)
  return stored === undefined || stored.headers.get('content-type')?.startsWith('text/html') === true ? download(request) : stored
}

// The push message is the same for all users and only says that there is news. One notification covers all unread items.
worker.addEventListener('push', (event) => {
  if (event.data === null) return
  const { title, body, href } = event.data.json() as Record<'title' | 'body', { zh: string; en: string }> & { href: string }
  const language = navigator.language.startsWith('zh') ? 'zh' : 'en'
  const options = { body: body[language], icon: '/icon-192.png', tag: 'digest', lang: language, data: href }
  event.waitUntil(worker.registration.showNotification(title[language], options))
})

worker.addEventListener('notificationclick', (event) => {
  event.notification.close()
  event.waitUntil(focusOrOpenWindow(String(event.notification.data)))
})

async function focusOrOpenWindow(url: string): Promise<void> {
  const [open] = await worker.clients.matchAll({ type: 'window' })
  if (open === undefined) return void (await worker.clients.openWindow(url))
  await open.focus()
  await open.navigate(url)
}
