/** The demo opens on the places of its tours, and can be used while the rest of the province is written. */
import { afterAll, beforeAll, expect, test, inject } from 'vitest'
import { demoId, listDemoParts } from '#modules/directory/organisations'
import { sql, transact } from '#platform'
import { modules } from '../../server/modules.ts'
import { seedDemoProvince } from '../../server/seed.ts'
import { runStatement } from '../../server/test/harness/database.ts'
import { assertProjectionsConsistent } from '../../server/test/harness/projectionConsistency.ts'
import { checkPage, createTestSite, goToConsolePage, saveScreenshot, type TestSite } from './testSite.ts'
import { startClock, workingDay } from '../../server/test/harness/testClock.ts'

let site: TestSite
beforeAll(async () => {
  // The only test on the real clock, because a newcomer starts the demo on today's date. `CLOCK` still applies.
  startClock(inject('clockStart') === workingDay ? undefined : inject('clockStart'))
  site = await createTestSite({ isFirstStart: true })
})
afterAll(() => site.close())

test('a secretary confirms a meeting while the province loads, and an interrupted load resumes', async () => {
  const branchId = demoId('branch', '隔界村')
  const draft = await transact(site.app.jobsPool, (ctx) =>
    ctx.get(sql<{ id: string }>`select id from meetings.gathering where organisation_id = ${branchId} and state = 'DRAFT_MINUTES' limit 1`),
  )
  const phone = await site.openAs('李阿普', `/meetings/${branchId}/${draft.id}`)
  const progress = phone.getByRole('progressbar', { name: '演示数据生成中' })
  expect(await progress.getAttribute('value')).toBe('0')
  await checkPage(phone, 'demo-loading')

  const written: string[] = []
  const interrupt = new AbortController()
  const loading = seedDemoProvince(site.databaseUrl, site.app, modules, (part) => written.push(part), interrupt.signal)
  try {
    await phone.getByRole('button', { name: '确认', exact: true }).click()
    await phone.getByRole('dialog').getByRole('button', { name: '确认', exact: true }).click()
    await phone.getByRole('button', { name: '归档', exact: true }).waitFor()
    await expect.poll(() => written.length).toBeGreaterThan(1)
    await expect.poll(() => progress.getAttribute('value')).not.toBe('0')
  } finally {
    interrupt.abort()
    await loading
  }

  const [, ...parts] = await listDemoParts()
  const before = written.length
  const afterOnePart = new AbortController()
  await seedDemoProvince(site.databaseUrl, site.app, modules, (part) => afterOnePart.abort(written.push(part)), afterOnePart.signal)
  expect(written).toEqual(['assessments.tour', ...parts.slice(0, before).map(({ name }) => name)])
  await assertProjectionsConsistent(site.app)

  // The tour 远程年终考核 does not wait for the province.
  const expert = await site.openAs('起玉平', '/console', { size: 'console' })
  await expert.getByRole('link', { name: '进入考核会' }).first().waitFor()
  await expert.context().close()

  const visitor = await site.openAs('陈国安', '/console', { size: 'console' })
  await goToConsolePage(visitor, '流动党员')
  await visitor.getByRole('row', { name: /张绍明/ }).waitFor()
  await checkPage(visitor, 'demo-loading-list')
  await visitor.context().close()

  const screen = await site.openAs('王海燕', '/screen', { size: 'screen', theme: 'dark' })
  const alarm = await screen.getByText('处置中').last().boundingBox()
  expect((await screen.locator('.demo-progress').boundingBox())?.y).toBeGreaterThan((alarm?.y ?? NaN) + (alarm?.height ?? NaN))
  await saveScreenshot(screen, 'demo-loading-screen')
  await screen.context().close()

  await phone.evaluate(() => localStorage.setItem('yigongli.elder', 'yes'))
  await phone.reload()
  expect((await progress.boundingBox())?.width).toBeGreaterThan(100)
  await checkPage(phone, 'demo-loading-elder')

  const desk = await site.openAs('杨志强', '/console', { size: 'console' })
  await desk.setViewportSize({ width: 390, height: 800 })
  const box = desk.getByRole('complementary', { name: '演示数据生成中' })
  expect((await box.getByRole('progressbar').boundingBox())?.width).toBeGreaterThan(100)
  await desk.context().setOffline(true)
  await box.getByText('未连接服务器').waitFor()
  await saveScreenshot(desk, 'demo-disconnected')
  await desk.context().setOffline(false)
  await box.getByText('可先行体验').waitFor()
  await desk.setViewportSize({ width: 1280, height: 800 })
  await checkPage(desk, 'demo-loading-console')
  await box.getByRole('button', { name: '关闭' }).click()
  await box.waitFor({ state: 'detached' })

  await runStatement(site.databaseUrl, 'update identity.demo_history set is_done = true')
  await progress.waitFor({ state: 'detached' })
})
