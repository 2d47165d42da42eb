/** A backup can name segments whose files were deleted before they were copied, or that a bucket no longer has. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getBroadcast, putBroadcast } from '#contract/media/live'
import { runJobBatch, sql } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { segmentKey } from './segments.ts'

let testApp: TestApp
beforeAll(async () => void (testApp = await createTestApp()))
afterAll(() => testApp.close())

test.each([
  { kept: [1], expected: { hasReplay: true, replayAssetId: expect.any(String) } },
  { kept: [], expected: { hasReplay: false, replayAssetId: null } },
])('with only the segments $kept left, no replay is “being prepared” for ever', async ({ kept, expected }) => {
  const { jobs, jobsPool, services } = testApp.app
  const organiser = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const id = randomUUID()
  const [startsAt = '', endsAt = ''] = [0, 3_600_000].map((offset) => new Date(Date.now() + offset).toISOString())
  await organiser.call(putBroadcast, {
    params: { organisationId: testApp.node('甲县委').id, broadcastId: id },
    body: { title: '专题党课', speaker: '陈老师', audience: 'MEMBERS', startsAt, endsAt },
  })
  await testApp.inside(async (ctx) => {
    await ctx.query(sql`update live.broadcast set state = 'ENDED', last_segment_at = platform.now() where id = ${id}`)
    await ctx.query(sql`insert into live.segment select ${id}::uuid, n, 0, n * 2, 2 from generate_series(0, 1) n`)
  })
  for (const sequence of kept) await services.files.encrypted.write(segmentKey(id, 'high', sequence), Buffer.from('segment'))
  for (const job of jobs) if (job.name === 'live.importRecording') await runJobBatch(jobsPool, job, { id })
  expect(await organiser.call(getBroadcast, { params: { broadcastId: id } })).toMatchObject(expected)
})
