/**
 * One database for each worker, emptied between test apps, so that its connections keep their catalogue caches and plans. Rows are
 * deleted, because `truncate` would invalidate the plans. A database is replaced if it can no longer pass for a new one.
 */
import { setTimeout as pause } from 'node:timers/promises'
import pg from 'pg'
import { openPool, type Pool } from '#platform'
import { syncDatabaseClock, type TestDatabase } from './database.ts'

export interface BorrowedDatabase extends TestDatabase {
  /** For `AppOptions`. Ending such a pool leaves its connections to the next app. */
  openPool: typeof openPool
}

/** 16384 is the first id of an object that is not built in. */
const usedTables = `select oid from pg_class where relkind = 'r' and relpersistence <> 't' and oid >= 16384 and pg_relation_size(oid) > 0`

/** Reads what the migrations have written. @returns the statements that put it back, in place of all rows */
async function buildRestoreSql(client: pg.Client): Promise<string> {
  const statements = [
    `do $$ declare t regclass; begin for t in ${usedTables} loop execute format('delete from only %s', t); end loop; end $$`,
  ]
  const tables = await client.query<{ name: string; columns: string }>(`
    select attrelid::regclass as name, string_agg(quote_ident(attname), ',') as columns from pg_attribute
    where attrelid in (${usedTables}) and attnum > 0 and not attisdropped and attgenerated = '' group by 1`)
  for (const { name, columns } of tables.rows) {
    const { rows } = await client.query<{ saved: string }>(`select quote_nullable(array_agg((r.*)::text)) as saved from only ${name} r`)
    statements.push(`insert into ${name} (${columns}) overriding system value select ${columns} from unnest(${rows[0]?.saved}::${name}[])`)
  }
  const sequences = await client.query<{ statement: string }>(`
    select format('select setval(%s, %s, %L)', seqrelid, coalesce(last, seqstart), last is not null) as statement
    from pg_sequence, pg_sequence_last_value(seqrelid) last`)
  return [...statements, ...sequences.rows.map(({ statement }) => statement)].join(';')
}

const catalogues = ['pg_namespace', 'pg_class', 'pg_attribute', 'pg_proc', 'pg_trigger', 'pg_policy', 'pg_constraint']

/** Changes with the schema and its rights. Also with `vacuum` and `analyze`, which alter plans and the order of unsorted rows. */
const fingerprintSql = `select concat_ws(' ',
  ${catalogues.map((name) => `(select sum(xmin::text::bigint) from ${name})`).join()},
  (select sum(relpages + reltuples::numeric) from pg_class where oid >= 16384)) as fingerprint`

/** Deleted rows stay in their tables, where they slow down later tests. */
const maxTableBytes = 8 * 2 ** 20

class WarmDatabase {
  readonly database: TestDatabase
  readonly #client: pg.Client
  readonly #pools: { key: string; pool: Pool; isInUse: boolean }[] = []
  #fingerprint: string | undefined
  #restoreSql = ''

  constructor(database: TestDatabase) {
    this.database = database
    this.#client = new pg.Client(database.url).on('error', () => {})
  }

  async save(): Promise<this> {
    await this.#client.connect()
    // The role turns off this connection's triggers and foreign keys.
    await this.#client.query(`set lock_timeout = '1s'; set session_replication_role = replica`)
    this.#restoreSql = await buildRestoreSql(this.#client)
    this.#fingerprint = await this.#readFingerprint()
    return this
  }

  readonly openPool: typeof openPool = (...args) => {
    const key = args.join()
    const kept = this.#pools.find((each) => each.key === key && !each.isInUse) ?? { key, pool: openPool(...args), isInUse: true }
    if (!this.#pools.includes(kept)) this.#pools.push(kept)
    kept.isInUse = true
    let isEnded = false
    return {
      ...kept.pool,
      // Work that a closed app left behind must not reach the next test's rows. The message is the driver's.
      connect: () => (isEnded ? Promise.reject(new Error('Cannot use a pool after calling end on the pool')) : kept.pool.connect()),
      async end() {
        if (isEnded) return
        isEnded = true
        while (kept.pool.load().idle < kept.pool.load().total) await pause(10)
        kept.isInUse = false
      },
    }
  }

  /** Restores the rows of a new database. @returns false if that would not be enough */
  async restore(): Promise<boolean> {
    if (this.#pools.some(({ isInUse }) => isInUse)) return false
    const { rows } = await this.#client.query<{ bytes: string; connections: string }>(`
      select (select sum(pg_relation_size(oid)) from (${usedTables}) t) as bytes,
        (select count(*) from pg_stat_activity where datname = current_database() and state <> 'idle') as connections`)
    if (Number(rows[0]?.bytes) > maxTableBytes || Number(rows[0]?.connections) > 1) return false
    if ((await this.#readFingerprint()) !== this.#fingerprint) return false
    await this.#client.query(this.#restoreSql)
    return true
  }

  async drop(): Promise<void> {
    await Promise.all([this.#client.end(), ...this.#pools.map(({ pool }) => pool.end())])
    await this.database.close()
  }

  async #readFingerprint(): Promise<string | undefined> {
    return (await this.#client.query<{ fingerprint: string }>(fingerprintSql)).rows[0]?.fingerprint
  }
}

let idle: WarmDatabase | undefined

/**
 * Lends this worker's database. `close` gives it back, after the apps on it are closed.
 * @param create makes another one, if the worker's is in use or was replaced. Its user must be a superuser.
 */
export async function borrowDatabase(create: () => Promise<TestDatabase>): Promise<BorrowedDatabase> {
  const taken = idle
  idle = undefined
  if (taken !== undefined) await syncDatabaseClock(taken.database.url)
  const warm = taken ?? (await new WarmDatabase(await create()).save())
  let isClosed = false
  return {
    url: warm.database.url,
    openPool: warm.openPool,
    async close() {
      if (isClosed) return
      isClosed = true
      // Restoring fails if the test has ended the database's connections.
      const isReusable = idle === undefined && (await warm.restore().catch(() => false))
      if (isReusable && idle === undefined) idle = warm
      else await warm.drop()
    },
  }
}
