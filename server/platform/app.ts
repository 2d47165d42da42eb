/** Composition root: creates and closes the app's pools, services, modules, routes, projections and jobs. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import fastify, { type FastifyInstance } from 'fastify'
import type { DestinationStream, Logger } from 'pino'
import type { Operation } from '#contract/operation'
import { Video, type VideoSettings } from '#video'
import { AuditMonitor } from './audit/status.ts'
import { CacheInvalidation } from './auth/cacheInvalidation.ts'
import { StandbyReader } from './db/standby.ts'
import { addHealthRoutes } from './http/healthRoutes.ts'
import { openPool, type Pool, sql, withHooks } from './db/database.ts'
import { createSharedVideoState } from './db/videoState.ts'
import { openBucket } from './files/bucket.ts'
import { encryptFilesJob } from './files/conversion.ts'
import { Files } from './files/files.ts'
import { type FindNodes, CachedHierarchy } from './db/hierarchy.ts'
import { createHookRegistry } from './hooks/registry.ts'
import { CircuitBreaker } from './http/circuitBreaker.ts'
import { buildHttp } from './http/http.ts'
import { Identity } from './auth/identity.ts'
import { openPubSub } from './db/pubsub.ts'
import { type Job, runJobs } from './events/jobs.ts'
import { collectTasks } from './operations/tasks.ts'
import type { S3Settings, SyslogSettings } from './runtime/config.ts'
import { createLogger } from './runtime/log.ts'
import { transact } from './db/transact.ts'
import { AccessLog } from './logs/accessLog.ts'
import { forwardAuditJob, startAuditForwarding } from './logs/forwardAudit.ts'
import { purgeExpiredJob } from './auth/purge.ts'
import { Metrics } from './load/metrics.ts'
import type { MigrationFolder } from './db/migrate.ts'
import type { Module, Services } from './module.ts'
import { type DigestCursor, type DigestGateway, sendDigests } from './notifications/notify.ts'
import { Channels } from './notifications/channels.ts'
import { pushUrgentJob } from './notifications/urgent.ts'
import { sendUrgentSmsJob } from './notifications/urgentSms.ts'
import { Origin } from './runtime/origin.ts'
import { SmsOutbox } from './notifications/smsOutbox.ts'
import { createPerformer } from './operations/perform.ts'
import type { Projection } from './events/projections.ts'
import { runProjections } from './events/projectionRunner.ts'
import { Credentials } from './auth/credentials.ts'
import { addPartitionsJob } from './events/partitions.ts'
import { expireNotificationsJob } from './notifications/expiry.ts'
import { keyRotationJob } from './events/keyRotation.ts'
import { LowPriorityScheduler } from './load/lowPriority.ts'
import type { Secrets } from './runtime/secrets.ts'
import { Sessions } from './auth/sessions.ts'
import type { SmsGateway } from './notifications/sms.ts'
import { platformTables, type TableDefinition } from './db/tables.ts'
import type { Witness } from './audit/witnessClient.ts'
import { runWitnessWorker } from './audit/witnessWorker.ts'
import { backfillJob, type Backfill } from './events/backfills.ts'
import { createFileHoldsBackfill } from './files/holdBackfill.ts'
import { sweepUnheldFiles } from './files/holds.ts'
import { releaseApprovalFiles } from './approvals.ts'
import { buildIndexesJob } from './db/indexes.ts'

/** Dependencies of a gateway that stores its settings and log in the database. The pool bypasses row-level security. */
export type GatewayParts = Pick<Services, 'pool' | 'secrets' | 'metrics' | 'origin' | 'log' | 'smsUrl'>

/** The contact address given to push services while PUBLIC_URL is not set. */
const placeholderAddress = 'https://yigongli.invalid'

/** Short, because the primary can take the read. */
const standbyConnectMilliseconds = 500

export interface AppOptions {
  url: string
  /** The owner's URL of a read-only standby, for heavy reads. */
  standbyUrl?: string | undefined
  dataDir: string
  /** Default: files are stored under `dataDir`. */
  s3?: S3Settings | undefined
  /** An in-memory folder for data that must never be written to disk. */
  memoryDir: string
  secrets: Secrets
  /** The key file; reloaded when it changes. */
  keyFile?: string
  modules: readonly Module[]
  operations: readonly Operation[]
  /** Loads nodes; provided by the module that owns the hierarchy. */
  findNodes: FindNodes
  sms: SmsGateway | ((parts: GatewayParts) => SmsGateway)
  /** The operator's own gateway (`SMS_URL`). */
  smsUrl?: string | undefined
  /** Default: Web Push and `sms`, as each person has chosen. */
  digests?: DigestGateway | undefined
  /** The external audit witness. Without it the audit log is unprotected, and the auditor sees a warning. */
  witness?: Witness | undefined
  demo: boolean
  /** Default: the extranet. */
  zone?: Services['zone']
  publicUrl?: string | undefined
  exchangeFolders?: Services['exchangeFolders']
  /** Addresses of trusted reverse proxies. */
  proxies?: readonly string[]
  /** Scheme, host and port of each server that webhooks may go to. */
  webhookOrigins?: readonly string[]
  rtmp?: Services['rtmp']
  /** Bearer token for `/metrics`; without it the endpoint is disabled. */
  metricsToken?: string | undefined
  /** Default: the built-in engine on any free port. */
  video?: VideoSettings
  logLevel?: string
  /** Where the log goes; default: standard output. */
  logTo?: DestinationStream
  /** The receiver of a copy of the access log and the audit log. */
  syslog?: SyslogSettings | undefined
  hasOutdatedDatabase?: Services['hasOutdatedDatabase']
  checkAnswers?: boolean
  /** Size of the connection pool for authenticated requests. */
  poolSize?: number
  /** Size of the connection pool for public operations. */
  strangersPoolSize?: number
  /** Opens the pools to the primary database. Tests pass their own, to reuse connections. */
  openPool?: typeof openPool
}

export interface App {
  http: FastifyInstance
  /** @deprecated Use `http`. */
  app: FastifyInstance
  pool: Pool
  /** Bypasses row-level security; for projections, jobs and seeds. */
  jobsPool: Pool
  services: Services
  projections: readonly Projection[]
  jobs: readonly Job[]
  backfills: readonly Backfill[]
  log: Logger
  /** Lets background work yield to requests. */
  lowPriority: LowPriorityScheduler
  /** Starts projections and jobs in this process. @param onTime false: jobs run only when they are added */
  startWorker(onTime?: boolean): Promise<void>
  /** Serves only `/health`, `/ready` and `/metrics`, for a worker process. */
  serveMetrics(host: string, port: number): Promise<void>
  close(): Promise<void>
}

const modulesFolder = fileURLToPath(new URL('../modules', import.meta.url))

/** A module is in `server/modules/<group>/<name>`. One that was added before groups existed may be in `server/modules/<name>`. */
function getMigrationFolder(name: string): string {
  const folders = [...readdirSync(modulesFolder), ''].map((group) => join(modulesFolder, group, name, 'migrations'))
  const found = folders.find((folder) => existsSync(folder))
  if (found === undefined) throw new Error(`the module ${name} declares tables, but server/modules/*/${name}/migrations does not exist`)
  return found
}

/** The migrations of the modules that declare tables. @throws Error when such a module has no `migrations` folder */
export const migrationFolders = (modules: readonly Module[]): MigrationFolder[] =>
  modules.filter(({ tables }) => tables.length > 0).map(({ name, tables }) => ({ name, folder: getMigrationFolder(name), tables }))

/** Builds everything on a migrated database; nothing listens and nothing runs in the background yet. */
export async function createApp(options: AppOptions): Promise<App> {
  const { modules, openPool: open = openPool } = options
  const hooks = createHookRegistry(modules)
  const log = createLogger(options.logLevel ?? 'info', options.logTo)
  const accessLog = new AccessLog(join(options.dataDir, 'logs'), options.syslog, log)
  const pool = withHooks(open(options.url, 'app', options.poolSize ?? 16), hooks)
  const anonymousPool = withHooks(open(options.url, 'app', options.strangersPoolSize ?? 6), hooks)
  const jobsPool = withHooks(open(options.url, 'jobs', 10, 300_000), hooks)
  // Reserved for urgent jobs and text messages.
  const urgentPool = withHooks(open(options.url, 'jobs', 4, 60_000), hooks)
  const hierarchy = new CachedHierarchy(options.findNodes)
  const identity = new Identity(options.secrets, hierarchy)
  const sessions = new Sessions(pool, identity)
  const metrics = new Metrics(pool)
  const openStandby = (primary: Pool, role: 'app' | 'jobs', statementTimeout?: number) =>
    new StandbyReader(
      primary,
      options.standbyUrl === undefined
        ? undefined
        : withHooks(openPool(options.standbyUrl, role, primary.size, statementTimeout, standbyConnectMilliseconds), hooks),
      (server) => metrics.heavyRead(server),
    )
  const [webStandby, jobsStandby] = [openStandby(pool, 'app'), openStandby(jobsPool, 'jobs', 300_000)]
  const caches = new CacheInvalidation(openPubSub(options.url, 'cache'), (accountId) => {
    sessions.forget(accountId)
    if (accountId === undefined) hierarchy.forget()
  })
  const { perform, performTogether } = createPerformer(hierarchy, () => handlers, options.checkAnswers ?? false)
  const origin = (): string => new Origin(http, options.publicUrl).toString()
  const { secrets, smsUrl } = options
  const sms = typeof options.sms === 'function' ? options.sms({ pool: urgentPool, secrets, metrics, origin, log, smsUrl }) : options.sms
  const smsOutbox = new SmsOutbox(urgentPool, secrets, sms)
  const stopWatchingKeys = options.keyFile === undefined ? () => {} : options.secrets.follow(options.keyFile, log)
  const { witness } = options
  const audit = witness === undefined ? undefined : new AuditMonitor(jobsPool, witness, options.secrets, log)
  const pubsub = openPubSub(options.url, 'video')
  const sign = (text: string) => options.secrets.passing('video', text)
  const shared = options.s3 === undefined ? undefined : createSharedVideoState(jobsPool)
  const video = new Video({ folder: join(options.dataDir, 'video'), shared, sign, log, settings: options.video, intercom: pubsub })
  const projections = modules.flatMap((m) => m.projections ?? [])
  const channels = new Channels(secrets, sms, options.publicUrl ?? placeholderAddress)
  const bucket = options.s3 === undefined ? undefined : await openBucket(options.s3)
  const services: Services = {
    zone: options.zone ?? 'extranet',
    operations: options.operations,
    projectionNames: projections.map(({ name }) => name),
    identity,
    audit,
    perform,
    performTogether,
    secrets: options.secrets,
    files: new Files(join(options.dataDir, 'files'), options.secrets, jobsPool, bucket),
    video,
    metrics,
    hierarchy,
    hooks,
    outgoing: smsOutbox,
    smsUrl,
    circuitBreaker: new CircuitBreaker(),
    digests: options.digests ?? channels,
    proofs: new Credentials(options.secrets, options.demo),
    log,
    accessLog,
    tasks: (ctx) =>
      collectTasks(
        ctx,
        modules.flatMap((m) => m.tasks ?? []),
        { ...options, canSendSms: () => smsOutbox.canSend(ctx) },
      ),
    demo: options.demo,
    origin,
    rtmp: options.rtmp,
    webhookOrigins: options.webhookOrigins ?? [],
    memoryDir: options.memoryDir,
    exchangeFolders: options.exchangeFolders ?? {},
    dataDir: options.dataDir,
    keyFile: options.keyFile,
    hasOutdatedDatabase: options.hasOutdatedDatabase,
    pool,
    standby: { read: (work, how) => (how?.caller === undefined ? jobsStandby : webStandby).read(work, how) },
    forget: (accountId) => caches.invalidate(accountId),
  }
  channels.chat = modules.flatMap((m) => m.chatGateway?.(services) ?? [])[0]
  const ownHandlers = modules.flatMap((m) => m.handlers?.(services) ?? [])
  const handlers = modules.reduce((all, m) => m.adaptHandlers?.(all, services) ?? all, ownHandlers)
  const lowPriority = new LowPriorityScheduler()
  const http = buildHttp(
    {
      pool,
      strangersPool: anonymousPool,
      standby: webStandby,
      sessions,
      hierarchy,
      secrets: options.secrets,
      log,
      accessLog,
      metrics,
      lowPriority,
      publicUrl: options.publicUrl,
      proxies: options.proxies ?? [],
      checkAnswers: options.checkAnswers ?? false,
    },
    options.operations,
    handlers,
  )
  const jobs = [...platformJobs(options, services), smsOutbox.job, ...modules.flatMap((m) => m.jobs?.(services) ?? [])]
  const health = { pool, metrics, projections, metricsToken: options.metricsToken }
  addHealthRoutes(http, health)
  const appOrigin = new Origin(http, options.publicUrl)
  http.addHook('onListen', async () => video.serve(http.server, (from, host) => appOrigin.includes(from, host)))
  const running: { stop(): Promise<void> }[] = []
  const stopCallbacks = await Promise.all(modules.flatMap((m) => m.whileOpen?.(services) ?? []))
  http.addHook('onListen', async () => void stopCallbacks.push(...modules.flatMap((m) => m.whileServing?.(services) ?? [])))
  await caches.start()
  return {
    http,
    app: http,
    pool,
    jobsPool,
    services,
    projections,
    jobs,
    backfills: listBackfills(options),
    log,
    lowPriority,
    async startWorker(onTime = true) {
      if (options.syslog !== undefined) await transact(jobsPool, startAuditForwarding)
      running.push(runProjections(jobsPool, projections, log, metrics, lowPriority))
      running.push(await runJobs(options.url, jobsPool, onTime ? jobs : jobs.map(({ cron: _cron, ...job }) => job), log, { urgentPool }))
      // Stopped last, so that it uploads the final audit rows of projections and jobs.
      if (witness !== undefined) running.push(runWitnessWorker(jobsPool, witness, log, metrics))
    },
    async serveMetrics(host, port) {
      const server = fastify({ forceCloseConnections: true })
      addHealthRoutes(server, health)
      await server.listen({ host, port })
      running.push({ stop: () => server.close() })
    },
    async close() {
      stopWatchingKeys()
      // Stopped first, so that modules still receive the events of participants leaving.
      await video.stop()
      for (const stop of stopCallbacks) stop()
      await http.close()
      for (const part of running) await part.stop()
      bucket?.close()
      await Promise.all([
        accessLog.flush(),
        pool.end(),
        anonymousPool.end(),
        jobsPool.end(),
        urgentPool.end(),
        pubsub.close(),
        caches.close(),
        webStandby.close(),
        jobsStandby.close(),
      ])
    },
  }
}

const listTables = ({ modules }: AppOptions): TableDefinition[] => [...platformTables, ...modules.flatMap((module) => module.tables)]

const listBackfills = (options: AppOptions): Backfill[] => [
  createFileHoldsBackfill(options.secrets, listTables(options)),
  ...options.modules.flatMap(({ backfills = [] }) => backfills),
]

function platformJobs(options: AppOptions, { audit, files, digests, outgoing, log }: Services): Job[] {
  const digestCursor: DigestCursor = {}
  const [{ secrets, url }, tables] = [options, listTables(options)]
  return [
    addPartitionsJob,
    expireNotificationsJob,
    purgeExpiredJob,
    pushUrgentJob(digests),
    sendUrgentSmsJob({ secrets, outgoing }),
    keyRotationJob(secrets, tables),
    backfillJob(listBackfills(options)),
    buildIndexesJob(url, tables),
    forwardAuditJob(options.syslog, log),
    // 03:20 in Asia/Shanghai. It takes minutes, so the job only starts it.
    { name: 'platform.verifyAudit', cron: '20 19 * * *', steps: async () => audit?.verify('nightly') },
    // 08:05, 12:05 and 18:05 in Asia/Shanghai: one digest a day, at the first of them that finds something new.
    {
      name: 'platform.sendDigests',
      cron: '5 0,4,10 * * *',
      steps: async (within) => ((await sendDigests(within, digests, digestCursor)) > 0 ? 'again' : undefined),
    },
    encryptFilesJob(files),
    {
      name: 'platform.sweepFiles',
      cron: '40 19 * * *',
      slow: true,
      async steps(within) {
        await within(releaseApprovalFiles)
        while (await within(sweepUnheldFiles));
        await files.sweep(within)
      },
    },
    {
      name: 'platform.forgetOld',
      cron: '30 19 * * *',
      async work(ctx) {
        await ctx.query(sql`delete from platform.attempt where window_start < platform.now() - interval '1 day'`)
        await ctx.query(sql`delete from platform.idempotent_request where expires_at < platform.now()`)
        await ctx.query(sql`delete from platform.daily_quota where day < platform.today()`)
        await ctx.query(sql`delete from platform.one_time_code where expires_at < platform.now() - interval '1 day'`)
        await ctx.query(sql`delete from platform.job_failure where failed_at < platform.now() - interval '7 days'`)
      },
    },
  ]
}
