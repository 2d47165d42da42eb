/** The tree of party organisations, with its history, change documents, terms and seats. Other modules attach their data to it. */
import type { Module } from '#platform'
import { measures } from './places.ts'
import { routes } from './routes.ts'
import { seed } from './demo/seed.ts'
import { tables } from './tables.ts'

export { addOrganisations, type NewOrganisation, recountAll } from './add.ts'
export { locate } from './area.ts'
export { applyCorrections, type Basics, basicsOf, type Correctable, listSubtree } from './correct.ts'
export { toFounding } from './founding.ts'
export { addOpeningTerms, listLatestTerms, type OpeningTerm, registerOrganisations, removeOpeningTerms, removeUnused } from './register.ts'
export { fullName } from './structure.ts'
export { type MemberCounts, type OpenWork, memberCountsHook, memberNamesHook, openWorkHook } from './hooks.ts'
export { copiesOf, keepCopy, OrganisationCopy } from './zoneCopy.ts'
export { followingMoves, followMove, touchedBy } from './movePaths.ts'
export { findGoLiveDay, setGoLiveDay } from './goLive.ts'
export { pathUnder, superiorPaths } from './paths.ts'
export { demoId } from './demo/data.ts'
export { type Kind, misplaced } from './kinds.ts'
export { findNode, findNodes, listNodes, nameOf, namesOf, superiorsOf, trailBetween, ancestorsOf } from './nodes.ts'
export { branchesOf, directlyBelow, everBelow, livingWithin, organisationsOf, placesOf, stoodBelow } from './places.ts'
export { getStored as getOrganisation } from './read.ts'
export { endGroup, groupsOf, leadGroup, mustBeGroup, nameGroup } from './groups.ts'
export { carryOut as carryOutChange, lockTree, mergedInto, preview as previewChange } from './change.ts'
export { asListed } from './rows.ts'
export { seatElected, whyNoElection } from './elected.ts'
export { factsAfter, factsOf, type OrganisationFacts } from './facts.ts'
export { type Elected, assignPostsHook, seatGuests } from './seated.ts'
export { search as searchOrganisations } from './search.ts'
export { assertTopOrganisation, isTopAdministrator } from './top.ts'
export { another, isSeated, type Other, listAlternateApprovers } from './alternateApprovers.ts'
export { endSeats, findTerm, rolesOf, type SeatHeld, seatsOf, setSeats, type TermHeld, termYears } from './terms.ts'

export const organisations: Module = {
  name: 'organisations',
  tables,
  handlers: routes,
  measures,
  seed,
}
export * from './deprecated.ts'
