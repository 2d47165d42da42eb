/** A community of 楚雄市 under any kind of top organisation, built through the API. */
import { randomUUID } from 'node:crypto'
import { expect } from 'vitest'
import { listReports } from '#contract/public-services/dispatch'
import type { BodyOf } from '#contract/operation'
import { getOrganisation, putBasics, putChange } from '#contract/directory/organisations'
import { getGovernance } from '#contract/portal/overview'
import { listShown } from '#contract/core/publicCases'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { findNode, type Kind } from '#modules/directory/organisations'
import type { Node } from '#platform'
import { addDays, dayOf } from '#rules'
import { deskAt, deskOf, seedOffices } from './offices.ts'
import { city, community, submitTestReport, township } from './reporting.ts'

type Creation = Extract<BodyOf<typeof putChange>['change'], { kind: 'CREATE' }>

export interface Installation {
  app: TestApp
  top: Node
  /** The organisation department of the top organisation. */
  department: Person
}

export async function openInstallation(kind: Kind, county: string): Promise<Installation> {
  const testApp = await createTestApp([{ name: '最上级', kind, above: null, county }])
  await seedOffices(testApp)
  return { app: testApp, top: testApp.node('最上级'), department: await testApp.signIn('ORG_DEPARTMENT', '最上级') }
}

export async function getNode({ app }: Installation, id: string): Promise<Node> {
  const node = await app.inside((ctx) => findNode(ctx, id))
  if (node === undefined) throw new Error(`no organisation ${id}`)
  return node
}

export const readOrganisation = ({ department }: Installation, organisationId: string) =>
  department.call(getOrganisation, { params: { organisationId }, query: {} })

/** Builds a `putChange` request that creates a community committee today. @param overrides overrides */
export function creationRequest(parentId: string, name: string, overrides: Partial<Creation> = {}) {
  const today = dayOf(new Date())
  const defaults = { organisationKind: 'GRASSROOTS_COMMITTEE', sector: 'COMMUNITY' } as const
  const change = { kind: 'CREATE' as const, newId: randomUUID() as string, parentId, name, shortName: name, ...defaults, ...overrides }
  return {
    params: { organisationId: parentId, changeId: randomUUID() },
    body: { documentNo: '1号', decidedOn: today, effectiveOn: today, change },
  }
}

/** Creates an organisation. @returns its id */
export async function createOrganisation({ department }: Installation, ...args: Parameters<typeof creationRequest>): Promise<string> {
  const request = creationRequest(...args)
  await department.call(putChange, request)
  return request.body.change.newId
}

export async function updateBasics(installation: Installation, organisationId: string, body: Partial<BodyOf<typeof putBasics>>) {
  const { version } = await readOrganisation(installation, organisationId)
  return installation.department.call(putBasics, { params: { organisationId }, body: { ...body, version } })
}

/** Asserts that the committee starts a project and sees a report of its community, and that the overview counts both for the place. */
export async function expectLeadsCommunity(installation: Installation, townshipId: string, communityId: string): Promise<void> {
  const { app, department } = installation
  const desk = deskOf(await app.signIn('COMMITTEE_ADMIN', await getNode(installation, communityId)), communityId)
  await desk.open('project', { what: '楼道灯不亮', kind: 'REPAIR', day: addDays(dayOf(new Date()), 9), time: 'WEEKEND' })
  await desk.open('topic', { what: '车位怎么分', why: '不够用' })
  expect((await app.stranger.call(listShown, { query: { area: community } })).items.map(({ name }) => name)).toContain('车位怎么分')
  const centre = await deskAt(app, '起晓燕', city, 'ANY')
  const { id } = await submitTestReport(app.stranger)
  await centre.take(id, 'dispatch', { category: 'E0102', ownership: 'PUBLIC' })
  expect((await desk.person.call(listReports, { params: { organisationId: communityId }, query: { view: 'all' } })).items).toMatchObject([
    { id },
  ])
  await app.catchUp()
  const governance = await department.call(getGovernance, { params: { organisationId: townshipId } })
  expect(governance).toMatchObject({ area: { code: township }, below: [{ organisationId: communityId, area: { code: community } }] })
  const head = await deskAt(app, '镇长', township, undefined, 'AGENCY_HEAD')
  const ofGovernment = await head.person.call(getGovernance, { params: { organisationId: head.organisationId } })
  expect(governance.below[0]?.systems).not.toEqual({})
  expect(ofGovernment.below.find(({ area }) => area?.code === community)?.systems).toEqual(governance.below[0]?.systems)
}
