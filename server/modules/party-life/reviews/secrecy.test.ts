/**
 * Ballot anonymity test. 125 members of five branches open the page, write a self-assessment, take a token and vote immediately. Half give
 * each of two grades, in random order. A simulated attacker (server/test/security/ballotAnonymity.ts) gets copies of the database including changed
 * and deleted rows, the write-ahead log, the debug log and all keys, and guesses each voter's grade.
 *
 * Guessing scores about 62 of 125, with a standard deviation of 6. More than five deviations either way means a leak; by chance that
 * happens once in a million runs. The test detects encrypted ballots stored in a table (linked by transaction, by order, or by the member
 * missing from each), and ballots without a row for the voter (linked through the totals).
 */
import { randomBytes } from 'node:crypto'
import pg from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getMyLife } from '#contract/party-life/anniversaries'
import * as reviews from '#contract/party-life/reviews'
import { copyDatabase, databaseUrl, runStatement, createTestApp, type TestApp, type Person, type TestOrganisation } from '#test-app'
import { dayOf } from '#rules'
import { guessVotes } from '../../../test/security/ballotAnonymity.ts'
import { vote } from '../../../test/drivers/voter.ts'

const branches = Array.from({ length: 5 }, (_, n) => `第${n + 1}党支部`)
const membersOfEach = 25
const voterCount = branches.length * membersOfEach
const maxDeviation = 5 * Math.sqrt(voterCount / 4)
const year = dayOf(new Date()).slice(0, 4)
const organisation = (name: string, kind: TestOrganisation['kind'], above: string | null): TestOrganisation => ({
  name,
  kind,
  above,
  county: '532530',
})

const logLines: string[] = []
const copies = [1, 2].map(() => `copy_${randomBytes(6).toString('hex')}`)
let testApp: TestApp
/** While this client is connected, PostgreSQL retains the write-ahead log from `since`. */
let watcher: pg.Client
let since: string

beforeAll(async () => {
  const tree = [
    organisation('县委', 'LOCAL_COMMITTEE', null),
    organisation('镇党委', 'GRASSROOTS_COMMITTEE', '县委'),
    ...branches.map((name) => organisation(name, 'BRANCH', '镇党委')),
  ]
  testApp = await createTestApp(tree, { newDatabase: true, logLevel: 'debug', logTo: { write: (line) => void logLines.push(line) } })
  watcher = new pg.Client({ connectionString: databaseUrl(testApp.url, 'postgres') })
  await watcher.connect()
  const { rows } = await watcher.query<{ lsn: string }>(`select lsn from pg_create_physical_replication_slot('${copies[0]}', true, true)`)
  since = rows[0]?.lsn ?? ''
})
afterAll(async () => {
  await watcher.end()
  for (const name of copies) await runStatement(databaseUrl(testApp.url, 'postgres'), `drop database if exists ${name} with (force)`)
  await testApp.close()
})

const shuffled = <T>(list: readonly T[]): T[] =>
  list
    .map((one) => [Math.random(), one] as const)
    .sort(([a], [b]) => a - b)
    .map(([, one]) => one)

/** Copies the database, then waits until the application has reconnected. */
async function snapshotDatabase(name: string): Promise<string> {
  const url = await copyDatabase(testApp.url, name)
  await expect.poll(async () => (await testApp.app.http.inject('/ready')).statusCode).toBe(200)
  return url
}

/** Adds members to a branch and opens its ratings. */
async function openBranch(name: string) {
  const params = { organisationId: testApp.node(name).id, year }
  const members: Person[] = []
  for (const memberId of await testApp.addMembers(name, membersOfEach)) members.push(await testApp.signIn('MEMBER', name, { memberId }))
  const secretary = await testApp.signIn('BRANCH_SECRETARY', name)
  const { version } = await secretary.call(reviews.putReview, { params, body: {} })
  await secretary.call(reviews.openRatings, { params, body: { version } })
  return { params, members, secretary }
}

test('an attacker with the database, logs and keys guesses votes no better than chance', { timeout: 600_000 }, async () => {
  const open = await Promise.all(branches.map(openBranch))
  const voters = open.flatMap(({ params, members }) => members.map((member) => ({ member, params })))
  const truth = new Map(shuffled(voters).map(({ member }, n) => [member.memberId, n % 2 === 0 ? 'EXCELLENT' : 'QUALIFIED'] as const))

  const urls: string[] = []
  for (const [n, { member, params }] of shuffled(voters).entries()) {
    if (n === Math.floor(voterCount / 2)) urls.push(await snapshotDatabase(copies[0] ?? ''))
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
  urls.push(await snapshotDatabase(copies[1] ?? ''))
  expect(urls, 'one copy during the vote and one after it').toHaveLength(2)

  const { guesses, opened } = await guessVotes({
    copies: urls,
    server: { url: databaseUrl(testApp.url, 'postgres'), since, database: new URL(testApp.url).pathname.slice(1) },
    log: logLines.join(''),
    keys: testApp.app.services.secrets,
    branches: open.map(({ members }) => members.map(({ memberId }) => memberId)),
    grades: [
      ['EXCELLENT', 0],
      ['QUALIFIED', 1],
    ],
    accomplices: new Map([...truth].slice(0, voterCount / 5)),
  })
  expect(opened, 'the attacker can decrypt all self-assessments').toBeGreaterThanOrEqual(voterCount)
  // If a method has no guess for a voter, toss a coin.
  const coin = () => (Math.random() < 0.5 ? 'EXCELLENT' : 'QUALIFIED')
  const scores = [...guesses].map(([way, guessed]) => ({
    way,
    hits: [...truth].filter(([voter, grade]) => (guessed.get(voter) ?? coin()) === grade).length,
  }))
  console.log(scores.map(({ way, hits }) => `${way}: ${hits} of ${voterCount}`).join('\n'))
  expect(scores.filter(({ hits }) => Math.abs(hits - voterCount / 2) > maxDeviation)).toEqual([])
})
