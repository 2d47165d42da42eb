/** Tests a disability subsidy from application to payment, including the error paths. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { listWhoLooked } from '#contract/portal/identity'
import { listNotifications } from '#contract/portal/notifications'
import { putCharge } from '#contract/directory/agencies'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { agencyId } from '#modules/directory/agencies'
import { sql } from '#platform'
import { addDays, addMonths, checkCharacter, dayOf } from '#rules'
import { seedOffices } from '../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { afterRetention } from '../../../test/drivers/retention.ts'

const [county, town, village] = ['532530000000', '532530102000', '532530102201']
let testApp: TestApp
let resident: Person
let people: Record<'civil' | 'federation' | 'finance' | 'government' | 'head' | 'town' | 'chief', Person>

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  const at = async (role: 'CASE_OFFICER' | 'AGENCY_HEAD', area: string, matter: string | undefined, name: string) => {
    const node = await testApp.inside((ctx) => testApp.app.services.hierarchy.find(ctx, agencyId(area, matter)))
    if (node === undefined) throw new Error(`no agency ${matter ?? ''}`)
    return testApp.signIn(role, node, { name })
  }
  people = {
    town: await at('CASE_OFFICER', town, undefined, '罗窗口'),
    chief: await at('AGENCY_HEAD', town, undefined, '镇主任'),
    civil: await at('CASE_OFFICER', county, 'CIVIL_AFFAIRS', '杨民政'),
    federation: await at('CASE_OFFICER', county, 'DISABILITY', '普残联'),
    head: await at('AGENCY_HEAD', county, 'CIVIL_AFFAIRS', '马局长'),
    finance: await at('CASE_OFFICER', county, 'FINANCE', '白财政'),
    government: await at('AGENCY_HEAD', county, undefined, '段县长'),
  }
  resident = await testApp.signIn('MEMBER', '甲村党支部', { name: '李阿香' })
})
afterAll(() => testApp.close())

const offices = {
  town: agencyId(town),
  chief: agencyId(town),
  civil: agencyId(county, 'CIVIL_AFFAIRS'),
  federation: agencyId(county, 'DISABILITY'),
  head: agencyId(county, 'CIVIL_AFFAIRS'),
  finance: agencyId(county, 'FINANCE'),
  government: agencyId(county),
}
type Officer = keyof typeof offices

let sequence = 0
/** Returns a fictitious identity number with a valid check character. */
function identityNumber(): string {
  sequence += 1
  const digits = `53000019000102${String(sequence).padStart(3, '0')}`
  return `${digits}${checkCharacter(digits)}`
}
const makePerson = (name: string) => ({ name, identityNumber: identityNumber(), phone: '19800000001' })
const applicationBody = (name = '李阿香', more: object = {}) => ({
  procedure: 'disability-subsidy',
  version: 1,
  areaCode: village,
  answers: { person: makePerson(name), kinds: ['LIVING', 'CARE'], grade: '1', lowIncome: true, account: '6230000000001234', ...more },
})
const apply = async (body = applicationBody()) => resident.call(contract.openMyCase, { params: { caseId: randomUUID() }, body })
const stepRequest = (who: Officer, caseId: string, step: string, answers: object) => ({
  params: { organisationId: offices[who], caseId, entryId: randomUUID() },
  body: { step, answers: answers as Record<string, unknown>, seen: 99 },
})
const takeStepAs = (who: Officer, caseId: string, step: string, answers = {}) =>
  people[who].call(contract.takeStep, stepRequest(who, caseId, step, answers))
const stepError = (who: Officer, caseId: string, step: string, answers = {}) =>
  people[who].refusal(contract.takeStep, stepRequest(who, caseId, step, answers))
const pendingCaseIds = async (who: Officer) =>
  (await people[who].call(contract.listCases, { params: { organisationId: offices[who] } })).items.map(({ id }) => id)

describe('a subsidy application', () => {
  test('appears in the worklist of each responsible office in turn until it is paid @main', async () => {
    const { id, number, waitsFor } = await apply()
    expect(number).toMatch(/^532530\d{11}$/)
    expect(waitsFor).toMatchObject([{ name: { zh: '金水河镇便民服务中心' }, yours: false }])
    const steps: [Officer, string, object?][] = [
      ['town', 'accept'],
      ['town', 'plan', { visitOn: dayOf(new Date()) }],
      ['town', 'visit', { found: '情况属实', fits: true }],
      ['federation', 'opine'],
      ['civil', 'opine', { view: '同意' }],
      ['head', 'grant', { monthly: 10000 }],
      ['finance', 'pay'],
    ]
    for (const [who, step, answers] of steps) {
      expect(await pendingCaseIds(who), `${who} has the pending step ${step}`).toContain(id)
      await takeStepAs(who, id, step, answers)
    }
    expect(await pendingCaseIds('finance')).not.toContain(id)
    const own = await resident.call(contract.getMyCase, { params: { caseId: id } })
    expect(own).toMatchObject({ end: 'done', stateWords: { zh: '已发放' }, waitsFor: [], clocks: [] })
    expect(own.entries.map(({ step }) => step)).toEqual(['open', 'accept', 'plan', 'visit', 'opine', 'opine', 'grant', 'pay'])
    await testApp.catchUp()
  })

  test('masks personal numbers for officers until they state a purpose, but not for the applicant', async () => {
    const { id } = await apply()
    const seen = await people.town.call(contract.getCase, { params: { organisationId: offices.town, caseId: id } })
    expect(seen.entries[0]?.answers).toMatchObject({
      account: '****1234',
      person: { identityNumber: expect.stringMatching(/^530000\*{8}/) as string },
    })
    const params = { organisationId: offices.town, caseId: id }
    expect(await people.town.refusal(contract.revealCase, { params })).toMatchObject({ code: 'PURPOSE_NEEDED' })
    expect((await people.town.call(contract.revealCase, { params, purpose: '核对账号' })).answers).toMatchObject({
      account: '6230000000001234',
    })
    const own = await resident.call(contract.getMyCase, { params: { caseId: id } })
    expect(own.entries[0]?.answers).toMatchObject({ account: '6230000000001234' })
    expect(
      (await people.finance.refusal(contract.getCase, { params: { organisationId: offices.finance, caseId: id } })).status,
      'not their turn yet',
    ).toBe(404)
  })

  test('a step that reuses the entry id of another case fails with ID_TAKEN and changes nothing', async () => {
    const open = () => resident.call(contract.openMyCase, { params: { caseId: randomUUID() }, body: applicationBody() })
    const [first, second, entryId] = [await open(), await open(), randomUUID()]
    const accept = (caseId: string) => ({
      params: { organisationId: offices.town, caseId, entryId },
      body: { step: 'accept', answers: {}, seen: 1 },
    })
    await people.town.call(contract.takeStep, accept(first.id))
    expect(await people.town.refusal(contract.takeStep, accept(second.id))).toMatchObject({ code: 'ID_TAKEN' })
    expect(await resident.call(contract.getMyCase, { params: { caseId: second.id } })).toEqual(second)
  })

  test('is idempotent when resent, and another case cannot reuse its id', async () => {
    const [params, body] = [{ caseId: randomUUID() }, applicationBody()]
    const first = await resident.call(contract.openMyCase, { params, body })
    expect(await resident.call(contract.openMyCase, { params, body })).toEqual(first)
    expect(await people.town.refusal(contract.openMyCase, { params, body })).toMatchObject({ code: 'ID_TAKEN' })
    const entryId = randomUUID()
    const act = { params: { organisationId: offices.town, caseId: first.id, entryId }, body: { step: 'accept', answers: {}, seen: 1 } }
    await people.town.call(contract.takeStep, act)
    expect((await people.town.call(contract.takeStep, act)).entries).toHaveLength(2)
    expect(await stepError('town', first.id, 'accept')).toMatchObject({
      code: 'WRONG_STATE',
      detail: expect.stringContaining('无法执行该操作') as string,
    })
  })

  test('can be returned for correction only once, and validation errors name the field', async () => {
    const { id } = await apply()
    expect(await stepError('town', id, 'return')).toMatchObject({ fields: [{ path: 'body.answers.what' }] })
    await takeStepAs('town', id, 'return', { what: '请补残疾人证号' })
    const mine = await resident.call(contract.getMyCase, { params: { caseId: id } })
    expect(mine).toMatchObject({
      waitsFor: [{ name: { zh: '您' }, yours: true }],
      steps: [{ step: 'correct' }, { step: 'withdraw', quiet: true }],
    })
    await testApp.catchUp()
    // The applicant must be notified even when their own opening event is processed in the same batch.
    expect((await resident.call(listNotifications)).items.find(({ href }) => href === `/cases/${id}`)?.title.zh).toBe(
      '残疾人两项补贴（李阿香）：待补正',
    )
    const step = { params: { caseId: id, entryId: randomUUID() }, body: { step: 'correct', answers: applicationBody().answers, seen: 2 } }
    const wrong = { ...step, body: { ...step.body, answers: { ...step.body.answers, grade: '4' } } }
    expect(await resident.refusal(contract.moveMyCase, wrong)).toMatchObject({ fields: [{ path: 'body.answers.grade' }] })
    await resident.call(contract.moveMyCase, step)
    expect(await stepError('town', id, 'return', { what: '还缺' })).toMatchObject({
      detail: expect.stringContaining('已达1次上限') as string,
    })
  })

  test('cannot be granted by its reviewer, and is escalated when the office has no other head', async () => {
    const { id } = await apply()
    await takeStepAs('town', id, 'accept')
    await expect(takeStepAs('town', id, 'plan', { visitOn: addDays(dayOf(new Date()), -200) })).rejects.toThrow('不能早于')
    await takeStepAs('town', id, 'plan', { visitOn: dayOf(new Date()) })
    await takeStepAs('town', id, 'visit', { found: '情况属实', fits: true })
    await takeStepAs('head', id, 'opine')
    expect(await stepError('head', id, 'opine')).toMatchObject({ code: 'WRONG_STATE' })
    await takeStepAs('federation', id, 'object', { reason: '残疾等级已变更' })
    expect(
      [...(await pendingCaseIds('head')), ...(await pendingCaseIds('civil'))],
      'the earlier decider and the officer get no task',
    ).not.toContain(id)
    expect(await pendingCaseIds('government'), 'escalated because the office has no other head').toContain(id)
    expect(await stepError('head', id, 'grant', { monthly: 10000 })).toMatchObject({ code: 'SAME_PERSON' })
    await takeStepAs('government', id, 'refuse', { reason: '残疾等级已变更' })
  })
})

const runTimeouts = async () => {
  await runJobToEnd(testApp.app, 'cases.keepTime')
}

/** Security regression tests. */
describe('case guards', () => {
  const advanceToJointReview = async (body = applicationBody()) => {
    const { id } = await apply(body)
    await takeStepAs('town', id, 'accept')
    await takeStepAs('town', id, 'plan', { visitOn: dayOf(new Date()) })
    await takeStepAs('town', id, 'visit', { found: '情况属实', fits: true })
    return id
  }

  test('an officer cannot decide a case that they reviewed or that concerns them', async () => {
    const id = await advanceToJointReview()
    await takeStepAs('head', id, 'object', { reason: '不符合' })
    expect(await stepError('head', id, 'refuse', { reason: '不符合' })).toMatchObject({ code: 'SAME_PERSON' })
    // Adding a space or a dot to the name must not bypass the check.
    const own = await advanceToJointReview(applicationBody('马 局长.'))
    await takeStepAs('civil', own, 'opine')
    // Departments review in parallel, so the second need not have seen the first one's step.
    const beside = stepRequest('federation', own, 'opine', {})
    await people.federation.call(contract.takeStep, { ...beside, body: { ...beside.body, seen: 4 } })
    expect(await stepError('head', own, 'grant', { monthly: 10000 })).toMatchObject({ code: 'SAME_PERSON' })
    expect(await pendingCaseIds('head'), 'a barred head gets no task').not.toContain(own)
    expect(await pendingCaseIds('government')).toContain(own)
  })

  test('a clerk cannot act for a lower office, and an escalated step for a head still needs a head', async () => {
    const id = await advanceToJointReview()
    const node = await testApp.inside((ctx) => testApp.app.services.hierarchy.find(ctx, agencyId(county)))
    const clerk = await testApp.signIn('CASE_OFFICER', node ?? testApp.node('省委'), { name: '李科员' })
    expect(await clerk.refusal(contract.takeStep, stepRequest('civil', id, 'opine', {}))).toMatchObject({ status: 403 })
    await takeStepAs('civil', id, 'opine')
    await takeStepAs('federation', id, 'opine')
    await testApp.inside((ctx) => ctx.query(sql`update cases.entry set on_day = on_day - 30 where case_id = ${id}`))
    await testApp.inside((ctx) => ctx.query(sql`update cases.case set look_on = platform.today() where id = ${id}`))
    await runTimeouts()
    expect(await clerk.refusal(contract.takeStep, stepRequest('government', id, 'grant', { monthly: 10000 }))).toMatchObject({
      code: 'WRONG_STATE',
    })
    expect(await pendingCaseIds('government')).toContain(id)
    await takeStepAs('government', id, 'grant', { monthly: 10000 })
  })

  test('accepting a case that changed after it was read fails with STALE_VERSION', async () => {
    const { id } = await apply()
    await takeStepAs('town', id, 'return', { what: '账号' })
    const corrected = applicationBody('李老根').answers
    await resident.call(contract.moveMyCase, {
      params: { caseId: id, entryId: randomUUID() },
      body: { step: 'correct', answers: corrected, seen: 2 },
    })
    const act = stepRequest('town', id, 'accept', {})
    expect(await people.town.refusal(contract.takeStep, { ...act, body: { ...act.body, seen: 1 } })).toMatchObject({
      code: 'STALE_VERSION',
    })
    const { items } = await people.town.call(contract.listCases, { params: { organisationId: offices.town }, query: { q: '李老根' } })
    expect(items.map((row) => row.id)).toContain(id)
  })

  test('malformed answers are rejected with 400', async () => {
    const { answers } = applicationBody()
    for (const [key, value] of [
      ['kinds', 5],
      ['kinds', null],
      ['person', { ...answers.person, phone: 19800000001 }],
      ['person', { ...answers.person, identityNumber: null }],
      ['person', { ...answers.person, more: 'x' }],
    ] as const) {
      const body = { ...applicationBody(), answers: { ...answers, [key]: value } }
      expect(await resident.refusal(contract.openMyCase, { params: { caseId: randomUUID() }, body })).toMatchObject({
        code: 'INVALID',
        status: 400,
      })
      expect(
        (await people.town.refusal(contract.openCase, { params: { organisationId: offices.town, caseId: randomUUID() }, body })).status,
      ).toBe(400)
    }
  })

  test("revealing personal data appears in the applicant's access log", async () => {
    const { id } = await apply()
    await people.town.call(contract.revealCase, { params: { organisationId: offices.town, caseId: id }, purpose: '核对账号' })
    expect((await resident.call(listWhoLooked)).items).toContainEqual(expect.objectContaining({ actorName: '罗窗口', purpose: '核对账号' }))
  })
})

test('pending cases move when a matter is reassigned to another office', async () => {
  const { id } = await apply()
  await takeStepAs('town', id, 'accept')
  await takeStepAs('town', id, 'plan', { visitOn: dayOf(new Date()) })
  await takeStepAs('town', id, 'visit', { found: '情况属实', fits: true })
  expect(await pendingCaseIds('federation')).toContain(id)
  const charge = (matter: string) => ({
    params: { agencyId: agencyId(county), matter: 'DISABILITY' as const },
    body: { answeredBy: agencyId(county, matter) },
  })
  await people.government.call(putCharge, charge('FINANCE'))
  await testApp.catchUp()
  await runTimeouts()
  expect(await pendingCaseIds('federation')).not.toContain(id)
  expect(await pendingCaseIds('finance')).toContain(id)
  await people.government.call(putCharge, charge('DISABILITY'))
  await testApp.catchUp()
  await runTimeouts()
})

describe('timeouts', () => {
  test('an unanswered application is accepted automatically, and an overdue step is escalated', async () => {
    const { id } = await apply()
    await testApp.inside((ctx) => ctx.query(sql`update cases.entry set on_day = on_day - 30 where case_id = ${id}`))
    await testApp.inside((ctx) => ctx.query(sql`update cases.case set look_on = platform.today() where id = ${id}`))
    await runTimeouts()
    const accepted = await resident.call(contract.getMyCase, { params: { caseId: id } })
    expect(accepted).toMatchObject({ state: 'ACCEPTED', entries: [{}, { by: { zh: '系统自动办理' } }] })
    await testApp.inside((ctx) => ctx.query(sql`update cases.entry set on_day = on_day - 30 where case_id = ${id}`))
    await testApp.inside((ctx) => ctx.query(sql`update cases.case set look_on = platform.today() where id = ${id}`))
    await runTimeouts()
    expect(await pendingCaseIds('government'), 'one level above').toContain(id)
    await takeStepAs('government', id, 'plan', { visitOn: dayOf(new Date()) })
    expect(await pendingCaseIds('town')).toContain(id)
  })
})

test('a senior card is issued at once, but an applicant who is too young is referred to the counter', async () => {
  const card = { procedure: 'senior-card', version: 1, areaCode: village, answers: { person: makePerson('李阿香') } }
  expect(await apply(card as never)).toMatchObject({ end: 'done', stateWords: { zh: '已发证' } })
  const digits = '53000020200102001'
  const young = { ...card, answers: { person: { name: '李小宝', identityNumber: `${digits}${checkCharacter(digits)}`, phone: '' } } }
  expect(await apply(young as never)).toMatchObject({ state: 'WINDOW', waitsFor: [{ name: { zh: '金水河镇便民服务中心' } }] })
})

test('a case opened at the counter can be tracked by its number and receipt code', async () => {
  const caseId = randomUUID()
  const secret = 'K7P29QXM4T'
  const params = { organisationId: offices.town, caseId }
  const { number } = await people.town.call(contract.openCase, { params, body: { ...applicationBody('盘阿婆'), secret } })
  const by = (code: string) => testApp.stranger.ask(contract.followCase, { params: { number }, secret: code })
  expect((await by(secret)).body).toMatchObject({ id: caseId, entries: [{ by: { zh: '金水河镇便民服务中心代办' } }] })
  const [wrong, nowhere] = [
    await by('K7P29QXM4U'),
    await testApp.stranger.ask(contract.followCase, { params: { number: '53253026120000000' }, secret }),
  ]
  expect(wrong.status).toBe(404)
  expect(nowhere.body).toEqual(wrong.body)
  expect((await testApp.stranger.refusal(contract.followCase, { params: { number } })).code).toBe('SECRET_NEEDED')
  const step = { params: { number, entryId: randomUUID() }, body: { step: 'withdraw', answers: {}, seen: 1 }, secret }
  expect((await testApp.stranger.ask(contract.takeFollowedStep, step)).body).toMatchObject({ end: 'withdrawn' })
  const search = async (q: string) =>
    (await people.town.call(contract.listCases, { params: { organisationId: offices.town }, query: { q } })).items.map(({ id }) => id)
  expect(await search(number)).toEqual([caseId])
  expect(await search('盘阿')).toEqual([caseId])
  const { words } = await testApp.stranger.call(contract.followCase, { params: { number }, secret })
  expect(await search(`pana ${words.zh}`)).toEqual([caseId])
  expect(await search('19800000001')).toContain(caseId)
})

test('bulk acceptance reports a reason for each case that fails', async () => {
  const ids = [(await apply()).id, (await apply()).id, (await apply()).id]
  await takeStepAs('town', ids[1] ?? '', 'accept')
  const body = { step: 'accept', answers: {}, cases: ids.map((caseId) => ({ caseId, seen: 1 })) }
  const { items } = await people.town.call(contract.takeSteps, { params: { organisationId: offices.town, batchId: randomUUID() }, body })
  expect(items.map(({ done }) => done)).toEqual([true, false, true])
  expect(items[1]?.why?.zh).toContain('无法执行该操作')
})

test('after erasure no answer, name or identity number is recoverable, even with all keys', async () => {
  const body = applicationBody('熊消失', { account: '6230000000009999' })
  const params = { organisationId: offices.town, caseId: randomUUID() }
  const { number } = await people.town.call(contract.openCase, { params, body })
  const erase = { params, purpose: '本人要求删除' }
  expect((await people.chief.refusal(contract.eraseCase, erase)).code).toBe('WRONG_STATE')
  await people.town.call(contract.takeStep, {
    params: { ...params, entryId: randomUUID() },
    body: { step: 'withdraw', answers: {}, seen: 99 },
  })
  /** Searches every table for the applicant's data, decrypting the columns that the platform's keys can open. */
  const findTraces = () =>
    testApp.inside(async (ctx) => {
      const tables = await ctx.query(sql<{ name: string }>`
        select format('%I.%I', schemaname, tablename) as name from pg_tables where schemaname not in ('pg_catalog', 'information_schema', 'graphile_worker', 'migration', 'partitions')`)
      const { secrets } = testApp.app.services
      const { person } = body.answers as { person: { name: string; identityNumber: string } }
      const traces = [
        person.name,
        person.identityNumber,
        secrets.lookup('identity', person.identityNumber).toString('hex'),
        '6230000000009999',
      ]
      const found: string[] = []
      for (const { name } of tables) {
        const [{ text }] = (await ctx.query(
          sql<{ text: string | null }>`select string_agg(t::text, ' ') as text from ${sql.raw(name)} t`,
        )) as [{ text: string | null }]
        const opened = [...(text ?? '').matchAll(/\\\\x([0-9a-f]{60,})/g)].map(([, hex = '']) => {
          try {
            return secrets.open(Buffer.from(hex, 'hex'))
          } catch {
            return ''
          }
        })
        for (const trace of traces) if (`${text ?? ''} ${opened.join(' ')}`.includes(trace)) found.push(`${name}: ${trace}`)
      }
      return found
    })
  expect((await people.chief.refusal(contract.eraseCase, erase)).detail).toContain('保存期')
  const erasableOn = addDays(addMonths(dayOf(new Date()), 6), 1)
  expect(await people.chief.call(contract.getCase, { params })).toMatchObject({ personal: 'kept', erasableOn })
  expect((await findTraces()).length).toBeGreaterThan(2)
  expect((await afterRetention(testApp, params.caseId, () => people.chief.call(contract.getCase, { params }))).personal).toBe('here')
  const { gone } = await afterRetention(testApp, params.caseId, () => people.chief.call(contract.eraseCase, erase))
  expect(gone > new Date().toISOString().slice(0, 10)).toBe(true)
  expect(await findTraces()).toEqual([])
  // The steps and their dates remain readable.
  const left = await people.chief.call(contract.getCase, { params })
  expect([left.personal, left.number, left.entries.map(({ step }) => step)]).toEqual(['erased', number, ['open', 'withdraw']])
  expect((await people.chief.refusal(contract.eraseCase, { params, purpose: '再来一次' })).code).toBe('WRONG_STATE')
})
