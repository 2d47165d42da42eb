/** The tree of party organisations, with its history, change documents, terms and seats. Other modules attach their data to it. */
import { lazySeed, type Module } from '#platform'
import { measures } from './hierarchyQueries.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'
import { changesSubject } from './changesSubject.ts'
import { organisationsSubject } from './subject.ts'

export { addOrganisations, type NewOrganisation, recountAll } from './add.ts'
export { getReturnAddress, withGeographicCounty } from './area.ts'
export { applyCorrections, type Basics, basicsOf, type Correctable, listSubtree } from './correct.ts'
export { toFounding } from './founding.ts'
export { addOpeningTerms, listLatestTerms, type OpeningTerm, registerOrganisations, removeOpeningTerms, removeUnused } from './register.ts'
export { listSecretaryYearsWarnings } from './secretaryYears.ts'
export { fullName } from './structure.ts'
export {
  type MemberCounts,
  type MembershipDates,
  type OpenWork,
  type SeatPeriod,
  ineligibleHoldersHook,
  departuresHook,
  memberCountsHook,
  memberNamesHook,
  membershipDatesHook,
  openElectionHook,
  openWorkHook,
  undoPreviewHook,
} from './hooks.ts'
export { listOrganisationCopies, storeOrganisationCopy, OrganisationCopy } from './zoneCopy.ts'
export { createMovePathsProjection, updatePathsAfterMove, affectedOrganisationIds } from './movePaths.ts'
export { findGoLiveDay, goLiveDaySql, loadGoLiveDays, setGoLiveDay } from './goLive.ts'
export { countyPathLength, pathUnder, superiorPaths, superiorPathsOf } from './paths.ts'
export { appointDemoActor, type DemoActor, demoStaffName, getDemoActor } from './demo/actor.ts'
export { openDemoCase } from './demo/openCase.ts'
export { listDemoParts } from './demo/parts.ts'
export { demoCounty, demoId } from './demo/data.ts'
export { type Kind, findParentKindProblem } from './kinds.ts'
export { type BranchAdmissionBodies, loadAdmissionBodies, readAdmissionAuthority, storeAdmissionAuthority } from './admissionAuthority.ts'
export {
  findNode,
  findNodes,
  isBelowCounty,
  listNodes,
  nameOf,
  namesOf,
  superiorsOf,
  formatBreadcrumbBetween,
  ancestorsOf,
} from './nodes.ts'
export {
  branchesOf,
  directlyBelow,
  selectPastAndPresentSubtreeIds,
  selectRecordedSubtreeIds,
  selectSubtreeIdsOn,
  selectActiveSubtreeIds,
  selectOwnAndSuperiorIds,
  organisationsOf,
  selectAncestryByMonth,
  selectChildrenInMonth,
} from './hierarchyQueries.ts'
export { getStoredOrganisation as getOrganisation, hostsFloatingOnly } from './read.ts'
export { endGroup, groupsOf, setGroupLeader, assertGroupOfBranch, createOrRenameGroup } from './groups.ts'
export { carryOutChange, lockTree, findMergerSuccessor, listMergedPredecessors, previewChangeDocument as previewChange } from './change.ts'
export { organisationDisplayOrder } from './rows.ts'
export { installElectedTerm, findNoElectionReason } from './elected.ts'
export { loadOrganisationFactsAfter, loadOrganisationFacts, type OrganisationFacts } from './facts.ts'
export { type ElectionHandover, assignPostsHook, syncCommitteeGuestPosts } from './committeePosts.ts'
export { search as searchOrganisations } from './search.ts'
export { assertTopOrganisation, getTopOrganisation, isTopAdministrator } from './top.ts'
export { withAlternateApprovers, isCallerOnCommittee, type AlternateApprover, listAlternateApprovers } from './alternateApprovers.ts'
export {
  endSeats,
  findTerm,
  renameSeats,
  selectSeatTitles,
  type CommitteeSeat,
  seatsOf,
  setSeats,
  restoreSeat,
  type CommitteeTerm,
  termYears,
} from './terms.ts'
export { sectorDimension } from './subject.ts'

export const organisations: Module = {
  name: 'organisations',
  tables,
  handlers: routes,
  subjects: [organisationsSubject, changesSubject],
  measures,
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedPart: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
export * from './deprecated.ts'
