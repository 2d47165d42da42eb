/** Members, their branches and their rights. */
import { ineligibleHoldersHook, memberCountsHook, memberNamesHook, membershipDatesHook } from '#modules/directory/organisations'
import { lazySeed, type Module } from '#platform'
import { memberIdsHook } from '#modules/directory/persons'
import { followMergeJob } from './duplicates/merge.ts'
import { undoConsequencesJob } from './corrections/apply.ts'
import { endedSeatsHook } from './offices.ts'
import { postReference } from './references.ts'
import { seatNamesProjection } from './nameCopies.ts'
import { namesOf } from './read.ts'
import { listIneligibleHolders, listMembershipDates, measures, memberCounts } from './roster.ts'
import { routes } from './routes.ts'
import { missingSecretaryProjection } from './secretaries.ts'
import { tables } from './tables.ts'
import { finishReturnJob } from './undoRestructuring.ts'
import { changesSubject } from './changesSubject.ts'
import { membersSubject } from './subject.ts'
import { qualityRules } from './quality.ts'
import { deathsBackfill, listMemberIdsByIdentity } from './deaths.ts'
import { departures, departuresProjection } from './departures.ts'

export { type DemoSite, featuredCommitteeIds, listDemoSites } from './demo/branches.ts'
export { fakeIdentityNumber } from './demo/people.ts'
export { correctBranchSince } from './affiliation.ts'
export { correctStageEnd, registerApplicant, isMatchingAccount, linkAccount, linkMatchingAccounts, releaseApplicant } from './applicants.ts'
export { disambiguateNames } from './disambiguateNames.ts'
export {
  type MobilityStatus,
  findMember,
  findOwnMember,
  syncMobilityStatus,
  type MemberSummary,
  listAwayMembers,
  findMemberInCounty,
} from './mobility.ts'
export { applyImport as applyMemberImport, type MemberUndo } from './bulk/apply.ts'
export { followMergers, type Merger } from './bulk/mergers.ts'
export { type BranchHistory, type Plan as MemberPlan, planImport as planMemberImport, type RosterEntry } from './bulk/plan.ts'
export { findBranchesOnDays, findRegisteredElsewhere } from './bulk/stored.ts'
export { isPoorerMemberValue } from './bulk/poorerValues.ts'
export { findUndoObstacles as findMemberUndoObstacles, undoImport as undoMemberImport } from './bulk/undo.ts'
export { isDecisionApplicable, changeMemberStatus, type Decision, restoreStage, suspendVotingRights, setStage } from './change.ts'
export { type RemainingPeriods, removeRightsSuspension, type VoidedSuspension, type VotelessPeriod } from './voidSuspension.ts'
export { copyRosters, getFromRoster, storeRosterCopy, MemberCopy } from './zoneCopy.ts'
export { correctIdentityNumber, listUnlistedMembers, recordArrivals, type UnlistedMember } from './bulk/update.ts'
export { phoneChangeHook, type PhoneChangeHooks } from './phoneChanges.ts'
export { listJoinDates } from './joinDates.ts'
export { listLedgerEntries, recordMemberChange, type StoredEntry as MemberLedgerEntry } from './ledger.ts'
export { describeDayConflict, findDayConflict, findLaterSuspension } from './departureDay.ts'
export { findOrderConflict } from './statusOrder.ts'
export { type IssuedDocument, wrongDocumentsHook } from './corrections/documents.ts'
export { registrationObstacleHook, type SourceCase, sourceCaseHook, wrongBranchRecordsHook } from './corrections/plan.ts'
export {
  findMemberStatus,
  isOutOfContact,
  listCurrentAndFormerMembers,
  listOutOfContactMembers,
  lockMemberStatus,
  type MemberStatus,
} from './currentStatus.ts'
export {
  hasMembers,
  listMemberLinks,
  listPhones,
  type MemberLink,
  listMembersWithReplacedPhone,
  findMembersByName,
  findMemberIdByPhone,
  listUnlinkedMembersByPhone,
  getMemberPhone,
  listRostersInScope,
} from './bulkRead.ts'
export { mergedIdsSql } from './duplicates/rows.ts'
export { createMemberNamesProjection } from './nameCopies.ts'
export { nameDots } from './list.ts'
export { namesOf as memberNamesOf, ownCounties } from './read.ts'
export { canEndSubordinatePost } from './membership.ts'
export { isOnRoster, type RosterMember, rosterOf, talliesOf } from './roster.ts'
export { holdsMembers, updateOwnMemberPhone, saveMember as writeMember } from './write.ts'
export { assertIdentityNumberFree } from './uniqueIdentity.ts'
export { getIntroductionDetails, listNewlyEntered, recordAsTransferredIn, transferIn } from './letter.ts'
export { assertNoPendingDecision, transferGuardHook, withBranchScope, withTreeScope } from './branchScope.ts'
export { transferMembersToBranch, transferOut } from './transfer.ts'
export { eras, eraSql, occupationClasses, occupationOfSql } from './dimensions.ts'
export { branchesOfMembers, educationLevelSql, memberColumns, memberDimensions } from './subject.ts'

export const members: Module = {
  name: 'members',
  tables,
  handlers: routes,
  subjects: [membersSubject, changesSubject],
  qualityRules,
  hooks: [
    memberCountsHook.implement(memberCounts),
    memberNamesHook.implement(namesOf),
    memberIdsHook.implement(listMemberIdsByIdentity),
    ineligibleHoldersHook.implement(listIneligibleHolders),
    membershipDatesHook.implement(listMembershipDates),
    endedSeatsHook,
    departures,
  ],
  jobs: (services) => [undoConsequencesJob(services), followMergeJob, finishReturnJob(services)],
  measures,
  references: [{ table: 'platform.post', references: { node_id: postReference } }],
  projections: [missingSecretaryProjection, seatNamesProjection, departuresProjection],
  backfills: [deathsBackfill],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedPart: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}

export * from './deprecated.ts'
