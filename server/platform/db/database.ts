/** Connections to PostgreSQL. A query is text made by Kysely's `sql` template; values are always sent as parameters. */
import type { EventEmitter } from 'node:events'
import type { Socket } from 'node:net'
import { Kysely, DummyDriver, PostgresAdapter, PostgresIntrospector, PostgresQueryCompiler, type RawBuilder } from 'kysely'
import pg from 'pg'
import type { HookRegistry } from '../hooks/registry.ts'
import { loginUrl, type DatabaseRole } from './roles.ts'

export { sql, type RawBuilder } from 'kysely'

/** Compiles templates to text and parameters; never connects. */
const compiler = new Kysely<Record<string, never>>({
  dialect: {
    createAdapter: () => new PostgresAdapter(),
    createDriver: () => new DummyDriver(),
    createIntrospector: (db) => new PostgresIntrospector(db),
    createQueryCompiler: () => new PostgresQueryCompiler(),
  },
})

/** `date` stays text, timestamps become ISO 8601 in UTC, `bigint` becomes a number (counts and positions stay far below 2^53). */
const types: pg.CustomTypesConfig = {
  getTypeParser(oid: number, format?: 'text' | 'binary') {
    if (format === 'binary') return pg.types.getTypeParser(oid, 'binary')
    if (oid === 1082) return (value: string) => value
    if (oid === 1184) return (value: string) => new Date(value).toISOString()
    if (oid === 20 || oid === 1700) return Number
    return pg.types.getTypeParser(oid, 'text')
  },
}

export interface Pool {
  /** Maximum number of connections. */
  size: number
  connect(): Promise<pg.PoolClient>
  end(): Promise<void>
  /** Connections in the pool and callers waiting, for the metrics. */
  load(): { total: number; idle: number; waiting: number }
  /** Becomes `ctx.hooks` in every transaction on this pool. */
  readonly hooks?: HookRegistry
}

/** The same connections, with a hook registry. Use it for a pool that is opened outside `createApp` and runs module code. */
export const withHooks = (pool: Pool, hooks: HookRegistry): Pool => ({ ...pool, hooks })

/** Renames result columns to camel case (`area_code` to `areaCode`, the reverse of rows.ts) before the driver reads the rows. */
function camelCaseColumns(client: pg.PoolClient): void {
  const { connection } = client as unknown as { connection: EventEmitter<{ rowDescription: [{ fields: { name: string }[] }] }> }
  connection.prependListener('rowDescription', ({ fields }) => {
    for (const field of fields) field.name = field.name.replaceAll(/_([a-z])/g, (_, letter: string) => letter.toUpperCase())
  })
}

/** Attempts when connecting times out. All cores may be busy, for example while the first start builds the front ends. */
const maxConnectAttempts = 6

async function connect(pool: pg.Pool, attemptsLeft = maxConnectAttempts): Promise<pg.PoolClient> {
  try {
    return await pool.connect()
  } catch (error) {
    if (attemptsLeft === 1 || !(error as Error).message.includes('due to connection timeout')) throw error
    return connect(pool, attemptsLeft - 1)
  }
}

/**
 * Opens a pool.
 * @param url the owner's URL; the other roles' logins are derived from it (roles.ts)
 * @param size maximum number of connections
 * @param statementTimeout milliseconds after which PostgreSQL stops a statement
 * @param connectTimeout milliseconds that a caller waits for a connection
 */
export function openPool(url: string, role: DatabaseRole, size: number, statementTimeout = 15_000, connectTimeout = 10_000): Pool {
  const pool = new pg.Pool({
    connectionString: loginUrl(url, role),
    max: size,
    types,
    pipeline: true,
    connectionTimeoutMillis: connectTimeout,
    idleTimeoutMillis: 60_000,
    // Finds a dead server or proxy while a connection is idle or waits for an answer.
    keepAlive: true,
    keepAliveInitialDelayMillis: 10_000,
    application_name: `yigongli-${role}`,
    // Not sent as start-up options, which PgBouncer refuses or drops. No JIT, as on the embedded server, on which everything was measured.
    onConnect: async (client: pg.ClientBase) => {
      client.on('error', () => {})
      await client.query(`set jit = off; set statement_timeout = ${statementTimeout}; set timezone = 'Asia/Shanghai';
        set idle_in_transaction_session_timeout = 60000`)
    },
  })
  // A connection that dies, idle or in use, is replaced by the pool and its queries fail; without listeners Node would stop the process.
  pool.on('error', () => {})
  pool.on('connect', camelCaseColumns)
  return {
    size,
    connect: () => connect(pool),
    end: () => pool.end(),
    load: () => ({ total: pool.totalCount, idle: pool.idleCount, waiting: pool.waitingCount }),
  }
}

const statementNames = new WeakMap<pg.ClientBase, Map<string, string>>()

/** Names a text, so that PostgreSQL keeps its plan. Plans take memory, so each connection names at most 1,000 texts. */
function getStatementName(client: pg.ClientBase, text: string): string | undefined {
  let names = statementNames.get(client)
  if (names === undefined) statementNames.set(client, (names = new Map()))
  const named = names.get(text)
  if (named !== undefined || names.size >= 1000) return named
  const name = `q${names.size}`
  names.set(text, name)
  return name
}

/**
 * Sends everything written to this connection in the current tick as one packet: `begin` with the first statement, events with the commit.
 * Socket writes are the largest cost of a short transaction.
 */
export function batchSocketWrites(client: pg.ClientBase): void {
  const { stream } = (client as unknown as { connection: { stream: Socket } }).connection
  if (stream.writableCorked > 0) return
  stream.cork()
  process.nextTick(() => stream.uncork())
}

/** Characters that need no quotes in an array literal. */
const unquotedPattern = /^[\w:.+/-]+$/

/**
 * Formats an array of ids, codes or numbers as a PostgreSQL literal. This avoids the driver's escaping of each element, a tenth of a hot
 * statement's cost. Other arrays are left to the driver.
 */
function toArrayLiteral(value: unknown): unknown {
  if (!Array.isArray(value)) return value
  const elements: string[] = []
  for (const element of value as unknown[]) {
    if (element === null) elements.push('NULL')
    else if (typeof element === 'number') elements.push(String(element))
    else if (typeof element === 'string' && unquotedPattern.test(element) && !/^null$/i.test(element)) elements.push(element)
    else return value
  }
  return `{${elements.join(',')}}`
}

/** Returns a statement's text, with `$1`, `$2`, …, and its parameters. For a database other than PostgreSQL. */
export const compileSql = (query: RawBuilder<unknown>): { sql: string; parameters: readonly unknown[] } => query.compile(compiler)

/** Runs a query on a connection and returns its rows. */
export async function runQuery<Row>(client: pg.ClientBase, query: RawBuilder<Row>): Promise<Row[]> {
  const { sql: text, parameters } = query.compile(compiler)
  const name = getStatementName(client, text)
  const config = { text, values: parameters.map(toArrayLiteral) }
  batchSocketWrites(client)
  const result = await client.query(name === undefined ? config : { ...config, name })
  return result.rows as Row[]
}

const sqlState = (error: unknown): string => {
  const code = (error as { code?: unknown } | null)?.code
  return typeof code === 'string' ? code : ''
}

/** Is this a conflict with another transaction: a deadlock, a serialization failure or a unique violation? */
export const isTransactionConflict = (error: unknown): boolean => ['40P01', '40001', '23505'].includes(sqlState(error))

/** Is this a lock timeout, or a conflict that retries did not resolve? */
export const isOverload = (error: unknown): boolean => ['55P03', '40P01', '40001'].includes(sqlState(error))

/** Is this a statement timeout? The cause may be high load or too large a query. */
export const isStatementTimeout = (error: unknown): boolean => sqlState(error) === '57014'

const socketErrors = ['ECONNREFUSED', 'ECONNRESET', 'EPIPE', 'ETIMEDOUT', 'EHOSTUNREACH', 'ENETUNREACH', 'EAI_AGAIN']

/** Is the database temporarily unavailable? SQLSTATE class 08, 57P or 53, a read-only server, or a broken socket. */
export function isDatabaseUnavailable(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  const code = sqlState(error)
  if (/^(08|57P|53)/.test(code) || ['25006', '25P03', ...socketErrors].includes(code)) return true
  if ((error as { syscall?: unknown }).syscall === 'connect') return true
  return /Connection terminated|timeout exceeded when trying to connect|Client has encountered a connection error|Client was closed|Cannot use a pool/.test(
    error.message,
  )
}
