/** With the province's agencies seeded: lookup of the nearest responsible agency, assignment of matters, and posts at agencies. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listAnswering, putCharge } from '#contract/directory/agencies'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { listDuties } from '#contract/party-life/duties'
import { me } from '#contract/portal/identity'
import { listGatherings } from '#contract/party-life/meetings'
import { getOrganisation } from '#contract/directory/organisations'
import { findPlaces, grantPost, listPosts } from '#contract/portal/posts'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { agencies } from '#modules/directory/agencies'
import { areas } from '#modules/directory/areas'
import { dayOf } from '#rules'
import { agencyId } from './seed.ts'

const [county, town, village] = ['532530000000', '532530102000', '532530102201']
let testApp: TestApp
let head: Person

beforeAll(async () => {
  testApp = await createTestApp()
  await testApp.inside(async (ctx) => {
    await areas.seed?.(ctx, testApp.app.services)
    await agencies.seed?.(ctx, testApp.app.services)
    await agencies.seed?.(ctx, testApp.app.services)
  })
  const node = await testApp.inside((ctx) => testApp.app.services.hierarchy.find(ctx, agencyId(county)))
  if (node === undefined) throw new Error('no government in the county')
  head = await testApp.signIn('AGENCY_HEAD', node)
})
afterAll(() => testApp.close())

const responsibleNames = async (area: string, matter?: 'DISABILITY') =>
  (await testApp.stranger.call(listAnswering, { query: { area, matter } })).items.map(({ name }) => name)

test('lists the agencies responsible for a matter in an area, nearest first @main', async () => {
  expect(await responsibleNames(village, 'DISABILITY')).toEqual([
    '金水河村便民服务站',
    '金水河镇便民服务中心',
    '金平县残疾人联合会',
    '红河州残疾人联合会',
    '云南省残疾人联合会',
  ])
  expect((await responsibleNames(county)).slice(0, 2)).toEqual(['金平县政务服务管理局', '红河州政务服务管理局'])
  expect(await responsibleNames('440000000000')).toEqual([])
})

test('the head of a government can reassign a matter, only within its area', async () => {
  // In this county, civil affairs (民政) also handles disability matters.
  const civil = agencyId(county, 'CIVIL_AFFAIRS')
  const charge = { params: { agencyId: agencyId(county), matter: 'DISABILITY' as const }, body: { answeredBy: civil } }
  expect((await head.call(putCharge, charge)).departments.find(({ id }) => id === civil)?.matters).toEqual(['CIVIL_AFFAIRS', 'DISABILITY'])
  expect((await responsibleNames(village, 'DISABILITY'))[2]).toBe('金平县民政局')
  const elsewhere = { ...charge, body: { answeredBy: agencyId('530602000000', 'CIVIL_AFFAIRS') } }
  expect(await head.refusal(putCharge, elsewhere)).toMatchObject({ fields: [{ path: 'body.answeredBy' }] })
  const other = { params: { ...charge.params, agencyId: agencyId('530602000000') }, body: charge.body }
  expect((await head.refusal(putCharge, other)).status, 'another county').toBe(404)
})

test('agency posts are granted like organisation posts, and each kind accepts only its own roles', async () => {
  const security = await testApp.signIn('SECURITY_ADMIN', '省委')
  const second = await testApp.signIn('SECURITY_ADMIN', '省委')
  const [found] = (await security.call(findPlaces, { query: { q: '金水河镇便民' } })).items
  expect(found).toMatchObject({ id: agencyId(town), name: '金水河镇便民服务中心' })
  const params = { organisationId: agencyId(town), postId: randomUUID() }
  const body = { name: '李窗口', phone: '19800007001', role: 'AGENCY_HEAD' as const, from: dayOf(new Date()), until: null }
  expect(await security.refusal(grantPost, { params, body: { ...body, role: 'BRANCH_SECRETARY' } })).toMatchObject({
    fields: [{ path: 'body.role' }],
  })
  const atBranch = { params: { ...params, organisationId: testApp.node('甲镇党委').id }, body }
  expect(await security.refusal(grantPost, atBranch)).toMatchObject({ fields: [{ path: 'body.role' }] })
  expect(await security.refusal(grantPost, { params, body })).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  const [approvalRequest] = (await second.call(listAgreements)).others
  await second.call(decideAgreement, { params: { agreementId: approvalRequest?.id ?? '' }, body: { agreed: true } })
  expect((await security.call(listPosts, { params: { organisationId: agencyId(town) } })).items).toMatchObject([
    { personName: '李窗口', role: 'AGENCY_HEAD' },
  ])
  expect((await head.call(me)).posts).toMatchObject([{ role: 'AGENCY_HEAD', organisationName: '金平县人民政府' }])
})

// Regression test: the top party organisation's scope includes the agencies' paths, but agencies have no organisation records.
test('operations on party organisations return 404 for an agency', async () => {
  const province = await testApp.signIn('ORG_DEPARTMENT', '省委')
  const answers = await Promise.all(
    [getOrganisation, listGatherings, listDuties].map((operation) =>
      province.ask(operation, { params: { organisationId: agencyId(county) } }),
    ),
  )
  expect(answers.map(({ status }) => status)).toEqual([404, 404, 404])
})
