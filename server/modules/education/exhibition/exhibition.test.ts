import { randomUUID } from 'node:crypto'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getCase, openCase, takeStep } from '#contract/core/cases'
import { putEntry } from '#contract/directory/registers'
import * as halls from '#contract/education/exhibition'
import type { BodyIn } from '#contract/operation'
import { putFile } from '#contract/portal/files'
import { addDays, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'

let testApp: TestApp
let curator: Person
let organisationId: string
const reviewers: Person[] = []

beforeAll(async () => {
  testApp = await createTestApp()
  organisationId = testApp.node('甲镇党委').id
  await testApp.addMembers('甲村党支部', 3)
  curator = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  for (const name of ['赵初审', '钱复审', '孙终审']) reviewers.push(await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name }))
})
afterAll(() => testApp.close())

async function step(by: Person, caseId: string, name: string, answers: Record<string, unknown>) {
  const params = { organisationId, caseId }
  const { entries } = await by.call(getCase, { params })
  return by.ask(takeStep, { params: { ...params, entryId: randomUUID() }, body: { step: name, answers, seen: entries.length } })
}

async function approve({ review }: halls.Hall) {
  for (const [n, by] of reviewers.entries())
    expect((await step(by, review?.caseId ?? '', ['first', 'second', 'final'][n] ?? '', { verdict: 'PASS' })).status).toBe(200)
}

async function submit(more: Partial<BodyIn<typeof halls.putHall>> = {}) {
  const [hallId, fileId] = [randomUUID(), randomUUID()]
  const picture = await sharp({ create: { width: 8, height: 8, channels: 3, background: 'red' } })
    .png()
    .toBuffer()
  await curator.call(putFile, { params: { fileId }, query: { name: '老照片.png' }, body: picture })
  const exhibits = [
    { id: randomUUID(), kind: 'PICTURE_WALL' as const, title: '老照片', items: [{ fileId }] },
    { id: randomUUID(), kind: 'FIGURES' as const, title: '今日', figures: ['MEMBER_COUNT' as const] },
  ]
  const request = { params: { organisationId, hallId }, body: { title: '村史馆', exhibits, submits: true, ...more } }
  return { hallId, fileId, request, hall: await curator.call(halls.putHall, request) }
}

test('visitors get a hall and its pictures only between its approval and its closing, and never a draft @main', async () => {
  const { hallId, fileId, request, hall } = await submit()
  const query = { draft: 'true' as const }
  const statuses = async () => [
    (await testApp.stranger.ask(halls.getHall, { params: { hallId }, query })).status,
    (await testApp.stranger.ask(halls.getHallFile, { params: { hallId, fileId }, query })).status,
  ]
  expect(await statuses()).toEqual([404, 404])
  await approve(hall)
  expect(await statuses()).toEqual([200, 200])
  const { version } = await curator.call(halls.getHall, { params: { hallId }, query })
  await curator.call(halls.putHall, { ...request, body: { ...request.body, title: '未审的名称', submits: false, version } })
  await testApp.catchUp()
  expect(await testApp.stranger.call(halls.getHall, { params: { hallId }, query })).toMatchObject({
    title: '村史馆',
    figures: [{ figure: 'MEMBER_COUNT', value: 3 }],
  })
  await curator.call(halls.closeHall, { params: request.params, body: {} })
  expect(await statuses()).toEqual([404, 404])
})

test('an exhibit without its content can be saved as a draft, and is refused by name when submitted', async () => {
  const { hall } = await submit({ exhibits: [{ id: randomUUID(), kind: 'VISITOR_QUIZ', title: '答题' }], submits: false })
  expect(hall).toMatchObject({ hasDraft: true, review: null })
  await expect(submit({ exhibits: [{ id: randomUUID(), kind: 'PANORAMA', title: '村口全景' }] })).rejects.toThrow(/村口全景/)
})

test('only the staff of a hall step its kiosk', async () => {
  const { hallId, hall } = await submit()
  await approve(hall)
  const request = { params: { hallId, code: '123456' }, body: { exhibitId: hall.exhibits[1]?.id ?? '' } }
  for (const outsider of [await testApp.signIn('MEMBER', '甲村党支部'), await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委')])
    expect(await outsider.refusal(halls.stepKiosk, request)).toMatchObject({ code: 'NOT_ALLOWED' })
  await curator.call(halls.stepKiosk, request)
  expect(await testApp.stranger.call(halls.getKioskStep, { params: request.params })).toEqual({ ...request.body, step: 1 })
  expect(await testApp.stranger.call(halls.getKioskStep, { params: { hallId, code: '654321' } })).toEqual({ exhibitId: null, step: 0 })
})

test('a half day takes groups up to the capacity, and only staff see who comes', async () => {
  const venueId = randomUUID()
  const answers = { name: '村史馆', address: '镇上', hours: '9:00–17:00', heads: 50, languages: ['zh'], ramp: true }
  await curator.call(putEntry, { params: { organisationId, register: 'halls', entryId: venueId }, body: { answers } })
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const day = addDays(dayOf(new Date()), 10)
  const asking = (heads: number) => ({
    params: { organisationId: testApp.node('甲村党支部').id, caseId: randomUUID() },
    body: {
      procedure: 'branch-visit',
      version: 1,
      answers: {
        who: '甲村党员',
        hall: { entryId: venueId, name: '村史馆', organisationId },
        day,
        half: 'MORNING',
        heads,
        language: 'zh',
        ramp: false,
        contact: '李书记',
      },
    },
  })
  const [first, second] = [await secretary.call(openCase, asking(30)), await secretary.call(openCase, asking(30))]
  const book = (caseId: string) => step(curator, caseId, 'book', { guide: '小白', meet: '大门口' })
  expect([(await book(first.id)).status, (await book(second.id)).status]).toEqual([200, 400])
  expect(JSON.stringify(await secretary.refusal(openCase, asking(21)))).toContain('还可接待20人')
  const calendar = { params: { venueId }, query: { month: day.slice(0, 7) } }
  expect(await testApp.stranger.call(halls.getVisitCalendar, calendar)).toMatchObject({
    capacity: 50,
    slots: [{ day, booked: 30, visits: [] }],
  })
  expect((await curator.call(halls.getVisitCalendar, calendar)).slots[0]?.visits.map(({ guide }) => guide).toSorted()).toEqual(['', '小白'])
})
