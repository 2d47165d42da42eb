/** What the demo's branch secretary does through the API. The same calls go to a released version and, after the upgrade, to this one. */
import { createHash, randomUUID } from 'node:crypto'
import { getFile } from '#contract/portal/files'
import { requestCode, signIn } from '#contract/portal/identity'
import { listGatherings } from '#contract/party-life/meetings'
import { listMembers } from '#contract/directory/members'
import { placeOf, type ReturnsOf } from '#contract/operation'
import { type App, sessionCookie } from '#platform'
import { Person } from '../harness/person.ts'

/** The photo that the secretary uploads to the released version. */
export const photoId = '0b0e7c52-6f0c-4a55-9a57-3f1d2c6e8a01'

export interface Session {
  accountId: string
  postId: string
  memberId: string | null
  /** Empty for a user who is not a member. */
  branchId: string
  token: string
  deviceId: string
}

export interface Visible {
  members: string[]
  gatherings: string[]
  photoSha256: string
}

/** Signs in on a new device with the code that the demo shows. @throws Error when that is refused */
export async function signInDemoUser(app: App['http'], phone: string): Promise<Session> {
  const { demoCode: code } = await new Person(app).call(requestCode, { body: { phone } })
  const deviceId = randomUUID()
  const response = await app.inject({ method: signIn.method, url: placeOf(signIn), payload: { phone, code, deviceId } })
  const token = response.cookies.find(({ name }) => name === sessionCookie)?.value
  if (token === undefined) throw new Error(`sign-in was refused: ${response.body}`)
  const { accountId, member, posts } = response.json<ReturnsOf<typeof signIn>>()
  const post = posts.find(({ role }) => role !== 'MEMBER') ?? posts[0]
  if (post === undefined) throw new Error(`${phone} has no post`)
  return { accountId, postId: post.id, memberId: member?.memberId ?? null, branchId: member?.organisationId ?? '', token, deviceId }
}

export const signInSecretary = (app: App['http']): Promise<Session> => signInDemoUser(app, '19900000001')

/** Reads the branch's members and meetings, and the photo. */
export async function readVisible(app: App['http'], session: Session): Promise<Visible> {
  const secretary = new Person(app, session)
  const request = { params: { organisationId: session.branchId }, query: { limit: 100 } }
  const members = await secretary.call(listMembers, request)
  const gatherings = await secretary.call(listGatherings, request)
  const photo = (await secretary.call(getFile, { params: { fileId: photoId } })) as Buffer
  return {
    members: members.items.map(({ id, name, stage }) => `${id} ${name} ${stage}`).toSorted(),
    gatherings: gatherings.items.map(({ id, title, state }) => `${id} ${title} ${state}`).toSorted(),
    photoSha256: createHash('sha256').update(photo).digest('hex'),
  }
}
