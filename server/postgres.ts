/** Runs PostgreSQL without manual setup, from installed or bundled binaries, with its files in the data folder. */
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { chown, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { totalmem } from 'node:os'
import { join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import pg from 'pg'
import { z } from 'zod'
import { isDiskFull } from './describeFailure.ts'
import { ownerOf, folderInUseError, releaseOwnership, takeOwnership } from './postgres/owner.ts'
import {
  bareEnvironment,
  databaseFolder,
  findPrograms,
  majorVersion,
  makeDatabaseFolder,
  findUnprivilegedAccount,
  type Account,
  type Programs,
} from './postgres/installation.ts'
import { retryWhileFilesInUse, startPostmaster, stopLeftover } from './postgres/postmaster.ts'

const user = 'yigongli'
const database = 'yigongli'

/** `postgres.json` in the data folder: the port used last. */
const PortFile = z.object({ port: z.number().int().min(1).max(65535) })

export interface PostgresOptions {
  /** The data folder, created if missing. Only one process may use it at a time. */
  dataDir: string
  /** TCP port on 127.0.0.1. Default: the one used last, otherwise a free one. */
  port?: number
  /** PostgreSQL's own cache, for example '256MB'. Default: a sixteenth of the memory, between 128 MB and 1 GB. */
  sharedBuffers?: string
  /** False only for tests: a power cut may then lose or damage the data. Default true. */
  durable?: boolean
}

export interface RunningPostgres {
  /** The database owner's connection URL, `postgres://…@127.0.0.1:…/yigongli`. */
  url: string
  /** Stops the server; everything committed is kept. Safe to call twice. */
  stop(): Promise<void>
}

/**
 * Starts PostgreSQL for a data folder and creates the database `yigongli` (UTF-8, code point order, Asia/Shanghai). The server listens only
 * on 127.0.0.1, and stops when this process exits or is killed.
 * @throws Error with the remedy if the folder is in use, has unknown files or another version, or there are no binaries for this machine
 */
export async function startPostgres(options: PostgresOptions): Promise<RunningPostgres> {
  const dataDir = resolve(options.dataDir)
  const account = findUnprivilegedAccount()
  const programs = await findPrograms(account)
  await mkdir(dataDir, { recursive: true })
  await takeOwnership(dataDir)
  try {
    const folder = databaseFolder(dataDir, account)
    await makeDatabaseFolder(folder, account)
    const cluster = join(folder, 'cluster')
    await stopLeftover(cluster, programs, account)
    const password = await ensurePassword(dataDir)
    await ensureCluster({ folder, cluster, password, programs, account })
    const port = options.port ?? (await freePort(await lastUsedPort(dataDir)))
    await writeFile(join(dataDir, 'postgres.json'), `${JSON.stringify({ port })}\n`)
    const settings = settingsFor(options, port)
    const server = await retryWhileFilesInUse(() =>
      startPostmaster({ programs, account, cluster, log: join(folder, 'postgres.log'), settings }),
    )
    try {
      await ensureDatabase(urlOf(password, port, 'postgres'))
    } catch (error) {
      await server.stop()
      throw error
    }
    let stopping: Promise<void> | undefined
    const stop = async () => {
      await server.stop()
      await releaseOwnership(dataDir)
    }
    return { url: urlOf(password, port, database), stop: () => (stopping ??= stop()) }
  } catch (error) {
    await releaseOwnership(dataDir)
    // The advice to reset would be wrong here.
    if (isDiskFull(error)) throw error
    throw new Error(
      `数据库无法从 ${dataDir} 启动。若只是演示数据，可运行 npm run reset 后重来；否则请查看日志。\n` +
        `The database cannot start from that folder. If it holds only the demo, run npm run reset and start again.\n${programs.postgres}: ${(error as Error).message}`,
      { cause: error },
    )
  }
}

/**
 * Returns the database for a CLI command: the configured one, the one that a running platform started, or else a newly started one. `stop`
 * only stops a newly started one.
 */
export async function useDatabase({
  databaseUrl,
  dataDir,
}: {
  databaseUrl: string | undefined
  dataDir: string
}): Promise<RunningPostgres> {
  const stop = () => Promise.resolve()
  if (databaseUrl !== undefined) return { url: databaseUrl, stop }
  const folder = resolve(dataDir)
  const port = (await ownerOf(folder)) === undefined ? undefined : await lastUsedPort(folder)
  return port === undefined ? startPostgres({ dataDir }) : { url: urlOf(await ensurePassword(folder), port, database), stop }
}

/** Like `useDatabase`, but never creates a database. @throws Error if the data folder has none */
export async function useExistingDatabase(config: Parameters<typeof useDatabase>[0]): Promise<RunningPostgres> {
  if (config.databaseUrl !== undefined || existsSync(join(config.dataDir, 'postgres.password'))) return useDatabase(config)
  throw new Error(`${config.dataDir} 里没有数据库，请检查 DATA_DIR 或 DATABASE_URL / holds no database; check DATA_DIR or DATABASE_URL`)
}

/** Runs `work` on a connection of its own, without time limits. A transaction that is left open is rolled back. */
export async function withConnection<T>(url: string, work: (client: pg.Client) => Promise<T>): Promise<T> {
  // A lost connection also fails the next query, which reports it.
  const client = new pg.Client({ connectionString: url }).on('error', () => {})
  await client.connect().catch((cause: Error) => {
    throw new Error(`无法连接数据库，请检查 DATABASE_URL / cannot connect to the database; check DATABASE_URL: ${cause.message}`, { cause })
  })
  try {
    await client.query('set statement_timeout = 0; set idle_in_transaction_session_timeout = 0')
    return await work(client)
  } finally {
    await client.end()
  }
}

/**
 * Deletes a data folder and its database.
 * @returns false if the folder does not exist
 * @throws Error if the folder is in use or is not a Yigongli data folder
 */
export async function removeDatabase(folder: string): Promise<boolean> {
  const dataDir = resolve(folder)
  if (!existsSync(dataDir)) return false
  const owner = await ownerOf(dataDir)
  if (owner !== undefined) throw folderInUseError(dataDir, owner)
  const account = findUnprivilegedAccount()
  const files = databaseFolder(dataDir, account)
  if (!existsSync(join(dataDir, 'postgres.password')) && !existsSync(files)) {
    throw new Error(
      `${dataDir} 无法识别为本系统的数据目录，未作改动 / does not look like a data folder of this system; nothing was removed`,
    )
  }
  await stopLeftover(join(files, 'cluster'), await findPrograms(account), account)
  await rm(files, { recursive: true, force: true })
  await rm(dataDir, { recursive: true, force: true })
  return true
}

async function lastUsedPort(dataDir: string): Promise<number | undefined> {
  try {
    return PortFile.safeParse(JSON.parse(await readFile(join(dataDir, 'postgres.json'), 'utf8'))).data?.port
  } catch {
    return undefined
  }
}

async function ensurePassword(dataDir: string): Promise<string> {
  const file = join(dataDir, 'postgres.password')
  const existing = (await readFile(file, 'utf8').catch(() => '')).trim()
  if (existing !== '') return existing
  const password = randomBytes(24).toString('base64url')
  await writeFile(file, password, { mode: 0o600 })
  return password
}

/** Runs initdb in a temporary folder and then renames it, so that a partial cluster is never used. */
async function ensureCluster(options: {
  folder: string
  cluster: string
  password: string
  programs: Programs
  account: Account | undefined
}): Promise<void> {
  const { folder, cluster, password, programs, account } = options
  if (existsSync(cluster)) {
    const found = (await readFile(join(cluster, 'PG_VERSION'), 'utf8').catch(() => '')).trim()
    if (found === majorVersion) return
    throw new Error(
      `${cluster} 是 PostgreSQL ${found || '?'} 的数据，本程序带的是 ${majorVersion}，请先用旧版导出 / holds data of PostgreSQL ${found || '?'}, but this program uses ${majorVersion}; export with the old version first`,
    )
  }
  const tempCluster = join(folder, 'cluster.half')
  const passwordFile = join(folder, 'initdb.password')
  await rm(tempCluster, { recursive: true, force: true })
  await writeFile(passwordFile, `${password}\n`, { mode: 0o600 })
  if (account !== undefined) await chown(passwordFile, account.uid, account.gid)
  const flags = [
    '--encoding=UTF8',
    '--locale-provider=builtin',
    '--builtin-locale=C.UTF-8',
    '--locale=C',
    '--auth=scram-sha-256',
    '--no-instructions',
  ]
  try {
    const child = spawn(programs.initdb, [`--pgdata=${tempCluster}`, `--username=${user}`, `--pwfile=${passwordFile}`, ...flags], {
      ...account,
      cwd: folder,
      env: bareEnvironment(),
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    const ended = new Promise<number | null>((done, fail) => child.on('error', fail).on('close', done))
    const [output, errorOutput, code] = await Promise.all([text(child.stdout), text(child.stderr), ended])
    if (code !== 0) throw new Error(`initdb: ${errorOutput}${output}`)
    await rename(tempCluster, cluster)
  } finally {
    await rm(passwordFile, { force: true })
  }
}

function settingsFor(options: PostgresOptions, port: number): Record<string, string> {
  const megabytes = Math.min(1024, Math.max(128, Math.floor(totalmem() / 2 ** 20 / 16)))
  const durable = options.durable === false ? 'off' : 'on'
  return {
    port: String(port),
    listen_addresses: '127.0.0.1',
    unix_socket_directories: '',
    // One app uses up to 35 connections, and tests run four or five apps at once.
    max_connections: options.durable === false ? '300' : '100',
    shared_buffers: options.sharedBuffers ?? `${megabytes}MB`,
    fsync: durable,
    synchronous_commit: durable,
    full_page_writes: durable,
    wal_compression: 'on',
    max_wal_size: options.durable === false ? '256MB' : '4GB',
    checkpoint_timeout: '30min',
    // Throttle autovacuum, because it shares two CPU cores with requests.
    autovacuum_max_workers: '1',
    autovacuum_vacuum_cost_delay: '10ms',
    // A test's files are in memory, where handing a read to another process costs more than the read.
    ...(options.durable === false ? { io_method: 'sync' } : {}),
    random_page_cost: '1.1',
    jit: 'off',
    timezone: 'Asia/Shanghai',
    log_timezone: 'Asia/Shanghai',
    log_checkpoints: 'off',
  }
}

async function ensureDatabase(admin: string): Promise<void> {
  const client = new pg.Client({ connectionString: admin })
  await client.connect()
  try {
    const { rowCount } = await client.query('select from pg_database where datname = $1', [database])
    if (rowCount === 0) await client.query(`create database ${database}`)
  } finally {
    await client.end()
  }
}

function urlOf(password: string, port: number, name: string): string {
  return `postgres://${user}:${password}@127.0.0.1:${port}/${name}`
}

async function freePort(preferred: number | undefined): Promise<number> {
  if (preferred !== undefined && (await listenOnce(preferred).catch(() => undefined)) !== undefined) return preferred
  return listenOnce(0)
}

function listenOnce(port: number): Promise<number> {
  return new Promise((done, fail) => {
    const server = createServer().on('error', fail)
    server.listen(port, '127.0.0.1', () => {
      const address = server.address()
      server.close(() => (typeof address === 'object' && address !== null ? done(address.port) : fail(new Error('no port'))))
    })
  })
}
