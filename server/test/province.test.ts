/** The benchmarks write their province past the modules: it must still fit the tables. */
import { expect, test } from 'vitest'
import { createTestDatabase } from '#test-app'
import { buildProvince } from '../../bench/province.ts'

// Was: a column that had gone, found only when somebody measured again.
test('the province of the benchmarks can be built', async () => {
  const place = await createTestDatabase()
  const built = await buildProvince(place.url, { branches: 30, members: 90, gatherings: 60 }).finally(() => place.close())
  expect(built.map(({ step }) => step)).toEqual(['areas', 'organisations', 'members', 'gatherings'])
})
