/** The names that these exports had in earlier releases, for code outside this repository. */
import { findNode } from '#modules/directory/organisations'
import { type Context, legacyHookSetter } from '#platform'
import { type RosterMember, rosterOf } from './roster.ts'
import { transferGuardHook } from './branchScope.ts'

/** @deprecated Use `transferGuardHook` in `Module.hooks`. */
export const provideUndecided = legacyHookSetter(transferGuardHook)
/** @deprecated Use `listUnlinkedMembersByPhone`. */
export { listUnlinkedMembersByPhone as membersWithNumber } from './bulkRead.ts'
/** @deprecated Use `findMemberInCounty`. */
export { findMemberInCounty as memberOf } from './mobility.ts'
/** @deprecated Use `findOwnMember`. */
export { findOwnMember as findSelf } from './mobility.ts'
/** @deprecated Use `storeRosterCopy`. */
export { storeRosterCopy as keepRoster } from './zoneCopy.ts'
/** @deprecated Use `correctBranchSince`. */
export { correctBranchSince as isHereSince } from './affiliation.ts'
/** @deprecated Use `assertNoPendingDecision`. */
export { assertNoPendingDecision as mustBeFreeToGo } from './branchScope.ts'
/** @deprecated Use `registerApplicant`. */
export { registerApplicant as enterApplicant } from './applicants.ts'
/** @deprecated Use `recordMemberChange`. */
export { recordMemberChange as noteChange } from './ledger.ts'
/** @deprecated Use `MemberSummary`. */
export type { MemberSummary as Known } from './mobility.ts'
/** @deprecated Use `MobilityStatus`. */
export type { MobilityStatus as Axes } from './mobility.ts'
/** @deprecated Use `syncMobilityStatus`. */
export { syncMobilityStatus as followAxes } from './mobility.ts'
/** @deprecated Use `listAwayMembers`. */
export { listAwayMembers as listAway } from './mobility.ts'
/** @deprecated Use `listRostersInScope`. */
export { listRostersInScope as rostersWithin } from './bulkRead.ts'
/** @deprecated Use `findMemberIdByPhone`. */
export { findMemberIdByPhone as memberWith } from './bulkRead.ts'
/** @deprecated Use `findMembersByName`. */
export { findMembersByName as membersCalled } from './bulkRead.ts'
/** @deprecated Use `getMemberPhone`. */
export { getMemberPhone as phoneOf } from './bulkRead.ts'
/** @deprecated Use `listMembersWithReplacedPhone`. */
export { listMembersWithReplacedPhone as listRenumbered } from './bulkRead.ts'
/** @deprecated Use `lockMemberStatus`. */
export { lockMemberStatus as readStanding } from './currentStatus.ts'
/** @deprecated Use `MemberStatus`. */
export type { MemberStatus as StandingNow } from './currentStatus.ts'
/** @deprecated Use `isDecisionApplicable`. */
export { isDecisionApplicable as canHappen } from './change.ts'
/** @deprecated Use `changeMemberStatus`. */
export { changeMemberStatus as changeStanding } from './change.ts'
/** @deprecated Use `suspendVotingRights`. */
export { suspendVotingRights as letRightsRest } from './change.ts'
/** @deprecated Use `listCurrentAndFormerMembers`. */
export { listCurrentAndFormerMembers as listEver } from './currentStatus.ts'
/** @deprecated Use `listOutOfContactMembers`. */
export { listOutOfContactMembers as listLost } from './currentStatus.ts'
/** @deprecated Use `disambiguateNames`. */
export { disambiguateNames as apart } from './disambiguateNames.ts'
/** @deprecated Use `listJoinDates`. */
export { listJoinDates as joinedIn } from './joinDates.ts'
/** @deprecated Use `canEndSubordinatePost`. */
export { canEndSubordinatePost as endsBelow } from './membership.ts'
/** @deprecated Use `updateOwnMemberPhone`. */
export { updateOwnMemberPhone as keepOwnPhone } from './write.ts'
/** @deprecated Use `assertIdentityNumberFree`. */
export { assertIdentityNumberFree as refuseTaken } from './uniqueIdentity.ts'
/** @deprecated Use `getIntroductionDetails`. */
export { getIntroductionDetails as introduced } from './letter.ts'
/** @deprecated Use `withBranchScope`. */
export { withBranchScope as atBranch } from './branchScope.ts'
/** @deprecated Use `transferMembersToBranch`. */
export { transferMembersToBranch as transfer } from './transfer.ts'
/** @deprecated Use `SeededRandom` from `#rules`. */
export { SeededRandom as Dice } from '#rules'

/** @deprecated Use `rosterOf` with `groupId`. */
export async function rosterOfOwnGroup(ctx: Context, county: string, groupId: string): Promise<RosterMember[]> {
  const group = await findNode(ctx, groupId)
  return group?.kind === 'GROUP' ? rosterOf(ctx, { county, path: group.path.replace(/[^/]+\/$/, '') }, { groupId }) : []
}
