/** Connections and rows: retries when the server is slow, and mapping between column and property names. */
import { connect, createServer, type AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createTestDatabase, type TestDatabase } from '#test-app'
import { insert, openPool, type Pool, put, save, sql, transact, update } from '#platform'

let database: TestDatabase
let pool: Pool

beforeAll(async () => {
  database = await createTestDatabase()
  pool = openPool(database.url, 'owner', 1)
  await transact(pool, (ctx) =>
    ctx.query(
      sql`create table public.leave (id int primary key, asked_by text, last_day text default 'none', mark bytea, version int default 1)`,
    ),
  )
})

afterAll(async () => {
  await pool.end()
  await database.close()
})

const readRows = () => transact(pool, (ctx) => ctx.query(sql`select id, asked_by, last_day, mark, version from public.leave order by id`))

test('a connection attempt that times out is retried', async () => {
  const { hostname, port } = new URL(database.url)
  let connections = 0
  const busy = createServer((socket) => {
    connections += 1
    // The first two connections are accepted but get no response.
    if (connections <= 2) return socket.resume()
    const server = connect(Number(port), hostname)
    socket.pipe(server).pipe(socket)
  })
  await new Promise<void>((listening) => busy.listen(0, '127.0.0.1', listening))
  const url = new URL(database.url)
  url.host = `127.0.0.1:${(busy.address() as AddressInfo).port}`
  const retryingPool = openPool(url.href, 'owner', 1, 15_000, 1000)
  expect(await transact(retryingPool, (ctx) => ctx.get(sql`select 1 as one`))).toEqual({ one: 1 })
  expect(connections).toBe(3)
  await retryingPool.end()
  await new Promise((closed) => busy.close(closed))
})

/** This file's own table is not among the generated rows. */
const leave: string = 'public.leave'

test('rows are written and read with camel-case names, and undefined properties are skipped', async () => {
  const mark = Buffer.from('ab', 'hex')
  await transact(pool, async (ctx) => {
    await ctx.query(insert(leave, [{ id: 1, askedBy: '李阿普', lastDay: undefined, mark }]))
    await ctx.query(save(leave, {}, { id: 1 }, { askedBy: undefined, lastDay: '2026-12-20' }))
    await ctx.query(update(leave, { id: 1 }, {}))
    await ctx.query(save(leave, undefined, { id: 2 }, { askedBy: null }, { lastDay: undefined }))
    await ctx.query(put(leave, ['id'], [{ id: 2, askedBy: '白云芬' }]))
  })
  expect(await readRows()).toEqual([
    { id: 1, askedBy: '李阿普', lastDay: '2026-12-20', mark, version: 3 },
    { id: 2, askedBy: '白云芬', lastDay: 'none', mark: null, version: 1 },
  ])
})

test('inserting rows with different columns loses no value', async () => {
  await transact(pool, (ctx) => ctx.query(insert(leave, [{ id: 3 }, { id: 4, askedBy: '罗家旺' }])))
  expect(await readRows()).toMatchObject([{ id: 1 }, { id: 2 }, { id: 3, askedBy: null, lastDay: 'none' }, { id: 4, askedBy: '罗家旺' }])
})
