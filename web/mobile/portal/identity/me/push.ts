/** Web Push subscription for this device. The server receives only the endpoint and its keys. */
import type { z } from 'zod'
import type { PushSubscription as Shape } from '#contract/portal/notifications'

export const canPush = (): boolean => 'serviceWorker' in navigator && 'PushManager' in window && 'Notification' in window

/**
 * Requests permission and subscribes. Returns 'refused' if the user or system denies it, and 'failed' if there is no service worker or push
 * service.
 */
export async function subscribeToPush(pushKey: string): Promise<z.input<typeof Shape> | 'refused' | 'failed'> {
  if ((await Notification.requestPermission()) !== 'granted') return 'refused'
  const worker = await navigator.serviceWorker.getRegistration()
  if (worker === undefined) return 'failed'
  try {
    const subscription = await worker.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: pushKey })
    const { endpoint, keys } = subscription.toJSON()
    return { endpoint: endpoint ?? '', keys: { p256dh: keys?.['p256dh'] ?? '', auth: keys?.['auth'] ?? '' } }
  } catch {
    return 'failed'
  }
}

export async function unsubscribeFromPush(): Promise<void> {
  const worker = await navigator.serviceWorker.getRegistration()
  await (await worker?.pushManager.getSubscription())?.unsubscribe()
}
