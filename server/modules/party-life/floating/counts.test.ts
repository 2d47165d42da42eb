/** The flow table and the chips of the list count the rows that they open. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getOrganisation } from '#contract/directory/organisations'
import type { QueryIn } from '#contract/operation'
import { listFloating, listFlows } from '#contract/party-life/floating'
import { sql } from '#platform'
import { addDays } from '#rules'
import { createTestApp, type TestApp } from '#test-app'
import {
  bindPassToPhone,
  createFloatingScenario,
  type FloatingScenario,
  issueTestPass,
  registerDeparture,
  reportInAtHost,
  today,
} from '../../../test/drivers/floating.ts'
import { smallTree } from '../../../test/harness/tree.ts'

let testApp: TestApp
let story: FloatingScenario

beforeAll(async () => {
  testApp = await createTestApp([
    ...smallTree,
    { name: '驻外党工委', kind: 'WORK_COMMITTEE', above: '甲县委', county: '532530' },
    { name: '驻外党支部', kind: 'FLOATING_ORG', above: '驻外党工委', county: '532530' },
    { name: '城关街道党工委', kind: 'WORK_COMMITTEE', above: '甲县委', county: '532530' },
    { name: '城关社区党支部', kind: 'BRANCH', above: '城关街道党工委', county: '532530' },
  ])
  story = await createFloatingScenario(testApp)
  await issueTestPass(testApp, story, await registerDeparture(story, story.memberId))
  await reportInAtHost(story, await bindPassToPhone(story.member))
  await testApp.catchUp()
  // The member lives outside the host's county, and has a deadline next week.
  await testApp.inside((ctx) =>
    ctx.query(
      sql`update floating.registration set area_code = '530111', clocks = jsonb_build_object('FLOW-ARRIVE', ${addDays(today, 7)}::text)`,
    ),
  )
})
afterAll(() => testApp.close())

const list = (query: QueryIn<typeof listFloating>) => story.secretary.call(listFloating, { params: { organisationId: story.home }, query })

test('a flow leads to the registered destination, and lists the members of its origin', async () => {
  const [flow] = (await story.secretary.call(listFlows, { params: { organisationId: story.home }, query: {} })).items
  expect(flow?.toCode).toBe('530111')
  expect((await list({ areaCode: flow?.toCode, fromCode: flow?.fromCode })).items).toHaveLength(1)
  expect((await list({ areaCode: flow?.toCode, fromCode: '532301' })).items).toEqual([])
})

test('the counts by state follow the other filters', async () => {
  expect(await list({ areaCode: '440000' })).toMatchObject({ items: [], counts: { REPORTED_IN: 0 } })
  expect(await list({ state: 'MOVED' })).toMatchObject({ items: [], counts: { REPORTED_IN: 1 } })
})

test('the overdue list leaves out a deadline that is only near, as its count does', async () => {
  const { items, late } = await list({ overdue: 'FLOW-ARRIVE' })
  expect([items, late]).toEqual([[], {}])
})

test('a work committee counts as a host only if it has no ordinary branches', async () => {
  const office = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const read = (name: string) => office.call(getOrganisation, { params: { organisationId: testApp.node(name).id } })
  expect((await read('驻外党工委')).hostsFloatingOnly).toBe(true)
  expect((await read('城关街道党工委')).hostsFloatingOnly).toBeUndefined()
})
