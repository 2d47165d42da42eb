/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookMap, legacyHookSetter, type Context, type Projection, type RawBuilder } from '#platform'
import { departuresHook, type FindOpenWork, memberCountsHook, memberNamesHook, openWorkHook } from './hooks.ts'
import { assignPostsHook } from './committeePosts.ts'

/** @deprecated Use `ancestorsOf`. */
export { ancestorsOf as trailOf } from './nodes.ts'
/** @deprecated Use `listAlternateApprovers`. */
export { listAlternateApprovers as whoElse } from './alternateApprovers.ts'
/** @deprecated Use `memberCountsHook` in `Module.hooks`. */
export const provideMemberCounts = legacyHookSetter(memberCountsHook)
/** @deprecated Use `memberNamesHook` in `Module.hooks`. */
export const provideMemberNames = legacyHookSetter(memberNamesHook)
/** @deprecated Use `assignPostsHook` in `Module.hooks`. */
export const provideOffices = legacyHookSetter(assignPostsHook)

/** A function's index is its key, so a function that is provided twice runs once. */
const openWorkFinders: FindOpenWork[] = []

/** @deprecated Use `openWorkHook` in `Module.hooks`. */
export function provideOpenWork(find: FindOpenWork): void {
  if (!openWorkFinders.includes(find)) openWorkFinders.push(find)
  legacyHookMap(openWorkHook).set(`legacy.${openWorkFinders.indexOf(find)}`, find)
}
/** @deprecated Use `findParentKindProblem`. */
export { findParentKindProblem as misplaced } from './kinds.ts'
/** @deprecated Use `CommitteeSeat`. */
export type { CommitteeSeat as SeatHeld } from './terms.ts'
/** @deprecated Use `loadOrganisationFacts`. */
export { loadOrganisationFacts as factsOf } from './facts.ts'
/** @deprecated Use `createMovePathsProjection`. */
export { createMovePathsProjection as followingMoves } from './movePaths.ts'
/** @deprecated Use `withAlternateApprovers`. */
export { withAlternateApprovers as another } from './alternateApprovers.ts'
/** @deprecated Use `listOrganisationCopies`. */
export { listOrganisationCopies as copiesOf } from './zoneCopy.ts'
/** @deprecated Use `storeOrganisationCopy`. */
export { storeOrganisationCopy as keepCopy } from './zoneCopy.ts'
/** @deprecated Use `affectedOrganisationIds`. */
export { affectedOrganisationIds as touchedBy } from './movePaths.ts'
/** @deprecated Use `setGroupLeader`. */
export { setGroupLeader as leadGroup } from './groups.ts'
/** @deprecated Use `createOrRenameGroup`. */
export { createOrRenameGroup as nameGroup } from './groups.ts'
/** @deprecated Use `updatePathsAfterMove`. */
export { updatePathsAfterMove as followMove } from './movePaths.ts'
/** @deprecated Use `selectSeatTitles`. */
export { selectSeatTitles as rolesOf } from './terms.ts'
/** @deprecated Use `assertGroupOfBranch`. */
export { assertGroupOfBranch as mustBeGroup } from './groups.ts'
/** @deprecated Use `AlternateApprover`. */
export type { AlternateApprover as Other } from './alternateApprovers.ts'
/** @deprecated Use `isCallerOnCommittee`. */
export { isCallerOnCommittee as isSeated } from './alternateApprovers.ts'
/** @deprecated Use `listMergedPredecessors`. */
export { listMergedPredecessors as mergedInto } from './change.ts'
/** @deprecated Use `syncCommitteeGuestPosts`. */
export { syncCommitteeGuestPosts as seatGuests } from './committeePosts.ts'
/** @deprecated Use `CommitteeTerm`. */
export type { CommitteeTerm as TermHeld } from './terms.ts'
/** @deprecated Use `findNoElectionReason`. */
export { findNoElectionReason as whyNoElection } from './elected.ts'
/** @deprecated Use `installElectedTerm`. */
export { installElectedTerm as seatElected } from './elected.ts'
/** @deprecated Use `loadOrganisationFactsAfter`. */
export { loadOrganisationFactsAfter as factsAfter } from './facts.ts'
/** @deprecated Use `formatBreadcrumbBetween`. */
export { formatBreadcrumbBetween as trailBetween } from './nodes.ts'
/** @deprecated Use `selectPastAndPresentSubtreeIds`. */
export { selectPastAndPresentSubtreeIds as everBelow } from './hierarchyQueries.ts'
/** @deprecated Use `selectActiveSubtreeIds`. */
export { selectActiveSubtreeIds as livingWithin } from './hierarchyQueries.ts'
/** @deprecated Use `selectAncestryByMonth`. */
export { selectAncestryByMonth as placesOf } from './hierarchyQueries.ts'
/** @deprecated Use `selectChildrenInMonth`. */
export { selectChildrenInMonth as stoodBelow } from './hierarchyQueries.ts'
/** @deprecated Use `organisationDisplayOrder`. */
export { organisationDisplayOrder as asListed } from './rows.ts'
/** @deprecated Use `ElectionHandover`. */
export type { ElectionHandover as Elected } from './committeePosts.ts'

/** @deprecated Declare the column with `personReference({ on: 'left', … })`. */
export const createDeparturesProjection = (
  module: string,
  update: (ctx: Context, departures: RawBuilder<unknown>) => Promise<unknown>,
): Projection => ({
  name: `${module}.followDepartures`,
  listens: ['members.member.changed', 'members.member.transferred'],
  async apply(ctx, events) {
    const departures = ctx.hooks.find(departuresHook)?.select(events)
    if (departures !== undefined) await update(ctx, departures)
  },
  async reset() {},
})
