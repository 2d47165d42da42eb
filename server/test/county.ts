/** An installation with one county at the top: 长沙县 in Hunan, which is not the demo's province. */
import { agencies } from '#modules/directory/agencies'
import { putAreas } from '#modules/directory/areas'
import { type TestApp, createTestApp } from '#test-app'
import { sql } from '#platform'
import { registers } from '#modules/directory/registers'

export const county = '430121000000'

export interface CountyApp {
  app: TestApp
  /** The first township that has a village, and its first village. */
  township: { code: string; name: string }
  village: { code: string; name: string }
}

/** The top organisation is called 县委. No agency has staff. */
export async function openCountyApp(): Promise<CountyApp> {
  const testApp = await createTestApp([{ name: '县委', kind: 'LOCAL_COMMITTEE', above: null, county: '430121' }])
  const { services } = testApp.app
  const [township, village] = await testApp.inside(async (ctx) => {
    await putAreas(ctx, ['430121', '430181'], '43')
    await agencies.seed?.(ctx, services)
    const first = (parent: string) =>
      ctx.get(
        sql<CountyApp['village']>`select code, short_name as name from areas.area where parent_code = ${parent} order by code limit 1`,
      )
    const found = await first(county)
    return [found, await first(found.code)] as const
  })
  const close = await registers.whileOpen?.(services)
  close?.()
  return { app: testApp, township, village }
}
