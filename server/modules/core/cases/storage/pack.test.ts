/** Tests that packing old closed cases changes neither their content nor who can read them. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getFollowedPaper } from '#contract/core/caseDocuments'
import * as contract from '#contract/core/cases'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { agencyId } from '#modules/directory/agencies'
import { type RawBuilder, sql, transact } from '#platform'
import { checkCharacter, dayOf } from '#rules'
import { seedOffices } from '../../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../../test/harness/passTime.ts'
import { loadListedAnswers } from '../list.ts'
import { measures } from '../measures.ts'
import { applyStep } from '../workflow/applyStep.ts'
import { readCaseDetail } from '../caseDetail.ts'
import { afterRetention } from '../../../../test/drivers/retention.ts'

const [county, town, village, otherVillage] = ['532530000000', '532530102000', '532530102201', '532530102202']
const posts = {
  station: ['CASE_OFFICER', agencyId(village)],
  town: ['CASE_OFFICER', agencyId(town)],
  chief: ['AGENCY_HEAD', agencyId(town)],
  federation: ['CASE_OFFICER', agencyId(county, 'DISABILITY')],
  civil: ['CASE_OFFICER', agencyId(county, 'CIVIL_AFFAIRS')],
  head: ['AGENCY_HEAD', agencyId(county, 'CIVIL_AFFAIRS')],
  finance: ['CASE_OFFICER', agencyId(county, 'FINANCE')],
  government: ['AGENCY_HEAD', agencyId(county)],
  police: ['CASE_OFFICER', agencyId(county, 'POLICE')],
  province: ['AGENCY_HEAD', agencyId('530000000000')],
} as const
type Officer = keyof typeof posts

const secret = 'K7P29QXM4T'
const ids = { paid: randomUUID(), card: randomUUID(), item: randomUUID(), recent: randomUUID(), open: randomUUID() }
const people = {} as Record<Officer, Person>
let testApp: TestApp
let resident: Person
let neighbour: Person
let number: string

const makePerson = (name: string, n: number) => {
  const digits = `5300001900010200${n}`
  return { name, identityNumber: `${digits}${checkCharacter(digits)}`, phone: `1980000000${n}` }
}
const subsidy = (name: string, n: number) => ({
  procedure: 'disability-subsidy',
  version: 1,
  areaCode: village,
  answers: { person: makePerson(name, n), kinds: ['LIVING'], grade: '1', lowIncome: true, account: '6230000000001234' },
})
const card = (name: string, n: number, areaCode: string) => ({
  procedure: 'senior-card',
  version: 1,
  areaCode,
  answers: { person: makePerson(name, n) },
})
const caseParams = (who: Officer, caseId: string) => ({ organisationId: posts[who][1], caseId })
const takeStepAs = (who: Officer, caseId: string, step: string, answers = {}, entryId: string = randomUUID()) =>
  people[who].call(contract.takeStep, { params: { ...caseParams(who, caseId), entryId }, body: { step, answers, seen: 99 } })

/** Updates the dates of cases and rebuilds the rollups. */
const backdate = (how: RawBuilder<unknown>) =>
  testApp.inside(async (ctx) => {
    await ctx.query(sql`update cases.case set ${how}`)
    await ctx.query(sql`update cases.concerned c set opened_on = k.opened_on from cases.case k where k.id = c.case_id`)
    await testApp.app.projections.find(({ name }) => name === 'overview.rollups')?.reset(ctx)
  })

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  for (const [who, [role, id]] of Object.entries(posts)) {
    const node = await testApp.inside((ctx) => testApp.app.services.hierarchy.find(ctx, id))
    people[who as Officer] = await testApp.signIn(role, node ?? who, { name: who })
  }
  resident = await testApp.signIn('MEMBER', '甲村党支部', { name: '李阿香' })
  neighbour = await testApp.signIn('MEMBER', '甲村党支部', { name: '王邻居' })
  await resident.call(contract.openMyCase, { params: { caseId: ids.paid }, body: subsidy('李阿香', 1) })
  await takeStepAs('town', ids.paid, 'accept')
  await takeStepAs('town', ids.paid, 'plan', { visitOn: dayOf(new Date()) })
  await takeStepAs('town', ids.paid, 'visit', { found: '情况属实', fits: true })
  await takeStepAs('federation', ids.paid, 'opine')
  await takeStepAs('civil', ids.paid, 'opine', { view: '同意' })
  await takeStepAs('head', ids.paid, 'grant', { monthly: 10000 })
  await takeStepAs('finance', ids.paid, 'pay')
  const body = { ...card('盘阿婆', 2, village), secret }
  ;({ number } = await people.station.call(contract.openCase, { params: caseParams('station', ids.card), body }))
  await people.town.call(contract.openCase, { params: caseParams('town', ids.recent), body: card('李老根', 3, otherVillage) })
  await people.station.call(contract.openCase, { params: caseParams('station', ids.open), body: subsidy('李小妹', 4) })
  const answers = { applicant: makePerson('白阿妹', 5), purpose: '孩子入学' }
  const item = { procedure: 'service.residence-proof', version: 1, areaCode: village, answers }
  await people.station.call(contract.openCase, { params: caseParams('station', ids.item), body: item })
  await takeStepAs('station', ids.item, 'issue')
  await testApp.catchUp()
  await backdate(sql`opened_on = opened_on - 100, closed_on = closed_on - case when id = ${ids.recent} then 89 else 90 end`)
})
afterAll(() => testApp.close())

/** Counts a case's rows in each table. */
const countRows = (id: string) =>
  testApp.inside((ctx) =>
    ctx.get(sql<Record<string, number>>`
      select ${sql.join(['entry', 'packed', 'turn', 'concerned'].map((name) => sql`(select count(*) from ${sql.table(`cases.${name}`)} where case_id = ${id}) as ${sql.ref(name)}`))}`),
  )

/** Reads the cases in every way and as every user. Records each response body, or the status of an error. */
async function snapshotResponses(): Promise<Record<string, unknown>> {
  const read: Record<string, unknown> = {}
  const note = async (name: string, response: Promise<{ status: number; body: unknown }>) => {
    const { status, body } = await response
    read[name] = status === 200 ? body : status
  }
  const { identityNumber, phone } = makePerson('', 2)
  const queries = [
    { view: 'all' },
    { view: 'all', area: town },
    ...['李', '盘阿婆', number, identityNumber, phone].map((q) => ({ q })),
  ] as const
  for (const who of Object.keys(posts) as Officer[]) {
    const params = { organisationId: posts[who][1] }
    for (const query of queries) await note(`${who} ${JSON.stringify(query)}`, people[who].ask(contract.listCases, { params, query }))
    for (const name of ['paid', 'card', 'item'] as const) {
      await note(`${who} ${name}`, people[who].ask(contract.getCase, { params: caseParams(who, ids[name]) }))
      await note(`${who} ${name} numbers`, people[who].ask(contract.revealCase, { params: caseParams(who, ids[name]), purpose: '核对' }))
    }
  }
  for (const [name, person] of Object.entries({ resident, neighbour })) {
    await note(name, person.ask(contract.getMyCase, { params: { caseId: ids.paid } }))
    await note(`${name} list`, person.ask(contract.listMyCases))
  }
  for (const code of [secret, 'K7P29QXM4X'])
    await note(code, testApp.stranger.ask(contract.followCase, { params: { number }, secret: code }))
  await note('sent again', resident.ask(contract.openMyCase, { params: { caseId: ids.paid }, body: subsidy('李阿香', 1) }))
  await testApp.inside(async (ctx) => {
    const paid = { id: ids.paid, county: '532530', procedure: 'disability-subsidy', version: 1 }
    read['listed'] = (await loadListedAnswers(ctx, testApp.app.services, [paid], ['grade', 'monthly'])).get(ids.paid)
    read['whole'] = (await readCaseDetail(ctx, testApp.app.services, sql`k.id = ${ids.paid}`)).rows
    for (const measure of measures) read[measure.span] = await ctx.query(sql`${measure.rows(undefined, '2000-01-01')} order by 2, 3, 4`)
  })
  return read
}

test('a case is packed into one row 90 days after closing, and all responses stay the same', async () => {
  const before = await snapshotResponses()
  expect(before).toMatchObject({
    'finance paid': { state: 'PAID' },
    'station card': { state: 'ISSUED' },
    'station item': { end: 'done' },
    [secret]: { id: ids.card },
    'government {"q":"盘阿婆"}': { items: [{ id: ids.card }] },
    listed: { grade: '1', monthly: 10000 },
    'police paid': 404,
    'station paid': 404,
    neighbour: 404,
  })
  expect(await countRows(ids.paid)).toEqual({ entry: 8, packed: 0, turn: 9, concerned: 1 })
  await runJobToEnd(testApp.app, 'cases.pack')
  // The applicant and four offices.
  expect(await countRows(ids.paid)).toEqual({ entry: 0, packed: 1, turn: 5, concerned: 1 })
  expect(await Promise.all([ids.card, ids.item, ids.recent, ids.open].map(countRows))).toMatchObject([
    { packed: 1 },
    { packed: 1 },
    { packed: 0 },
    { packed: 0 },
  ])
  expect(await snapshotResponses()).toEqual(before)
  const entryId = (before[secret] as { entries: { id: string }[] }).entries.at(-1)?.id ?? ''
  expect((await testApp.stranger.ask(getFollowedPaper, { params: { number, entryId }, secret })).status).toBe(200)
})

test('an office can filter its cases by village, township, county and prefecture', async () => {
  const found = async (who: Officer, area: string, view: 'all' | 'waiting' = 'all') => {
    const { items } = await people[who].call(contract.listCases, { params: { organisationId: posts[who][1] }, query: { view, area } })
    return items.map(({ name }) => name).toSorted()
  }
  expect(await found('town', otherVillage)).toEqual(['李老根'])
  for (const area of [town, county, '532500000000', '530000000000']) expect(await found('town', area), area).toHaveLength(4)
  for (const area of ['532530103000', '532531000000', '530100000000']) expect(await found('town', area), area).toEqual([])
  expect(await found('town', village, 'waiting')).toEqual(['李小妹'])
  expect(await found('finance', town)).toEqual(['李阿香'])
  expect(await found('police', town)).toEqual([])
})

test('searching for a very common name returns the same pages as for a rare one', async () => {
  const pages = async (who: Officer) => {
    const names: string[] = []
    for (let cursor: string | null | undefined; cursor !== null;) {
      const query: { q: string; limit: number; cursor?: string } = { q: '李', limit: 1, ...(cursor && { cursor }) }
      const { items, next } = await people[who].call(contract.listCases, { params: { organisationId: posts[who][1] }, query })
      names.push(...items.map(({ name }) => name))
      cursor = next
    }
    return names
  }
  const each = () => Promise.all((['town', 'station', 'finance', 'government', 'police', 'province'] as const).map(pages))
  await backdate(sql`opened_on = opened_on - 2000 where id = ${ids.paid}`)
  const rare = await each()
  expect(rare.map(({ length }) => length)).toEqual([3, 1, 1, 3, 0, 3])
  const isFrequent = await testApp.inside(async (ctx) => {
    await ctx.query(sql`
      insert into cases.concerned (county, case_id, opened_on, field, name)
      select county, id, opened_on, 'relative' || n, '李' || n from cases.case, generate_series(1, 10000) n where id = ${ids.recent}`)
    return ctx.get(sql`select cases.is_frequent('532530', '532530', '李', 10000) as is`)
  })
  expect(isFrequent).toEqual({ is: true })
  expect(await each()).toEqual(rare)
})

test("a packed timeline is hidden from non-participants, and cannot be decrypted in another case's row", async () => {
  expect(await transact(testApp.app.services.pool, (ctx) => ctx.query(sql`select from cases.packed`))).toEqual([])
  const swapped = testApp.inside(async (ctx) => {
    await ctx.query(
      sql`update cases.packed set entries = (select entries from cases.packed where case_id = ${ids.paid}) where case_id = ${ids.card}`,
    )
    await ctx.query(
      sql`update cases.case set key_sealed = (select key_sealed from cases.case where id = ${ids.paid}) where id = ${ids.card}`,
    )
    return readCaseDetail(ctx, testApp.app.services, sql`k.id = ${ids.card}`)
  })
  await expect(swapped).rejects.toThrow('authenticate')
})

test('a packed case is unpacked when it changes, and is packed again later', async () => {
  const read = () => resident.call(contract.getMyCase, { params: { caseId: ids.paid } })
  const before = await read()
  await testApp.inside(async (ctx) => {
    await applyStep(ctx, testApp.app.services, await readCaseDetail(ctx, testApp.app.services, sql`k.id = ${ids.paid}`, true), null)
  })
  await backdate(sql`closed_on = closed_on - 90 where id = ${ids.paid}`)
  expect(await countRows(ids.paid)).toMatchObject({ entry: 8, packed: 0 })
  expect(await read()).toEqual(before)
  await runJobToEnd(testApp.app, 'cases.pack')
  expect(await countRows(ids.paid)).toMatchObject({ entry: 0, packed: 1 })
})

test('erasing a packed case leaves only steps and dates, even if another case has reused an entry id', async () => {
  const params = caseParams('chief', ids.paid)
  const before = await people.chief.call(contract.getCase, { params })
  await takeStepAs('town', ids.open, 'accept', {}, before.entries[1]?.id)
  await afterRetention(testApp, ids.paid, () => people.chief.call(contract.eraseCase, { params, purpose: '本人要求删除' }))
  await runJobToEnd(testApp.app, 'cases.pack')
  expect(await countRows(ids.paid)).toMatchObject({ entry: 8, packed: 0, concerned: 0 })
  const left = await people.chief.call(contract.getCase, { params })
  expect(left).toMatchObject({ personal: 'erased', entries: before.entries.map(({ step, at: moment }) => ({ step, at: moment })) })
  const traces = sql`select from cases.entry where case_id = ${ids.paid} and (answers is not null or (account_id is not null and node_id is null))`
  expect(await testApp.inside((ctx) => ctx.query(traces))).toEqual([])
  expect((await resident.call(contract.listMyCases)).items).toEqual([])
})
