import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getBranding } from '#contract/administration/setup'
import { getSiteSettings, putSiteDetails, putSiteNotice, withdrawSiteNotice } from '#contract/administration/site'
import { getMyCase, openMyCase, takeStep } from '#contract/core/cases'
import { getProcedure } from '#contract/core/procedures'
import { listMyTasks } from '#contract/portal/tasks'
import { setClock } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let testApp: TestApp
let admin: Person
let params: { organisationId: string }
beforeAll(async () => {
  setClock('2026-06-01T10:00:00+08:00')
  testApp = await createTestApp()
  admin = await testApp.signIn('SYSTEM_ADMIN', '省委')
  params = { organisationId: testApp.node('省委').id }
})
afterAll(() => testApp.close())

const details = { operator: '省信息中心', contact: '', icpNumber: '滇ICP备00000000号-1', policeNumber: '', appNumber: '', version: 0 }
const maintenance = {
  kind: 'MAINTENANCE',
  text: '系统升级。',
  startsAt: '2026-06-01T03:00:00Z',
  endsAt: '2026-06-01T12:00:00+08:00',
} as const
const readAsVisitor = async () => (await testApp.stranger.call(getBranding)).site
const newFeedback = () => ({
  params: { caseId: randomUUID() },
  body: { procedure: 'platform-feedback', version: 1, answers: { kind: 'FAULT', what: '视频无法播放' } },
})

test('a visitor sees the saved details; a replay is accepted and a stale change is not @main', async () => {
  await admin.call(putSiteDetails, { params, body: details })
  await admin.call(putSiteDetails, { params, body: details })
  expect((await admin.refusal(putSiteDetails, { params, body: { ...details, contact: '12345' } })).code).toBe('STALE_VERSION')
  expect((await readAsVisitor())?.footer.map(({ text, href }) => [text.zh, href])).toEqual([
    ['主办单位：省信息中心', null],
    [details.icpNumber, 'https://beian.miit.gov.cn/'],
    ['投诉建议', '/services/platform-feedback'],
  ])
})

test('a malformed number or end is refused with its field', async () => {
  expect((await admin.refusal(putSiteDetails, { params, body: { ...details, icpNumber: '123' } })).fields[0]?.path).toBe('body.icpNumber')
  const past = { startsAt: '2026-05-01T03:00:00Z', endsAt: '2026-05-02T03:00:00Z' }
  for (const change of [{ endsAt: null }, { endsAt: maintenance.startsAt }, past, { kind: 'SHUTDOWN' as const }])
    expect((await admin.refusal(putSiteNotice, { params, body: { ...maintenance, ...change } })).fields[0]?.path).toBe('body.endsAt')
})

test('an administrator below the top changes nothing', async () => {
  const county = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const own = { organisationId: testApp.node('甲县委').id }
  expect((await county.refusal(putSiteDetails, { params: own, body: details })).code).toBe('KIND_NOT_APPLICABLE')
  expect((await county.refusal(putSiteNotice, { params: own, body: maintenance })).code).toBe('KIND_NOT_APPLICABLE')
})

test('a maintenance notice shows until its end, and a shutdown notice until it is withdrawn', async () => {
  await admin.call(putSiteNotice, { params, body: maintenance })
  expect((await readAsVisitor())?.notice?.heading.zh).toMatch(/^维护公告：2026年6月1日\s?11:00至.*12:00$/)
  setClock('2026-06-01T12:01:00+08:00')
  expect((await readAsVisitor())?.notice).toBeNull()
  expect(await admin.call(getSiteSettings, { params })).toMatchObject({ notice: null, endedNotice: { text: maintenance.text } })
  await admin.call(putSiteNotice, { params, body: { ...maintenance, kind: 'SHUTDOWN', endsAt: null } })
  expect((await readAsVisitor())?.notice?.kind).toBe('SHUTDOWN')
  await admin.call(withdrawSiteNotice, { params })
  expect((await readAsVisitor())?.notice).toBeNull()
})

test('feedback is a task of the top organisation, and the sender reads the reply', async () => {
  const [user, handler] = [await testApp.signIn('GROUP_LEADER', '丙村党支部'), await testApp.signIn('ORG_DEPARTMENT', '省委')]
  const listTasks = async () => (await handler.call(listMyTasks)).items.filter(({ kind }) => kind.startsWith('cases.'))
  const { way } = await user.call(getProcedure, { params: { code: 'platform-feedback' }, query: {} })
  expect(way).toMatchObject([{ by: { zh: '受理单位' } }])
  const { id: caseId } = await user.call(openMyCase, newFeedback())
  expect(await listTasks()).toMatchObject([{ due: '2026-06-08' }])
  const body = { step: 'answer', seen: 1, answers: { answer: '已修复' } }
  await handler.call(takeStep, { params: { ...params, caseId, entryId: randomUUID() }, body })
  expect(JSON.stringify(await user.call(getMyCase, { params: { caseId } }))).toContain('已修复')
  expect(await listTasks()).toEqual([])
})

test('a fifth unanswered message from one account is refused', async () => {
  const user = await testApp.signIn('RECORDER', '丙村党支部')
  for (let n = 0; n < 4; n++) await user.call(openMyCase, newFeedback())
  expect((await user.refusal(openMyCase, newFeedback())).fields[0]?.path).toBe('body.procedure')
})

test('a notice based on an outdated version is refused', async () => {
  await expectNoLostUpdate({
    readVersion: async () => (await admin.call(getSiteSettings, { params })).noticeVersion,
    save: (which, version) =>
      admin.ask(putSiteNotice, {
        params,
        body: { kind: 'SHUTDOWN', text: `停服公告${which}`, startsAt: maintenance.startsAt, endsAt: null, version },
      }),
  })
})
