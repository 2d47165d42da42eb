/** Votes in an appraisal of secretaries, using the mobile app's own ballot code. */
import { putMyAppraisalToken } from '#contract/appraisal/appraisals'
import { boxOfAppraisal, getBox, putBallot } from '#contract/party-life/ballots'
import { askForToken, sealBallot, tokenOf } from '../../web/mobile/party-life/reviews/secrecy.ts'
import type { Person } from './person.ts'

/** Gets a token as `voter` and submits the ballot anonymously. @param nobody a client that is not signed in */
export async function voteOnSecretaries(
  voter: Person,
  nobody: Person,
  appraisal: { organisationId: string; year: string },
  rows: Parameters<typeof sealBallot>[0],
) {
  const params = { ...appraisal, year: boxOfAppraisal(appraisal.year) }
  const { publicKey, sealTo } = await nobody.call(getBox, { params })
  const asking = askForToken(params, publicKey)
  const token = tokenOf(params, asking, await voter.call(putMyAppraisalToken, { params: appraisal, body: { blinded: asking.blinded } }))
  if (token === undefined) throw new Error('the platform used another key for this voter')
  return nobody.call(putBallot, { params, body: { token, sealed: await sealBallot(rows, rows.length, sealTo) } })
}
