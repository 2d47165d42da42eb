/**
 * A member's whole life, on a clock that runs: she applies in 隔界村 and is a full member 27 months later, pays her dues, moves to another prefecture and is
 * elected secretary there. Her village meanwhile loses a member, compares its roster and has a year counted. Papers are kept in test-results/papers.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getMyDues } from '#contract/membership/dues'
import { getMyMember } from '#contract/directory/members'
import { addMonths } from '#rules'
import { becomeMember, phone } from './life/admission.ts'
import { payDues } from './life/dues.ts'
import { electionChapter } from './life/election.ts'
import { openStage, type Stage } from './life/stage.ts'
import { recordDeath } from './life/standing.ts'
import { compareRoster, lockStatistics } from './life/statistics.ts'
import { moveToAnotherPrefecture } from './life/transfer.ts'

let stage: Stage
let name = ''
let paidUntil = ''
let there: Awaited<ReturnType<typeof moveToAnotherPrefecture>>
const herself = () => stage.named(name, 'MEMBER')
const long = 300_000

beforeAll(async () => void (stage = await openStage()))
afterAll(() => stage.close())

test('an applicant becomes a full member in 27 months', { timeout: long }, async () => {
  const began = stage.today()
  ;({ name } = await becomeMember(stage))
  expect(stage.today()).toBe(addMonths(began, 27))
  expect(await (await herself()).call(getMyMember)).toMatchObject({ stage: 'FULL', counts: true })
})

test('she pays her dues', async () => {
  const [clerk, admin] = [await stage.named('白云芬', 'RECORDER'), await stage.named('周丽萍', 'COMMITTEE_ADMIN')]
  paidUntil = await payDues(stage, { clerk, admin, member: await herself() })
  expect(paidUntil).toBe(addMonths(stage.today(), 1).slice(0, 7))
})

test('she moves to another prefecture, and her dues go along', { timeout: long }, async () => {
  there = await moveToAnotherPrefecture(stage, await herself())
  expect((await (await herself()).call(getMyDues)).account).toMatchObject({ paidUntil })
})

test('she is elected secretary there', { timeout: long }, async () => {
  const { memberId } = await herself()
  const secretary = await electionChapter(stage, { branch: there.branch, clerk: there.secretary, superior: there.admin, memberId, phone })
  expect(await secretary.call(getMyMember)).toMatchObject({ name, organisationId: there.branch.id, seats: ['书记'] })
})

test('in her village an old member dies', async () => {
  expect(await recordDeath(stage, '陈万福')).toContain('陈万福同志“去世”')
})

test('the roster is compared with the national one, and in January the year explains who has gone', async () => {
  await compareRoster(stage)
  await stage.passTo(`${Number(stage.today().slice(0, 4)) + 1}-01-05`)
  const { text } = await lockStatistics(stage)
  for (const part of [/转出1[人名]/, /去世1[人名]/]) expect(text).toMatch(part)
})

test('the frequent tasks: taps, keys and seconds, and nothing is asked twice', () => {
  const tasks = Object.entries(stage.costs)
  console.table(Object.fromEntries(tasks.map(([task, { taps, keys, seconds }]) => [task, { taps, keys, seconds }])))
  expect(tasks.length).toBeGreaterThanOrEqual(10)
  // Two counts may well be the same number.
  const typed = tasks.flatMap(([, cost]) => Object.values(cost.typed)).filter((text) => text.length > 2)
  expect(typed.length).toBeGreaterThan(5)
  expect(typed.filter((text, n) => typed.indexOf(text) !== n)).toEqual([])
})
