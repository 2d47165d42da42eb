/** Web Push (RFC 8030, 8291, 8292): wakes a browser and says only that there is something; what it is stands behind the sign-in. */
import webpush from 'web-push'
import { assertNoTransaction } from '../db/transact.ts'
import type { Pair, Secrets } from '../runtime/secrets.ts'

export interface Subscription {
  endpoint: string
  keys: { p256dh: string; auth: string }
}

/** Push services of the browsers. Nothing is posted anywhere else, whatever address a device hands in. */
const services = ['fcm.googleapis.com', 'updates.push.services.mozilla.com', '.push.apple.com', '.notify.windows.com']

export function isPushService(endpoint: string): boolean {
  const { protocol, hostname, port } = new URL(endpoint)
  return (
    protocol === 'https:' && port === '' && services.some((name) => (name.startsWith('.') ? hostname.endsWith(name) : hostname === name))
  )
}

/** A pair as browsers and the package take it: the bare point and the bare number. */
function vapidOf({ publicKey: { x, y }, privateKey }: Pair): { publicKey: string; privateKey: string } {
  const point = Buffer.concat([Buffer.from([4]), Buffer.from(x, 'base64url'), Buffer.from(y, 'base64url')])
  return { publicKey: point.toString('base64url'), privateKey: privateKey.export({ format: 'jwk' }).d ?? '' }
}

/** The public key that browsers subscribe with. */
export const pushKeyOf = ({ push: [pair] }: Secrets): string => (pair === undefined ? '' : vapidOf(pair).publicKey)

/** The same words for everybody: who looks over a shoulder or reads on the way learns nothing. */
const words = {
  title: { zh: '消息提醒', en: 'Notification' },
  body: { zh: '有新的提醒，打开看看。', en: 'There is something new; open to see it.' },
  href: '/notices',
}

const milliseconds = 5000
/** A phone that stays off gets it within a day, or the next digest. */
const keptSeconds = 86_400

/** Posts as `fetch` does. */
export type Post = (url: string, init: RequestInit) => Promise<Response>

/**
 * Wakes one browser. @param contact whom the push service may ask, an address of this platform
 * @returns false when the service no longer knows the subscription @throws Error when it does not take it now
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
    // A browser is bound to the key it subscribed with, which may be one before the present one.
    if (status !== 401 && status !== 403) break
  }
  throw new Error(`the push service answered ${status}`)
}
