/** Votes with the mobile app's own ballot code: gets a token as the member, then submits the ballot anonymously. */
import { getBox, putBallot, putMyToken } from '#contract/party-life/ballots'
import type { BodyIn } from '#contract/operation'
import { askAgain, askForToken, type Asking, sealBallot, tokenOf } from '../../web/mobile/party-life/reviews/secrecy.ts'
import { ballotOf, type Line } from '../../web/mobile/party-life/reviews/ownLine.ts'
import type { Person } from './person.ts'

export { askForToken }

export interface Ballot {
  params: { organisationId: string; year: string }
  body: BodyIn<typeof putBallot>
  asking: Asking
  rows: ReturnType<typeof ballotOf>
}

/** Gets the member's token and builds a ballot. @param nobody a client that is not signed in */
export async function fillIn(member: Person, nobody: Person, params: Ballot['params'], lines: readonly Line[]): Promise<Ballot> {
  const { publicKey } = await nobody.call(getBox, { params })
  const asking = askForToken(params, publicKey)
  const token = await takeToken(member, params, asking)
  return sealedTo(nobody, { params, token, asking, rows: ballotOf(lines, member.memberId) })
}

async function takeToken(member: Person, params: Ballot['params'], asking: Asking) {
  const given = await member.call(putMyToken, { params: { year: params.year }, body: { blinded: asking.blinded } })
  const token = tokenOf(params, asking, given)
  if (token === undefined) throw new Error('the platform used another key for this member')
  return token
}

/** Submits the phone's stored ballot again, after a lost ballot box was replaced. */
export async function handInAgain(member: Person, nobody: Person, { params, rows, asking }: Ballot) {
  const { publicKey } = await nobody.call(getBox, { params })
  const token = await takeToken(member, params, askAgain(params, asking, publicKey))
  return nobody.call(putBallot, await sealedTo(nobody, { params, token, asking, rows }))
}

/** Encrypts any rows for the ballot box, so that tests can also send a tampered ballot. */
export async function sealedTo(nobody: Person, { params, token, asking, rows }: Omit<Ballot, 'body'> & { token: Ballot['body']['token'] }) {
  const { sealTo } = await nobody.call(getBox, { params })
  return { params, body: { token, sealed: await sealBallot(rows, rows.length, sealTo) }, asking, rows }
}

/** Casts a ballot. @returns the ballot that the phone stores for resubmission */
export async function vote(member: Person, nobody: Person, params: Ballot['params'], lines: readonly Line[]): Promise<Ballot> {
  const ballot = await fillIn(member, nobody, params, lines)
  await nobody.call(putBallot, ballot)
  return ballot
}
