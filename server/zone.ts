/**
 * Each database stores its zone. It is checked before migrating, because one start with the wrong ZONE would create intranet tables on the
 * extranet.
 */
import pg from 'pg'
import type { Config } from '#platform'

type Zone = Config['zone']

const names = { extranet: '外网', intranet: '内网' }

/**
 * Marks a new database with the zone. A database in use is only read, so that a failed upgrade leaves it unchanged.
 * @throws Error when it belongs to the other zone
 */
export async function assertZone(url: string, zone: Zone): Promise<void> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  try {
    // Take the migration lock, because several processes may start at once.
    await client.query('select pg_advisory_lock(7164021)')
    const actual = await findZone(client)
    if (actual === undefined) {
      await client.query('create schema if not exists migration; create table if not exists migration.zone (zone text primary key)')
      await client.query('insert into migration.zone values ($1)', [zone])
    } else if (actual !== zone) {
      throw new Error(
        `这是${names[actual]}的数据库，不能作为${names[zone]}启动。请设置 ZONE=${actual}，或换一个空的数据库。\n` +
          `This is the database of an ${actual}; it cannot start as an ${zone}. Set ZONE=${actual}, or name an empty database.`,
      )
    }
  } finally {
    await client.end()
  }
}

/** A database with accounts but no mark is older than zones and counts as an extranet; `migrate` writes that mark. */
export async function findZone(client: pg.Client): Promise<Zone | undefined> {
  const exists = async (table: string) => (await client.query('select where to_regclass($1) is not null', [table])).rowCount === 1
  const [mark] = (await exists('migration.zone')) ? (await client.query<{ zone: Zone }>('select zone from migration.zone')).rows : []
  if (mark !== undefined) return mark.zone
  const hasAccounts = (await exists('platform.account')) && (await client.query('select from platform.account limit 1')).rowCount === 1
  return hasAccounts ? 'extranet' : undefined
}

/** @public @deprecated Use `assertZone`. */
export { assertZone as mustBeOfZone }
