/** Jobs survive a killed worker, a server that was off, and a failing item. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { parseCronItems } from 'graphile-worker'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { createTestDatabase, type TestDatabase, resetClock } from '#test-app'
import {
  addJob,
  forEachInSavepoint,
  forEachItem,
  type Job,
  openPool,
  type Pool,
  type RawBuilder,
  runJobBatch,
  setClock,
  sql,
  transact,
} from '#platform'
import { createLogger } from '../runtime/log.ts'
import { runJobs, sleepAfterBatch } from './jobs.ts'
import { queueMissedRuns } from './missedRuns.ts'

let database: TestDatabase
let pool: Pool

beforeAll(async () => {
  database = await createTestDatabase()
  pool = openPool(database.url, 'jobs', 4)
})
afterAll(async () => {
  await pool.end()
  await database.close()
})

const query = <Row>(statement: RawBuilder<Row>) => transact(pool, (ctx) => ctx.query(statement))
const listQueued = (name: string) => query(sql`select attempts, last_error from graphile_worker.jobs where task_identifier = ${name}`)

async function startWorker(...jobs: Job[]): Promise<void> {
  const worker = await runJobs(database.url, pool, jobs, createLogger('silent'), { checkMilliseconds: 100 })
  onTestFinished(() => worker.stop())
}

/** Starts a process whose job never ends, and waits until it is inside that job. */
async function spawnWorker(name: string) {
  const script = `
    import { openPool } from '../db/database.ts'
    import { runJobs } from './jobs.ts'
    const [url, name] = process.argv.slice(1)
    await runJobs(url, openPool(url, 'jobs', 1), [{ name, steps: () => new Promise(() => console.log('working')) }], console, { checkMilliseconds: 100 })`
  await query(sql`select graphile_worker.add_job(${name}, queue_name := ${name})`)
  const child = spawn(process.execPath, ['--input-type=module', '-e', script, database.url, name], { cwd: import.meta.dirname })
  onTestFinished(() => void child.kill('SIGKILL'))
  await once(child.stdout, 'data')
  return child
}

test('a killed worker’s job resumes; a live worker keeps its job, even when frozen after a lost connection', async () => {
  const [killed, alive] = await Promise.all([spawnWorker('test.killed'), spawnWorker('test.alive')])
  const locks = sql`pg_locks where locktype = 'advisory' and database = (select oid from pg_database where datname = current_database())`
  const cut = await query(sql<{ pid: number }>`select pid, pg_terminate_backend(pid) from ${locks}`)
  const listRetaken = () => query(sql`select from ${locks} and pid <> all(${cut.map(({ pid }) => pid)}::int[])`)
  await expect.poll(listRetaken).toHaveLength(cut.length)
  alive.kill('SIGSTOP')
  const done: string[] = []
  await startWorker(...['test.killed', 'test.alive'].map((name) => ({ name, work: async () => void done.push(name) })))
  killed.kill('SIGKILL')
  await expect.poll(() => done).toEqual(['test.killed'])
  expect(await listQueued('test.alive')).toEqual([{ attempts: 1, lastError: null }])
})

test('a queued job runs when the clock is set to the past', async () => {
  setClock('2020-07-01T09:00:00+08:00')
  onTestFinished(() => resetClock())
  let runs = 0
  await transact(pool, (ctx) => addJob(ctx, 'test.past', {}))
  await startWorker({ name: 'test.past', work: async () => void (runs += 1) })
  await expect.poll(() => runs).toBe(1)
})

test('a failed job is tried again when the clock is set to the past', async () => {
  setClock('2020-07-01T09:00:00+08:00')
  onTestFinished(resetClock)
  let runs = 0
  await transact(pool, (ctx) => addJob(ctx, 'test.retry', {}))
  await startWorker({ name: 'test.retry', work: async () => ((runs += 1) === 1 ? Promise.reject(new Error('once')) : undefined) })
  await expect.poll(() => runs).toBe(2)
})

test('a stopping worker ends a long job between two batches, and the next worker continues it', async () => {
  const payloads: unknown[] = []
  const endless: Job = { name: 'test.long', work: async (_ctx, payload) => (payloads.push(payload) > 0 ? 'again' : undefined) }
  const worker = await runJobs(database.url, pool, [endless], createLogger('silent'), { checkMilliseconds: 100 })
  await transact(pool, (ctx) => addJob(ctx, endless.name, { id: 7 }))
  await expect.poll(() => payloads.length).toBeGreaterThan(1)
  await worker.stop()
  await expect.poll(() => listQueued(endless.name)).toEqual([{ attempts: 0, lastError: null }])
  payloads.length = 0
  await startWorker({ name: endless.name, work: async (_ctx, payload) => void payloads.push(payload) })
  await expect.poll(() => payloads).toEqual([{ id: 7 }])
})

test('after three days off, two starting workers run each missed job once, in the order of their queue', async () => {
  const done: string[] = []
  const daily = (name: string, hoursAgo: number): Job => ({
    name,
    cron: `10 ${(new Date().getUTCHours() + 24 - hoursAgo) % 24} * * *`,
    queue: 'night',
    work: async () => void done.push(name),
  })
  await query(sql`
    insert into graphile_worker._private_known_crontabs (identifier, known_since, last_execution)
    select name, platform.now() - interval '9 days', platform.now() - days * interval '1 day'
    from (values ('second', 3), ('first', null), ('onTime', 0)) v (name, days)`)
  const jobs = [daily('second', 2), daily('first', 3), daily('onTime', 4), daily('new', 4)]
  await Promise.all([startWorker(...jobs), startWorker(...jobs)])
  await expect.poll(() => query(sql`select from graphile_worker.jobs where queue_name = 'night'`)).toEqual([])
  expect(done).toEqual(['first', 'second'])
})

test('a schedule goes on after a clock that was eight hours ahead is corrected', async () => {
  await query(sql`
    insert into graphile_worker._private_known_crontabs (identifier, known_since, last_execution)
    values ('test.minutely', platform.now() + interval '8 hours', platform.now() + interval '8 hours')`)
  const schedules = parseCronItems([{ task: 'test.minutely', match: '* * * * *' }])
  for (const minutes of [0, 1])
    await transact(pool, (ctx) => queueMissedRuns(ctx, schedules), { now: new Date(Date.now() + minutes * 60_000) })
  expect(await listQueued('test.minutely')).toHaveLength(1)
})

const items = [{ id: '1' }, { id: '0' }, { id: '2' }]

test('a failing item is rolled back and recorded, and the other items are committed', async () => {
  await runJobBatch(pool, {
    name: 'test.items',
    async work(ctx) {
      await forEachInSavepoint(ctx, items, async (part, { id }) => {
        await addJob(part, 'test.written', {})
        await part.query(sql`select 1 / ${id}::int`)
      })
    },
  })
  expect(await listQueued('test.written')).toHaveLength(2)
  expect(await query(sql`select job, item, error from platform.job_failure`)).toEqual([
    { job: 'test.items', item: '0', error: 'DatabaseError 22012' },
  ])
})

test('a job without a schedule stays queued for its failed item', async () => {
  await transact(pool, (ctx) => addJob(ctx, 'test.once', {}))
  await startWorker({
    name: 'test.once',
    steps: async (within) => void (await forEachItem(within, items, ({ id }) => query(sql`select 1 / ${id}::int`))),
  })
  await expect.poll(() => listQueued('test.once')).toMatchObject([{ lastError: 'Error some items failed' }])
})

test('a batch of two minutes does not put its job to sleep for eight', () => {
  expect([sleepAfterBatch({}, 100), sleepAfterBatch({}, 120_000), sleepAfterBatch({ urgent: 'timer' }, 120_000)]).toEqual([
    400, 30_000, 1000,
  ])
})
