/** The platform's entry point: accounts, posts, hierarchy nodes, events, jobs and files. It contains no domain concepts. */
export { type Agreement, decide, listApproved, listAgreements, requireApproval, withdraw } from './approvals.ts'
export { requireRecentAuth } from './operations/authorize.ts'
export { type Contributors, isOneOf } from './operations/guards.ts'
export { findHeader, readJson } from './operations/body.ts'
export { listAccessLog } from './audit/audit.ts'
export type { AuditFinding } from './audit/findings.ts'
export { addDocs } from './http/apiDocs.ts'
export { dataDirOf, defaultKeyFile, findKeyFile, readConfig, type Config } from './runtime/config.ts'
export { clockAhead, dateAhead, setClock } from './runtime/clock.ts'
export { contains } from './db/textSearch.ts'
export { type Account, type Caller, onBehalfOf, type Node, type Post, Scope } from './db/caller.ts'
export { Context, type EventInput, onCommit } from './db/context.ts'
export { assertNoTransaction, transact, transactWithRetry } from './db/transact.ts'
export { afterCursor, keyOfMoment, pageBy, pageOf } from './db/pagination.ts'
export { openPool, type Pool, type RawBuilder, sql, withHooks } from './db/database.ts'
export {
  domainError,
  DomainError,
  type FieldProblem,
  inLanguage,
  assertNoViolation,
  type LocalizedText,
  validationError,
  invalidCursor,
} from './runtime/errors.ts'
export {
  deleteFiles,
  claimAnonymousFiles,
  leaveToOffice,
  type MadeFile,
  assertOwnsFiles,
  ofRecords,
  type StoredFile,
  anonymousOwner,
} from './files/files.ts'
export {
  type Call,
  type Channel,
  done,
  handle,
  handleGuarded,
  type RouteHandler,
  handleInBatches,
  handleInSteps,
  handleStream,
  handleWithSecret,
  type Refusal,
  type RunInTransaction,
} from './operations/handle.ts'
export { defineHook, defineSingleHook, type HookImplementation } from './hooks/hook.ts'
export { legacyHookMap, legacyHookSetter } from './hooks/legacy.ts'
export { createHookRegistry } from './hooks/registry.ts'
export { hashOf, idOf } from './runtime/hash.ts'
export { type App, type AppOptions, type GatewayParts, migrationFolders, createApp } from './app.ts'
export { handleReading, isWithinDay } from './operations/readQuota.ts'
export { sessionCookie } from './http/requestIdentity.ts'
export {
  accountsOf,
  endPosts,
  endPostsAt,
  heldToday,
  holdersOf,
  makeToken,
  movePosts,
  movePostsAt,
  sessionDays,
  subjectsAt,
} from './auth/identity.ts'
export { KnownDevice, knownCookie } from './auth/knownDevices.ts'
export { noSmsLimits, type SmsGateway, type SmsLimits, type SmsMessage } from './notifications/sms.ts'
export { type Claimant, hashPassword, isPassword, refused } from './auth/credentials.ts'
export { addJob, runJobBatch, type Job } from './events/jobs.ts'
export { migrate } from './db/migrate.ts'
export type { Module, Services } from './module.ts'
export { Channels, channelsOf, chooseSms, reachedByPhone, subscribe, unsubscribe } from './notifications/channels.ts'
export { pushKeyOf } from './notifications/webPush.ts'
export {
  type DigestGateway,
  deleteNotifications,
  mayDisturb,
  type Notice,
  notify,
  sendAtOnce,
  sendDigests,
  retractNotifications,
  notifyAll,
} from './notifications/notify.ts'
export {
  catchUp,
  countAsRead,
  type Event,
  lockProjection,
  lag,
  type Projection,
  rebuild,
  projectionStatus,
  step,
  unreadEvents,
  unreadOf,
} from './events/projections.ts'
export type { FileOnDisk } from './operations/ranges.ts'
export { listRowsWithOldKeys } from './events/keyRotation.ts'
export {
  createKeyFile,
  keyFileOf,
  type KeyFile,
  newKey,
  newKeys,
  type Pair,
  type Purpose,
  purposes,
  readKeys,
  readSecrets,
  Secrets,
  writeKeys,
} from './runtime/secrets.ts'
export { toDomainError } from './http/errorResponse.ts'
export { opaqueArray, insert, put, relation, save, update, type TableRow } from './db/rows.ts'
export { advisoryLock } from './db/advisoryLock.ts'
export { checkIdempotency } from './db/idempotency.ts'
export { isDay, isId } from './runtime/inputPatterns.ts'
export { assertState } from './runtime/stateGuard.ts'
export { hiddenAmong, mayShow } from './runtime/smallCellSuppression.ts'
export { type TableDefinition, platformTables } from './db/tables.ts'
export type { Counted } from './operations/measures.ts'
export { fewNames, type Task, type TasksOf } from './operations/tasks.ts'
export { WorkerThread } from './load/workerThread.ts'
export { rateLimit, isRateLimited, assertWithinRateLimit } from './load/rateLimit.ts'
export { standingAt, trustedKeys, trustKey, type TrustedKey, withdrawTrust } from './auth/trustStore.ts'
export { type AuditReport, type KnownEnd, verifyAudit } from './audit/verify.ts'
export { Witness, type WitnessEndpoint, WitnessError } from './audit/witnessClient.ts'
export type { Grant, OpenRoom, VideoEngine, VideoEvent } from '#video'
export { uploadAudit } from './audit/upload.ts'
export * from './deprecated.ts'
