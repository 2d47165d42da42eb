/**
 * Tests the secret ballot box against reused tokens, modified clients, killed processes, power loss, two servers and a failed count.
 *
 * The tests depend on these properties: a token is single-use and bound to its review; a box outlives the process and exists on one
 * machine; a replacement box has a new id; a failed count closes the box; blank ballots do not count towards the minimum of five; the
 * closed marker is on disk; and the voter list is stored in the box as well as in the database.
 */
import { randomUUID } from 'node:crypto'
import { readdir, rm, utimes } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getBox, putBallot, putMyToken } from '#contract/party-life/ballots'
import { listNotifications } from '#contract/portal/notifications'
import * as reviews from '#contract/party-life/reviews'
import { runStatement, createTestApp, type TestApp, type Person } from '#test-app'
import { sql, transact } from '#platform'
import { dayOf } from '#rules'
import { registerMembers } from '../../../test/drivers/membership.ts'
import { connectToProcess, type RunningServer, startServer } from '../../../test/harness/process.ts'
import { createTokenRequest, type Ballot, prepareBallot, resubmitBallot, buildEncryptedBallot, vote } from '../../../test/drivers/voter.ts'
import { BallotStore } from './ballotStore.ts'
import { replaceLostBoxes, removeObsoleteBoxes } from './ballotStoreHealth.ts'

const thisYear = dayOf(new Date()).slice(0, 4)
/** Number of full members. The roster also has one probationary member. */
const fullMemberCount = 9
let testApp: TestApp
let secretary: Person
let members: Person[]
let newcomer: Person
let server: RunningServer | undefined
/** Each test uses a different review year. */
let year = Number(thisYear) + 1

beforeAll(async () => {
  testApp = await createTestApp()
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  members = []
  for (const memberId of await testApp.addMembers('甲村党支部', fullMemberCount))
    members.push(await testApp.signIn('MEMBER', '甲村党支部', { memberId }))
  const onProbation = { stage: 'PROBATIONARY' as const, fullMemberOn: null }
  const [memberId = ''] = await registerMembers(secretary, testApp.node('甲村党支部'), 1, onProbation)
  newcomer = await testApp.signIn('MEMBER', '甲村党支部', { memberId })
})
afterAll(async () => {
  await server?.stop()
  await testApp.close()
})

const member = (n: number): Person => members[n] ?? testApp.stranger
const ratingsOfOthers = (n: number, grade: (typeof reviews.grades)[number] = 'QUALIFIED') =>
  members.filter((_, other) => other !== n).map(({ memberId }) => ({ memberId, grade }))

/** Opens the ratings for the next unused year. */
async function openRatings(): Promise<Ballot['params']> {
  year -= 1
  const params = { organisationId: testApp.node('甲村党支部').id, year: String(year) }
  const { version } = await secretary.call(reviews.putReview, { params, body: {} })
  await secretary.call(reviews.openRatings, { params, body: { version } })
  return params
}

/**
 * Closes the ratings.
 * @returns each full member's votes for "合格", or -1 if they are hidden
 */
async function countVotes(params: Ballot['params'], by = secretary): Promise<number[]> {
  const { version } = await by.call(reviews.getReview, { params })
  const counted = await by.call(reviews.closeRatings, { params, body: { version } })
  expect(counted.people.find(({ probationary }) => probationary)?.peers).toBeNull()
  return counted.people.filter(({ probationary }) => !probationary).map(({ peers }) => peers?.QUALIFIED ?? -1)
}
const allHave = (votes: number) => Array.from({ length: fullMemberCount }, () => votes)

test('a token works once, for one review, and only in an anonymous request', async () => {
  const [first, second] = [await openRatings(), await openRatings()]
  const ballot = await vote(member(0), testApp.stranger, first, ratingsOfOthers(0))
  const again = await buildEncryptedBallot(testApp.stranger, {
    ...ballot,
    token: ballot.body.token,
    rows: ratingsOfOthers(0, 'UNQUALIFIED'),
  })
  expect(await testApp.stranger.call(putBallot, again)).toMatchObject({ repeated: true })
  const refused = await testApp.stranger.refusal(putBallot, { params: second, body: ballot.body })
  expect(refused).toMatchObject({ code: 'BALLOT_INVALID', fields: [{ path: 'body.token' }] })
  expect(await member(0).refusal(putBallot, ballot)).toMatchObject({ detail: expect.stringContaining('须匿名提交') as string })

  const asked = { params: { year: second.year }, body: { blinded: Buffer.alloc(32).toString('base64url') } }
  expect(await member(8).refusal(putMyToken, asked)).toMatchObject({ status: 400, fields: [{ path: 'body.blinded' }] })
  await prepareBallot(member(1), testApp.stranger, second, ratingsOfOthers(1))
  await expect(prepareBallot(member(1), testApp.stranger, second, ratingsOfOthers(1))).rejects.toThrow('TOKEN_TAKEN')
  for (const n of [1, 2, 3, 4]) await vote(member(n), testApp.stranger, first, ratingsOfOthers(n))
  expect(await countVotes(first)).toEqual(allHave(5))
})

test('a modified client can give each member at most one vote and cannot block the count', async () => {
  const params = await openRatings()
  const twice = await prepareBallot(member(0), testApp.stranger, params, ratingsOfOthers(0))
  const tampered = (rows: Ballot['rows']) => buildEncryptedBallot(testApp.stranger, { ...twice, token: twice.body.token, rows })
  const refused = await testApp.stranger.refusal(putBallot, await tampered([...twice.rows, ...ratingsOfOthers(0)]))
  expect(refused).toMatchObject({ code: 'BALLOT_INVALID', fields: [{ path: 'body.sealed' }] })
  await testApp.stranger.call(putBallot, await tampered([...ratingsOfOthers(-1), { memberId: randomUUID(), grade: 'UNQUALIFIED' }]))
  for (const n of [1, 2, 3, 4]) await vote(member(n), testApp.stranger, params, ratingsOfOthers(n))
  expect(await countVotes(params)).toEqual(allHave(5))
})

test('blank ballots do not count towards the minimum, and votes for a member rated by fewer than five are dropped', async () => {
  const params = await openRatings()
  await vote(member(0), testApp.stranger, params, ratingsOfOthers(0))
  for (const n of [1, 2, 3, 4]) await vote(member(n), testApp.stranger, params, [])
  await expect(countVotes(params)).rejects.toThrow('TOO_FEW_BALLOTS')
  const notOfTheLast = (n: number) => ratingsOfOthers(n).filter(({ memberId }) => memberId !== member(fullMemberCount - 1).memberId)
  for (const n of [5, 6, 7]) await vote(member(n), testApp.stranger, params, notOfTheLast(n))
  await vote(newcomer, testApp.stranger, params, notOfTheLast(-1))
  expect((await countVotes(params)).toSorted((a, b) => a - b)).toEqual([-1, ...allHave(5).slice(1)])
})

test('a probationary member can vote', async () => {
  const params = await openRatings()
  for (const n of [0, 1, 2, 3]) await vote(member(n), testApp.stranger, params, ratingsOfOthers(n))
  await vote(newcomer, testApp.stranger, params, ratingsOfOthers(-1))
  expect(await countVotes(params)).toEqual(allHave(5))
})

test('paper tallies are checked against the number of phone ballots, not their content', async () => {
  const params = await openRatings()
  for (const n of minimumVoters) await vote(member(n), testApp.stranger, params, ratingsOfOthers(n))
  const votes = (QUALIFIED: number) => ({ EXCELLENT: 0, QUALIFIED, BASICALLY_QUALIFIED: 0, UNQUALIFIED: 0 })
  const enter = (papers: number) =>
    secretary.call(reviews.putTallies, {
      params,
      body: { massVoters: 0, rows: [{ memberId: member(5).memberId, paper: votes(papers), masses: votes(0) }] },
    })
  await enter(fullMemberCount + 1 - 4)
  await expect(countVotes(params)).rejects.toThrow('VOTES_DO_NOT_ADD_UP')
  await enter(fullMemberCount + 1 - 5)
  expect((await countVotes(params)).toSorted((a, b) => a - b)).toEqual([...allHave(5).slice(1), fullMemberCount + 1])
})

test('a failed count leaves the box closed, so two counts cannot differ by one ballot', async () => {
  const params = await openRatings()
  for (const n of minimumVoters) await vote(member(n), testApp.stranger, params, ratingsOfOthers(n))
  const late = await prepareBallot(member(5), testApp.stranger, params, ratingsOfOthers(5))
  const { boxId } = await testApp.stranger.call(getBox, { params })
  await runStatement(testApp.url, `alter table reviews.person add constraint breaks check (year <> '${params.year}' or phones is null)`)
  await expect(countVotes(params)).rejects.toThrow('500')
  expect(await testApp.stranger.refusal(putBallot, late)).toMatchObject({ code: 'BUSY' })
  await runStatement(testApp.url, 'alter table reviews.person drop constraint breaks')
  expect(await countVotes(params)).toEqual(allHave(5))
  expect(await testApp.stranger.refusal(getBox, { params })).toMatchObject({ status: 404 })
  expect(boxId).not.toBe('')
  expect(await boxFiles(params)).toEqual([])
})

test('a killed process loses no ballot', { timeout: 300_000 }, async () => {
  const params = await openRatings()
  const first = await startServer(testApp.dataDir, testApp.url)
  server = first
  const asked = testApp.stranger.on(connectToProcess(first))
  const ballots: Ballot[] = []
  for (const [n, person] of members.entries())
    ballots.push(await prepareBallot(person.on(connectToProcess(first)), asked, params, ratingsOfOthers(n)))
  // Kill the server while ballots arrive, so that an unknown number of them are stored.
  const arriving = ballots.map((ballot) => asked.call(putBallot, ballot))
  await Promise.any(arriving)
  first.process.kill('SIGKILL')
  const arrived = (await Promise.allSettled(arriving)).filter(({ status }) => status === 'fulfilled').length
  server = await startServer(testApp.dataDir, testApp.url)
  const anonymous = testApp.stranger.on(connectToProcess(server))
  const repeated = []
  for (const ballot of ballots) repeated.push((await anonymous.call(putBallot, ballot)).repeated)
  expect(repeated.filter(Boolean).length).toBeGreaterThanOrEqual(arrived)
  expect(await countVotes(params, secretary.on(connectToProcess(server)))).toEqual(allHave(fullMemberCount))
})

test('after a power loss the box is replaced, voters are notified once, and phones resubmit', async () => {
  const params = await openRatings()
  const ballots: Ballot[] = []
  for (const n of minimumVoters) ballots.push(await vote(member(n), testApp.stranger, params, ratingsOfOthers(n)))
  const before = await testApp.stranger.call(getBox, { params })
  expect(await testApp.stranger.call(getBox, { params })).toEqual(before)
  await losePower()
  expect(await secretary.call(reviews.getReview, { params })).toMatchObject({ tokens: 5, ballots: null })
  expect(await testApp.stranger.refusal(getBox, { params })).toMatchObject({ code: 'BOX_ELSEWHERE', status: 503 })
  await expireHeartbeats()
  const after = await testApp.stranger.call(getBox, { params })
  expect(after.boxId).not.toBe(before.boxId)
  expect(await secretary.call(reviews.getReview, { params })).toMatchObject({ tokens: 5, ballots: 0 })
  const lostBoxNotices = async (n: number) =>
    (await member(n).call(listNotifications)).items.filter(({ title }) => JSON.stringify(title).includes('投票服务曾中断'))
  expect([(await lostBoxNotices(0)).length, (await lostBoxNotices(5)).length]).toEqual([1, 0])
  await expect(countVotes(params)).rejects.toThrow('TOO_FEW_BALLOTS')
  expect(await testApp.stranger.refusal(putBallot, ballots[0] as Ballot), 'a token of the lost box').toMatchObject({
    code: 'BALLOT_INVALID',
  })
  for (const [n, ballot] of ballots.entries())
    expect(await resubmitBallot(member(n), testApp.stranger, ballot)).toEqual({ boxId: after.boxId, repeated: false })
  expect(await countVotes(params)).toEqual(allHave(5))
})

test('a box is not replaced when its key is temporarily unreadable', async () => {
  const params = await openRatings()
  for (const n of minimumVoters) await vote(member(n), testApp.stranger, params, ratingsOfOthers(n))
  const setKeyNumber = (number: number) =>
    testApp.inside((ctx) =>
      ctx.query(sql`update reviews.box set key_sealed = set_byte(key_sealed, 0, ${number}) where year = ${params.year}`),
    )
  await setKeyNumber(2)
  expect(await testApp.stranger.refusal(getBox, { params })).toMatchObject({ status: 500 })
  await setKeyNumber(1)
  expect(await countVotes(params)).toEqual(allHave(5))
})

test('a second machine returns BOX_ELSEWHERE, and takes over when the first is gone', async () => {
  const params = await openRatings()
  const beside = await testApp.openBeside(join(testApp.dataDir, 'beside'))
  const [here, there] = [testApp.stranger, testApp.stranger.on(beside.app)]
  const ballots: Ballot[] = []
  for (const n of minimumVoters) ballots.push(await vote(member(n), here, params, ratingsOfOthers(n)))
  expect(await there.refusal(putBallot, ballots[0] as Ballot)).toMatchObject({ code: 'BOX_ELSEWHERE' })
  await expect(countVotes(params, secretary.on(beside.app))).rejects.toThrow('BOX_ELSEWHERE')
  expect(await secretary.on(beside.app).call(reviews.getReview, { params })).toMatchObject({ tokens: 5, ballots: null })
  await expireHeartbeats()
  for (const [n, ballot] of ballots.entries()) await resubmitBallot(member(n).on(beside.app), there, ballot)
  // The first machine must delete its old totals before the final count is known.
  await ageFilesAndCleanUp()
  expect(await boxFiles(params)).toHaveLength(1)
  expect(await countVotes(params, secretary.on(beside.app))).toEqual(allHave(5))
  await beside.close()
})

test('the database owner cannot replace a box or have it counted twice', async () => {
  const params = await openRatings()
  for (const n of minimumVoters) await vote(member(n), testApp.stranger, params, ratingsOfOthers(n))
  const { boxId } = await testApp.stranger.call(getBox, { params })
  const owner = (text: string) =>
    runStatement(testApp.url, text.replaceAll('$1', `organisation_id = '${params.organisationId}' and year = '${params.year}'`))
  for (const change of ['id = gen_random_uuid()', 'keeper_id = null, lost = true']) {
    await owner(`update reviews.box set ${change} where $1`)
    expect(await testApp.stranger.call(getBox, { params }), change).toMatchObject({ boxId })
  }
  await owner('create table public.kept as select * from reviews.box where $1')
  expect(await countVotes(params)).toEqual(allHave(5))
  await owner(
    `insert into reviews.box select * from public.kept; drop table public.kept; update reviews.review set state = 'RATING' where $1`,
  )
  expect(await testApp.stranger.refusal(getBox, { params })).toMatchObject({ status: 404 })
  await expect(countVotes(params)).rejects.toThrow('NOT_FOUND')
})

test('a counted box stays closed after memory is lost, and the branch can continue on paper', async () => {
  const params = await openRatings()
  const ballots: Ballot[] = []
  for (const n of [...minimumVoters, 5]) ballots.push(await vote(member(n), testApp.stranger, params, ratingsOfOthers(n)))
  const ofReview = `organisation_id = '${params.organisationId}' and year = '${params.year}'`
  await runStatement(testApp.url, `create table public.kept as select * from reviews.box where ${ofReview}`)
  expect(await countVotes(params)).toEqual(allHave(6))
  // Changing the lookup key has the same effect: the folder in memory is not found.
  await losePower()
  await runStatement(
    testApp.url,
    `insert into reviews.box select * from public.kept; drop table public.kept;
     update reviews.box set keeper_id = null where ${ofReview}; update reviews.review set state = 'RATING', ballots = 0 where ${ofReview}`,
  )
  await expect(resubmitBallot(member(0), testApp.stranger, ballots[0] as Ballot)).rejects.toThrow('NOT_FOUND')
  await expect(countVotes(params)).rejects.toThrow('NOT_FOUND')
  const { version } = await secretary.call(reviews.getReview, { params })
  const onPaper = await secretary.call(reviews.closeRatings, { params, body: { version, withoutPhones: true } })
  expect(onPaper).toMatchObject({ state: 'OPINION', ballots: 0 })
})

test('changing voter rows in the database does not give a member a second token', async () => {
  const params = await openRatings()
  await vote(member(0), testApp.stranger, params, ratingsOfOthers(0))
  const ofVoter = `year = '${params.year}' and member_id = '${member(0).memberId}'`
  const asking = createTokenRequest(params, (await testApp.stranger.call(getBox, { params })).publicKey)
  const another = { params: { year: params.year }, body: { blinded: asking.blinded } }
  const asked = Buffer.from(asking.blinded, 'base64url').toString('hex')
  for (const change of [
    `update reviews.voter set blinded = '\\x${asked}' where ${ofVoter}`,
    `update reviews.voter set member_id = '${member(1).memberId}' where ${ofVoter}`,
    `update platform.account set subject_id = '${member(2).memberId}' where id = '${member(0).accountId}'`,
  ]) {
    await runStatement(testApp.url, change)
    testApp.app.services.forget()
    expect(await member(0).refusal(putMyToken, another), change).toMatchObject({ code: 'TOKEN_TAKEN' })
  }
  await runStatement(testApp.url, `update platform.account set subject_id = '${member(0).memberId}' where id = '${member(0).accountId}'`)
  testApp.app.services.forget()
})

test('the box stores voters, tokens and votes sorted, so it reveals no arrival order', async () => {
  const params = await openRatings()
  const inReverse = members.map((_, n) => n).toSorted((a, b) => (member(a).memberId < member(b).memberId ? 1 : -1))
  for (const n of inReverse) await vote(member(n), testApp.stranger, params, ratingsOfOthers(n))
  const { keySealed } = await testApp.inside((ctx) =>
    ctx.get(sql<{ keySealed: Buffer }>`select key_sealed as "keySealed" from reviews.box where year = ${params.year}`),
  )
  const content = new BallotStore(testApp.app.services).read(params, keySealed)
  const lists = [Object.keys(content?.voters ?? {}), content?.tokens ?? [], Object.keys(content?.votes ?? {})]
  expect(
    lists.map((list) => list.length),
    'voters by member and by account',
  ).toEqual([2 * fullMemberCount, fullMemberCount, fullMemberCount])
  for (const list of lists) expect(list).toEqual(list.toSorted())
})

test('the count is rejected if there are more ballots than issued tokens', async () => {
  const params = await openRatings()
  for (const n of minimumVoters) await vote(member(n), testApp.stranger, params, ratingsOfOthers(n))
  await runStatement(testApp.url, `delete from reviews.voter where year = '${params.year}' and member_id = '${member(0).memberId}'`)
  await expect(countVotes(params)).rejects.toThrow('BALLOTS_FORGED')
})

/** Indexes of five voters, the minimum for a count. */
const minimumVoters = [0, 1, 2, 3, 4]

const boxFiles = async ({ organisationId, year: of }: Ballot['params']) =>
  (await readdir(testApp.dataDir, { recursive: true })).filter(
    (name) => name.includes('yigongli-') && name.endsWith(`${organisationId}-${of}`),
  )

/** Makes the in-memory files two minutes older, then runs the first machine's cleanup. */
async function ageFilesAndCleanUp(): Promise<void> {
  const before = new Date(Date.now() - 120_000)
  for (const name of await readdir(testApp.dataDir, { recursive: true }))
    if (name.startsWith('yigongli-')) await utimes(join(testApp.dataDir, name), before, before)
  await testApp.inside((ctx) => removeObsoleteBoxes(ctx, new BallotStore(testApp.app.services)))
}

/** Simulates a power loss by deleting the in-memory files. */
async function losePower(): Promise<void> {
  for (const name of await readdir(testApp.dataDir))
    if (name.startsWith('yigongli-')) await rm(join(testApp.dataDir, name), { recursive: true })
}

/** Simulates ten minutes without a heartbeat from any ballot store. */
async function expireHeartbeats(): Promise<void> {
  for (let n = 0; n < 2; n += 1) {
    await testApp.inside((ctx) =>
      ctx.query(sql`update reviews.keeper set seen_at = seen_at - interval '10 minutes', doubted_at = doubted_at - interval '10 minutes'`),
    )
    await transact(testApp.app.jobsPool, (ctx) => replaceLostBoxes(ctx))
  }
}
