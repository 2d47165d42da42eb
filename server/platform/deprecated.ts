/** The names that these exports had in earlier releases, for code outside this repository. */
import { createRequire } from 'node:module'
import type exceljs from 'exceljs'
import { sql } from './db/database.ts'
import type { Context } from './db/context.ts'
import { projectionStatus } from './events/projections.ts'

/** @deprecated Use `rateLimit`. */
export { rateLimit as attempt } from './load/rateLimit.ts'
/** @deprecated Use `domainError`. */
export { domainError as cannot } from './runtime/errors.ts'
/** @deprecated Use `afterCursor`. */
export { afterCursor as comesAfter } from './db/pagination.ts'
/** @deprecated Use `runJobBatch`. */
export { runJobBatch as doPortion } from './events/jobs.ts'
/** @deprecated Use `opaqueArray`. */
export { opaqueArray as few } from './db/rows.ts'
/** @deprecated Use `deleteFiles`. */
export { deleteFiles as forgetFiles } from './files/holds.ts'
/** @deprecated Use `deleteNotifications`. */
export { deleteNotifications as forgetNotices } from './notifications/notify.ts'
/** @deprecated Use `RouteHandler`. */
export type { RouteHandler as Handled } from './operations/handle.ts'
/** @deprecated Use `uploadAudit`. */
export { uploadAudit as handOver } from './audit/upload.ts'
/** @deprecated Use `Contributors`. */
export type { Contributors as Hands } from './operations/guards.ts'
/** @deprecated Use `lockProjection`. */
export { lockProjection as holdProjection } from './events/projections.ts'
/** @deprecated Use `claimAnonymousFiles`. */
export { claimAnonymousFiles as holdStrangersFiles } from './files/files.ts'
/** @deprecated Use `App`. */
export type { App as House } from './app.ts'
/** @deprecated Use `AppOptions`. */
export type { AppOptions as HouseOptions } from './app.ts'
/** @deprecated Use `onBehalfOf`. */
export { onBehalfOf as inNameOf } from './db/caller.ts'
/** @deprecated Use `advisoryLock`. */
export { advisoryLock as inTurn } from './db/advisoryLock.ts'
/** @deprecated Use `isRateLimited`. */
export { isRateLimited as isSpent } from './load/rateLimit.ts'
/** @deprecated Use `FileOnDisk`. */
export type { FileOnDisk as KeptFile } from './operations/ranges.ts'
/** @deprecated Use `listApproved`. */
export { listApproved as listAgreed } from './approvals.ts'
/** @deprecated Use `listAccessLog`. */
export { listAccessLog as listLooks } from './audit/audit.ts'
/** @deprecated Use `listRowsWithOldKeys`. */
export { listRowsWithOldKeys as listOld } from './events/keyRotation.ts'
/** @deprecated Use `requireApproval`. */
export { requireApproval as mustAgree } from './approvals.ts'
/** @deprecated Use `assertState`. */
export { assertState as mustBeAt } from './runtime/stateGuard.ts'
/** @deprecated Use `requireRecentAuth`. */
export { requireRecentAuth as mustBeFresh } from './operations/authorize.ts'
/** @deprecated Use `assertOwnsFiles`. */
export { assertOwnsFiles as mustOwnFiles } from './files/files.ts'
/** @deprecated Use `createApp`. */
export { createApp as openHouse } from './app.ts'
/** @deprecated Use `assertNoTransaction`. */
export { assertNoTransaction as outsideTransactions } from './db/transact.ts'
/** @deprecated Use `TableDefinition`. */
export type { TableDefinition as Placement } from './db/tables.ts'
/** @deprecated Use `assertNoViolation`. */
export { assertNoViolation as refuseMisfit } from './runtime/errors.ts'
/** @deprecated Use `assertWithinRateLimit`. */
export { assertWithinRateLimit as refuseSpent } from './load/rateLimit.ts'
/** @deprecated Use `checkIdempotency`. */
export { checkIdempotency as sentAgain } from './db/idempotency.ts'
/** @deprecated Use `LocalizedText`. */
export type { LocalizedText as Sentence } from './runtime/errors.ts'
/** @deprecated Use `projectionStatus`. */
export { projectionStatus as standingOf } from './events/projections.ts'
/** @deprecated Use `anonymousOwner`. */
export { anonymousOwner as strangers } from './files/owners.ts'
/** @deprecated Use `retractNotifications`. */
export { retractNotifications as takeBack } from './notifications/notify.ts'
/** @deprecated Use `notifyAll`. */
export { notifyAll as tell } from './notifications/notify.ts'
/** @deprecated Use `WorkerThread`. */
export { WorkerThread as Thread } from './load/workerThread.ts'
/** @deprecated Use `transactWithRetry`. */
export { transactWithRetry as transactAgain } from './db/transact.ts'
/** @deprecated Use `toDomainError`. */
export { toDomainError as translate } from './http/errorResponse.ts'
/** @deprecated Use `RunInTransaction`. */
export type { RunInTransaction as Within } from './operations/handle.ts'
/** @deprecated Use `WitnessEndpoint`. */
export type { WitnessEndpoint as WitnessPlace } from './audit/witnessClient.ts'
/** @deprecated Use `WitnessError`. */
export { WitnessError as WitnessProblem } from './audit/witnessClient.ts'
/** @deprecated Use `validationError`. */
export { validationError as wrong } from './runtime/errors.ts'
/** @deprecated Use `invalidCursor`. */
export { invalidCursor as wrongCursor } from './runtime/errors.ts'
/** @deprecated Use `rebuildProjection`. */
export { rebuildProjection as rebuild } from './events/projections.ts'
/** @deprecated Use `createSessionToken`. */
export { createSessionToken as makeToken } from './auth/identity.ts'
/** @deprecated Use `markEventsRead`. */
export { markEventsRead as countAsRead } from './events/projections.ts'
/** @deprecated Use `projectionLag`. */
export { projectionLag as lag } from './events/projections.ts'
/** @deprecated Use `AuditCheckpoint`. */
export type { AuditCheckpoint as KnownEnd } from './audit/verify.ts'
/** @deprecated Use `isContributorSql`. */
export { isContributorSql as isOneOf } from './operations/guards.ts'
/** @deprecated Use `handleAuditedRead`. */
export { handleAuditedRead as handleReading } from './operations/readQuota.ts'
/** @deprecated Use `timestampKey`. */
export { timestampKey as keyOfMoment } from './db/listOrder.ts'
/** @deprecated Use `TaskSource`. */
export type { TaskSource as TasksOf } from './operations/tasks.ts'
/** @deprecated Use `uuidFromHash`. */
export { uuidFromHash as idOf } from './runtime/hash.ts'
/** @deprecated Use `listPostHolders`. */
export { listPostHolders as holdersOf } from './auth/posts.ts'
/** @deprecated Use `findAccountsBySubject`. */
export { findAccountsBySubject as accountsOf } from './auth/identity.ts'
/** @deprecated Use `formatNameList`. */
export { formatNameList as fewNames } from './operations/tasks.ts'
/** @deprecated Use `MeasureSource`. */
export type { MeasureSource as Counted } from './operations/measures.ts'
/** @deprecated Use `exemptFromQuota`. */
export { exemptFromQuota as leaveToOffice } from './files/files.ts'
/** @deprecated Use `claimedFileOwner`. */
export { claimedFileOwner as ofRecords } from './files/owners.ts'
/** @deprecated Use `isOutsideQuietHours`. */
export { isOutsideQuietHours as mayDisturb } from './notifications/notify.ts'
/** @deprecated Use `sendUrgently`. */
export { sendUrgently as sendAtOnce } from './notifications/notify.ts'
/** @deprecated Use `listPostSubjects`. */
export { listPostSubjects as subjectsAt } from './auth/posts.ts'
/** @deprecated Use `parseJoseHeader`. */
export { parseJoseHeader as findHeader } from './operations/body.ts'
/** @deprecated Use `findNotifiableSubjects`. */
export { findNotifiableSubjects as reachedByPhone } from './notifications/channels.ts'
/** @deprecated Use `trustStatusAt`. */
export { trustStatusAt as standingAt } from './auth/trustStore.ts'
/** @deprecated Use `queryTrustedKeys`. */
export { queryTrustedKeys as trustedKeys } from './auth/trustStore.ts'
/** @deprecated Use `chooseHiddenCells`. */
export { chooseHiddenCells as hiddenAmong } from './runtime/smallCellSuppression.ts'
/** @deprecated Use `mayShowCount`. */
export { mayShowCount as mayShow } from './runtime/smallCellSuppression.ts'
/** @deprecated Use `KeyPair`. */
export type { KeyPair as Pair } from './runtime/secrets.ts'
/** @deprecated Use `Approval`. */
export type { Approval as Agreement } from './approvals.ts'
/** @deprecated Use `decideApproval`. */
export { decideApproval as decide } from './approvals.ts'
/** @deprecated Use `listApprovals`. */
export { listApprovals as listAgreements } from './approvals.ts'
/** @deprecated Use `withdrawApproval`. */
export { withdrawApproval as withdraw } from './approvals.ts'
/** @deprecated Use `loadChannelSettings`. */
export { loadChannelSettings as channelsOf } from './notifications/channels.ts'
/** @deprecated Use `setSmsEnabled`. */
export { setSmsEnabled as chooseSms } from './notifications/channels.ts'
/** @deprecated Use `subscribeToPush`. */
export { subscribeToPush as subscribe } from './notifications/channels.ts'
/** @deprecated Use `unsubscribeFromPush`. */
export { unsubscribeFromPush as unsubscribe } from './notifications/channels.ts'
/** @deprecated Use `verifyPassword`. */
export { verifyPassword as isPassword } from './auth/credentials.ts'
/** @deprecated Use `knownDeviceCookie`. */
export { knownDeviceCookie as knownCookie } from './auth/knownDevices.ts'
/** @deprecated Use `signInRefusedError`. */
export { signInRefusedError as refused } from './auth/credentials.ts'
/** @deprecated Use `unreadEventsSql`. */
export { unreadEventsSql as unreadOf } from './events/projections.ts'
/** @deprecated Use `FileDescription`. */
export type { FileDescription as MadeFile } from './files/files.ts'
/** @deprecated Use `consumeDailyQuota`. */
export { consumeLocalDailyQuota as isWithinDay } from './operations/localQuota.ts'
/** @deprecated Use `ErrorFormatter`. */
export type { ErrorFormatter as Refusal } from './operations/handle.ts'
/** @deprecated Use `stepProjection`. */
export { stepProjection as step } from './events/projections.ts'

/** @deprecated Use `projectionStatus`. */
export const lagSeconds = async (ctx: Context, name: string): Promise<number> => (await projectionStatus(ctx, name)).lag

/** The latest audit rows about a subject, newest first, with times in UTC. @deprecated Use `listAccessLog`. */
export const listAudit = (ctx: Context, county: string, subjectId: string, limit: number): Promise<Record<string, unknown>[]> =>
  ctx.query(sql<Record<string, unknown>>`
    select county, id, to_char(at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US') as at, operation, account_id, actor_name, post_id,
      post_role, purpose, subject_id, row_count as rows
    from platform.audit a where county = ${county} and subject_id = ${subjectId} order by a.at desc limit ${limit}`)

/** @deprecated Use `loadHucre` or `writeXlsx`. */
export const loadExceljs = (): typeof exceljs => createRequire(import.meta.url)('exceljs')
