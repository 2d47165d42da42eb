/**
 * Node, SQL, column defaults and jobs share one clock. These tests fail if a column default uses real time, or if a transaction does not
 * pass the clock's offset to PostgreSQL.
 */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { type TestApp, createTestApp, resetClock } from '#test-app'
import { setClock, sql } from '#platform'

let testApp: TestApp
beforeAll(async () => {
  testApp = await createTestApp()
})
afterEach(() => resetClock())
afterAll(() => testApp.close())

const leapDay = new Date('2028-02-29T00:30:00+08:00')

/** The current time according to each source. */
const readClocks = () =>
  testApp.inside(async (ctx) => {
    const sqlTimes = await ctx.get(sql<{ now: string; moment: string; today: string }>`
      select platform.now() as now, platform.moment() as moment, platform.today() as today`)
    const { made } = await ctx.get(sql<{ made: string }>`
      insert into platform.attempt (kind, key, window_start) values ('clock', 'x', platform.now()) returning window_start as made`)
    const { given } = await ctx.get(sql<{ given: string }>`
      insert into platform.blob (sha256, bytes, media_type) values (sha256(random()::text::bytea), 0, 'x/y') returning stored_at as given`)
    return {
      ...sqlTimes,
      made,
      given,
      ctx: ctx.now.toISOString(),
      node: new Date().toISOString(),
      called: new Date(Date.now()).toISOString(),
    }
  })

test('Node, SQL and column defaults all follow a clock set to a leap day', async () => {
  setClock(leapDay)
  const { today, ...moments } = await readClocks()
  expect(today, 'the day is that of Shanghai, a day ahead of UTC').toBe('2028-02-29')
  for (const [source, moment] of Object.entries(moments)) {
    expect(Date.parse(moment) - leapDay.getTime(), source).toBeGreaterThanOrEqual(0)
    expect(Date.parse(moment) - leapDay.getTime(), source).toBeLessThan(30_000)
  }
  expect(new Date(0).toISOString(), 'an explicit date is not shifted').toBe('1970-01-01T00:00:00.000Z')
  expect(new Date(0)).toBeInstanceOf(Date)
  expect(Object.keys(Date), 'fake timers copy enumerable properties').toEqual([])
})

test('an error response has the app’s time in its Date header', async () => {
  setClock(leapDay)
  const { statusCode, headers } = await testApp.app.http.inject('/api/me')
  expect([statusCode, headers.date]).toEqual([401, expect.stringContaining('28 Feb 2028 16:30')])
})

test('no column default bypasses the platform clock', async () => {
  const others = await testApp.inside((ctx) =>
    ctx.query(sql<{ name: string }>`
      select table_schema || '.' || table_name || '.' || column_name as name from information_schema.columns
      where table_schema not in ('migration', 'graphile_worker', 'pg_catalog', 'information_schema')
        and column_default ~* '(^|[^.])(now|clock_timestamp|statement_timestamp)\\(|current_(date|time)'`),
  )
  expect(others).toEqual([])
})

test('cron jobs run at their scheduled times while the clock advances by months', async () => {
  const hours: string[] = []
  const jobs = [{ name: 'a.b', cron: '5 0,4 1 * *', work: async () => void hours.push(new Date().toISOString().slice(0, 16)) }]
  setClock('2026-12-31T23:50:00+08:00')
  const { passTime } = await import('../../test/harness/passTime.ts')
  await passTime({ ...testApp.app, jobs }, new Date('2027-03-01T09:00:00+08:00'))
  expect(hours).toEqual(['2027-01-01T00:05', '2027-01-01T04:05', '2027-02-01T00:05', '2027-02-01T04:05', '2027-03-01T00:05'])
  expect(new Date().toISOString().slice(0, 16)).toBe('2027-03-01T01:00')
})
