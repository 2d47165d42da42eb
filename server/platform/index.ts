/** The platform's door. It knows people, posts, places in a hierarchy, events, jobs, files — and not one word of the field. */
export { type Agreement, decide, listAgreed, listAgreements, mustAgree, withdraw } from './approvals.ts'
export { mustBeFresh } from './operations/authorize.ts'
export { type Hands, isOneOf } from './operations/guards.ts'
export { findHeader, readJson } from './operations/body.ts'
export { listLooks } from './audit/audit.ts'
export type { AuditFinding } from './audit/findings.ts'
export { addDocs } from './http/apiDocs.ts'
export { dataDirOf, defaultKeyFile, findKeyFile, readConfig, type Config } from './runtime/config.ts'
export { clockAhead, dateAhead, setClock } from './runtime/clock.ts'
export { contains } from './db/textSearch.ts'
export { type Account, type Caller, inNameOf, type Node, type Post, Scope } from './db/caller.ts'
export { Context, type EventInput, onCommit } from './db/context.ts'
export { outsideTransactions, transact, transactAgain } from './db/transact.ts'
export { comesAfter, keyOfMoment, pageBy, pageOf } from './db/pagination.ts'
export { openPool, type Pool, type RawBuilder, sql } from './db/database.ts'
export { cannot, DomainError, type FieldProblem, inLanguage, refuseMisfit, type Sentence, wrong, wrongCursor } from './runtime/errors.ts'
export {
  forgetFiles,
  holdStrangersFiles,
  leaveToOffice,
  type MadeFile,
  mustOwnFiles,
  ofRecords,
  type StoredFile,
  strangers,
} from './files/files.ts'
export {
  type Call,
  type Channel,
  done,
  handle,
  handleGuarded,
  type Handled,
  handleInBatches,
  handleInSteps,
  handleStream,
  handleWithSecret,
  type Refusal,
  type Within,
} from './operations/handle.ts'
export { hashOf, idOf } from './runtime/hash.ts'
export { type House, type HouseOptions, type GatewayParts, migrationFolders, openHouse } from './app.ts'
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
export { addJob, doPortion, type Job } from './events/jobs.ts'
export { migrate } from './db/migrate.ts'
export type { Module, Services } from './module.ts'
export { Channels, channelsOf, chooseSms, reachedByPhone, subscribe, unsubscribe } from './notifications/channels.ts'
export { pushKeyOf } from './notifications/webPush.ts'
export {
  type DigestGateway,
  forgetNotices,
  mayDisturb,
  type Notice,
  notify,
  sendAtOnce,
  sendDigests,
  takeBack,
  tell,
} from './notifications/notify.ts'
export {
  catchUp,
  countAsRead,
  type Event,
  holdProjection,
  lag,
  type Projection,
  rebuild,
  standingOf,
  step,
  unreadEvents,
  unreadOf,
} from './events/projections.ts'
export type { KeptFile } from './operations/ranges.ts'
export { listOld } from './events/keyRotation.ts'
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
export { translate } from './http/errorResponse.ts'
export { few, insert, put, relation, save, update } from './db/rows.ts'
export { inTurn } from './db/advisoryLock.ts'
export { sentAgain } from './db/idempotency.ts'
export { isDay, isId } from './runtime/inputPatterns.ts'
export { mustBeAt } from './runtime/stateGuard.ts'
export { hiddenAmong, mayShow } from './runtime/smallCellSuppression.ts'
export { type Placement, platformTables } from './db/tables.ts'
export type { Counted } from './operations/measures.ts'
export { fewNames, type Task, type TasksOf } from './operations/tasks.ts'
export { Thread } from './load/workerThread.ts'
export { attempt, isSpent, refuseSpent } from './load/rateLimit.ts'
export { standingAt, trustedKeys, trustKey, type TrustedKey, withdrawTrust } from './auth/trustStore.ts'
export { type AuditReport, type KnownEnd, verifyAudit } from './audit/verify.ts'
export { Witness, type WitnessPlace, WitnessProblem } from './audit/witnessClient.ts'
export type { Grant, OpenRoom, VideoEngine, VideoEvent } from '#video'
export { handOver } from './audit/upload.ts'
