/**
 * Tests which secretary a superior is asked to call about missed duties. Each level calls one level down: province, prefecture, county,
 * township, branch. The province must never be asked to call a village branch directly while a level between has a secretary.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listToHelp } from '#contract/party-life/duties'
import { revealPhone } from '#contract/directory/members'
import { type TestApp, createTestApp, type TestOrganisation } from '#test-app'
import { setSeats } from '#modules/directory/organisations'
import { sql } from '#platform'
import { addMonths, dayOf } from '#rules'
import { backdatePosts } from '../../../test/drivers/gathering.ts'
import { recompute } from './recompute.ts'

const committee = (name: string, above: string | null, county: string): TestOrganisation => ({
  name,
  kind: 'LOCAL_COMMITTEE',
  above,
  county,
})
const township = (name: string, above: string, county: string): TestOrganisation => ({ name, kind: 'GRASSROOTS_COMMITTEE', above, county })
const branch = (name: string, above: string, county: string): TestOrganisation => ({ name, kind: 'BRANCH', above, county })
const tree = [
  committee('省委', null, '530000'),
  committee('甲州委', '省委', '532500'),
  committee('甲县委', '甲州委', '532530'),
  township('甲镇党委', '甲县委', '532530'),
  branch('甲村党支部', '甲镇党委', '532530'),
  branch('乙村党支部', '甲镇党委', '532530'),
  committee('丙市委', '省委', '530600'),
  committee('丙区委', '丙市委', '530602'),
  township('丙镇党委', '丙区委', '530602'),
  branch('丙村党支部', '丙镇党委', '530602'),
]
const branches = tree.filter(({ kind }) => kind === 'BRANCH').map(({ name }) => name)
/** Organisations that have a secretary. 丙市委 has none. */
const withSecretary = tree.map(({ name }) => name).filter((name) => name !== '省委' && name !== '丙市委')

let testApp: TestApp

beforeAll(async () => {
  testApp = await createTestApp(tree)
  const ids = new Map<string, string[]>()
  for (const name of branches) {
    ids.set(name, await testApp.addMembers(name, 4))
    await backdatePosts(testApp, testApp.node(name), addMonths(dayOf(new Date()), -12))
  }
  await testApp.inside(async (ctx) => {
    for (const name of withSecretary) {
      const { id: organisationId, path } = testApp.node(name)
      // Each level gets a different member of its first branch as secretary.
      const [first = ''] = branches.filter((each) => testApp.node(each).path.startsWith(path))
      const memberId = ids.get(first)?.[6 - path.split('/').length] ?? ''
      await ctx.query(sql`insert into organisations.term (organisation_id, seq, start_on, nominal_end_on, extended_to, seats)
        values (${organisationId}, 1, '2024-01-01', '2029-01-01', null, '[]'::jsonb)`)
      const seat = { role: '书记', memberId, name: `${name}书记`, from: '2024-01-01', until: null, source: 'ELECTED' } as const
      await setSeats(ctx, [{ organisationId, seats: [seat] }])
    }
    await recompute(
      ctx,
      branches.map((name) => testApp.node(name).id),
    )
  })
})
afterAll(() => testApp.close())

test.each([
  ['省委', { 甲州委: true, 丙区委: false }],
  ['甲州委', { 甲县委: true }],
  ['甲县委', { 甲镇党委: true }],
  ['甲镇党委', { 甲村党支部: false, 乙村党支部: false }],
])('%s is asked to call each secretary one level down once, skipping levels that have no secretary', async (name, expected) => {
  const organisationId = testApp.node(name).id
  const office = await testApp.signIn('ORG_DEPARTMENT', name)
  const { items } = await office.call(listToHelp, { params: { organisationId }, query: { order: 'waiting' } })
  expect(Object.fromEntries(items.map(({ secretary, others }) => [secretary?.name, others]))).toEqual(
    Object.fromEntries(Object.entries(expected).map(([below, others]) => [`${below}书记`, others])),
  )
  for (const { secretary } of items) {
    const params = { organisationId: secretary?.organisationId ?? '', memberId: secretary?.memberId ?? '' }
    // The superior is allowed to reveal the phone number.
    await office.call(revealPhone, { params, purpose: '请帮一把' })
  }
  // The list in area order shows every branch and the same secretaries.
  const all = (await office.call(listToHelp, { params: { organisationId } })).items
  expect(all.map(({ organisationName }) => organisationName).toSorted()).toEqual(
    branches.filter((each) => testApp.node(each).path.startsWith(testApp.node(name).path)).toSorted(),
  )
  expect(new Set(all.map(({ secretary }) => secretary?.name))).toEqual(new Set(items.map(({ secretary }) => secretary?.name)))
})
