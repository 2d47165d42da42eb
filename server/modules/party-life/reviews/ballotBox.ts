/**
 * The secret ballot box. A valid token lets an anonymous caller cast one ballot. Only totals are stored, in the memory of one machine
 * (`keeper_id`). No table, log or backup holds a ballot or the order of ballots, so a ballot cannot be traced to its voter.
 */
import { compactDecrypt, importJWK } from 'jose'
import type { z } from 'zod'
import { BallotRows, scaleOf } from '#contract/party-life/ballots'
import { grades } from '#contract/party-life/reviews'
import { type Context, DomainError, sql, validationError } from '#platform'
import { minBallotsToCount } from '#rules'
import { type BoxContent, emptyContent, type BallotStore } from './ballotStore.ts'
import { noVotes, ofReview, type StoredReview, type Votes } from './read.ts'

type ReviewKey = Pick<StoredReview, 'county' | 'organisationId' | 'year'>
interface BoxRow {
  id: string
  keySealed: Buffer
  keeperId: string | null
}

/** Hash seed that separates these advisory locks from the platform's others. */
const boxLockSeed = 7_306_018

/** A box loaded from this machine's memory. */
export interface LoadedBox {
  keySealed: Buffer
  content: BoxContent
}

/** Returns the secret seed from which this box's tokens are derived. */
export const seedOf = ({ content }: LoadedBox): Buffer => Buffer.from(content.seed, 'base64')

const findBoxRow = (ctx: Context, review: ReviewKey): Promise<BoxRow | undefined> =>
  ctx.find(sql<BoxRow>`select id, key_sealed, keeper_id from reviews.box where ${ofReview(review)}`)

/** Creates the database row for a box. The first machine to access the box will store it. */
export async function setUpBox(ctx: Context, store: BallotStore, { county, organisationId, year }: ReviewKey): Promise<void> {
  await ctx.query(
    sql`insert into reviews.box (county, organisation_id, year, key_sealed) values (${county}, ${organisationId}, ${year}, ${store.newKey()})`,
  )
}

/**
 * Loads the box and locks it until the transaction ends. The copy in this machine's memory takes precedence over the database row. If it
 * should be here but is missing, an empty box replaces it and phones resubmit their ballots.
 * @returns undefined if the box does not exist or was destroyed
 * @throws DomainError BOX_ELSEWHERE
 */
export async function findBox(ctx: Context, store: BallotStore, review: ReviewKey): Promise<LoadedBox | undefined> {
  // An advisory lock stays in PostgreSQL's memory. A row lock would write to disk when each ballot arrived.
  await ctx.query(sql`select pg_advisory_xact_lock(hashtextextended(${`${review.organisationId} ${review.year}`}, ${boxLockSeed}))`)
  const row = await findBoxRow(ctx, review)
  if (row === undefined) return undefined
  if (row.keeperId !== null && row.keeperId !== store.id) throw boxElsewhereError()
  const found = store.read(review, row.keySealed)
  // Never recreate a counted box. The difference between two counts could reveal a ballot.
  if (found === undefined && store.isClosed(review)) return undefined
  const { keySealed } = row
  if (found !== undefined && row.keeperId !== null && row.id === found.id) return { keySealed, content: found }
  const content = found ?? emptyContent()
  await ctx.query(sql`
    update reviews.box set keeper_id = ${store.id}, id = ${content.id}, lost = lost or ${found === undefined && row.keeperId !== null} where ${ofReview(review)}`)
  await ctx.query(
    sql`insert into reviews.keeper (id, seen_at) values (${store.id}, pg_catalog.now()) on conflict (id) do update set seen_at = excluded.seen_at, doubted_at = null`,
  )
  store.write(review, keySealed, content)
  return { keySealed, content }
}

/**
 * Like `findBox`, but throws if there is no box.
 * @throws DomainError NOT_FOUND, BOX_ELSEWHERE
 */
export async function loadBox(ctx: Context, store: BallotStore, review: ReviewKey): Promise<LoadedBox> {
  const box = await findBox(ctx, store, review)
  if (box !== undefined) return box
  throw new DomainError('NOT_FOUND', {
    sentence: {
      zh: '投票未开始或已结束。',
      en: 'Voting has not started or has closed.',
    },
  })
}

const boxElsewhereError = () =>
  new DomainError('BOX_ELSEWHERE', {
    status: 503,
    retryAfter: 2,
    sentence: {
      zh: '投票服务暂不可用，请稍后重试，已投选票不受影响。',
      en: 'Voting is temporarily unavailable. Try again in a few minutes; submitted ballots are safe.',
    },
  })

/** Sorts by key, so that the box does not reveal the order of voting. */
const sortedByKey = <T>(entries: Record<string, T>): Record<string, T> =>
  Object.fromEntries(Object.entries(entries).toSorted(([a], [b]) => (a < b ? -1 : 1)))

/**
 * Checks that a voter may take a token and, if `record` is set, adds them to the box's voter list. This list is authoritative, because the
 * database owner could edit the one in the database.
 * @param voterIds both member id and account id, because the link between them is also in the database
 * @param blinded the phone's blinded token request
 * @returns false if either id already took a token with a different request
 */
export function registerVoter(
  store: BallotStore,
  review: ReviewKey,
  { keySealed, content }: LoadedBox,
  voterIds: readonly string[],
  blinded: Buffer,
  record: boolean,
): boolean {
  const request = blinded.toString('base64')
  if (voterIds.some((id) => (content.voters[id] ?? request) !== request)) return false
  const voters = sortedByKey({ ...content.voters, ...Object.fromEntries(voterIds.map((id) => [id, request])) })
  if (record) store.write(review, keySealed, { ...content, voters })
  return true
}

/**
 * Decrypts a ballot. The plaintext exists only until it is added to the totals.
 * @throws DomainError BALLOT_INVALID
 */
export async function decryptBallot({ content }: LoadedBox, sealed: string): Promise<z.output<typeof BallotRows>> {
  try {
    const { plaintext } = await compactDecrypt(sealed, await importJWK(content.opens, 'ECDH-ES'))
    return BallotRows.parse(JSON.parse(new TextDecoder().decode(plaintext)))
  } catch {
    throw validationError('BALLOT_INVALID', 'body.sealed', '选票无法读取，请重新投票。', 'The ballot cannot be read. Vote again.')
  }
}

/**
 * Adds a ballot to the totals. Leaving a member out is an abstention.
 * @param input the token's input value
 * @returns `repeated: true` if the token was already used; only the first ballot counts
 */
export async function castBallot(
  ctx: Context,
  store: BallotStore,
  review: ReviewKey,
  input: string,
  rows: z.output<typeof BallotRows>,
): Promise<{ boxId: string; repeated: boolean }> {
  if (new Set(rows.map(({ memberId }) => memberId)).size < rows.length) {
    throw validationError('BALLOT_INVALID', 'body.sealed', '同一党员不能重复评议。', 'Each member can be rated only once.')
  }
  const scale = scaleOf(review.year)
  if (rows.some(({ grade }) => !scale.includes(grade)))
    throw validationError('BALLOT_INVALID', 'body.sealed', '等次无效。', 'Invalid grade.')
  const { keySealed, content } = await loadBox(ctx, store, review)
  if (content.tokens.includes(input)) return { boxId: content.id, repeated: true }
  // The totals are being written to the database. One more ballot could be identified from the difference.
  if (store.isClosed(review)) throw new DomainError('BUSY', { retryAfter: 5 })
  const votes = { ...content.votes }
  for (const { memberId, grade } of rows) {
    const n = scale.indexOf(grade)
    votes[memberId] = (votes[memberId] ?? grades.map(() => 0)).map((count, i) => (i === n ? count + 1 : count))
  }
  store.write(review, keySealed, { ...content, tokens: [...content.tokens, input].sort(), votes: sortedByKey(votes) })
  return { boxId: content.id, repeated: false }
}

/** Returns the number of ballots in the box, or null if another machine stores it. */
export async function countBallots(ctx: Context, store: BallotStore, review: ReviewKey): Promise<number | null> {
  const row = await findBoxRow(ctx, review)
  if (row === undefined || row.keeperId === null) return 0
  return row.keeperId === store.id ? (store.read(review, row.keySealed)?.tokens.length ?? 0) : null
}

/** Returns the totals of members who were rated on enough ballots. Blank ballots do not count, because they add no anonymity. */
const countableVotes = ({ content }: LoadedBox) =>
  Object.entries(content.votes).filter(([, counts]) => counts.reduce((sum, count) => sum + count, 0) >= minBallotsToCount())

export const canBeCounted = (box: LoadedBox): boolean => countableVotes(box).length > 0

/**
 * Closes the box permanently, so that its totals can never change.
 * @returns votes by member, without members rated on too few ballots
 */
export function closeBox(store: BallotStore, review: ReviewKey, box: LoadedBox): Map<string, Votes> {
  store.close(review)
  return new Map(
    countableVotes(box).map(([memberId, counts]) => [
      memberId,
      grades.reduce((votes, grade, n) => ({ ...votes, [grade]: counts[n] ?? 0 }), noVotes()),
    ]),
  )
}

/** Deletes the box and its key, counted or not. If another machine stores it, that machine deletes its copy within a minute. */
export async function destroyBox(ctx: Context, store: BallotStore, review: ReviewKey): Promise<void> {
  await ctx.query(sql`delete from reviews.box where ${ofReview(review)}`)
  ctx.after(() => store.remove(review))
}
