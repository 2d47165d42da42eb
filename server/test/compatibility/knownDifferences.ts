/** Differences from a release that have no adapter. docs/upgrade.md lists them. */

const returningReview = [
  'amendReview',
  'closeRatings',
  'closeReview',
  'getReview',
  'openRatings',
  'putOpinion',
  'putPreparation',
  'putReview',
  'putTallies',
]
const returningRegistration = ['getRegistration', 'issuePass', 'putRegistration', 'setPassState', 'takeIn', 'takeStep']
const returningOwnRegistration = ['getMyFloating', 'registerMyself', 'takeMyStep']

const response = (id: string) => `${id} response.application/json`
const lostTransfer = (path: string) => [
  `${path}.state lost the value TRANSFERRED`,
  `${path}.entries[].action lost the value TRANSFER`,
  `${path}.may[] lost the value TRANSFER`,
]

export const knownDifferences: Record<string, { api: string[]; exports: Record<string, string[]> }> = {
  '0.4.0': { api: [], exports: {} },
  '0.3.0': { api: [], exports: {} },
  '0.2.0': { api: [], exports: {} },
  '0.1.0': {
    api: [
      // The route is unchanged. Release 0.2.0 published it as `provisions.getRule`, and a route has one id.
      'duties.getRule was removed from get /rules/{ruleId}',
      // Release 0.2.0 published these nulls, for rows and situations that 0.1.0 did not have.
      `${response('duties.listToRing')}.items[].plannedStart may now be null`,
      `${response('floating.rotateIssuerKey')}.items[].organisationId may now be null`,
      `${response('floating.rotateIssuerKey')}.items[].validUntil may now be null`,
      ...returningReview.map((name) => `${response(`reviews.${name}`)}.ballots may now be null`),
      // Values that are no longer sent.
      `${response('floating.listFloating')}.items[].state lost the value TRANSFERRED`,
      ...returningRegistration.flatMap((name) => lostTransfer(response(`floating.${name}`))),
      ...returningOwnRegistration.flatMap((name) => lostTransfer(`${response(`floating.${name}`)}.registration`)),
    ],
    // The operator could rewrite a chain kept in the database. `uploadAudit` sends the rows to the witness instead (docs/adr/0019).
    exports: { '#platform': ['chainAudit'] },
  },
}
