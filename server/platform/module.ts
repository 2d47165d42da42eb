/** What a module brings to the house. A module that is not in `server/modules.ts` does not exist. */
import type { Operation } from '#contract/operation'
import type { VideoEngine } from '#video'
import type { AuditWatch } from './audit/status.ts'
import type { Config } from './runtime/config.ts'
import type { Context } from './db/context.ts'
import type { RouteHandler } from './operations/handle.ts'
import type { Hierarchy } from './db/hierarchy.ts'
import type { Identity } from './auth/identity.ts'
import type { Job } from './events/jobs.ts'
import type { Logger } from 'pino'
import type { Files } from './files/files.ts'
import type { Counted } from './operations/measures.ts'
import type { Metrics } from './load/metrics.ts'
import type { SmsOutbox } from './notifications/smsOutbox.ts'
import type { DigestGateway } from './notifications/notify.ts'
import type { Pool } from './db/database.ts'
import type { Perform, PerformTogether } from './operations/perform.ts'
import type { Projection } from './events/projections.ts'
import type { Credentials } from './auth/credentials.ts'
import type { Secrets } from './runtime/secrets.ts'
import type { TableDefinition } from './db/tables.ts'
import type { Task, TasksOf } from './operations/tasks.ts'

/** What the platform lends to modules when the house is opened. */
export interface Services {
  zone: Config['zone']
  identity: Identity
  /** Absent when no witness secures the audit. */
  audit: AuditWatch | undefined
  secrets: Secrets
  files: Files
  /** Rooms with sound and picture. */
  video: VideoEngine
  metrics: Metrics
  hierarchy: Hierarchy
  /** Text messages, written with the act they belong to. */
  outgoing: SmsOutbox
  /** The operator's own gateway (`SMS_URL`); used while no provider is set on the console. */
  smsUrl: string | undefined
  /** Web Push and text messages, as each person has chosen; for `sendAtOnce`. */
  digests: DigestGateway
  /** Codes and passwords. */
  proofs: Credentials
  log: Logger
  /** Does another operation inside an open transaction, validated and authorised as a request is. */
  perform: Perform
  performTogether: PerformTogether
  /** What waits for the caller, in all their posts. */
  tasks: (ctx: Context) => Promise<Task[]>
  /** All that this house answers. */
  operations: readonly Operation[]
  demo: boolean
  /** Scheme and host of this platform, for a link that is sent outside a request. */
  origin: () => string
  /** Scheme, host and port of each server that webhooks may go to. */
  webhookOrigins: readonly string[]
  /** A folder in the machine's memory, for what must never lie on a disk. */
  memoryDir: string
  /** A folder on the machine's disk, for what must outlive a power cut and not stand in the database. */
  dataDir: string
  exchangeFolders: Config['exchangeFolders']
  /** The pool of the web side, for followers that read beside requests. */
  pool: Pool
  /** Forgets what is remembered: of one account after a change of its posts or sessions, or all sessions and nodes. Call it by `ctx.after`. */
  forget: (accountId?: string) => void
}

export interface Module {
  name: string
  tables: readonly TableDefinition[]
  handlers?(services: Services): RouteHandler[]
  /** Hands to modules before it what they may not import. Called when the house is opened. */
  provides?(): void
  /** What every process holds in mind from the start, whatever it does. @returns stops it */
  whileOpen?(services: Services): Promise<() => void>
  /** What it does beside requests in every process that answers them. @returns stops it */
  whileServing?(services: Services): () => void
  projections?: readonly Projection[]
  /** What waits for whoever acts in a post. */
  tasks?: TasksOf
  /** What it counts for the overview; each measure is defined in contract/portal/measures.ts. */
  measures?: readonly Counted[]
  jobs?(services: Services): Job[]
  /** Puts its part of the demo, in the order of the modules; may be run on an empty database only. */
  seed?(ctx: Context, services: Services): Promise<void>
}
