/** Web Push (RFC 8030, 8291, 8292). A push says only that there is a notification; reading it requires signing in. */
import { loadWebPush } from '../runtime/libraries.ts'
import { assertNoTransaction } from '../db/transact.ts'
import type { KeyPair, Secrets } from '../runtime/secrets.ts'

export interface Subscription {
  endpoint: string
  keys: { p256dh: string; auth: string }
}

/** Allowlist of browser push services. Any other endpoint that a device submits is rejected. */
const pushServiceHosts = ['fcm.googleapis.com', 'updates.push.services.mozilla.com', '.push.apple.com', '.notify.windows.com']

export function isPushService(endpoint: string): boolean {
  const { protocol, hostname, port } = new URL(endpoint)
  return (
    protocol === 'https:' &&
    port === '' &&
    pushServiceHosts.some((name) => (name.startsWith('.') ? hostname.endsWith(name) : hostname === name))
  )
}

/** A key pair in the format of browsers and `web-push`: the raw point and the raw scalar. */
function toVapidKeys({ publicKey: { x, y }, privateKey }: KeyPair): { publicKey: string; privateKey: string } {
  const point = Buffer.concat([Buffer.from([4]), Buffer.from(x, 'base64url'), Buffer.from(y, 'base64url')])
  return { publicKey: point.toString('base64url'), privateKey: privateKey.export({ format: 'jwk' }).d ?? '' }
}

/** The public key that browsers subscribe with. */
export const pushKeyOf = ({ push: [pair] }: Secrets): string => (pair === undefined ? '' : toVapidKeys(pair).publicKey)

/** The same text for every user, so that onlookers and eavesdroppers learn nothing. */
const pushPayload = {
  title: { zh: '消息提醒', en: 'Notification' },
  body: { zh: '您有新消息，请点击查看。', en: 'You have a new notification. Tap to view.' },
  href: '/notices',
}

const timeoutMilliseconds = 5000
/** Time to live. A phone that is off for more than a day gets the next digest instead. */
const ttlSeconds = 86_400

/** Posts as `fetch` does. */
export type HttpPost = (url: string, init: RequestInit) => Promise<Response>

/**
 * Sends a push to one browser.
 * @param contact this platform's contact address for the push service
 * @returns false when the service no longer knows the subscription
 * @throws Error when the service rejects the push for another reason
 */
export async function sendPush(secrets: Secrets, subscription: Subscription, contact: string, post: HttpPost = fetch): Promise<boolean> {
  assertNoTransaction('a push message')
  let status = 0
  for (const pair of secrets.push) {
    const details = loadWebPush().generateRequestDetails(subscription, JSON.stringify(pushPayload), {
      vapidDetails: { subject: contact, ...toVapidKeys(pair) },
      TTL: ttlSeconds,
      contentEncoding: 'aes128gcm',
    })
    const response = await post(details.endpoint, {
      method: 'POST',
      headers: details.headers,
      body: new Uint8Array(details.body),
      signal: AbortSignal.timeout(timeoutMilliseconds),
      redirect: 'error',
    })
    if (response.ok) return true
    if (response.status === 404 || response.status === 410) return false
    status = response.status
    // A browser is bound to the key it subscribed with, which may be an older key.
    if (status !== 401 && status !== 403) break
  }
  throw new Error(`the push service answered ${status}`)
}
