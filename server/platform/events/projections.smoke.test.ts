/** Projections apply each event exactly once and in order, despite slow transactions and crashes. */
import { randomUUID } from 'node:crypto'
import pg from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { databaseUrl, createTestDatabase, waitForOpenTransactions, type TestDatabase } from '#test-app'
import {
  catchUp,
  type Context,
  type Event,
  projectionLag,
  openPool,
  type Pool,
  type Projection,
  rebuildProjection,
  sql,
  stepProjection,
  transact,
} from '#platform'
import { createLogger } from '../runtime/log.ts'
import { Metrics } from '../load/metrics.ts'
import { runProjections } from './projectionRunner.ts'

let database: TestDatabase
let pool: Pool

beforeAll(async () => {
  database = await createTestDatabase()
  pool = openPool(database.url, 'jobs', 8)
  await transact(openOwner(), (ctx) =>
    ctx.query(sql`create table public.seen (projection text, number int, primary key (projection, number))`),
  )
  await transact(openOwner(), (ctx) => ctx.query(sql`grant all on public.seen to yigongli_jobs`))
})

const owners: Pool[] = []
function openOwner(): Pool {
  const owner = openPool(database.url, 'owner', 1)
  owners.push(owner)
  return owner
}

afterAll(async () => {
  for (const owner of owners) await owner.end()
  await pool.end()
  await database.close()
})

/** A projection of this test: keeps the number of each event it has seen, and fails when it sees one twice. */
function createTestProjection(fails: (events: Event[]) => void = () => {}): Projection & { order: number[] } {
  const name = `test.${randomUUID()}`
  const order: number[] = []
  return {
    name,
    order,
    listens: [`test.`],
    async apply(ctx, events) {
      const numbers = events.map((event) => Number(event.data['number']))
      await ctx.query(sql`insert into public.seen select ${name}, * from unnest(${numbers}::int[])`)
      fails(events)
      order.push(...numbers)
    },
    async reset(ctx) {
      await ctx.query(sql`delete from public.seen where projection = ${name}`)
      order.length = 0
    },
  }
}

const readStoredNumbers = (name: string) =>
  transact(pool, (ctx) => ctx.query(sql<{ number: number }>`select number from public.seen where projection = ${name} order by 1`)).then(
    (rows) => rows.map((row) => row.number),
  )

let eventCount = 0
beforeEach(async () => {
  eventCount = 0
  await transact(openOwner(), (ctx) => ctx.query(sql`truncate platform.event`))
})

function emitEvent(ctx: Context): number {
  eventCount += 1
  ctx.emit({
    type: 'test.happened',
    county: '530000',
    nodeId: randomUUID(),
    path: 'a/',
    subjectId: randomUUID(),
    data: { number: eventCount },
  })
  return eventCount
}

const commitEvent = () => transact(pool, async (ctx) => void emitEvent(ctx))
const insertEventSql = (number: number) =>
  `insert into platform.event (county, id, type, node_id, path, subject_id, data)
   values ('530000', gen_random_uuid(), 'test.happened', gen_random_uuid(), 'a/', gen_random_uuid(), '{"number": ${number}}')`

/** A connection of its own, to hold a transaction open. */
async function connect(url = database.url): Promise<pg.Client> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  return client
}

const catchUpOne = (projection: Projection) => catchUp(pool, [projection])

describe('event reading', () => {
  test('catches up in one step although an open transaction lies between the committed events', async () => {
    await commitEvent()
    await waitForOpenTransactions(database.url)
    const slow = await connect()
    await slow.query('begin; select pg_current_xact_id()')
    await commitEvent()
    const steps: number[] = []
    const reading = catchUpOne(createTestProjection((events) => void steps.push(events.length)))
    await slow.query('select pg_sleep(0.2); commit')
    await Promise.all([reading, slow.end()])
    expect(steps).toEqual([2])
  })

  test('waits for an open transaction and reads its events in order after it commits', async () => {
    const slow = await connect()
    await slow.query('begin')
    eventCount = 1
    await slow.query(insertEventSql(1))
    await commitEvent()
    await commitEvent()
    const projection = createTestProjection()
    expect((await stepProjection(pool, projection)).seen).toBe(0)
    // Reading by position alone would return 2 and 3 here and lose 1.
    expect(projection.order).toEqual([])
    await slow.query('commit')
    await slow.end()
    await catchUpOne(projection)
    expect(projection.order).toEqual([1, 2, 3])
  })

  test('skips rolled-back events', async () => {
    const slow = await connect()
    await slow.query('begin')
    await slow.query(insertEventSql(99))
    await commitEvent()
    await slow.query('rollback')
    await slow.end()
    const projection = createTestProjection()
    await catchUpOne(projection)
    expect(projection.order).toEqual([1])
  })

  test('is not blocked by a read-only transaction', async () => {
    const reader = await connect()
    await reader.query('begin isolation level repeatable read')
    await reader.query('select count(*) from platform.event')
    await commitEvent()
    const projection = createTestProjection()
    await catchUpOne(projection)
    expect(projection.order).toEqual([1])
    await reader.query('commit')
    await reader.end()
  })

  test('is blocked by a write transaction in another database of the same server', async () => {
    const elsewhere = await connect(databaseUrl(database.url, 'postgres'))
    await elsewhere.query('begin')
    await elsewhere.query('select pg_current_xact_id()')
    await commitEvent()
    const projection = createTestProjection()
    expect((await stepProjection(pool, projection)).seen).toBe(0)
    expect(await projectionLag(pool, projection.name)).toBeGreaterThan(0)
    await elsewhere.query('rollback')
    await elsewhere.end()
    await catchUpOne(projection)
    expect(projection.order).toEqual([1])
    expect(await projectionLag(pool, projection.name)).toBe(0)
  })

  test('keeps the order of events from many concurrent writers', async () => {
    await Promise.all(
      Array.from({ length: 120 }, () =>
        transact(pool, async (ctx) => {
          for (let n = 0; n < 10; n += 1) emitEvent(ctx)
        }),
      ),
    )
    const projection = createTestProjection()
    await catchUpOne(projection)
    expect(projection.order).toHaveLength(1200)
    expect(await readStoredNumbers(projection.name)).toEqual(Array.from({ length: 1200 }, (_, n) => n + 1))
    // Each transaction's ten events are read consecutively.
    for (let i = 0; i < 1200; i += 10) expect(projection.order[i + 9]).toBe((projection.order[i] ?? 0) + 9)
  })
})

describe('a step', () => {
  test('that fails is rolled back, and the next one applies the events once', async () => {
    await commitEvent()
    await commitEvent()
    let broken = true
    const projection = createTestProjection(() => {
      if (broken) throw new Error('broken')
    })
    await waitForOpenTransactions(database.url)
    await expect(stepProjection(pool, projection)).rejects.toThrow('broken')
    expect(await readStoredNumbers(projection.name)).toEqual([])
    broken = false
    await catchUpOne(projection)
    expect(projection.order).toEqual([1, 2])
  })

  test('whose connection is killed is rolled back, and the next one applies the events once', async () => {
    await commitEvent()
    const projection = createTestProjection()
    const killed: Projection = {
      ...projection,
      async apply(ctx, events) {
        await projection.apply(ctx, events)
        const { pid } = await ctx.get(sql<{ pid: number }>`select pg_backend_pid() as pid`)
        const killer = await connect()
        await killer.query('select pg_terminate_backend($1)', [pid])
        await killer.end()
      },
    }
    await waitForOpenTransactions(database.url)
    await expect(stepProjection(pool, killed)).rejects.toThrow(/terminat|connection error/)
    expect(await readStoredNumbers(projection.name)).toEqual([])
    projection.order.length = 0
    await catchUpOne(projection)
    expect(projection.order).toEqual([1])
  })

  test('run by several workers at once applies each event once', async () => {
    for (let n = 0; n < 30; n += 1) await commitEvent()
    const projection = createTestProjection()
    await Promise.all(Array.from({ length: 6 }, () => catchUpOne(projection)))
    await catchUpOne(projection)
    expect(projection.order).toEqual(Array.from({ length: 30 }, (_, n) => n + 1))
  })

  test('without new events uses no transaction id', async () => {
    await commitEvent()
    const projection = createTestProjection()
    await catchUpOne(projection)
    const locked = () =>
      transact(pool, (ctx) => ctx.get(sql`select xmax::text as "lockedBy" from platform.projection where name = ${projection.name}`))
    const before = await locked()
    for (let n = 0; n < 5; n += 1) await stepProjection(pool, projection)
    // The row's last locker is unchanged, so no step took the lock or a transaction id.
    expect(await locked()).toEqual(before)
  })
})

test('a rebuild replays all events and restores missing data', async () => {
  for (let n = 0; n < 5; n += 1) await commitEvent()
  const projection = createTestProjection()
  await catchUpOne(projection)
  await transact(pool, (ctx) => ctx.query(sql`delete from public.seen where projection = ${projection.name} and number = 3`))
  await rebuildProjection(pool, projection)
  expect(await readStoredNumbers(projection.name)).toEqual([1, 2, 3, 4, 5])
  expect(await projectionLag(pool, projection.name)).toBe(0)
})

test('a projection with a batch size gets a backlog in parts, and misses no event', async () => {
  for (let n = 0; n < 5; n += 1) await commitEvent()
  const sizes: number[] = []
  const projection = { ...createTestProjection((events) => sizes.push(events.length)), batchSize: 2 }
  await catchUpOne(projection)
  expect([Math.max(...sizes), projection.order]).toEqual([2, [1, 2, 3, 4, 5]])
})

test('a projection that has not started has lag when events exist', async () => {
  await commitEvent()
  expect(await projectionLag(pool, createTestProjection().name)).toBeGreaterThan(0)
})

test('a failing projection records its error without data values and does not block the others', async () => {
  await commitEvent()
  const name = '张三丰'
  const broken: Projection = {
    ...createTestProjection(),
    async apply(ctx) {
      await ctx.query(sql`select ${name}::int`)
    },
  }
  const healthy = createTestProjection()
  const lines: string[] = []
  const running = runProjections(
    pool,
    [broken, healthy],
    createLogger('error', { write: (line) => void lines.push(line) }),
    new Metrics(pool),
  )
  const failure = () =>
    transact(pool, (ctx) => ctx.find(sql<{ failure: string | null }>`select failure from platform.projection where name = ${broken.name}`))
  await expect.poll(() => healthy.order).toEqual([1])
  await commitEvent()
  await expect.poll(() => healthy.order).toEqual([1, 2])
  // The cursor row is made by the first step that succeeds, or is there already for one that worked before.
  await transact(pool, (ctx) => ctx.query(sql`insert into platform.projection (name) values (${broken.name}) on conflict do nothing`))
  await expect.poll(failure).toMatchObject({ failure: 'DatabaseError 22P02' })
  await running.stop()
  expect(lines.join('')).toContain('22P02')
  expect(lines.join('')).not.toContain(name)
})

// A separate step would cost each projection eight round trips for events that it ignores.
test('projections skip irrelevant events together and miss no relevant ones', async () => {
  const uninterested = Array.from({ length: 12 }, () => ({ ...createTestProjection(), listens: ['other.', 'test.happ'] }))
  const [byName, byBeginning] = [{ ...createTestProjection(), listens: ['test.happened'] }, createTestProjection()]
  const every = [...uninterested, byName, byBeginning]
  await commitEvent()
  await catchUp(pool, every)
  let queries = 0
  const counting = { ...pool, connect: () => ((queries += 1), pool.connect()) }
  const running = runProjections(counting, every, createLogger('error', { write: () => {} }), new Metrics(pool))
  await expect.poll(() => queries).toBeGreaterThan(every.length + 2)
  await commitEvent()
  await commitEvent()
  await expect.poll(() => Promise.all(every.map(({ name }) => projectionLag(pool, name)))).toEqual(every.map(() => 0))
  await running.stop()
  expect([byName.order, byBeginning.order, uninterested.flatMap(({ order }) => order)]).toEqual([[1, 2, 3], [1, 2, 3], []])
  const movers = sql`select distinct xmin::text from platform.projection where name = any(${uninterested.map(({ name }) => name)}::text[])`
  expect((await transact(pool, (ctx) => ctx.query(movers))).length, 'transactions that advanced the projections').toBeLessThan(
    uninterested.length / 2,
  )
})

// If each polled by itself, an idle app would run dozens of transactions a second.
test('idle projections share one polling query, and poll less often than busy ones', async () => {
  const countQueriesPerSecond = async (projections: Projection[]) => {
    let queries = 0
    const counting = { ...pool, connect: () => ((queries += 1), pool.connect()) }
    const running = runProjections(counting, projections, createLogger('error', { write: () => {} }), new Metrics(pool))
    // By then all projections have caught up.
    await expect.poll(() => queries).toBeGreaterThan(2 * projections.length)
    const before = queries
    const from = Date.now()
    await expect.poll(() => Date.now(), { interval: 50 }).toBeGreaterThan(from + 4000)
    await running.stop()
    return (1000 * (queries - before)) / (Date.now() - from)
  }
  const many = await countQueriesPerSecond(Array.from({ length: 12 }, () => createTestProjection()))
  const one = await countQueriesPerSecond([createTestProjection()])
  expect(many).toBeLessThan(3 * one)
  expect(one, 'a busy projection polls ten times a second').toBeLessThan(7)
})
