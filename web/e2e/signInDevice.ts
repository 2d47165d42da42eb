import { randomUUID } from 'node:crypto'
import type { BrowserContext } from 'playwright-core'
import type { ReturnsOf } from '#contract/operation'
import { listDemoPeople, requestCode, signIn } from '#contract/portal/identity'
import type { Person } from '../../server/test/harness/person.ts'

/**
 * Signs a new device in as a demo user through the API, which saves rendering the sign-in page.
 * @param person a name or a post label
 * @returns the device's id
 */
export async function signInDevice(context: BrowserContext, url: string, person: string): Promise<string> {
  const deviceId = randomUUID()
  // Not `context.request`: it dates a cookie's expiry by the test clock, and Chromium compares that with the real time.
  const send = async ({ method, path }: { method: string; path: string }, data?: object): Promise<unknown> => {
    const response = await fetch(`${url}/api${path}`, {
      method,
      body: data === undefined ? null : JSON.stringify(data),
      headers: { 'x-device-id': deviceId, origin: url, 'content-type': 'application/json' },
    })
    if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`)
    for (const cookie of response.headers.getSetCookie()) {
      const [name = '', value = ''] = cookie.split(/[=;]/)
      await context.addCookies([{ name, value, url, httpOnly: true, sameSite: 'Strict' }])
    }
    return response.json()
  }
  const { items } = (await send(listDemoPeople)) as ReturnsOf<typeof listDemoPeople>
  const phone = items.find(({ name, post }) => name === person || post.includes(person))?.phone
  if (phone === undefined) throw new Error(`${person} is not a demo user`)
  const { demoCode } = (await send(requestCode, { phone })) as ReturnsOf<typeof requestCode>
  await send(signIn, { phone, code: demoCode, deviceId, deviceName: 'Linux · Chrome' })
  await context.addInitScript((id) => void (location.protocol === 'http:' && (localStorage['yigongli.device'] ??= id)), deviceId)
  return deviceId
}

/** Gives a device the session and post of an API client. */
export async function shareSession(context: BrowserContext, url: string, person: Person): Promise<void> {
  const { cookie = '', 'x-device-id': device = '' } = person.headers
  const [name = '', value = ''] = cookie.split('=')
  await context.addCookies([{ name, value, url }])
  await context.addInitScript(
    (known) => {
      for (const [key, id] of Object.entries(known)) localStorage[key] ??= id
    },
    { 'yigongli.device': device, 'yigongli.post': person.postId, 'yigongli.account': person.accountId },
  )
}
