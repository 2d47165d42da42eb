/** Tests articles and films: three people other than the author review each one before publication, and it expires automatically. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { getShown, listShown } from '#contract/core/publicCases'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { addDays, dayOf } from '#rules'
import { readLatestDocument } from '../../../test/fixtures/offices.ts'

const [village, town, county] = ['甲村党支部', '甲镇党委', '甲县委']
let testApp: TestApp
let people: Record<'recorder' | 'secretary' | 'town' | 'county' | 'editor' | 'director' | 'province' | 'member' | 'elsewhere', Person>

beforeAll(async () => {
  testApp = await createTestApp()
  people = {
    recorder: await testApp.signIn('RECORDER', village, { name: '白云芬' }),
    secretary: await testApp.signIn('BRANCH_SECRETARY', village, { name: '李阿普' }),
    town: await testApp.signIn('COMMITTEE_ADMIN', town, { name: '周丽萍' }),
    county: await testApp.signIn('ORG_DEPARTMENT', county, { name: '杨志强' }),
    editor: await testApp.signIn('ORG_DEPARTMENT', county, { name: '钱编导' }),
    director: await testApp.signIn('ORG_DEPARTMENT', county, { name: '孙主任' }),
    province: await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '王海燕' }),
    member: await testApp.signIn('MEMBER', village, { name: '盘文亮' }),
    elsewhere: await testApp.signIn('MEMBER', '丙村党支部', { name: '张绍明' }),
  }
})
afterAll(() => testApp.close())

type Answers = Record<string, unknown>
const today = dayOf(new Date())
const pass = { verdict: 'PASS' }

/** Creates a test driver for one case. Before each step it checks that the user has the task on 今天. */
function createCaseDriver(procedure: string, at: string, caseId: string = randomUUID()) {
  let seen = 0
  const act = (step: string, where: string, answers?: Answers) => ({
    params: { organisationId: testApp.node(where).id, caseId, entryId: randomUUID() },
    body: { step, seen, answers },
  })
  return {
    caseId,
    /** Returns the text of the case's latest PDF, such as the poster. */
    paper: (who: Person) => readLatestDocument(testApp, who, caseId, testApp.node(at).id),
    async open(who: Person, answers: Answers) {
      const params = { organisationId: testApp.node(at).id, caseId }
      await who.call(contract.openCase, { params, body: { procedure, version: 1, answers } })
      seen = 1
    },
    /** @param waits the expected task title on 今天, or null if the step has no task */
    async take(who: Person, waits: string | null, step: string, answers?: Answers, where = at) {
      const { items } = await who.call(listMyTasks)
      if (waits !== null) expect(items.map(({ title }) => title.zh)).toContain(waits)
      const { state, entries } = await who.call(contract.takeStep, act(step, where, answers))
      seen = entries.length
      return state
    },
    refusal: async (who: Person, step: string, answers?: Answers, where = at) =>
      (await who.refusal(contract.takeStep, act(step, where, answers))).code,
  }
}
const titles = async (who: Person, procedure: string) => (await who.call(listShown, { query: { procedure } })).items.map(({ name }) => name)

const openCaseIds = async () => {
  const request = { params: { organisationId: testApp.node(village).id }, query: { view: 'open' as const } }
  return (await people.secretary.call(contract.listCases, request)).items.map(({ id }) => id)
}

const article = {
  title: '进村路口装了路灯',
  column: 'VILLAGES',
  text: '昨天晚上，六盏路灯亮了。'.repeat(200),
  reach: 'EVERYBODY',
}

test('an article from a village with two officers is reviewed by the secretary, the township and the county, then published', async () => {
  const { recorder, secretary } = people
  const driver = createCaseDriver('article', village)
  await driver.open(recorder, article)
  expect(await driver.refusal(recorder, 'first', pass)).toBe('SAME_PERSON')
  expect(await driver.take(secretary, '资讯：待初审', 'first', { verdict: 'BACK', fault: '老李家门口那盏写错了' })).toBe('RETURNED')
  expect(await driver.take(recorder, '资讯：待修改', 'correct', article)).toBe('FIRST')
  expect(await driver.take(secretary, '资讯：待初审', 'first', pass)).toBe('SECOND')
  expect(await driver.refusal(secretary, 'second', pass), 'two reviews by one person').toBe('SAME_PERSON')
  expect(await driver.take(people.town, '资讯：待复审', 'second', pass, town)).toBe('FINAL')
  expect(await titles(testApp.stranger, 'article')).toEqual([])
  expect(await openCaseIds()).toEqual([driver.caseId])
  expect(await driver.take(people.county, '资讯：待终审', 'final', pass, county)).toBe('SHOWN')
  expect(await openCaseIds(), 'no task is pending').toEqual([])
  const shown = await testApp.stranger.call(getShown, { params: { caseId: driver.caseId } })
  expect(shown).toMatchObject({ name: article.title, organisationName: village, forms: { article } })
  expect(JSON.stringify(shown), 'review comments are hidden').not.toContain('老李家')

  const poster = await driver.paper(secretary)
  expect(poster).toMatch(/进村路口装了路灯.*六盏路灯亮了.*甲村党支部/s)
  expect(poster, 'the poster omits review details').not.toMatch(/白云芬|通过/)

  expect(
    await driver.take(people.county, null, 'recall', { reason: '是五盏灯', again: true }),
    'a superior can recall a village article',
  ).toBe('RETURNED')
  expect((await testApp.stranger.refusal(getShown, { params: { caseId: driver.caseId } })).status).toBe(404)
  expect(await titles(testApp.stranger, 'article')).toEqual([])
})

test('articles of one day are listed by the time of publication, also across pages', async () => {
  const ids = [randomUUID(), randomUUID(), randomUUID()].toSorted()
  const drivers = ids.map((id) => createCaseDriver('article', village, id))
  for (const driver of drivers) await driver.open(people.recorder, article)
  for (const driver of drivers.toReversed()) {
    await driver.take(people.secretary, null, 'first', pass)
    await driver.take(people.town, null, 'second', pass, town)
    await driver.take(people.county, null, 'final', pass, county)
  }
  const first = await testApp.stranger.call(listShown, { query: { limit: 2 } })
  const second = await testApp.stranger.call(listShown, { query: { limit: 2, cursor: first.next ?? '' } })
  for (const driver of drivers) await driver.take(people.county, null, 'recall', { reason: '重复', again: false })
  expect([...first.items, ...second.items].map(({ id }) => id)).toEqual(ids)
})

test('an article for members is visible only in the publishing organisation and below', async () => {
  const driver = createCaseDriver('article', county)
  await driver.open(people.editor, { ...article, title: '下月集中学习安排', reach: 'BELOW', until: addDays(today, 2) })
  await driver.take(people.county, '资讯：待初审', 'first', pass)
  await driver.take(people.director, '资讯：待复审', 'second', pass)
  expect(await driver.take(people.province, '资讯：待终审', 'final', pass, '省委')).toBe('SHOWN_BELOW')
  expect(await titles(people.member, 'article')).toEqual(['下月集中学习安排'])
  for (const other of [testApp.stranger, people.elsewhere]) expect(await titles(other, 'article')).toEqual([])
})

const ends = addDays(today, 2)
const topic = { kind: 'COURSE', languages: ['zh', 'hni'], about: '给种植户讲育苗和采收。' }
const cut = { minutes: 18, where: 'JP-2026-031', reach: 'EVERYBODY' }
const rights = { owner: '县农业技术推广站', licence: '授字2026-12号', ends, agreed: true }

/** Creates a film that has passed all three reviews and awaits the licence check. */
async function createReviewedFilm(title: string) {
  const { county: maker, editor, director, province } = people
  const driver = createCaseDriver('film', county)
  await driver.open(maker, { ...topic, title })
  expect(await driver.refusal(maker, 'approve', { readyOn: addDays(today, 9) })).toBe('SAME_PERSON')
  expect(await driver.take(director, '党员教育片：选题待审批', 'approve', { readyOn: addDays(today, 9) })).toBe('MAKING')
  expect(await driver.take(maker, '党员教育片：采编中', 'deliver', cut)).toBe('FIRST')
  expect(await driver.take(editor, '党员教育片：待初审', 'first', pass)).toBe('SECOND')
  expect(await driver.take(director, '党员教育片：待复审', 'second', pass)).toBe('FINAL')
  expect(await driver.take(province, '党员教育片：待终审', 'final', pass, '省委')).toBe('RIGHTS')
  return driver
}

test('a film goes from proposal to release, and is unpublished automatically when its licence ends', async () => {
  const { county: maker, editor, director } = people
  const driver = await createReviewedFilm('草果怎么种')
  expect(await driver.refusal(maker, 'release', rights), 'the author cannot release the film').toBe('SAME_PERSON')
  expect(await driver.refusal(editor, 'release', { ...rights, agreed: false }), 'consent is missing').toBe('INVALID')
  expect(await driver.take(editor, '党员教育片：待核验授权', 'release', rights)).toBe('SHOWN')
  expect(await driver.paper(editor)).toMatch(/播出单.*课程《草果怎么种》.*初审：钱编导；复审：孙主任；终审：王海燕.*授字2026-12号.*甲县委/s)
  expect(await driver.refusal(director, 'renew', { licence: rights.licence, ends: addDays(today, -1) }), 'the licence has expired').toBe(
    'INVALID',
  )
  expect(await driver.take(director, null, 'renew', { licence: rights.licence, ends: addDays(ends, 1) })).toBe('SHOWN')
  const other = await createReviewedFilm('草果怎么卖')
  await other.take(editor, '党员教育片：待核验授权', 'release', rights)
  expect((await titles(testApp.stranger, 'film')).toSorted()).toEqual(['草果怎么卖', '草果怎么种'])
  const { forms } = await testApp.stranger.call(getShown, { params: { caseId: driver.caseId } })
  expect(Object.keys(forms), 'the licence and reviews are hidden').toEqual(['topic', 'film'])
  expect(await other.take(maker, null, 'recall', { reason: '价格过时了', again: false })).toBe('RECALLED')

  await testApp.passTime(new Date(`${addDays(ends, 1)}T12:00:00+08:00`))
  expect(await titles(testApp.stranger, 'film'), 'on its last day').toEqual(['草果怎么种'])
  await testApp.passTime(new Date(`${addDays(ends, 2)}T12:00:00+08:00`))
  expect(await titles(testApp.stranger, 'film')).toEqual([])
  expect(await titles(people.member, 'article'), 'the article for members ended on its own day').toEqual([])
})
