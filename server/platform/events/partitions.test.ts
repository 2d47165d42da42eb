/** Events and audit rows are partitioned. Writes do not depend on the job that adds partitions, and no role reaches one directly. */
import { randomUUID } from 'node:crypto'
import type pg from 'pg'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { createTestDatabase, type TestDatabase } from '#test-app'
import { catchUp, openPool, type Pool, type Projection, sql, transact } from '#platform'
import { clockedClient } from '../../test/harness/clockedClient.ts'
import { listUnexpectedObjects } from '../audit/tableCheck.ts'
import { runJobBatch } from './jobs.ts'
import { addPartitionsJob } from './partitions.ts'
import { unreadEventsSql } from './projections.ts'

let database: TestDatabase
let pools: { app: Pool; jobs: Pool }
let owner: pg.Client

beforeAll(async () => {
  database = await createTestDatabase()
  pools = { app: openPool(database.url, 'app', 2), jobs: openPool(database.url, 'jobs', 2) }
  owner = clockedClient(database.url)
  await owner.connect()
})

afterAll(async () => {
  await Promise.all([owner.end(), pools.app.end(), pools.jobs.end()])
  await database.close()
})

const node = { id: randomUUID(), county: '530000', path: 'a/' }
const write = () => transact(pools.app, async (ctx) => ctx.happened('test.thing.done', node, randomUUID()))
const runJob = () => runJobBatch(pools.jobs, addPartitionsJob)

/** The number of rows in each partition, in order. */
async function countRows(table: string): Promise<number[]> {
  const { rows } = await owner.query<{ count: number }>(`
    select (select count(*)::int from platform.${table} where tableoid = inhrelid) as count
    from pg_inherits where inhparent = 'platform.${table}'::regclass order by inhrelid::regclass::text`)
  return rows.map(({ count }) => count)
}

/** Lets the open-ended partition of each table begin this many transaction ids from now. */
async function moveLastBound(last: number, ahead: number): Promise<void> {
  for (const table of ['event', 'audit']) {
    const [previous, open] = [`partitions.${table}_${last - 1}`, `partitions.${table}_${last}`]
    await owner.query(`do $$
      declare
        low text := (select substring(pg_get_expr(relpartbound, oid) from 'FROM \\((.*?)\\)') from pg_class where oid = '${previous}'::regclass);
        bound numeric := pg_current_xact_id()::text::numeric + ${ahead};
      begin
        alter table platform.${table} detach partition ${previous};
        alter table platform.${table} detach partition ${open};
        execute format('alter table platform.${table} attach partition ${previous} for values from (%s) to (%L)', low, bound);
        execute format('alter table platform.${table} attach partition ${open} for values from (%L) to (maxvalue)', bound);
      end $$`)
  }
}

test('the job adds nothing while the last partition is far ahead', async () => {
  await write()
  await runJob()
  expect([await countRows('event'), await countRows('audit')]).toEqual([
    [1, 0],
    [1, 0],
  ])
})

test('writes that pass the last bound succeed, and the job then closes that partition', async () => {
  await moveLastBound(2, 0)
  await write()
  await runJob()
  await runJob()
  await write()
  for (const table of ['event', 'audit']) expect(await countRows(table)).toEqual([1, 2, 0])
  expect(await transact(pools.jobs, listUnexpectedObjects)).toEqual([])
})

test('the job gives way to a reader, and adds the partition ahead of time at its next run', async () => {
  await moveLastBound(3, 10_000_000)
  const reader = clockedClient(database.url)
  await reader.connect()
  onTestFinished(() => reader.end())
  await reader.query('begin; lock table platform.audit in access share mode')
  await runJob()
  expect(await countRows('audit')).toEqual([1, 2, 0])
  await reader.query('commit')
  await runJob()
  expect(await countRows('audit')).toEqual([1, 2, 0, 0])
})

test('a projection reads across partitions, and then skips those before its cursor', async () => {
  let seen = 0
  const projection: Projection = {
    name: 'test.count',
    listens: ['test.'],
    apply: async (_ctx, events) => void (seen += events.length),
    reset: async () => {},
  }
  await catchUp(pools.jobs, [projection])
  expect(seen).toBe(3)
  const plan = await transact(pools.jobs, (ctx) => ctx.query(sql`explain analyze ${unreadEventsSql(projection.name, 'test.thing.done')}`))
  const scans = plan.map((row) => JSON.stringify(row)).filter((line) => / on event_\d/.test(line) && !line.includes('never executed'))
  expect(scans.join()).toContain('event_2')
  expect(scans.join()).not.toContain('event_1')
})

test('a scan of a whole partition reads the cursors once, and not for each event', async () => {
  const plan = await transact(pools.jobs, async (ctx) => {
    await ctx.query(sql`set local enable_indexscan = off`)
    await ctx.query(sql`set local enable_bitmapscan = off`)
    return JSON.stringify(await ctx.query(sql`explain ${unreadEventsSql('test.unread', 'test.thing.done')}`))
  })
  expect(plan).toContain('Seq Scan on event_')
  expect(plan).not.toContain('lowest_cursor')
})

test('the web and worker roles cannot use a partition directly, and only the worker role can add one', async () => {
  for (const pool of Object.values(pools))
    for (const statement of ['select from partitions.audit_1', 'delete from partitions.audit_3', 'delete from partitions.event_1'])
      await expect(transact(pool, (ctx) => ctx.query(sql.raw(statement)))).rejects.toMatchObject({ code: '42501' })
  const add = (pool: Pool, table: string) => transact(pool, (ctx) => ctx.query(sql`select platform.add_partition(${table})`))
  await expect(add(pools.app, 'audit')).rejects.toMatchObject({ code: '42501' })
  await expect(add(pools.jobs, 'account')).rejects.toThrow('parent must be event or audit')
})
