/**
 * Service worker that lets the app open offline after the first visit.
 *
 * The app shell (the HTML page and all mobile scripts and styles) is cached on install. Each build has its own cache. The previous one is
 * kept until the next build, because an open page may still need its chunks. Files with a hash in their name never change and are served
 * from the cache. `/api` responses are never cached here, because they contain personal data.
 */

import { isOfThePhone } from './addresses.ts'

/** URLs of the app shell, injected by the build. */
declare const SHELL: readonly string[]

interface Lifecycle extends Event {
  waitUntil(work: Promise<unknown>): void
}
interface Asking extends Lifecycle {
  request: Request
  respondWith(answer: Promise<Response>): void
}
interface Pushed extends Lifecycle {
  data: { json(): unknown } | null
}
interface Pressed extends Lifecycle {
  notification: { close(): void; data: unknown }
}
interface Window {
  focus(): Promise<unknown>
  navigate(address: string): Promise<unknown>
}
interface Worker {
  addEventListener(type: 'install' | 'activate', listener: (event: Lifecycle) => void): void
  addEventListener(type: 'fetch', listener: (event: Asking) => void): void
  addEventListener(type: 'push', listener: (event: Pushed) => void): void
  addEventListener(type: 'notificationclick', listener: (event: Pressed) => void): void
  skipWaiting(): Promise<void>
  clients: { claim(): Promise<void>; matchAll(of: { type: 'window' }): Promise<Window[]>; openWindow(address: string): Promise<unknown> }
  registration: { showNotification(title: string, options: object): Promise<void> }
  location: Location
}
const worker = globalThis as unknown as Worker

const page = '/'
const prefix = 'shell '
/** The hashed file names make the cache name unique to this build. */
const name = prefix + SHELL.filter((address) => address.includes('/assets/')).join(' ')
const kept = new Set(SHELL)
/** The current shell and the previous one. */
const keptShells = 2

worker.addEventListener('install', (event) => {
  event.waitUntil(
    caches
      .open(name)
      .then((store) => store.addAll([...SHELL]))
      .then(() => worker.skipWaiting()),
  )
})

worker.addEventListener('activate', (event) => {
  event.waitUntil(forgetOldShells().then(() => worker.clients.claim()))
})

worker.addEventListener('fetch', (event) => {
  const { request } = event
  const { origin, pathname } = new URL(request.url)
  if (request.method !== 'GET' || origin !== worker.location.origin || pathname.startsWith('/api')) return
  if (request.mode === 'navigate') {
    if (isOfThePhone(pathname)) event.respondWith(stored(page, request))
  } else if (kept.has(pathname) || pathname.startsWith('/assets/')) {
    event.respondWith(stored(pathname, request))
  }
})

async function stored(address: string, request: Request): Promise<Response> {
  const current = await caches.open(name)
  return (await current.match(address)) ?? (await caches.match(address)) ?? fetch(request)
}

async function forgetOldShells(): Promise<void> {
  const shells = (await caches.keys()).filter((each) => each.startsWith(prefix) && each !== name)
  await Promise.all(shells.slice(0, Math.max(0, shells.length - keptShells + 1)).map((each) => caches.delete(each)))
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
  event.waitUntil(show(String(event.notification.data)))
})

async function show(address: string): Promise<void> {
  const [open] = await worker.clients.matchAll({ type: 'window' })
  if (open === undefined) return void (await worker.clients.openWindow(address))
  await open.focus()
  await open.navigate(address)
}
