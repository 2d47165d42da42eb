/** A file stays for as long as any record holds it, through erasures, sweeps and the backfill after an upgrade. */
import { randomUUID } from 'node:crypto'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { putKit } from '#contract/party-life/plans'
import { deleteFile, getFile, listUnusedFiles, putFile } from '#contract/portal/files'
import { eraseCase, readCaseDetail } from '#modules/core/cases'
import { fileHoldsBackfill, loadSharp, sql, startBackfill } from '#platform'
import { dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { modules } from '../modules.ts'
import { createTestCase } from './drivers/case.ts'
import { findHoldFaults } from './harness/fileHolds.ts'
import { runJobToEnd } from './harness/passTime.ts'

let testApp: TestApp
beforeAll(async () => {
  testApp = await createTestApp()
})
afterEach(() => runJobToEnd(testApp.app, 'platform.backfill'))
afterAll(() => testApp.close())

const signIn = () => testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')

async function upload(person: Person): Promise<string> {
  const sharp = loadSharp()
  const body = await sharp({ create: { width: 8, height: 8, channels: 3, background: '#c00' } })
    .png()
    .toBuffer()
  return (await person.call(putFile, { params: { fileId: randomUUID() }, query: { name: '照片.png' }, body })).id
}

async function attachToKit(person: Person, fileIds: string[], kitId: string = randomUUID(), version?: number): Promise<string> {
  const body = { month: dayOf(new Date()).slice(0, 7), title: '走访慰问', fileIds, ...(version && { version }) }
  await person.call(putKit, { params: { organisationId: testApp.node('甲镇党委').id, kitId }, body })
  return kitId
}

const attachToCase = (fileId: string) =>
  testApp.inside(async (ctx) => (await createTestCase(ctx, testApp.app.services, testApp.node('甲村党支部'), fileId)).caseId)

const erase = (caseId: string) =>
  testApp.inside(async (ctx) => {
    await ctx.query(sql`update cases.case set closed_on = platform.today() where id = ${caseId}`)
    await eraseCase(ctx, testApp.app.services, await readCaseDetail(ctx, testApp.app.services, sql`k.id = ${caseId}`))
  })

const opens = async (person: Person, fileId: string) => (await person.ask(getFile, { params: { fileId } })).status === 200
const listUnused = async (person: Person) => (await person.call(listUnusedFiles, { query: {} })).items

async function sweepAfterDays(days: number): Promise<void> {
  await testApp.inside((ctx) => ctx.query(sql`update platform.file set sweep_after = sweep_after - make_interval(days => ${days})`))
  await runJobToEnd(testApp.app, 'platform.sweepFiles')
}

/** Leaves the files as an upgrade from a release without holds does. */
const forgetHolds = () =>
  testApp.inside(async (ctx) => {
    await ctx.query(sql`with holds as (delete from platform.file_hold) update platform.file set sweep_after = null`)
    await startBackfill(ctx, fileHoldsBackfill)
  })

test('an erasure deletes a file with its last holder, and not before', async () => {
  const person = await signIn()
  const [shared, ofCases] = [await upload(person), await upload(person)]
  await attachToKit(person, [shared])
  await erase(await attachToCase(shared))
  expect(await opens(person, shared)).toBe(true)
  const [first, second] = [await attachToCase(ofCases), await attachToCase(ofCases)]
  await erase(first)
  expect(await opens(person, ofCases)).toBe(true)
  await erase(second)
  expect(await opens(person, ofCases)).toBe(false)
})

test('two erasures at the same moment delete the file that they shared', async () => {
  const person = await signIn()
  const fileId = await upload(person)
  await Promise.all([await attachToCase(fileId), await attachToCase(fileId)].map(erase))
  expect(await opens(person, fileId)).toBe(false)
})

test('a user lists and deletes only their own unused uploads', async () => {
  const [person, other] = [await signIn(), await signIn()]
  const [used, unused] = [await upload(person), await upload(person)]
  await attachToKit(person, [used])
  expect(await listUnused(person)).toMatchObject([{ id: unused, name: '照片.png', deletesOn: expect.stringMatching(/^\d{4}-/) }])
  expect(await person.refusal(deleteFile, { params: { fileId: used } })).toMatchObject({ code: 'WRONG_STATE' })
  await other.call(deleteFile, { params: { fileId: unused } })
  expect(await opens(person, unused)).toBe(true)
  for (let n = 0; n < 2; n++) await person.call(deleteFile, { params: { fileId: unused } })
  expect([await opens(person, used), await opens(person, unused)]).toEqual([true, false])
})

test('the sweep deletes an upload 45 days after its upload or its last hold', async () => {
  const person = await signIn()
  const fileIds = [await upload(person), await upload(person), await upload(person)]
  const [, kept = '', replaced = ''] = fileIds
  const kitId = await attachToKit(person, [kept, replaced])
  const listOpening = () => Promise.all(fileIds.map((id) => opens(person, id)))
  await sweepAfterDays(44)
  expect(await listOpening()).toEqual([true, true, true])
  await attachToKit(person, [kept], kitId, 1)
  await sweepAfterDays(2)
  expect(await listOpening()).toEqual([false, true, true])
  await sweepAfterDays(44)
  expect(await listOpening()).toEqual([false, true, false])
})

test('nothing is deleted before the backfill has found every holder, and an older file without one is only listed', async () => {
  const person = await signIn()
  const fileIds = [await upload(person), await upload(person), await upload(person)]
  const [shared = '', erased = '', unused] = fileIds
  await attachToKit(person, [shared])
  const caseIds = [await attachToCase(shared), await attachToCase(erased)]
  await forgetHolds()
  for (const caseId of caseIds) await erase(caseId)
  await sweepAfterDays(100)
  expect(await Promise.all(fileIds.map((id) => opens(person, id)))).toEqual([true, true, true])
  expect(await person.refusal(deleteFile, { params: { fileId: shared } })).toMatchObject({ code: 'WRONG_STATE' })
  await runJobToEnd(testApp.app, 'platform.backfill')
  await sweepAfterDays(100)
  expect(await Promise.all(fileIds.map((id) => opens(person, id)))).toEqual([true, false, true])
  expect(await listUnused(person)).toMatchObject([{ id: unused, deletesOn: null }])
})

test('the check of every test app finds a missing hold and an undeclared column', async () => {
  const person = await signIn()
  const fileId = await upload(person)
  const kitId = await attachToKit(person, [fileId])
  const setAgenda = (items: string[]) =>
    testApp.inside((ctx) => ctx.query(sql`update plans.kit set agenda = ${JSON.stringify(items)}::jsonb where id = ${kitId}`))
  await testApp.inside((ctx) => ctx.query(sql`delete from platform.file_hold where file_id = ${fileId}`))
  await setAgenda([fileId])
  expect(await findHoldFaults(testApp.app, modules)).toEqual([
    `missing hold plans.kit ${kitId} ${fileId}`,
    'undeclared file column plans.kit.agenda',
  ])
  await setAgenda([])
  await forgetHolds()
})
