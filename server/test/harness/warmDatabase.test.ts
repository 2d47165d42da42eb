import { describe, expect, inject, onTestFinished, test } from 'vitest'
import { sql, transact } from '#platform'
import { createTestApp, createTestDatabase, runStatement } from '#test-app'
import { withConnection } from '../../postgres.ts'
import { borrowDatabase } from './warmDatabase.ts'

/** The rows of every table, and the state of every sequence. */
const readContent = (url: string) =>
  withConnection(url, async (client) => {
    const { rows } = await client.query(`
      select oid::regclass::text as name, case relkind when 'S' then pg_sequence_last_value(oid)::text
        else query_to_xml(format('select (r.*)::text from %s r order by 1', oid::regclass), false, false, '')::text end as content
      from pg_class where relkind in ('r', 'S') and relpersistence <> 't' and oid >= 16384 order by 1`)
    return rows
  })

async function borrow() {
  const database = await borrowDatabase(createTestDatabase)
  onTestFinished(() => database.close())
  return database
}

describe.runIf(inject('keepsDatabases'))('the next test', () => {
  test.each(['alter table platform.blob add x int', 'grant select on platform.blob to public', 'analyze migration.applied'])(
    'gets another database after "%s"',
    async (statement) => {
      const first = await borrowDatabase(createTestDatabase)
      await runStatement(first.url, statement)
      await first.close()
      expect((await borrow()).url).not.toBe(first.url)
    },
  )

  test('gets the same database with the content of a new one, out of reach of the closed app', async () => {
    const first = await createTestApp()
    await first.addMembers('甲村党支部', 2)
    await runStatement(first.url, 'delete from migration.applied')
    await first.close()
    const [second, unused] = [await borrow(), await createTestDatabase()]
    onTestFinished(() => unused.close())
    expect(second.url).toBe(first.url)
    expect(await readContent(second.url)).toEqual(await readContent(unused.url))
    await expect(first.inside((ctx) => ctx.query(sql`select`))).rejects.toThrow('Cannot use a pool')
  })

  test('gets the same connections, also after a second close', async () => {
    const readProcessId = async () => {
      const database = await borrowDatabase(createTestDatabase)
      const pool = database.openPool(database.url, 'jobs', 1)
      const row = await transact(pool, (ctx) => ctx.get(sql`select pg_backend_pid()`))
      await pool.end()
      await database.close()
      await database.close()
      return row
    }
    expect(await readProcessId()).toEqual(await readProcessId())
  })
})
