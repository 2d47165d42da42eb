/**
 * The database content decides whether this is a demo. Guards against showing sign-in codes for a real database when `NODE_ENV` is unset or
 * misspelled, and against starting production on demo accounts. Also tests how the history resumes.
 */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { createTestApp, createTestDatabase, type TestDatabase } from '#test-app'
import { type Module, openPool, readConfig, sql, transact } from '#platform'
import { isDemo } from './demo.ts'
import { seedDemoHistory } from './seed.ts'

const databases: Record<'empty' | 'demo' | 'real', TestDatabase | undefined> = { empty: undefined, demo: undefined, real: undefined }
beforeAll(async () => {
  for (const name of ['empty', 'demo', 'real'] as const) databases[name] = await createTestDatabase()
  const put = async (name: 'demo' | 'real', statement: ReturnType<typeof sql>) => {
    const pool = openPool(databases[name]?.url ?? '', 'owner', 1)
    await transact(pool, (ctx) => ctx.query(statement)).finally(() => pool.end())
  }
  const organisation = sql`
    insert into organisations.organisation (id, name_full, name, short_name, kind, sector, path, county, area_code, established_on, pinyin, initials, unit_situation)
    values (gen_random_uuid(), '省委', '省委', '省委', 'LOCAL_COMMITTEE', 'GOV', 'a/', '530000', '530000000000', '1950-01-01', '', '', 'SAME_AS_SUPERIOR')`
  await put('demo', organisation)
  await put('real', organisation)
  await put(
    'demo',
    sql`insert into identity.demo_person (phone, name, post, story, face, place) values ('19900000001', '李阿普', '书记', '', 'mobile', 1)`,
  )
})
afterAll(async () => {
  for (const database of Object.values(databases)) await database?.close()
})

const defaultEnv = {}
const externalDatabaseEnv = { DATABASE_URL: 'postgres://x/y' }
const realEnv = { ...externalDatabaseEnv, SMS_URL: 'https://sms.example', KEY_FILE: '/run/keys.json' }
const productionEnv = { ...realEnv, NODE_ENV: 'production' }

test.each([
  ['an empty database with default settings is a demo', 'empty', defaultEnv, true],
  ['demo data with default settings is a demo', 'demo', defaultEnv, true],
  ['an empty external database is not a demo', 'empty', externalDatabaseEnv, false],
  ['an empty external database with DEMO=1 is a demo', 'empty', { ...externalDatabaseEnv, DEMO: '1' }, true],
  ['real data without NODE_ENV is not a demo', 'real', realEnv, false],
  ['real data in production is not a demo', 'real', productionEnv, false],
  ['real data with DEMO=1 is rejected', 'real', { ...realEnv, DEMO: '1' }, 'holds real records'],
  ['demo data with an SMS gateway is rejected', 'demo', realEnv, 'holds the demo'],
  [
    'demo data in production is rejected',
    'demo',
    { ...externalDatabaseEnv, KEY_FILE: '/run/keys.json', NODE_ENV: 'production' },
    'holds the demo',
  ],
  [
    'production with DEMO=1 is a demo',
    'demo',
    { ...externalDatabaseEnv, KEY_FILE: '/run/keys.json', NODE_ENV: 'production', DEMO: '1' },
    true,
  ],
  ['demo data with DEMO=0 is rejected', 'demo', { ...externalDatabaseEnv, DEMO: '0' }, 'holds the demo'],
] as const)('%s', async (_name, database, environment, expected) => {
  const result = isDemo(databases[database]?.url ?? '', readConfig(environment))
  if (typeof expected === 'string') await expect(result).rejects.toThrow(expected)
  else expect(await result).toBe(expected)
})

test('a failed or interrupted history is redone by the next run, and a finished one is not', async () => {
  const testApp = await createTestApp([])
  onTestFinished(() => testApp.close())
  const done: string[] = []
  const run = (first: NonNullable<Module['seedHistory']>, signal?: AbortSignal) => {
    const others = ['overview', 'second'].map((name) => ({ name, tables: [], seedHistory: async () => {} }))
    const all = [{ name: 'first', tables: [], seedHistory: first }, ...others]
    return seedDemoHistory(testApp.url, testApp.app, all, (name) => done.push(name), signal)
  }
  const controller = new AbortController()
  await run(async (ctx) => {
    controller.abort()
    await ctx.query(sql`select pg_sleep(200)`)
  }, controller.signal)
  expect(done).toEqual([])
  await expect(run(() => Promise.reject(new Error('broken')))).rejects.toThrow('first: broken')
  await run(async () => {})
  await run(async () => {})
  expect(done).toEqual(['second', 'overview', 'first', 'overview'])
})
