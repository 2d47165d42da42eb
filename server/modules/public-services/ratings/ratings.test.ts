/** Tests ratings in a township: applicants rate, bad reviews are answered or appealed, and the county reads the totals. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { agencyId } from '#modules/directory/agencies'
import { getCase, getMyCase, listCases, openCase, openMyCase } from '#contract/core/cases'
import type { BodyIn } from '#contract/operation'
import {
  countRatings,
  getMyRating,
  getRating,
  getReceiptRating,
  putMyRating,
  putRating,
  putReceiptRating,
} from '#contract/public-services/ratings'
import { putProvision } from '#contract/directory/provisions'
import { countSavings, listMySavings, listSavings } from '#contract/public-services/savings'
import { createTestApp, type TestApp } from '#test-app'
import { setClock, sql } from '#platform'
import { nextWorkingDay } from '#procedures'
import { addDays, checkCharacter, dayOf, rule } from '#rules'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { type Desk, deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { runQueuedJobs, runJobToEnd } from '../../../test/harness/passTime.ts'
import { Person } from '../../../test/harness/person.ts'

const [county, town, otherTown] = ['532530000000', '532530102000', '532530103000']
const today = dayOf(new Date())
const receiptSecret = 'ABCDEFGH23'
let testApp: TestApp
let clerk: Desk, colleague: Desk, onlyClerk: Desk, centre: Desk, government: Desk

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  clerk = await deskAt(testApp, '罗窗口', town)
  colleague = await deskAt(testApp, '镇主任', town, undefined, 'AGENCY_HEAD')
  onlyClerk = await deskAt(testApp, '白独守', otherTown)
  centre = await deskAt(testApp, '何复核', county, 'ANY')
  government = await deskAt(testApp, '段县长', county, undefined, 'AGENCY_HEAD')
})
afterAll(() => testApp.close())

/** Creates a client for a device with no signed-in user. */
const device = (deviceId: string = randomUUID()) =>
  new Person(testApp.app.http, { accountId: '', postId: '', memberId: null, token: '', deviceId })

let applicantCount = 0
function makeApplicant(phone = `198${String(applicantCount).padStart(8, '0')}`, born = 1940) {
  applicantCount += 1
  const digits = `530000${born}0102${String(applicantCount).padStart(3, '0')}`
  return { name: '罗阿妹', identityNumber: `${digits}${checkCharacter(digits)}`, phone }
}

/** Runs pending jobs and returns the text messages sent to this phone. */
async function messagesTo(phone: string): Promise<string[]> {
  await testApp.catchUp()
  for (const job of ['ratings.sendLinks', 'ratings.tellAnswer']) await runQueuedJobs(testApp.app, job)
  await expect.poll(() => testApp.inside((ctx) => ctx.query(sql`select from platform.outgoing`))).toEqual([])
  return testApp.messages.flatMap((message) => (message.phone === phone ? [message.text] : []))
}

async function applyAtCounter({ person, organisationId }: Desk, applicant = makeApplicant()) {
  const body = { procedure: 'senior-card', version: 1, areaCode: person === onlyClerk.person ? otherTown : town, secret: receiptSecret }
  return person.call(openCase, { params: { organisationId, caseId: randomUUID() }, body: { ...body, answers: { person: applicant } } })
}

/** Issues a senior card at the counter and returns the applicant's rating link. */
async function serveApplicant(desk = clerk) {
  const applicant = makeApplicant()
  const { id, number } = await applyAtCounter(desk, applicant)
  const [message = ''] = await messagesTo(applicant.phone)
  const link = { params: { caseId: id }, secret: message.split(`/rate/${id}#`)[1] ?? '' }
  const rate = (body: BodyIn<typeof putRating>) => device().call(putRating, { ...link, body })
  return { ...applicant, id, number, link, rate, read: () => device().call(getRating, link) }
}

async function orderAt({ person, organisationId }: Desk) {
  const [row] = (await person.call(listCases, { params: { organisationId }, query: { procedure: 'bad-review' } })).items
  return person.call(getCase, { params: { organisationId, caseId: row?.id ?? '' } })
}

/** Returns this month's statistics as they appear on their publication day. */
async function getPublishedStatistics({ person, organisationId }: Desk, day = today) {
  await testApp.catchUp()
  const request = { params: { organisationId }, query: { month: day.slice(0, 7) } }
  const [now, early] = [new Date(), await person.call(countRatings, request)]
  expect(
    [early.all, ...early.below].flatMap(({ given }) => given ?? []),
    'results are hidden while rating is open',
  ).toEqual([])
  setClock(`${early.publishedOn}T00:00:00+08:00`)
  return person.call(countRatings, request).finally(() => setClock(now))
}

describe('a rating', () => {
  test("can be given once, with the link's secret but not the receipt's, and the secret is not stored @main", async () => {
    const { id, link, rate, read, phone } = await serveApplicant()
    const body = { level: 'GOOD' as const, reasons: ['MANNER' as const] }
    expect(await device().refusal(putRating, { ...link, secret: receiptSecret, body })).toMatchObject({ code: 'NOT_FOUND' })
    expect(await read()).toMatchObject({ state: 'OPEN', until: addDays(today, 30), words: { zh: '老年人优待证' } })
    const { fields } = await device().refusal(putRating, { ...link, body: { ...body, words: '好' } })
    expect(fields).toMatchObject([{ path: 'body.words' }])
    expect(await rate(body)).toMatchObject({ state: 'GIVEN', order: null })
    expect(await rate(body), 'sent again').toMatchObject({ state: 'GIVEN' })
    expect(await device().refusal(putRating, { ...link, body: { level: 'BAD' } })).toMatchObject({ code: 'WRONG_STATE' })
    const kept = await testApp.inside((ctx) => ctx.get(sql<{ row: string }>`select r::text as row from ratings.rating r where id = ${id}`))
    expect(kept.row).not.toContain(link.secret)
    expect(await messagesTo(phone)).toHaveLength(1)
  })

  test('is rejected on a staff device, even after sign-out, and on a device without an id', async () => {
    const { link, read } = await serveApplicant()
    const gone = await deskAt(testApp, '已下班', town)
    await testApp.inside((ctx) =>
      ctx.query(sql`update platform.session set revoked_at = platform.now() where account_id = ${gone.person.accountId}`),
    )
    for (const holder of [clerk.person, colleague.person, device(gone.person.headers['x-device-id']), testApp.stranger]) {
      expect(await holder.call(getRating, link)).toMatchObject({ state: 'NOT_HERE' })
      expect(await holder.refusal(putRating, { ...link, body: { level: 'VERY_GOOD' } })).toMatchObject({ code: 'NOT_ALLOWED' })
    }
    expect(await onlyClerk.person.call(getRating, link), 'staff of another office may rate').toMatchObject({ state: 'OPEN' })
    expect(await read()).toMatchObject({ state: 'OPEN' })
  })

  test('link is not sent to a staff phone, without a phone, or for a withdrawn or open case', async () => {
    const { sealed } = await testApp.inside((ctx) =>
      ctx.get(sql<{ sealed: Buffer }>`select phone_sealed as sealed from platform.account where id = ${colleague.person.accountId}`),
    )
    const before = testApp.messages.length
    await applyAtCounter(clerk, makeApplicant(testApp.app.services.secrets.open(sealed)))
    await applyAtCounter(clerk, makeApplicant(''))
    await applyAtCounter(clerk, makeApplicant(undefined, 2000))
    await clerk.take((await applyAtCounter(clerk, makeApplicant(undefined, 2000))).id, 'withdraw')
    await messagesTo('')
    expect(testApp.messages.slice(before)).toEqual([])
  })

  test('in the app is accepted only from the applicant, and events and audit rows do not name them', async () => {
    const [resident, neighbour] = [
      await testApp.signIn('MEMBER', '甲村党支部', { name: '李阿香' }),
      await testApp.signIn('MEMBER', '甲村党支部'),
    ]
    const params = { caseId: randomUUID() }
    await resident.call(openMyCase, {
      params,
      body: { procedure: 'senior-card', version: 1, areaCode: town, answers: { person: makeApplicant() } },
    })
    expect(await neighbour.refusal(putMyRating, { params, body: { level: 'BAD' } })).toMatchObject({ code: 'NOT_FOUND' })
    await resident.call(putMyRating, { params, body: { level: 'VERY_GOOD' } })
    expect(await resident.call(getMyRating, { params })).toMatchObject({ state: 'GIVEN' })
    const who = sql`select account_id from platform.event where type like 'ratings.%' union select account_id from platform.audit where operation like 'ratings.%'`
    expect(await testApp.inside((ctx) => ctx.query(who))).toEqual([{ accountId: null }])
  })
})

describe('a bad review', () => {
  test('goes anonymously to a colleague of the handler, and the rater reads the answer through the link', async () => {
    const { rate, read, name, phone, number, id } = await serveApplicant()
    const { order } = await rate({ level: 'BAD', reasons: ['SPEED'], words: '等了两个小时' })
    expect(order).toMatchObject({ office: '金水河镇便民服务中心', due: nextWorkingDay(today, '532530'), answer: null })
    expect(await colleague.waiting()).toContain('差评整改：待回访核实')
    expect((await clerk.waiting()).join()).not.toContain('差评')
    const shown = await orderAt(colleague)
    expect(shown.entries[0]?.answers).toMatchObject({ level: 'BAD', said: '等了两个小时', reach: 'NONE' })
    for (const identifier of [name, phone, number, id, '优待证', clerk.person.accountId])
      expect(JSON.stringify(shown)).not.toContain(identifier)
    const params = { organisationId: clerk.organisationId, caseId: shown.id }
    expect(await clerk.person.refusal(getCase, { params })).toMatchObject({ code: 'NOT_FOUND' })
    await clerk.refused(shown.id, 'verify', { found: '没有的事' })
    await colleague.take(shown.id, 'verify', { found: '那天只开了一个窗口' })
    expect((await read()).order?.due).toBe(nextWorkingDay(today, '532530', 15))
    await colleague.take(shown.id, 'answer', { answer: '赶集日加开一个窗口' })
    expect((await read()).order).toMatchObject({ stateWords: { zh: '已整改答复' }, answer: '赶集日加开一个窗口', due: null })
    expect(await messagesTo(phone)).toHaveLength(2)
  })

  test('names a rater who agreed to a call, and is escalated if the only clerk handled the case', async () => {
    const { rate, phone, number } = await serveApplicant(onlyClerk)
    await rate({ level: 'VERY_BAD', mayRing: true })
    expect((await onlyClerk.waiting()).join()).not.toContain('差评')
    const { id, entries } = await orderAt(government)
    expect(entries[0]?.answers).toMatchObject({ who: `罗阿妹 ${phone}`, rated: `老年人优待证 ${number}` })
    await government.take(id, 'verify', { found: '已回访' })
    await government.take(id, 'appeal', { ground: 'MISTAKEN', facts: '按错了' })
    await centre.take(id, 'dismiss', { ruling: '本人说没有按错' })
    await government.take(id, 'answer', { answer: '已道歉' })
  })
})

describe('statistics', () => {
  test('hide groups of fewer than five ratings and do not count unrated cases as satisfied', async () => {
    expect((await getPublishedStatistics(clerk)).all).toMatchObject({ closed: 6, given: null })
    for (const level of ['FAIR', 'GOOD'] as const) await (await serveApplicant()).rate({ level, reasons: ['MANNER'] })
    const { all, below, trail } = await getPublishedStatistics(centre)
    expect(trail.map(({ name }) => name)).toEqual(['金平县人民政府'])
    expect(all).toMatchObject({ closed: 9, excluded: 0, given: { rated: 6, satisfied: 4, levels: { GOOD: 2, BAD: 1, VERY_BAD: 1 } } })
    expect(all.given?.reasons).toMatchObject({ MANNER: { good: 3, bad: 0 }, SPEED: { good: 0, bad: 1 } })
    // The first township has five ratings, but showing them would reveal the second township's single rating by subtraction.
    expect(below).toMatchObject([
      { closed: 8, given: null },
      { closed: 1, given: null },
    ])
    expect((await getPublishedStatistics(clerk)).all.given).toBeNull()
    const beyond = { params: { organisationId: clerk.organisationId }, query: { at: agencyId(county) } }
    expect(await clerk.person.refusal(countRatings, beyond)).toMatchObject({ code: 'NOT_FOUND' })
  })

  test('exclude a rating after a successful appeal and show the number excluded', async () => {
    const { rate, read } = await serveApplicant()
    await rate({ level: 'VERY_BAD', reasons: ['PAPERS'] })
    const { id } = await orderAt(colleague)
    await colleague.take(id, 'verify', { found: '不符合条件' })
    await colleague.take(id, 'appeal', { ground: 'MALICIOUS', facts: '要求违规办理' })
    expect((await getPublishedStatistics(centre)).all).toMatchObject({ excluded: 0, given: { rated: 7, satisfied: 4 } })
    await colleague.refused(id, 'uphold', { answer: '自己说了算' })
    expect(await centre.waiting()).toContain('差评整改：单位已申诉，待复核')
    await centre.take(id, 'uphold', { answer: '所提要求不合规定' })
    expect((await getPublishedStatistics(centre)).all).toMatchObject({
      excluded: 1,
      given: { rated: 6, satisfied: 4, reasons: { PAPERS: { bad: 0 } } },
    })
    expect((await read()).order).toMatchObject({ office: '金平县政务服务管理局', answer: '所提要求不合规定' })
  })
})

describe('savings', () => {
  const params = { organisationId: agencyId(county) }

  /** Returns the county's monthly savings and its cases, read in pages of three. */
  async function estimate(month: string) {
    await testApp.catchUp()
    const counted = await government.person.call(countSavings, { params, query: { month } })
    let page = await government.person.call(listSavings, { params, query: { month, limit: 3 } })
    const lines = [...page.items]
    while (page.next !== null) {
      page = await government.person.call(listSavings, { params, query: { month, limit: 3, cursor: page.next } })
      lines.push(...page.items)
    }
    const police = await deskAt(testApp, '公安', county, 'POLICE')
    expect((await police.person.call(listSavings, { params: { organisationId: police.organisationId }, query: { month } })).items).toEqual(
      [],
    )
    expect(counted.all).toMatchObject({ cases: lines.length, fen: lines.reduce((sum, { fen }) => sum + fen, 0) })
    expect(counted.below.reduce((sum, { fen }) => sum + fen, 0)).toBe(counted.all.fen)
    return { ...counted, lines }
  }

  test("equal the sum over completed cases, and a county's override does not change earlier days", async () => {
    await clerk.take((await applyAtCounter(clerk, makeApplicant('', 2000))).id, 'refuse', { reason: '未满60岁' })
    const before = await estimate(today.slice(0, 7))
    expect(before.costs).toMatchObject([{ cost: { fare: 3000, time: 4000, source: null }, cases: 10, trips: 10, fen: 70_000 }])

    const from = addDays(today, 1)
    const [proposer, superior] = [await testApp.signIn('ORG_DEPARTMENT', '甲县委'), await testApp.signIn('ORG_DEPARTMENT', '省委')]
    const body = {
      ruleId: 'SAVING-TRIP',
      from,
      params: { tripFare: { yuan: 50 }, tripTime: { yuan: 60 } },
      source: '县交通局调查',
      article: null,
    }
    const override = { params: { organisationId: testApp.node('甲县委').id, provisionId: randomUUID() }, body }
    await withApproval(superior, () => proposer.call(putProvision, override))
    await expect.poll(() => rule('SAVING-TRIP', { on: from, at: '532530' }).source).toBe(body.source)
    setClock(new Date(`${from}T10:00+08:00`))
    const resident = await testApp.signIn('MEMBER', '甲村党支部', { name: '盘阿婆' })
    const own = { caseId: randomUUID() }
    await resident.call(openMyCase, {
      params: own,
      body: { procedure: 'senior-card', version: 1, areaCode: town, answers: { person: makeApplicant('') } },
    })
    const line = { before: 1, now: 0, cost: { source: body.source }, fen: 11_000 }
    expect((await resident.call(listMySavings, { params: own })).items).toMatchObject([line])
    expect(await proposer.refusal(listMySavings, { params: own })).toMatchObject({ code: 'NOT_FOUND' })

    expect((await estimate(from.slice(0, 7))).lines[0]).toMatchObject(line)
    const after = await estimate(today.slice(0, 7))
    expect(after.costs).toContainEqual(before.costs[0])
    expect(after.lines.filter(({ closedOn }) => closedOn === today)).toEqual(before.lines)
  })

  test('of a range of months include the earlier months, in the total and in the list', async () => {
    const query = { fromMonth: '2000-01', month: addDays(today, 70).slice(0, 7) }
    const { all } = await government.person.call(countSavings, { params, query })
    const { items } = await government.person.call(listSavings, { params, query })
    expect(all.cases).toBeGreaterThan(10)
    expect(all).toMatchObject({ cases: items.length, fen: items.reduce((sum, { fen }) => sum + fen, 0) })
  })
})

test('a life event is rated once and its savings come from its parts; a rated bureau appeals to the next level', async () => {
  const officer = await deskAt(testApp, '段卫健', county, 'HEALTH')
  const head = await deskAt(testApp, '孙局长', county, 'HEALTH', 'AGENCY_HEAD')
  const resident = await testApp.signIn('MEMBER', '甲村党支部', { name: '白阿妹' })
  const [applicant, params] = [makeApplicant(), { caseId: randomUUID() }]
  const child = { childName: '白小禾', childBorn: today, childSex: 'FEMALE' }
  const answers = { applicant, parts: ['birth-certificate'], ...child, delivery: 'ELECTRONIC' }
  await resident.call(openMyCase, { params, body: { procedure: 'life.birth', version: 1, areaCode: town, answers } })
  const advance = () => testApp.catchUp().then(() => runQueuedJobs(testApp.app, 'services.advanceLives'))
  await clerk.take(params.caseId, 'accept')
  await advance()
  const partId = (await resident.call(getMyCase, { params })).parts?.[0]?.id ?? ''
  await officer.take(partId, 'examine', { fits: true })
  await head.take(partId, 'grant')
  await advance()
  expect(await messagesTo(applicant.phone)).toEqual([expect.stringContaining(params.caseId)])
  expect(await resident.call(getMyRating, { params: { caseId: partId } })).toMatchObject({ state: 'NONE' })
  expect((await resident.call(listMySavings, { params })).items).toMatchObject([{ id: partId, before: 1, now: 0 }])
  const foreign = await resident.refusal(putMyRating, { params, body: { level: 'BAD', officeId: onlyClerk.organisationId } })
  expect(foreign.fields).toMatchObject([{ path: 'body.officeId' }])
  const { order } = await resident.call(putMyRating, { params, body: { level: 'BAD', officeId: officer.organisationId } })
  expect(order?.office).toBe('金平县人民政府')
  expect([...(await officer.waiting()), ...(await head.waiting())]).toEqual([])

  await (await serveApplicant(centre)).rate({ level: 'BAD', officeId: centre.organisationId })
  const raised = (await government.person.call(listCases, { params: { organisationId: government.organisationId } })).items
  const shown = await Promise.all(
    raised.map(({ id }) => government.person.call(getCase, { params: { organisationId: agencyId(county), caseId: id } })),
  )
  expect(shown.map(({ entries }) => (entries[0]?.answers['judge'] as { name: string } | undefined)?.name ?? '').toSorted()).toEqual([
    '红河州政务服务管理局',
    '金平县政务服务管理局',
  ])
})

test('an expired link is rejected and purged, unless it tracks a bad review', async () => {
  const [silent, angry] = [await serveApplicant(), await serveApplicant()]
  await angry.rate({ level: 'BAD' })
  setClock(new Date(`${addDays(today, 32)}T10:00+08:00`))
  expect(await device().refusal(putRating, { ...silent.link, body: { level: 'GOOD' } })).toMatchObject({ code: 'WRONG_STATE' })
  await runJobToEnd(testApp.app, 'ratings.forgetLinks')
  expect(await device().refusal(getRating, silent.link)).toMatchObject({ code: 'NOT_FOUND' })
  expect(await angry.read()).toMatchObject({ state: 'GIVEN', order: { answer: null } })
})

test('only a walk-in without a phone rates by receipt, which never reveals the rating, and such ratings are counted apart', async () => {
  const day = addDays(today, 32)
  setClock(new Date(`${day}T11:00+08:00`))
  const desk = await deskAt(testApp, '新窗口', town)
  const receiptOf = async (phone?: string) => ({
    params: { number: (await applyAtCounter(desk, makeApplicant(phone))).number },
    secret: receiptSecret,
  })
  const [receipt, withPhone, body] = [await receiptOf(''), await receiptOf(), { level: 'GOOD' as const }]
  expect(await device().call(getReceiptRating, receipt)).toMatchObject({ state: 'OPEN' })
  expect(await device().refusal(putReceiptRating, { ...withPhone, body })).toMatchObject({ code: 'WRONG_STATE' })
  expect(await device().refusal(putReceiptRating, { ...receipt, secret: 'ABCDEFGH24', body })).toMatchObject({ code: 'NOT_FOUND' })
  expect(await desk.person.refusal(putReceiptRating, { ...receipt, body })).toMatchObject({ code: 'NOT_ALLOWED' })
  for (const level of ['BAD', 'GOOD'] as const)
    expect(await device().call(putReceiptRating, { ...receipt, body: { level } })).toMatchObject({ state: 'GIVEN', order: null })
  expect((await getPublishedStatistics(desk, day)).all.byReceipt, 'fewer than five').toBeNull()
  for (let n = 0; n < 4; n += 1) await device().call(putReceiptRating, { ...(await receiptOf('')), body })
  expect((await getPublishedStatistics(desk, day)).all).toMatchObject({ given: null, byReceipt: { rated: 5, satisfied: 4, excluded: 0 } })
})
