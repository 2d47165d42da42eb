/** Tests that each step of a review appears as a task for the responsible person and disappears once it is done, in a branch of seven. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { listDuties } from '#contract/party-life/duties'
import * as life from '#contract/party-life/anniversaries'
import { listNotifications } from '#contract/portal/notifications'
import * as reviews from '#contract/party-life/reviews'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { dayOf } from '#rules'
import { vote } from '../../../test/drivers/voter.ts'

const year = dayOf(new Date()).slice(0, 4)
const branch = '甲村党支部'

let testApp: TestApp
let secretary: Person
let recorder: Person
let member: Person
let ids: string[]

beforeAll(async () => {
  testApp = await createTestApp()
  ids = await testApp.addMembers(branch, 7)
  const [first = '', second = '', third = ''] = ids
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '李阿普', memberId: first })
  recorder = await testApp.signIn('RECORDER', branch, { name: '白云芬', memberId: second })
  member = await testApp.signIn('MEMBER', branch, { name: '盘文亮', memberId: third })
})
afterAll(() => testApp.close())

const reviewParams = <More extends object>(more: More) => ({ organisationId: testApp.node(branch).id, year, ...more })
const fetchReview = () => secretary.call(reviews.getReview, { params: reviewParams({}) })
const tasksOf = async (person: Person) =>
  (await person.call(listMyTasks)).items.flatMap(({ kind }) => (kind === 'quality.findings' ? [] : [kind.replace('reviews.', '')]))
const countNotifications = async (person: Person, kind: string) =>
  (await person.call(listNotifications)).items.filter((one) => one.kind === kind).length
const votes = (qualified: number) => ({ EXCELLENT: 0, QUALIFIED: qualified, BASICALLY_QUALIFIED: 0, UNQUALIFIED: 0 })
const nameOf = async (id: string | undefined) => (await fetchReview()).people.find(({ memberId }) => memberId === id)?.name

async function enterTallies(by: Person, of: readonly string[]): Promise<void> {
  const rows = of.map((memberId) => ({ memberId, paper: votes(5), masses: votes(0) }))
  await by.call(reviews.putTallies, { params: reviewParams({}), body: { massVoters: 0, rows } })
}

async function writeOpinion(by: Person, memberId: string, opinion = '能履行党员义务。'): Promise<void> {
  const version = (await fetchReview()).people.find((person) => person.memberId === memberId)?.version ?? 0
  await by.call(reviews.putOpinion, { params: reviewParams({ memberId }), body: { grade: 'QUALIFIED', opinion, version } })
}

describe('pending review steps', () => {
  test('each member has tasks for the self-assessment and the vote until they are done', async () => {
    await secretary.call(reviews.putReview, { params: reviewParams({}), body: {} })
    expect(await tasksOf(member)).toEqual([])
    await secretary.call(reviews.openRatings, { params: reviewParams({}), body: { version: 1 } })
    for (const person of [member, secretary, recorder]) expect(await tasksOf(person)).toEqual(['ASSESS', 'VOTE'])
    await member.call(reviews.putMyAssessment, { params: { year }, body: { text: '护边没有缺过班。' } })
    expect(await tasksOf(member)).toEqual(['VOTE'])
    for (const person of [member, secretary, recorder]) {
      const others = ids.filter((memberId) => memberId !== person.memberId)
      await vote(
        person,
        testApp.stranger,
        reviewParams({}),
        others.map((memberId) => ({ memberId, grade: 'QUALIFIED' as const })),
      )
    }
    expect(await tasksOf(member)).toEqual([])
    expect((await member.call(life.getMyLife)).review).toMatchObject({ cast: true, destroyed: false })
  })

  test('a member whose ballot was discarded is asked to vote on paper', async () => {
    const { version } = await fetchReview()
    await secretary.call(reviews.closeRatings, { params: reviewParams({}), body: { version, withoutPhones: true } })
    expect(await tasksOf(member)).toEqual(['ON_PAPER'])
    expect((await member.call(life.getMyLife)).review).toMatchObject({ cast: false, destroyed: true })
  })

  test("another officer is asked to enter the secretary's own tally until it is done", async () => {
    expect(await tasksOf(recorder)).toEqual(['ON_PAPER', 'TALLY', 'OPINE'])
    await enterTallies(
      secretary,
      ids.filter((id) => id !== secretary.memberId),
    )
    const { items } = await recorder.call(listMyTasks)
    expect(items.find(({ kind }) => kind === 'reviews.TALLY')?.title.zh).toBe(`录入票数：${await nameOf(secretary.memberId)}`)
    expect(await tasksOf(secretary)).toEqual(['ON_PAPER', 'OPINE'])
    expect(await countNotifications(recorder, 'reviews.toTally')).toBe(1)
    await enterTallies(recorder, [secretary.memberId])
    expect(await tasksOf(recorder)).toEqual(['ON_PAPER', 'OPINE'])
    expect(await countNotifications(recorder, 'reviews.toTally')).toBe(0)
  })

  test('the secretary is asked to close the review when the last opinion is written', async () => {
    for (const id of ids) if (id !== secretary.memberId) await writeOpinion(secretary, id)
    expect(await tasksOf(secretary)).toEqual(['ON_PAPER'])
    expect(await countNotifications(recorder, 'reviews.toAssess')).toBe(1)
    await writeOpinion(recorder, secretary.memberId)
    expect(await countNotifications(recorder, 'reviews.toAssess')).toBe(0)
    expect(await tasksOf(recorder)).toEqual(['ON_PAPER'])
    expect(await tasksOf(secretary)).toEqual(['ON_PAPER', 'CLOSE'])
    expect(await countNotifications(secretary, 'reviews.toClose')).toBe(1)

    // Removing an opinion retracts the request.
    await writeOpinion(recorder, secretary.memberId, '')
    expect(await tasksOf(secretary)).toEqual(['ON_PAPER'])
    expect(await countNotifications(secretary, 'reviews.toClose')).toBe(0)
    await writeOpinion(recorder, secretary.memberId)
    expect(await countNotifications(secretary, 'reviews.toClose')).toBe(1)
  })

  test('closing the review clears all tasks and meets the yearly duty', async () => {
    const reviewDuty = async () => {
      await testApp.catchUp()
      const { items } = await secretary.call(listDuties, {
        params: { organisationId: reviewParams({}).organisationId },
        query: { ruleId: 'LIFE-REVIEW' },
      })
      return items.find(({ period }) => period === year)
    }
    expect(await reviewDuty()).toMatchObject({ required: 1, done: 0 })
    await secretary.call(reviews.closeReview, { params: reviewParams({}), body: { version: (await fetchReview()).version } })
    for (const person of [member, secretary, recorder]) expect(await tasksOf(person)).toEqual([])
    expect(await countNotifications(secretary, 'reviews.toClose')).toBe(0)
    expect(await reviewDuty()).toMatchObject({ state: 'MET', done: 1, gatheringIds: [] })
  })
})
