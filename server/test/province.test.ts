/** The benchmarks insert their data directly, bypassing the modules, so it must still match the schema. */
import { expect, test } from 'vitest'
import { createTestDatabase } from '#test-app'
import { buildProvince } from '../../bench/province.ts'

// Otherwise a removed column would be noticed only at the next benchmark run.
test('the benchmark data can be inserted into the current schema', async () => {
  const place = await createTestDatabase()
  const built = await buildProvince(place.url, { branches: 30, members: 90, gatherings: 60 }).finally(() => place.close())
  expect(built.map(({ step }) => step)).toEqual(['areas', 'organisations', 'members', 'gatherings'])
})
