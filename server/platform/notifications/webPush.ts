/** Web Push (RFC 8030, 8291, 8292). A push says only that there is a notification; reading it requires signing in. */
import webpush from 'web-push'
import { assertNoTransaction } from '../db/transact.ts'
import type { Pair, Secrets } from '../runtime/secrets.ts'

export interface Subscription {
  endpoint: string
  keys: { p256dh: string; auth: string }
}

/** Allowlist of browser push services. Any other endpoint that a device submits is rejected. */
const services = ['fcm.googleapis.com', 'updates.push.services.mozilla.com', '.push.apple.com', '.notify.windows.com']

export function isPushService(endpoint: string): boolean {
  const { protocol, hostname, port } = new URL(endpoint)
  return (
    protocol === 'https:' && port === '' && services.some((name) => (name.startsWith('.') ? hostname.endsWith(name) : hostname === name))
  )
}

/** A key pair in the format of browsers and `web-push`: the raw point and the raw scalar. */
function vapidOf({ publicKey: { x, y }, privateKey }: Pair): { publicKey: string; privateKey: string } {
  const point = Buffer.concat([Buffer.from([4]), Buffer.from(x, 'base64url'), Buffer.from(y, 'base64url')])
  return { publicKey: point.toString('base64url'), privateKey: privateKey.export({ format: 'jwk' }).d ?? '' }
}

/** The public key that browsers subscribe with. */
export const pushKeyOf = ({ push: [pair] }: Secrets): string => (pair === undefined ? '' : vapidOf(pair).publicKey)

/** The same text for every user, so that onlookers and eavesdroppers learn nothing. */
const words = {
  title: { zh: '消息提醒', en: 'Notification' },
  body: { zh: '有新的提醒，打开看看。', en: 'There is something new; open to see it.' },
  href: '/notices',
}

const milliseconds = 5000
/** Time to live. A phone that is off for more than a day gets the next digest instead. */
const keptSeconds = 86_400

/** Posts as `fetch` does. */
export type Post = (url: string, init: RequestInit) => Promise<Response>

/**
 * Sends a push to one browser.
 * @param contact this platform's contact address for the push service
 * @returns false when the service no longer knows the subscription
 * @throws Error when the service rejects the push for another reason
 */
export async function wake(secrets: Secrets, subscription: Subscription, contact: string, post: Post = fetch): Promise<boolean> {
  assertNoTransaction('a push message')
  let status = 0
  for (const pair of secrets.push) {
    const details = webpush.generateRequestDetails(subscription, JSON.stringify(words), {
      vapidDetails: { subject: contact, ...vapidOf(pair) },
      TTL: keptSeconds,
      contentEncoding: 'aes128gcm',
    })
    const answer = await post(details.endpoint, {
      method: 'POST',
      headers: details.headers,
      body: new Uint8Array(details.body),
      signal: AbortSignal.timeout(milliseconds),
      redirect: 'error',
    })
    if (answer.ok) return true
    if (answer.status === 404 || answer.status === 410) return false
    status = answer.status
    // A browser is bound to the key it subscribed with, which may be an older key.
    if (status !== 401 && status !== 403) break
  }
  throw new Error(`the push service answered ${status}`)
}
