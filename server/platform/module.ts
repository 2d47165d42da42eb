/** The interface between modules and the app. Only modules listed in `server/modules.ts` are loaded. */
import type { Operation } from '#contract/operation'
import type { VideoEngine } from '#video'
import type { AuditMonitor } from './audit/status.ts'
import type { CircuitBreaker } from './http/circuitBreaker.ts'
import type { ChatGateway } from './notifications/channels.ts'
import type { Config } from './runtime/config.ts'
import type { Context } from './db/context.ts'
import type { RouteHandler } from './operations/handle.ts'
import type { Hierarchy } from './db/hierarchy.ts'
import type { HookImplementation } from './hooks/hook.ts'
import type { HookRegistry } from './hooks/registry.ts'
import type { Identity } from './auth/identity.ts'
import type { Job } from './events/jobs.ts'
import type { Logger } from 'pino'
import type { Files } from './files/files.ts'
import type { MeasureSource } from './operations/measures.ts'
import type { AccessLog } from './logs/accessLog.ts'
import type { Metrics } from './load/metrics.ts'
import type { SmsOutbox } from './notifications/smsOutbox.ts'
import type { DigestGateway } from './notifications/notify.ts'
import type { Pool } from './db/database.ts'
import type { StandbyReader } from './db/standby.ts'
import type { Perform, PerformTogether } from './operations/perform.ts'
import type { Projection } from './events/projections.ts'
import type { Credentials } from './auth/credentials.ts'
import type { Secrets } from './runtime/secrets.ts'
import type { QualityRule, Subject } from './operations/subjects.ts'
import type { TableDefinition } from './db/tables.ts'
import type { Task, TaskSource } from './operations/tasks.ts'
import type { TableReferences } from './references/declarations.ts'
import type { Backfill } from './events/backfills.ts'

/** The services that the platform passes to modules when the app is created. */
export interface Services {
  zone: Config['zone']
  identity: Identity
  /** Absent when no audit witness is configured. */
  audit: AuditMonitor | undefined
  secrets: Secrets
  files: Files
  /** Audio and video rooms. */
  video: VideoEngine
  /** Where to listen for RTMP encoders; undefined: nowhere. */
  rtmp: Config['rtmp']
  metrics: Metrics
  hierarchy: Hierarchy
  /** The app's hook implementations; the same as `ctx.hooks`. */
  hooks: HookRegistry
  /** The transactional outbox for text messages. */
  outgoing: SmsOutbox
  /** The operator's own gateway (`SMS_URL`); used while no provider is set on the console. */
  smsUrl: string | undefined
  /** For calls to outside services. */
  circuitBreaker: CircuitBreaker
  /** Web Push, chat and text messages, as each person has chosen; for `sendUrgently`. */
  digests: DigestGateway
  /** Codes and passwords. */
  proofs: Credentials
  log: Logger
  accessLog: AccessLog
  /** Runs another operation inside an open transaction, validated and authorised as a request is. */
  perform: Perform
  performTogether: PerformTogether
  /** The caller's pending tasks in all their posts. */
  tasks: (ctx: Context) => Promise<Task[]>
  /** All operations that this app serves. */
  operations: readonly Operation[]
  /** The projections that are active in this zone. */
  projectionNames: readonly string[]
  demo: boolean
  /** Scheme and host of this platform, for a link that is sent outside a request. */
  origin: () => string
  /** Scheme, host and port of each server that webhooks may go to. */
  webhookOrigins: readonly string[]
  /** An in-memory folder for data that must never be written to disk. */
  memoryDir: string
  /** A folder on disk for data that must survive a power cut but stay out of the database. */
  dataDir: string
  /** The path of the key file; undefined if the keys did not come from one. */
  keyFile?: string | undefined
  /** Whether the platform runs a PostgreSQL that carries OpenSSL 1.1.1. Undefined for an external database. */
  hasOutdatedDatabase?: (() => Promise<boolean>) | undefined
  exchangeFolders: Config['exchangeFolders']
  /** The web pool, for subscribers that read outside a request. */
  pool: Pool
  /** For heavy reads of jobs, on the standby if one is configured. Row-level security applies only if a caller is given. Handlers use `preferStandby`. */
  standby: Pick<StandbyReader, 'read'>
  /** Invalidates the caches of all processes: one account after its posts or sessions change, or all sessions and nodes. Call it through `ctx.after`. */
  forget: (accountId?: string) => void
}

/** A region of the demo that is small enough to seed in one short transaction. */
export interface DemoPart {
  /** Stored, so that an interrupted seed resumes. */
  name: string
  /** Six-digit codes of the counties whose lower areas it adds. */
  counties: readonly string[]
  /** The nodes that it adds to the hierarchy. */
  nodeIds: readonly string[]
}

export interface Module {
  name: string
  tables: readonly TableDefinition[]
  /** Its rules for the references in tables of other modules. Those of its own tables are in `tables`. */
  references?: readonly TableReferences[]
  handlers?(services: Services): RouteHandler[]
  /** Wraps the handlers of all modules, to keep deprecated inputs and response fields. @returns the complete new list */
  adaptHandlers?(handlers: RouteHandler[], services: Services): RouteHandler[]
  /** Implementations of its own hooks and those of earlier modules, which may not import this one. */
  hooks?: readonly HookImplementation[]
  /** @deprecated Use `hooks`. Called when the app is created. */
  provides?(): void
  /** Loads in-memory state at start-up, in every process. @returns a stop function */
  whileOpen?(services: Services): Promise<() => void>
  /** Starts background work in every process that serves requests. @returns a stop function */
  whileServing?(services: Services): () => void
  projections?: readonly Projection[]
  /** Work on existing rows that one of its migrations starts. */
  backfills?: readonly Backfill[]
  /** The module's pending tasks for the caller's post. */
  tasks?: TaskSource
  /** What it counts for the overview; each measure is defined in contract/portal/measures.ts. */
  measures?: readonly MeasureSource[]
  /** Its facts, dimensions and metrics, for free analysis. */
  subjects?: readonly Subject[]
  qualityRules?: readonly QualityRule[]
  /** Delivers notifications through chat apps. Only one module may have it. */
  chatGateway?(services: Services): ChatGateway
  jobs?(services: Services): Job[]
  /** Seeds the module's demo data, in module order. Only for an empty database. @param part the only places to create; default: all */
  seed?(ctx: Context, services: Services, part?: DemoPart): Promise<void>
  /** Adds the records of a later part, while the app is in use. Only for data that every place has. */
  seedPart?(ctx: Context, services: Services, part: DemoPart): Promise<void>
  /** Adds a year of demo records once, in the background, after every part has committed. */
  seedHistory?(ctx: Context, services: Services): Promise<void>
  /** The part of `seedHistory` that a guided tour needs. It is the first background step, so it sees only what `seed` wrote. */
  seedTour?(ctx: Context, services: Services): Promise<void>
}
