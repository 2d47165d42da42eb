/**
 * Whose ballot was which? 125 members of five branches vote as people do: they open the page, write about themselves, take their token and
 * vote at once. Half of each grade, in random order. A thief (server/test/ballotAnonymity.ts) gets the database from the middle and from the end, with what
 * was changed and deleted in it, the write-ahead log, the platform's log at its most talkative, and all keys, and says who gave which grade.
 *
 * Chance is 62 of 125, give or take 6; more than 5 times that either way is knowledge (it happens by itself once in a million runs).
 * Seen to fail: while ballots stood in a table, sealed and without a name, the thief was right 200 times of 200 by the transaction that wrote
 * them, 200 by who was missing on them, 200 by their order. With ballots in no table, but without a line for oneself, still 200 by the tallies.
 */
import { randomBytes } from 'node:crypto'
import pg from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getMyLife } from '#contract/party-life/anniversaries'
import * as reviews from '#contract/party-life/reviews'
import { copyDatabase, databaseUrl, onServer, createTestApp, type TestApp, type Person, type TestOrganisation } from '#test-app'
import { dayOf } from '#rules'
import { rob } from '../../../test/ballotAnonymity.ts'
import { vote } from '../../../test/voter.ts'

const branches = Array.from({ length: 5 }, (_, n) => `第${n + 1}党支部`)
const membersOfEach = 25
const votes = branches.length * membersOfEach
const most = 5 * Math.sqrt(votes / 4)
const year = dayOf(new Date()).slice(0, 4)
const at = (name: string, kind: TestOrganisation['kind'], above: string | null): TestOrganisation => ({
  name,
  kind,
  above,
  county: '532530',
})

const written: string[] = []
const copies = [1, 2].map(() => `copy_${randomBytes(6).toString('hex')}`)
let testApp: TestApp
/** As long as it is connected the server keeps its log from `since` on. */
let watcher: pg.Client
let since: string

beforeAll(async () => {
  const tree = [
    at('县委', 'LOCAL_COMMITTEE', null),
    at('镇党委', 'GRASSROOTS_COMMITTEE', '县委'),
    ...branches.map((name) => at(name, 'BRANCH', '镇党委')),
  ]
  testApp = await createTestApp(tree, { logLevel: 'debug', logTo: { write: (line) => void written.push(line) } })
  watcher = new pg.Client({ connectionString: databaseUrl(testApp.url, 'postgres') })
  await watcher.connect()
  const { rows } = await watcher.query<{ lsn: string }>(`select lsn from pg_create_physical_replication_slot('${copies[0]}', true, true)`)
  since = rows[0]?.lsn ?? ''
})
afterAll(async () => {
  await watcher.end()
  for (const name of copies) await onServer(databaseUrl(testApp.url, 'postgres'), `drop database if exists ${name} with (force)`)
  await testApp.close()
})

/** In random order. */
const shuffled = <T>(list: readonly T[]): T[] =>
  list
    .map((one) => [Math.random(), one] as const)
    .sort(([a], [b]) => a - b)
    .map(([, one]) => one)

/** The database as it is now; who was sent away for it is back. */
async function copy(name: string): Promise<string> {
  const url = await copyDatabase(testApp.url, name)
  await expect.poll(async () => (await testApp.app.http.inject('/ready')).statusCode).toBe(200)
  return url
}

/** A branch whose ratings are open. */
async function openBranch(name: string) {
  const params = { organisationId: testApp.node(name).id, year }
  const members: Person[] = []
  for (const memberId of await testApp.addMembers(name, membersOfEach)) members.push(await testApp.signIn('MEMBER', name, { memberId }))
  const secretary = await testApp.signIn('BRANCH_SECRETARY', name)
  const { version } = await secretary.call(reviews.putReview, { params, body: {} })
  await secretary.call(reviews.openRatings, { params, body: { version } })
  return { params, members, secretary }
}

test('a thief who holds everything guesses no better than chance', { timeout: 600_000 }, async () => {
  const open = await Promise.all(branches.map(openBranch))
  const voters = open.flatMap(({ params, members }) => members.map((member) => ({ member, params })))
  const truth = new Map(shuffled(voters).map(({ member }, n) => [member.memberId, n % 2 === 0 ? 'EXCELLENT' : 'QUALIFIED'] as const))

  const urls: string[] = []
  for (const [n, { member, params }] of shuffled(voters).entries()) {
    if (n === votes / 2) urls.push(await copy(copies[0] ?? ''))
    const { review } = await member.call(getMyLife)
    await member.call(reviews.putMyAssessment, { params: { year }, body: { text: '护边没有缺过班。', ownGrade: 'QUALIFIED' } })
    const grade = truth.get(member.memberId) ?? null
    await vote(member, testApp.stranger, params, review?.others.map(({ memberId }) => ({ memberId, grade })) ?? [])
  }
  for (const { params, secretary } of open) {
    const { version, ballots } = await secretary.call(reviews.getReview, { params })
    expect(ballots).toBe(membersOfEach)
    await secretary.call(reviews.closeRatings, { params, body: { version } })
  }
  urls.push(await copy(copies[1] ?? ''))

  const { guesses, opened } = await rob({
    copies: urls,
    server: { url: databaseUrl(testApp.url, 'postgres'), since, database: new URL(testApp.url).pathname.slice(1) },
    log: written.join(''),
    keys: testApp.app.services.secrets,
    branches: open.map(({ members }) => members.map(({ memberId }) => memberId)),
    grades: [
      ['EXCELLENT', 0],
      ['QUALIFIED', 1],
    ],
    accomplices: new Map([...truth].slice(0, votes / 5)),
  })
  expect(opened, 'the thief opens what everybody wrote about themselves').toBeGreaterThanOrEqual(votes)
  // Whoever a way of guessing says nothing of is decided by a coin.
  const coin = () => (Math.random() < 0.5 ? 'EXCELLENT' : 'QUALIFIED')
  const right = [...guesses].map(([way, said]) => ({
    way,
    hits: [...truth].filter(([voter, grade]) => (said.get(voter) ?? coin()) === grade).length,
  }))
  console.log(right.map(({ way, hits }) => `${way}: ${hits} of ${votes}`).join('\n'))
  expect(right.filter(({ hits }) => Math.abs(hits - votes / 2) > most)).toEqual([])
})
