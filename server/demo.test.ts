/**
 * The database content decides whether this is a demo. Guards against showing sign-in codes for a real database when `NODE_ENV` is unset or
 * misspelled, and against starting production on demo accounts.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createTestDatabase, type TestDatabase } from '#test-app'
import { openPool, readConfig, sql, transact } from '#platform'
import { isDemo } from './demo.ts'

const places: Record<'empty' | 'demo' | 'real', TestDatabase | undefined> = { empty: undefined, demo: undefined, real: undefined }
beforeAll(async () => {
  for (const name of ['empty', 'demo', 'real'] as const) places[name] = await createTestDatabase()
  const put = async (name: 'demo' | 'real', statement: ReturnType<typeof sql>) => {
    const pool = openPool(places[name]?.url ?? '', 'owner', 1)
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
  for (const place of Object.values(places)) await place?.close()
})

const own = {}
const named = { DATABASE_URL: 'postgres://x/y' }
const real = { ...named, SMS_URL: 'https://sms.example', KEY_FILE: '/run/keys.json' }
const production = { ...real, NODE_ENV: 'production' }

test.each([
  ['an empty database with default settings is a demo', 'empty', own, true],
  ['demo data with default settings is a demo', 'demo', own, true],
  ['an empty external database is not a demo', 'empty', named, false],
  ['an empty external database with DEMO=1 is a demo', 'empty', { ...named, DEMO: '1' }, true],
  ['real data without NODE_ENV is not a demo', 'real', real, false],
  ['real data in production is not a demo', 'real', production, false],
  ['real data with DEMO=1 is rejected', 'real', { ...real, DEMO: '1' }, 'holds real records'],
  ['demo data with an SMS gateway is rejected', 'demo', real, 'holds the demo'],
  ['demo data in production is rejected', 'demo', { ...named, KEY_FILE: '/run/keys.json', NODE_ENV: 'production' }, 'holds the demo'],
  ['production with DEMO=1 is a demo', 'demo', { ...named, KEY_FILE: '/run/keys.json', NODE_ENV: 'production', DEMO: '1' }, true],
  ['demo data with DEMO=0 is rejected', 'demo', { ...named, DEMO: '0' }, 'holds the demo'],
] as const)('%s', async (_name, place, environment, expected) => {
  const judged = isDemo(places[place]?.url ?? '', readConfig(environment))
  if (typeof expected === 'string') await expect(judged).rejects.toThrow(expected)
  else expect(await judged).toBe(expected)
})
