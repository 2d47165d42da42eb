/** Creates the app from the configuration: modules, contract and gateways. Used by the server, the CLI commands and the benchmarks. */
import { readOpenapi } from '#contract/openapi'
import { findPlaces } from '#modules/directory/agencies'
import {
  migrate,
  migrationFolders,
  addDocs,
  assertSessionPooling,
  loginUrl,
  UnsupportedPoolerError,
  type Config,
  type App,
  type AppOptions,
  keyFileOf,
  createApp,
  readSecrets,
  type SmsGateway,
  Witness,
  type WitnessEndpoint,
} from '#platform'
import { createSmsGateway } from '#modules/administration/sms'
import { checkBucketAtStart } from './checkFiles.ts'
import { assertKeysMatch } from './checkKeys.ts'
import { isDemo } from './demo.ts'
import { loadZone } from './zoneModules.ts'
import { hasOutdatedOpenSsl } from './postgres/installation.ts'
import { assertZone } from './zone.ts'

/** For the demo, which shows codes and reminders on its pages, and for the intranet, which uses passwords and the inbox. */
const noopSmsGateway: SmsGateway = { send: () => Promise.resolve() }

/**
 * Selects the SMS gateway.
 * @throws Error if a real platform has no key file, regardless of NODE_ENV
 */
function gatewayOf({ keyFile, zone }: Config, demo: boolean): AppOptions['sms'] {
  if (demo) return noopSmsGateway
  if (keyFile === undefined) {
    throw new Error(
      '正式平台需要 KEY_FILE（密钥文件）：已有数据的请从备份恢复，新安装请运行 npm run setup / a real platform needs KEY_FILE: restore it from the backup, or run npm run setup for a new installation. For a demo, set DEMO=1 on an empty database',
    )
  }
  return zone === 'intranet' ? noopSmsGateway : createSmsGateway
}

/** A standby that is down only causes a warning, because the primary takes its reads. */
async function checkStandby(url: string): Promise<void> {
  await assertSessionPooling(loginUrl(url, 'app'), 'STANDBY_DATABASE_URL').catch((error: Error) => {
    if (error instanceof UnsupportedPoolerError) throw error
    console.error(`! 备库暂不可用，请检查 STANDBY_DATABASE_URL / the standby is unavailable; check STANDBY_DATABASE_URL: ${error.message}`)
  })
}

/**
 * Migrates the database and creates the app, without listening yet.
 * @param witness returns the endpoint of a locally started audit witness; defaults to the configured one
 * @param isMigrated skips the migration and its checks, for a copy of a database that this code has just migrated
 * @param log replaces the configured log level and the standard output
 * @throws Error with the remedy
 */
export async function openYigongli(
  config: Config,
  url: string,
  witness?: () => WitnessEndpoint | undefined,
  { isMigrated = false, log }: { isMigrated?: boolean; log?: Pick<AppOptions, 'logLevel' | 'logTo'> } = {},
): Promise<App> {
  await checkBucketAtStart(config.s3)
  const { modules, operations } = await loadZone(config.zone)
  // Checked first, because a shared session would keep the migration lock.
  if (config.databaseUrl !== undefined) await assertSessionPooling(url)
  await assertZone(url, config.zone)
  if (!isMigrated) await migrate(url, migrationFolders(modules))
  // A pooler can have a mode for each login, and these two may not exist before the migration.
  if (config.databaseUrl !== undefined) for (const role of ['app', 'jobs'] as const) await assertSessionPooling(loginUrl(url, role))
  if (config.standbyUrl !== undefined) await checkStandby(config.standbyUrl)
  const demo = await isDemo(url, config)
  const sms = gatewayOf(config, demo)
  const secrets = readSecrets(config.keyFile, config.dataDir)
  await assertKeysMatch(url, secrets, keyFileOf(config.keyFile, config.dataDir))
  const witnessEndpoint = witness ?? (config.witness === undefined ? undefined : () => config.witness)
  const app = await createApp({
    zone: config.zone,
    url,
    standbyUrl: config.standbyUrl,
    dataDir: config.dataDir,
    s3: config.s3,
    memoryDir: config.memoryDir,
    secrets,
    keyFile: keyFileOf(config.keyFile, config.dataDir),
    modules,
    operations,
    findNodes: findPlaces,
    sms,
    smsUrl: config.smsUrl,
    witness: witnessEndpoint === undefined ? undefined : new Witness(witnessEndpoint, secrets),
    demo,
    publicUrl: config.publicUrl,
    proxies: config.proxies,
    webhookOrigins: config.webhookOrigins,
    exchangeFolders: config.exchangeFolders,
    metricsToken: config.metricsToken,
    video: config.video,
    rtmp: config.rtmp,
    logLevel: config.logLevel,
    ...log,
    syslog: config.syslog,
    hasOutdatedDatabase: config.databaseUrl === undefined ? hasOutdatedOpenSsl : undefined,
  })
  if (config.zone === 'extranet') addDocs(app.http, readOpenapi())
  return app
}
