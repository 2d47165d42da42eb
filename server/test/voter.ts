/** Votes as the phone does, with the phone's own code: takes a token as oneself, and hands the ballot in as nobody. */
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

/** Takes the token of this member and fills in a ballot. @param nobody somebody who has not signed in */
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

/** Hands in again what the phone keeps, when another box took the place of a lost one. */
export async function handInAgain(member: Person, nobody: Person, { params, rows, asking }: Ballot) {
  const { publicKey } = await nobody.call(getBox, { params })
  const token = await takeToken(member, params, askAgain(params, asking, publicKey))
  return nobody.call(putBallot, await sealedTo(nobody, { params, token, asking, rows }))
}

/** The same ballot with other lines, as a phone might send it that was tampered with. */
export async function sealedTo(nobody: Person, { params, token, asking, rows }: Omit<Ballot, 'body'> & { token: Ballot['body']['token'] }) {
  const { sealTo } = await nobody.call(getBox, { params })
  return { params, body: { token, sealed: await sealBallot(rows, rows.length, sealTo) }, asking, rows }
}

/** Votes. @returns what the phone keeps, to be handed in again */
export async function vote(member: Person, nobody: Person, params: Ballot['params'], lines: readonly Line[]): Promise<Ballot> {
  const ballot = await fillIn(member, nobody, params, lines)
  await nobody.call(putBallot, ballot)
  return ballot
}
