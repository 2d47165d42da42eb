/** Group commit: calls that arrive together commit together, and each gets its own result. */
import { randomUUID } from 'node:crypto'
import pg from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { createTestDatabase, type TestDatabase } from '#test-app'
import { type Context, DomainError, openPool, type Pool, sql } from '#platform'
import { GroupCommit } from './groupCommit.ts'
import { toDomainError } from '../http/errorResponse.ts'

let database: TestDatabase
let pool: Pool
let owner: pg.Client

beforeAll(async () => {
  database = await createTestDatabase()
  pool = openPool(database.url, 'app', 4)
  owner = new pg.Client({ connectionString: database.url })
  await owner.connect()
  await owner.query('create table public.mark (n int primary key, xid xid8 default pg_current_xact_id())')
  await owner.query('grant all on public.mark to yigongli_app')
})

afterAll(async () => {
  await owner.end()
  await pool.end()
  await database.close()
})

beforeEach(() => owner.query('truncate public.mark'))

/** Inserts each number. Rejects multiples of ten, and fails with an SQL error on `poison`. */
async function insertNumbers(ctx: Context, numbers: number[], poison = -1): Promise<(string | DomainError)[]> {
  const wanted = numbers.filter((n) => n % 10 !== 0)
  await ctx.query(sql`insert into public.mark (n) select * from unnest(${wanted.map((n) => (n === poison ? null : n))}::int[])`)
  return numbers.map((n) => (n % 10 === 0 ? new DomainError('WRONG_STATE') : `marked ${n}`))
}

const outcome = (answer: Promise<unknown>) => answer.then(String, (error: unknown) => toDomainError(error).code)
const numbers = (from: number, until: number) => Array.from({ length: until - from }, (_, i) => from + i)
const noOwnRecord = () => null

describe('a batch', () => {
  test('gives each call its own result and uses few transactions', async () => {
    const batch = new GroupCommit<number, string>(pool, 50, insertNumbers, noOwnRecord)
    const outcomes = await Promise.all(numbers(1, 301).map((n) => outcome(batch.add(String(n), n))))
    expect(outcomes).toEqual(numbers(1, 301).map((n) => (n % 10 === 0 ? 'WRONG_STATE' : `marked ${n}`)))
    const { rows } = await owner.query<{ marks: number; groups: number }>(
      'select count(*)::int as marks, count(distinct xid)::int as groups from public.mark',
    )
    expect(rows[0]?.marks).toBe(270)
    expect(rows[0]?.groups).toBeLessThan(30)
  })

  test('starts in parallel when enough calls wait, with at most two running', async () => {
    const gate = Promise.withResolvers<void>()
    const sizes: number[] = []
    const batch = new GroupCommit<number, string>(
      pool,
      50,
      async (ctx, inputs) => {
        sizes.push(inputs.length)
        await gate.promise
        return insertNumbers(ctx, inputs)
      },
      noOwnRecord,
    )
    const begun = (groups: number) => expect.poll(() => sizes.length).toBe(groups)
    const add = (from: number, until: number) => numbers(from, until).map((n) => outcome(batch.add(String(n), n)))
    const results = add(1, 2)
    await begun(1)
    results.push(...add(2, 13))
    await new Promise((resolve) => setTimeout(resolve, 50))
    expect(sizes).toEqual([1])
    results.push(...add(13, 14))
    await begun(2)
    results.push(...add(14, 40))
    await new Promise((resolve) => setTimeout(resolve, 50))
    expect(sizes).toEqual([1, 12])
    gate.resolve()
    expect(await Promise.all(results)).toEqual(numbers(1, 40).map((n) => (n % 10 === 0 ? 'WRONG_STATE' : `marked ${n}`)))
  })

  test('with one failing call still completes the others', async () => {
    const batch = new GroupCommit<number, string>(pool, 50, (ctx, inputs) => insertNumbers(ctx, inputs, 7), noOwnRecord)
    const outcomes = await Promise.all(numbers(1, 41).map((n) => outcome(batch.add(String(n), n))))
    // Without retrying each call alone, all forty would fail.
    expect(outcomes.filter((o) => o === 'UNEXPECTED')).toHaveLength(1)
    expect(outcomes[6]).toBe('UNEXPECTED')
    expect(outcomes.filter((o) => o.startsWith('marked'))).toHaveLength(35)
    expect(outcomes.filter((o) => o === 'WRONG_STATE')).toHaveLength(4)
  })

  test('that returns too few results fails', async () => {
    const batch = new GroupCommit<number, string>(pool, 50, async () => [], noOwnRecord)
    expect(await outcome(batch.add('', 1))).toBe('UNEXPECTED')
  })

  test('that loses its connection gives every call DATABASE_AWAY and writes nothing', async () => {
    const batch = new GroupCommit<number, string>(
      pool,
      50,
      async (ctx, inputs) => {
        const results = await insertNumbers(ctx, inputs)
        const { pid } = await ctx.get(sql<{ pid: number }>`select pg_backend_pid() as pid`)
        await owner.query('select pg_terminate_backend($1)', [pid])
        return results
      },
      noOwnRecord,
    )
    const outcomes = await Promise.all([1, 2, 3].map((n) => outcome(batch.add(String(n), n))))
    expect(outcomes).toEqual(['DATABASE_AWAY', 'DATABASE_AWAY', 'DATABASE_AWAY'])
    expect((await owner.query('select from public.mark')).rowCount).toBe(0)
  })

  test('sets row-level security to its callers’ own records and no scope', async () => {
    const seen: { scope: string; self: string }[] = []
    const batch = new GroupCommit<string, string>(
      pool,
      50,
      async (ctx, inputs) => {
        seen.push(await ctx.get(sql`select current_setting('app.scope', true) as scope, current_setting('app.self', true) as self`))
        return inputs
      },
      (id) => id,
    )
    const [a, b] = [randomUUID(), randomUUID()]
    await Promise.all([batch.add(a, a), batch.add(b, b)])
    expect(seen).toEqual([{ scope: '', self: `{${a},${b}}` }])
  })
})

test('new calls get BUSY when five thousand are waiting', async () => {
  let open = () => {}
  const gate = new Promise<void>((resolve) => (open = resolve))
  const batch = new GroupCommit<number, number>(pool, 10, async (_ctx, inputs) => (await gate, inputs), noOwnRecord)
  const waiting = numbers(0, 5000).map((n) => batch.add(String(n), n))
  expect(await outcome(batch.add('5001', 5001))).toBe('BUSY')
  open()
  expect(await Promise.all(waiting)).toEqual(numbers(0, 5000))
})

// With a FIFO queue, one client's four thousand calls would delay every other client.
test('a client that sends thousands of calls delays only itself and cannot fill the queue', async () => {
  const gates: (() => void)[] = []
  const groups: number[][] = []
  let isBlocked = true
  const batch = new GroupCommit<number, number>(
    pool,
    10,
    async (_ctx, inputs) => {
      groups.push(inputs)
      if (isBlocked) await new Promise<void>((open) => gates.push(open))
      return inputs
    },
    noOwnRecord,
  )
  const many = numbers(0, 4000).map((n) => outcome(batch.add('one', n)))
  await expect.poll(() => groups.length).toBe(2)
  const others = [4001, 4002].map((n) => batch.add(`other ${n}`, n))
  gates.shift()?.()
  await expect.poll(() => groups.length).toBe(3)
  expect(groups[2]).toEqual([20, 4001, 4002, 21, 22, 23, 24, 25, 26, 27])
  isBlocked = false
  for (const open of gates) open()
  expect(await Promise.all(others)).toEqual([4001, 4002])
  expect((await Promise.all(many)).filter((result) => result === 'BUSY')).toHaveLength(2750)
})
