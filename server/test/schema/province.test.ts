/** The benchmarks insert their data directly, bypassing the modules, so it must still match the schema. */
import { expect, test } from 'vitest'
import { createTestDatabase } from '#test-app'
import { buildProvince } from '../../../bench/province.ts'

// Otherwise a removed column would be noticed only at the next benchmark run.
test('the benchmark data can be inserted into the current schema', async () => {
  const database = await createTestDatabase()
  const built = await buildProvince(database.url, { branches: 30, members: 90, gatherings: 60 }).finally(() => database.close())
  expect(built.map(({ step }) => step)).toEqual(['areas', 'organisations', 'members', 'gatherings'])
})
