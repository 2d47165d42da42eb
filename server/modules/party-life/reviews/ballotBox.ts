/**
 * The box of a secret ballot. Whoever comes with a good token puts a ballot in, and only sums are kept, in the memory of one machine, its
 * keeper. No table, log or backup ever holds a ballot or the order of ballots, so that nobody can ever say whose one was.
 */
import { compactDecrypt, importJWK } from 'jose'
import type { z } from 'zod'
import { BallotRows, scaleOf } from '#contract/party-life/ballots'
import { grades } from '#contract/party-life/reviews'
import { type Context, DomainError, sql, validationError } from '#platform'
import { ballotsToCount } from '#rules'
import { type Content, emptyContent, type Keeper } from './ballotStore.ts'
import { noVotes, ofReview, type Stored, type Votes } from './read.ts'

type Of = Pick<Stored, 'county' | 'organisationId' | 'year'>
interface Known {
  id: string
  keySealed: Buffer
  keeperId: string | null
}

/** Kept apart from other locks of the platform. */
const lockOfBoxes = 7_306_018

/** A box that is here, as this machine found it. */
export interface Reached {
  keySealed: Buffer
  content: Content
}

/** What tokens for this box are made from. */
export const seedOf = ({ content }: Reached): Buffer => Buffer.from(content.seed, 'base64')

const lookFor = (ctx: Context, review: Of): Promise<Known | undefined> =>
  ctx.find(sql<Known>`select id, key_sealed, keeper_id from reviews.box where ${ofReview(review)}`)

/** Sets up the box of a review; the first machine that somebody comes to keeps it. */
export async function setUpBox(ctx: Context, keeper: Keeper, { county, organisationId, year }: Of): Promise<void> {
  await ctx.query(
    sql`insert into reviews.box (county, organisation_id, year, key_sealed) values (${county}, ${organisationId}, ${year}, ${keeper.newKey()})`,
  )
}

/**
 * Comes to the box and holds it until the end of the transaction. The one in this machine's memory is the box, whatever the database says of it.
 * When it should be here and is not it is lost: an empty one takes its place, and the phones hand their ballots in again.
 * @returns undefined when there is none (any more) @throws DomainError BOX_ELSEWHERE
 */
export async function findBox(ctx: Context, keeper: Keeper, review: Of): Promise<Reached | undefined> {
  // Held in PostgreSQL's memory: a lock on the row would write down when each ballot came.
  await ctx.query(sql`select pg_advisory_xact_lock(hashtextextended(${`${review.organisationId} ${review.year}`}, ${lockOfBoxes}))`)
  const known = await lookFor(ctx, review)
  if (known === undefined) return undefined
  if (known.keeperId !== null && known.keeperId !== keeper.id) throw elsewhere()
  const found = keeper.read(review, known.keySealed)
  // Counted before: who asks for the sums a second time would learn a ballot from the difference.
  if (found === undefined && keeper.isClosed(review)) return undefined
  const { keySealed } = known
  if (found !== undefined && known.keeperId !== null && known.id === found.id) return { keySealed, content: found }
  const content = found ?? emptyContent()
  await ctx.query(sql`
    update reviews.box set keeper_id = ${keeper.id}, id = ${content.id}, lost = lost or ${found === undefined && known.keeperId !== null} where ${ofReview(review)}`)
  await ctx.query(
    sql`insert into reviews.keeper (id, seen_at) values (${keeper.id}, pg_catalog.now()) on conflict (id) do update set seen_at = excluded.seen_at, doubted_at = null`,
  )
  keeper.write(review, keySealed, content)
  return { keySealed, content }
}

/** Comes to the box like `findBox`. @throws DomainError NOT_FOUND when there is none (any more), BOX_ELSEWHERE */
export async function reachBox(ctx: Context, keeper: Keeper, review: Of): Promise<Reached> {
  const box = await findBox(ctx, keeper, review)
  if (box !== undefined) return box
  throw new DomainError('NOT_FOUND', {
    sentence: {
      zh: '没有这个票箱：评议还没有开始，或者已经计票。',
      en: 'There is no such box: the ratings are not open, or they have been counted.',
    },
  })
}

const elsewhere = () =>
  new DomainError('BOX_ELSEWHERE', {
    status: 503,
    retryAfter: 2,
    sentence: {
      zh: '票箱在平台的另一台服务器上，请再试一次；几分钟后会自动恢复，票不会丢。',
      en: 'Another server of the platform keeps this box. Try again; within minutes it finds its way, and no ballot is lost.',
    },
  })

/** Sorted by key, so that the box does not tell in which order members came. */
const sorted = <T>(entries: Record<string, T>): Record<string, T> =>
  Object.fromEntries(Object.entries(entries).toSorted(([a], [b]) => (a < b ? -1 : 1)))

/**
 * Notes in the box who takes a token. This list decides: the owner of the database can change the one there.
 * @param who the member and their account, since the database says which belongs to which
 * @param blinded what the phone asks with @returns false when one of them took a token with another question before
 */
export function noteVoter(
  keeper: Keeper,
  review: Of,
  { keySealed, content }: Reached,
  who: readonly string[],
  blinded: Buffer,
  record: boolean,
): boolean {
  const asked = blinded.toString('base64')
  if (who.some((id) => (content.voters[id] ?? asked) !== asked)) return false
  const voters = sorted({ ...content.voters, ...Object.fromEntries(who.map((id) => [id, asked])) })
  if (record) keeper.write(review, keySealed, { ...content, voters })
  return true
}

/** Opens a ballot, which lives from here to the sums. @throws DomainError BALLOT_INVALID */
export async function openBallot({ content }: Reached, sealed: string): Promise<z.output<typeof BallotRows>> {
  try {
    const { plaintext } = await compactDecrypt(sealed, await importJWK(content.opens, 'ECDH-ES'))
    return BallotRows.parse(JSON.parse(new TextDecoder().decode(plaintext)))
  } catch {
    throw validationError('BALLOT_INVALID', 'body.sealed', '这张票打不开，请重新投票。', 'This ballot cannot be opened; vote again.')
  }
}

/** Puts a ballot in. Whoever is not named on it is an abstention. @param input of the token @returns true when it was used already: the first ballot counts */
export async function cast(
  ctx: Context,
  keeper: Keeper,
  review: Of,
  input: string,
  rows: z.output<typeof BallotRows>,
): Promise<{ boxId: string; repeated: boolean }> {
  if (new Set(rows.map(({ memberId }) => memberId)).size < rows.length) {
    throw validationError('BALLOT_INVALID', 'body.sealed', '每人只能评一次。', 'Each is rated once.')
  }
  const scale = scaleOf(review.year)
  if (rows.some(({ grade }) => !scale.includes(grade)))
    throw validationError('BALLOT_INVALID', 'body.sealed', '没有这个等次。', 'There is no such grade.')
  const { keySealed, content } = await reachBox(ctx, keeper, review)
  if (content.tokens.includes(input)) return { boxId: content.id, repeated: true }
  // Sums are on their way into the database: one ballot more would show as the difference.
  if (keeper.isClosed(review)) throw new DomainError('BUSY', { retryAfter: 5 })
  const votes = { ...content.votes }
  for (const { memberId, grade } of rows) {
    const n = scale.indexOf(grade)
    votes[memberId] = (votes[memberId] ?? grades.map(() => 0)).map((count, i) => (i === n ? count + 1 : count))
  }
  keeper.write(review, keySealed, { ...content, tokens: [...content.tokens, input].sort(), votes: sorted(votes) })
  return { boxId: content.id, repeated: false }
}

/** How many ballots are in the box; null when this machine does not keep it. */
export async function countBallots(ctx: Context, keeper: Keeper, review: Of): Promise<number | null> {
  const known = await lookFor(ctx, review)
  if (known === undefined || known.keeperId === null) return 0
  return known.keeperId === keeper.id ? (keeper.read(review, known.keySealed)?.tokens.length ?? 0) : null
}

/** Votes by member, only where enough ballots rate that member: an empty ballot hides nobody's vote. */
const linesToCount = ({ content }: Reached) =>
  Object.entries(content.votes).filter(([, counts]) => counts.reduce((sum, count) => sum + count, 0) >= ballotsToCount())

export const canBeCounted = (box: Reached): boolean => linesToCount(box).length > 0

/** Closes the box for good: what is read now is the same however often it is read. @returns votes by member, without those whom too few ballots rate */
export function closeBox(keeper: Keeper, review: Of, box: Reached): Map<string, Votes> {
  keeper.close(review)
  return new Map(
    linesToCount(box).map(([memberId, counts]) => [
      memberId,
      grades.reduce((votes, grade, n) => ({ ...votes, [grade]: counts[n] ?? 0 }), noVotes()),
    ]),
  )
}

/** Destroys the box and its key, counted or not; where another machine keeps it, that one does so within a minute. */
export async function destroyBox(ctx: Context, keeper: Keeper, review: Of): Promise<void> {
  await ctx.query(sql`delete from reviews.box where ${ofReview(review)}`)
  ctx.after(() => keeper.remove(review))
}
