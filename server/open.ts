/** Puts the house together from the configuration: modules, contract, gateways. The server, the commands and the benchmarks open it here. */
import { readOpenapi } from '#contract/openapi'
import { findPlaces } from '#agencies'
import {
  migrate,
  migrationFolders,
  addDocs,
  Channels,
  type Config,
  type House,
  keyFileOf,
  openHouse,
  outsideTransactions,
  readSecrets,
  type SmsGateway,
  Witness,
  type WitnessPlace,
} from '#platform'
import { isDemo } from './demo.ts'
import { partsOf } from './parts.ts'
import { mustBeOfZone } from './zone.ts'

/** Hands messages to the operator's gateway: `POST {phone, text}` to `SMS_URL`. */
const gatewayAt = (url: string): SmsGateway => ({
  async send(phone, text) {
    outsideTransactions('a text message')
    const answer = await fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ phone, text }),
      signal: AbortSignal.timeout(5000),
    })
    if (!answer.ok) throw new Error(`the SMS gateway answered ${answer.status}`)
  },
})

/** The demo shows the code and the reminders on its pages instead; the intranet has passwords and an inbox. */
const sendsNothing: SmsGateway = { send: () => Promise.resolve() }

/** People sign in by password or activation code until a gateway is set. */
const notConfigured: SmsGateway = { ...sendsNothing, isConfigured: () => Promise.resolve(false) }

/** What a real platform cannot do without, whatever NODE_ENV says. @throws Error naming what is missing */
function gatewayOf({ smsUrl, keyFile, zone }: Config, demo: boolean): SmsGateway {
  if (demo) return sendsNothing
  if (keyFile === undefined) {
    throw new Error(
      '正式平台需要 KEY_FILE（密钥文件，可用 npm run keys 生成） / a real platform needs KEY_FILE; npm run keys makes one. For a demo, set DEMO=1 on an empty database',
    )
  }
  if (zone === 'intranet') return sendsNothing
  return smsUrl === undefined ? notConfigured : gatewayAt(smsUrl)
}

/** What push services are told to ask at while PUBLIC_URL is not set. */
const nobodysAddress = 'https://yigongli.invalid'

/**
 * Opens the house on a database; nothing listens yet.
 * @param witness where the one that was started beside it answers; default: the one the configuration names
 * @throws Error with a sentence on what to do
 */
export async function openYigongli(config: Config, url: string, witness?: () => WitnessPlace | undefined): Promise<House> {
  const { modules, operations } = await partsOf(config.zone)
  await mustBeOfZone(url, config.zone)
  await migrate(url, migrationFolders(modules))
  const demo = await isDemo(url, config)
  const sms = gatewayOf(config, demo)
  const secrets = readSecrets(config.keyFile, config.dataDir)
  const place = witness ?? (config.witness === undefined ? undefined : () => config.witness)
  const house = await openHouse({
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
    digests: new Channels(secrets, sms, config.publicUrl ?? nobodysAddress),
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
  if (config.zone === 'extranet') addDocs(house.app, readOpenapi())
  return house
}
