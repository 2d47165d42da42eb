/**
 * `hasSizeThreshold` must be true for exactly the kinds whose thresholds depend on member counts, because members of other kinds are not counted.
 */
import { expect, test } from 'vitest'
import { organisationKinds } from '#contract/directory/organisations'
import { hasSizeThreshold, organisationFindings } from '#rules'

test.each(organisationKinds)('isSized is true for %s exactly when its findings depend on the member count', (kind) => {
  const organisation = { county: '532530', kind, units: [], establishedOn: '2020-07-01', term: null }
  const found = (all: number) => organisationFindings(organisation, { full: all, all }, [], '2026-11-26').map(({ sentence }) => sentence.zh)
  expect(found(0).join() !== found(20_000).join()).toBe(hasSizeThreshold(kind))
})
