/** Documents for floating members: the printed pass, the membership letter and the Excel list. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getExportFile } from '#contract/portal/exports'
import { getFloatingList, getLetter, printPass, putFloatingListExport } from '#contract/portal/papers'
import { type TestApp, createTestApp } from '#test-app'
import { verify } from '#pass'
import { sql } from '#platform'
import {
  bindPassToPhone,
  issueTestPass,
  createFloatingScenario,
  registerDeparture,
  presentPass,
  type FloatingScenario,
  fetchTrustBundle,
} from '../../../test/drivers/floating.ts'
import { runQueuedJobs } from '../../../test/harness/passTime.ts'
import { readSheetCells } from '../../../test/drivers/statistics.ts'
import { readRows } from '../../../test/readers/workbook.ts'

let testApp: TestApp
let story: FloatingScenario
let registrationId: string

beforeAll(async () => {
  testApp = await createTestApp()
  story = await createFloatingScenario(testApp)
  registrationId = await registerDeparture(story, story.memberId)
  await issueTestPass(testApp, story, registrationId)
})
afterAll(() => testApp.close())

const copyText = (id: string) =>
  testApp.inside((ctx) => ctx.get(sql<{ text: string }>`select text from floating.copy where id = ${id}`)).then(({ text }) => text)

test('a printed pass and the phone pass are both valid, and printing can be repeated with the same id', async () => {
  const phone = await bindPassToPhone(story.member)
  const copyId = randomUUID()
  const print = () => story.secretary.ask(printPass, { params: { organisationId: story.home, registrationId, copyId } })
  const [first, again] = [await print(), await print()]
  expect(first.status).toBe(200)
  expect((first.body as Buffer).subarray(0, 5).toString()).toBe('%PDF-')
  expect(again.status).toBe(200)
  const text = await copyText(copyId)
  const trust = await fetchTrustBundle(testApp)
  expect((await verify(text, trust, new Date())).outcome).toBe('VALID_PAPER')
  expect((await verify(await presentPass(phone), trust, new Date())).outcome).toBe('VALID')
})

test('returns the letter as a PDF and the list as a workbook', async () => {
  const letter = await story.secretary.ask(getLetter, { params: { organisationId: story.home, registrationId } })
  expect((letter.body as Buffer).subarray(0, 5).toString()).toBe('%PDF-')
  const { body } = await story.secretary.ask(getFloatingList, { params: { organisationId: story.home } })
  const rows = await readRows(body, '流出党员名册')
  expect(rows[0]?.[0]).toBe('姓名')
  expect(rows.length).toBeGreaterThan(1)
})

test('an export job gives the same list as the direct download', async () => {
  const [organisationId, exportId] = [story.home, randomUUID()]
  const direct = await readSheetCells(await story.secretary.call(getFloatingList, { params: { organisationId } }))
  const { job } = await story.secretary.call(putFloatingListExport, { params: { organisationId, exportId }, body: {} })
  expect(job?.total).toBe(direct.length - 1)
  await runQueuedJobs(testApp.app, 'papers.writeExport')
  expect(await readSheetCells(await story.secretary.call(getExportFile, { params: { exportId } }))).toEqual(direct)
})
