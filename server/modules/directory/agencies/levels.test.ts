/** Places that lack the county or the prefecture level. */
import { expect, onTestFinished, test } from 'vitest'
import { putAreas } from '#modules/directory/areas'
import { createTestApp } from '#test-app'
import { sql } from '#platform'
import { officesFor } from './read.ts'
import { seed } from './seed.ts'

test.each([
  ['441900', '441900003001', ['东莞市民政局', '东莞市民政局'], 1],
  ['500000', '500101001001', ['万州区民政局', '重庆市民政局'], 39],
])('with %s at the top, the county and prefecture work of %s goes to %j', async (top, village, names, governments) => {
  const testApp = await createTestApp([{ name: '市委', kind: 'LOCAL_COMMITTEE', above: null, county: top }], { spoilt: true })
  onTestFinished(() => testApp.close())
  await testApp.inside(async (ctx) => {
    await putAreas(ctx, [village.slice(0, 6)], top.slice(0, 2))
    await seed(ctx)
    const offices = await officesFor(
      ctx,
      village.slice(0, 9).padEnd(12, '0'),
      ['COUNTY', 'PREFECTURE'].map((level) => ({ matter: 'CIVIL_AFFAIRS', level })),
    )
    expect(offices.map((office) => office?.name)).toEqual(names)
    expect(await ctx.query(sql`select from agencies.agency where kind = 'GOVERNMENT'`)).toHaveLength(governments)
  })
})
