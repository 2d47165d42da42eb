/** The demo users whose menus are checked. */
import type { BrowserContext, Cookie } from 'playwright-core'
import { listCases } from '#contract/core/cases'
import { listProcedures } from '#contract/core/procedures'
import type { ReturnsOf } from '#contract/operation'
import { listDemoPeople, me as getMe } from '#contract/portal/identity'
import { isOffice } from '#contract/roles'
import { findInitialPost } from '../../console/frame/initialPost.ts'
import { audienceOf } from '../../console/ui/audience.ts'
import { signInDevice, type TestSite } from '../testSite.ts'
import { sendRequest } from './sendRequest.ts'

export type Post = ReturnsOf<typeof getMe>['posts'][number]
type Procedure = ReturnsOf<typeof listProcedures>['items'][number]

export interface User {
  name: string
  /** The post with which the console starts. */
  post: Post
  /** The session, device and post, for API requests. */
  headers: Record<string, string>
  cookies: Cookie[]
  /** The procedures with a case that waits for the post. */
  waitingProcedures: Procedure[]
}

/** Sends the same requests as `WorkAreaPage`. A post that may read no cases gets an empty list. */
async function listWaitingProcedures(url: string, headers: User['headers'], { organisationId }: Post): Promise<Procedure[]> {
  const input = { params: { organisationId }, query: { view: 'waiting', limit: 50 } }
  const cases = await sendRequest(url, headers, listCases, input)
  const procedures = await sendRequest(url, headers, listProcedures, {})
  return procedures?.items.filter(({ code }) => cases?.items.some(({ procedure }) => procedure === code)) ?? []
}

/** Signs in one demo user for each combination of role, level and menu. */
export async function listDistinctUsers(site: TestSite): Promise<User[]> {
  const { items } = (await (await fetch(`${site.url}/api${listDemoPeople.path}`)).json()) as ReturnsOf<typeof listDemoPeople>
  const users = new Map<string, User>()
  const device = await site.browser.newContext()
  for (const name of new Set(items.map((person) => person.name))) {
    await device.clearCookies()
    const headers = { 'x-device-id': await signInDevice(device, site.url, name) }
    const me = (await (await device.request.get(`${site.url}/api${getMe.path}`, { headers })).json()) as ReturnsOf<typeof getMe>
    const office = me.posts.find(({ role }) => isOffice(role))
    if (office === undefined) continue
    const key = [office.role, /(00)*$/.exec(office.county)?.[0], audienceOf(office)].join()
    if (users.has(key)) continue
    const post = findInitialPost(me.posts) ?? office
    const cookies = await device.cookies()
    const cookie = cookies.map((each) => `${each.name}=${each.value}`).join('; ')
    const session = { ...headers, cookie, origin: site.url, 'x-post': post.id }
    users.set(key, { name, post, headers: session, cookies, waitingProcedures: await listWaitingProcedures(site.url, session, post) })
  }
  await device.close()
  return [...users.values()]
}

/** Gives a device the user's session, because repeated sign-ins are rate-limited. The console still chooses the post. */
export async function restoreSession(device: BrowserContext, { cookies, headers }: User): Promise<void> {
  await device.addCookies(cookies)
  await device.addInitScript(
    (id) => void (location.protocol === 'http:' && (localStorage['yigongli.device'] ??= id)),
    headers['x-device-id'],
  )
}
