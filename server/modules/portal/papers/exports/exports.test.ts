import { randomUUID } from 'node:crypto'
import { readdir, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import { getFullRosterBook, getRosterBook, putFullRosterExport, putRosterExport } from '#contract/membership/national'
import { deleteExport, exportLimits, getExportFile, listExports } from '#contract/portal/exports'
import { listNotifications } from '#contract/portal/notifications'
import * as papers from '#contract/portal/papers'
import { DomainError, type Job, runJobBatch, sql } from '#platform'
import { dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withApproval } from '../../../../test/drivers/approvals.ts'
import { runJobToEnd, runQueuedJobs } from '../../../../test/harness/passTime.ts'
import { readSheetCells } from '../../../../test/drivers/statistics.ts'

let testApp: TestApp
let approver: Person
let memberIds: string[]

/** Copies a member. The copies have the same name, so only the id orders them. */
const copyMember = (id: string | undefined, copies: number) =>
  testApp.inside(async (ctx) => {
    await ctx.query(sql`
      insert into members.member (county, id, organisation_id, path, name, pinyin, initials, gender, identity_sealed, identity_hash,
        identity_masked, ethnicity, born_on, education, stage, joined_on, full_member_on, membership, contact, mobility, content_hash, address)
      select county, gen_random_uuid(), organisation_id, path, name, pinyin, initials, gender, identity_sealed, sha256((id::text || n)::bytea),
        identity_masked, ethnicity, born_on, education, stage, joined_on, full_member_on, membership, contact, mobility, content_hash, '=' || n
      from members.member, generate_series(1, ${copies}::int) n where id = ${id}`)
  })

beforeAll(async () => {
  testApp = await createTestApp(undefined, { spoilt: true })
  approver = await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '沈国强' })
  memberIds = await testApp.addMembers('甲村党支部', 3)
  await copyMember((await testApp.addMembers('乙村党支部', 1))[0], 1100)
  await copyMember((await testApp.addMembers('丙村党支部', 1))[0], exportLimits.directRows)
})
afterEach(async () => {
  vi.restoreAllMocks()
  await testApp.inside((ctx) => ctx.query(sql`update papers.export set expires_at = '2020-01-01'`))
  await runJobToEnd(testApp.app, 'papers.deleteExpiredExports')
  expect(await storedNames(), 'expired files are deleted').toEqual([])
})
afterAll(() => testApp.close())

const signIn = (at = '甲县委') => testApp.signIn('ORG_DEPARTMENT', at)
const paramsFor = (name: string, exportId = randomUUID()) => ({ organisationId: testApp.node(name).id, exportId })
const folder = () => join(testApp.dataDir, 'files', 'exports')
const storedNames = () => readdir(folder()).catch((): string[] => [])
const runWorker = () => runQueuedJobs(testApp.app, 'papers.writeExport')
const jobsOf = async (person: Person) => (await person.call(listExports)).items
const download = async (person: Person, exportId: string) => readSheetCells(await person.call(getExportFile, { params: { exportId } }))
const endPost = ({ postId }: Person) =>
  testApp.inside((ctx) => ctx.query(sql`update platform.post set from_day = '2020-01-01', until_day = '2020-01-02' where id = ${postId}`))
const auditOf = ({ accountId }: Person) =>
  testApp.inside((ctx) =>
    ctx.query(sql<{ operation: string; subjectId: string; rows: number; purpose: string | null }>`
      select operation, subject_id, row_count as rows, purpose from platform.audit where account_id = ${accountId} order by transaction, id`),
  )

async function startRoster(person: Person, at = '甲村党支部'): Promise<string> {
  const params = paramsFor(at)
  await withApproval(approver, () => person.call(putRosterExport, { params, body: {} }))
  return params.exportId
}

/** Runs one attempt, as a worker that has fetched the job does. */
function runAttempt({ accountId }: Person, id: string): Promise<unknown> {
  const job = testApp.app.jobs.find(({ name }) => name === 'papers.writeExport') as Job
  return runJobBatch(testApp.app.jobsPool, job, { accountId, id })
}

/** Runs `action` when the worker is about to store its next part. */
function beforeNextWrite(action: () => Promise<unknown>): void {
  const { storage } = testApp.app.services.files
  const write = storage.write.bind(storage)
  vi.spyOn(storage, 'write').mockImplementationOnce(async (key, content) => {
    await action()
    await write(key, content)
  })
}

test('with onlyIfLarge, a small export gets no job and a large one needs approval first', async () => {
  const [person, body] = [await signIn('省委'), { onlyIfLarge: true }]
  expect(await person.call(putRosterExport, { params: paramsFor('甲县委'), body })).toEqual({ job: null })
  expect(await auditOf(person)).toEqual([])
  const params = paramsFor('乙县委')
  expect(await person.refusal(putRosterExport, { params, body })).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  expect(await jobsOf(person)).toEqual([])
  const { job } = await withApproval(approver, () => person.call(putRosterExport, { params, body }))
  expect(job).toMatchObject({ state: 'WAITING', done: 0, total: exportLimits.directRows + 1 })
  expect(await person.call(putRosterExport, { params, body }), 'a repeated request').toEqual({ job })
  expect(await person.refusal(putRosterExport, { params: paramsFor('省委', params.exportId), body })).toMatchObject({ code: 'ID_TAKEN' })
  expect(await person.refusal(getExportFile, { params: { exportId: params.exportId } })).toMatchObject({ code: 'NOT_READY' })
})

test('a roster of several batches equals the direct download, is stored encrypted, is audited and is announced', async () => {
  const [person, { id: organisationId }] = [await signIn(), testApp.node('甲县委')]
  const id = await startRoster(person, '甲县委')
  await runWorker()
  const [job] = await jobsOf(person)
  expect(job).toMatchObject({ state: 'READY', done: 1104, total: 1104 })
  expect((Date.parse(job?.expiresAt ?? '') - Date.now()) / 86_400_000).toBeCloseTo(exportLimits.days, 1)
  const cells = await download(person, id)
  expect((await auditOf(person)).filter(({ rows }) => rows > 0)).toMatchObject([
    { operation: getRosterBook.id, subjectId: organisationId, rows: 1104 },
    { operation: getExportFile.id, subjectId: organisationId, rows: 1104 },
  ])
  expect(cells).toEqual(
    await readSheetCells(await withApproval(approver, () => person.call(getRosterBook, { params: { organisationId } }))),
  )
  const [name = ''] = await storedNames()
  expect((await readFile(join(folder(), name))).includes('xl/worksheets')).toBe(false)
  expect((await person.call(listNotifications)).items.map(({ title }) => title.zh)).toContain('导出完成：甲县委党员名册')
})

test('full numbers always need approval, and each member gets an audit row with the purpose', async () => {
  const person = await signIn()
  const request = { params: paramsFor('甲村党支部'), body: {}, purpose: '报全国系统' }
  expect(await person.refusal(putFullRosterExport, request)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  await withApproval(approver, () => person.call(putFullRosterExport, request))
  await runWorker()
  expect((await download(person, request.params.exportId))[1]?.[2]).toMatch(/^\d{17}[\dX]$/)
  const audited = (await auditOf(person)).filter(({ subjectId }) => memberIds.includes(subjectId))
  expect(audited).toMatchObject(memberIds.map(() => ({ operation: getFullRosterBook.id, purpose: '报全国系统' })))
})

test('the branch summary and a register equal their direct downloads', async () => {
  await testApp.catchUp()
  const [person, year] = [await signIn(), Number(dayOf(new Date()).slice(0, 4))]
  const [summary, register] = [paramsFor('甲县委'), { ...paramsFor('甲县委'), register: 'teachers' }]
  const { organisationId } = summary
  await person.call(papers.putDutySummaryExport, { params: summary, query: { year }, body: {} })
  await person.call(papers.putRegisterExport, { params: register, body: {} })
  await runWorker()
  const direct = await readSheetCells(
    await person.call(papers.getDutyLedger, { params: { organisationId }, query: { year, reach: 'below' } }),
  )
  expect(direct).toHaveLength(3)
  expect(await download(person, summary.exportId)).toEqual(direct)
  expect(await download(person, register.exportId)).toEqual(
    await readSheetCells(await person.call(papers.getRegisterBook, { params: { organisationId, register: 'teachers' } })),
  )
})

test('only the requester sees, downloads and deletes an export, and downloads only while holding the post', async () => {
  const [person, colleague] = [await signIn(), await signIn()]
  const params = { exportId: await startRoster(person) }
  await runWorker()
  expect(await jobsOf(colleague)).toEqual([])
  expect(await colleague.refusal(getExportFile, { params })).toMatchObject({ code: 'NOT_FOUND' })
  await colleague.call(deleteExport, { params })
  expect(await download(person, params.exportId)).toHaveLength(4)
  await endPost(person)
  expect(await person.refusal(getExportFile, { params })).toMatchObject({ code: 'NOT_ALLOWED' })
})

test('a job fails and notifies its requester if the post has ended', async () => {
  const person = await signIn()
  await startRoster(person)
  await endPost(person)
  await runWorker()
  expect(await jobsOf(person)).toMatchObject([{ state: 'FAILED', failure: { zh: expect.stringContaining('岗位已终止') as string } }])
  expect((await person.call(listNotifications)).items[0]?.title.zh).toBe('导出失败：甲村党支部党员名册')
})

test('a third unfinished export is refused until one is cancelled', async () => {
  const person = await signIn()
  const [exportId] = [await startRoster(person), await startRoster(person)]
  expect(await person.refusal(putRosterExport, { params: paramsFor('甲村党支部'), body: {} })).toMatchObject({ code: 'TOO_MANY_EXPORTS' })
  await person.call(deleteExport, { params: { exportId } })
  await startRoster(person)
  await runWorker()
  expect(await jobsOf(person)).toMatchObject([{ state: 'READY' }, { state: 'READY' }])
  expect(await storedNames()).toHaveLength(2)
})

test('an export that is cancelled while it runs leaves no file and no notification', async () => {
  const person = await signIn()
  const exportId = await startRoster(person)
  beforeNextWrite(async () => {
    await person.call(deleteExport, { params: { exportId } })
    await runQueuedJobs(testApp.app, 'papers.deleteExpiredExports')
  })
  await runWorker()
  expect([await jobsOf(person), await storedNames(), (await person.call(listNotifications)).items]).toEqual([[], [], []])
})

test('after a storage outage and a takeover from a stalled worker, there is one file and one notification', async () => {
  const person = await signIn()
  const id = await startRoster(person)
  beforeNextWrite(() => Promise.reject(new DomainError('BUSY', { retryAfter: 2 })))
  await expect(runAttempt(person, id)).rejects.toMatchObject({ code: 'BUSY' })
  beforeNextWrite(() => runAttempt(person, id))
  await runAttempt(person, id)
  expect(await storedNames()).toEqual([`${person.accountId}_${id}_3_0`])
  expect(await download(person, id)).toHaveLength(4)
  expect((await person.call(listNotifications)).items).toHaveLength(1)
})

test('a file that is missing from the storage, as after a restore, is reported as not found', async () => {
  const person = await signIn()
  const exportId = await startRoster(person)
  await runWorker()
  await rm(folder(), { recursive: true })
  expect(await person.refusal(getExportFile, { params: { exportId } })).toMatchObject({ code: 'NOT_FOUND' })
})
