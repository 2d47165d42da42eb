/** The embedded DuckDB of this process. It holds no data of its own: it reads and writes Parquet files. */
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { DuckDBInstance, DuckDBValue } from '@duckdb/node-api'
import { assertNoTransaction, compileSql, type RawBuilder, sql } from '#platform'

/** Runs one statement on a connection. 64-bit integers come back as `bigint`. */
export type RunStatement = <Row>(statement: RawBuilder<Row>) => Promise<Row[]>

/** Thrown when the work ran past its time limit. */
export class TimeLimitError extends Error {}

let instance: Promise<DuckDBInstance> | undefined

/** The library is large, so it is loaded on first use. */
async function createInstance(): Promise<DuckDBInstance> {
  const duckdb = await import('@duckdb/node-api')
  return duckdb.DuckDBInstance.create(':memory:', {
    threads: '2',
    // Larger intermediate results are written to the temporary folder.
    memory_limit: '512MB',
    temp_directory: join(tmpdir(), `yigongli-analytics-${process.pid}`),
    autoinstall_known_extensions: 'false',
    autoload_known_extensions: 'false',
    preserve_insertion_order: 'true',
  })
}

/**
 * Runs work on its own connection, whose temporary tables end with it.
 * @param milliseconds the time limit for all statements together
 * @throws TimeLimitError
 */
export async function withDuckDb<T>(work: (run: RunStatement) => Promise<T>, milliseconds = 600_000): Promise<T> {
  assertNoTransaction('an analytics query')
  const connection = await (await (instance ??= createInstance())).connect()
  const deadline = performance.now() + milliseconds
  const isLate = () => performance.now() >= deadline
  // An interrupt reaches only a running statement, so it is repeated.
  const timer = setInterval(() => isLate() && connection.interrupt(), 100)
  const run: RunStatement = async <Row>(statement: RawBuilder<Row>) => {
    if (isLate()) throw new Error('the time is up')
    const { sql: text, parameters } = compileSql(statement)
    return (await connection.runAndReadAll(text, parameters as DuckDBValue[])).getRowObjectsJS() as Row[]
  }
  try {
    return await work(run)
  } catch (error) {
    throw isLate() ? new TimeLimitError('the analytics query was cancelled', { cause: error }) : error
  } finally {
    clearInterval(timer)
    connection.closeSync()
  }
}

/** DuckDB: the rows of these Parquet files. */
export const readParquet = (paths: readonly string[]): RawBuilder<unknown> =>
  sql`read_parquet([${sql.join(paths.map((path) => sql.lit(path)))}], hive_partitioning = false)`
