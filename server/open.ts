/** Puts the house together from the configuration: modules, contract, gateways. The server, the commands and the benchmarks open it here. */
import { readOpenapi } from '#contract/openapi'
import { findPlaces } from '#modules/directory/agencies'
import {
  migrate,
  migrationFolders,
  addDocs,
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
import { assertKeysMatch } from './checkKeys.ts'
import { isDemo } from './demo.ts'
import { loadZone } from './zoneModules.ts'
import { assertZone } from './zone.ts'

/** The demo shows the code and the reminders on its pages instead; the intranet has passwords and an inbox. */
const sendsNothing: SmsGateway = { send: () => Promise.resolve() }

/** What a real platform cannot do without, whatever NODE_ENV says. @throws Error naming what is missing */
function gatewayOf({ keyFile, zone }: Config, demo: boolean): AppOptions['sms'] {
  if (demo) return sendsNothing
  if (keyFile === undefined) {
    throw new Error(
      '正式平台需要 KEY_FILE（密钥文件）：已有数据的请从备份恢复，新安装请运行 npm run setup / a real platform needs KEY_FILE: restore it from the backup, or run npm run setup for a new installation. For a demo, set DEMO=1 on an empty database',
    )
  }
  return zone === 'intranet' ? sendsNothing : createSmsGateway
}

/**
 * Opens the house on a database; nothing listens yet.
 * @param witness where the one that was started beside it answers; default: the one the configuration names
 * @throws Error with a sentence on what to do
 */
export async function openYigongli(config: Config, url: string, witness?: () => WitnessEndpoint | undefined): Promise<App> {
  const { modules, operations } = await loadZone(config.zone)
  await assertZone(url, config.zone)
  await migrate(url, migrationFolders(modules))
  const demo = await isDemo(url, config)
  const sms = gatewayOf(config, demo)
  const secrets = readSecrets(config.keyFile, config.dataDir)
  if (!demo) await assertKeysMatch(url, secrets, keyFileOf(config.keyFile, config.dataDir))
  const place = witness ?? (config.witness === undefined ? undefined : () => config.witness)
  const app = await createApp({
    zone: config.zone,
    url,
    dataDir: config.dataDir,
    memoryDir: config.memoryDir,
    secrets,
    keyFile: keyFileOf(config.keyFile, config.dataDir),
    modules,
    operations,
    findNodes: findPlaces,
    sms,
    smsUrl: config.smsUrl,
    witness: place === undefined ? undefined : new Witness(place, secrets),
    demo,
    publicUrl: config.publicUrl,
    proxies: config.proxies,
    webhookOrigins: config.webhookOrigins,
    exchangeFolders: config.exchangeFolders,
    metricsToken: config.metricsToken,
    video: config.video,
    logLevel: config.logLevel,
  })
  if (config.zone === 'extranet') addDocs(app.http, readOpenapi())
  return app
}
