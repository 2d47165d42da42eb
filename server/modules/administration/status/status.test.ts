import pg from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getSystemStatus } from '#contract/administration/status'
import { listMyTasks } from '#contract/portal/tasks'
import { rebuildProjection } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { runJobToEnd } from '../../../test/harness/passTime.ts'

let testApp: TestApp
let admin: Person
let owner: pg.Client

beforeAll(async () => {
  testApp = await createTestApp()
  admin = await testApp.signIn('SYSTEM_ADMIN', '省委')
  owner = new pg.Client({ connectionString: testApp.url })
  await owner.connect()
})
afterAll(async () => {
  await owner.end()
  await testApp.close()
})

const getStatus = () => admin.call(getSystemStatus, { params: { organisationId: testApp.node('省委').id } })
const findTask = async () => (await admin.call(listMyTasks)).items.find(({ kind }) => kind === 'status.fault')
const getMetrics = async () =>
  (await testApp.app.http.inject({ url: '/metrics', headers: { authorization: 'Bearer the operator of this test' } })).body

test('a new installation lacks only a backup @main', async () => {
  expect((await getStatus()).checks.filter(({ ok }) => !ok)).toMatchObject([{ key: 'backupAge', value: null }])
  expect(await getMetrics()).toContain('yigongli_backup_age_seconds +Inf')
})

test('a database that does not archive its log has no metrics on archiving', async () => {
  const { rows } = await owner.query<{ archive_mode: string }>('show archive_mode')
  expect((await getMetrics()).includes('yigongli_wal_')).toBe(rows[0]?.archive_mode !== 'off')
})

test('one failing branch does not stop the others’ duties, and is shown until it succeeds', async () => {
  const { app } = testApp
  const { id } = testApp.node('甲村党支部')
  for (const projection of app.projections) if (projection.name.startsWith('duties')) await rebuildProjection(app.jobsPool, projection)
  expect((await owner.query(`update duties.outlook set look_again_on = '2000-01-01'`)).rowCount).toBeGreaterThan(1)
  await owner.query(`alter table duties.outlook add constraint broken check (organisation_id <> '${id}') not valid`)
  await runJobToEnd(app, 'duties.turnTheDay')
  expect((await owner.query(`select organisation_id as id from duties.outlook where look_again_on = '2000-01-01'`)).rows).toEqual([{ id }])
  expect((await getStatus()).failures).toEqual([{ job: 'duties.turnTheDay', item: id, count: 1, error: 'DatabaseError 23514 broken' }])
  expect(await findTask()).toMatchObject({ note: { zh: '失败任务' }, href: '/console/status' })

  await owner.query('alter table duties.outlook drop constraint broken')
  await runJobToEnd(app, 'duties.turnTheDay')
  expect((await getStatus()).failures, 'not retried at once').toHaveLength(1)
  await owner.query(`update platform.job_failure set failed_at = failed_at - interval '1 hour'`)
  await runJobToEnd(app, 'duties.turnTheDay')
  expect((await getStatus()).failures).toEqual([])
  expect(await findTask()).toBeUndefined()
})

test('the page counts the backfills that are left', async () => {
  await owner.query(`delete from platform.backfill; insert into platform.backfill (name) values ('members.deaths')`)
  expect((await getStatus()).catchUp).toEqual({ backfills: 1, changes: 0 })
  await runJobToEnd(testApp.app, 'platform.backfill')
  expect((await getStatus()).catchUp).toEqual({ backfills: 0, changes: 0 })
})

test('a failed and late job, a refused message and an old backup show on the page and as metrics', async () => {
  const now = `'${new Date().toISOString()}'::timestamptz`
  await owner.query(`
    select graphile_worker.add_job('cases.follow', run_at := least(pg_catalog.now(), platform.now()) - interval '1 hour', job_key := 'late');
    update graphile_worker._private_jobs set attempts = 1, last_error = 'Error' where key = 'late';
    insert into sms.message (id, at, template, provider, outcome, reason) values (gen_random_uuid(), ${now}, 'CODE', 'MAS', 'REFUSED', '');
    insert into status.backup values (gen_random_uuid(), ${now} - interval '2 days', 1), (gen_random_uuid(), ${now} - interval '9 days', 1)`)
  const { checks, failures } = await getStatus()
  expect(checks.filter(({ ok }) => !ok).map(({ key }) => key)).toEqual(['failedJobs', 'jobLag', 'backupAge', 'undeliveredSms'])
  expect(failures).toEqual([{ job: 'cases.follow', item: null, count: 1, error: 'Error' }])
  const metrics = await getMetrics()
  for (const line of [
    /failed_jobs 1\n/,
    /job_lag_seconds 36\d\d\n/,
    /undelivered_sms 1\n/,
    /undelivered_webhooks 0\n/,
    /disk_free_bytes [1-9]/,
    /backup_age_seconds 1728\d\d\n/,
  ])
    expect(metrics).toMatch(line)
})
