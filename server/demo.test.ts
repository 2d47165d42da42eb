/**
 * A demo is told by what is in the database. Seen to fail: `NODE_ENV` unset or `prod` with a real database answered with anybody's code, and
 * production started on a database full of demo accounts.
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
  ['a laptop, nothing set', 'empty', own, true],
  ['a laptop, the demo is there', 'demo', own, true],
  ['a named database, nothing else', 'empty', named, false],
  ['a named database, the demo asked for', 'empty', { ...named, DEMO: '1' }, true],
  ['a real one without NODE_ENV', 'real', real, false],
  ['a real one', 'real', production, false],
  ['a real one that is asked to show the demo', 'real', { ...real, DEMO: '1' }, 'holds real records'],
  ['a real gateway on the demo', 'demo', real, 'holds the demo'],
  ['production on the demo', 'demo', { ...named, KEY_FILE: '/run/keys.json', NODE_ENV: 'production' }, 'holds the demo'],
  ['a public demo, asked for by name', 'demo', { ...named, KEY_FILE: '/run/keys.json', NODE_ENV: 'production', DEMO: '1' }, true],
  ['the demo, asked to stay away', 'demo', { ...named, DEMO: '0' }, 'holds the demo'],
] as const)('%s', async (_name, place, environment, expected) => {
  const judged = isDemo(places[place]?.url ?? '', readConfig(environment))
  if (typeof expected === 'string') await expect(judged).rejects.toThrow(expected)
  else expect(await judged).toBe(expected)
})
