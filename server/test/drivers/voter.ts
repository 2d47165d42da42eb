/** Votes with the mobile app's own ballot code: gets a token as the member, then submits the ballot anonymously. */
import { getBox, putBallot, putMyToken } from '#contract/party-life/ballots'
import type { BodyIn } from '#contract/operation'
import {
  rekeyTokenRequest,
  createTokenRequest,
  type TokenRequest,
  encryptBallot,
  finalizeToken,
} from '../../../web/mobile/party-life/reviews/secrecy.ts'
import { buildBallotRows, type BallotLine } from '../../../web/mobile/party-life/reviews/ownLine.ts'
import type { Person } from '../harness/person.ts'

export { createTokenRequest }

export interface Ballot {
  params: { organisationId: string; year: string }
  body: BodyIn<typeof putBallot>
  asking: TokenRequest
  rows: ReturnType<typeof buildBallotRows>
}

/** Gets the member's token and builds a ballot. @param anonymous a client that is not signed in */
export async function prepareBallot(
  member: Person,
  anonymous: Person,
  params: Ballot['params'],
  lines: readonly BallotLine[],
): Promise<Ballot> {
  const { publicKey } = await anonymous.call(getBox, { params })
  const asking = createTokenRequest(params, publicKey)
  const token = await fetchToken(member, params, asking)
  return buildEncryptedBallot(anonymous, { params, token, asking, rows: buildBallotRows(lines, member.memberId) })
}

async function fetchToken(member: Person, params: Ballot['params'], asking: TokenRequest) {
  const response = await member.call(putMyToken, { params: { year: params.year }, body: { blinded: asking.blinded } })
  const token = finalizeToken(params, asking, response)
  if (token === undefined) throw new Error('the platform used another key for this member')
  return token
}

/** Submits the phone's stored ballot again, after a lost ballot box was replaced. */
export async function resubmitBallot(member: Person, anonymous: Person, { params, rows, asking }: Ballot) {
  const { publicKey } = await anonymous.call(getBox, { params })
  const token = await fetchToken(member, params, rekeyTokenRequest(params, asking, publicKey))
  return anonymous.call(putBallot, await buildEncryptedBallot(anonymous, { params, token, asking, rows }))
}

/** Encrypts any rows for the ballot box, so that tests can also send a tampered ballot. */
export async function buildEncryptedBallot(
  anonymous: Person,
  { params, token, asking, rows }: Omit<Ballot, 'body'> & { token: Ballot['body']['token'] },
) {
  const { sealTo } = await anonymous.call(getBox, { params })
  return { params, body: { token, sealed: await encryptBallot(rows, rows.length, sealTo) }, asking, rows }
}

/** Casts a ballot. @returns the ballot that the phone stores for resubmission */
export async function vote(member: Person, anonymous: Person, params: Ballot['params'], lines: readonly BallotLine[]): Promise<Ballot> {
  const ballot = await prepareBallot(member, anonymous, params, lines)
  await anonymous.call(putBallot, ballot)
  return ballot
}
