/** Members, their branches and their rights. */
import { memberCountsHook, memberNamesHook, openWorkHook } from '#modules/directory/organisations'
import type { Module } from '#platform'
import { followBranches, whoIsInGroup } from './projections.ts'
import { namesOf } from './read.ts'
import { measures, memberCounts } from './roster.ts'
import { routes } from './routes.ts'
import { seekSecretaries } from './secretaries.ts'
import { seed } from './demo/seed.ts'
import { tables } from './tables.ts'

export { isHereSince } from './affiliation.ts'
export { correctStageEnd, enterApplicant, linkAccount, releaseApplicant } from './applicants.ts'
export { apart } from './disambiguateNames.ts'
export { type Axes, findMember, findSelf, followAxes, type Known, listAway, memberOf } from './away.ts'
export { applyImport as applyMemberImport, type MemberUndo } from './bulk/apply.ts'
export { type Plan as MemberPlan, planImport as planMemberImport, type RosterEntry } from './bulk/plan.ts'
export { findUndoObstacles as findMemberUndoObstacles, undoImport as undoMemberImport } from './bulk/undo.ts'
export { canHappen, changeStanding, type Decision, letRightsRest, setStage } from './change.ts'
export { copyRosters, getFromRoster, keepRoster, MemberCopy } from './zoneCopy.ts'
export { joinedIn } from './joined.ts'
export { noteChange } from './ledger.ts'
export { listEver, listLost, readStanding, type StandingNow } from './currentStatus.ts'
export {
  hasMembers,
  listMemberLinks,
  listPhones,
  type MemberLink,
  listRenumbered,
  membersCalled,
  memberWith,
  membersWithNumber,
  phoneOf,
  rostersWithin,
} from './bulkRead.ts'
export { nameDots } from './list.ts'
export { namesOf as memberNamesOf, ownCounties } from './read.ts'
export { endsBelow } from './standing.ts'
export { type RosterMember, rosterOf, talliesOf } from './roster.ts'
export { holdsMembers, keepOwnPhone, refuseTaken, write as writeMember } from './write.ts'
export { introduced, transferIn } from './letter.ts'
export { atBranch, mustBeFreeToGo, transferGuardHook, transfer, transferOut } from './transfer.ts'

export const members: Module = {
  name: 'members',
  tables,
  handlers: routes,
  hooks: [memberCountsHook.implement(memberCounts), memberNamesHook.implement(namesOf), openWorkHook.implement('members', whoIsInGroup)],
  measures,
  projections: [followBranches, seekSecretaries],
  seed,
}

export * from './deprecated.ts'
