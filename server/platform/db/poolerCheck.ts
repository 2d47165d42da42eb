/** Refuses a connection pooler that shares sessions. The platform needs its own for prepared statements, advisory locks and LISTEN. */
import pg from 'pg'

const rounds = 3
const timeouts = { connectionTimeoutMillis: 20_000, query_timeout: 30_000 }

export class UnsupportedPoolerError extends Error {}

/**
 * Opens two connections and compares their server processes. With session pooling, or none, each keeps its own. With transaction or
 * statement pooling they share one, or move between several.
 * @param setting the environment variable to name in the error
 * @throws UnsupportedPoolerError with the remedy; the driver's error if it cannot connect
 */
export async function assertSessionPooling(url: string, setting = 'DATABASE_URL'): Promise<void> {
  const connect = () => new pg.Client({ connectionString: url, ...timeouts }).on('error', () => {})
  const [first, second] = [connect(), connect()]
  const getPid = async (client: pg.Client) => (await client.query<{ pid: number }>('select pg_backend_pid() as pid')).rows[0]?.pid
  try {
    await Promise.all([first.connect(), second.connect()])
    const [ofFirst, ofSecond] = [new Set<unknown>(), new Set<unknown>()]
    for (let round = 0; round < rounds; round += 1) {
      ofFirst.add(await getPid(first)).add(await getPid(first))
      ofSecond.add(await getPid(second))
    }
    if (ofFirst.size === 1 && ofSecond.size === 1 && new Set([...ofFirst, ...ofSecond]).size === 2) return
    const user = decodeURIComponent(new URL(url).username)
    throw new UnsupportedPoolerError(
      `${setting} 指向的连接池对账号 ${user} 使用事务或语句模式，本平台不支持。请将 PgBouncer 设为 pool_mode = session，或直接连接 PostgreSQL。\n` +
        `${setting} leads to a pooler in transaction or statement mode for ${user}, which is not supported. Set pool_mode = session in PgBouncer, or connect to PostgreSQL directly.`,
    )
  } finally {
    await Promise.all([first.end(), second.end()])
  }
}
