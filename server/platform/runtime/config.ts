/** Configuration: read from the environment, validated at start, with a message for each error. */
import { existsSync, readFileSync } from 'node:fs'
import { isIP } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { z } from 'zod'
import { assertRestoreFinished } from './restoreMarker.ts'
import type { VideoSettings } from '#video'

const FixedPort = z
  .string()
  .refine((text) => /^[1-9]\d{0,4}$/.test(text) && Number(text) <= 65535, 'must be a number from 1 to 65535')
  .transform(Number)

const DatabaseUrl = z.string().regex(/^postgres(ql)?:\/\//, 'must begin with postgres://')

const Environment = z.object({
  ZONE: z.enum(['extranet', 'intranet'], 'must be extranet or intranet').default('extranet'),
  PORT: z
    .string()
    .regex(/^\d{1,5}$/, 'must be a number from 0 to 65535')
    .transform(Number)
    .pipe(z.number().max(65535, 'must be a number from 0 to 65535'))
    .optional(),
  HOST: z
    .string()
    .regex(/^[^[\]\s/]+$/, 'must be a host name or an address without brackets, such as 127.0.0.1 or ::1')
    .default('127.0.0.1'),
  MEMORY_DIR: z.string().min(1).optional(),
  DATABASE_URL: DatabaseUrl.optional(),
  STANDBY_DATABASE_URL: DatabaseUrl.optional(),
  ROLE: z.enum(['web', 'worker', 'all']).default('all'),
  DEMO: z.enum(['0', '1']).optional(),
  PUBLIC_URL: z
    .url({ protocol: /^https?$/, abort: true, error: 'must be an address such as https://yigongli.example' })
    .refine((url) => new URL(url).pathname === '/' && new URL(url).search === '', 'must be scheme and host only, without a path')
    .transform((url) => new URL(url).origin)
    .optional(),
  TRUSTED_PROXIES: z
    .string()
    .transform((text) => text.split(',').map((part) => part.trim()))
    .refine(
      (parts) => parts.every((part) => isIP(part.split('/', 1)[0] ?? '') !== 0),
      'must be addresses or networks such as 127.0.0.1,10.0.0.0/8',
    )
    .default([]),
  METRICS_TOKEN: z.string().min(16, 'must have at least 16 characters').optional(),
  WORKER_METRICS_PORT: FixedPort.optional(),
  SMS_URL: z.url().optional(),
  WEBHOOK_ORIGINS: z
    .string()
    .transform((text) => text.split(',').map((part) => part.trim()))
    .refine(
      (parts) => parts.every((part) => /^https?:\/\/[^/?#@*]+\/?$/.test(part) && URL.canParse(part)),
      'must be schemes and hosts without a path, such as https://a.example,http://10.1.2.3:8080',
    )
    .transform((parts) => parts.map((part) => new URL(part).origin))
    .default([]),
  WITNESS_URL: z
    .url({ protocol: /^https?$/, error: 'must be an address such as https://witness.example' })
    .transform((url) => url.replace(/\/$/, ''))
    .optional(),
  WITNESS_KEY: z
    .string()
    .regex(/^[A-Za-z0-9+/]{59}=$/, 'must be the key that npm run witness prints')
    .optional(),
  VIDEO_PORT: FixedPort.optional(),
  VIDEO_ADDRESS: z
    .string()
    .refine((text) => isIP(text) !== 0, 'must be an address such as 203.0.113.7')
    .optional(),
  JANUS_URL: z.url({ protocol: /^wss?$/, error: 'must be an address such as ws://127.0.0.1:8188' }).optional(),
  JANUS_SECRET: z.string().min(16, 'must have at least 16 characters').optional(),
  TURN_URLS: z
    .string()
    .transform((text) => text.split(',').map((part) => part.trim()))
    .refine(
      (parts) => parts.every((part) => /^turns?:[\w.[\]:-]+(\?transport=(udp|tcp))?$/.test(part)),
      'must be addresses such as turn:turn.example:3478,turns:turn.example:443?transport=tcp',
    )
    .optional(),
  TURN_SECRET: z.string().min(16, 'must have at least 16 characters').optional(),
  RTMP_PORT: FixedPort.optional(),
  RTMP_PUBLIC_PORT: FixedPort.optional(),
  EXCHANGE_IN: z.string().min(1).optional(),
  EXCHANGE_OUT: z.string().min(1).optional(),
  S3_ENDPOINT: z
    .url({ protocol: /^https?$/, abort: true, error: 'must be an address such as https://s3.example:8333' })
    .refine((url) => new URL(url).href === `${new URL(url).origin}/`, 'must be scheme, host and port only; name the bucket in S3_BUCKET')
    .transform((url) => new URL(url).origin)
    .optional(),
  S3_BUCKET: z
    .string()
    .regex(/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/, 'must be a bucket name of 3 to 63 lower-case letters, digits, dots and hyphens')
    .optional(),
  S3_REGION: z
    .string()
    .regex(/^[a-z0-9]+(-[a-z0-9]+)*$/i, 'must be a region such as us-east-1 or cn-hangzhou')
    .optional(),
  S3_ACCESS_KEY_ID: z
    .string()
    .regex(/^[!-~]+$/, 'must be ASCII without spaces')
    .optional(),
  S3_SECRET_ACCESS_KEY: z.string().optional(),
  S3_PATH_STYLE: z.enum(['0', '1'], 'must be 0 or 1').optional(),
  S3_CNAME: z.enum(['0', '1'], 'must be 0 or 1; the domain itself goes into S3_ENDPOINT').optional(),
  S3_PREFIX: z
    .string()
    .regex(/^[\w-]+(\/[\w-]+)*\/?$/, 'must be a folder name such as yigongli/extranet')
    .transform((prefix) => prefix.replace(/\/?$/, '/'))
    .optional(),
  SYSLOG_URL: z
    .string()
    .refine(
      (url) => /^(udp|tcp|tls):\/\/([\w.-]+|\[[\da-fA-F:]+\])(:[1-9]\d*)?\/?$/.test(url) && URL.canParse(url),
      'must be udp://, tcp:// or tls:// with a host and an optional port, such as tls://logs.example:6514',
    )
    .optional(),
  SYSLOG_CA_FILE: z.string().optional(),
  WEB_DIST: z.string().min(1).optional(),
  LOG_LEVEL: z.enum(['fatal', 'error', 'warn', 'info', 'debug', 'silent']).optional(),
  // A misspelled value must not disable the production safeguards.
  NODE_ENV: z.enum(['production', 'staging', 'development', 'test'], 'must be production, staging, development or test').optional(),
  CLOCK: z
    .string()
    .refine(
      (text) => /^\+\d+$/.test(text) || !Number.isNaN(Date.parse(text)),
      'must be a moment such as 2028-02-29T23:50:00+08:00, or +seconds',
    )
    .optional(),
})

export interface S3Settings {
  /** Scheme, host and port; without the bucket, unless `isCname`. */
  endpoint: string
  bucket: string
  region: string
  accessKeyId: string
  secretAccessKey: string
  /** Whether the bucket is named in the path, and not in the host name. */
  isPathStyle: boolean
  /** Whether `endpoint` is the bucket's own domain, so that requests do not name the bucket. */
  isCname?: boolean
  /** Put before every key. Empty, or ends with `/`. */
  prefix: string
}

/** @returns undefined if no S3 variable is set @throws Error if only some are, or two contradict each other */
function readS3Settings(
  e: Partial<Pick<z.output<typeof Environment>, keyof z.output<typeof Environment> & `S3_${string}`>>,
): S3Settings | undefined {
  const required = ['S3_ENDPOINT', 'S3_BUCKET', 'S3_REGION', 'S3_ACCESS_KEY_ID', 'S3_SECRET_ACCESS_KEY'] as const
  const missing = required.filter((name) => e[name] === undefined)
  if (missing.length === required.length && (e.S3_PATH_STYLE ?? e.S3_CNAME ?? e.S3_PREFIX) === undefined) return undefined
  if (missing.length > 0) throw new Error(`使用对象存储还须设置 / to store files in S3, also set: ${missing.join(', ')}`)
  const [endpoint = '', bucket = '', region = '', accessKeyId = '', secretAccessKey = ''] = required.map((name) => e[name])
  const [isPathStyle, isCname] = [e.S3_PATH_STYLE === '1', e.S3_CNAME === '1']
  if (isPathStyle && isCname)
    throw new Error('S3_CNAME=1 与 S3_PATH_STYLE=1 不能同时设置 / S3_CNAME=1 cannot be combined with S3_PATH_STYLE=1')
  return { endpoint, bucket, region, accessKeyId, secretAccessKey, isPathStyle, isCname, prefix: e.S3_PREFIX ?? '' }
}

export interface SyslogSettings {
  protocol: 'udp' | 'tcp' | 'tls'
  host: string
  port: number
  /** The certificates to trust, as PEM. Undefined: Node's own list. */
  ca: string | undefined
}

function readSyslogCertificates(path: string): string {
  try {
    const pem = readFileSync(path, 'utf8')
    if (pem.includes('BEGIN CERTIFICATE')) return pem
  } catch {
    // Reported below.
  }
  throw new Error('SYSLOG_CA_FILE 须为可读取的 PEM 证书文件 / SYSLOG_CA_FILE must be a readable certificate file in PEM format')
}

/** @throws Error if the certificate file is unreadable, or given without TLS */
function readSyslogSettings(address: string | undefined, caFile: string | undefined): SyslogSettings | undefined {
  if (caFile !== undefined && address?.startsWith('tls:') !== true)
    throw new Error('SYSLOG_CA_FILE 须与 tls:// 开头的 SYSLOG_URL 一起设置 / SYSLOG_CA_FILE needs a SYSLOG_URL that begins with tls://')
  if (address === undefined) return undefined
  const url = new URL(address)
  const protocol = url.protocol.slice(0, -1) as SyslogSettings['protocol']
  return {
    protocol,
    host: url.hostname.replaceAll(/[[\]]/g, ''),
    port: Number(url.port) || (protocol === 'tls' ? 6514 : 514),
    ca: caFile === undefined ? undefined : readSyslogCertificates(caFile),
  }
}

export interface Config {
  /** Which of the two networks this is. */
  zone: 'extranet' | 'intranet'
  port: number
  host: string
  dataDir: string
  /** The bucket for all files. Undefined: they are stored under `dataDir`. */
  s3: S3Settings | undefined
  /** An in-memory folder for data that must never be written to disk; the temporary folder on systems that have none. */
  memoryDir: string
  /** Undefined: PostgreSQL is started under `dataDir`. */
  databaseUrl: string | undefined
  /** A read-only standby of the same database, for heavy reads. */
  standbyUrl: string | undefined
  role: 'web' | 'worker' | 'all'
  /** Whether `DEMO` turns the demo on or off. The database's content takes precedence (server/demo.ts). */
  demo: boolean | undefined
  keyFile: string | undefined
  /** The origin people use; unsafe requests from another are refused. Undefined: this machine only. */
  publicUrl: string | undefined
  /** Reverse proxies whose forwarded client address is trusted. */
  proxies: readonly string[]
  /** Bearer token for `/metrics`; undefined disables the endpoint. */
  metricsToken: string | undefined
  /** Where a process with `ROLE=worker` serves its health and metrics; undefined: nowhere. */
  workerMetricsPort: number | undefined
  /** The operator's own SMS gateway; used while no provider is set on the console. */
  smsUrl: string | undefined
  /** Scheme, host and port of each server that webhooks may go to. */
  webhookOrigins: readonly string[]
  /** URL and public key of the audit witness; undefined: a local witness is started with the platform. */
  witness: { url: string; publicKey: string } | undefined
  /** The video engine, and how browsers reach it. */
  video: VideoSettings
  /** Where to listen for RTMP encoders; undefined: nowhere. `publicPort` is that of a proxy in front. */
  rtmp: { host: string; port: number; publicPort?: number | undefined } | undefined
  /** Folders for packages that arrive automatically from the other zone, and for packages sent to it. */
  exchangeFolders: { inward?: string | undefined; outward?: string | undefined }
  /** Folder of prebuilt front ends; undefined: they are built at start-up. */
  webDist: string | undefined
  logLevel: string
  /** Whether the server prints progress, warnings and errors as text instead of the JSON log: in the demo and in development. */
  hasReadableLog?: boolean
  /** The receiver of a copy of the access log. */
  syslog?: SyslogSettings | undefined
  /** Overrides the app's time (clock.ts) for tests and demos; rejected in production. */
  clock: string | undefined
  production: boolean
}

const isLocal = (host: string): boolean => ['localhost', '::1'].includes(host) || host.startsWith('127.')

/** Each zone has a folder of its own, so that both can be tried on one machine. */
export const dataDirOf = ({ DATA_DIR, ZONE }: Record<string, string | undefined>): string =>
  DATA_DIR || (ZONE === 'intranet' ? '.data-intranet' : '.data')

/** Where `npm run setup` creates the key file unless KEY_FILE names a path. */
export const defaultKeyFile = (dataDir: string): string => join(dataDir, 'production-keys.json')

/** The key file of a real installation: KEY_FILE, or the default one if it exists. Undefined means development keys. */
export function findKeyFile(environment: Record<string, string | undefined>): string | undefined {
  const created = defaultKeyFile(dataDirOf(environment))
  return environment['KEY_FILE'] || (existsSync(created) ? created : undefined)
}

/** Settings that make the platform send phone numbers, records or audio to other machines. */
const outboundSettings = ['SMS_URL', 'WEBHOOK_ORIGINS', 'JANUS_URL', 'TURN_URLS'] as const

/**
 * Reads the configuration.
 * @param isRestoring true for the restore itself
 * @throws Error naming each variable that is wrong and what it must be, or if a restore into the data folder is unfinished
 */
export function readConfig(environment: Record<string, string | undefined>, { isRestoring = false } = {}): Config {
  // Checked first, because an unfinished restore also lacks its key file, and the advice to run setup would be wrong.
  if (!isRestoring) assertRestoreFinished(dataDirOf(environment))
  // An empty variable counts as unset: `PORT= npm start`.
  const variables = Object.fromEntries(Object.entries(environment).filter(([, value]) => value !== ''))
  const parsed = Environment.safeParse(variables)
  if (!parsed.success) {
    const problems = parsed.error.issues.map((issue) => `  ${issue.path.join('.')}: ${issue.message}`)
    throw new Error(`配置有误，请改正以下环境变量 / please correct these environment variables:\n${problems.join('\n')}`)
  }
  const e = { ...parsed.data, PORT: parsed.data.PORT ?? (parsed.data.ZONE === 'intranet' ? 8081 : 8080) }
  const outboundSetting = outboundSettings.find((name) => name in variables)
  if (e.ZONE === 'intranet' && outboundSetting !== undefined)
    throw new Error(`内网不向外发送任何内容，请去掉 ${outboundSetting} / the intranet sends nothing anywhere: remove ${outboundSetting}`)
  const production = e.NODE_ENV === 'production'
  const keyFile = findKeyFile(variables)
  if (production && keyFile === undefined) {
    throw new Error(
      `NODE_ENV=production 需要密钥文件，${dataDirOf(variables)} 中没有。已有数据的请检查 DATA_DIR 或用 KEY_FILE 指明；新安装请运行 npm run setup\n` +
        `production needs a key file, and ${dataDirOf(variables)} has none. With existing data, check DATA_DIR or name it with KEY_FILE; for a new installation, run npm run setup`,
    )
  }
  if (!isLocal(e.HOST) && e.PUBLIC_URL === undefined) {
    throw new Error(
      `HOST=${e.HOST} 允许其他设备访问，请通过 PUBLIC_URL 设置访问地址，例如 http://192.168.1.5:${e.PORT}\n` +
        `HOST=${e.HOST} opens the platform to other machines: name the address people use with PUBLIC_URL, for example http://192.168.1.5:${e.PORT}`,
    )
  }
  if (e.STANDBY_DATABASE_URL !== undefined && e.DATABASE_URL === undefined)
    throw new Error('STANDBY_DATABASE_URL 须与 DATABASE_URL 一起设置 / STANDBY_DATABASE_URL needs DATABASE_URL')
  if (production && e.CLOCK !== undefined)
    throw new Error('NODE_ENV=production 不能用 CLOCK / production shows the real time: remove CLOCK')
  if ((e.WITNESS_URL === undefined) !== (e.WITNESS_KEY === undefined)) {
    throw new Error('WITNESS_URL 和 WITNESS_KEY 须同时设置 / WITNESS_URL and WITNESS_KEY must be set together; npm run witness prints both')
  }
  for (const [one, other] of [
    ['JANUS_URL', 'JANUS_SECRET'],
    ['TURN_URLS', 'TURN_SECRET'],
  ] as const) {
    if ((e[one] === undefined) !== (e[other] === undefined))
      throw new Error(`${one} 和 ${other} 须同时设置 / ${one} and ${other} must be set together`)
  }
  return {
    zone: e.ZONE,
    port: e.PORT,
    host: e.HOST,
    dataDir: dataDirOf(variables),
    s3: readS3Settings(e),
    memoryDir: e.MEMORY_DIR ?? (existsSync('/dev/shm') ? '/dev/shm' : tmpdir()),
    databaseUrl: e.DATABASE_URL,
    standbyUrl: e.STANDBY_DATABASE_URL,
    role: e.ROLE,
    demo: e.DEMO === undefined ? undefined : e.DEMO === '1',
    keyFile,
    publicUrl: e.PUBLIC_URL,
    proxies: e.TRUSTED_PROXIES,
    metricsToken: e.METRICS_TOKEN,
    workerMetricsPort: e.WORKER_METRICS_PORT,
    smsUrl: e.SMS_URL,
    webhookOrigins: e.WEBHOOK_ORIGINS,
    witness: e.WITNESS_URL === undefined || e.WITNESS_KEY === undefined ? undefined : { url: e.WITNESS_URL, publicKey: e.WITNESS_KEY },
    video: {
      port: e.VIDEO_PORT,
      address: e.VIDEO_ADDRESS,
      janus: e.JANUS_URL === undefined || e.JANUS_SECRET === undefined ? undefined : { url: e.JANUS_URL, secret: e.JANUS_SECRET },
      relay: e.TURN_URLS === undefined || e.TURN_SECRET === undefined ? undefined : { urls: e.TURN_URLS, secret: e.TURN_SECRET },
    },
    rtmp: e.RTMP_PORT === undefined ? undefined : { host: e.HOST, port: e.RTMP_PORT, publicPort: e.RTMP_PUBLIC_PORT },
    exchangeFolders: { inward: e.EXCHANGE_IN, outward: e.EXCHANGE_OUT },
    webDist: e.WEB_DIST,
    logLevel: e.LOG_LEVEL ?? 'info',
    // A real platform has a key file, and may have programs that read its log, even without NODE_ENV.
    hasReadableLog: e.LOG_LEVEL === undefined && (keyFile === undefined || e.NODE_ENV === 'development'),
    syslog: readSyslogSettings(e.SYSLOG_URL, e.SYSLOG_CA_FILE),
    clock: e.CLOCK,
    production,
  }
}
