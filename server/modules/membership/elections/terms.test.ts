import { afterAll, beforeAll, expect, test } from 'vitest'
import { getCase } from '#contract/core/cases'
import { listTerms, termViews } from '#contract/membership/elections'
import type { QueryOf } from '#contract/operation'
import { listDuties, listToHelp } from '#contract/party-life/duties'
import { addOpeningTerms, setGoLiveDay } from '#modules/directory/organisations'
import { setClock } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { requestElection, takeElectionStep } from '../../../test/drivers/election.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'

let testApp: TestApp
let county: Person

const list = (query: Partial<QueryOf<typeof listTerms>> = {}, reader = county, at = '甲县委') =>
  reader.call(listTerms, { params: { organisationId: testApp.node(at).id }, query })
const listNames = async (query: Parameters<typeof list>[0]) => (await list(query)).items.map(({ name }) => name)

beforeAll(async () => {
  setClock(new Date('2026-06-10T09:00:00+08:00'))
  testApp = await createTestApp()
  county = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const ends = { 甲镇党委: '2026-03-01', 甲村党支部: '2026-12-10', 乙村党支部: '2026-12-11', 丙村党支部: '2026-03-01' }
  await testApp.inside(async (ctx) => {
    await addOpeningTerms(
      ctx,
      Object.entries(ends).map(([name, nominalEndOn]) => ({
        organisationId: testApp.node(name).id,
        seq: 2,
        startOn: '2021-12-10',
        nominalEndOn,
      })),
    )
    await setGoLiveDay(ctx, testApp.node('省委'), '2026-04-20')
  })
  await testApp.catchUp()
})
afterAll(() => testApp.close())

test('terms in the scope are listed from their reminder day, earliest end first', async () => {
  expect((await list()).items).toMatchObject([
    { name: '甲镇党委', status: 'ENDED', trail: '甲县委', election: null },
    { name: '甲村党支部', status: 'ENDING', trail: '甲镇党委', endOn: '2026-12-10' },
  ])
})

test('a term that ended before go-live is also called ended among the duties, and is a warning', async () => {
  const params = { organisationId: testApp.node('甲县委').id }
  const { items } = await county.call(listDuties, { params, query: { reach: 'below', period: '-', state: 'DUE_SOON' } })
  expect(items.map(({ organisationName, shortName, stateName }) => [organisationName, shortName?.zh, stateName?.zh])).toEqual(
    expect.arrayContaining([
      ['甲镇党委', '按期换届', '已届满'],
      ['甲村党支部', '按期换届', undefined],
      ['甲村党支部', '调整支部设置', '待办理'],
    ]),
  )
  for (const order of ['area', 'waiting'] as const) {
    const warnings = await county.call(listToHelp, { params, query: { order } })
    expect(warnings.items[0]).toMatchObject({ organisationName: '甲镇党委', items: [{ shortName: { zh: '按期换届' } }] })
  }
})

test('each total counts the rows of its view', async () => {
  const { totals } = await list()
  for (const view of termViews) expect((await listNames({ view })).length, view).toBe(totals?.[view])
})

test('the list is filtered by name, kind and end date, and paged', async () => {
  expect(await listNames({ view: 'ALL', q: '乙村' })).toEqual(['乙村党支部'])
  expect(await listNames({ q: '%' })).toEqual([])
  expect(await listNames({ view: 'ALL', kind: 'BRANCH', endsBy: '2026-12-10' })).toEqual(['甲村党支部'])
  expect(await listNames({ cursor: (await list({ limit: 1 })).next ?? '' })).toEqual(['甲村党支部'])
})

test('a request shows its stage and opens at each level, and an approved extension removes the row', async () => {
  const branch = { at: testApp.node('甲村党支部'), person: await testApp.signIn('BRANCH_SECRETARY', '甲村党支部') }
  const town = { at: testApp.node('甲镇党委'), person: await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委') }
  await registerMembers(branch.person, branch.at, 3)
  const request = await requestElection(branch, town, { what: 'EXTENSION', until: '2027-06-01', reason: '集中换届' })
  for (const [reader, { id }] of [
    [county, branch.at],
    [town.person, town.at],
  ] as const) {
    const { items } = await list({ view: 'RUNNING' }, reader, '甲镇党委')
    expect(items).toMatchObject([{ election: { caseId: request.caseId, stage: { zh: '请示待批复' }, openAt: id } }])
    await reader.call(getCase, { params: { organisationId: id, caseId: request.caseId } })
  }
  await takeElectionStep(request, 'approve')
  await testApp.catchUp()
  expect(await listNames({})).toEqual(['甲镇党委'])
  expect((await list({ view: 'ALL', q: '甲村' })).items).toMatchObject([{ status: 'IN_OFFICE', isExtended: true, endOn: '2027-06-01' }])
})
