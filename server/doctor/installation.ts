/** The doctor's checks that depend on the settings: storage, database, keys, syslog, witness, sandbox and outside programs. */
import {
  assertSessionPooling,
  checkDatabase,
  type Config,
  hasTable,
  keyFileOf,
  migrationFolders,
  readConfig,
  readSecrets,
  sendToSyslog,
  Witness,
} from '#platform'
import { assertBucketWritable, assertFilesPresent } from '../checkFiles.ts'
import { assertKeysMatch } from '../checkKeys.ts'
import { isDemo } from '../demo.ts'
import { useExistingDatabase, withConnection } from '../postgres.ts'
import { hasOutdatedOpenSsl } from '../postgres/installation.ts'
import { assertZone, findZone } from '../zone.ts'
import { loadZone } from '../zoneModules.ts'
import { tryFfmpeg } from './ffmpeg.ts'
import { tryLibreOffice } from './libreOffice.ts'
import { tryVideoLibrary } from './nativeLibraries.ts'
import { check } from './report.ts'
import { trySandbox } from './sandbox.ts'
import { assertDataFolder, assertTemporaryFolder } from './storage.ts'

async function assertSyslogReachable(syslog: NonNullable<Config['syslog']>): Promise<void> {
  await sendToSyslog(syslog, [{ time: new Date().toISOString(), text: 'doctor' }], 'test').catch((cause: Error) => {
    const reason = cause.name === 'AbortError' ? '无响应 / no response' : cause.message
    throw new Error(
      `${reason}\n请核对 SYSLOG_URL 的协议、地址、端口，以及 SYSLOG_CA_FILE；不支持客户端证书 / check the protocol, host and port in SYSLOG_URL, and SYSLOG_CA_FILE; client certificates are not supported`,
      { cause },
    )
  })
}

async function checkStoredData(config: Config): Promise<void> {
  const folders = migrationFolders((await loadZone(config.zone)).modules)
  const keyFile = keyFileOf(config.keyFile, config.dataDir)
  const database = await useExistingDatabase(config)
  const { url } = database
  await withConnection(url, async (client) => {
    if (!(await hasTable(client, 'platform.account')))
      throw new Error('数据库是空的，请运行 / the database is empty; run npm run setup / npm run restore')
    await assertSessionPooling(url)
    const pending = await check('版本、角色和策略 / version, roles and policies', async () => {
      if ((await findZone(client)) !== undefined) await assertZone(url, config.zone)
      return checkDatabase(client, url, folders)
    })
    if (pending === 0) await check('演示或正式模式 / demo or real mode', () => isDemo(url, config))
    else if (pending !== undefined)
      console.log(
        `  下次启动将执行 ${pending} 个迁移，届时才检查角色和策略，请先备份 / the next start applies ${pending} migrations, and only then checks roles and policies; back up first`,
      )
    await check('密钥 / keys', () => assertKeysMatch(url, readSecrets(keyFile, config.dataDir), keyFile))
    await check('已上传的文件（抽查；备份时逐个校验） / stored files (a sample is present; a backup verifies each)', () =>
      assertFilesPresent(url, config.dataDir, config.s3),
    )
  }).finally(() => database.stop())
}

/** Settings that are valid, but probably not what a production server needs. */
function printWarnings({ publicUrl, proxies, host }: Config): void {
  if (process.env['NODE_ENV'] === 'production' && (publicUrl === undefined || publicUrl.endsWith('.example')))
    console.log(
      '  PUBLIC_URL 未设置或仍为示例，请设为用户访问的地址 / PUBLIC_URL is unset or an example; set PUBLIC_URL to the address that users open',
    )
  if (publicUrl?.startsWith('https:') === true && proxies.length === 0)
    console.log(
      '  请将 TRUSTED_PROXIES 设为反向代理的地址，否则所有用户共用一个限流额度 / set TRUSTED_PROXIES to the proxy’s address, or all users share one rate limit',
    )
  // A proxy reaches a loopback address from an address of the same family.
  else if (
    (host === '::1' || host.startsWith('127.')) &&
    proxies.length > 0 &&
    proxies.every((proxy) => proxy.includes(':') !== host.includes(':'))
  )
    console.log(
      `  反向代理从 ${host} 连接，请将其加入 TRUSTED_PROXIES，否则所有用户共用一个限流额度 / the proxy connects from ${host}; add it to TRUSTED_PROXIES, or all users share one rate limit`,
    )
}

const outdatedOpenSslWarning = `! 内置的备用 PostgreSQL / the fallback PostgreSQL
    带有 OpenSSL 1.1.1，该版本已于 2023 年 9 月停止维护。请安装 PostgreSQL 18 后重启，或设置 DATABASE_URL，或改用以 conda-forge 制作的离线包。
    It carries OpenSSL 1.1.1, whose support ended in September 2023. Install PostgreSQL 18 and restart, set DATABASE_URL, or use an offline bundle built with conda-forge.`

export async function checkInstallation(): Promise<void> {
  const settings = await check('配置 / settings', () => readConfig(process.env))
  if (settings === undefined) return
  printWarnings(settings)
  await check('数据目录和磁盘 / data folder and disk', () => assertDataFolder(settings.dataDir))
  const hasTemporaryFolder = await check('临时目录 / temporary folder', () => assertTemporaryFolder().then(() => true))
  const { s3, syslog } = settings
  if (syslog !== undefined) await check('日志服务器 / syslog (SYSLOG_URL)', () => assertSyslogReachable(syslog))
  if (syslog?.protocol === 'udp')
    console.log('  UDP 无法确认送达，请在日志服务器上查找 doctor / UDP cannot confirm delivery; look for “doctor” on the syslog server')
  if (s3 !== undefined) await check('对象存储 / object store', () => assertBucketWritable(s3))
  await check('数据库连接 / database connection', () => checkStoredData(settings))
  const isProduction = settings.keyFile !== undefined || settings.demo === false
  if (isProduction && settings.databaseUrl === undefined && (await hasOutdatedOpenSsl())) console.log(outdatedOpenSslWarning)
  if (settings.witness !== undefined) await check('审计见证 / witness', () => new Witness(() => settings.witness).end())
  await trySandbox()
  // The intranet has no media, courses or video rooms.
  if (settings.zone === 'intranet') return
  if (settings.video.janus === undefined) await tryVideoLibrary()
  if (!hasTemporaryFolder)
    return console.log('  没有临时目录，未检查 FFmpeg 和 LibreOffice / FFmpeg and LibreOffice are not tried without a temporary folder')
  await tryFfmpeg()
  await tryLibreOffice()
}
