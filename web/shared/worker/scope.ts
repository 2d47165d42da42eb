/** Types of a service worker's global scope. TypeScript's own cannot be used in one project with those of the DOM. */
import type { PrecacheManifest } from './precache.ts'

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
interface WindowClient {
  focus(): Promise<unknown>
  navigate(url: string): Promise<unknown>
}

interface ServiceWorkerScope {
  /** Injected by the build (web/serviceWorkers.ts). */
  precacheManifest: PrecacheManifest
  addEventListener(type: 'install' | 'activate', listener: (event: LifecycleEvent) => void): void
  addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void
  addEventListener(type: 'push', listener: (event: PushEvent) => void): void
  addEventListener(type: 'notificationclick', listener: (event: NotificationClickEvent) => void): void
  skipWaiting(): Promise<void>
  clients: { claim(): Promise<void>; matchAll(of: { type: 'window' }): Promise<WindowClient[]>; openWindow(url: string): Promise<unknown> }
  registration: { showNotification(title: string, options: object): Promise<void> }
  location: Location
}

export const worker = globalThis as unknown as ServiceWorkerScope
