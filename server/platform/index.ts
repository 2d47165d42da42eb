/** The platform's door. It knows people, posts, places in a hierarchy, events, jobs, files — and not one word of the field. */
export { type Agreement, decide, listAgreed, listAgreements, mustAgree, withdraw } from './agreement.ts'
export { mustBeFresh } from './authorize.ts'
export { type Hands, isOneOf } from './guards.ts'
export { findHeader, readJson } from './body.ts'
export { listLooks } from './audit.ts'
export type { AuditFinding } from './auditFindings.ts'
export { addDocs } from './docs.ts'
export { dataDirOf, defaultKeyFile, findKeyFile, readConfig, type Config } from './config.ts'
export { clockAhead, dateAhead, setClock } from './clock.ts'
export { contains } from './contains.ts'
export { type Account, type Caller, inNameOf, type Node, type Post, Scope } from './caller.ts'
export { Context, type EventInput, onCommit } from './context.ts'
export { outsideTransactions, transact, transactAgain } from './transact.ts'
export { comesAfter, keyOfMoment, pageBy, pageOf } from './cursor.ts'
export { openPool, type Pool, type RawBuilder, sql } from './database.ts'
export { cannot, DomainError, type FieldProblem, inLanguage, refuseMisfit, type Sentence, wrong, wrongCursor } from './errors.ts'
export {
  forgetFiles,
  holdStrangersFiles,
  leaveToOffice,
  type MadeFile,
  mustOwnFiles,
  ofRecords,
  type StoredFile,
  strangers,
} from './files.ts'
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
} from './handle.ts'
export { hashOf, idOf } from './hash.ts'
export { type House, type HouseOptions, type GatewayParts, migrationFolders, openHouse } from './house.ts'
export { handleReading, isWithinDay } from './reading.ts'
export { sessionCookie } from './asker.ts'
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
} from './identity.ts'
export { KnownDevice, knownCookie } from './knownDevices.ts'
export { noSmsLimits, type SmsGateway, type SmsLimits, type SmsMessage } from './sms.ts'
export { type Claimant, hashPassword, isPassword, refused } from './proofs.ts'
export { addJob, doPortion, type Job } from './jobs.ts'
export { migrate } from './migrate.ts'
export type { Module, Services } from './module.ts'
export { Channels, channelsOf, chooseSms, reachedByPhone, subscribe, unsubscribe } from './notifyChannels.ts'
export { pushKeyOf } from './notifyPush.ts'
export { type DigestGateway, forgetNotices, mayDisturb, type Notice, notify, sendAtOnce, sendDigests, takeBack, tell } from './notify.ts'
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
} from './projections.ts'
export type { KeptFile } from './ranges.ts'
export { listOld } from './rekey.ts'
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
} from './secrets.ts'
export { translate } from './present.ts'
export { few, insert, put, relation, save, update } from './rows.ts'
export { inTurn } from './inTurn.ts'
export { sentAgain } from './sentAgain.ts'
export { isDay, isId } from './shapes.ts'
export { mustBeAt } from './steps.ts'
export { hiddenAmong, mayShow } from './suppress.ts'
export { type Placement, platformTables } from './tables.ts'
export type { Counted } from './measures.ts'
export { fewNames, type Task, type TasksOf } from './tasks.ts'
export { Thread } from './thread.ts'
export { attempt, isSpent, refuseSpent } from './throttle.ts'
export { standingAt, trustedKeys, trustKey, type TrustedKey, withdrawTrust } from './trusted.ts'
export { type AuditReport, type KnownEnd, verifyAudit } from './verifyAudit.ts'
export { Witness, type WitnessPlace, WitnessProblem } from './witness.ts'
export type { Grant, OpenRoom, VideoEngine, VideoEvent } from '#video'
export { handOver } from './handingOver.ts'
