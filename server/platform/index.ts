/** The platform's entry point: accounts, posts, hierarchy nodes, events, jobs and files. It contains no domain concepts. */
export {
  type Approval,
  countPendingApprovals,
  decideApproval,
  hashOfMatter,
  listApproved,
  listApprovals,
  listPendingMatters,
  missingApproverHook,
  rejectApprovals,
  requireApproval,
  withdrawApproval,
} from './approvals.ts'
export { isPendingApprovalSql, recheckApprovals } from './approvalRecheck.ts'
export { isLastApprover, leavesSoleApprover, successorNoticeKey } from './auth/lastApprover.ts'
export { requireRecentAuth } from './operations/authorize.ts'
export { type Contributors, isContributorSql } from './operations/guards.ts'
export { parseRequestPart } from './operations/validate.ts'
export { parseJoseHeader, readJson } from './operations/body.ts'
export { listAccessLog } from './audit/audit.ts'
export type { AuditFinding } from './audit/findings.ts'
export { type OutboundRequest, type OutboundResponse, parseResponse, sendRequest, TransportError } from './http/outbound.ts'
export { findEndpointProblem } from './http/outboundAddress.ts'
export { escapeHtml } from './http/escapeHtml.ts'
export { addDocs } from './http/apiDocs.ts'
export { dataDirOf, defaultKeyFile, findKeyFile, readConfig, type Config, type S3Settings } from './runtime/config.ts'
export { restoreMarker } from './runtime/restoreMarker.ts'
export { clockAhead, dateAhead, setClock } from './runtime/clock.ts'
export { contains, selectCandidates, type TextMatch, toPairQuery } from './db/textSearch.ts'
export { containsNormalized, createMatcher, listIndexedParts, matchesIndexed, matchesSearch } from './search/matcher.ts'
export { normalizeTypedPinyin, toPinyinPattern } from './search/pinyin.ts'
export { type Account, type Caller, onBehalfOf, type Node, type Post, Scope } from './db/caller.ts'
export { Context, type EventInput, onCommit } from './db/context.ts'
export { assertNoTransaction, transact, transactWithRetry } from './db/transact.ts'
export { newestFirst, timestampKey } from './db/listOrder.ts'
export { type ListPage, listPage, type ListQuery, type RowSource, selectFrom, slicePage } from './db/listPage.ts'
export { afterCursor, pageBy, pageByOffset, pageOf } from './db/pagination.ts'
export { findFewIds } from './db/fewIds.ts'
export { compileSql, openPool, type Pool, type RawBuilder, sql, withHooks } from './db/database.ts'
export {
  joinSentences,
  say,
  domainError,
  DomainError,
  type FieldProblem,
  inLanguage,
  assertNoViolation,
  type LocalizedText,
  validationError,
  invalidCursor,
} from './runtime/errors.ts'
export { Files, claimAnonymousFiles, exemptFromQuota, type FileDescription, assertOwnsFiles, type StoredFile } from './files/files.ts'
export { addFileHolds, deleteFiles, eraseFiles, fileHoldsBackfill, holdFiles, isHeldSql, type RecordFiles } from './files/holds.ts'
export { readRecordFiles } from './files/holdBackfill.ts'
export { anonymousOwner, claimedFileOwner, systemOwner } from './files/owners.ts'
export { type Backfill, isBackfillPendingSql, startBackfill, tableBackfill } from './events/backfills.ts'
export { retentionDays } from './auth/purge.ts'
export { isAuditForwardingFailing } from './logs/forwardAudit.ts'
export { sendToSyslog } from './logs/syslog.ts'
export {
  findProgram,
  findSandboxFailure,
  getSandboxState,
  readProgramOutput,
  type RunningProgram,
  spawnSandboxed,
} from './runtime/sandbox.ts'
export { findSbom } from './runtime/sbom.ts'
export { convertToPdf, convertWordToDocx, isLegacyWordFile } from './files/libreOffice.ts'
export { assertPixelsWithin, maxPixelsOf } from './files/pixelLimits.ts'
export { assertUploadSize } from './files/sanitize.ts'
export { renderPdfPages } from './files/pdfPages.ts'
export { openBucket } from './files/bucket.ts'
export { encryptFile } from './files/encryption.ts'
export { canDecrypt } from './files/chunkedEncryption.ts'
export {
  chunkedFolder,
  chunkedKeySql,
  encryptedFolder,
  fileSubfolders,
  recoveryFolder,
  storedFileKey,
  storedFilePath,
} from './files/layout.ts'
export { moveToBucket } from './files/moveToBucket.ts'
export { discardKeys, keepKeys } from './files/pendingKeys.ts'
export { isMissingContent, isStorageUnavailable, missingContentError } from './files/storage.ts'
export {
  type Call,
  type Channel,
  done,
  handle,
  handleGuarded,
  type RouteHandler,
  handleInBatches,
  handleInSteps,
  preferStandby,
  handleStream,
  handleWithSecret,
  type ErrorFormatter,
  type RunInTransaction,
} from './operations/handle.ts'
export { defineHook, defineSingleHook, type HookImplementation } from './hooks/hook.ts'
export { legacyHookMap, legacyHookSetter } from './hooks/legacy.ts'
export { createHookRegistry } from './hooks/registry.ts'
export { hashOf, uuidFromHash } from './runtime/hash.ts'
export { type App, type AppOptions, type GatewayParts, migrationFolders, createApp } from './app.ts'
export { handleAuditedRead, consumeDailyQuota } from './operations/readQuota.ts'
export { sessionCookie } from './http/requestIdentity.ts'
export { findAccountsBySubject, createSessionToken, newPostHook, sessionDays } from './auth/identity.ts'
export { endPosts, endPostsAt, listPostHolders, movePosts, movePostsAt, listPostSubjects } from './auth/posts.ts'
export * from './auth/staff/index.ts'
export { KnownDevice, knownDeviceCookie } from './auth/knownDevices.ts'
export { noSmsLimits, type SmsGateway, type SmsLimits, type SmsMessage } from './notifications/sms.ts'
export { type Claimant, hashPassword, verifyPassword, signInRefusedError } from './auth/credentials.ts'
export { forAllInSavepoint, forEachInSavepoint, forEachItem, notRecentlyFailed, withSavepoint } from './events/jobItems.ts'
export { addJob, runJobBatch, sleepAfterBatch, type Job } from './events/jobs.ts'
export { checkDatabase, hasTable, listApplied, migrate, recreateSchema } from './db/migrate.ts'
export { lazySeed } from './lazySeed.ts'
export type { DemoPart, Module, Services } from './module.ts'
export {
  Channels,
  type ChatGateway,
  type ChatOutcome,
  loadChannelSettings,
  setSmsEnabled,
  findNotifiableSubjects,
  subscribeToPush,
  unsubscribeFromPush,
} from './notifications/channels.ts'
export { FairQueue } from './load/fairQueue.ts'
export { pushKeyOf } from './notifications/webPush.ts'
export {
  type DigestGateway,
  deleteNotifications,
  isOutsideQuietHours,
  type Notice,
  notify,
  type Recipient,
  sendUrgently,
  sendDigests,
  retractNotifications,
  notifyAll,
  wasNotifiedSql,
} from './notifications/notify.ts'
export { notifySelected } from './notifications/bulk.ts'
export { notifyUrgently, pushUrgentJob } from './notifications/urgent.ts'
export { notifyWithSms, writeUrgentSms } from './notifications/urgentSms.ts'
export {
  catchUp,
  markEventsRead,
  type Event,
  lockProjection,
  projectionLag,
  type Projection,
  rebuildProjection,
  projectionStatus,
  stepProjection,
  unreadEvents,
  unreadEventsSql,
} from './events/projections.ts'
export { type FileOnDisk, readStoredFile } from './operations/ranges.ts'
export { type JsonText, StreamBody } from './operations/body.ts'
export { listRowsWithOldKeys } from './events/keyRotation.ts'
export {
  createKeyFile,
  keyFileOf,
  type KeyFile,
  newKey,
  newKeys,
  type KeyPair,
  type Purpose,
  purposes,
  readKeys,
  readSecrets,
  Secrets,
  writeKeys,
} from './runtime/secrets.ts'
export { toDomainError } from './http/errorResponse.ts'
export { opaqueArray, insert, put, relation, save, update, type TableInput, type TableRow } from './db/rows.ts'
export { advisoryLock } from './db/advisoryLock.ts'
export { checkIdempotency } from './db/idempotency.ts'
export {
  loadFontkit,
  loadHucre,
  loadMediabunny,
  loadOpenidClient,
  loadPdfkit,
  loadPinyin,
  loadQrcode,
  loadSharp,
} from './runtime/libraries.ts'
export { type CellValue, streamXlsx, type TableColumn, type TableSheet, writeXlsx } from './files/xlsx.ts'
export { isDay, isId } from './runtime/inputPatterns.ts'
export { assertState } from './runtime/stateGuard.ts'
export { publicPdfHook } from './http/publicPdfs.ts'
export { areSafeguardsOn } from './auth/safeguards.ts'
export { findNoiseSeed, noiseFactorSql, perturbCount, preventsSubtraction } from './runtime/disclosureNoise.ts'
export { roundAmount, roundCount } from './runtime/disclosureRounding.ts'
export { chooseHiddenCells, mayShowCount } from './runtime/smallCellSuppression.ts'
export { type TableDefinition, platformTables } from './db/tables.ts'
export type { MeasureSource } from './operations/measures.ts'
export type {
  ChangedNode,
  Dimension,
  FactFilter,
  Metric,
  QualityRule,
  RecordSelection,
  Subject,
  WithholdingQuery,
} from './operations/subjects.ts'
export { confirmedFindingsHook } from './operations/confirmedFindings.ts'
export { formatNameList, type Task, type TaskSource } from './operations/tasks.ts'
export { WorkerThread } from './load/workerThread.ts'
export { countAttempt, rateLimit, isRateLimited, assertWithinRateLimit } from './load/rateLimit.ts'
export { trustStatusAt, queryTrustedKeys, trustKey, type TrustedKey, withdrawTrust } from './auth/trustStore.ts'
export { type AuditReport, type AuditCheckpoint, verifyAudit } from './audit/verify.ts'
export { Witness, type WitnessEndpoint, WitnessError } from './audit/witnessClient.ts'
export type { Grant, OpenRoom, VideoEngine, VideoEvent } from '#video'
export { uploadAudit } from './audit/upload.ts'
export * from './deprecated.ts'
export { assertSessionPooling, UnsupportedPoolerError } from './db/poolerCheck.ts'
export { loginUrl } from './db/roles.ts'
export { StandbyReader } from './db/standby.ts'
export { isAccountInUseSql, isCurrentPostSql, isUsablePostSql, lastSignInAtSql, lastUsedOnSql } from './auth/accountUse.ts'
export {
  type ChangeKind,
  type NodeChange,
  nodeDerived,
  nodeHandledBy,
  nodeHistory,
  nodePath,
  nodeReference,
  areaHandledBy,
  areaHistory,
  areaSetting,
  pastPath,
  type Reference,
  type References,
  type ReferenceRule,
  type RecordedNodeChange,
  type UndoPreview,
  type UndoRule,
} from './references/declarations.ts'
export { previewUndo, undoChange } from './references/undo.ts'
export {
  applyChange,
  applyMove,
  countAffected,
  countAffectedKinds,
  listReferences,
  listRules,
  movePathColumn,
} from './references/runner.ts'
export {
  type AskRule,
  type Death,
  type Departures,
  identityReference,
  ownData,
  type MergeRule,
  personHandledBy,
  personHistory,
  type PersonMerge,
  type PersonReference,
  personReference,
  postHolder,
} from './references/personDeclarations.ts'
export type { Consequence } from './references/consequenceRow.ts'
export {
  consequenceHook,
  defineUndoableUpdate,
  describeConsequences,
  listConsequences,
  markConsequencesUndone,
  recordConsequence,
  selectOfferedConsequences,
  undoConsequences,
} from './references/consequences.ts'
export { applyMerge, describeMerge, findMergeObstacle, staysOnMerge, undoMerge, withMergeRules } from './references/duplicates.ts'
export { applyDepartures, endRecordsOfDeceased, isAffectedByDeathSql, listPersonRules } from './references/personRunner.ts'
export { assertUnchanged, assertVersion, versionOf } from './db/versions.ts'
