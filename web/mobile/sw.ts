/**
 * Service worker that lets the app open offline after the first visit.
 *
 * The app shell (the HTML page and all mobile scripts and styles) is cached on install. Each build has its own cache. The previous one is
 * kept until the next build, because an open page may still need its chunks. Files with a hash in their name never change and are served
 * from the cache. `/api` responses are never cached here, because they contain personal data.
 */

import { isMobileAppPath } from './addresses.ts'

/** URLs of the app shell, injected by the build. */
declare const SHELL: readonly string[]

interface LifecycleEvent extends Event {
  waitUntil(work: Promise<unknown>): void
}
interface FetchEvent extends LifecycleEvent {
  request: Request
  respondWith(answer: Promise<Response>): void
}
interface PushEvent extends LifecycleEvent {
  data: { json(): unknown } | null
}
interface NotificationClickEvent extends LifecycleEvent {
  notification: { close(): void; data: unknown }
}
interface Window {
  focus(): Promise<unknown>
  navigate(url: string): Promise<unknown>
}
interface Worker {
  addEventListener(type: 'install' | 'activate', listener: (event: LifecycleEvent) => void): void
  addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void
  addEventListener(type: 'push', listener: (event: PushEvent) => void): void
  addEventListener(type: 'notificationclick', listener: (event: NotificationClickEvent) => void): void
  skipWaiting(): Promise<void>
  clients: { claim(): Promise<void>; matchAll(of: { type: 'window' }): Promise<Window[]>; openWindow(url: string): Promise<unknown> }
  registration: { showNotification(title: string, options: object): Promise<void> }
  location: Location
}
const worker = globalThis as unknown as Worker

const page = '/'
const prefix = 'shell '
/** The hashed file names make the cache name unique to this build. */
const cacheName = prefix + SHELL.filter((url) => url.includes('/assets/')).join(' ')
const shellUrls = new Set(SHELL)
/** The current shell and the previous one. */
const maxShellCaches = 2

worker.addEventListener('install', (event) => {
  event.waitUntil(
    caches
      .open(cacheName)
      .then((store) => store.addAll([...SHELL]))
      .then(() => worker.skipWaiting()),
  )
})

worker.addEventListener('activate', (event) => {
  event.waitUntil(deleteOldShells().then(() => worker.clients.claim()))
})

worker.addEventListener('fetch', (event) => {
  const { request } = event
  const { origin, pathname } = new URL(request.url)
  if (request.method !== 'GET' || origin !== worker.location.origin || pathname.startsWith('/api')) return
  if (request.mode === 'navigate') {
    if (isMobileAppPath(pathname)) event.respondWith(cacheFirst(page, request))
  } else if (shellUrls.has(pathname) || pathname.startsWith('/assets/')) {
    event.respondWith(cacheFirst(pathname, request))
  }
})

async function cacheFirst(url: string, request: Request): Promise<Response> {
  const current = await caches.open(cacheName)
  return (await current.match(url)) ?? (await caches.match(url)) ?? fetch(request)
}

async function deleteOldShells(): Promise<void> {
  const shells = (await caches.keys()).filter((each) => each.startsWith(prefix) && each !== cacheName)
  await Promise.all(shells.slice(0, Math.max(0, shells.length - maxShellCaches + 1)).map((each) => caches.delete(each)))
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
