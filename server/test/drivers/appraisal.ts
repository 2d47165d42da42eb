/** Votes in an appraisal of secretaries, using the mobile app's own ballot code. */
import { putMyAppraisalToken } from '#contract/appraisal/appraisals'
import { boxOfAppraisal, getBox, putBallot } from '#contract/party-life/ballots'
import { createTokenRequest, encryptBallot, finalizeToken } from '../../../web/mobile/party-life/reviews/secrecy.ts'
import type { Person } from '../harness/person.ts'

/** Gets a token as `voter` and submits the ballot anonymously. @param anonymous a client that is not signed in */
export async function voteOnSecretaries(
  voter: Person,
  anonymous: Person,
  appraisal: { organisationId: string; year: string },
  rows: Parameters<typeof encryptBallot>[0],
) {
  const params = { ...appraisal, year: boxOfAppraisal(appraisal.year) }
  const { publicKey, sealTo } = await anonymous.call(getBox, { params })
  const tokenRequest = createTokenRequest(params, publicKey)
  const token = finalizeToken(
    params,
    tokenRequest,
    await voter.call(putMyAppraisalToken, { params: appraisal, body: { blinded: tokenRequest.blinded } }),
  )
  if (token === undefined) throw new Error('the platform used another key for this voter')
  return anonymous.call(putBallot, { params, body: { token, sealed: await encryptBallot(rows, rows.length, sealTo) } })
}
