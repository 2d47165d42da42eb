/**
 * `node deploy/confirmMeeting.ts URL`: in a running demo, holds and confirms a meeting, and downloads its minutes.
 * It is a program of its own, so that package.test.ts can run it inside a network namespace. It prints what it saw as JSON.
 */
import { randomUUID } from 'node:crypto'
import { placeOf, type ReturnsOf } from '#contract/operation'
import { getGathering } from '#contract/party-life/meetings'
import { requestCode, signIn } from '#contract/portal/identity'
import { getPaper } from '#contract/portal/papers'
import type { Node } from '#platform'
import { holdThemeDay } from '../server/test/drivers/gathering.ts'
import { Person } from '../server/test/harness/person.ts'
import { connectToUrl } from '../server/test/harness/process.ts'

const url = process.argv[2] ?? ''
const http = connectToUrl(url)

async function signInAs(phone: string, role: string): Promise<{ person: Person; organisationId: string }> {
  const deviceId = randomUUID()
  const post = (path: string, body: object) =>
    fetch(`${url}${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'x-device-id': deviceId },
      body: JSON.stringify(body),
    })
  const { demoCode: code } = (await (await post(placeOf(requestCode), { phone })).json()) as ReturnsOf<typeof requestCode>
  const response = await post(placeOf(signIn), { phone, code, deviceId })
  const { accountId, posts } = (await response.json()) as ReturnsOf<typeof signIn>
  const { id: postId = '', organisationId = '' } = posts.find((each) => each.role === role) ?? {}
  const token = /yigongli=([^;]+)/.exec(response.headers.get('set-cookie') ?? '')?.[1] ?? ''
  return { person: new Person(http, { accountId, postId, memberId: null, token, deviceId }), organisationId }
}

const [secretary, recorder] = [await signInAs('19900000001', 'BRANCH_SECRETARY'), await signInAs('19900000002', 'RECORDER')]
const params = await holdThemeDay(recorder.person, secretary.person, { id: secretary.organisationId } as Node)
const { state } = await secretary.person.call(getGathering, { params })
const minutes = (await secretary.person.call(getPaper, { params })) as Buffer
const pages = await Promise.all(
  ['/', '/console', '/help/README.md', '/api/docs'].map(async (path) => (await fetch(`${url}${path}`)).status),
)
console.log(JSON.stringify({ state, minutes: minutes.toString('latin1', 0, 5), pages }))
