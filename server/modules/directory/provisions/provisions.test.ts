/**
 * A county overrides how often its branches hold a theme day. The override needs two people, starts on its day and applies only in that
 * county.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { listDuties } from '#contract/party-life/duties'
import type { BodyIn } from '#contract/operation'
import { getRule, listProvisions, listRules, putProvision } from '#contract/directory/provisions'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { addDays, addMonths, dayOf, formatDayWithYear } from '#rules'
import { withApproval } from '../../../test/drivers/approvals.ts'

let testApp: TestApp
let county: Person
let province: Person
let from: string

beforeAll(async () => {
  testApp = await createTestApp()
  await testApp.addMembers('甲村党支部', 3)
  await testApp.addMembers('丙村党支部', 3)
  county = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  province = await testApp.signIn('ORG_DEPARTMENT', '省委')
  from = addMonths(`${dayOf(new Date()).slice(0, 7)}-01`, 1)
})
afterAll(() => testApp.close())

const provisionRequest = (part: Partial<BodyIn<typeof putProvision>> = {}, provisionId = randomUUID(), at = '甲县委') => ({
  params: { organisationId: testApp.node(at).id, provisionId },
  body: {
    ruleId: 'MEET-THEME',
    from,
    params: { per: 'MONTH', min: 2, fixedDay: true },
    source: '甲县组发〔2026〕9号',
    article: '2',
    ...part,
  },
})

test('a rule is returned with its parameters and citation', async () => {
  expect(await testApp.stranger.call(getRule, { params: { ruleId: 'MEET-GENERAL' } })).toMatchObject({
    id: 'MEET-GENERAL',
    name: '支部党员大会一般每季度1次',
    citation: '《中国共产党支部工作条例（试行）》第十一条',
    params: { per: 'QUARTER', min: 1 },
  })
  expect((await testApp.stranger.refusal(getRule, { params: { ruleId: 'MEET-NOTHING' } })).status).toBe(404)
})

test('an approved provision applies from its start day, only in its county @main', async () => {
  const id = randomUUID()
  const refusal = await county.refusal(putProvision, provisionRequest({}, id))
  expect(refusal.code).toBe('AGREEMENT_NEEDED')
  expect((await province.call(listAgreements)).others[0]?.about.zh).toBe(
    `甲县委自${formatDayWithYear(from).zh}起对“每月相对固定1天开展主题党日”另行规定：至少2（原为1）。依据：甲县组发〔2026〕9号`,
  )
  expect(await withApproval(province, () => county.call(putProvision, provisionRequest({}, id)))).toMatchObject({ id, at: '532530', from })
  expect(await county.call(putProvision, provisionRequest({}, id)), 'sent again').toMatchObject({ id })

  const themeRuleAt = async (name: string) => {
    const { items } = await province.call(listRules, { params: { organisationId: testApp.node(name).id } })
    return items.find((rule) => rule.id === 'MEET-THEME')
  }
  expect(await themeRuleAt('甲村党支部')).toMatchObject({
    params: { min: 1 },
    provisions: [{ id, from, byName: expect.any(String) as string }],
  })
  expect(await themeRuleAt('丙村党支部')).toMatchObject({ provisions: [] })
  expect((await testApp.stranger.call(listProvisions, { query: { at: '532530' } })).items).toMatchObject([{ id }])
  expect((await testApp.stranger.call(listProvisions, { query: { at: '530602' } })).items).toEqual([])

  await testApp.passTime(new Date(`${addDays(from, 1)}T12:00:00+08:00`))
  const duties = async (name: string) => {
    const { items } = await province.call(listDuties, {
      params: { organisationId: testApp.node(name).id },
      query: { from: addMonths(from, -1), limit: 200 },
    })
    return items
  }
  const requiredCounts = async (name: string) => {
    const items = await duties(name)
    return items
      .filter(({ ruleId, period }) => ruleId === 'MEET-THEME' && period <= from.slice(0, 7))
      .map(({ period, required }) => [period, required])
  }
  const [before, now] = [addMonths(from, -1).slice(0, 7), from.slice(0, 7)]
  expect(new Map((await requiredCounts('甲村党支部')) as [string, number][])).toEqual(
    new Map([
      [before, expect.any(Number)],
      [now, 2],
    ]),
  )
  expect(new Map((await requiredCounts('丙村党支部')) as [string, number][]).get(now)).toBe(1)
  // The duty must cite the county's document, not the general rule.
  const duty = (await duties('甲村党支部')).find(({ ruleId, period }) => ruleId === 'MEET-THEME' && period === now)
  expect(duty?.citation).toBe('甲县组发〔2026〕9号第二条')
  const read = (query: object) => testApp.stranger.call(getRule, { params: { ruleId: 'MEET-THEME' }, query })
  expect(await read({ at: '532530' })).toMatchObject({ params: { min: 2 }, citation: '甲县组发〔2026〕9号第二条' })
  expect(await read({ at: '532530', on: addDays(from, -1) })).toMatchObject({ params: { min: 1 } })
  expect(await read({ version: (await read({ at: '532530' })).version })).toMatchObject({ params: { min: 2 } })
})

// The cache must reload after the commit. Otherwise the last transaction's snapshot would hide the other provisions.
test('provisions approved concurrently all take effect', async () => {
  const rules = {
    'ORG-BRANCH-MAX': { countOf: 'ALL', max: 60, strength: 'generally' },
    'DUTY-HELP': { monthsBack: 4 },
    'FLOW-ARRIVE': { days: 20 },
  }
  const later = addMonths(from, 3)
  const [requester, approver] = [await testApp.signIn('ORG_DEPARTMENT', '甲县委'), await testApp.signIn('ORG_DEPARTMENT', '省委')]
  for (const [ruleId, params] of Object.entries(rules))
    await requester.refusal(putProvision, provisionRequest({ ruleId, params, from: later }))
  const { others } = await approver.call(listAgreements)
  await Promise.all(others.map(({ id }) => approver.call(decideAgreement, { params: { agreementId: id }, body: { agreed: true } })))
  const read = async (ruleId: string) =>
    (await testApp.stranger.call(getRule, { params: { ruleId }, query: { at: '532530', on: later } })).params
  await expect.poll(() => Promise.all(Object.keys(rules).map(read))).toEqual(Object.values(rules))
})

test('invalid input is reported by field, and a township cannot create a provision', async () => {
  const later = addMonths(from, 12)
  expect(
    await county.refusal(putProvision, provisionRequest({ from: later, params: { per: 'MONTH', min: 0, fixedDay: true } })),
  ).toMatchObject({
    fields: [{ path: 'body.params.min' }],
  })
  expect(await county.refusal(putProvision, provisionRequest({ from: dayOf(new Date()) }))).toMatchObject({
    fields: [{ path: 'body.from' }],
  })
  expect(await county.refusal(putProvision, provisionRequest({ from: later, ruleId: 'MEET-GENERAL-Q', params: {} }))).toMatchObject({
    fields: [{ path: 'body.ruleId' }],
  })
  expect(await county.refusal(putProvision, provisionRequest({}, randomUUID(), '甲镇党委'))).toMatchObject({ code: 'KIND_NOT_APPLICABLE' })
})
