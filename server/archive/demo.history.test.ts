/** The demo has records of every module, so its county shows a row filter or a constraint that the archive gets wrong. */
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { agencies } from '#modules/directory/agencies'
import { putAreas } from '#modules/directory/areas'
import { type App, sql, transact } from '#platform'
import { createTestApp } from '#test-app'
import { openYigongli } from '../open.ts'
import { importFromFolder } from '../test/drivers/archive.ts'
import { copyDemo } from '../test/harness/demoCopy.ts'
import { exportArchive } from './exportArchive.ts'

/** Without the cases that stay in the archive. */
const readCounts = ({ jobsPool }: App) =>
  transact(jobsPool, (ctx) =>
    ctx.query(sql`
      select key, sum(value::int) from overview.own, jsonb_each_text(numbers) where county = '532530' and value <> '0'
        and key !~ 'article|film|study-pack|exhibition-hall|assessment|form-approval' group by 1 order by 1`),
  )

test('a county of the demo joins a prefecture with the same overview counts', async () => {
  const demo = await copyDemo()
  onTestFinished(() => demo.close())
  const app = await openYigongli(demo.config, demo.url, undefined, { isMigrated: true })
  onTestFinished(() => app.close())
  const { id } = await transact(app.jobsPool, (ctx) =>
    ctx.get(sql<{ id: string }>`select id from organisations.organisation where kind = 'LOCAL_COMMITTEE' and county = '532530'`),
  )
  const folder = join(demo.config.dataDir, 'archive')
  await exportArchive({ app, url: demo.url }, folder, { organisation: id })
  const prefecture = await createTestApp([{ name: '州委', kind: 'LOCAL_COMMITTEE', above: null, county: '532500' }])
  onTestFinished(() => prefecture.close())
  await prefecture.inside(async (ctx) => {
    await putAreas(ctx, ['532530'])
    await agencies.seed?.(ctx, prefecture.app.services)
  })
  await importFromFolder(prefecture, folder)
  expect(await readCounts(prefecture.app)).toEqual(await readCounts(app))
}, 600_000)
